package dev.assay.labs.raftkv.testbed;

import dev.assay.exam.Submission;
import dev.assay.kit.StateMachine;
import dev.assay.labs.raftkv.RaftKeyValueSolution;
import dev.assay.labs.raftkv.RaftReplica;
import dev.assay.labs.raftkv.ReplyStatus;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.labs.raftlog.RaftNode;
import dev.assay.labs.raftlog.RaftSolution;
import dev.assay.labs.raftlog.Role;
import dev.assay.simulator.BareMajority;
import dev.assay.simulator.Cluster;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Network;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Stall;
import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Servers S0, S1 and so on, each with a Raft, a replica and a machine. A test makes requests and breaks things; the
 * monitors {@link ExecutionOrder} and {@link TruthfulReplies} judge every execution and every reply as it happens.
 *
 * @param <C> the machine's commands: records of texts and numbers, a new object for each request
 * @param <A> the machine's answers
 */
public final class ReplicaGroup<C, A> {
    /** How long a test waits for anything: some fifty elections, so luck never decides. */
    private static final long PATIENCE_MILLIS = 30_000;
    /** A heartbeat and its answer, with room to spare. */
    private static final long SETTLE_MILLIS = 150;

    /** What a recording shows of a server: its Raft's role and term, its replica's index and latest reply. */
    public record ReplicaState(Role role, long term, long index, String replied) {}

    /** False in the replay of a trace from before 0.7.0, which was recorded under fewer rules. */
    final boolean isRevised;

    final Class<A> answerType;
    final ClientRequests<C, A> requests = new ClientRequests<>();
    final Payloads entries = new Payloads("e");
    final Payloads snapshots = new Payloads("s");

    private final Cluster<RaftMessage, ServerProcess<C, A>, ServerContext> world;
    private final List<RaftDisk> disks = new ArrayList<>();
    private final List<ServerProcess<C, A>> processes = new ArrayList<>();
    private final TruthfulReplies<C, A> replies = new TruthfulReplies<>(this);
    private final boolean isRecorded;

    /**
     * A group on a local network, nobody booted yet.
     *
     * @param machines makes the machine for each boot
     * @param size how many servers, at least 3
     */
    public ReplicaGroup(
            RaftKeyValueSolution solution,
            Supplier<StateMachine<C, A>> machines,
            Class<A> answerType,
            int size,
            Schedule schedule) {
        this.answerType = answerType;
        this.isRevised = schedule.isRevised("rules at every action");
        this.isRecorded = schedule.trial().isRecorded();
        for (int id = 0; id < size; id++) {
            disks.add(new RaftDisk());
            processes.add(null);
        }
        RaftSolution raft = Submission.earlier(RaftSolution.class).orElse(RaftServer::new);
        world = new Cluster<>(new Cluster.Setup<>(
                size,
                id -> {
                    processes.set(id, new ServerProcess<>(this, raft.server(), solution.replica(), machines.get()));
                    return process(id);
                },
                machine -> new ServerContext(machine, disk(machine.id())),
                message -> false,
                LinkOptions.LAN,
                solution.getClass().getPackageName(),
                schedule));
        if (isRecorded) {
            world.watch(new Monitor<>() {
                @Override
                public void handled(int id) {
                    world.show(id, process(id).state());
                }
            });
        }
        world.watch(new ExecutionOrder<>(this));
        world.watch(new ReplicaSituations(size, replies));
        world.watch(replies);
        world.showDisks(this::disk);
        world.showLogs(id -> {
            boolean hasStatus = world.isAlive(id) && process(id) != null && process(id).status() != null;
            return disk(id).shownLog(hasStatus ? process(id).status().commitIndex() : 0);
        });
    }

    /** Before the boot: it is judged too how often snapshots are taken. */
    public ReplicaGroup<C, A> judgeSnapshots() {
        world.watch(new SnapshotPace(this, 1));
        return this;
    }

    /** Like {@link #judgeSnapshots}, but a snapshot after every entry also fails a graded test. */
    public ReplicaGroup<C, A> judgeSnapshotCosts() {
        world.watch(new SnapshotPace(this, 2));
        return this;
    }

    /** Before the first request: ids are any numbers, in any order, instead of 1, 2, 3 for each client. */
    public ReplicaGroup<C, A> scrambleIds() {
        requests.scrambleIds();
        return this;
    }

    /** Boots all servers that do not run, and gives the leader that they agree on. */
    public int boot() {
        world.bootAll();
        return awaitLeader();
    }

    // ------------------------------------------------------------------------------------------------ looking at it

    /** The simulated world: time, crashes, boots. */
    public Cluster<?, ?, ?> world() {
        return world;
    }

    /** The network between the servers. Clients reach every server that runs. */
    public Network network() {
        return world.network();
    }

    /** How many servers there are. */
    public int size() {
        return world.size();
    }

    /** Whether a server runs, and believes that it leads. */
    public boolean leads(int id) {
        return world.isAlive(id) && process(id).ledTerm() != 0;
    }

    /** The replica of a running server. */
    public RaftReplica<C, A> replica(int id) {
        return process(id).replica();
    }

    /** The snapshot on a server's disk, if there is one. */
    public Optional<Record> snapshot(int id) {
        return snapshots.find(disk(id).snapshot().state());
    }

    /** The index of the last entry on a server's disk, committed or not. */
    public long lastIndex(int id) {
        return disk(id).lastIndex();
    }

    ServerProcess<C, A> process(int id) {
        return processes.get(id);
    }

    private RaftDisk disk(int id) {
        return disks.get(id);
    }

