package dev.assay.labs.transactions.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.transactions.TransactionsSolution;
import dev.assay.labs.transactions.testbed.Deployment;
import dev.assay.labs.transactions.testbed.Execution;
import dev.assay.labs.transactions.testbed.MemoryLimits;
import dev.assay.labs.transactions.testbed.ProgressLimits;
import dev.assay.labs.transactions.testbed.SerialWorkload;
import dev.assay.labs.transactions.testbed.TransactionSystem;
import dev.assay.simulator.RandomStream;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Transactions that do not compete, in a network that loses nothing. */
@Part(id = "A", title = "Transactions without conflicts")
final class NoFaultChecks {
    @Test
    @Check(
            id = "A1",
            title = "Programs of all kinds run one at a time, on one to six groups",
            points = 8,
            schedules = 12,
            keeps = "It gives points for correct results without concurrency, faults or time limits.",
            hint = "A coordinator serves several clients, and two of them can send the same number and program."
                    + " Identify a transaction by client and number. Numbers are longs with gaps, and the empty"
                    + " string is an ordinary value.",
            hintFor = "serializable")
    void serialPrograms(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("workload");
            TransactionSystem.run(
                    schedule,
                    Deployment.of(solution).withRandomOwners(random),
                    system -> SerialWorkload.run(system, random, Execution::await));
        });
    }

    @Test
    @Check(
            id = "A2",
            title = "A transaction does not wait for transactions that have been answered",
            points = 3,
            keeps = "It tests the time limit after every kind of transaction on the same keys.",
            schedules = 3)
    void noNeedlessWaiting(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> TransactionSystem.run(
                schedule,
                Deployment.of(solution),
                system -> SerialWorkload.run(system, schedule.stream("workload"), Execution::awaitUncontended)));
    }

    @Test
    @Check(id = "A3", title = "A transaction needs only its own keys and their groups", points = 4)
    void independentKeys(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ProgressLimits.requireIndependence(schedule, Deployment.of(solution), List.of(0, 2, 4));
            ProgressLimits.requireIndependence(schedule, Deployment.of(solution), List.of(1, 5));
            ProgressLimits.requireIndependenceWhenBusy(schedule, solution);
        });
    }

    @Test
    @Check(
            id = "A4",
            title = "The memory of groups does not grow with the number of transactions",
            points = 3,
            keeps = "It reports a memory leak without needing a solution that survives crashes.")
    void boundedMemory(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            TransactionSystem.run(schedule, Deployment.of(solution), MemoryLimits::requireBoundedWithoutFaults);
            MemoryLimits.requireBoundedOnShortcuts(schedule, Deployment.of(solution));
        });
    }
}
