package dev.assay.labs.transactions.open;

import static dev.assay.labs.transactions.testbed.Programs.get;
import static dev.assay.labs.transactions.testbed.Programs.put;
import static dev.assay.labs.transactions.testbed.Programs.update;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.transactions.Program;
import dev.assay.labs.transactions.Program.Copy;
import dev.assay.labs.transactions.Program.MultiPut;
import dev.assay.labs.transactions.Program.Swap;
import dev.assay.labs.transactions.Program.Transfer;
import dev.assay.labs.transactions.Shards;
import dev.assay.labs.transactions.TransactionsSolution;
import dev.assay.labs.transactions.testbed.CallSweep;
import dev.assay.labs.transactions.testbed.Deployment;
import dev.assay.labs.transactions.testbed.Execution;
import dev.assay.labs.transactions.testbed.ProgressLimits;
import dev.assay.labs.transactions.testbed.TransactionClient;
import dev.assay.labs.transactions.testbed.TransactionSystem;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Latency;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Examples of the rules. Every run ends with a read of all keys, and a check that the history is serializable. */
@Part(id = "P", title = "Public tests")
final class TransactionsTest {
    /** The keys a and b are in different groups. The key g is in the shard of a, and h in the shard of b. */
    private static final Program TRANSFER = new Transfer("a", "b", 10);

    private static final Program RIVAL_TRANSFER = new Transfer("b", "a", 1);

    /** Long enough for a rival to overtake a transaction, and short enough that it can simply wait for a lock. */
    private static final Fault SHORT_PAUSE = new Fault.Pause(300);

    /** Injects a fault at each call of the teller's transfer in turn, and then runs the rest of a scenario. */
    private static void atEveryCall(
            Schedules schedules, Deployment deployment, Fault fault, Consumer<TransactionSystem> rest) {
        schedules.forEach(schedule -> new CallSweep(schedule, deployment).run((system, call) -> {
            Execution transfer =
                    system.client("teller").begin(TRANSFER).failAt(call, fault).awaitFault();
            rest.accept(system);
            return transfer;
        }));
    }

    /** Gives a and b values. Then injects a fault at each call of the teller's next transaction in turn. */
    private static void atEveryCallOf(
            Program program,
            Schedules schedules,
            Deployment deployment,
            Fault fault,
            Consumer<TransactionSystem> rest) {
        schedules.forEach(schedule -> new CallSweep(schedule, deployment).run((system, call) -> {
            system.client("teller").run(put("old", "a", "b"));
            Execution execution =
                    system.client("teller").begin(program).failAt(call, fault).awaitFault();
            rest.accept(system);
            return execution;
        }));
    }

    private static Consumer<TransactionSystem> rivalRuns(Program program) {
        return system -> system.client("rival").run(program);
    }

    private static void retry(TransactionSystem system) {
        if (system.client("teller").isWaiting()) {
            system.client("teller").retry().awaitDespiteStalls();
        }
    }

    private static void readAndRetry(TransactionSystem system) {
        system.client("rival").begin(get("a")).awaitDespiteStalls();
        system.client("rival").begin(get("b")).awaitDespiteStalls();
        retry(system);
    }

