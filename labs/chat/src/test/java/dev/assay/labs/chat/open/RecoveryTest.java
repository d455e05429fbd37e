package dev.assay.labs.chat.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.chat.ChatSolution;
import dev.assay.labs.chat.testbed.DeviceRecovery;
import dev.assay.labs.chat.testbed.FanOutRecovery;
import dev.assay.labs.chat.testbed.ServerRecovery;
import org.junit.jupiter.api.Test;

/** Servers and devices must serve new work normally once their faults have passed. */
@Part(id = "P", title = "Public tests")
final class RecoveryTest {
    @Test
    @Check(id = "P33", title = "Fan-out is as good as new after many outages")
    void fanOut(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> FanOutRecovery.run(solution, schedule));
    }

    @Test
    @Check(id = "P34", title = "A server is as good as new after many outages")
    void server(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> ServerRecovery.run(solution, schedule));
    }

    @Test
    @Check(id = "P35", title = "A device is as good as new after many outages")
    void device(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> DeviceRecovery.run(solution, schedule));
    }
}