    // ------------------------------------------------------------------------------------------------------ clients

    /** A request reaches a server now; if the server does not run, it is lost. */
    public ClientRequest<C, A> ask(int server, int client, C command) {
        return ask(server, requests.nextId(client), command);
    }

    /** Like {@link #ask(int, int, Object)}, with an id that no other request of the run has. */
    public ClientRequest<C, A> ask(int server, RequestId id, C command) {
        boolean arrives = world.isAlive(server);
        ClientRequest<C, A> request = new ClientRequest<>(
                id, server, command, world.nowNanos(), arrives ? process(server).ledTerm() : 0);
        if (arrives) {
            requests.add(request);
            replies.arrives(request);
            world.request(server, isRecorded ? request.id + " " + command : "", process -> {
                process.request(request);
                return true;
            });
        }
        return request;
    }

    /** Client 0 asks a leader that reaches a majority, and waits for the reply. */
    public void execute(int leader, C command) {
        awaitReply(ask(leader, 0, command));
    }

    /** Waits until no request waits at a running server. */
    public void awaitReplies() {
        while (replies.oldestWaiting().isPresent()) {
            awaitReply(replies.oldestWaiting().get());
        }
    }

    private void awaitReply(ClientRequest<C, A> request) {
        Stall.requireProgress(world, () -> request.reply != null, PATIENCE_MILLIS, this::describe, () -> Violation.of(
                "reply",
                "A leader that reaches a majority did not reply to a request within 30 s.",
                "S" + request.server + " leads and reaches a majority, but request " + request.id
                        + " has no reply after 30 s.").about("S" + request.server));
    }

    private String describe(int id) {
        return (leads(id) ? "leads term " : "in term ") + process(id).status().term() + ", log up to index "
                + lastIndex(id) + ", replica at index " + process(id).index();
    }

    // ------------------------------------------------------------------------------------------------------ leaders

    /** Waits until all servers that run and are not isolated follow one of them, and have heard from it. */
    public int awaitLeader() {
        long deadline = world.nowMillis() + PATIENCE_MILLIS;
        while (world.nowMillis() < deadline) {
            world.runUntil(() -> commonLeader() != RaftNode.NONE, deadline - world.nowMillis());
            if (!world.runUntil(() -> commonLeader() == RaftNode.NONE, SETTLE_MILLIS)) {
                return commonLeader();
            }
        }
        throw Violation.of("raft", "The servers run a Raft that has no lasting leader after 30 s.");
    }

    private int commonLeader() {
        int leader = RaftNode.NONE;
        long term = -1;
        for (int id = 0; id < size(); id++) {
            if (world.isAlive(id) && !network().isIsolated(id)) {
                if (term >= 0 && term != process(id).status().term()) {
                    return RaftNode.NONE;
                }
                term = process(id).status().term();
                leader = leads(id) ? id : leader;
            }
        }
        return leader;
    }

    /** Cuts a leader off, which goes on believing that it leads, and gives the one that the others elect. */
    public int replaceLeader(int old) {
        network().isolate(old);
        return awaitLeader();
    }

    /**
     * Replaces leaders until this server leads, without any command. All servers must run and be connected.
     *
     * @return the leader, which is another one if the server has lost 40 elections
     */
    public int elect(int wanted) {
        int leader = awaitLeader();
        for (int election = 0; election < 40 && leader != wanted; election++) {
            replaceLeader(leader);
            network().heal();
            leader = awaitLeader();
        }
        return leader;
    }

    /** Ends the faults of a random smallest majority only, and requires that its leader answers a new command. */
    public void executeWithBareMajority(RandomStream random, C command) {
        BareMajority.draw(random, size()).establish(world, SETTLE_MILLIS);
        ClientRequest<C, A> request = ask(awaitLeader(), 0, command);
        awaitReply(request);
        Situation.BARE_MAJORITY.reachedIf(request.is(ReplyStatus.DONE));
    }

    /** From now on a leader's entries reach its followers, and their answers are lost: nothing is committed. */
    public void loseAnswersTo(int leader) {
        for (int from = 0; from < size(); from++) {
            if (from != leader) {
                network().cut(from, leader);
            }
        }
    }

    /**
     * A leader that was cut off hears one other server, until it has stepped down; then the network is whole. From the
     * next leader it learns at the same time what is committed, from a follower only that its term is over.
     */
    public void depose(int old, int messenger) {
        network().split(old);
        network().mend(messenger, old);
        if (!leads(messenger)) {
            network().mend(old, messenger); // a follower only answers
        }
        network().reconnect(old);
        if (!world.runUntil(() -> !leads(old), PATIENCE_MILLIS)) {
            throw Violation.of(
                    "raft",
                    "The Raft below the replicas kept leading after it heard of a later term.",
                    "S" + old + " runs a Raft that goes on leading when it hears of a later term.");
        }
        network().heal();
    }

    /**
     * Ends all faults, and waits until every request has its reply and every server has every entry.
     *
     * @param command one more: Raft commits the entries of earlier terms only together with a new one
     * @return the leader
     */
    public int settle(C command) {
        network().options(LinkOptions.LAN);
        world.calm();
        int leader = awaitLeader();
        ask(leader, 0, command);
        awaitReplies();
        long index = process(leader).index();
        for (ServerProcess<C, A> process : processes) {
            if (!world.runUntil(() -> process.index() >= index, PATIENCE_MILLIS)) {
                throw Violation.of("raft", "The servers run a Raft that leaves one of them behind for 30 s.");
            }
        }
        return leader;
    }
}
