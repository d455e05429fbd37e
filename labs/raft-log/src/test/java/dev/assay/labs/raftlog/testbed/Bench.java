package dev.assay.labs.raftlog.testbed;

import dev.assay.exam.Conventions;
import dev.assay.labs.raftlog.AppendEntries;
import dev.assay.labs.raftlog.AppendEntriesReply;
import dev.assay.labs.raftlog.HardState;
import dev.assay.labs.raftlog.PreVote;
import dev.assay.labs.raftlog.PreVoteReply;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.labs.raftlog.RaftSolution;
import dev.assay.labs.raftlog.RaftStatus;
import dev.assay.labs.raftlog.RequestVoteReply;
import dev.assay.labs.raftlog.Role;
import dev.assay.labs.raftlog.Snapshot;
import dev.assay.labs.raftlog.Submitted;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.raft.SingleServer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * One server, S0, on the bench: the test plays all the others. Messages take no time here. Pre-votes are answered with
 * yes at once, so a server that asks for them campaigns like one that does not. The rules of
 * {@link RaftCluster#checkEachServer} apply.
 */
public final class Bench {
    private final RaftCluster cluster;
    private final Schedule schedule;
    private final SingleServer<RaftMessage> server;
    private final List<String> applied = new ArrayList<>();

    /** A bench for a cluster of this size; S0 has this disk and does not run yet. */
    public Bench(RaftSolution solution, int size, Schedule schedule, HardState kept, long... logTerms) {
        this(solution, size, schedule, kept, Snapshot.NONE, logTerms);
    }

    /** The same, with a snapshot before the entries. */
    public Bench(
            RaftSolution solution, int size, Schedule schedule, HardState kept, Snapshot snapshot, long... logTerms) {
        this.schedule = schedule;
        cluster = new RaftCluster(solution, size, schedule, false)
                .checkEachServerIfRevised()
                .links(LinkOptions.delay(0, 0))
                .disk(0, kept, snapshot, logTerms);
        for (int id = 1; id < size; id++) {
            int puppet = id;
            cluster.world().puppet(puppet, (from, message) -> {
                if (message instanceof PreVote ask) {
                    cluster.world().sendAs(puppet, 0, new PreVoteReply(ask.term(), true));
                }
            });
        }
        server = new SingleServer<>(cluster.world(), cluster.view());
        cluster.world().watch(new Monitor<>() {
            @Override
            public void effect(int id, Object effect) {
                if (effect instanceof Delivery.Apply apply) {
                    applied.add(apply.command());
                } else if (effect instanceof Delivery.Restore restore) {
                    applied.clear();
                    applied.add(restore.snapshot().state());
                }
            }

            @Override
            public void booted(int id) {
                applied.clear();
            }
        });
    }

    /** The cluster whose other servers are puppets. */
    public RaftCluster cluster() {
        return cluster;
    }

    Schedule schedule() {
        return schedule;
    }

    /** What S0 has sent. */
    public SingleServer<RaftMessage> server() {
        return server;
    }

    /** What S0's state machine was given since its boot: the state of the last snapshot, and the commands after it. */
    public List<String> applied() {
        return List.copyOf(applied);
    }

    /** S0's disk. */
    public Disk disk() {
        return cluster.disk(0);
    }

    /** S0's status; it must be running. */
    public RaftStatus status() {
        return cluster.status(0);
    }

    /** Boots S0, for the first time or after a crash. */
    public Bench boot() {
        cluster.world().boot(0);
        return this;
    }

    /** Crashes S0 and boots it again. */
    public Bench restart() {
        cluster.world().crash(0);
        return boot();
    }

    /** Lets virtual milliseconds pass. */
    public Bench runFor(long millis) {
        cluster.runFor(millis);
        return this;
    }

    /** In a graded test, gives S0 more time if it has not applied all committed entries yet. */
    public Bench awaitLateApply() {
        BooleanSupplier isApplied = () -> cluster.applied(0) >= status().commitIndex();
        if (!isApplied.getAsBoolean() && !Conventions.areEnforced()) {
            cluster.world().runUntil(isApplied, ApplyDeadline.GRACE_MILLIS);
        }
        return this;
    }

    /** Hands S0 a message of a puppet; its handler has run when this returns. */
    public Bench deliver(int from, RaftMessage message) {
        cluster.world().deliver(from, 0, message);
        return this;
    }

    /**
     * Hands S0 a message that it must answer.
     *
     * @param answer the kind of answer
     * @return the first answer of that kind to the sender
     * @throws Violation if none leaves within 20 ms
     */
    public <A extends RaftMessage> A ask(int from, RaftMessage message, Class<A> answer) {
        return server.requireAnswer(from, message, answer);
    }

    /** Brings S0 a command, which it must take because it leads; gives the command's index. */
    public long submit(String command) {
        Submitted place = cluster.submit(0, command);
        if (!place.accepted()) {
            throw Violation.of("submit", "submit() refused a command, although the server is the leader.");
        }
        return place.index();
    }

    /** What a leader of this term sends; its entries are those of {@link RaftCluster#entries}. */
    public static AppendEntries append(long term, long prevIndex, long prevTerm, long commit, long... terms) {
        return new AppendEntries(term, prevIndex, prevTerm, RaftCluster.entries(prevIndex + 1, terms), commit);
    }

    /** What a follower answers that has accepted a request. */
    public static AppendEntriesReply accepted(AppendEntries request) {
        long match = request.prevLogIndex() + request.entries().size();
        return new AppendEntriesReply(request.term(), true, request.prevLogIndex(), match, 0, 0);
    }

    /** Lets S0 campaign, gives it the votes of the others until it leads, and returns the term that it leads. */
    public long makeLeader() {
        server.awaitCampaign("its boot or its leader's last message", 1_200);
        long term = status().term();
        for (int voter = 1; voter <= cluster.size() / 2; voter++) {
            deliver(voter, new RequestVoteReply(term, true));
        }
        if (status().role() != Role.LEADER || status().term() != term) {
            throw Violation.of(
                    "role",
                    "A candidate did not become leader although a majority voted for it.",
                    "S0 does not lead term " + term + ", although a majority voted for it.");
        }
        return term;
    }
}
