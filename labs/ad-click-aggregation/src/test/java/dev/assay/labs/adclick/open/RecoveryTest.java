package dev.assay.labs.adclick.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.adclick.AdClickSolution;
import dev.assay.labs.adclick.testbed.EndpointRecovery;
import dev.assay.labs.adclick.testbed.WorkerRecovery;
import dev.assay.labs.adclick.testbed.WriterRecovery;
import org.junit.jupiter.api.Test;

/** Tests that a process which has survived many outages works as well as a new one. */
@Part(id = "P", title = "Public tests")
final class RecoveryTest {
    @Test
    @Check(id = "P32", title = "After many outages, a worker commits and saves as before")
    void worker(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> WorkerRecovery.run(solution, schedule));
    }

    @Test
    @Check(id = "P33", title = "After many outages, an endpoint tracks clicks as before")
    void endpoint(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> EndpointRecovery.run(solution, schedule));
    }

    @Test
    @Check(id = "P34", title = "After many outages, a writer stores rows as before")
    void writer(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> WriterRecovery.run(solution, schedule));
    }
}
