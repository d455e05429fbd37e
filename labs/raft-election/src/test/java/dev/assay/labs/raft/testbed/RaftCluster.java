package dev.assay.labs.raft.testbed;

import dev.assay.exam.Conventions;
import dev.assay.labs.raft.AppendEntries;
import dev.assay.labs.raft.AppendEntriesReply;
import dev.assay.labs.raft.HardState;
import dev.assay.labs.raft.PreVote;
import dev.assay.labs.raft.PreVoteReply;
import dev.assay.labs.raft.RaftContext;
import dev.assay.labs.raft.RaftMessage;
import dev.assay.labs.raft.RaftNode;
import dev.assay.labs.raft.RaftSolution;
import dev.assay.labs.raft.RaftStatus;
import dev.assay.labs.raft.RequestVote;
import dev.assay.labs.raft.RequestVoteReply;
import dev.assay.labs.raft.Role;
import dev.assay.simulator.Cluster;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Network;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.raft.ElectionRules;
import dev.assay.simulator.raft.ElectionView;
import dev.assay.simulator.raft.ServerRules;
import dev.assay.simulator.raft.ServerView;
import java.util.Optional;
import java.util.stream.IntStream;

/** A cluster of Raft servers with their disks, watched by the lab's monitors. Servers are named S0, S1 and so on. */
public final class RaftCluster {
    /** How long a test waits for a leader: many rounds even of the slowest legal timeouts, so luck never decides. */
    public static final long LEADER_WITHIN_MILLIS = 30_000;

    private final Cluster<RaftMessage, RaftNode, RaftContext> world;
    private final Disk[] disks;
    private final RaftStatus[] statuses;
    private final ElectionRules<RaftMessage> elections;
    private final Schedule schedule;
    private int questionsPerHandler = 1;

    /** Creates servers with empty disks on a local network. Start them with {@link #boot}. */
    public RaftCluster(RaftSolution solution, int size, Schedule schedule) {
        this.disks = IntStream.range(0, size).mapToObj(id -> new Disk()).toArray(Disk[]::new);
        this.statuses = new RaftStatus[size];
        this.schedule = schedule;
        this.world = new Cluster<>(new Cluster.Setup<>(
                size,
                id -> solution.server(),
                machine -> new SimulatedRaftContext(machine, disks[machine.id()]),
                RaftCluster::isReply,
                LinkOptions.LAN,
                solution.getClass().getPackageName(),
                schedule));
        world.showDisks(id -> disks[id]);
        world.watch(new Census());
        this.elections = new ElectionRules<>(world, new View());
    }

    private static boolean isReply(RaftMessage message) {
        return message instanceof RequestVoteReply
                || message instanceof AppendEntriesReply
                || message instanceof PreVoteReply;
    }

    // ------------------------------------------------------------------------------------------------ before the boot

    /** How the network treats messages from now on. */
    public RaftCluster links(LinkOptions options) {
        network().options(options);
        return this;
    }

    /** What an earlier life has left on a server's disk. */
    public RaftCluster disk(int id, HardState state, long... logTerms) {
        disks[id].preset(state, logTerms);
        elections.know(id, state.term(), state.votedFor());
        return this;
    }

    /** M10: nobody sends more than so many messages a second to one other server. */
    public RaftCluster limitMessages(int perSecond) {
        elections.limitMessages(perSecond);
        return this;
    }

    /** Every new leader must tell everybody within 20 ms. */
    public RaftCluster requireAnnouncement() {
        world.watch(new Announcement(this));
        return this;
    }

    /** Checks every server's answers, votes, roles, disk and timers; needs a schedule in the order of time. */
    public RaftCluster checkEachServer() {
        ServerRules.watch(world, new View());
        return checkSavedVotes().requireAnnouncement();
    }

    /** Fails the run at a write that lowers the saved term, or takes back a vote within its term. */
    public RaftCluster checkSavedVotes() {
        if (schedule.isRevised("saved votes")) {
            ServerRules.watchSavedVotes(world, new View());
        }
        return this;
    }

    /** Leaves out M5, so that a test about an earlier step does not fail only because a server does not step down. */
    public RaftCluster skipStepDown() {
        if (schedule.isRevised("without M5")) {
            elections.skipStepDown();
        }
        return this;
    }

