package dev.assay.labs.routing.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.routing.Connection;
import dev.assay.labs.routing.Registry;
import dev.assay.labs.routing.RoutingSolution;
import dev.assay.labs.routing.testbed.ChatSystem;
import dev.assay.labs.routing.testbed.DeviceBench;
import dev.assay.labs.routing.testbed.RegistryBench;
import dev.assay.labs.routing.testbed.Remote;
import dev.assay.labs.routing.testbed.RouterBench;
import dev.assay.labs.routing.testbed.ServerBench;
import dev.assay.labs.routing.testbed.Storm;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An example of each rule. The benches in the package {@code testbed} check every call and result. */
@Part(id = "P", title = "Public tests")
final class RoutingTest {
    private static final List<String> ANN = List.of("ann");
    private static final List<String> GROUP = List.of("ann", "bob", "cy", "dee");
    private static final Connection PHONE = new Connection("ann", "phone", 1, "s1");
    private static final Connection LAPTOP = new Connection("ann", "laptop", 1, "s1");

    @Test
    @Check(id = "P1", title = "Each device of a user has an entry")
    void entries(RoutingSolution solution) {
        RegistryBench registry = new RegistryBench(solution);
        registry.register(PHONE);
        registry.register(LAPTOP);
        registry.register(new Connection("bob", "phone", 1, "s2"));
        registry.checkLookup(GROUP);
        registry.unregister(List.of(PHONE, new Connection("cy", "phone", 1, "s1")));
        registry.checkLookup(GROUP);
    }

    @Test
    @Check(id = "P2", title = "Late calls about an old connection leave the new one alone")
    void lateCalls(RoutingSolution solution) {
        RegistryBench registry = new RegistryBench(solution);
        registry.register(PHONE);
        registry.register(new Connection("ann", "phone", 2, "s2"));
        registry.checkLookup(ANN);
        registry.unregister(List.of(PHONE));
        registry.checkLookup(ANN);
        registry.register(PHONE);
        registry.checkLookup(ANN);
        registry.register(new Connection("ann", "phone", 3, "s2"));
        registry.unregister(List.of(new Connection("ann", "phone", 2, "s2")));
        registry.checkLookup(ANN);
    }

    @Test
    @Check(id = "P3", title = "A silent server's entries are hidden until its next heartbeat")
    void leases(RoutingSolution solution) {
        RegistryBench registry = new RegistryBench(solution);
        registry.register(PHONE);
        registry.advance(Registry.LEASE_MILLIS - 1);
        registry.checkLookup(ANN);
        registry.advance(1);
        registry.checkLookup(ANN);
        registry.heartbeat("s1");
        registry.checkLookup(ANN);
    }

