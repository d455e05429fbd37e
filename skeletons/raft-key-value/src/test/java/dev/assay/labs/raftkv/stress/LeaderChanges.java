package dev.assay.labs.raftkv.stress;

import dev.assay.labs.raftkv.testbed.ReplicaGroup;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;

/** Sends bursts of requests to a group while its leaders are cut off, replaced and crashed in a random order. */
final class LeaderChanges {
    private static final int STEPS = 30;

    private enum Step {
        NONE,
        ASK_ANY,
        ASK_LEADERS,
        KEEP_BUSY,
        LOSE_ANSWERS,
        CUT_OFF,
        HEAL,
        CRASH
    }

    private final ReplicaGroup<?, ?> group;
    private final Schedule schedule;
    private final ObjIntConsumer<RandomStream> askServer;

    /** @param askServer makes one random request at the server with the given id */
    LeaderChanges(ReplicaGroup<?, ?> group, Schedule schedule, ObjIntConsumer<RandomStream> askServer) {
        this.group = group;
        this.schedule = schedule;
        this.askServer = askServer;
    }

    /** Boots the group, and leaves it in whatever state the last step brings. */
    void run() {
        group.world().bootAll();
        for (int number = 0; number < STEPS; number++) {
            RandomStream random = schedule.stream("step", number);
            take(Step.values()[schedule.choose(Step.values().length, "step", number)], random);
            group.world().runFor(Draw.oneOf(random, 0, 5, 30, 150, 700));
        }
    }

    private void take(Step step, RandomStream random) {
        int any = random.nextInt(group.size());
        int[] leaders = IntStream.range(0, group.size()).filter(group::leads).toArray();
        int leader = leaders.length == 0 ? any : leaders[random.nextInt(leaders.length)];
        switch (step) {
            case NONE -> {}
            case ASK_ANY -> askServer.accept(random, any);
            case ASK_LEADERS -> {
                int count = random.chance(100) ? random.nextInt(100) : 1 + random.nextInt(4);
                for (int id : leaders) {
                    ask(id, count, random);
                }
            }
            case KEEP_BUSY -> {
                for (int count = random.nextInt(40); count > 0; count--) {
                    ask(leader, 1, random);
                    group.world().runFor(random.nextInt(20));
                }
            }
            case LOSE_ANSWERS -> {
                group.loseAnswersTo(leader);
                ask(leader, 1 + random.nextInt(3), random);
                group.world().runFor(random.nextInt(150));
                group.network().isolate(leader);
            }
            case CUT_OFF -> {
                group.network().heal();
                group.network().isolate(random.chance(700) ? leader : any);
                group.world().runFor(random.nextInt(1_000));
            }
            case HEAL -> {
                group.network().heal();
                group.world().bootAll();
            }
            case CRASH -> {
                group.world().bootAll();
                group.world().crashInNextHandler(random.chance(500) ? leader : any, random.nextInt(6));
            }
        }
    }

    private void ask(int server, int count, RandomStream random) {
        for (int i = 0; i < count; i++) {
            askServer.accept(random, server);
        }
    }
}
