package primarybackup;

import dev.assay.labs.primarybackup.ClientContext;
import dev.assay.labs.primarybackup.ClientNode;
import dev.assay.labs.primarybackup.GetView;
import dev.assay.labs.primarybackup.NotPrimary;
import dev.assay.labs.primarybackup.Operation;
import dev.assay.labs.primarybackup.Reply;
import dev.assay.labs.primarybackup.Request;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.ViewServiceNode;

/** Sends one operation at a time to the primary, and retries until it has the result. */
final class Client implements ClientNode {
    private ClientContext context;
    private View view = View.INITIAL;

    @Override
    public void start(ClientContext context) {
        this.context = context;
    }

    @Override
    public void begin(Operation operation) {
        // TODO Send the primary a Request with a new number, and set a retry timer. If you know of no primary
        // yet, send GetView to ViewServiceNode.ID instead.
        throw new UnsupportedOperationException("Client.begin");
    }

    @Override
    public void receive(int from, Record message) {
        // TODO Adopt a newer View, and call context.complete for the Reply to the operation in progress. After a
        // NotPrimary, you may ask for the view. Ignore old and repeated messages.
        throw new UnsupportedOperationException("Client.receive");
    }

    @Override
    public void timer(String name) {
        // TODO No reply has arrived in time: ask for the view, resend the same Request, and set the timer again.
        throw new UnsupportedOperationException("Client.timer");
    }
}
