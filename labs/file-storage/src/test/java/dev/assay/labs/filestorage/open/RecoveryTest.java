package dev.assay.labs.filestorage.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.filestorage.FileStorageSolution;
import dev.assay.labs.filestorage.testbed.AgentRecovery;
import dev.assay.labs.filestorage.testbed.CollectorRecovery;
import dev.assay.labs.filestorage.testbed.EngineRecovery;
import dev.assay.labs.filestorage.testbed.ServiceRecovery;
import dev.assay.labs.filestorage.testbed.UploaderRecovery;
import org.junit.jupiter.api.Test;

/** Each long-lived component must serve new work normally once its faults have passed. */
@Part(id = "P", title = "Public tests")
final class RecoveryTest {
    @Test
    @Check(id = "P34", title = "The uploader is as good as new after many outages")
    void uploader(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> UploaderRecovery.run(solution, solution, schedule));
    }

    @Test
    @Check(id = "P35", title = "The service is as good as new after many outages")
    void service(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> ServiceRecovery.run(solution, schedule));
    }

    @Test
    @Check(id = "P36", title = "The sync engine is as good as new after many outages")
    void engine(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> EngineRecovery.run(solution, solution, schedule));
    }

    @Test
    @Check(id = "P37", title = "The agent is as good as new after many outages")
    void agent(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> AgentRecovery.run(solution, schedule));
    }

    @Test
    @Check(id = "P38", title = "The collector is as good as new after many outages")
    void collector(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> CollectorRecovery.run(solution, schedule));
    }
}
