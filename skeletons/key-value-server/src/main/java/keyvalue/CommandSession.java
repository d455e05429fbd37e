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
        // TODO How does the server know that this is the same command again?
        throw new UnsupportedOperationException("CommandSession.execute");
    }
}
