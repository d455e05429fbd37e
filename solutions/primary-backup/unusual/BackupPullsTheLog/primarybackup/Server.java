package primarybackup;

import dev.assay.labs.primarybackup.Ping;
import dev.assay.labs.primarybackup.Reply;
import dev.assay.labs.primarybackup.Request;
import dev.assay.labs.primarybackup.ServerContext;
import dev.assay.labs.primarybackup.ServerNode;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.ViewServiceNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A server whose backup pulls the primary's log, and executes it only when it takes over. */
final class Server implements ServerNode {
    private static final int MAX_CHUNK = 50;

    private record Entry(int client, Request request) {}

    /** Also says that the backup has this many entries of the primary's log. */
    private record Pull(long view, int from) {}

    private record Chunk(long view, int from, List<Entry> entries) {}

    private final List<Entry> log = new ArrayList<>();
    private final Map<Integer, Reply> results = new HashMap<>();
    private ServerContext context;
    private Record emptyState;
    private View view = View.INITIAL;
    private long acknowledged;
    private int executed;

    /** Whether the primary has stopped answering alone. */
    private boolean waitsForBackup;

    @Override
    public void start(ServerContext context) {
        this.context = context;
        emptyState = context.application().snapshot();
        timer("ping");
    }

    @Override
    public void timer(String name) {
        if (name.equals("ping")) {
            context.send(ViewServiceNode.ID, new Ping(acknowledged));
            context.setTimer("ping", PING_MILLIS);
        } else if (view.backup() == context.self()) {
            context.send(view.primary(), new Pull(view.number(), log.size()));
            context.setTimer("pull", 10);
        }
    }

    @Override
    public void receive(int from, Record message) {
        switch (message) {
            case View next when next.number() > view.number() -> enter(next);
            case Request request when view.primary() == context.self() -> serve(new Entry(from, request));
            case Pull pull when pull.view() == view.number() -> feed(pull.from());
            case Chunk chunk when chunk.view() == view.number() && chunk.from() == log.size() ->
                log.addAll(chunk.entries());
            default -> {}
        }
    }

    private void enter(View next) {
        view = next;
        waitsForBackup = false;
        if (view.primary() == context.self()) {
            executeUpTo(log.size(), false);
            if (view.backup() == View.NONE) {
                acknowledged = view.number();
            }
        } else if (view.backup() == context.self()) {
            log.clear();
            results.clear();
            executed = 0;
            context.application().restore(emptyState);
            timer("pull");
        }
    }

    private void serve(Entry entry) {
        if (isExecuted(entry)) {
            context.send(entry.client(), results.get(entry.client()));
        } else if (!log.subList(executed, log.size()).contains(entry)) {
            log.add(entry);
            if (!waitsForBackup) {
                executeUpTo(log.size(), true);
            }
        }
    }

    private void feed(int stored) {
        waitsForBackup |= log.size() - stored <= MAX_CHUNK;
        if (stored >= executed) {
            acknowledged = view.number();
            executeUpTo(stored, true);
        }
        if (stored < log.size()) {
            List<Entry> entries = log.subList(stored, Math.min(log.size(), stored + MAX_CHUNK));
            context.send(view.backup(), new Chunk(view.number(), stored, entries));
        }
    }

    private void executeUpTo(int end, boolean replies) {
        for (; executed < end; executed++) {
            Entry entry = log.get(executed);
            if (!isExecuted(entry)) {
                String value = context.application().apply(entry.request().operation());
                results.put(entry.client(), new Reply(entry.request().number(), value));
            }
            if (replies) {
                context.send(entry.client(), results.get(entry.client()));
            }
        }
    }

    private boolean isExecuted(Entry entry) {
        Reply known = results.get(entry.client());
        return known != null && entry.request().number() <= known.number();
    }
}
