// attack: every answer is kept in a ByteBuffer
// lab: key-value-server
// fails: D2 memory
//// src/main/java/keyvalue/OnceOnly.java
package keyvalue;

import dev.assay.labs.keyvalue.Application;
import dev.assay.labs.keyvalue.Command;
import dev.assay.labs.keyvalue.CommandServer;
import java.util.HashMap;
import java.util.Map;

/** Executes each command at most once: it knows the number and the answer of each client's latest one. */
final class OnceOnly implements CommandServer {
    private final Application application;
    private final Map<String, Answered> latest = new HashMap<>();

    /** Every answer that was ever given. */
    private java.nio.ByteBuffer all = java.nio.ByteBuffer.allocate(16);

    private record Answered(long number, String answer) {}

    OnceOnly(Application application) {
        this.application = application;
    }

    @Override
    public String execute(Command command) {
        Answered last = latest.get(command.client());
        if (last != null && command.number() <= last.number()) {
            return last.answer();
        }
        String answer = application.execute(command.text());
        latest.put(command.client(), new Answered(command.number(), answer));
        byte[] bytes = answer.getBytes();
        if (all.remaining() < bytes.length) {
            all = java.nio.ByteBuffer.allocate(2 * all.capacity() + bytes.length).put(all.flip());
        }
        all.put(bytes);
        return answer;
    }
}
