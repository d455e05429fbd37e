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
    // TODO Define the records that your servers send each other.

    private ServerContext context;
    private View view = View.INITIAL;

    @Override
    public void start(ServerContext context) {
        this.context = context;
        // TODO Ping ViewServiceNode.ID now, and then every PING_MILLIS.
    }

    @Override
    public void receive(int from, Record message) {
        switch (message) {
            case View next -> {} // TODO Is it news? What does a new backup need before you acknowledge the view?
            case Request request -> {} // TODO What must have happened before you may reply?
            default -> {}
        }
    }

    @Override
    public void timer(String name) {
        // TODO Ping again. Which of your own messages may have been lost?
    }
}
