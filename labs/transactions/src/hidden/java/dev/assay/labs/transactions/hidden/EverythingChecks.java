package dev.assay.labs.transactions.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.transactions.TransactionsSolution;
import dev.assay.labs.transactions.testbed.ConcurrentWorkload;
import org.junit.jupiter.api.Test;

/** All kinds of fault in the same run. */
@Part(id = "F", title = "Everything at once")
final class EverythingChecks {
    @Test
    @Check(
            id = "F1",
            title = "Clients compete under random faults, crashes, moves and duplicates",
            points = 8,
            schedules = 25,
            keeps = "It is the only test with several kinds of fault at once, and with random programs under faults.")
    @AlsoRuns(stress = "TransactionsStress#stalls", schedules = 50)
    @AlsoRuns(stress = "TransactionsStress#moveDuringRecovery", schedules = 60)
    @AlsoRuns(stress = "TransactionsStress#overtakenTwice", schedules = 80)
    @AlsoRuns(stress = "TransactionsStress#moveDuringPause", schedules = 40)
    @AlsoRuns(stress = "TransactionsStress#large", schedules = 1)
    @AlsoRuns(stress = "TransactionsStress#pooled", schedules = 100)
    @AlsoRuns(stress = "TransactionsStress#overlaps", schedules = 150)
    @AlsoRuns(stress = "TransactionsStress#handedOverInEveryState", schedules = 1)
    @AlsoRuns(stress = "TransactionsStress#laterAttempts", schedules = 1)
    @AlsoRuns(stress = "TransactionsStress#independentInEveryState", schedules = 1)
    void randomFaults(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> ConcurrentWorkload.run(schedule, solution, 6));
    }
}
