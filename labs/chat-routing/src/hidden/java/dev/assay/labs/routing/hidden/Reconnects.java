package dev.assay.labs.routing.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.routing.RoutingSolution;
import dev.assay.labs.routing.testbed.DeviceBench;
import dev.assay.labs.routing.testbed.Storm;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Devices that reconnect, with a dialer that the test plays. */
@Part(id = "D", title = "The reconnect storm")
final class Reconnects {
    private static final List<DeviceBench.Failure> FAILURES = List.of(DeviceBench.Failure.values());

    @Test
    @Check(id = "D1", title = "A device outlasts a long outage, with a new epoch for each attempt", points = 5)
    void persistence(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (DeviceBench.Failure failure : FAILURES) {
                DeviceBench device = new DeviceBench(solution, schedule, FAILURES.indexOf(failure));
                device.connect(0, failure, DeviceBench.STABLE_MILLIS);
                device.connect(86_400_000, failure, DeviceBench.STABLE_MILLIS);
            }
        });
    }

    @Test
    @Check(id = "D2", title = "First attempts are spread out, after every crash", points = 4)
    void firstAttempts(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Storm storm = new Storm(solution, schedule);
            storm.checkFirstAttempts();
            storm.checkFirstAttempts();
        });
    }

    @Test
    @Check(id = "D3", title = "Retries become rare, and do not come in waves", points = 6)
    @AlsoRuns(stress = "DeviceStress#longOutages", schedules = 1)
    void retries(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Storm storm = new Storm(solution, schedule);
            for (DeviceBench.Failure failure : List.of(DeviceBench.Failure.REFUSED, DeviceBench.Failure.TIMEOUT)) {
                storm.checkRate(failure);
                storm.checkRetries(failure);
            }
        });
    }

    @Test
    @Check(id = "D4", title = "A stable connection resets the backoff", points = 5, schedules = 0)
    @AlsoRuns(stress = "DeviceStress#outages", schedules = 6)
    void reset() {}
}
