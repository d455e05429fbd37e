package dev.assay.labs.routing.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.routing.RoutingSolution;
import dev.assay.labs.routing.testbed.ChatSystem;
import dev.assay.labs.routing.testbed.DeviceBench;
import dev.assay.labs.routing.testbed.Remote;
import dev.assay.labs.routing.testbed.Storm;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.service.FaultSwarm;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Devices in outages of any length, alone and with all other components. */
@Part(id = Part.STRESS, title = "Stress")
final class DeviceStress {
    private static final List<DeviceBench.Failure> FAILURES = List.of(DeviceBench.Failure.values());
    private static final long DAY_MILLIS = 86_400_000;

    @Test
    @Check(id = "X11", title = "A device reconnects after outages of up to a day", schedules = 6)
    void outages(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("outages");
            DeviceBench device = new DeviceBench(solution, schedule, 0);
            device.connect(Draw.scaled(random, 0, DAY_MILLIS), Draw.from(random, FAILURES), DeviceBench.STABLE_MILLIS);
            for (int outage = 0; outage < schedule.size("outages", 150); outage++) {
                long connectedMillis = Draw.scaled(random, 0, 100 * DAY_MILLIS);
                device.connect(Draw.scaled(random, 0, 300_000), Draw.from(random, FAILURES), connectedMillis);
            }
        });
    }

    @Test
    @Check(id = "X12", title = "The same thousand devices go through several storms")
    void storms(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Storm storm = new Storm(solution, schedule);
            for (DeviceBench.Failure failure : FAILURES) {
                storm.checkFirstAttempts();
                storm.checkRate(failure);
                storm.checkRetries(failure);
            }
        });
    }

    @Test
    @Check(id = "X15", title = "Retries stay rare during an outage of a day")
    void longOutages(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> Storm.checkLongOutages(solution, schedule));
    }

    @Test
    @Check(id = "X13", title = "Phones move and servers crash while calls fail", schedules = 12)
    void system(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("events");
            FaultSwarm faults = new FaultSwarm(schedule);
            List.of("registry", "servers", "balancer").forEach(port -> faults.on(port, 400, Remote.FAULTS));
            List<String> users = List.of("ann", "bob", "cy", "dee");
            ChatSystem system = new ChatSystem(solution, schedule, faults, users);
            faults.start();
            for (int step = 0; step < schedule.size("steps", 40); step++) {
                String user = Draw.from(random, users);
                if (random.chance(100)) {
                    system.crash(Draw.from(random, ChatSystem.SERVERS), Draw.oneOf(random, 100L, 3_000L, 12_000L));
                } else if (random.chance(400) && system.isConnected(user)) {
                    system.move(user);
                } else {
                    system.send();
                }
                system.runFor(Draw.oneOf(random, 5L, 300L, 2_000L));
            }
            system.runFor(faults.stop());
            system.checkEveryoneIsReachable();
        });
    }
}
