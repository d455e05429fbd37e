package dev.assay.labs.paxos.testbed;

import dev.assay.labs.paxos.PaxosSolution;
import dev.assay.simulator.BareMajority;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.SituationLog;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** A server is out of reach while clients keep working. Soon after its return, the cluster cannot continue without it. */
public final class Absences {
    private enum Fault {
        CANNOT_RECEIVE,
        CANNOT_SEND,
        CUT_OFF,
        DOWN
    }

    private enum Interruption {
        MESSAGES_ARE_LOST,
        FOLLOWER_RESTARTS,
        LEADER_RESTARTS,
        LEADER_FAILS
    }

    private final PaxosCluster cluster;
    private final Schedule schedule;
    private final RandomStream random;

    /** Prepares outages in a connected cluster of at least three servers. */
    public Absences(PaxosCluster cluster, Schedule schedule) {
        this(cluster, schedule, Start.EMPTY);
    }

    /** The same in a cluster that first has to recover from a starting state. */
    public Absences(PaxosCluster cluster, Schedule schedule, Start start) {
        this.cluster = start.reach(cluster);
        this.schedule = schedule;
        random = schedule.stream("absences");
        cluster.awaitAgreement(start == Start.EMPTY ? "the servers booted" : "messages were lost");
    }

    /** The leader and a follower each suffer every kind of outage, for long enough to exhaust retries and backoffs. */
    public void runLong() {
        SituationLog.everyCase(List.of(Fault.values()), fault -> {
            // The two longest outages need a leader that stays, which not every starting state has.
            if (fault != Fault.CANNOT_RECEIVE) {
                Start.draw(schedule.part("leader " + fault)).reach(cluster);
            }
            outage(cluster.presumedLeader(), fault, fault == Fault.CANNOT_RECEIVE ? 31_000 : 5_500, 1);
            if (fault != Fault.DOWN) {
                Start.draw(schedule.part("follower " + fault)).reach(cluster);
            }
            outage(follower(), fault, fault == Fault.DOWN ? 125_000 : 5_500, 1);
        });
        Start.draw(schedule.part("no majority")).reach(cluster);
        int[] followers = cluster.allBut(cluster.presumedLeader());
        cluster.world().crash(cluster.presumedLeader());
        IntStream.of(followers).forEach(cluster.network()::isolate);
        submitOnce(1);
        cluster.world().runFor(100_000); // Every campaign fails, so the rounds become large.
        cluster.awaitBareMajority(
                new BareMajority(cluster.size(), IntStream.of(followers).boxed().toList()));
        cluster.awaitRecovery("the faults ended");
    }

    /** Tries each interruption after each of the first messages of a catch-up, in new clusters of three servers. */
    public static void sweepCatchUp(PaxosSolution solution, Schedule schedule) {
        SituationLog.everyCase(List.of(Interruption.values()), interruption -> {
            for (int messages : List.of(1, 2, 3, 4)) {
                Schedule part = schedule.part(interruption.name(), messages);
                for (Start start : Start.emptyAndDrawn(part)) {
                    schedule.trial()
                            .runCase(() -> new Absences(new PaxosCluster(solution, 3, part), part, start)
                                    .interruptCatchUp(interruption, messages));
                }
            }
        });
    }

    private void interruptCatchUp(Interruption interruption, int messages) {
        int leader = cluster.presumedLeader();
        int absent = follower();
        cluster.world().crash(absent);
        cluster.awaitAgreement("a follower crashed", cluster.newCommands(3), cluster.allBut(absent));
        cluster.world().runFor(Steering.HOP_MILLIS);
        returnBriefly(absent, messages);
        switch (interruption) {
            case FOLLOWER_RESTARTS -> cluster.restart(absent);
            case LEADER_RESTARTS -> cluster.restart(leader);
            case MESSAGES_ARE_LOST, LEADER_FAILS -> {}
        }
        int partner = interruption == Interruption.LEADER_FAILS ? 3 - leader - absent : leader;
        cluster.awaitBareMajority(new BareMajority(3, List.of(absent, partner)));
        cluster.world().calm();
        cluster.awaitCatchUp("the faults ended", cluster.everybody());
        cluster.awaitGarbageCollection("the faults ended");
    }

