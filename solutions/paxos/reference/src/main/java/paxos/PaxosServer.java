package paxos;

import dev.assay.labs.paxos.Ballot;
import dev.assay.labs.paxos.PaxosContext;
import dev.assay.labs.paxos.PaxosNode;
import dev.assay.labs.paxos.Stable;
import dev.assay.labs.paxos.Vote;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A Multi-Paxos server: proposer, acceptor and learner in one. */
public final class PaxosServer implements PaxosNode {
    // BEGIN SOLUTION
    // STUB: // TODO Declare a record for each message that your servers send each other, for example:
    // STUB: // private record Hello(Ballot ballot, List<String> commands) {}
    private record Prepare(Ballot ballot, long firstSlot) {}

    private record Promise(Ballot ballot, Map<Long, Vote> votes) {}

    private record Propose(Ballot ballot, long slot, String command) {}

    private record Voted(Ballot ballot, long slot) {}

    private record Chosen(long firstSlot, List<String> commands) {}

    private record Heartbeat(Ballot ballot, long discarded) {}

    private record Progress(long applied) {}

    /** A slot that this leader has proposed and not yet applied. */
    private record Proposal(String command, Set<Integer> voters) {}

    /** A candidate's or leader's own ballot is the promise on its disk. */
    private enum Role { FOLLOWER, CANDIDATE, LEADER }

    /** The only timer: it triggers a leader's next heartbeat, and any other server's next campaign. */
    private static final String TIMER = "timeout";
    private static final long HEARTBEAT_MS = 100;
    private static final long ELECTION_MIN_MS = 300;
    private static final long ELECTION_MAX_MS = 600;
    // END SOLUTION

    private PaxosContext ctx;
    private Stable disk;
    // BEGIN SOLUTION
    private Role role = Role.FOLLOWER;
    private final Set<Integer> supporters = new HashSet<>();
    private final TreeMap<Long, Vote> recovered = new TreeMap<>(); // the highest reported vote for each slot
    private final TreeMap<Long, Proposal> proposals = new TreeMap<>();
    private long nextSlot;
    private long[] appliedBy; // a lower bound for each server
    // END SOLUTION

    @Override
    public void start(PaxosContext context) {
        ctx = context;
        disk = ctx.stable();
        // BEGIN SOLUTION
        // STUB: // TODO Call ctx.setTimer with a random delay, so that this server campaigns if it hears from no leader.
        appliedBy = new long[ctx.clusterSize()];
        awaitLeader();
        // END SOLUTION
    }

    @Override
    public void submit(String command) {
        // BEGIN SOLUTION
        // STUB: // TODO Step 2: if this server leads, propose the command for the next free slot. Otherwise you may ignore it.
        if (role == Role.LEADER) {
            propose(command);
        }
        // END SOLUTION
    }

    @Override
    public void receive(int from, Record message) {
        // BEGIN SOLUTION
        // STUB: // TODO Handle each of your messages: switch (message) { case Hello hello -> ...; default -> ...; }
        // STUB: // Begin with phase one: promise a ballot unless you have promised a higher one, and count the answers.
        // STUB: throw new UnsupportedOperationException("PaxosServer.receive");
        switch (message) {
            case Prepare prepare -> onPrepare(from, prepare);
            case Promise promise -> onPromise(from, promise);
            case Propose proposal -> onPropose(from, proposal);
            case Voted voted -> onVoted(from, voted);
            case Chosen chosen -> onChosen(chosen);
            case Heartbeat heartbeat -> onHeartbeat(from, heartbeat);
            case Progress progress -> onProgress(from, progress);
            default -> throw new IllegalArgumentException("unknown message " + message);
        }
        // END SOLUTION
    }

    @Override
    public void timer(String name) {
        // BEGIN SOLUTION
        // STUB: // TODO If this server does not lead, start phase one with a higher ballot. If it leads, send heartbeats,
        // STUB: // and from step 3 on, resend the open proposals. Then set the timer again.
        // STUB: throw new UnsupportedOperationException("PaxosServer.timer");
        if (role == Role.LEADER) {
            sendHeartbeats();
        } else {
            campaign();
        }
        // END SOLUTION
    }

    @Override
    public boolean isLeader() {
        // BEGIN SOLUTION
        // STUB: return false; // TODO Return true once a majority has promised your current ballot. Traces show it.
        return role == Role.LEADER;
        // END SOLUTION
    }
    // BEGIN SOLUTION

    // Acceptor

    /** Follows another server's ballot, unless a higher one is promised. Returns whether it does. */
    private boolean follow(Ballot ballot) {
        if (ballot.compareTo(disk.promised()) < 0) {
            return false;
        }
        if (!ballot.equals(disk.promised())) {
            disk.promise(ballot);
        }
        role = Role.FOLLOWER;
        awaitLeader();
        return true;
    }

    private void awaitLeader() {
        ctx.setTimer(TIMER, ctx.random().nextLong(ELECTION_MIN_MS, ELECTION_MAX_MS));
    }