    /** How often {@code status()} is asked after every handler. A server must not notice. */
    public RaftCluster questionsPerHandler(int times) {
        questionsPerHandler = times;
        return this;
    }

    /** Boots all servers that do not run. */
    public RaftCluster boot() {
        world.bootAll();
        return this;
    }

    // ------------------------------------------------------------------------------------------------ looking at it

    /** Returns the simulation, through which a test can crash and boot single servers. */
    public Cluster<RaftMessage, RaftNode, RaftContext> world() {
        return world;
    }

    /** The network between the servers. */
    public Network network() {
        return world.network();
    }

    /** How many servers there are. */
    public int size() {
        return world.size();
    }

    /** A server's disk. */
    public Disk disk(int id) {
        return disks[id];
    }

    /** Whether a test plays this server. */
    public boolean isPuppet(int id) {
        return world.isPuppet(id);
    }

    /** Returns a server's role and term after its last handler; null if it is not running. */
    public RaftStatus status(int id) {
        return statuses[id];
    }

    /** Whether a running server leads, as it says. */
    public boolean leads(int id) {
        return statuses[id] != null && statuses[id].role() == Role.LEADER;
    }

    /** The ids of all servers, {@code 0 .. size() - 1}. */
    public int[] everybody() {
        return IntStream.range(0, size()).toArray();
    }

    /** The ids of all servers but these. */
    public int[] allBut(int... some) {
        return IntStream.range(0, size())
                .filter(id -> IntStream.of(some).noneMatch(other -> other == id))
                .toArray();
    }

    /**
     * The leader of a group of servers: the one that leads the group's highest term while all others of the group are
     * followers in that term.
     *
     * @return its id, or {@link RaftNode#NONE} if the group has no such leader now
     */
    public int leaderOf(int... group) {
        int leader = RaftNode.NONE;
        long term = -1;
        for (int id : group) {
            RaftStatus status = statuses[id];
            if (status == null || term >= 0 && status.term() != term || status.role() == Role.CANDIDATE) {
                return RaftNode.NONE;
            }
            term = status.term();
            if (status.role() == Role.LEADER) {
                if (leader != RaftNode.NONE) {
                    return RaftNode.NONE;
                }
                leader = id;
            }
        }
        return leader;
    }

    // ------------------------------------------------------------------------------------------------ letting time
    // pass

    /** Lets virtual milliseconds pass. */
    public RaftCluster runFor(long millis) {
        world.runFor(millis);
        return this;
    }

    /**
     * M9: waits until a group has a leader.
     *
     * @param since a string constant: what happened last, completing the sentence "No leader 30 s after ..."
     * @param group servers that run and reach each other
     * @return the leader's id
     * @throws Violation if there is none after 30 s
     */
    public int awaitLeader(String since, int... group) {
        if (!world.runUntil(() -> leaderOf(group) != RaftNode.NONE, LEADER_WITHIN_MILLIS)) {
            throw Violation.of(
                    "M9",
                    FixedText.of("The servers that can reach each other had no common leader 30 s after ", since, "."),
                    "The servers that can reach each other must agree on a leader, but had none 30 s after " + since
                            + ".");
        }
        return leaderOf(group);
    }

    /** Waits until all servers together have a leader; see {@link #awaitLeader(String, int...)}. */
    public int awaitLeader(String since) {
        return awaitLeader(since, everybody());
    }

    /** Waits for a leader of all servers and until every heartbeat that is under way has arrived. */
    public int awaitSettledLeader(String since) {
        awaitLeader(since);
        runFor(50);
        return awaitLeader(since);
    }

    /** Requires that nothing changes for so long: the same leader, the same term. */
    public void requireCalm(int leader, long millis) {
        requireCalm(leader, millis, "of a healthy cluster", everybody());
    }

    /**
     * Requires that nothing changes for so long in a group: the same leader, the same term.
     *
     * @param where a string constant that completes "the leader ...", such as "of a healthy cluster"
     * @param group servers that run and reach each other, the leader among them
     */
    public void requireCalm(int leader, long millis, String where, int... group) {
        long term = statuses[leader].term();
        runFor(millis);
        if (leaderOf(group) != leader || statuses[leader].term() != term) {
            throw Violation.of(
                    "stable",
                    FixedText.of(
                            "The leader ",
                            where,
                            " was replaced, or its term changed, although nothing disturbed it."),
                    "S" + leader + " was the leader " + where + " in term " + term + ". Its heartbeats must prevent new"
                            + " elections, but there was one within " + millis / 1000 + " s.")
                    .about("S" + leader);
        }
    }

