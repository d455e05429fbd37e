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

/**
 * Multi-Paxos with a pre-vote. A server starts phase one only if a majority has lost its leader, and a leader steps
 * down when it no longer hears from a majority. Promises carry applied commands in place of their votes. All servers
 * gossip how far they have applied, which drives both catching up and garbage collection.
 */
public final class PaxosServer implements PaxosNode {
    private static final long TICK_MILLIS = 100;
    private static final long SILENCE_MILLIS = 400;

    private record Status(Ballot promised, boolean leads, long applied) {}

    private record Poll(long startedMillis) {}

    private record Support(long startedMillis) {}

    private record Prepare(Ballot ballot, long applied) {}

    private record Promise(Ballot ballot, Log log, Map<Long, Vote> votes) {}

    private record Accept(Ballot ballot, Map<Long, String> commands) {}

    private record Accepted(Ballot ballot, List<Long> slots) {}

    private record Commit(Ballot ballot, long slot) {}

    private record Log(long first, List<String> commands) {}

    private enum Role {
        FOLLOWER,
        POLLING,
        CANDIDATE,
        LEADER
    }

    private final Set<Integer> supporters = new HashSet<>();
    private final Set<Integer> promisers = new HashSet<>();
    private final TreeMap<Long, Vote> reported = new TreeMap<>();
    private final TreeMap<Long, String> proposals = new TreeMap<>();
    private final Map<Long, Set<Integer>> voters = new HashMap<>();
    private final Map<Long, String> chosen = new HashMap<>();
    private PaxosContext ctx;
    private Stable disk;
    private Role role = Role.FOLLOWER;
    private Ballot ballot = Ballot.NONE;
    private long[] appliedBy;
    private long[] heardMillis;
    private long leaderHeardMillis = -SILENCE_MILLIS;
    private long pollMillis;
    private long nextSlot;

    @Override
    public void start(PaxosContext context) {
        ctx = context;
        disk = ctx.stable();
        appliedBy = new long[ctx.clusterSize()];
        heardMillis = new long[ctx.clusterSize()];
        ctx.setTimer("tick", TICK_MILLIS);
        postponeElection();
    }

    @Override
    public void submit(String command) {
        if (isLeader() && !proposals.containsValue(command)) {
            propose(Map.of(nextSlot++, command));
        }
    }

    @Override
    public void receive(int from, Record message) {
        heardMillis[from] = ctx.now();
        switch (message) {
            case Status status -> onStatus(from, status);
            case Poll poll -> {
                if (!isLeader() && ctx.now() - leaderHeardMillis >= SILENCE_MILLIS) {
                    ctx.send(from, new Support(poll.startedMillis()));
                }
            }
            case Support support -> onSupport(from, support);
            case Prepare prepare -> {
                if (admit(prepare.ballot())) {
                    postponeElection();
                    ctx.send(from, promiseFor(prepare));
                }
            }
            case Promise promise -> onPromise(from, promise);
            case Accept accept -> {
                if (admit(accept.ballot())) {
                    ctx.send(from, vote(accept));
                }
            }
            case Accepted accepted -> onAccepted(from, accepted);
            case Commit commit -> {
                Vote vote = disk.votes(commit.slot()).get(commit.slot());
                if (vote != null && vote.ballot().equals(commit.ballot())) {
                    learn(commit.slot(), vote.command());
                }
            }
            case Log log -> onLog(log);
            default -> throw new IllegalArgumentException("Unknown message: " + message);
        }
    }

    @Override
    public void timer(String name) {
        if (name.equals("tick")) {
            tick();
            return;
        }
        postponeElection();
        if (!isLeader()) {
            role = Role.POLLING;
            pollMillis = ctx.now();
            supporters.clear();
            broadcast(new Poll(pollMillis));
            onSupport(ctx.self(), new Support(pollMillis));
        }
    }

    @Override
    public boolean isLeader() {
        return role == Role.LEADER;
    }

    private void tick() {
        ctx.setTimer("tick", TICK_MILLIS);
        heardMillis[ctx.self()] = ctx.now();
        long recent = Arrays.stream(heardMillis)
                .filter(heard -> ctx.now() - heard < SILENCE_MILLIS)
                .count();
        if (isLeader() && !isMajority(recent)) {
            role = Role.FOLLOWER;
        }
        broadcast(new Status(disk.promised(), isLeader(), disk.applied()));
        if (isLeader() && !proposals.isEmpty()) {
            broadcast(new Accept(ballot, proposals));
        }
        appliedBy[ctx.self()] = disk.applied();
        long everywhere = Arrays.stream(appliedBy).min().orElseThrow();
        if (everywhere > disk.discarded()) {
            disk.discard(everywhere);
        }
    }

