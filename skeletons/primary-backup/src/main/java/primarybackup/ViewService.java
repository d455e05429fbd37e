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
        // TODO The message is a Ping or a GetView. Note who is alive, and answer with the current view.
    }

    @Override
    public void timer(String name) {
        // TODO If you use a timer to notice dead servers, arm it in start() and again here.
    }
}