    ElectionView<RaftMessage> view() {
        return new View();
    }

    /** How the rules of elections see this lab. */
    private final class View implements ServerView<RaftMessage> {
        @Override
        public Kind kind(RaftMessage message) {
            // Every monitor asks this of every message, and a switch over types is several times as slow.
            if (message instanceof AppendEntries) {
                return Kind.LEADER;
            }
            if (message instanceof AppendEntriesReply) {
                return Kind.ANSWER;
            }
            if (message instanceof RequestVoteReply reply) {
                return reply.granted() ? Kind.GRANT : Kind.DENIAL;
            }
            return message instanceof RequestVote ? Kind.REQUEST : Kind.ASIDE;
        }

        @Override
        public long term(RaftMessage message) {
            return message.term();
        }

        /** What is on a candidate's disk counts, not what it says. */
        @Override
        public boolean isUpToDate(int candidate, RaftMessage message, int voter) {
            return isPuppet(candidate) && message instanceof RequestVote request
                    ? isUpToDate(request.lastLogTerm(), request.lastLogIndex(), disks[voter])
                    : isUpToDate(disks[candidate].lastLogTerm(), disks[candidate].lastLogIndex(), disks[voter]);
        }

        private static boolean isUpToDate(long lastLogTerm, long lastLogIndex, Disk own) {
            return lastLogTerm > own.lastLogTerm()
                    || lastLogTerm == own.lastLogTerm() && lastLogIndex >= own.lastLogIndex();
        }

        @Override
        public long term(int id) {
            // A server may send from start(), before it has been asked for its status.
            return statuses[id] == null ? 0 : statuses[id].term();
        }

        @Override
        public boolean isLeader(int id) {
            return leads(id);
        }

        @Override
        public boolean isCandidate(int id) {
            return statuses[id] != null && statuses[id].role() == Role.CANDIDATE;
        }

        @Override
        public long savedTerm(int id) {
            return disks[id].hardState().term();
        }

        @Override
        public int savedVote(int id) {
            return disks[id].hardState().votedFor();
        }

        @Override
        public boolean asksForPreVote(RaftMessage message) {
            return message instanceof PreVote;
        }

        @Override
        public boolean grantsPreVote(RaftMessage message) {
            return message instanceof PreVoteReply reply && reply.granted();
        }

        @Override
        public boolean describesLog(int candidate, RaftMessage request) {
            Disk disk = disks[candidate];
            return request.equals(new RequestVote(request.term(), disk.lastLogIndex(), disk.lastLogTerm()));
        }

        @Override
        public AnswerCheck<RaftMessage> answerTo(int id, RaftMessage heartbeat) {
            long term = Math.max(term(id), heartbeat.term());
            return answer -> answer.equals(new AppendEntriesReply(term, heartbeat.term() == term))
                    ? Optional.empty()
                    : Optional.of("An AppendEntriesReply must carry the server's term after it has handled the"
                            + " heartbeat. Its success must be true unless the heartbeat's term is older.");
        }

        @Override
        public boolean listsTimerEvents() {
            return true;
        }

        @Override
        public boolean enforcesConventions() {
            return Conventions.areEnforced();
        }
    }

    /** Asks every server for its status after each of its handlers, first of all monitors. */
    private final class Census implements Monitor<RaftMessage> {
        @Override
        public void handled(int id) {
            RaftStatus status = world.ask(id, RaftNode::status);
            for (int more = 1; more < questionsPerHandler; more++) {
                world.ask(id, RaftNode::status);
            }
            if (status == null || status.role() == null || status.term() < 0) {
                throw Violation.of(
                        "API",
                        "A server's status() returned null, no role, or a negative term.",
                        "S" + id + ".status() returned "
                                + (status == null ? "null" : "no role or a negative term") + ".")
                        .about("S" + id);
            }
            statuses[id] = status;
            world.show(id, status);
        }

        @Override
        public void crashed(int id) {
            statuses[id] = null;
        }
    }
}
