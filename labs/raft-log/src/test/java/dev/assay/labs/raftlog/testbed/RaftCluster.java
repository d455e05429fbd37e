package dev.assay.labs.raftlog.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.labs.raftlog.AppendEntries;
import dev.assay.labs.raftlog.AppendEntriesReply;
import dev.assay.labs.raftlog.Extension;
import dev.assay.labs.raftlog.HardState;
import dev.assay.labs.raftlog.InstallSnapshot;
import dev.assay.labs.raftlog.InstallSnapshotReply;
import dev.assay.labs.raftlog.LeaderCheckReply;
import dev.assay.labs.raftlog.LogEntry;
import dev.assay.labs.raftlog.PreVote;
import dev.assay.labs.raftlog.PreVoteReply;
import dev.assay.labs.raftlog.RaftContext;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.labs.raftlog.RaftNode;
import dev.assay.labs.raftlog.RaftSolution;
import dev.assay.labs.raftlog.RaftStatus;
import dev.assay.labs.raftlog.RequestVote;
import dev.assay.labs.raftlog.RequestVoteReply;
import dev.assay.labs.raftlog.Role;
import dev.assay.labs.raftlog.Snapshot;
import dev.assay.labs.raftlog.Submitted;
import dev.assay.simulator.Cluster;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Network;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.play.Situation;
import dev.assay.simulator.raft.ElectionRules;
import dev.assay.simulator.raft.ElectionView;
import dev.assay.simulator.raft.ServerRules;
import dev.assay.simulator.raft.ServerView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A cluster of Raft servers with their disks and state machines, watched by the lab's monitors. Servers are named S0,
 * S1 and so on.
 */
public final class RaftCluster {
    private static final int TOLERATED_COMPACTION_LAG = 4;

    /** How long a test waits for a leader or a commit: many elections, so luck never decides. */
    public static final long PROGRESS_WITHIN_MILLIS = 30_000;

    /** How long a client waits for its command before it asks again. */
    private static final long CLIENT_PATIENCE_MILLIS = 2_000;

    private final Cluster<RaftMessage, RaftNode, RaftContext> world;
    private final Disk[] disks;
    private final RaftStatus[] statuses;
    private final ElectionRules<RaftMessage> elections;
    private final StateMachines machines;
    private final CommittedLog committed;
    private final LogMatching matching;
    private final Exchanges exchanges;
    /** For each server, the index of the last call of compact since its boot. */
    private final long[] compacted;

    /** False only in the replay of a trace that is older than the rules which depend on this. */
    private final boolean checksActions;

    /** For each server, the indexes of the calls of compact() since its boot that its snapshot does not cover. */
    private final Map<Integer, List<Long>> unsavedCompactions = new HashMap<>();

    private boolean checksEachServer;
    private int commands;

    /**
     * A cluster on a local network, nobody booted yet, all disks fresh. It checks only the rules that are valid in any
     * order of events; {@link #checked} checks all.
     */
    public RaftCluster(RaftSolution solution, int size, Schedule schedule) {
        this(solution, size, schedule, true);
    }

    /**
     * @param judgesLogs whether all disks are in the cluster, so that it can be judged what is committed
     */
    RaftCluster(RaftSolution solution, int size, Schedule schedule, boolean judgesLogs) {
        this.disks = IntStream.range(0, size).mapToObj(id -> new Disk()).toArray(Disk[]::new);
        this.statuses = new RaftStatus[size];
        this.compacted = new long[size];
        this.world = new Cluster<>(new Cluster.Setup<>(
                size,
                id -> solution.server(),
                machine -> new SimulatedRaftContext(machine, disks[machine.id()]),
                RaftCluster::isReply,
                LinkOptions.LAN,
                solution.getClass().getPackageName(),
                schedule));
        world.showDisks(id -> disks[id]);
        world.showLogs(id -> shownLog(disks[id].snapshot(), disks[id].log(), statuses[id]));
        world.watch(new Census());
        this.elections = new ElectionRules<>(world, new View());
        this.committed = new CommittedLog(this);
        this.matching = new LogMatching(this);
        this.machines = new StateMachines(this);
        if (judgesLogs) {
            world.watch(matching);
            world.watch(committed);
        }
        world.watch(machines);
        this.exchanges = new Exchanges(this, schedule);
        world.watch(exchanges);
        checksActions = schedule.isRevised("rules at every action");
        if (checksActions) {
            ServerRules.watchSavedVotes(world, new View());
            world.watch(new Truncations(this));
            world.watch(new LogCopies(this));
        }
    }

