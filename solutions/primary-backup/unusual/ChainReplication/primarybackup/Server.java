package primarybackup;

import dev.assay.labs.primarybackup.NotPrimary;
import dev.assay.labs.primarybackup.Ping;
import dev.assay.labs.primarybackup.Reply;
import dev.assay.labs.primarybackup.Request;
import dev.assay.labs.primarybackup.ServerContext;
import dev.assay.labs.primarybackup.ServerNode;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.ViewServiceNode;
import java.util.Map;
import java.util.TreeMap;

/** A server in a chain of at most two, whose tail replies to the clients. */
final class Server implements ServerNode {
    private sealed interface Link {}

    private record Handover(Record snapshot, Map<Integer, Reply> results) implements Link {}

    private record Update(int client, Request request) implements Link {}

    /** Link 0 of each view is the handover. */
    private record Down(long view, long index, Link link) {}

    private record Up(long view, long next) {}

    /** On the head, the links that the tail has not reported. On the tail, those that arrived early. */
    private final TreeMap<Long, Link> links = new TreeMap<>();

    private Map<Integer, Reply> results = new TreeMap<>();
    private ServerContext context;
    private View view = View.INITIAL;
    private long acknowledged;
    private long next;
    private long ticks;

    @Override
    public void start(ServerContext context) {
        this.context = context;
        timer("tick");
    }

    @Override
    public void timer(String name) {
        context.send(ViewServiceNode.ID, new Ping(acknowledged));
        if (view.backup() == context.self()) {
            context.send(view.primary(), new Up(view.number(), next));
        } else if (++ticks % 4 == 0) {
            links.forEach((index, link) -> context.send(view.backup(), new Down(view.number(), index, link)));
        }
        context.setTimer("tick", PING_MILLIS);
    }

    @Override
    public void receive(int from, Record message) {
        if (message instanceof View newer && newer.number() > view.number()) {
            enter(newer);
        } else if (message instanceof Request request) {
            serve(new Update(from, request));
        } else if (message instanceof Down down && down.view() == view.number() && down.index() >= next) {
            links.put(down.index(), down.link());
            for (; links.containsKey(next); next++) {
                applyAtTail(links.remove(next));
            }
        } else if (message instanceof Up up && up.view() == view.number() && up.next() > 0) {
            acknowledged = view.number();
            links.headMap(up.next()).clear();
        }
    }

    private void enter(View newer) {
        view = newer;
        links.clear();
        next = 0;
        if (view.primary() == context.self() && view.backup() != View.NONE) {
            pass(new Handover(context.application().snapshot(), new TreeMap<>(results)));
        } else {
            acknowledged = view.number();
        }
    }

    private void serve(Update update) {
        if (view.primary() != context.self()) {
            context.send(update.client(), new NotPrimary(update.request().number()));
        } else if (view.backup() == View.NONE) {
            context.send(update.client(), execute(update));
        } else if (!links.containsValue(update)) {
            execute(update);
            pass(update);
        }
    }

    private void pass(Link link) {
        links.put(next, link);
        context.send(view.backup(), new Down(view.number(), next++, link));
    }

    private void applyAtTail(Link link) {
        switch (link) {
            case Handover handover -> {
                context.application().restore(handover.snapshot());
                results = new TreeMap<>(handover.results());
            }
            case Update update -> context.send(update.client(), execute(update));
        }
    }

    private Reply execute(Update update) {
        Request request = update.request();
        Reply known = results.get(update.client());
        if (known == null || known.number() < request.number()) {
            results.put(update.client(), new Reply(request.number(), context.application().apply(request.operation())));
        }
        return results.get(update.client());
    }
}
