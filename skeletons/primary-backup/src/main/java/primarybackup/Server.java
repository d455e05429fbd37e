package primarybackup;

import dev.assay.labs.primarybackup.NotPrimary;
import dev.assay.labs.primarybackup.Ping;
import dev.assay.labs.primarybackup.Reply;
import dev.assay.labs.primarybackup.Request;
import dev.assay.labs.primarybackup.ServerContext;
import dev.assay.labs.primarybackup.ServerNode;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.ViewServiceNode;

/** A server that is primary, backup or idle, as the current view says. */
final class Server implements ServerNode {
    // TODO From step 3 on, declare a record for each message that your servers send each other.

    private ServerContext context;
    private View view = View.INITIAL;

    @Override
    public void start(ServerContext context) {
        this.context = context;
        // TODO Send a Ping to ViewServiceNode.ID, and set a timer that expires after PING_MILLIS.
    }

    @Override
    public void receive(int from, Record message) {
        switch (message) {
            case View next -> {} // TODO Adopt the view if it is newer. As its primary, send its backup the state.
            case Request request -> {} // TODO As the primary, execute it once, and reply when any backup has it too.
            default -> {}
        }
    }

    @Override
    public void timer(String name) {
        // TODO Ping again, and set the timer again. From step 3 on, resend what the backup has not confirmed.
        throw new UnsupportedOperationException("Server.timer");
    }
}