    private void onStatus(int from, Status status) {
        appliedBy[from] = Math.max(appliedBy[from], status.applied());
        if (admit(status.promised()) && status.leads()) {
            role = Role.FOLLOWER;
            leaderHeardMillis = ctx.now();
            postponeElection();
        }
        if (appliedBy[from] < disk.applied()) {
            ctx.send(from, logAfter(appliedBy[from]));
        }
    }

    private void onSupport(int from, Support support) {
        if (role != Role.POLLING || support.startedMillis() != pollMillis) {
            return;
        }
        supporters.add(from);
        if (isMajority(supporters.size())) {
            ballot = new Ballot(disk.promised().round() + 1, ctx.self());
            disk.promise(ballot);
            role = Role.CANDIDATE;
            promisers.clear();
            reported.clear();
            Prepare prepare = new Prepare(ballot, disk.applied());
            broadcast(prepare);
            onPromise(ctx.self(), promiseFor(prepare));
        }
    }

    /** Whether a ballot is high enough to take part in. A higher one is promised first. */
    private boolean admit(Ballot other) {
        if (other.compareTo(disk.promised()) > 0) {
            disk.promise(other);
            role = Role.FOLLOWER;
        }
        return other.equals(disk.promised());
    }

    private Promise promiseFor(Prepare prepare) {
        return new Promise(prepare.ballot(), logAfter(prepare.applied()), disk.votes(disk.applied() + 1));
    }

    private void onPromise(int from, Promise promise) {
        onLog(promise.log());
        if (role != Role.CANDIDATE || !promise.ballot().equals(ballot)) {
            return;
        }
        promise.votes().forEach((slot, vote) -> reported.merge(slot, vote, PaxosServer::later));
        promisers.add(from);
        if (isMajority(promisers.size())) {
            lead();
        }
    }

    private static Vote later(Vote a, Vote b) {
        return a.ballot().compareTo(b.ballot()) >= 0 ? a : b;
    }

    private void lead() {
        role = Role.LEADER;
        proposals.clear();
        voters.clear();
        nextSlot = Math.max(disk.applied(), reported.isEmpty() ? 0 : reported.lastKey()) + 1;
        Map<Long, String> recovered = new TreeMap<>();
        for (long slot = disk.applied() + 1; slot < nextSlot; slot++) {
            recovered.put(slot, reported.containsKey(slot) ? reported.get(slot).command() : Vote.NO_OP);
        }
        propose(recovered);
    }

    private void propose(Map<Long, String> commands) {
        proposals.putAll(commands);
        Accept accept = new Accept(ballot, commands);
        broadcast(accept);
        onAccepted(ctx.self(), vote(accept));
    }

    private Accepted vote(Accept accept) {
        Map<Long, String> commands = new TreeMap<>(accept.commands());
        Map<Long, Vote> earlier = disk.votes(0);
        commands.forEach((slot, command) -> {
            Vote vote = new Vote(accept.ballot(), command);
            if (!vote.equals(earlier.get(slot))) {
                disk.accept(slot, vote);
            }
        });
        return new Accepted(accept.ballot(), List.copyOf(commands.keySet()));
    }

    private void onAccepted(int from, Accepted accepted) {
        if (!isLeader() || !accepted.ballot().equals(ballot)) {
            return;
        }
        for (long slot : accepted.slots()) {
            if (proposals.containsKey(slot)) {
                voters.computeIfAbsent(slot, key -> new HashSet<>()).add(from);
                if (isMajority(voters.get(slot).size())) {
                    voters.remove(slot);
                    broadcast(new Commit(ballot, slot));
                    learn(slot, proposals.remove(slot));
                }
            }
        }
    }

    private Log logAfter(long slot) {
        long first = Math.max(slot, disk.discarded()) + 1;
        List<String> commands = new ArrayList<>();
        for (long next = first; next <= disk.applied(); next++) {
            commands.add(disk.command(next));
        }
        return new Log(first, commands);
    }

    private void onLog(Log log) {
        for (int i = 0; i < log.commands().size(); i++) {
            learn(log.first() + i, log.commands().get(i));
        }
    }

    private void learn(long slot, String command) {
        if (slot > disk.applied()) {
            chosen.put(slot, command);
        }
        for (long next = disk.applied() + 1; chosen.containsKey(next); next++) {
            disk.apply(next, chosen.remove(next));
        }
    }

    private void postponeElection() {
        ctx.setTimer("election", ctx.random().nextLong(SILENCE_MILLIS + TICK_MILLIS, 900));
    }

    private boolean isMajority(long servers) {
        return servers > ctx.clusterSize() / 2;
    }

    private void broadcast(Record message) {
        for (int to = 0; to < ctx.clusterSize(); to++) {
            if (to != ctx.self()) {
                ctx.send(to, message);
            }
        }
    }
}
