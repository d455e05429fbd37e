package primarybackup;

import dev.assay.kit.Context;
import dev.assay.labs.primarybackup.Ping;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.ViewServiceNode;
import java.util.Map;
import java.util.TreeMap;

/** Decides which server is the primary and which is the backup. */
final class ViewService implements ViewServiceNode {
    // BEGIN SOLUTION
    private static final long DEAD_AFTER_MILLIS = 150;

    private final Map<Integer, Long> lastPingMillis = new TreeMap<>();
    private boolean acknowledged;
    // END SOLUTION
    private Context<Record> context;
    private View view = View.INITIAL;

    @Override
    public void start(Context<Record> context) {
        this.context = context;
    }

    @Override
    public void receive(int from, Record message) {
        // BEGIN SOLUTION
        // STUB: // TODO For a Ping, note the time and whether it acknowledges the view. Change the view if the rules of
        // STUB: // ViewServiceNode require it. Then answer the Ping or GetView with the current view.
        // STUB: throw new UnsupportedOperationException("ViewService.receive");
        if (message instanceof Ping ping) {
            lastPingMillis.put(from, context.now());
            if (view.primary() == View.NONE) {
                change(from, View.NONE);
            } else if (from == view.primary() && ping.viewNumber() == view.number()) {
                acknowledged = true;
            }
        }
        if (acknowledged) {
            replaceDeadServers();
        }
        context.send(from, view);
        // END SOLUTION
    }

    @Override
    public void timer(String name) {
        // BEGIN SOLUTION
        // STUB: // This method may stay empty. If you use a timer to notice dead servers, set it in start and again here.
        // No timer is needed: a view matters only when some node asks for it.
        // END SOLUTION
    }
    // BEGIN SOLUTION

    private void replaceDeadServers() {
        boolean primaryAlive = isAlive(view.primary());
        boolean backupAlive = isAlive(view.backup());
        int idle = liveIdleServer();
        if (!primaryAlive && backupAlive) {
            change(view.backup(), idle);
        } else if (primaryAlive && !backupAlive && idle != view.backup()) {
            change(view.primary(), idle);
        }
    }

    private void change(int primary, int backup) {
        view = new View(view.number() + 1, primary, backup);
        acknowledged = false;
    }

    private int liveIdleServer() {
        for (int server : lastPingMillis.keySet()) {
            if (server != view.primary() && server != view.backup() && isAlive(server)) {
                return server;
            }
        }
        return View.NONE;
    }

    private boolean isAlive(int server) {
        Long last = lastPingMillis.get(server);
        return last != null && context.now() - last < DEAD_AFTER_MILLIS;
    }
    // END SOLUTION
}
