package dev.assay.labs.raftkv.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.raftkv.RaftKeyValueSolution;
import dev.assay.labs.raftkv.open.RunningTotal;
import dev.assay.labs.raftkv.open.RunningTotal.Plus;
import dev.assay.labs.raftkv.testbed.ReplicaGroup;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The replica with the test's own machine. Each scene is brought about on the given Raft by cutting links, so it
 * happens under every seed, and a replica meets nothing that Raft could not do.
 */
@Part(id = "A", title = "The replica by the book")
final class ReplicaScenes {
    @Test
    @Check(
            id = "A1",
            title = "Commands arrive one at a time, at leaders and at followers",
            points = 5,
            keeps = "The first points of a replica that can do nothing else yet.")
    void single(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ReplicaGroup<Plus, Long> group = RunningTotal.group(solution, schedule);
            group.world().bootAll();
            group.ask(0, 0, new Plus(100));
            int leader = group.awaitLeader();
            RunningTotal.execute(group, leader, 4);
            group.ask((leader + 1) % 3, 0, new Plus(200));
            group.settle(new Plus(300));
        });
    }

    @Test
    @Check(
            id = "A2",
            title = "Many requests wait at once, some with equal commands",
            points = 5,
            hint = "Each request gets exactly one reply, and many can wait at once. Only the client and the id"
                    + " together identify a request. Ids can be any numbers, in any order, and commands can be equal.",
            hintFor = {"reply"},
            keeps = "It shows requests that are confused without any fault around them.")
    @AlsoRuns(stress = "KeyValueStress#replicas", schedules = 8, submitted = "replica")
    @AlsoRuns(stress = "KeyValueStress#store", schedules = 3, submitted = "replica")
    @AlsoRuns(stress = "KeyValueStress#crowds", schedules = 1, submitted = "replica")
    @AlsoRuns(stress = "KeyValueStress#costsAcrossTerms", schedules = 1, submitted = "replica")
    void crowd(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ReplicaGroup<Plus, Long> group = RunningTotal.group(solution, schedule).scrambleIds();
            int leader = group.boot();
            int[] clients = {0, 500, Integer.MAX_VALUE};
            for (int request = 0; request < 150; request++) {
                group.ask(leader, clients[request % 3], new Plus(1 + request / 6));
            }
            group.awaitReplies();
            group.settle(new Plus(1));
        });
    }

    @Test
    @Check(
            id = "A3",
            title = "Other entries are committed at the indexes of waiting requests",
            points = 7,
            hint = "Only the index and the term together identify an entry: another leader's entry can have the same"
                    + " index, an equal command, and the same client or id. ELSEWHERE guarantees that a command will"
                    + " never be executed.",
            hintFor = {"truth"},
            keeps = "Under every seed it replaces an entry by one that looks like it; others do by chance.")
    void replaced(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int rival : List.of(1, 2)) {
                ReplicaGroup<Plus, Long> group = RunningTotal.group(solution, schedule);
                int old = group.boot();
                int next = group.replaceLeader(old);
                for (int request = 0; request < 4; request++) {
                    group.ask(old, 1, new Plus(5));
                }
                group.ask(next, rival, new Plus(5));
                group.execute(next, new Plus(9));
                group.depose(old, next);
                group.settle(new Plus(1));
            }
        });
    }

    @Test
    @Check(
            id = "A4",
            title = "A leader steps down while requests wait, and later leads again",
            points = 7,
            keeps = "Under every seed a server leads twice, and inherits entries; others see that by chance.")
    @AlsoRuns(stress = "KeyValueStress#comebacks", schedules = 1, submitted = "replica")
    void deposed(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (boolean hearsLeader : List.of(false, true)) {
                ReplicaGroup<Plus, Long> group = RunningTotal.group(solution, schedule);
                int old = group.boot();
                int next = replaceWithRequestsWaiting(group, old);
                if (hearsLeader) {
                    group.execute(next, new Plus(40));
                }
                group.depose(old, hearsLeader ? next : RunningTotal.third(old, next));
                group.ask(old, 4, new Plus(50));
                electAgain(group, old);
                group.settle(new Plus(60));
            }
            // A new leader has requests of its own before the entries that it has inherited are committed.
            ReplicaGroup<Plus, Long> group = RunningTotal.group(solution, schedule);
            int next = replaceWithRequestsWaiting(group, group.boot());
            group.ask(next, 1, new Plus(10));
            group.settle(new Plus(70));
        });
    }

    /** Two requests have reached the followers and will be committed, a third has not. Gives the next leader. */
    private static int replaceWithRequestsWaiting(ReplicaGroup<Plus, Long> group, int old) {
        group.loseAnswersTo(old);
        group.ask(old, 1, new Plus(10));
        group.ask(old, 2, new Plus(20));
        group.world().runFor(150);
        int next = group.replaceLeader(old);
        group.ask(old, 3, new Plus(30));
        return next;
    }

    /** With a complete log a server wins every other election. */
    private static void electAgain(ReplicaGroup<Plus, Long> group, int wanted) {
        int leader = group.settle(new Plus(1));
        for (int election = 0; election < 40 && leader != wanted; election++) {
            group.replaceLeader(leader);
            leader = group.settle(new Plus(2 + election));
        }
    }

    @Test
    @Check(
            id = "A5",
            title = "A snapshot arrives that covers the indexes of waiting requests",
            points = 5,
            keeps = "Under every seed a snapshot covers a request that waits; others see that by chance.")
    @AlsoRuns(stress = "KeyValueStress#comebacksFromSnapshots", schedules = 1, submitted = "replica")
    @AlsoRuns(stress = "KeyValueStress#comebacksFromEveryState", schedules = 1, submitted = "replica")
    @AlsoRuns(stress = "KeyValueStress#costsAfterBursts", schedules = 1, submitted = "replica")
    void overtaken(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ReplicaGroup<Plus, Long> group = RunningTotal.group(solution, schedule).judgeSnapshots();
            int old = group.boot();
            RunningTotal.execute(group, old, 33);
            int next = replaceWithRequestsWaiting(group, old);
            RunningTotal.execute(group, next, 40);
            group.depose(old, next);
            RunningTotal.execute(group, group.awaitLeader(), 35);
            group.settle(new Plus(1));
        });
    }

    @Test
    @Check(id = "A6", title = "Servers restart at every length of the log", points = 5)
    void restarts(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ReplicaGroup<Plus, Long> group = RunningTotal.group(solution, schedule).judgeSnapshots();
            int leader = group.boot();
            int follower = (leader + 1) % 3;
            for (int amount = 1; amount <= 70; amount++) {
                group.execute(leader, new Plus(amount));
                group.world().runFor(120);
                group.world().crash(follower);
                group.world().boot(follower);
            }
            // A leader's snapshots, taken while later entries wait.
            for (int client = 1; client <= 65; client++) {
                group.ask(leader, client, new Plus(client));
            }
            group.awaitReplies();
            group.world().crash(leader);
            group.settle(new Plus(1));
        });
    }
}
