package paxos;

import dev.assay.labs.paxos.Ballot;
import dev.assay.labs.paxos.PaxosContext;
import dev.assay.labs.paxos.PaxosNode;
import dev.assay.labs.paxos.Stable;
import dev.assay.labs.paxos.Vote;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Multi-Paxos without a failure detector, with phase two along a ring. */
public final class PaxosServer implements PaxosNode {
    private record Prepare(Ballot ballot) {}
    private record Promise(Ballot ballot, long applied, Map<Long, Vote> laterVotes) {}
    private record Token(long slot, Vote vote, Set<Integer> voters, boolean isDirect) {}
    private record Voted(long slot, Ballot ballot) {}
    private record Decided(long firstSlot, List<String> commands) {}
    private record Status(Ballot promised, long applied) {}

    private PaxosContext ctx;
    private Stable disk;
    private long[] appliedBy;
    private final TreeMap<Long, String> decided = new TreeMap<>();
    private boolean isWaiting;

    private Map<Integer, Promise> promises; // null unless this server campaigns
    private boolean leads;
    private long nextSlot;
    private final TreeMap<Long, Token> open = new TreeMap<>();

    @Override
    public void start(PaxosContext context) {
        ctx = context;
        disk = ctx.stable();
        appliedBy = new long[ctx.clusterSize()];
        ctx.setTimer("status", 150);
    }

    @Override
    public boolean isLeader() {
        return leads;
    }

    @Override
    public void submit(String command) {
        if (!isWaiting) {
            isWaiting = true;
            ctx.setTimer("stuck", ctx.random().nextLong(500, 900));
        }
        if (leads && open.values().stream().noneMatch(token -> token.vote().command().equals(command))) {
            propose(command);
        }
    }

    @Override
    public void timer(String name) {
        if (name.equals("status")) {
            ctx.setTimer("status", 150);
            toOthers(new Status(disk.promised(), disk.applied()));
            collectGarbage(ctx.self(), disk.applied());
            open.values().forEach(token -> toOthers(new Token(token.slot(), token.vote(), Set.of(), true)));
        } else {
            Ballot ballot = new Ballot(disk.promised().round() + 1, ctx.self());
            admit(ballot);
            promises = new HashMap<>();
            toOthers(new Prepare(ballot));
            onPromise(ctx.self(), promise());
        }
    }

    @Override
    public void receive(int from, Record message) {
        switch (message) {
            case Prepare prepare -> {
                if (admit(prepare.ballot())) {
                    ctx.send(from, promise());
                }
            }
            case Promise promise -> onPromise(from, promise);
            case Token token -> onToken(token);
            case Voted voted -> {
                Token token = open.get(voted.slot());
                if (token != null && token.vote().ballot().equals(voted.ballot())) {
                    token.voters().add(from);
                    decideIfChosen(token.slot(), token.vote(), token.voters());
                }
            }
            case Decided news -> learn(news);
            case Status status -> {
                admit(status.promised());
                collectGarbage(from, status.applied());
                List<String> commands = new ArrayList<>();
                long first = Math.max(status.applied(), disk.discarded()) + 1;
                for (long slot = first; slot <= disk.applied(); slot++) {
                    commands.add(disk.command(slot));
                }
                if (!commands.isEmpty()) {
                    ctx.send(from, new Decided(first, commands));
                }
            }
            default -> throw new IllegalArgumentException();
        }
    }

    private boolean admit(Ballot ballot) {
        if (ballot.compareTo(disk.promised()) > 0) {
            disk.promise(ballot);
            leads = false;
            promises = null;
            open.clear();
            stopWaiting();
        }
        return ballot.equals(disk.promised());
    }

    private void stopWaiting() {
        isWaiting = false;
        ctx.cancelTimer("stuck");
    }

    private Promise promise() {
        return new Promise(disk.promised(), disk.applied(), disk.votes(disk.applied() + 1));
    }

    private void onPromise(int from, Promise promise) {
        if (promises == null || !promise.ballot().equals(disk.promised())) {
            return;
        }
        promises.put(from, promise);
        if (promises.size() <= ctx.clusterSize() / 2) {
            return;
        }
        TreeMap<Long, Vote> best = new TreeMap<>();
        nextSlot = 1;
        for (Promise one : promises.values()) {
            nextSlot = Math.max(nextSlot, one.applied() + 1); // earlier slots are chosen, and come with the status
            one.laterVotes().forEach((slot, vote) ->
                    best.merge(slot, vote, (a, b) -> a.ballot().compareTo(b.ballot()) > 0 ? a : b));
        }
        promises = null;
        leads = true;
        while (best.ceilingKey(nextSlot) != null) {
            propose(best.containsKey(nextSlot) ? best.get(nextSlot).command() : Vote.NO_OP);
        }
    }

    private void propose(String command) {
        Token token = new Token(nextSlot++, new Vote(disk.promised(), command), new HashSet<>(Set.of(ctx.self())), false);
        open.put(token.slot(), token);
        onToken(token);
    }

    private void onToken(Token token) {
        if (!admit(token.vote().ballot())) {
            return;
        }
        disk.accept(token.slot(), token.vote());
        Set<Integer> voters = new HashSet<>(token.voters());
        voters.add(ctx.self());
        if (token.isDirect()) {
            ctx.send(token.vote().ballot().server(), new Voted(token.slot(), token.vote().ballot()));
        } else if (!decideIfChosen(token.slot(), token.vote(), voters)) {
            ctx.send((ctx.self() + 1) % ctx.clusterSize(), new Token(token.slot(), token.vote(), voters, false));
        }
    }

    private boolean decideIfChosen(long slot, Vote vote, Set<Integer> voters) {
        if (voters.size() <= ctx.clusterSize() / 2) {
            return false;
        }
        Decided news = new Decided(slot, List.of(vote.command()));
        toOthers(news);
        learn(news);
        return true;
    }

    private void learn(Decided news) {
        for (int i = 0; i < news.commands().size(); i++) {
            decided.put(news.firstSlot() + i, news.commands().get(i));
            open.remove(news.firstSlot() + i);
        }
        for (long slot = disk.applied() + 1; decided.containsKey(slot); slot++) {
            disk.apply(slot, decided.get(slot));
            stopWaiting();
        }
        decided.headMap(disk.applied(), true).clear();
    }

    private void collectGarbage(int server, long applied) {
        appliedBy[server] = Math.max(appliedBy[server], applied);
        disk.discard(Arrays.stream(appliedBy).min().orElseThrow());
    }

    private void toOthers(Record message) {
        for (int i = 1; i < ctx.clusterSize(); i++) {
            ctx.send((ctx.self() + i) % ctx.clusterSize(), message);
        }
    }
}
