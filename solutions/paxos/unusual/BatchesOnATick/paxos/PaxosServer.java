package paxos;

import dev.assay.labs.paxos.Ballot;
import dev.assay.labs.paxos.PaxosContext;
import dev.assay.labs.paxos.PaxosNode;
import dev.assay.labs.paxos.Stable;
import dev.assay.labs.paxos.Vote;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Multi-Paxos in the style of Raft: a periodic request per follower carries proposals, commit index and repairs. */
public final class PaxosServer implements PaxosNode {
    private record Entry(long slot, String command) {}
    private record Prepare(Ballot ballot, long applied) {}
    private record Promise(Ballot ballot, Map<Long, Vote> votes) {}
    private record Forward(Set<String> commands) {}
    private record Sync(Ballot ballot, List<Entry> proposals, List<Entry> decided, long commit, long discard) {}
    private record Synced(Ballot ballot, Set<Long> voted, long applied) {}
    private record Refused(Ballot promised) {}

    private static final long TICK_MS = 50;

    private PaxosContext ctx;
    private Stable disk;
    private long deadline;
    private final Set<String> inbox = new LinkedHashSet<>();
    private Term term; // null for a follower

    /** Everything that belongs to one of this server's own ballots. */
    private static final class Term {
        final Set<Integer> promisers = new HashSet<>();
        final TreeMap<Long, Vote> reported = new TreeMap<>();
        final TreeMap<Long, String> open = new TreeMap<>();
        final Map<Long, Set<Integer>> voters = new HashMap<>();
        final Map<Integer, Long> applied = new HashMap<>();
        boolean isActive;
        long lastSlot;
    }

    @Override
    public void start(PaxosContext context) {
        ctx = context;
        disk = ctx.stable();
        resetDeadline();
        ctx.setTimer("tick", TICK_MS);
    }

    @Override
    public boolean isLeader() {
        return term != null && term.isActive;
    }

    @Override
    public void submit(String command) {
        inbox.add(command);
    }

    @Override
    public void timer(String name) {
        ctx.setTimer("tick", TICK_MS);
        int leader = disk.promised().server();
        if (isLeader()) {
            inbox.stream().filter(command -> !term.open.containsValue(command)).forEach(this::append);
            commit();
            synchronize();
        } else if (ctx.now() >= deadline) {
            campaign();
        } else if (leader >= 0 && leader != ctx.self() && !inbox.isEmpty()) {
            ctx.send(leader, new Forward(inbox));
        }
        inbox.clear();
    }

    @Override
    public void receive(int from, Record message) {
        switch (message) {
            case Forward forward -> inbox.addAll(forward.commands());
            case Refused refused -> {
                if (refused.promised().compareTo(disk.promised()) > 0) {
                    obey(from, refused.promised());
                }
            }
            case Prepare prepare -> {
                if (obey(from, prepare.ballot())) {
                    ctx.send(from, new Promise(prepare.ballot(), disk.votes(prepare.applied() + 1)));
                }
            }
            case Sync sync -> {
                if (obey(from, sync.ballot())) {
                    ctx.send(from, follow(sync));
                }
            }
            case Promise promise when isCurrent(promise.ballot()) && !term.isActive -> promised(from, promise.votes());
            case Synced synced when isCurrent(synced.ballot()) && term.isActive -> {
                term.applied.merge(from, synced.applied(), Math::max);
                synced.voted().stream().filter(term.open::containsKey).forEach(slot -> term.voters.get(slot).add(from));
                commit();
            }
            default -> {} // an answer for an earlier ballot
        }
    }

    private boolean isCurrent(Ballot ballot) {
        return term != null && ballot.equals(disk.promised());
    }

    private boolean obey(int from, Ballot ballot) {
        if (ballot.compareTo(disk.promised()) < 0) {
            ctx.send(from, new Refused(disk.promised()));
            return false;
        }
        disk.promise(ballot);
        term = null;
        resetDeadline();
        return true;
    }

    private void resetDeadline() {
        deadline = ctx.now() + 300 + 100L * ctx.self();
    }

    private Synced follow(Sync sync) {
        Set<Long> voted = new HashSet<>();
        for (Entry entry : sync.proposals()) {
            disk.accept(entry.slot(), new Vote(sync.ballot(), entry.command()));
            voted.add(entry.slot());
        }
        for (Entry entry : sync.decided()) {
            if (entry.slot() == disk.applied() + 1) {
                disk.apply(entry.slot(), entry.command());
            }
        }
        disk.votes(disk.applied() + 1).forEach((slot, vote) -> {
            if (slot == disk.applied() + 1 && slot <= sync.commit() && vote.ballot().equals(sync.ballot())) {
                disk.apply(slot, vote.command());
            }
        });
        disk.discard(sync.discard());
        return new Synced(sync.ballot(), voted, disk.applied());
    }

    private void campaign() {
        disk.promise(new Ballot(disk.promised().round() + 1, ctx.self()));
        term = new Term();
        resetDeadline();
        for (int server : others()) {
            ctx.send(server, new Prepare(disk.promised(), disk.applied()));
        }
        promised(ctx.self(), disk.votes(disk.applied() + 1));
    }

    private void promised(int from, Map<Long, Vote> votes) {
        term.promisers.add(from);
        votes.forEach((slot, vote) -> {
            Vote known = term.reported.get(slot);
            if (known == null || known.ballot().compareTo(vote.ballot()) < 0) {
                term.reported.put(slot, vote);
            }
        });
        if (term.promisers.size() > ctx.clusterSize() / 2) {
            term.isActive = true;
            term.lastSlot = disk.applied();
            while (term.reported.higherKey(term.lastSlot) != null) {
                append(Optional.ofNullable(term.reported.get(term.lastSlot + 1)).map(Vote::command).orElse(Vote.NO_OP));
            }
        }
    }

    private void append(String command) {
        long slot = ++term.lastSlot;
        disk.accept(slot, new Vote(disk.promised(), command));
        term.open.put(slot, command);
        term.voters.put(slot, new HashSet<>(Set.of(ctx.self())));
    }

    private void commit() {
        for (long slot = disk.applied() + 1; term.voters.getOrDefault(slot, Set.of()).size() > ctx.clusterSize() / 2; slot++) {
            term.voters.remove(slot);
            disk.apply(slot, term.open.remove(slot));
        }
    }

    private void synchronize() {
        long everywhere = disk.applied();
        for (int server : others()) {
            everywhere = Math.min(everywhere, term.applied.getOrDefault(server, 0L));
        }
        disk.discard(everywhere);
        for (int server : others()) {
            List<Entry> proposals = new ArrayList<>();
            term.open.forEach((slot, command) -> {
                if (!term.voters.get(slot).contains(server)) {
                    proposals.add(new Entry(slot, command));
                }
            });
            List<Entry> decided = new ArrayList<>();
            long slot = Math.max(disk.discarded(), term.applied.getOrDefault(server, disk.applied()));
            while (++slot <= disk.applied() && decided.size() < 10) {
                decided.add(new Entry(slot, disk.command(slot)));
            }
            ctx.send(server, new Sync(disk.promised(), proposals, decided, disk.applied(), disk.discarded()));
        }
    }

    private List<Integer> others() {
        List<Integer> others = new ArrayList<>();
        for (int server = 0; server < ctx.clusterSize(); server++) {
            if (server != ctx.self()) {
                others.add(server);
            }
        }
        return others;
    }
}
