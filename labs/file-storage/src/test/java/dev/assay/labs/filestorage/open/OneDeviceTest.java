package dev.assay.labs.filestorage.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.filestorage.FileStorageSolution;
import dev.assay.labs.filestorage.testbed.Household;
import dev.assay.labs.filestorage.testbed.Office;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The test for the first task of step D. With one device, there is nothing to download. */
@Part(id = "P", title = "Public tests")
final class OneDeviceTest {
    @Test
    @Check(id = "P29", title = "One device commits new files, an edit and a deletion")
    void uploads(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            World world = new World(Office.setup(solution, schedule));
            Household home = new Household(solution, solution, world, schedule, 1, Latency.millis(1, 2));
            home.save(0, "a.txt");
            home.save(0, "b.txt");
            home.syncAll(3);
            home.requireConverged();
            home.save(0, "a.txt");
            home.remove(0, "b.txt");
            home.syncAll(3);
            home.requireConverged();
            Require.equal(
                    "J3",
                    "After a.txt was edited and b.txt was deleted, the set of the service's files",
                    Set.of("a.txt"),
                    home.cloud().tree().keySet());
        });
    }
}