    @Test
    @Check(id = "P4", title = "A server delivers to the connections that it holds, and returns the others")
    void delivery(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ServerBench server = new ServerBench(solution, schedule);
            Connection bob = ServerBench.connection("bob", "phone", 1);
            server.open(List.of(PHONE, LAPTOP, bob));
            server.checkDelivery(List.of(PHONE, bob, ServerBench.connection("cy", "phone", 1)));
            server.beginClose(PHONE);
            server.checkDelivery(List.of(PHONE, LAPTOP));
            server.await();
            if (schedule.includes("two more messages")) {
                server.checkDelivery(List.of(bob));
                server.checkDelivery(List.of(bob));
            }
        });
    }

    @Test
    @Check(id = "P5", title = "A message arrives before the registry's reply")
    void earlyMessage(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ServerBench server = new ServerBench(solution, schedule);
            server.beginOpen(PHONE);
            server.checkDelivery(List.of(PHONE));
            server.await();
        });
    }

    @Test
    @Check(id = "P6", title = "A connection that cannot be registered is not held")
    void failedRegister(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> Explorer.everyCase(schedule, Remote.FAULTS, fault -> {
            ServerBench server = new ServerBench(solution, schedule);
            server.inject(Remote.failing("register", fault));
            server.open(List.of(PHONE));
            server.checkDelivery(List.of(PHONE));
        }));
    }

    @Test
    @Check(id = "P7", title = "A device's old connection closes after its new one has opened")
    void oldConnectionCloses(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ServerBench server = new ServerBench(solution, schedule);
            Connection newer = ServerBench.connection("ann", "phone", 2);
            server.open(List.of(PHONE, newer));
            server.close(List.of(PHONE));
            server.checkDelivery(List.of(PHONE));
            server.checkDelivery(List.of(newer));
        });
    }

    @Test
    @Check(id = "P8", title = "A server keeps its lease with few calls")
    void heartbeats(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ServerBench server = new ServerBench(solution, schedule);
            int calls = server.callsBeyondTicks(() -> {
                server.open(List.of(PHONE, LAPTOP, ServerBench.connection("bob", "phone", 1)));
                server.close(List.of(PHONE));
            });
            Require.that(
                    "calls",
                    calls <= 4,
                    "opened and closed must each call the registry once.",
                    "Opening three connections and closing one took " + calls + " calls instead of 4.");
            server.checkIdleCost();
            server.inject(Remote.failing("heartbeat", new Fault.Refused()));
            server.runFor(30_000);
        });
    }

    /** Ann has a device on each server, bob is on s1, cy is on s2, and dee is offline. */
    private static RouterBench group(RoutingSolution solution, Schedule schedule) {
        RouterBench router = new RouterBench(solution, schedule);
        router.connect(PHONE);
        router.connect(new Connection("ann", "laptop", 1, "s2"));
        router.connect(new Connection("bob", "phone", 1, "s1"));
        router.connect(new Connection("cy", "phone", 1, "s2"));
        return router;
    }

    @Test
    @Check(id = "P9", title = "A message to a group takes one lookup, and one forward for each server")
    void oneForward(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RouterBench router = group(solution, schedule);
            router.checkRoute(GROUP);
            router.connect(new Connection("bob", "phone", 2, "s2"));
            router.checkRoutes(List.of(GROUP, ANN));
        });
    }

    @Test
    @Check(id = "P10", title = "Stale entries are unregistered")
    void staleEntries(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RouterBench router = group(solution, schedule);
            router.addStale(new Connection("ann", "tablet", 1, "s1"));
            router.addStale(new Connection("dee", "phone", 1, "s2"));
            router.checkRoute(GROUP);
        });
    }

    @Test
    @Check(id = "P11", title = "A forward fails")
    void failedForward(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> Explorer.everyCase(schedule, Remote.FAULTS, fault -> {
            RouterBench router = group(solution, schedule);
            router.inject(Remote.failing("forward s1", fault));
            router.checkRoute(GROUP);
            router.inject(Faults.none());
            router.checkRoute(GROUP);
        }));
    }

    @Test
    @Check(id = "P12", title = "A call to the registry fails")
    void failedRegistry(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> Explorer.everyCase(schedule, List.of("lookup", "unregister"), operation -> {
            RouterBench router = group(solution, schedule);
            router.addStale(new Connection("dee", "phone", 1, "s2"));
            router.inject(Remote.failing(operation, new Fault.LostRequest()));
            router.checkRoute(GROUP);
        }));
    }

    @Test
    @Check(id = "P13", title = "A group needs two lookups")
    void twoLookups(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RouterBench router = new RouterBench(solution, schedule);
            List<String> users = IntStream.rangeClosed(0, Registry.MAX_LOOKUP_USERS)
                    .mapToObj(number -> "u" + number)
                    .toList();
            users.forEach(user -> router.connect(new Connection(user, "phone", 1, "s1")));
            router.checkRoute(users);
        });
    }

    @Test
    @Check(id = "P14", title = "A device dials until it is connected, with a new epoch each time")
    void persistence(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            DeviceBench device = new DeviceBench(solution, schedule, 0);
            device.connect(0, DeviceBench.Failure.BOTH, DeviceBench.STABLE_MILLIS);
            device.connect(3_600_000, DeviceBench.Failure.BOTH, DeviceBench.STABLE_MILLIS);
        });
    }

    @Test
    @Check(id = "P15", title = "A thousand devices do not all come back at once")
    void storm(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new Storm(solution, schedule).checkFirstAttempts());
    }

    @Test
    @Check(id = "P16", title = "In a long outage, retries are rare and spread out")
    void longOutage(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            new Storm(solution, schedule).checkRate(DeviceBench.Failure.BOTH);
            new Storm(solution, schedule).checkRetries(DeviceBench.Failure.BOTH);
        });
    }

    @Test
    @Check(id = "P17", title = "After a stable connection, the pauses are short again")
    void reset(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            DeviceBench device = new DeviceBench(solution, schedule, 0);
            for (int outage = 0; outage < 50; outage++) {
                device.connect(120_000, DeviceBench.Failure.BOTH, DeviceBench.STABLE_MILLIS);
            }
        });
    }

    @Test
    @Check(id = "P18", title = "After a server crashes, its phones are reachable again")
    void crash(RoutingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ChatSystem system = new ChatSystem(solution, schedule, Faults.none(), GROUP);
            system.runFor(5_000);
            system.crash("s1", 5_000);
            system.send();
            system.checkEveryoneIsReachable();
        });
    }
}
