package dev.assay.labs.paxos.testbed;

import dev.assay.exam.Conventions;
import dev.assay.labs.paxos.Ballot;
import dev.assay.labs.paxos.PaxosContext;
import dev.assay.labs.paxos.PaxosNode;
import dev.assay.labs.paxos.PaxosSolution;
import dev.assay.labs.paxos.Vote;
import dev.assay.simulator.BareMajority;
import dev.assay.simulator.Cluster;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.Network;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * A cluster of Paxos servers, named S0, S1 and so on, with their disks and clients. The safety rules are checked on
 * every write. The methods whose names begin with {@code await} check the progress rules of {@link PaxosNode}. They take
 * a string literal that completes the phrase "after ..." in a failure message.
 */
public final class PaxosCluster {
    /** The basic time limit for progress and for garbage collection. */
    public static final long TIME_LIMIT_MILLIS = 5_000;

    private static final long MILLIS_PER_OPEN_SLOT = 25;
    private static final long TOLERATED_DISCARD_DELAY_MILLIS = 15_000;
    private static final long TOLERATED_KEPT_SLOTS = 32;
    static final long CLIENT_RETRY_MILLIS = 100;
    private static final int AWAITED_COMMANDS = 3;
    private static final String NOT_PROPOSED_HINT =
            "Either no server leads, or the leader does not propose the command. A server must campaign after about 1"
                    + " s without a current leader: after every boot, after following, and after a failed campaign."
                    + " That timeout must not grow, and its own promise counts towards the majority. A leader proposes"
                    + " every command that it is offered, so reset any window, queue or duplicate filter in a new ballot.";
    private static final String LOST_SLOT_HINT =
            "The command was proposed before, but another command was chosen for its slot. Check that submit proposes"
                    + " it again: neither an old vote on the disk nor an earlier proposal means that it is still open.";
    private static final String NOT_CHOSEN_HINT =
            "Find the first slot that is not applied, and what it waits for. The leader must propose something for"
                    + " every slot, resend open proposals, and count its own vote; any majority is enough. Followers"
                    + " must answer repeated proposals, also for applied slots, and replace an outdated leader. A"
                    + " command that lost its slot needs another one.";

    private final Cluster<Record, PaxosNode, PaxosContext> world;
    private final Disk[] disks;
    private final SafetyRules rules;
    private final Activity activity;
    private final Schedule schedule;
    private final List<String> issued = new ArrayList<>();

    /** Boots a cluster of 1 to 7 servers with empty disks, on a reliable network with delays of 1 to 10 ms. */
    public PaxosCluster(PaxosSolution solution, int size, Schedule schedule) {
        this.schedule = schedule;
        disks = IntStream.range(0, size).mapToObj(id -> new Disk()).toArray(Disk[]::new);
        rules = new SafetyRules(size);
        activity = new Activity(size);
        world = new Cluster<>(new Cluster.Setup<>(
                size,
                id -> solution.server(),
                machine -> new SimulatedPaxosContext(machine, disks[machine.id()]),
                message -> true, // replies cannot be recognized, so any message may straggle
                LinkOptions.LAN,
                solution.getClass().getPackageName(),
                schedule));
        world.rebuildMessages();
        world.showDisks(id -> disks[id]);
        world.showLogs(id -> disks[id].shownLog());
        world.watch(rules);
        world.watch(activity);
        world.watch(new StateDisplay(this));
        world.bootAll();
    }

    /** The simulated cluster, for crashes and for letting time pass. */
    public Cluster<Record, PaxosNode, PaxosContext> world() {
        return world;
    }

    /** The network between the servers. */
    public Network network() {
        return world.network();
    }

    /** The number of servers. */
    public int size() {
        return disks.length;
    }

    /** The ids of all servers. */
    public int[] everybody() {
        return IntStream.range(0, size()).toArray();
    }

    /** The ids of all servers except one. */
    public int[] allBut(int id) {
        return IntStream.range(0, size()).filter(other -> other != id).toArray();
    }

    /** A server's disk. */
    public Disk disk(int id) {
        return disks[id];
    }