    /** Batching, resending, catching up, discarding and campaigning must not wait for a pause between commands. */
    public void runBusy() {
        cluster.underLoad(4, () -> cluster.awaitAgreement("commands began to arrive without a pause"));
        // This pace is slower than the 25 ms that the contract allows for each slot.
        cluster.underLoad(40, () -> {
            String after = "a fault, while commands kept arriving";
            for (int absent : List.of(follower(), cluster.presumedLeader())) {
                cluster.partition(absent);
                cluster.world().runFor(120);
                cluster.network().heal();
                cluster.awaitAgreement(after);
            }
            cluster.awaitGarbageCollection(after);
            int leader = cluster.presumedLeader();
            cluster.world().crash(leader);
            cluster.world().runFor(Steering.HOP_MILLIS);
            cluster.awaitAgreement(after, cluster.allBut(leader));
        });
    }

    /** The leader of three hears no answers to many commands, some of them unusual. It or a successor must finish them. */
    public void runOpenSlots(int slots, boolean isReplaced) {
        int leader = cluster.presumedLeader();
        int witness = follower();
        int absent = 3 - leader - witness;
        Steering.runOnlyTimersOf(cluster, leader);
        cluster.partition(absent);
        cluster.network().cut(witness, leader);
        cluster.submit(leader, "long".repeat(5_000));
        Workloads.awkwardCommands().forEach(command -> cluster.submit(leader, command));
        cluster.newCommands(slots).forEach(command -> cluster.submit(leader, command));
        cluster.world().runFor(5 * Steering.HOP_MILLIS);
        if (isReplaced) {
            new Steering(cluster).campaign(absent, witness).reachOnly(witness).propose();
        }
        cluster.awaitBareMajority(new BareMajority(3, List.of(witness, isReplaced ? absent : leader)));
    }

    /** One short outage of any kind. */
    public void runShort() {
        Fault fault = Draw.oneOf(random, Fault.values());
        outage(random.nextInt(cluster.size()), fault, Draw.scaled(random, 30, 1_000), Draw.scaled(random, 1, 10));
    }

    private void outage(int absent, Fault fault, long millis, int commands) {
        for (int other : cluster.allBut(absent)) {
            switch (fault) {
                case CANNOT_RECEIVE -> cluster.network().cut(other, absent);
                case CANNOT_SEND -> cluster.network().cut(absent, other);
                case CUT_OFF -> cluster.network().isolate(absent);
                case DOWN -> cluster.world().crash(absent);
            }
        }
        submitOnce(commands);
        cluster.world().runFor(millis);
        Disk disk = cluster.disk(absent);
        Situation.LONG_OUTAGE.reachedIf(millis > 30_000
                && cluster.leads(absent)
                && !disk.votes(disk.applied() + 1).isEmpty());
        submitOnce(commands);
        cluster.world().runFor(2 * Steering.HOP_MILLIS);
        List<Integer> members = Draw.shuffled(
                random, IntStream.of(cluster.allBut(absent)).boxed().toList());
        if (millis > PaxosCluster.TIME_LIMIT_MILLIS) {
            // The leader stays, because a new one would have forgotten the outage.
            members.sort(Comparator.comparing(id -> id != cluster.presumedLeader()));
        } else {
            returnBriefly(absent, random.nextInt(4));
        }
        members.addFirst(absent);
        cluster.awaitBareMajority(new BareMajority(cluster.size(), members.subList(0, cluster.size() / 2 + 1)));
        cluster.awaitRecovery("the faults ended");
    }

