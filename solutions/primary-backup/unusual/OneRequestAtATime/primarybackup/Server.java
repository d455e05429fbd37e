package primarybackup;

import dev.assay.labs.primarybackup.NotPrimary;
import dev.assay.labs.primarybackup.Ping;
import dev.assay.labs.primarybackup.Reply;
import dev.assay.labs.primarybackup.Request;
import dev.assay.labs.primarybackup.ServerContext;
import dev.assay.labs.primarybackup.ServerNode;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.ViewServiceNode;
import java.util.HashMap;
import java.util.Map;

/** A server that handles one request at a time and relies on the clients to retry the others. */
final class Server implements ServerNode {
    private record Call(int client, Request request) {}

    private record Install(View view, Record snapshot, Map<Integer, Reply> results) {}

    private record Installed(View view) {}

    private record Execute(View view, Call call) {}

    private record Executed(View view, Call call) {}

    private final Map<Integer, Reply> results = new HashMap<>();
    private ServerContext context;
    private View view = View.INITIAL;
    private View ready = View.INITIAL;
    private Call current;

    @Override
    public void start(ServerContext context) {
        this.context = context;
        timer("ping");
    }

    @Override
    public void timer(String name) {
        if (name.equals("ping")) {
            context.send(ViewServiceNode.ID, new Ping(ready.number()));
            context.setTimer("ping", PING_MILLIS);
        } else {
            push();
        }
    }

    @Override
    public void receive(int from, Record message) {
        switch (message) {
            case View next -> learn(next);
            case Request request -> serve(new Call(from, request));
            case Install install when isCurrent(from, install.view()) -> {
                if (!ready.equals(view)) {
                    context.application().restore(install.snapshot());
                    results.clear();
                    results.putAll(install.results());
                    ready = view;
                }
                context.send(from, new Installed(view));
            }
            case Installed installed when installed.view().equals(view) && !ready.equals(view) -> {
                ready = view;
                context.send(ViewServiceNode.ID, new Ping(view.number()));
            }
            case Execute execute when isCurrent(from, execute.view()) -> {
                run(execute.call());
                context.send(from, new Executed(view, execute.call()));
            }
            case Executed done when done.view().equals(view) && done.call().equals(current) -> {
                context.send(current.client(), run(current));
                current = null;
            }
            default -> {}
        }
    }

    private boolean isCurrent(int sender, View named) {
        learn(named);
        if (named.number() < view.number()) {
            context.send(sender, view);
        }
        return named.equals(view);
    }

    private void learn(View next) {
        if (next.number() > view.number()) {
            view = next;
            current = null;
            if (view.backup() == View.NONE) {
                ready = view;
            }
            push();
        }
    }

    private void serve(Call call) {
        if (view.primary() != context.self() || !ready.equals(view)) {
            context.send(call.client(), new NotPrimary(call.request().number()));
        } else if (view.backup() == View.NONE || isDone(call)) {
            context.send(call.client(), run(call));
        } else if (current == null) {
            current = call;
            push();
        }
    }

    private void push() {
        if (view.primary() == context.self() && !ready.equals(view)) {
            context.send(view.backup(), new Install(view, context.application().snapshot(), results));
            context.setTimer("resend", 100);
        } else if (current != null) {
            context.send(view.backup(), new Execute(view, current));
            context.setTimer("resend", 100);
        }
    }

    private Reply run(Call call) {
        if (!isDone(call)) {
            String value = context.application().apply(call.request().operation());
            results.put(call.client(), new Reply(call.request().number(), value));
        }
        return results.get(call.client());
    }

    private boolean isDone(Call call) {
        return results.containsKey(call.client()) && results.get(call.client()).number() >= call.request().number();
    }
}
