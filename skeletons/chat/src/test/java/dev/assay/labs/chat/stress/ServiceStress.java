package dev.assay.labs.chat.stress;

import dev.assay.exam.Check;
import dev.assay.exam.GradedIn;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.chat.ChatConfig;
import dev.assay.labs.chat.ChatSolution;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Your servers without devices. */
@Part(id = Part.STRESS, title = "Stress")
final class ServiceStress {
    @Test
    @Check(
            id = "X1",
            title = "Random requests, valid and invalid, one at a time, racing, and with faults",
            schedules = 8)
    @GradedIn(part = "A")
    @GradedIn(part = "D", rules = "I6", others = true)
    void requests(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream swarm = schedule.stream("swarm");
            boolean isCrowded = swarm.chance(30);
            long offlineMillis = swarm.nextLong(40_000, 90_000);
            ChatConfig config = new ChatConfig(
                    isCrowded ? 102 + swarm.nextInt(30) : Draw.from(swarm, List.of(2, 3, 100)),
                    Draw.from(swarm, List.of(2, 3, 5, 50)),
                    offlineMillis / 2,
                    offlineMillis,
                    Draw.from(swarm, List.of(60, 1_000, 5_000)));
            ServiceDriver driver = new ServiceDriver(solution, config, schedule);
            int racePermille = swarm.chance(500) ? 300 : 0;
            int faultPermille = swarm.chance(250) ? 200 : 0;
            for (int step = 0; step < 80; step++) {
                RandomStream random = schedule.stream("step", step);
                if (schedule.choose(8, "step", step) == 0) {
                    continue;
                }
                if (random.chance(racePermille)) {
                    driver.race(random);
                } else if (random.chance(faultPermille)) {
                    driver.stepWithFault(random);
                } else if (random.chance(15)) {
                    driver.outage(random);
                } else {
                    driver.step(random);
                }
            }
            driver.finish();
            if (isCrowded) {
                driver.crowd(swarm);
            }
        });
    }
}
