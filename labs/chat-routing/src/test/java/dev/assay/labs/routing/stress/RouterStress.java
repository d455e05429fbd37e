package dev.assay.labs.routing.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.routing.Connection;
import dev.assay.labs.routing.Registry;
import dev.assay.labs.routing.RoutingSolution;
import dev.assay.labs.routing.testbed.Remote;
import dev.assay.labs.routing.testbed.RouterBench;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A router under random messages and faults, and at its full size. */
@Part(id = Part.STRESS, title = "Stress")
final class RouterStress {
    @Test
    @Check(id = "X8", title = "Messages overlap while devices move and calls fail", schedules = 30)
    void faults(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("messages");
            RouterBench router = new RouterBench(solution, schedule);
            router.inject(Faults.sometimes(schedule, Draw.oneOf(random, 0, 150, 500), Remote.FAULTS));
            List<String> users = random.chance(200) ? Names.SIMILAR : List.of("ann", "bob", "cy", "dee");
            for (int epoch = 0; epoch < schedule.size("rounds", 25); epoch++) {
                Connection connection = new Connection(
                        Draw.from(random, users), "d" + random.nextInt(3), epoch, "s" + random.nextInt(3));
                if (random.chance(300)) {
                    router.addStale(connection);
                } else {
                    router.connect(connection);
                }
                router.checkRoutes(IntStream.rangeClosed(0, random.nextInt(3))
                        .mapToObj(_ -> users.stream()
                                .filter(_ -> random.missesChance(300))
                                .toList())
                        .toList());
            }
        });
    }

    @Test
    @Check(id = "X9", title = "A message reaches 2,000 users with 10,000 devices on 100 servers")
    void fullSize(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.fixedStream("connections");
            RouterBench router = new RouterBench(solution, schedule);
            List<String> users = Names.numbered("u", 0, 2_000);
            for (String user : users) {
                int stalePermille = Draw.oneOf(random, 0, 0, 300, 1_000);
                for (String device : Names.numbered("d", 0, 5)) {
                    // Each user has a device on s0, so that one forward fills a whole server.
                    String server = "s" + (device.equals("d0") ? 0 : 1 + random.nextInt(99));
                    Connection connection =
                            new Connection(user, device, Draw.scaled(random, 0, Long.MAX_VALUE), server);
                    if (random.chance(stalePermille)) {
                        router.addStale(connection);
                    } else {
                        router.connect(connection);
                    }
                }
            }
            router.checkRoute(Draw.shuffled(random, users));
            List<String> some = users.subList(0, 501 + random.nextInt(499));
            router.inject(Faults.sometimes(schedule, 200, Remote.FAULTS));
            router.checkRoute(some);
            router.inject(Faults.streak(call -> call.port().equals("registry"), at -> at > 0, new Fault.Refused()));
            router.checkRoute(some);
        });
    }

    @Test
    @Check(id = "X14", title = "Each call for a group of four lookups fails once")
    void eachCall(RoutingSolution solution, Schedules schedules) {
        List<String> users = Names.numbered("u", 0, 3 * Registry.MAX_LOOKUP_USERS + 1);
        // Four lookups, and a forward and an unregister for each of two servers.
        List<Faults> cases = IntStream.range(0, 8)
                .boxed()
                .flatMap(call -> Remote.FAULTS.stream().map(fault -> Faults.at(Map.of(call, fault))))
                .toList();
        schedules.forEach(schedule -> Explorer.everyCase(schedule, cases, faults -> {
            RouterBench router = new RouterBench(solution, schedule);
            for (int at = 0; at < users.size(); at += 50) {
                router.connect(new Connection(users.get(at), "phone", 1, "s" + at / 50 % 2));
                router.addStale(new Connection(users.get(at), "laptop", 1, "s" + at / 100 % 2));
            }
            router.inject(faults);
            router.checkRoute(users);
        }));
    }

    @Test
    @Check(id = "X10", title = "A router still tries a server after many failures", schedules = 4)
    void outages(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("outages");
            RouterBench router = new RouterBench(solution, schedule);
            List<String> users = List.of("ann", "bob");
            router.connect(new Connection("ann", "phone", 1, "s1"));
            router.connect(new Connection("bob", "phone", 1, "s2"));
            long epoch = 0;
            for (String operation : List.of("forward s1", "lookup", "unregister")) {
                router.inject(Remote.failing(operation, Draw.from(random, Remote.FAULTS)));
                for (int message = 0; message < schedule.size("messages", 120); message++) {
                    router.addStale(new Connection("bob", "laptop", ++epoch, "s2"));
                    router.checkRoute(users);
                }
                router.inject(Faults.none());
                router.addStale(new Connection("bob", "laptop", ++epoch, "s2"));
                router.checkRoute(users);
            }
        });
    }
}
