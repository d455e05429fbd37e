package dev.assay.labs.transactions.open;

import static dev.assay.labs.transactions.testbed.Programs.get;
import static dev.assay.labs.transactions.testbed.Programs.put;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.transactions.Program;
import dev.assay.labs.transactions.Program.Copy;
import dev.assay.labs.transactions.Program.Swap;
import dev.assay.labs.transactions.Program.Transfer;
import dev.assay.labs.transactions.Shards;
import dev.assay.labs.transactions.TransactionsSolution;
import dev.assay.labs.transactions.testbed.CallSweep;
import dev.assay.labs.transactions.testbed.Deployment;
import dev.assay.labs.transactions.testbed.Execution;
import dev.assay.labs.transactions.testbed.TransactionSystem;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Latency;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Examples to work with. Every run ends with a read of all keys, and a check that the history is serializable. */
@Part(id = "P", title = "Public tests")
final class TransactionsTest {
    /** The keys a and b are in different groups. */
    private static final Program TRANSFER = new Transfer("a", "b", 10);

    private static final Program RIVAL_TRANSFER = new Transfer("b", "a", 1);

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

    private static void readAndRetry(TransactionSystem system) {
        system.client("rival").begin(get("a")).awaitDespiteStalls();
        system.client("rival").begin(get("b")).awaitDespiteStalls();
        if (system.client("teller").isWaiting()) {
            system.client("teller").retry().awaitDespiteStalls();
        }
    }

    @Test
    @Check(
            id = "P1",
            title = "One client writes, swaps, copies and reads keys in three groups",
            hint = "Read the keys, call transaction.run, and write its result. Return the values that you read.")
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
            hint = "Hold your locks until the transaction is decided, and make sure that two coordinators cannot wait"
                    + " for each other forever.")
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
            hint = "The group has executed the request. It must be safe to send the request again.")
    void lostAnswer(TransactionsSolution solution, Schedules schedules) {
        atEveryCall(schedules, Deployment.of(solution), new Fault.LostReply(), TransactionSystem::awaitAll);
    }

    @Test
    @Check(
            id = "P4",
            title = "A coordinator crashes, another client reads, and the first client retries",
            hint = "The reader must find out whether the transfer has committed. So must the new coordinator.")
    void crash(TransactionsSolution solution, Schedules schedules) {
        atEveryCall(schedules, Deployment.of(solution), new Fault.CrashAfter(), TransactionsTest::readAndRetry);
    }

    @Test
    @Check(
            id = "P5",
            title = "A coordinator pauses, and resumes after another transaction on its keys",
            hint = "Before you take a lock away from its holder, make sure that the holder can never commit with it.")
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
            hint = "A group must recognize the requests of an attempt that it has already finished.")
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
            hint =
                    "release must return all that belongs to the shard: values, locks, decisions and records of clients.")
    void moves(TransactionsSolution solution, Schedules schedules) {
        atEveryCall(schedules, Deployment.of(solution), new Fault.CrashAfter(), system -> {
            system.groups().move(Shards.of("a"), 2);
            system.groups().move(Shards.of("b"), 1);
            readAndRetry(system);
        });
    }

    @Test
    @Check(
            id = "P8",
            title = "Replicas are restored from snapshots in the middle of a transaction",
            hint = "A snapshot contains locks and decisions as well as values, and restore replaces everything.")
    void snapshots(TransactionsSolution solution, Schedules schedules) {
        atEveryCall(
                schedules,
                Deployment.of(solution).withSnapshots(1),
                new Fault.CrashAfter(),
                TransactionsTest::readAndRetry);
    }
}