    /** A new cluster with {@link #checkEachServer} turned on, for a schedule in the order of time. */
    public static RaftCluster checked(RaftSolution solution, int size, Schedule schedule) {
        return new RaftCluster(solution, size, schedule).checkEachServerIfRevised();
    }

    RaftCluster checkEachServerIfRevised() {
        return checksActions ? checkEachServer() : this;
    }

    /** A cluster in which it is not judged what is committed, for its majority is not always one of all servers. */
    public static RaftCluster ofChangingMembers(RaftSolution solution, int size, Schedule schedule) {
        return new RaftCluster(solution, size, schedule, false);
    }

    private static Situation.Log shownLog(Snapshot snapshot, List<LogEntry> log, RaftStatus status) {
        long commitIndex = status == null ? 0 : status.commitIndex();
        List<Situation.Entry> entries = new ArrayList<>();
        for (LogEntry entry : log) {
            long index = snapshot.index() + entries.size() + 1;
            entries.add(new Situation.Entry(index, entry.term(), entry.command(), index <= commitIndex));
        }
        return new Situation.Log("term", "snapshot", snapshot.index(), entries);
    }

    private static boolean isReply(RaftMessage message) {
        return message instanceof RequestVoteReply
                || message instanceof AppendEntriesReply
                || message instanceof InstallSnapshotReply
                || message instanceof PreVoteReply
                || message instanceof LeaderCheckReply;
    }

    // ------------------------------------------------------------------------------------------------ before the boot

    /** How the network treats messages from now on. */
    public RaftCluster links(LinkOptions options) {
        network().options(options);
        return this;
    }

    /** What an earlier life has left on a server's disk: entries of these terms, see {@link #entries}. */
    public RaftCluster disk(int id, HardState state, long... logTerms) {
        return disk(id, state, Snapshot.NONE, logTerms);
    }

    /** The same, with a snapshot before the entries. */
    RaftCluster disk(int id, HardState state, Snapshot snapshot, long... logTerms) {
        disks[id].preset(state, snapshot, entries(snapshot.index() + 1, logTerms));
        elections.know(id, state.term(), state.votedFor());
        matching.know(id);
        return this;
    }

    /** Entries of these terms, the first of them at this index; their commands say where they stand. */
    public static List<LogEntry> entries(long first, long... terms) {
        List<LogEntry> entries = new ArrayList<>();
        for (int i = 0; i < terms.length; i++) {
            entries.add(new LogEntry(terms[i], "t" + terms[i] + "i" + (first + i)));
        }
        return entries;
    }

    /** Whenever a state machine has been given so many more entries, it brings its state to its server. */
    public RaftCluster compactEvery(int entries) {
        machines.compactEvery(entries);
        return this;
    }

    /** Pads the states that {@code compact} receives to at least this many characters. */
    public RaftCluster stateLength(int characters) {
        committed.stateLength(characters);
        return this;
    }

    /** Makes the padding of a state depend on its index, so that a snapshot may be longer or shorter than the last. */
    public RaftCluster varyStateLength() {
        committed.varyStateLength();
        return this;
    }

    /** M10: nobody sends more than so many messages a second to one other server. */
    public RaftCluster limitMessages(int perSecond) {
        elections.limitMessages(perSecond);
        return this;
    }

    /**
     * Checks every server's answers, votes, roles, disk and timers, and its handling of {@code submit} and
     * {@code compact}. It needs a schedule in the order of time.
     */
    public RaftCluster checkEachServer() {
        if (checksEachServer) {
            return this;
        }
        checksEachServer = true;
        ServerRules.watch(world, new View());
        if (checksActions) {
            world.watch(new LeaderDuties(this));
            world.watch(new FollowerDuties(this));
            world.watch(new ApplyDeadline(this));
        }
        return this;
    }

