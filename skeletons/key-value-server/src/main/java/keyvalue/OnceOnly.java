package keyvalue;

import dev.assay.labs.keyvalue.Application;
import dev.assay.labs.keyvalue.Command;
import dev.assay.labs.keyvalue.CommandServer;

/** Executes each command at most once, by remembering the number and answer of each client's latest command. */
final class OnceOnly implements CommandServer {
    private final Application application;

    OnceOnly(Application application) {
        this.application = application;
    }

    @Override
    public String execute(Command command) {
        // TODO Has this command arrived before? What was its answer?
        throw new UnsupportedOperationException("OnceOnly.execute");
    }
}