    private void onPrepare(int from, Prepare prepare) {
        if (follow(prepare.ballot())) {
            ctx.send(from, new Promise(prepare.ballot(), disk.votes(prepare.firstSlot())));
        }
    }

    private void onPropose(int from, Propose proposal) {
        if (follow(proposal.ballot())) {
            disk.accept(proposal.slot(), new Vote(proposal.ballot(), proposal.command()));
            ctx.send(from, new Voted(proposal.ballot(), proposal.slot()));
        }
    }

    // Phase one

    private void campaign() {
        Ballot ballot = new Ballot(disk.promised().round() + 1, ctx.self());
        disk.promise(ballot);
        role = Role.CANDIDATE;
        supporters.clear();
        recovered.clear();
        awaitLeader();
        long firstSlot = disk.applied() + 1;
        broadcast(new Prepare(ballot, firstSlot));
        onPromise(ctx.self(), new Promise(ballot, disk.votes(firstSlot)));
    }

    private void onPromise(int from, Promise promise) {
        if (role != Role.CANDIDATE || !promise.ballot().equals(disk.promised())) {
            return;
        }
        promise.votes().forEach((slot, vote) -> recovered.merge(slot, vote, PaxosServer::higher));
        supporters.add(from);
        if (isMajority(supporters)) {
            lead();
        }
    }

    private static Vote higher(Vote one, Vote other) {
        return one.ballot().compareTo(other.ballot()) > 0 ? one : other;
    }

    private void lead() {
        role = Role.LEADER;
        proposals.clear();
        nextSlot = disk.applied() + 1;
        sendHeartbeats();
        while (recovered.ceilingKey(nextSlot) != null) {
            Vote vote = recovered.get(nextSlot);
            propose(vote == null ? Vote.NO_OP : vote.command());
        }
    }

    // Phase two

    private void propose(String command) {
        long slot = nextSlot++;
        Ballot ballot = disk.promised();
        proposals.put(slot, new Proposal(command, new HashSet<>()));
        disk.accept(slot, new Vote(ballot, command));
        broadcast(new Propose(ballot, slot, command));
        onVoted(ctx.self(), new Voted(ballot, slot));
    }

    private void onVoted(int from, Voted voted) {
        Proposal proposal = proposals.get(voted.slot());
        if (role != Role.LEADER || !voted.ballot().equals(disk.promised()) || proposal == null) {
            return;
        }
        proposal.voters().add(from);
        long firstSlot = disk.applied() + 1;
        while (!proposals.isEmpty() && isMajority(proposals.firstEntry().getValue().voters())) {
            Map.Entry<Long, Proposal> first = proposals.pollFirstEntry();
            disk.apply(first.getKey(), first.getValue().command());
        }
        if (disk.applied() >= firstSlot) {
            broadcast(chosenFrom(firstSlot));
        }
    }

    private void sendHeartbeats() {
        appliedBy[ctx.self()] = disk.applied();
        disk.discard(Arrays.stream(appliedBy).min().orElseThrow());
        broadcast(new Heartbeat(disk.promised(), disk.discarded()));
        proposals.forEach((slot, open) -> broadcast(new Propose(disk.promised(), slot, open.command())));
        ctx.setTimer(TIMER, HEARTBEAT_MS);
    }

    // Learning and garbage collection

    private void onHeartbeat(int from, Heartbeat heartbeat) {
        if (follow(heartbeat.ballot())) {
            disk.discard(heartbeat.discarded());
            ctx.send(from, new Progress(disk.applied()));
        }
    }

    private void onProgress(int from, Progress progress) {
        appliedBy[from] = progress.applied();
        // A late report can be older than what this server has discarded.
        long firstMissing = Math.max(progress.applied(), disk.discarded()) + 1;
        if (firstMissing <= disk.applied()) {
            ctx.send(from, chosenFrom(firstMissing));
        }
    }

    private Chosen chosenFrom(long firstSlot) {
        List<String> commands = new ArrayList<>();
        for (long slot = firstSlot; slot <= disk.applied(); slot++) {
            commands.add(disk.command(slot));
        }
        return new Chosen(firstSlot, commands);
    }

    private void onChosen(Chosen chosen) {
        if (role == Role.LEADER) {
            return; // a leader applies its own proposals, which begin right after its last applied slot
        }
        long slot = chosen.firstSlot();
        for (String command : chosen.commands()) {
            if (slot == disk.applied() + 1) {
                disk.apply(slot, command);
            }
            slot++;
        }
    }

    private boolean isMajority(Set<Integer> servers) {
        return servers.size() > ctx.clusterSize() / 2;
    }

    private void broadcast(Record message) {
        for (int server = 0; server < ctx.clusterSize(); server++) {
            if (server != ctx.self()) {
                ctx.send(server, message);
            }
        }
    }
    // END SOLUTION
}
