package dev.assay.labs.raftkv.stress;

import dev.assay.labs.raftkv.RaftKeyValueSolution;
import dev.assay.labs.raftkv.open.RunningTotal;
import dev.assay.labs.raftkv.open.RunningTotal.Plus;
import dev.assay.labs.raftkv.testbed.ReplicaGroup;
import dev.assay.labs.raftkv.testbed.StartingState;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.SituationLog;
import java.util.ArrayList;
import java.util.List;

/** A leader is replaced while requests wait, steps down, leads again, and is replaced once more. */
final class Comebacks {
    /**
     * One history.
     *
     * @param copied how many of the waiting requests reach the followers
     * @param lost how many more do not
     * @param missed how many commands the next leader executes before the old one hears of it
     * @param hearsLeader whether it hears from that leader, or from a follower
     */
    private record Scene(int copied, int lost, int missed, boolean hearsLeader) {}

    /** A correct replica may search all waiting requests for each entry, and must stay within its budget. */
    private static final int MAX_COMMITTED_CROWD = 300;

    private final ReplicaGroup<Plus, Long> group;
    private final RandomStream random;

    private Comebacks(ReplicaGroup<Plus, Long> group, StartingState start, RandomStream random) {
        this.group = random.chance(500) ? group.scrambleIds() : group;
        this.random = random;
        start.establish(group, Plus::new);
    }

    /** Runs every combination of waiting requests and messengers for each of these numbers of missed commands. */
    static void run(RaftKeyValueSolution solution, Schedule schedule, int maxEarlierCommands, int... missedCommands) {
        List<Scene> scenes = new ArrayList<>();
        for (int missed : missedCommands) {
            for (boolean hearsLeader : List.of(true, false)) {
                scenes.add(new Scene(0, 3, missed, hearsLeader));
                scenes.add(new Scene(2, 0, missed, hearsLeader));
                scenes.add(new Scene(2, missed + 2, missed, hearsLeader));
            }
        }
        SituationLog.everyCase(
                scenes,
                scene -> schedule.trial().runCase(() -> {
                    int index = scenes.indexOf(scene);
                    if (schedule.includes("scene", index)) {
                        RandomStream random = schedule.stream("scene", index);
                        ReplicaGroup<Plus, Long> group = RunningTotal.group(solution, schedule.part("scene", index));
                        // The other scenes are graded with tests that a replica without snapshots can pass.
                        if (scene.missed() > 30 && schedule.isRevised("snapshots in comebacks")) {
                            group.judgeSnapshots();
                        }
                        new Comebacks(group, StartingState.draw(schedule, index), random)
                                .play(scene, random.nextInt(maxEarlierCommands + 1));
                    }
                }));
    }

    /** Runs a comeback with a replaced entry, without any entry, and with a snapshot, from each starting state. */
    static void runFromEveryState(RaftKeyValueSolution solution, Schedule schedule) {
        List<Scene> scenes = List.of(new Scene(2, 3, 1, true), new Scene(0, 3, 0, false), new Scene(2, 34, 32, true));
        SituationLog.everyCase(List.of(StartingState.values()), start -> {
            for (Scene scene : scenes) {
                int index = scenes.indexOf(scene);
                schedule.trial().runCase(() -> {
                    if (schedule.includes(start.name(), index)) {
                        ReplicaGroup<Plus, Long> group = RunningTotal.group(
                                        solution, schedule.part(start.name(), index))
                                .judgeSnapshots();
                        new Comebacks(group, start, schedule.stream(start.name(), index)).play(scene, 4 * index);
                    }
                });
            }
        });
    }

    /** Lets ever more requests wait, first at a leader that commits them, and then at one that is replaced. */
    static void runCrowds(RaftKeyValueSolution solution, Schedule schedule) {
        SituationLog.everyCase(
                List.of(10, 70, 1_100),
                count -> schedule.trial().runCase(() -> {
                    if (schedule.includes("crowd", count)) {
                        ReplicaGroup<Plus, Long> group = RunningTotal.group(solution, schedule);
                        // Short delays let a replica that submits one request at a time finish soon.
                        group.network().options(LinkOptions.delay(1_000, 1_000));
                        new Comebacks(group, StartingState.draw(schedule, count), schedule.stream("crowd", count))
                                .play(
                                        new Scene(1, count, 1, true),
                                        schedule.size("crowd of " + count, Math.min(count, MAX_COMMITTED_CROWD)));
                    }
                }));
    }

    private void play(Scene scene, int earlierCommands) {
        int old = group.boot();
        ask(old, earlierCommands);
        group.awaitReplies();
        replace(old, scene);
        ask(old, random.nextInt(2));
        int leader = group.elect(old);
        // This follower falls behind, and may then need a snapshot of the returned leader.
        group.network().isolate((leader + 1) % 3);
        ask(leader, 3 + scene.missed());
        group.awaitReplies();
        group.network().heal();
        replace(group.awaitLeader(), new Scene(random.nextInt(2), 1, random.nextInt(2), random.chance(500)));
        if (random.chance(500)) {
            group.world().crash(old);
        }
        group.executeWithBareMajority(random, new Plus(1));
        group.settle(new Plus(1));
    }

    private void replace(int old, Scene scene) {
        group.world().runFor(30);
        group.loseAnswersTo(old);
        ask(old, scene.copied());
        group.world().runFor(120);
        int next = group.replaceLeader(old);
        ask(old, scene.lost());
        RunningTotal.execute(group, next, scene.missed());
        group.depose(old, scene.hearsLeader() ? next : RunningTotal.third(old, next));
    }

    private void ask(int server, int count) {
        for (int number = 0; number < count; number++) {
            group.ask(server, number % 2 == 0 ? 0 : number % 40, new Plus(1 + number % 3));
        }
    }
}