    /** The highest ballot that one of these servers has promised. */
    public Ballot highestPromise(int... group) {
        Ballot highest = Ballot.NONE;
        for (int id : group) {
            if (disks[id].promised().compareTo(highest) > 0) {
                highest = disks[id].promised();
            }
        }
        return highest;
    }

    /** The owner of the highest promised ballot, which is the leader in a quiet cluster; 0 if there is none. */
    public int presumedLeader() {
        return Math.clamp(highestPromise(everybody()).server(), 0, size() - 1);
    }

    Activity activity() {
        return activity;
    }

    /** Crashes a server if it runs, and boots it. */
    public void restart(int id) {
        world.crash(id);
        world.boot(id);
    }

    /** Replaces all earlier cuts with one that separates this group from the other servers. */
    public void partition(int... group) {
        network().heal();
        if (group.length < size()) {
            network().split(group);
        }
    }

    /** Cuts off every server, and waits until the messages in flight are lost. */
    void loseMessages() {
        IntStream.of(everybody()).forEach(network()::isolate);
        world.runFor(Steering.HOP_MILLIS);
    }

    /** A command that has not been used before: c1, c2 and so on. */
    public String newCommand() {
        issued.add("c" + (issued.size() + 1));
        return issued.getLast();
    }

    /** Several new commands. */
    public List<String> newCommands(int count) {
        return IntStream.range(0, count).mapToObj(index -> newCommand()).toList();
    }

    /** The oldest, the middle and the newest of the commands that no server has applied, with or without a vote. */
    List<String> someUnappliedCommands() {
        List<String> open =
                issued.stream().filter(command -> !activity.isApplied(command)).toList();
        return open.size() <= AWAITED_COMMANDS
                ? open
                : List.of(open.getFirst(), open.get(open.size() / 2), open.getLast());
    }

    /** Offers a command to one server, once. Nothing happens if the server is down. */
    public void submit(int id, String command) {
        if (world.isAlive(id)) {
            rules.submitted(command);
            world.request(id, "submit " + command, server -> {
                server.submit(command);
                return null;
            });
        }
    }

    /** Runs a step while other clients offer every server a new command at a steady pace, without waiting for it. */
    void underLoad(long pauseMillis, Runnable step) {
        AtomicBoolean isOver = new AtomicBoolean();
        keepSubmitting(pauseMillis, isOver);
        step.run();
        isOver.set(true);
    }

    private void keepSubmitting(long pauseMillis, AtomicBoolean isOver) {
        if (!isOver.get()) {
            String command = newCommand();
            IntStream.of(everybody()).forEach(id -> submit(id, command));
            world.after(pauseMillis, () -> keepSubmitting(pauseMillis, isOver));
        }
    }

    /** Offers commands to all servers, as waiting clients do. Returns whether each was applied somewhere in time. */
    boolean offer(List<String> commands, long withinMillis) {
        long deadline = world.nowMillis() + withinMillis;
        List<String> waiting = new ArrayList<>(commands);
        while (!waiting.isEmpty() && world.nowMillis() < deadline) {
            for (String command : waiting) {
                for (int id = 0; id < size() && !activity.isApplied(command); id++) {
                    submit(id, command);
                }
            }
            world.runUntil(
                    () -> {
                        waiting.removeIf(activity::isApplied);
                        return waiting.isEmpty();
                    },
                    Math.min(CLIENT_RETRY_MILLIS, deadline - world.nowMillis()));
        }
        return waiting.isEmpty();
    }

    /** Requires that all servers, which must be connected, apply a new command. */
    public void awaitAgreement(String after) {
        awaitAgreement(after, everybody());
    }

    /** Requires that all members of a connected majority apply a new command. */
    public void awaitAgreement(String after, int... group) {
        awaitAgreement(after, newCommands(1), group);
    }

    /** Requires that all members of a connected majority apply these commands, which are offered at once. */
    public void awaitAgreement(String after, List<String> commands, int... group) {
        long limit = timeLimitMillis(group);
        long deadline = world.nowMillis() + limit;
        if (!offer(commands, limit)) {
            throw notApplied(after, commands, limit, group);
        }
        for (String command : commands) {
            awaitLearning(after, group, id -> activity.isAppliedBy(id, command), deadline - world.nowMillis(), limit);
        }
    }

