package dev.assay.labs.raftkv.testbed;

import dev.assay.exam.Conventions;
import dev.assay.kit.Node;
import dev.assay.kit.StateMachine;
import dev.assay.labs.raftkv.LogPosition;
import dev.assay.labs.raftkv.RaftReplica;
import dev.assay.labs.raftkv.ReplicaContext;
import dev.assay.labs.raftkv.ServerReply;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.labs.raftlog.RaftNode;
import dev.assay.labs.raftlog.RaftStatus;
import dev.assay.labs.raftlog.Role;
import dev.assay.labs.raftlog.Submitted;
import dev.assay.simulator.Blame;
import dev.assay.simulator.FixedText;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** One boot of a server: a Raft, and above it a replica with its machine. */
final class ServerProcess<C, A> implements Node<RaftMessage, ServerContext> {
    private static final int TOLERATED_REPEATS = 3;

    private final ReplicaGroup<C, A> group;
    private final RaftNode raft;
    private final RaftReplica<C, A> replica;
    private final StateMachine<C, A> machine;

    private ServerContext server;
    private ObservedMachine<C, A> observed;
    private ExactSnapshots snapshots;
    private RaftStatus status;
    /** The term that the replica believes its server to lead; 0 for none. */
    private long toldTerm;
    private long index;
    private long submittedIndex;
    private boolean isInCommitted;
    private ClientRequest<C, A> lastReplied;

    ServerProcess(ReplicaGroup<C, A> group, RaftNode raft, RaftReplica<C, A> replica, StateMachine<C, A> machine) {
        this.group = group;
        this.raft = raft;
        this.replica = replica;
        this.machine = machine;
    }

    RaftReplica<C, A> replica() {
        return replica;
    }

    RaftStatus status() {
        return status;
    }

    /** The term that it leads; 0 if it does not lead. */
    long ledTerm() {
        return status.role() == Role.LEADER ? status.term() : 0;
    }

    /** The index of the last entry or snapshot that the replica was given. */
    long index() {
        return index;
    }

    /** How many commands have led to the machine's state. */
    int commands() {
        return observed.commands();
    }

    ReplicaGroup.ReplicaState state() {
        String replied = lastReplied == null ? "nothing" : lastReplied.id + " " + lastReplied.reply.status();
        return new ReplicaGroup.ReplicaState(status.role(), status.term(), index, replied);
    }

    /** Whether an entry that the replica has submitted in the term that it leads is still to be committed. */
    boolean hasEntryInFlight() {
        return submittedIndex > index;
    }

    /** Only a monitor may call this, or a violation would count as an exception from the student's code. */
    void requireExactSnapshots() {
        snapshots.check(index);
    }

    boolean isInCommitted() {
        return isInCommitted;
    }

    @Override
    public void start(ServerContext context) {
        server = context;
        observed = new ObservedMachine<>(group, server, machine);
        snapshots = new ExactSnapshots(server.self(), observed);
        tellRaft(() -> raft.start(server));
        replica.start(new ContextOfReplica(), observed);
        informReplica();
    }

    @Override
    public void receive(int from, RaftMessage message) {
        tellRaft(() -> raft.receive(from, message));
        informReplica();
    }

    @Override
    public void timer(String name) {
        tellRaft(() -> raft.timer(name));
        informReplica();
    }

    void request(ClientRequest<C, A> request) {
        replica.request(request.id.client(), request.id.number(), request.command);
        informReplica();
    }

    private void tellRaft(Runnable handler) {
        askRaft(() -> {
            handler.run();
            return true;
        });
    }

    /** The Raft may be a student's own, and what it throws is not the replica's fault. */
    private <T> T askRaft(Supplier<T> handler) {
        try {
            T result = Objects.requireNonNull(handler.get(), "submit() returned null");
            status = Objects.requireNonNull(raft.status(), "status() returned null");
            return result;
        } catch (RuntimeException thrown) {
            throw server.failure(
                    FixedText.of("runs a Raft that threw ", Blame.kind(thrown), "."),
                    "runs a Raft that threw " + Blame.describe(thrown, "raftlog") + ".");
        }
    }

    /** Entries and snapshots come first, then the news of who leads. */
    private void informReplica() {
        while (true) {
            ServerContext.Handover next = server.nextHandover();
            if (next != null) {
                handOver(next);
            } else if (toldTerm != ledTerm()) {
                boolean leads = toldTerm == 0;
                submittedIndex = leads ? submittedIndex : 0;
                toldTerm = leads ? ledTerm() : 0;
                server.announce(new ServerEffect.Leadership(status.term(), leads));
                replica.leadership(status.term(), leads);
            } else {
                return;
            }
        }
    }

    private void handOver(ServerContext.Handover next) {
        Record payload = server.copyOf((next.isSnapshot() ? group.snapshots : group.entries)
                .find(next.name())
                .orElseThrow(() -> server.failure("runs a Raft that delivered what nobody has given it.")));
        LogPosition position = next.position();
        if (next.isSnapshot()) {
            server.announce(new ServerEffect.SnapshotRestored(position.index()));
            index = position.index();
            replica.restored(index, payload);
        } else {
            server.announce(new ServerEffect.EntryCommitted(position.index(), position.term(), next.name()));
            index = position.index();
            isInCommitted = true;
            replica.committed(position, payload);
            isInCommitted = false;
        }
    }

    private final class ContextOfReplica implements ReplicaContext<A> {
        @Override
        public Optional<LogPosition> submit(Record entry) {
            server.requireAlive();
            String name = group.entries.add(server.copyOf(entry));
            Submitted place = askRaft(() -> raft.submit(name));
            submittedIndex = place.accepted() ? place.index() : 0;
            return place.accepted() ? Optional.of(new LogPosition(place.index(), place.term())) : Optional.empty();
        }

        @Override
        public void reply(int client, long id, ServerReply<A> reply) {
            server.requireAlive();
            if (reply == null) {
                throw server.failure("replied null; a reply is never null.");
            }
            ClientRequest<C, A> request = group.requests.withId(new RequestId(client, id));
            if (request == null) {
                throw server.failure(
                        "replied with a client and id that belong to no request.",
                        "replied to request " + id + " of client " + client + ", which was never made.");
            }
            boolean isRepeat = request.server == server.self() && reply.equals(request.reply);
            if (isRepeat && !Conventions.exceeds(++request.repeatedReplies, 0, TOLERATED_REPEATS)) {
                return;
            }
            server.perform(new ServerEffect.Replied(request.id, reply.status()), () -> {
                request.reply = reply;
                group.requests.replied(request, group.world().nowNanos());
            });
            lastReplied = request;
            request.whenReplied.run();
        }

        @Override
        public void compact(long upTo, Record snapshot) {
            server.requireAlive();
            if (upTo > index) {
                throw server.failure(
                        "called compact() with an index that it has not reached yet.",
                        "called compact() with index " + upTo + ", but its last committed entry has index " + index
                                + ".");
            }
            String name = group.snapshots.add(server.copyOf(snapshot));
            server.announce(new ServerEffect.SnapshotTaken(upTo));
            if (group.isRevised && upTo > server.stable().snapshot().index()) {
                snapshots.saved(upTo, snapshot);
            }
            tellRaft(() -> raft.compact(upTo, name));
        }
    }
}
