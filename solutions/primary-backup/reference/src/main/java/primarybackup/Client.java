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
    // BEGIN SOLUTION
    private static final long RETRY_MILLIS = 100;

    private long nextNumber = 1;

    /** Null while no operation is in progress. */
    private Request pending;
    // END SOLUTION
    private ClientContext context;
    private View view = View.INITIAL;

    @Override
    public void start(ClientContext context) {
        this.context = context;
    }

    @Override
    public void begin(Operation operation) {
        // BEGIN SOLUTION
        // STUB: // TODO Send the primary a Request with a new number, and set a retry timer. If you know of no primary
        // STUB: // yet, send GetView to ViewServiceNode.ID instead.
        // STUB: throw new UnsupportedOperationException("Client.begin");
        pending = new Request(nextNumber++, operation);
        if (view.primary() == View.NONE) {
            askForView();
        }
        sendRequest();
        // END SOLUTION
    }

    @Override
    public void receive(int from, Record message) {
        // BEGIN SOLUTION
        // STUB: // TODO Adopt a newer View, and call context.complete for the Reply to the operation in progress. After a
        // STUB: // NotPrimary, you may ask for the view. Ignore old and repeated messages.
        // STUB: throw new UnsupportedOperationException("Client.receive");
        if (message instanceof View next && next.number() > view.number()) {
            view = next;
            if (pending != null) {
                sendRequest();
            }
        } else if (message instanceof Reply reply && isPending(reply.number())) {
            pending = null;
            context.cancelTimer("retry");
            context.complete(reply.value());
        } else if (message instanceof NotPrimary refusal && isPending(refusal.number())) {
            askForView();
        }
        // END SOLUTION
    }

    @Override
    public void timer(String name) {
        // BEGIN SOLUTION
        // STUB: // TODO No reply has arrived in time: ask for the view, resend the same Request, and set the timer again.
        // STUB: throw new UnsupportedOperationException("Client.timer");
        askForView();
        sendRequest();
        // END SOLUTION
    }
    // BEGIN SOLUTION

    private void sendRequest() {
        if (view.primary() != View.NONE) {
            context.send(view.primary(), pending);
        }
        context.setTimer("retry", RETRY_MILLIS);
    }

    private void askForView() {
        context.send(ViewServiceNode.ID, new GetView());
    }

    private boolean isPending(long number) {
        return pending != null && pending.number() == number;
    }
    // END SOLUTION
}