    private Violation notApplied(String after, List<String> commands, long limitMillis, int[] group) {
        String command = commands.stream()
                .filter(one -> !activity.isApplied(one))
                .findFirst()
                .orElseThrow();
        boolean hasVote = hasVote(group, command, 1);
        String hint = hasVote ? NOT_CHOSEN_HINT : NOT_PROPOSED_HINT;
        boolean hasLostSlot = hasVote && !hasVote(group, command, appliedByAny(group) + 1);
        if (hasLostSlot) {
            hint = IntStream.of(group).anyMatch(this::leads) ? LOST_SLOT_HINT : NOT_PROPOSED_HINT;
        }
        return Violation.of(
                        "progress",
                        FixedText.of(
                                "A connected majority did not apply a client's command in time after ", after, "."),
                        "A client kept passing %s to submit, but no server applied it within %,d ms after %s. %s %s"
                                .formatted(
                                        SafetyRules.quote(command),
                                        limitMillis,
                                        after,
                                        (hasVote ? "A" : "No") + " connected server has a vote for it.",
                                        describeStall(group)))
                .withHint(hint)
                .about(names(group));
    }

    private boolean hasVote(int[] group, String command, long fromSlot) {
        return IntStream.of(group)
                .anyMatch(id -> disks[id].votes(fromSlot).values().stream()
                        .anyMatch(vote -> vote.command().equals(command)));
    }

    /** Requires that the members of a connected majority apply what any of them has applied, without a new command. */
    public void awaitCatchUp(String after, int... group) {
        long target = appliedByAny(group);
        long limit = timeLimitMillis(group);
        awaitLearning(after, group, id -> disks[id].applied() >= target, limit, limit);
    }

    private void awaitLearning(String after, int[] group, IntPredicate hasLearned, long leftMillis, long limitMillis) {
        if (!world.runUntil(() -> firstExcept(group, hasLearned) < 0, Math.max(0, leftMillis))) {
            throw Violation.of(
                            "learning",
                            FixedText.of(
                                    "A connected server did not apply in time what another server had applied, after ",
                                    after,
                                    "."),
                            "S%d must apply what another server has applied, but has not caught up within %,d ms after %s. %s"
                                    .formatted(
                                            firstExcept(group, hasLearned), limitMillis, after, describeStall(group)))
                    .about(IntStream.of(group)
                            .filter(id -> id == firstExcept(group, hasLearned)
                                    || disks[id].promised().server() == id)
                            .mapToObj(id -> "S" + id)
                            .toArray(String[]::new));
        }
    }

    /** Requires that all servers, which must be connected, discard the slots that all have applied by now. */
    public void awaitGarbageCollection(String after) {
        awaitDiscarding(after, TOLERATED_KEPT_SLOTS);
    }

    /** Like {@link #awaitGarbageCollection}, with the number of applied slots that a graded test lets a server keep. */
    public void awaitDiscarding(String after, long toleratedSlots) {
        int[] group = everybody();
        long target = appliedByAll(group);
        BooleanSupplier haveAllDiscarded = () -> firstExcept(group, id -> disks[id].discarded() >= target) < 0;
        if (!world.runUntil(haveAllDiscarded, TIME_LIMIT_MILLIS) && !Conventions.areEnforced()) {
            world.runUntil(haveAllDiscarded, TOLERATED_DISCARD_DELAY_MILLIS);
        }
        int late = firstExcept(group, id -> !Conventions.exceeds(target - disks[id].discarded(), 0, toleratedSlots));
        if (late >= 0) {
            Violation garbage = Violation.of(
                            "garbage",
                            FixedText.of(
                                    "A server did not discard in time what all servers had applied, after ",
                                    after,
                                    "."),
                            ("All servers have applied slot %d, but %,d ms later S%d has discarded only up to slot %d"
                                            + " (after %s). It must call Stable.discard.")
                                    .formatted(target, TIME_LIMIT_MILLIS, late, disks[late].discarded(), after))
                    .about(names(group));
            throw schedule.isRevised("garbage in part D") ? garbage.inPart("D") : garbage;
        }
    }

