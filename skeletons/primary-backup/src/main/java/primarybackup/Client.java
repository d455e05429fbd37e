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
        // TODO Give the operation a number and send it to the primary. What if you know of no primary yet?
    }

    @Override
    public void receive(int from, Record message) {
        // TODO The message is a View, a Reply or a NotPrimary. Each of them may be an old one.
    }

    @Override
    public void timer(String name) {
        // TODO No reply has arrived. A message may have been lost, or the view may have changed.
    }
}