    @Test
    @Check(
            id = "P1",
            title = "One client writes, swaps, copies and reads keys in three groups",
            hint = "Read the keys, call transaction.run, and store each value that it returns. Return the values from"
                    + " before these writes.",
            hintFor = "serializable")
    void oneClient(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> TransactionSystem.run(schedule, Deployment.of(solution), system -> {
            for (Program program : List.of(get("a"), put("red", "a", "b"), new Swap("a", "c"), new Copy("b", "d"))) {
                system.client("teller").begin(program).awaitUncontended();
            }
        }));
    }

    @Test
    @Check(
            id = "P2",
            title = "Two clients transfer money in opposite directions at the same time",
            schedules = 5,
            hint = "If all earlier tests pass, check your locks. Lock every key before you read it, and hold the lock"
                    + " until its new value is written.",
            hintFor = "serializable")
    void twoClients(TransactionsSolution solution, Schedules schedules) {
        Deployment deployment = Deployment.of(solution).withLatency(Latency.millis(1, 20));
        schedules.forEach(schedule -> TransactionSystem.run(schedule, deployment, system -> {
            system.client("teller").begin(TRANSFER);
            system.client("rival").begin(RIVAL_TRANSFER);
        }));
    }

    @Test
    @Check(
            id = "P3",
            title = "The answer to one call is lost",
            hint = "If all earlier tests pass, check what happens after OutcomeUnknown. The group may have executed"
                    + " the request, so send it again, and give a repeated request the same answer.",
            hintFor = "serializable")
    void lostAnswer(TransactionsSolution solution, Schedules schedules) {
        atEveryCall(schedules, Deployment.of(solution), new Fault.LostReply(), TransactionSystem::awaitAll);
    }

    @Test
    @Check(
            id = "P4",
            title = "A coordinator crashes, another client reads, and the first client retries",
            hint = "If all earlier tests pass, check the decision. Record it before any shard applies the writes."
                    + " A coordinator that finds a lock must follow that decision. A retry of a committed"
                    + " transaction returns the recorded reads, and does not run again.",
            hintFor = "serializable")
    void crash(TransactionsSolution solution, Schedules schedules) {
        atEveryCall(schedules, Deployment.of(solution), new Fault.CrashAfter(), TransactionsTest::readAndRetry);
    }

    @Test
    @Check(
            id = "P5",
            title = "A coordinator pauses, and resumes after another transaction on its keys",
            hint = "If all earlier tests pass, check how a lock is taken from its holder. Record the abort first, and"
                    + " never change a decision. The holder must follow the recorded decision, and read again in a"
                    + " new attempt.",
            hintFor = "serializable")
    void pause(TransactionsSolution solution, Schedules schedules) {
        atEveryCall(
                schedules,
                Deployment.of(solution),
                TransactionSystem.LONG_PAUSE,
                system -> system.client("rival").begin(RIVAL_TRANSFER).awaitDespiteStalls());
    }

    @Test
    @Check(
            id = "P6",
            title = "The requests of a finished transaction are executed again",
            hint = "If all earlier tests pass, check how a shard treats the requests of an attempt that it has"
                    + " finished. They must not lock or write anything.",
            hintFor = "serializable")
    void duplicates(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> TransactionSystem.run(schedule, Deployment.of(solution), system -> {
            system.client("teller").run(TRANSFER);
            int requests = system.groups().requestCount();
            system.client("rival").run(RIVAL_TRANSFER);
            system.groups().repeat(0, requests);
        }));
    }

    @Test
    @Check(
            id = "P7",
            title = "Two groups exchange shards after a coordinator has crashed",
            hint = "If all earlier tests pass, check what release returns: the values, locks, decisions and records"
                    + " of clients of that shard. The old owner must refuse its requests, and leave its other shards"
                    + " alone.",
            hintFor = "serializable")
    void moves(TransactionsSolution solution, Schedules schedules) {
        atEveryCall(schedules, Deployment.of(solution), new Fault.CrashAfter(), system -> {
            system.groups().move(Shards.of("a"), 2);
            system.groups().move(Shards.of("b"), 1);
            readAndRetry(system);
        });
    }

    @Test
    @Check(id = "P8", title = "Replicas are restored from snapshots in the middle of a transaction")
    void snapshots(TransactionsSolution solution, Schedules schedules) {
        atEveryCall(
                schedules,
                Deployment.of(solution).withSnapshots(1),
                new Fault.CrashAfter(),
                TransactionsTest::readAndRetry);
    }

    @Test
    @Check(
            id = "P9",
            title = "Keys and values are any strings, numbers have gaps, and clients share a coordinator",
            hint = "The empty string is an ordinary key and value. Numbers are longs with gaps, and belong to one"
                    + " client. Use Shards.of, and return the values from before the transaction's own writes.",
            hintFor = "serializable")
    void anyInput(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> TransactionSystem.run(schedule, Deployment.of(solution), system -> {
            String negativeHash = "savings account";
            TransactionClient teller = system.client("teller");
            teller.begin(put("red", "a")).awaitUncontended();
            system.client("rival").useCoordinatorOf(teller);
            system.client("rival").begin(get("a")).awaitUncontended();
            teller.skipNumbers(3_000_000_000L);
            teller.begin(new MultiPut(Map.of("a", ""))).awaitUncontended();
            teller.begin(put("blue", "", negativeHash)).awaitUncontended();
        }));
    }

    @Test
    @Check(
            id = "P10",
            title = "A reader sees all writes of a transaction, or none",
            hint = "If all earlier tests pass, check how readers and writers exclude each other. A reader waits if"
                    + " any of its keys is locked for writing, and all that it has read must still be current when it"
                    + " ends.",
            hintFor = "serializable")
    void reader(TransactionsSolution solution, Schedules schedules) {
        Deployment deployment = Deployment.of(solution);
        atEveryCallOf(get("a", "b"), schedules, deployment, SHORT_PAUSE, rivalRuns(RIVAL_TRANSFER));
        atEveryCallOf(TRANSFER, schedules, deployment, SHORT_PAUSE, rivalRuns(get("a", "b", "g", "h")));
    }

    @Test
    @Check(
            id = "P11",
            title = "Each of two transactions reads the key that the other one writes",
            hint = "If all earlier tests pass, check for write skew. A key that is only read must not change before"
                    + " the transaction is decided, even in a shard in which it writes nothing.",
            hintFor = "serializable")
    void writeSkew(TransactionsSolution solution, Schedules schedules) {
        atEveryCallOf(
                new Copy("a", "b"), schedules, Deployment.of(solution), SHORT_PAUSE, rivalRuns(new Copy("b", "a")));
    }

    @Test
    @Check(
            id = "P12",
            title = "Two transactions write the same keys without reading them",
            hint = "If all earlier tests pass, check that two writers of one key exclude each other, even if neither"
                    + " reads it.",
            hintFor = "serializable")
    void blindWrites(TransactionsSolution solution, Schedules schedules) {
        Program red = put("red", "a", "b");
        atEveryCallOf(red, schedules, Deployment.of(solution), SHORT_PAUSE, rivalRuns(put("blue", "a", "b")));
    }

    @Test
    @Check(
            id = "P13",
            title = "A transaction on another key of the same shard neither waits nor releases a lock",
            hint = "If all earlier tests pass, check that a transaction releases only its own locks.",
            hintFor = "serializable")
    void otherKey(TransactionsSolution solution, Schedules schedules) {
        atEveryCall(schedules, Deployment.of(solution), new Fault.Pause(500), system -> {
            system.client("bystander").begin(update("green", "g")).awaitUncontended();
            system.client("rival").run(update("blue", "a"));
        });
    }

    @Test
    @Check(
            id = "P14",
            title = "A request is lost or refused, and the client goes on to its next transaction",
            hint = "If all earlier tests pass, check that every request is sent until it is answered, including those"
                    + " that write and unlock.",
            hintFor = "serializable")
    void lostRequest(TransactionsSolution solution, Schedules schedules) {
        for (Fault fault : List.of(new Fault.LostRequest(), new Fault.Refused())) {
            atEveryCall(schedules, Deployment.of(solution), fault, system -> {
                system.awaitAll();
                system.client("teller").run(update("next", "g"));
            });
        }
        schedules.forEach(schedule -> {
            if (schedule.includes("outage")) {
                TransactionSystem.run(
                        schedule,
                        Deployment.of(solution),
                        system -> ProgressLimits.requireRecoveryFromOutage(
                                system, update("red", "a"), new Fault.Refused(), 1));
            }
        });
    }

    @Test
    @Check(
            id = "P15",
            title = "Old requests arrive in the middle of the client's next transaction",
            hint = "If all earlier tests pass, check that each request names its transaction and attempt. It must not"
                    + " use or release the locks of the client's later ones.",
            hintFor = "serializable")
    void duplicatesMeetLocks(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new CallSweep(schedule, Deployment.of(solution)).run((system, call) -> {
            system.client("teller").run(TRANSFER);
            int requests = system.groups().requestCount();
            Execution next = system.client("teller")
                    .begin(TRANSFER)
                    .failAt(call, SHORT_PAUSE)
                    .awaitFault();
            system.groups().repeat(0, requests);
            system.client("rival").run(RIVAL_TRANSFER);
            return next;
        }));
    }

    @Test
    @Check(
            id = "P16",
            title = "A coordinator crashes, and its client retries and goes on to its next transaction",
            hint = "If all earlier tests pass, check the retry of a committed transaction. It returns the recorded"
                    + " reads, and every shard must get the writes before the client's next transaction replaces the"
                    + " decision.",
            hintFor = "serializable")
    void retryAndNext(TransactionsSolution solution, Schedules schedules) {
        atEveryCall(schedules, Deployment.of(solution), new Fault.CrashAfter(), system -> {
            retry(system);
            system.client("teller").run(update("next", "g"));
        });
    }

    @Test
    @Check(
            id = "P17",
            title = "A retry does not repeat writes that another transaction has overwritten",
            hint = "If all earlier tests pass, check that a transaction without reads has a recorded decision too,"
                    + " which the rival and the retry both follow.",
            hintFor = "serializable")
    void blindRetry(TransactionsSolution solution, Schedules schedules) {
        atEveryCallOf(put("red", "a", "b"), schedules, Deployment.of(solution), new Fault.CrashAfter(), system -> {
            system.client("rival").begin(update("blue", "a", "b")).awaitDespiteStalls();
            retry(system);
        });
    }

    @Test
    @Check(
            id = "P18",
            title = "A reader pauses again and again, while a rival swaps its keys back and forth",
            hint = "If all earlier tests pass, check that a transaction without writes also notices that it has lost"
                    + " a lock. Reading the same values twice proves nothing, because they can change and change"
                    + " back.",
            hintFor = "serializable")
    void overtakenReader(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> TransactionSystem.run(schedule, Deployment.of(solution), system -> {
            system.client("rival").run(put("old", "a", "b"));
            Execution reader = system.client("teller").begin(get("a", "b"));
            for (int call = 0; call < 10 && !reader.hasEnded(); call++) {
                reader.failAt(call, TransactionSystem.LONG_PAUSE).awaitFault();
                system.client("rival").run(new Swap("a", "b"));
            }
        }));
    }

    @Test
    @Check(
            id = "P19",
            title = "A paused coordinator resumes after its client has retried and moved on",
            hint = "If all earlier tests pass, check what a shard does with a number below the latest one of that"
                    + " client. The old coordinator must not run its transaction again, or disturb the later one.",
            hintFor = "serializable")
    void superseded(TransactionsSolution solution, Schedules schedules) {
        atEveryCall(schedules, Deployment.of(solution), TransactionSystem.LONG_PAUSE, system -> {
            retry(system);
            system.client("teller").run(update("next", "a", "b"));
        });
    }

    @Test
    @Check(
            id = "P20",
            title = "A shard moves away and back, and old requests follow it",
            hint = "If all earlier tests pass, check that adopt uses all of the state that it is given, and nothing"
                    + " from an earlier time. The old owner must refuse every request for the shard.",
            hintFor = "serializable")
    void awayAndBack(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> TransactionSystem.run(schedule, Deployment.of(solution), system -> {
            system.client("teller").run(TRANSFER);
            int requests = system.groups().requestCount();
            system.groups().move(Shards.of("a"), 3);
            system.client("teller").run(TRANSFER);
            system.groups().move(Shards.of("a"), 1);
            system.groups().repeat(0, requests);
        }));
    }

    @Test
    @Check(
            id = "P21",
            title = "A shard moves in the middle of a transaction, and the group that it left is switched off",
            hint = "If all earlier tests pass, check that locks and decisions move with their shard, and that a"
                    + " release leaves the other shards alone.",
            hintFor = "serializable")
    void retiredGroup(TransactionsSolution solution, Schedules schedules) {
        atEveryCall(schedules, Deployment.of(solution), SHORT_PAUSE, system -> {
            system.groups().moveTo(List.of(3, 1, 3, 3, 1, 3));
            system.disconnect(List.of(2));
            system.client("rival").run(RIVAL_TRANSFER);
        });
    }

    @Test
    @Check(
            id = "P22",
            title = "A transaction without reads pauses, and a reader needs its keys",
            hint = "If all earlier tests pass, check that a coordinator starts a new attempt after an abort, and"
                    + " answers only after a commit.",
            hintFor = "serializable")
    void pausedWriter(TransactionsSolution solution, Schedules schedules) {
        Program red = put("red", "a", "b");
        atEveryCallOf(red, schedules, Deployment.of(solution), TransactionSystem.LONG_PAUSE, rivalRuns(get("a", "b")));
    }

    @Test
    @Check(
            id = "P23",
            title = "The requests of an aborted attempt arrive during the retry",
            hint = "If all earlier tests pass, check that ending an attempt releases no lock of a later attempt of the"
                    + " same transaction.",
            hintFor = "serializable")
    void duplicatesMeetRetry(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new CallSweep(schedule, Deployment.of(solution)).run((system, call) -> {
            TransactionClient teller = system.client("teller");
            Execution first = teller.begin(TRANSFER).failAt(2, new Fault.CrashAfter());
            first.awaitFault();
            system.client("rival").run(RIVAL_TRANSFER);
            int requests = system.groups().requestCount();
            Execution next = teller.isWaiting() ? teller.retry() : teller.begin(TRANSFER);
            next.failAt(call, TransactionSystem.LONG_PAUSE).awaitFault();
            system.groups().repeat(0, requests);
            system.client("rival").run(RIVAL_TRANSFER);
            return next;
        }));
    }

    @Test
    @Check(
            id = "P24",
            title = "A shard moves during a transaction, and the client goes on to its next one",
            hint = "If all earlier tests pass, check that the old owner refuses every request for the shard,"
                    + " including those that write and unlock.",
            hintFor = "serializable")
    void moveAndNext(TransactionsSolution solution, Schedules schedules) {
        atEveryCall(schedules, Deployment.of(solution), SHORT_PAUSE, system -> {
            system.groups().move(Shards.of("a"), 2);
            system.groups().move(Shards.of("b"), 1);
            system.awaitAll();
            system.client("teller").run(update("next", "g"));
        });
    }
}
