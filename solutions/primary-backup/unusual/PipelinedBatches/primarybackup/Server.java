package primarybackup;

import dev.assay.labs.primarybackup.Ping;
import dev.assay.labs.primarybackup.Reply;
import dev.assay.labs.primarybackup.Request;
import dev.assay.labs.primarybackup.ServerContext;
import dev.assay.labs.primarybackup.ServerNode;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.ViewServiceNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A server whose primary executes ahead of the backup, and holds the replies back. */
final class Server implements ServerNode {
    private record Entry(int client, Request request) {}

    private record State(Record snapshot, Map<Integer, Reply> results) {}

    /** Entries {@code first} and up of this view's log. The state is null once the backup has confirmed it. */
    private record Batch(long view, State state, long first, List<Entry> entries) {}

    private record Confirmed(long view, long entries) {}

    private record Held(Entry entry, Reply reply) {}

    private final Deque<Held> unconfirmed = new ArrayDeque<>();
    private Map<Integer, Reply> results = new HashMap<>();
    private ServerContext context;
    private View view = View.INITIAL;
    private long acknowledged;

    /** On the primary, the state at the beginning of the view, until the backup has it. */
    private State initialState;

    /** How many entries of this view the backup has executed; -1 on a backup that has no state yet. */
    private long position;

    @Override
    public void start(ServerContext context) {
        this.context = context;
        context.setTimer("ping", PING_MILLIS);
        context.setTimer("flush", 20);
    }

    @Override
    public void timer(String name) {
        if (name.equals("ping")) {
            context.send(ViewServiceNode.ID, new Ping(acknowledged));
            context.setTimer("ping", PING_MILLIS);
            return;
        }
        if (initialState != null || !unconfirmed.isEmpty()) {
            List<Entry> entries = unconfirmed.stream().map(Held::entry).toList();
            context.send(view.backup(), new Batch(view.number(), initialState, position, entries));
        }
        context.setTimer("flush", 20);
    }

    @Override
    public void receive(int from, Record message) {
        switch (message) {
            case View next when next.number() > view.number() -> enter(next);
            case Request request when view.primary() == context.self() -> serve(new Entry(from, request));
            case Batch batch when batch.view() == view.number() -> follow(batch);
            case Confirmed confirmed when confirmed.view() == view.number() -> release(confirmed.entries());
            default -> {}
        }
    }

    private void enter(View next) {
        view = next;
        unconfirmed.clear();
        initialState = null;
        position = view.primary() == context.self() ? 0 : -1;
        if (position == 0 && view.backup() != View.NONE) {
            initialState = new State(context.application().snapshot(), new HashMap<>(results));
        } else {
            acknowledged = view.number();
        }
    }

    private void serve(Entry entry) {
        if (view.backup() == View.NONE) {
            context.send(entry.client(), execute(entry));
        } else if (unconfirmed.stream().noneMatch(held -> held.entry().equals(entry))) {
            unconfirmed.add(new Held(entry, execute(entry)));
        }
    }

    private void follow(Batch batch) {
        if (position < 0) {
            context.application().restore(batch.state().snapshot());
            results = new HashMap<>(batch.state().results());
            position = 0;
        }
        for (; position < batch.first() + batch.entries().size(); position++) {
            execute(batch.entries().get((int) (position - batch.first())));
        }
        context.send(view.primary(), new Confirmed(view.number(), position));
    }

    private void release(long entries) {
        initialState = null;
        acknowledged = view.number();
        for (; position < entries; position++) {
            Held held = unconfirmed.removeFirst();
            context.send(held.entry().client(), held.reply());
        }
    }

    private Reply execute(Entry entry) {
        Request request = entry.request();
        Reply known = results.get(entry.client());
        if (known == null || known.number() < request.number()) {
            known = new Reply(request.number(), context.application().apply(request.operation()));
            results.put(entry.client(), known);
        }
        return known;
    }
}