    /** Boots all servers that do not run. */
    public RaftCluster boot() {
        world.bootAll();
        return this;
    }

    // ------------------------------------------------------------------------------------------------ looking at it

    /** The simulated world, for everything that is not Raft's. */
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

    /** What a running server said of itself after its last handler; null while it does not run. */
    public RaftStatus status(int id) {
        return statuses[id];
    }

    /** Whether a running server leads, as it says. */
    public boolean leads(int id) {
        return statuses[id] != null && statuses[id].role() == Role.LEADER;
    }

    /** The last entry that a server's state machine knows; 0 while the server does not run. */
    public long applied(int id) {
        return machines.applied(id);
    }

    /** How often a server has put its state machine into the state of a snapshot. */
    public long restored(int id) {
        return machines.restored(id);
    }

    /** How many entries are committed, as far as any server has said. */
    public long committed() {
        return committed.size();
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

    /** The server of a group that leads the highest term of all that lead; {@link RaftNode#NONE} if none does. */
    public int leaderAmong(int... group) {
        int leader = RaftNode.NONE;
        for (int id : group) {
            if (leads(id) && (leader == RaftNode.NONE || status(id).term() > status(leader).term())) {
                leader = id;
            }
        }
        return leader;
    }

    // ------------------------------------------------------------------------------------------------ time passes

    /** Lets virtual milliseconds pass. */
    public RaftCluster runFor(long millis) {
        world.runFor(millis);
        return this;
    }

    /**
     * M9: waits until a server of a group leads, and all others of the group are followers in its term.
     *
     * @param since a string constant: what happened last, completing the sentence "No leader 30 s after ..."
     * @param group servers that run and reach each other; everybody, if none is named
     * @return the leader's id
     */
    public int awaitLeader(String since, int... group) {
        int[] some = group.length == 0 ? everybody() : group;
        if (!world.runUntil(() -> isLed(some), PROGRESS_WITHIN_MILLIS)) {
            throw Violation.of(
                    "M9",
                    FixedText.of("The servers that can reach each other had no common leader 30 s after ", since, "."),
                    "The connected servers had no common leader 30 s after " + since + ".");
        }
        return leaderAmong(some);
    }

    private boolean isLed(int... group) {
        int leader = leaderAmong(group);
        return leader != RaftNode.NONE
                && IntStream.of(group)
                        .allMatch(id -> id == leader
                                || statuses[id] != null
                                        && statuses[id].role() == Role.FOLLOWER
                                        && statuses[id].term() == statuses[leader].term());
    }

    // ------------------------------------------------------------------------------------------------ clients

    /** A command that no client has sent yet. */
    public String command() {
        return "c" + ++commands;
    }

    /** A client brings a command to a running server; what it says, or a refusal if it crashes over it. */
    public Submitted submit(int id, String command) {
        Submitted expected = leads(id)
                ? new Submitted(true, disks[id].lastLogIndex() + 1, status(id).term())
                : Submitted.refused(status(id).term());
        Submitted answer = world.request(id, "submit " + shortened(command), node -> node.submit(command));
        if (answer == null && world.isAlive(id)) {
            throw Violation.of("API", "A server's submit() returned null.", "S" + id + ".submit() returned null.")
                    .about("S" + id);
        }
        if (answer != null && checksEachServer) {
            if (expected.accepted()) {
                Require.matches(
                        "submit",
                        "A leader's submit() did not accept the command with the leader's current term and the next"
                                + " index of its log.",
                        "The result of a leader's submit()",
                        expected,
                        answer);
                if (checksActions) {
                    requireAppended(id, answer, command);
                }
            } else {
                Require.that("submit", !answer.accepted(), "A follower's or candidate's submit() accepted a command.");
            }
        }
        return answer == null ? Submitted.refused(0) : answer;
    }

    private void requireAppended(int id, Submitted place, String command) {
        if (!disks[id].has(place.index(), place.term()) || !disks[id].entry(place.index()).command().equals(command)) {
            throw Violation.of(
                            "submit",
                            "A leader accepted a command, but its log did not have that command, unchanged, at the"
                                    + " returned index.",
                            "S" + id + " accepted \"" + shortened(command) + "\" as entry " + place.index()
                                    + ", but its disk does not have exactly that command there.")
                    .about("S" + id);
        }
    }

    private static String shortened(String command) {
        return command.length() <= 20 ? command : command.substring(0, 20) + "...";
    }

    /**
     * A client brings a new command to a leader that takes it, and again to another one as long as it is not committed,
     * until the state machines of a whole group have it.
     *
     * @param since a string constant: what happened last, completing "... is not applied by all servers 30 s after ..."
     * @param group servers that run and reach each other; everybody, if none is named
     * @return the command's index
     */
    public long agree(String since, int... group) {
        return agreeOn(command(), since, group);
    }

    /** The same for a command that the test chooses. */
    public long agreeOn(String command, String since, int... group) {
        int[] some = group.length == 0 ? everybody() : group;
        long deadline = world.nowMillis() + PROGRESS_WITHIN_MILLIS;
        while (world.nowMillis() < deadline) {
            world.runUntil(() -> leaderAmong(some) != RaftNode.NONE, deadline - world.nowMillis());
            int leader = leaderAmong(some);
            Submitted place = leader == RaftNode.NONE ? Submitted.refused(0) : submit(leader, command);
            if (!place.accepted()) {
                runFor(10);
            } else if (world.runUntil(() -> isApplied(place.index(), some), CLIENT_PATIENCE_MILLIS)
                    && committed.entry(place.index()).command().equals(command)) {
                return place.index();
            }
        }
        throw Violation.of(
                "progress",
                FixedText.of("A command had not reached all reachable state machines 30 s after ", since, "."),
                "A submitted command was not applied by all connected servers within 30 s after " + since + ". "
                        + progressOf(some));
    }

    /** A read begins now: whoever answers it has to know everything that is committed at this moment. */
    public void expectRead(long id) {
        machines.expectRead(id);
    }

    /** Whether a read was answered. */
    public boolean hasAnswered(long id) {
        return machines.hasAnswered(id);
    }

    /** Waits until the state machines of a group know an entry. */
    public void awaitApplied(long index, String since, int... group) {
        int[] some = group.length == 0 ? everybody() : group;
        if (!world.runUntil(() -> isApplied(index, some), PROGRESS_WITHIN_MILLIS)) {
            throw Violation.of(
                    "progress",
                    FixedText.of(
                            "A committed entry had not reached all reachable state machines 30 s after ",
                            since,
                            "."),
                    "Entry " + index + " was not applied by all connected servers within 30 s after " + since + ". "
                            + progressOf(some));
        }
    }

    /** Describes how far the running servers of a group are, and which followers their leader waits for. */
    public String progressOf(int... group) {
        int leader = leaderAmong(group);
        String waiting = leader == RaftNode.NONE
                ? " None of them leads."
                : IntStream.of(group)
                        .filter(id -> !disks[id].covers(
                                disks[leader].lastLogIndex(), disks[leader].termAt(disks[leader].lastLogIndex())))
                        .mapToObj(id -> " " + exchanges.describe(leader, id))
                        .collect(Collectors.joining());
        return IntStream.of(group)
                .filter(id -> statuses[id] != null)
                .mapToObj(id -> "S" + id + " has " + disks[id].lastLogIndex() + " entries, "
                        + statuses[id].commitIndex() + " committed and " + applied(id) + " applied.")
                .collect(Collectors.joining(" ", "", waiting));
    }

    /** Whether the state machines of a group know an entry. */
    public boolean isApplied(long index, int... group) {
        for (int id : group) {
            if (machines.applied(id) < index) {
                return false;
            }
        }
        return true;
    }

    /** The state machine brings its state as soon as the present handler has ended, if its server still runs. */
    void compactSoon(int id, long index) {
        String state = committed.size() >= index ? committed.stateAfter(index) : "state after " + index;
        world.after(0, () -> {
            if (world.isAlive(id) && machines.applied(id) >= index) {
                compact(id, index, state);
            }
        });
    }

    /** Offers running servers the states after their last two applied entries, since a server may lag one call behind. */
    public void compactApplied(int... ids) {
        for (int id : ids) {
            long last = applied(id);
            for (long index = Math.max(compacted[id] + 1, last - 1); index <= last && world.isAlive(id); index++) {
                compact(id, index, committed.stateAfter(index));
            }
        }
    }

    /** Gives a running server the state after an entry that it has applied. */
    public void compact(int id, long index, String state) {
        long previous = compacted[id];
        compacted[id] = index;
        world.request(id, "compact up to entry " + index, node -> {
            node.compact(index, state);
            return true;
        });
        long saved = disks[id].snapshot().index();
        List<Long> unsaved = unsavedCompactions.computeIfAbsent(id, _ -> new ArrayList<>());
        unsaved.add(index);
        unsaved.removeIf(offered -> offered <= saved);
        boolean lags = index > previous && saved < previous;
        boolean isTolerated = unsaved.size() <= TOLERATED_COMPACTION_LAG && !Conventions.areEnforced();
        if (checksEachServer && world.isAlive(id) && lags && !isTolerated) {
            throw Violation.of(
                    "log",
                    "A server's snapshot was more than one call of compact() behind.",
                    "S" + id + " got compact(" + previous + ") and compact(" + index + "), but the snapshot on its"
                            + " disk has the index " + saved + ". It may lag at most one call behind.")
                    .about("S" + id);
        }
    }

    // ------------------------------------------------------------------------------------------------ monitors

    ElectionView<RaftMessage> view() {
        return new View();
    }

    /** How the rules of elections see this lab. */
    private final class View implements ServerView<RaftMessage> {
        @Override
        public Kind kind(RaftMessage message) {
            return switch (message) {
                case RequestVote request -> Kind.REQUEST;
                case RequestVoteReply reply -> reply.granted() ? Kind.GRANT : Kind.DENIAL;
                case AppendEntries request -> Kind.LEADER;
                case InstallSnapshot request -> Kind.LEADER;
                case AppendEntriesReply reply -> Kind.ANSWER;
                case InstallSnapshotReply reply -> Kind.ANSWER;
                case Extension other -> Kind.ASIDE;
            };
        }

        @Override
        public long term(RaftMessage message) {
            return message.term();
        }

        @Override
        public boolean isUpToDate(int candidate, RaftMessage message, int voter) {
            RequestVote request = (RequestVote) message;
            long ownTerm = disks[voter].termAt(disks[voter].lastLogIndex());
            return request.lastLogTerm() > ownTerm
                    || request.lastLogTerm() == ownTerm && request.lastLogIndex() >= disks[voter].lastLogIndex();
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
            long last = disks[candidate].lastLogIndex();
            return request.equals(new RequestVote(request.term(), last, disks[candidate].termAt(last)));
        }

        @Override
        public AnswerCheck<RaftMessage> answerTo(int id, RaftMessage request) {
            return new FollowerAnswer(disks[id], term(id), statuses[id].commitIndex(), request);
        }

        @Override
        public boolean listsTimerEvents() {
            return false;
        }

        @Override
        public boolean enforcesConventions() {
            return Conventions.areEnforced();
        }
    }

    /** Asks every server for its status after each of its handlers, first of all monitors. */
    private final class Census implements Monitor<RaftMessage> {
        private final List<Disk> all = List.of(disks);

        @Override
        public void handled(int id) {
            RaftStatus status = world.ask(id, RaftNode::status);
            if (status == null || status.role() == null || status.term() < 0 || status.commitIndex() < 0) {
                throw Violation.of(
                        "API",
                        "A server's status() returned null, no role, or a negative term or commitIndex.",
                        "S" + id + ".status() returned "
                                + (status == null ? "null" : "no role, or a negative term or commitIndex") + ".")
                        .about("S" + id);
            }
            statuses[id] = status;
            world.show(id, ServerState.of(status, disks[id], all));
        }

        @Override
        public void crashed(int id) {
            statuses[id] = null;
            compacted[id] = 0;
            unsavedCompactions.remove(id);
        }
    }
}
