package dev.assay.labs.raftkv.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.kit.StateMachine;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.raftkv.KeyAnswer;
import dev.assay.labs.raftkv.KeyCommand;
import dev.assay.labs.raftkv.KeyCommand.Get;
import dev.assay.labs.raftkv.KeyCommand.Put;
import dev.assay.labs.raftkv.RaftKeyValueSolution;
import dev.assay.labs.raftkv.open.RunningTotal.Plus;
import dev.assay.labs.raftkv.testbed.ClerkBench;
import dev.assay.labs.raftkv.testbed.KeyValueWorkload;
import dev.assay.labs.raftkv.testbed.ReplicaGroup;
import dev.assay.labs.raftkv.testbed.Snapshots;
import dev.assay.labs.raftkv.testbed.TryOutcome;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.PlainValues;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Small examples. The tests describe what happens, and the testbed checks every execution, reply and result. */
@Part(id = "P", title = "Public tests")
final class RaftKeyValueTest {
    @Test
    @Check(id = "P1", title = "A leader replies after the commit, a follower at once")
    void replies(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ReplicaGroup<Plus, Long> group = RunningTotal.group(solution, schedule);
            int leader = group.boot();
            group.ask((leader + 1) % 3, 1, new Plus(5));
            group.execute(leader, new Plus(5));
            group.ask(leader, 1, new Plus(5));
            group.ask(leader, 2, new Plus(5));
            group.settle(new Plus(1));
        });
    }

    @Test
    @Check(
            id = "P2",
            title = "Another leader's entry is committed at the index of a request",
            hint = "Only the index and the term together identify an entry: another leader's entry can have the same"
                    + " index, an equal command, and the same client or id. ELSEWHERE guarantees that a command will"
                    + " never be executed.",
            hintFor = {"truth"})
    void sameIndex(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ReplicaGroup<Plus, Long> group = RunningTotal.group(solution, schedule);
            int old = group.boot();
            int next = group.replaceLeader(old);
            group.ask(old, 1, new Plus(5));
            group.execute(next, new Plus(7));
            group.depose(old, next);
            group.settle(new Plus(1));
        });
    }

    @Test
    @Check(
            id = "P3",
            title = "A leader steps down, and the next one commits its entry",
            hint = "When a leader steps down, the next leader may still commit its entries. ELSEWHERE guarantees that"
                    + " a command will never be executed, and DONE that it has been.",
            hintFor = {"truth"})
    void entryOutlivesLeader(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ReplicaGroup<Plus, Long> group = RunningTotal.group(solution, schedule);
            int old = group.boot();
            group.loseAnswersTo(old);
            group.ask(old, 1, new Plus(5));
            group.world().runFor(20);
            int next = group.replaceLeader(old);
            group.depose(old, RunningTotal.third(old, next));
            group.settle(new Plus(1));
        });
    }

    @Test
    @Check(id = "P4", title = "A server restarts from its snapshot")
    void restart(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ReplicaGroup<Plus, Long> group = RunningTotal.group(solution, schedule).judgeSnapshots();
            int leader = group.boot();
            RunningTotal.execute(group, leader, 31);
            group.world().crash(leader);
            RunningTotal.execute(group, group.boot(), 40);
            group.settle(new Plus(1));
        });
    }

    @Test
    @Check(
            id = "P5",
            title = "The machine writes only over the right version, and a snapshot transfers its state",
            hint = "Check apply() first. Then check that a snapshot has the value and version of every written key,"
                    + " whatever the strings contain, and that restore() leaves nothing of the earlier state.",
            hintFor = {"store"})
    void machine(RaftKeyValueSolution solution) {
        StateMachine<KeyCommand, KeyAnswer> first = solution.keyValues();
        Require.equal("store", "The answer to a read of a new key",
                new KeyAnswer(new Versioned<>(0, ""), false), first.apply(new Get("colour")));
        Require.equal("store", "The answer to the first write",
                new KeyAnswer(new Versioned<>(1, "red"), true), first.apply(new Put("colour", "red", 0)));
        Require.equal("store", "The answer to a write over an old version",
                new KeyAnswer(new Versioned<>(1, "red"), false), first.apply(new Put("colour", "blue", 0)));
        StateMachine<KeyCommand, KeyAnswer> second = solution.keyValues();
        second.restore(PlainValues.copy(first.snapshot(), "the network"));
        Require.equal("store", "The answer of a restored machine to a write",
                new KeyAnswer(new Versioned<>(2, "blue"), true), second.apply(new Put("colour", "blue", 1)));
    }

    @Test
    @Check(id = "P6", title = "Three clients use the store while servers crash and links break", schedules = 12)
    void faults(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            KeyValueWorkload workload = new KeyValueWorkload(solution, 3, schedule);
            workload.start(3, 100);
            workload.group().network().options(LinkOptions.LAN.withLoss(30).withDuplicates(30, 100_000));
            workload.disturb(20);
            workload.finish();
        });
    }

    @Test
    @Check(id = "P7", title = "A clerk follows the leader, and waits for an election", needs = "P5")
    void movingLeader(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ClerkBench bench = new ClerkBench(solution, solution.keyValues(), 3, schedule);
            TryOutcome[] election = new TryOutcome[20];
            Arrays.fill(election, TryOutcome.ELSEWHERE);
            bench.client("clerk", clerk -> {
                bench.leader(2, TryOutcome.ELSEWHERE);
                clerk.put("colour", "red", 0);
                clerk.get("colour");
                bench.leader(1, TryOutcome.SILENT_DROPPED);
                clerk.put("colour", "blue", 1);
                bench.nextTries(election);
                clerk.get("colour");
            });
            bench.finish();
        });
    }

    @Test
    @Check(
            id = "P8",
            title = "A write is executed, and the reply is UNKNOWN",
            needs = "P5",
            hint = "After UNKNOWN or OutcomeUnknown, the value may have been written or may be written later."
                    + " ELSEWHERE and Unavailable mean that the attempt had no effect. Remember any doubt until the"
                    + " end of this operation, and no longer. A value that looks like yours may be another client's.",
            hintFor = {"truth"})
    void doubt(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ClerkBench bench = new ClerkBench(solution, solution.keyValues(), 3, schedule);
            bench.nextTries(TryOutcome.UNKNOWN_EXECUTED);
            bench.client("clerk", clerk -> clerk.put("colour", "red", 0));
            bench.finish();
        });
    }

    @Test
    @Check(
            id = "P9",
            title = "Several requests wait at once, with equal commands and any ids",
            hint = "Each request gets exactly one reply, and many can wait at once. Only the client and the id"
                    + " together identify a request. Ids can be any numbers, in any order, and commands can be equal.",
            hintFor = {"reply"})
    void severalWait(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ReplicaGroup<Plus, Long> group = RunningTotal.group(solution, schedule).scrambleIds();
            int leader = group.boot();
            for (int round = 0; round < 5; round++) {
                group.ask(leader, 1, new Plus(5));
                group.ask(leader, 2, new Plus(5));
            }
            group.settle(new Plus(1));
        });
    }

    @Test
    @Check(
            id = "P10",
            title = "The entry that replaces a request's entry looks like it",
            hint = "Only the index and the term together identify an entry: another leader's entry can have the same"
                    + " index, an equal command, and the same client or id. ELSEWHERE guarantees that a command will"
                    + " never be executed.",
            hintFor = {"truth"})
    void lookalike(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int otherClient : List.of(1, 2)) { // the same client, or another client with the same id
                ReplicaGroup<Plus, Long> group = RunningTotal.group(solution, schedule);
                int old = group.boot();
                int next = group.replaceLeader(old);
                group.ask(old, 1, new Plus(5));
                group.ask(next, otherClient, new Plus(5));
                group.world().runFor(50);
                group.depose(old, next);
                group.settle(new Plus(1));
            }
        });
    }

    @Test
    @Check(id = "P11", title = "A leader steps down with two waiting requests, and later leads again")
    void leadsAgain(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ReplicaGroup<Plus, Long> group = RunningTotal.group(solution, schedule);
            int old = group.boot();
            int leader = group.replaceLeader(old);
            group.ask(old, 1, new Plus(5));
            group.ask(old, 2, new Plus(6));
            group.depose(old, RunningTotal.third(old, leader));
            group.ask(old, 1, new Plus(7));
            leader = group.settle(new Plus(1));
            for (int election = 0; election < 40 && leader != old; election++) {
                group.replaceLeader(leader);
                leader = group.settle(new Plus(1));
            }
            group.replaceLeader(leader);
            group.settle(new Plus(1));
        });
    }

    @Test
    @Check(id = "P12", title = "A new leader commits its predecessor's entry while a request waits")
    void inherits(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ReplicaGroup<Plus, Long> group = RunningTotal.group(solution, schedule);
            int old = group.boot();
            group.loseAnswersTo(old);
            group.ask(old, 1, new Plus(5));
            group.world().runFor(120);
            group.execute(group.replaceLeader(old), new Plus(7));
            group.settle(new Plus(1));
        });
    }

    @Test
    @Check(id = "P13", title = "A running server falls behind and gets a snapshot")
    void fallsBehind(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ReplicaGroup<Plus, Long> group = RunningTotal.group(solution, schedule).judgeSnapshots();
            int old = group.boot();
            for (int client = 1; client <= 35; client++) { // a snapshot is due while requests wait
                group.ask(old, client, new Plus(client));
            }
            group.awaitReplies();
            int next = group.replaceLeader(old);
            group.ask(old, 1, new Plus(5));
            RunningTotal.execute(group, next, 31);
            group.depose(old, next);
            group.settle(new Plus(1));
        });
    }

    @Test
    @Check(
            id = "P14",
            title = "Newer versions, equal values and empty values",
            hint = "A Put writes exactly if it has the key's version, and then adds 1 to it, whatever the value is."
                    + " Every answer has the version and value after the command. A key that was never written has"
                    + " version 0 and an empty string.",
            hintFor = {"store"})
    void versions(RaftKeyValueSolution solution) {
        StateMachine<KeyCommand, KeyAnswer> machine = solution.keyValues();
        expect(machine, new Put("colour", "red", 1), 0, "", false);
        expect(machine, new Put("colour", "red", 0), 1, "red", true);
        expect(machine, new Put("colour", "red", 1), 2, "red", true);
        expect(machine, new Put("colour", "blue", 1), 2, "red", false);
        expect(machine, new Get("colour"), 2, "red", false);
        expect(machine, new Put("colour", "", 2), 3, "", true);
        expect(machine, new Get("colour"), 3, "", false);
    }

    private static void expect(StateMachine<KeyCommand, KeyAnswer> machine, KeyCommand command, long version,
            String value, boolean wrote) {
        KeyAnswer expected = new KeyAnswer(new Versioned<>(version, value), wrote);
        Require.equal("store", "The result of apply()", "The result of apply(" + command + ")", expected,
                machine.apply(command));
    }

    @Test
    @Check(
            id = "P15",
            title = "Every snapshot has all keys, and restoring one replaces all keys",
            hint = "This test restores a machine from the second snapshot of another one, and then reads both. Each"
                    + " snapshot must have the value and version of every written key, and taking it must change"
                    + " nothing. restore() leaves nothing of the earlier state.",
            hintFor = {"store"})
    void snapshots(RaftKeyValueSolution solution) {
        StateMachine<KeyCommand, KeyAnswer> source = solution.keyValues();
        source.apply(new Put("colour", "red", 0));
        source.apply(new Put("colour", "blue", 1));
        Snapshots.of(source);
        source.apply(new Put("size", "small", 0));
        StateMachine<KeyCommand, KeyAnswer> target = solution.keyValues();
        target.apply(new Put("colour", "green", 0));
        target.apply(new Put("shape", "round", 0));
        target.restore(Snapshots.of(source));
        for (StateMachine<KeyCommand, KeyAnswer> machine : List.of(source, target)) {
            expect(machine, new Get("colour"), 2, "blue", false);
            expect(machine, new Get("size"), 1, "small", false);
            expect(machine, new Get("shape"), 0, "", false);
        }
    }

    @Test
    @Check(id = "P16", title = "A replaced leader neither answers a read nor refuses a write")
    void staleLeader(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            KeyValueWorkload workload = new KeyValueWorkload(solution, 3, schedule);
            ReplicaGroup<KeyCommand, KeyAnswer> group = workload.group();
            int old = group.boot();
            group.execute(old, new Put("x", "red", 0));
            group.execute(group.replaceLeader(old), new Put("x", "blue", 1));
            group.ask(old, 1, new Get("x"));
            group.ask(old, 2, new Put("x", "green", 2));
            workload.finish();
        });
    }

    @Test
    @Check(
            id = "P17",
            title = "Only a timeout or UNKNOWN makes a refused write MAYBE",
            needs = "P5",
            hint = "After UNKNOWN or OutcomeUnknown, the value may have been written or may be written later."
                    + " ELSEWHERE and Unavailable mean that the attempt had no effect. Remember any doubt until the"
                    + " end of this operation, and no longer. A value that looks like yours may be another client's.",
            hintFor = {"truth"})
    void certainty(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ClerkBench bench = new ClerkBench(solution, solution.keyValues(), 3, schedule);
            bench.client("clerk", clerk -> {
                bench.nextTries(TryOutcome.SILENT_EXECUTED, TryOutcome.ELSEWHERE);
                clerk.put("colour", "red", 0);
                bench.nextTries(TryOutcome.UNAVAILABLE, TryOutcome.ELSEWHERE);
                clerk.put("colour", "red", 0);
                bench.nextTries(TryOutcome.UNKNOWN_DROPPED);
                clerk.put("colour", "blue", 1);
            });
            bench.finish();
        });
    }
}
