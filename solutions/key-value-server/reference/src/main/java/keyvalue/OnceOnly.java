package keyvalue;

import dev.assay.labs.keyvalue.Application;
import dev.assay.labs.keyvalue.Command;
import dev.assay.labs.keyvalue.CommandServer;
import java.util.HashMap;
import java.util.Map;

/** Executes each command at most once, by remembering the number and answer of each client's latest command. */
final class OnceOnly implements CommandServer {
    private final Application application;
    // BEGIN SOLUTION
    private final Map<String, Answered> latest = new HashMap<>();

    private record Answered(long number, String answer) {}
    // END SOLUTION

    OnceOnly(Application application) {
        this.application = application;
    }

    @Override
    public String execute(Command command) {
        // BEGIN SOLUTION
        // STUB: // TODO Execute the command if it is its client's first, or has a larger number than the earlier ones.
        // STUB: // Otherwise, return the stored answer. Add a field for each client's latest number and answer.
        // STUB: throw new UnsupportedOperationException("OnceOnly.execute");
        Answered last = latest.get(command.client());
        if (last != null && command.number() <= last.number()) {
            return last.answer();
        }
        String answer = application.execute(command.text());
        latest.put(command.client(), new Answered(command.number(), answer));
        return answer;
        // END SOLUTION
    }
}
