package primarybackup;

import dev.assay.kit.Context;
import dev.assay.labs.primarybackup.Ping;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.ViewServiceNode;

/** Decides which server is the primary and which is the backup. */
final class ViewService implements ViewServiceNode {
    private Context<Record> context;
    private View view = View.INITIAL;

    @Override
    public void start(Context<Record> context) {
        this.context = context;
    }

    @Override
    public void receive(int from, Record message) {
        // TODO For a Ping, note the time and whether it acknowledges the view. Change the view if the rules of
        // ViewServiceNode require it. Then answer the Ping or GetView with the current view.
        throw new UnsupportedOperationException("ViewService.receive");
    }

    @Override
    public void timer(String name) {
        // This method may stay empty. If you use a timer to notice dead servers, set it in start and again here.
    }
}
