package dev.assay.labs.routing.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.routing.Connection;
import dev.assay.labs.routing.RoutingSolution;
import dev.assay.labs.routing.testbed.Remote;
import dev.assay.labs.routing.testbed.RouterBench;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Explorer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One router, with a registry and servers that the test plays. */
@Part(id = "C", title = "The router")
final class Forwards {
    private static final List<String> USERS = List.of("ann", "bob", "cy", "dee", "eve");

    /** Each of three servers has two connections. Eve is offline. */
    private static RouterBench group(RoutingSolution solution, Schedule schedule) {
        RouterBench router = new RouterBench(solution, schedule);
        for (int at = 0; at < 6; at++) {
            router.connect(new Connection(USERS.get(at % 4), "d" + at, 1, "s" + at % 3));
        }
        return router;
    }

    private static RouterBench withStaleEntries(RoutingSolution solution, Schedule schedule) {
        RouterBench router = group(solution, schedule);
        for (int at = 0; at < 10; at++) {
            router.addStale(new Connection(USERS.get(at % 5), "old" + at, 1, "s" + at % 4));
        }
        return router;
    }

    @Test
    @Check(id = "C1", title = "Each message takes one lookup, and one forward for each server", points = 6)
    void fanOut(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RouterBench router = group(solution, schedule);
            router.checkRoute(USERS);
            router.checkRoute(List.of());
            router.checkRoute(List.of("eve"));
            router.connect(new Connection("eve", "phone", 1, "s1"));
            router.connect(new Connection("ann", "d0", 2, "s2"));
            router.checkRoute(USERS);
            router.checkRoutes(List.of(USERS, List.of("bob", "fay"), List.of("gus", "eve", "ann")));
        });
    }

    @Test
    @Check(id = "C2", title = "Stale entries are unregistered, and do not count as deliveries", points = 5)
    void staleEntries(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> withStaleEntries(solution, schedule).checkRoute(USERS));
    }

    @Test
    @Check(id = "C3", title = "A failed forward causes no duplicate, and affects no other server", points = 6)
    void failedForward(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> Explorer.everyCase(schedule, Remote.FAULTS, fault -> {
            RouterBench router = group(solution, schedule);
            for (String server : List.of("s0", "s1", "s2")) {
                router.inject(Remote.failing("forward " + server, fault));
                router.checkRoute(USERS);
            }
        }));
    }

    @Test
    @Check(id = "C4", title = "Any call can fail, however often", points = 6)
    @AlsoRuns(stress = "RouterStress#faults", schedules = 25)
    @AlsoRuns(stress = "RouterStress#outages", schedules = 2)
    void failedRegistry(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> Explorer.everyCase(schedule, Remote.FAULTS, fault -> {
            RouterBench router = withStaleEntries(solution, schedule);
            for (String operation : List.of("lookup", "unregister")) {
                router.inject(Remote.failing(operation, fault));
                router.checkRoute(USERS);
            }
        }));
    }

    @Test
    @Check(id = "C5", title = "A message reaches the largest group", points = 5, schedules = 0)
    @AlsoRuns(stress = "RouterStress#fullSize", schedules = 1)
    @AlsoRuns(stress = "RouterStress#eachCall", schedules = 1)
    void fullSize() {}
}
