package primarybackup;

import dev.assay.labs.primarybackup.NotPrimary;
import dev.assay.labs.primarybackup.Operation;
import dev.assay.labs.primarybackup.Ping;
import dev.assay.labs.primarybackup.Reply;
import dev.assay.labs.primarybackup.Request;
import dev.assay.labs.primarybackup.ServerContext;
import dev.assay.labs.primarybackup.ServerNode;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.ViewServiceNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Ships a log of appends in chunks, and never takes a snapshot. A backup only stores the log, and executes it when it is
 * promoted. Reads are not logged: they wait for one round of messages with the backup.
 *
 * <p>A view cannot change before it is acknowledged, so the primary serves alone while a new backup catches up.
 */
final class Server implements ServerNode {
    private static final int CHUNK_SIZE = 32;

    private record Entry(int client, Request request) {}

    private record Ship(View view, long round, int start, List<Entry> entries) {}

    private record Stored(long view, long round, int length) {}

    private record Read(Request request, long round) {}

    private final List<Entry> log = new ArrayList<>();
    private final Map<Integer, Reply> results = new TreeMap<>();
    private final Map<Integer, Read> reads = new TreeMap<>();
    private ServerContext context;
    private View view = View.INITIAL;

    /** The length of the executed prefix of the log, which no later view can lose. */
    private int executed;

    private int stored;
    private long round;
    private long confirmedRound;
    private boolean waitsForBackup;

    @Override
    public void start(ServerContext context) {
        this.context = context;
        timer("tick");
    }

    @Override
    public void receive(int from, Record message) {
        switch (message) {
            case View next -> adopt(next);
            case Request request -> serve(from, request);
            case Ship ship -> store(from, ship);
            case Stored answer when answer.view() == view.number() -> confirm(answer);
            default -> {}
        }
    }

    @Override
    public void timer(String name) {
        boolean ready = view.backup() == View.NONE || (waitsForBackup && stored >= executed);
        context.send(ViewServiceNode.ID, new Ping(isPrimary() && ready ? view.number() : 0));
        if (isPrimary() && view.backup() != View.NONE && (!ready || hasWork())) ship();
        context.setTimer("tick", PING_MILLIS);
    }

    private boolean isPrimary() {
        return view.primary() == context.self();
    }

    private boolean hasWork() {
        return stored < log.size() || !reads.isEmpty();
    }

    private void adopt(View next) {
        if (next.number() <= view.number()) return;
        view = next;
        stored = 0;
        confirmedRound = round;
        waitsForBackup = false;
        if (isPrimary()) {
            answer();
        } else {
            log.subList(executed, log.size()).clear();
            reads.clear();
        }
    }

    private void serve(int client, Request request) {
        Reply last = results.get(client);
        if (last != null && request.number() <= last.number()) {
            context.send(client, last);
            return;
        }
        if (!isPrimary()) {
            context.send(client, new NotPrimary(request.number()));
            return;
        }
        Entry entry = new Entry(client, request);
        if (request.operation() instanceof Operation.Get) {
            Read waiting = reads.get(client);
            if (waiting != null && request.number() <= waiting.request().number()) return;
            reads.put(client, new Read(request, round + 1));
        } else if (!log.subList(executed, log.size()).contains(entry)) {
            log.add(entry);
        }
        if (waitsForBackup && confirmedRound == round) ship();
        answer();
    }

    private void ship() {
        List<Entry> chunk = log.subList(stored, Math.min(log.size(), stored + CHUNK_SIZE));
        context.send(view.backup(), new Ship(view, ++round, stored, List.copyOf(chunk)));
    }

    private void store(int primary, Ship ship) {
        adopt(ship.view());
        if (ship.view().number() != view.number()) return;
        int known = log.size() - ship.start();
        ship.entries().stream().skip(known).forEach(log::add);
        context.send(primary, new Stored(view.number(), ship.round(), log.size()));
    }

    private void confirm(Stored answer) {
        if (answer.round() <= confirmedRound) return;
        confirmedRound = answer.round();
        stored = Math.max(stored, answer.length());
        if (log.size() - stored <= CHUNK_SIZE) waitsForBackup = true;
        answer();
        if (confirmedRound == round && hasWork()) ship();
    }

    /** Executes and answers every operation that no longer has to wait for the backup. */
    private void answer() {
        while (executed < (waitsForBackup ? stored : log.size())) {
            Entry entry = log.get(executed++);
            results.put(entry.client(), execute(entry.request()));
            context.send(entry.client(), results.get(entry.client()));
        }
        for (int client : List.copyOf(reads.keySet())) {
            if (waitsForBackup && reads.get(client).round() > confirmedRound) continue;
            context.send(client, execute(reads.remove(client).request()));
        }
    }

    private Reply execute(Request request) {
        return new Reply(request.number(), context.application().apply(request.operation()));
    }
}