    /**
     * Ends all faults and waits for the messages in flight. Then requires that all servers catch up. Finally, clients
     * wait for a new command and for the most recent ones, which the faults may have cost their slots.
     */
    public void awaitRecovery(String after) {
        LinkOptions faulty = network().options();
        network().options(LinkOptions.LAN);
        world.calm();
        world.runFor(longestDelayMillis(faulty));
        awaitCatchUp(after, everybody());
        newCommand();
        awaitAgreement(
                after, issued.subList(Math.max(0, issued.size() - AWAITED_COMMANDS), issued.size()), everybody());
    }

    /**
     * Crashes all servers outside a majority, and ends the faults within it. The members must then catch up, apply recent
     * commands that no server has applied, and apply a new one. Each step could repair a stall of the one before.
     */
    public void awaitBareMajority(BareMajority majority) {
        String after = "only a bare majority was left";
        int[] group = majority.members().stream().mapToInt(Integer::intValue).toArray();
        IntStream.range(0, size())
                .filter(id -> !majority.members().contains(id))
                .forEach(world::crash);
        Situation.TWO_LEADERS.reachedIf(IntStream.of(group).filter(this::leads).count() > 1);
        majority.establish(world, longestDelayMillis(network().options()));
        int owner = highestPromise(group).server();
        Situation.ORPHANED_BALLOT.reachedIf(owner >= 0 && !majority.members().contains(owner));
        Situation.IDLE_CATCH_UP.reachedIf(appliedByAll(group) < appliedByAny(group));
        Situation.LOST_DECISION.reachedIf(appliedByAny(group) < appliedByAny(everybody()));
        awaitCatchUp(after, group);
        List<String> waiting = issued.reversed().stream()
                .filter(command -> activity.votes(command) > 0 && !activity.isApplied(command))
                .limit(AWAITED_COMMANDS)
                .toList();
        Situation.RETRIED_COMMAND.reachedIf(!waiting.isEmpty());
        awaitAgreement(after, waiting, group);
        awaitAgreement(after, group);
    }

    /** Whether a server runs and believes that it leads. No rule depends on the answer. */
    boolean leads(int id) {
        return world.isAlive(id) && world.ask(id, PaxosNode::isLeader);
    }

    private static long longestDelayMillis(LinkOptions links) {
        return Math.ceilDiv(links.delayMaxMicros() + links.duplicateLagMaxMicros(), 1_000) + links.straggleMillis();
    }

    private long appliedByAny(int[] group) {
        return IntStream.of(group).mapToLong(id -> disks[id].applied()).max().orElseThrow();
    }

    private long timeLimitMillis(int[] group) {
        return TIME_LIMIT_MILLIS + MILLIS_PER_OPEN_SLOT * rules.slotsWithVotesAfter(appliedByAll(group));
    }

    private long appliedByAll(int[] group) {
        return IntStream.of(group).mapToLong(id -> disks[id].applied()).min().orElseThrow();
    }

    /** The first member that does not meet the condition, or -1. */
    static int firstExcept(int[] group, IntPredicate condition) {
        for (int id : group) {
            if (!condition.test(id)) {
                return id;
            }
        }
        return -1;
    }

    /** The servers' names in traces. */
    static String[] names(int... group) {
        return IntStream.of(group).distinct().mapToObj(id -> "S" + id).toArray(String[]::new);
    }

    String describe(int[] group) {
        return "Disks: "
                + IntStream.of(group)
                        .mapToObj(id -> "S%d promised %s and applied up to slot %d"
                                .formatted(id, disks[id].promised(), disks[id].applied()))
                        .toList()
                + ".";
    }

    private String describeStall(int[] group) {
        return describe(group)
                + String.join(
                        "",
                        IntStream.of(group)
                                .filter(world::isAlive)
                                .mapToObj(this::waiting)
                                .toList());
    }

    private String waiting(int id) {
        long slot = disks[id].applied() + 1;
        Vote vote = disks[id].votes(slot).get(slot);
        return " S" + id + (leads(id) ? " leads and" : "") + " waits for slot " + slot
                + (vote == null ? "" : ", where it voted in ballot " + vote.ballot())
                + (world.runningTimers(id).isEmpty() ? ", but has no timer." : ".");
    }
}
