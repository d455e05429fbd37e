package dev.assay.labs.paxos.testbed;

import dev.assay.labs.paxos.PaxosSolution;
import dev.assay.simulator.BareMajority;
import dev.assay.simulator.Draw;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.SentMessages;
import dev.assay.simulator.SituationLog;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Two of three servers are overtaken by higher ballots, and then have to continue without the third. Both find out in
 * the same way, because a server that campaigns again would hide that the other one is stuck.
 */
public final class Depositions {
    private static final long CAMPAIGN_MILLIS = 2_500;

    private enum Role {
        CANDIDATE,
        IDLE_LEADER,
        BUSY_LEADER
    }

    /** How a server hears of the higher ballot. */
    private enum News {
        NONE,
        ANSWER_TO_TIMER,
        ANSWER_TO_COMMAND,
        CAMPAIGN
    }

    private final PaxosCluster cluster;
    private final Steering steering;
    private final SentMessages<Record> sent;
    private final int first;
    private final int second;
    private final int rival;

    private Depositions(PaxosSolution solution, Schedule schedule, Start start) {
        cluster = start.reach(new PaxosCluster(solution, 3, schedule));
        steering = new Steering(cluster);
        sent = cluster.world().keepMessages();
        List<Integer> ids = Draw.shuffled(schedule.stream("roles"), List.of(0, 1, 2));
        first = ids.get(0);
        second = ids.get(1);
        rival = ids.get(2);
    }

    /** Runs a new cluster for each role and each way of losing it, and for each step of an abandoned decision. */
    public static void sweep(PaxosSolution solution, Schedule schedule) {
        for (Role role : Role.values()) {
            SituationLog.everyCase(
                    List.of(News.values()),
                    news -> runCase(solution, schedule.part(role + " " + news), one -> one.run(role, news)));
        }
        SituationLog.everyCase(
                List.of(1, 2, 3, 4),
                messages -> runCase(solution, schedule.part("decision", messages), one -> one.abandonSlot(messages)));
        schedule.trial().runCase(() -> {
            if (schedule.includes("lost command")) {
                new Depositions(solution, schedule.part("lost command"), Start.EMPTY).retryLostCommand();
            }
        });
    }

    private static void runCase(PaxosSolution solution, Schedule schedule, Consumer<Depositions> faults) {
        Start.emptyAndDrawn(schedule)
                .forEach(start ->
                        schedule.trial().runCase(() -> faults.accept(new Depositions(solution, schedule, start))));
    }

    /** The first leader learns that its command has lost its slot, and leads again with that vote still on its disk. */
    private void retryLostCommand() {
        steering.campaign(first, second).reachOnly().propose();
        steering.campaign(rival, second).reachOnly(second).propose().reachOnly(first, second);
        cluster.world().runUntil(() -> cluster.disk(first).applied() > 0, CAMPAIGN_MILLIS);
        steering.campaign(first, second).reachOnly(second);
        // If the rival returned, garbage collection would remove the vote.
        cluster.awaitBareMajority(new BareMajority(3, List.of(first, second)));
    }

    /** The rival leads, and fails after so many messages about a command that only one of the two hears of. */
    private void abandonSlot(int messages) {
        steering.campaign(rival, first, second).reachOnly(first, second).propose();
        cluster.network().isolate(second);
        long target = cluster.activity().deliveries(rival) + messages;
        cluster.submit(rival, cluster.newCommand());
        cluster.world().runUntil(() -> cluster.activity().deliveries(rival) >= target, CAMPAIGN_MILLIS);
        cluster.loseMessages();
        cluster.awaitBareMajority(new BareMajority(3, List.of(first, second)));
    }

    private void run(Role role, News news) {
        assume(first, role);
        assume(second, role);
        tell(first, news == News.CAMPAIGN ? News.NONE : news);
        // With pre-votes, the rival needs a supporter. The link is cut before the new ballot arrives there.
        cluster.partition(rival, first);
        Steering.runOnlyTimersOf(cluster, rival);
        cluster.submit(rival, cluster.newCommand());
        cluster.world().runUntil(() -> cluster.presumedLeader() == rival, CAMPAIGN_MILLIS);
        cluster.world().holdTimers(rival);
        cluster.loseMessages();
        if (news == News.CAMPAIGN) {
            tell(first, news);
        }
        tell(second, news);
        cluster.awaitBareMajority(new BareMajority(3, List.of(first, second)));
    }

    private void assume(int id, Role role) {
        steering.campaign(id, rival);
        if (role != Role.CANDIDATE) {
            steering.reachOnly(rival).propose();
        }
        if (role == Role.BUSY_LEADER) {
            steering.reachOnly().propose();
        }
        cluster.loseMessages();
    }

    private void tell(int id, News news) {
        cluster.partition(id, rival);
        IntStream.of(cluster.everybody()).forEach(cluster.world()::holdTimers);
        long handlers = cluster.world().handlers(rival);
        switch (news) {
            case NONE -> {}
            case ANSWER_TO_TIMER -> {
                cluster.world().releaseTimers(id);
                cluster.world().runUntil(() -> cluster.world().handlers(rival) > handlers, CAMPAIGN_MILLIS);
            }
            case ANSWER_TO_COMMAND -> {
                cluster.submit(id, cluster.newCommand());
                repeatLatest(id, rival); // for a candidate, which ignores commands
            }
            case CAMPAIGN -> {
                cluster.partition(id);
                repeatLatest(rival, id);
            }
        }
        cluster.world().runFor(2 * Steering.HOP_MILLIS);
        cluster.loseMessages();
    }

    private void repeatLatest(int from, int to) {
        sent.to(to).reversed().stream()
                .filter(message -> message.from() == from)
                .findFirst()
                .ifPresent(sent::deliverAgain);
    }
}