    /** The server begins to catch up, and then the messages in flight are lost. */
    private void returnBriefly(int absent, int messages) {
        cluster.world().calm();
        long target = cluster.activity().deliveries(absent) + messages;
        cluster.world().runUntil(() -> cluster.activity().deliveries(absent) >= target, 1_000);
        cluster.network().isolate(absent);
        cluster.world().runFor(Steering.HOP_MILLIS);
    }

    /** Two of five servers miss many slots and a long command. One returns as a follower, and one as a candidate. */
    public void runBacklog(int slots) {
        int leader = cluster.presumedLeader();
        int[] others = cluster.allBut(leader);
        int[] working = {leader, others[0], others[1]};
        cluster.partition(working);
        cluster.world().holdTimers(others[2]);
        cluster.world().holdTimers(others[3]);
        cluster.awaitAgreement("two followers were cut off", List.of("long".repeat(5_000)), working);
        Workloads.awaitSlots(cluster, "two followers were cut off", slots, working);
        cluster.partition(others[3]);
        cluster.world().runFor(300);
        cluster.world().releaseTimers(others[2]);
        cluster.awaitCatchUp("a follower missed many slots", cluster.allBut(others[3]));
        // The command arrives before catching up can make up for an incomplete recovery.
        new Steering(cluster)
                .campaign(others[3], others[1], others[2])
                .reachOnly(others[1], others[2])
                .propose();
        cluster.awaitBareMajority(new BareMajority(5, List.of(others[1], others[2], others[3])));
    }

    /**
     * Two of five servers miss many slots. One campaigns, and is cut off from its only witness of these slots after this
     * many messages, which may be only a part of the witness's report. The other then completes the majority.
     *
     * @param reachesBoth whether the campaign reaches both from its start, which a design with a pre-vote needs
     */
    public void runInterruptedReport(int slots, int messages, boolean reachesBoth) {
        int leader = cluster.presumedLeader();
        int[] others = cluster.allBut(leader);
        int witness = others[1];
        int uninformed = others[2];
        int candidate = others[3];
        int[] working = {leader, others[0], witness};
        cluster.partition(working);
        cluster.world().holdTimers(uninformed);
        cluster.world().holdTimers(candidate);
        Workloads.awaitSlots(cluster, "two followers were cut off", slots, working);
        Steering steering = new Steering(cluster)
                .campaign(candidate, reachesBoth ? new int[] {witness, uninformed} : new int[] {witness});
        cluster.partition(candidate, witness);
        long target = cluster.activity().deliveries(candidate) + messages;
        cluster.world()
                .runUntil(() -> cluster.activity().deliveries(candidate) >= target, 2 * Steering.HOP_MILLIS * messages);
        cluster.partition(candidate, uninformed);
        steering.repeatAll(uninformed);
        cluster.world().runFor(2 * Steering.HOP_MILLIS);
        steering.propose();
        cluster.awaitBareMajority(new BareMajority(5, List.of(witness, uninformed, candidate)));
    }

    /** A follower misses more slots, and a longer command, than the usual limits of a buffer or a message allow. */
    public void runFarBehind(int slots) {
        String after = "a follower was cut off";
        int absent = follower();
        cluster.world().holdTimers(absent);
        cluster.partition(absent);
        cluster.awaitAgreement(after, Workloads.awkwardCommands(), cluster.allBut(absent));
        Workloads.awaitSlots(cluster, after, slots, cluster.allBut(absent));
        cluster.awaitAgreement(after, List.of("long".repeat(17_000)), cluster.allBut(absent));
        cluster.network().heal();
        cluster.world().runFor(Steering.HEARTBEAT_MILLIS);
        cluster.awaitRecovery("a follower missed many slots");
    }

    private int follower() {
        return cluster.allBut(cluster.presumedLeader())[random.nextInt(cluster.size() - 1)];
    }

    private void submitOnce(int commands) {
        for (String command : cluster.newCommands(commands)) {
            IntStream.of(cluster.everybody()).forEach(id -> cluster.submit(id, command));
        }
    }
}
