package dev.assay.labs.transactions.hidden;

import static dev.assay.labs.transactions.testbed.Programs.update;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.transactions.Program;
import dev.assay.labs.transactions.TransactionsSolution;
import dev.assay.labs.transactions.testbed.CallSweep;
import dev.assay.labs.transactions.testbed.Deployment;
import dev.assay.labs.transactions.testbed.ProgressLimits;
import dev.assay.labs.transactions.testbed.StartingState.Trouble;
import dev.assay.labs.transactions.testbed.Sweeps;
import dev.assay.labs.transactions.testbed.TransactionSystem;
import dev.assay.simulator.service.Fault;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Requests and answers that are lost, late or duplicated. */
@Part(id = "C", title = "Lost and repeated requests")
final class NetworkChecks {
    @Test
    @Check(
            id = "C1",
            title = "Each call in turn is lost, refused, late or unanswered",
            points = 8,
            keeps = "It is the only test that tries every network fault at every call.",
            hint = "After OutcomeUnknown the request may or may not have been executed. Repeat every request"
                    + " until it is answered, including the decision and the writes. A repetition gets the same"
                    + " answer and has no further effect.",
            hintFor = "serializable")
    void oneFailedCall(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Sweeps sweeps = new Sweeps(schedule, Trouble.FAILED_CALLS);
            for (Conflict conflict : Conflict.basic(schedule, solution)) {
                for (Fault fault : TransactionSystem.NETWORK_FAULTS) {
                    conflict.sweep(sweeps, fault, system -> {
                        conflict.runRivals(system);
                        system.awaitAll();
                        conflict.runNext(system);
                    });
                }
            }
        });
    }

    @Test
    @Check(
            id = "C2",
            title = "The requests of a finished transaction are executed again",
            points = 4,
            keeps = "It tests duplicates without needing a solution that survives pauses and crashes.",
            hint = "A shard must remember each client's latest finished attempt. Requests of that attempt and of"
                    + " all earlier ones must not lock or write anything.",
            hintFor = "serializable")
    void oldRequests(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Sweeps sweeps = new Sweeps(schedule);
            for (Conflict conflict : Conflict.basic(schedule, solution)) {
                Duplicates.afterwards(sweeps, conflict, system -> {});
                Duplicates.afterwards(sweeps, conflict, conflict::runNext);
            }
        });
    }

    @Test
    @Check(
            id = "C3",
            title = "Old requests are executed again in the middle of a later transaction",
            points = 4,
            keeps = "It repeats old requests at every call; F1 does so by chance.",
            hint = "An old request must not use or release the locks of its client's later work. Compare the"
                    + " transaction's number and the attempt, not only the client.",
            hintFor = "serializable")
    void oldRequestsMeetNewLocks(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Sweeps sweeps = new Sweeps(schedule, Trouble.CRASHES, Trouble.PAUSES);
            Conflict conflict = Conflict.twoShards(schedule, solution);
            Duplicates.duringNextTransaction(sweeps, conflict);
            Duplicates.duringRetry(sweeps, conflict);
        });
    }

    @Test
    @Check(
            id = "C4",
            title = "All calls fail for a minute",
            points = 2,
            keeps = "It tests outages without needing a solution that survives pauses and crashes.")
    @AlsoRuns(stress = "TransactionsStress#outages", schedules = 1)
    void longOutage(TransactionsSolution solution, Schedules schedules) {
        Program program = update("red", "a", "b");
        schedules.forEach(schedule -> {
            Sweeps sweeps = new Sweeps(schedule, Trouble.FAILED_CALLS);
            for (Fault fault : List.of(new Fault.LostRequest(), new Fault.Refused())) {
                sweeps.run(
                        new CallSweep(schedule, Deployment.of(solution), 3, 3),
                        "teller",
                        List.of("a", "b"),
                        (system, call) -> ProgressLimits.requireRecoveryFromOutage(system, program, fault, call));
            }
        });
    }
}
