package keyvalue;

import dev.assay.kit.port.Ids;
import dev.assay.kit.port.OutcomeUnknown;
import dev.assay.kit.port.Time;
import dev.assay.kit.port.Unavailable;
import dev.assay.labs.keyvalue.Command;
import dev.assay.labs.keyvalue.CommandServer;
import dev.assay.labs.keyvalue.Session;

/** Numbers a client's commands, and resends each one until there is an answer. */
final class CommandSession implements Session {
    /** The pause between two attempts. */
    private static final long PAUSE_MILLIS = 50;

    private final CommandServer server;
    private final Time time;
    private final String name;
    private long number;

    CommandSession(CommandServer server, Time time, Ids ids) {
        this.server = server;
        this.time = time;
        this.name = ids.next();
    }

    @Override
    public String execute(String text) {
        // BEGIN SOLUTION
        // STUB: // TODO Send a Command with this session's name and the next number. Resend the same Command,
        // STUB: // with a pause, until the server answers, and return the answer.
        // STUB: throw new UnsupportedOperationException("CommandSession.execute");
        number++;
        Command command = new Command(name, number, text);
        while (true) {
            try {
                return server.execute(command);
            } catch (OutcomeUnknown | Unavailable lost) {
                time.sleep(PAUSE_MILLIS);
            }
        }
        // END SOLUTION
    }
}
