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
import dev.assay.labs.raftkv.testbed.TryOutcome;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.PlainValues;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** The tests say what happens; the testbed's monitors judge every execution, reply, try and result on the way. */
@Part(id = "P", title = "Public tests")
final class RaftKeyValueTest {
    @Test
    @Check(id = "P1", title = "A leader replies after the commit, a follower at once",
            hint = "Submit the command and record which request is waiting for it. Every server executes it in"
                    + " committed().")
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
    @Check(id = "P2", title = "Another leader's entry is committed at the index of a request",
            hint = "An index alone does not identify an entry. Also, the entry arrives before you are told that you"
                    + " are no longer the leader.")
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
    @Check(id = "P3", title = "A leader steps down, and the next one commits its entry",
            hint = "Waiting requests need a reply. ELSEWHERE guarantees that the command will never be executed.")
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
    @Check(id = "P4", title = "A server restarts from its snapshot",
            hint = "A snapshot at an index contains the effects of exactly the entries up to that index.")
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
    @Check(id = "P5", title = "The machine writes only over the right version, and a snapshot transfers its state",
            hint = "Every answer has the key's version and value after the command.")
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
    @Check(id = "P6", title = "Three clients use the store while servers crash and links break", schedules = 20,
            hint = "This test runs your replica with your state machine. Make the earlier tests pass first.")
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
    @Check(id = "P7", title = "A clerk follows the leader, and waits for an election", needs = "P5",
            hint = "Start with the server that last replied DONE, then try the others, and pause after a full round.")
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
    @Check(id = "P8", title = "A write is executed, and the reply is UNKNOWN", needs = "P5",
            hint = "The retry is refused. Was the value written by the first attempt, or by another client?")
    void doubt(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ClerkBench bench = new ClerkBench(solution, solution.keyValues(), 3, schedule);
            bench.nextTries(TryOutcome.UNKNOWN_EXECUTED);
            bench.client("clerk", clerk -> clerk.put("colour", "red", 0));
            bench.finish();
        });
    }
}
