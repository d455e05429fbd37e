package dev.assay.labs.routing.testbed;

import dev.assay.exam.Footprint;
import dev.assay.labs.routing.Connection;
import dev.assay.labs.routing.Registry;
import dev.assay.labs.routing.RoutingSolution;
import dev.assay.simulator.Rebuilt;
import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Calls a registry directly, on a clock that the test moves, and checks each lookup against the calls so far. */
public final class RegistryBench {
    private static final int SHOWN_CALLS = 8;

    private record Call(long atMillis, boolean isRegister, Connection connection) {
        String text() {
            return "\n  at " + atMillis + " ms: " + (isRegister ? "register " : "unregister ")
                    + Remote.text(connection);
        }
    }

    private final RegistryClock clock = new RegistryClock(() -> this.nowMillis);
    private final Registry registry;
    private final Map<String, List<Call>> callsByUser = new HashMap<>();
    private final Map<String, Long> renewedAtMillis = new HashMap<>();
    private long nowMillis;

    /** An empty registry, at time 0. */
    public RegistryBench(RoutingSolution solution) {
        registry = clock.get(() -> solution.registry(clock));
    }

    /** Moves the clock forward. */
    public void advance(long millis) {
        nowMillis += millis;
    }

    /** Registers a connection, and returns it. */
    public Connection register(Connection connection) {
        Situation.LATE_REGISTER.reachedIf(isOutdated(connection));
        remember(true, connection);
        renewedAtMillis.put(connection.server(), nowMillis);
        clock.run(() -> registry.register(Rebuilt.of(connection)));
        return connection;
    }

    /** Unregisters connections with one call. */
    public void unregister(List<Connection> connections) {
        for (Connection connection : connections) {
            Situation.LATE_UNREGISTER.reachedIf(isOutdated(connection));
            remember(false, connection);
        }
        clock.run(() -> registry.unregister(Remote.received(connections)));
    }

    /** Sends a server's heartbeat. */
    public void heartbeat(String server) {
        renewedAtMillis.put(server, nowMillis);
        clock.run(() -> registry.heartbeat(Rebuilt.of(server)));
    }

    /** Looks up different users, and fails unless the result is what the contract demands. */
    public void checkLookup(List<String> users) {
        Set<Connection> found = Remote.distinct(
                "The result of lookup", Connection.class, clock.get(() -> registry.lookup(Remote.received(users))));
        for (String user : users) {
            for (Connection entry : entries(user)) {
                boolean isFound = found.remove(entry);
                boolean hasLease = nowMillis - renewedAtMillis.get(entry.server()) < Registry.LEASE_MILLIS;
                if (isFound && !hasLease) {
                    throw Violation.of(
                            "lease",
                            "lookup returned an entry of a server whose lease had expired.",
                            explain("returned", entry));
                }
                if (!isFound && hasLease) {
                    throw Violation.of(
                            "entry",
                            "lookup left out a device's entry, although its server had a lease.",
                            explain("left out", entry));
                }
            }
        }
        if (!found.isEmpty()) {
            throw Violation.of(
                    "entry",
                    "lookup returned a connection that is not an entry of the given users.",
                    explain("wrongly returned", found.iterator().next()));
        }
    }

    /** The size of the registry's memory; 0 under plain JUnit. */
    public long slots() {
        return Footprint.slots(registry).orElse(0);
    }

    private void remember(boolean isRegister, Connection connection) {
        callsByUser
                .computeIfAbsent(connection.user(), _ -> new ArrayList<>())
                .add(new Call(nowMillis, isRegister, connection));
    }

    private boolean isOutdated(Connection connection) {
        return entries(connection.user()).stream()
                .anyMatch(entry -> entry.device().equals(connection.device()) && entry.epoch() > connection.epoch());
    }

    /** Replays the calls about a user. */
    private List<Connection> entries(String user) {
        List<Connection> entries = new ArrayList<>();
        for (Call call : callsByUser.getOrDefault(user, List.of())) {
            Connection given = call.connection();
            if (call.isRegister()) {
                entries.removeIf(entry -> entry.device().equals(given.device()) && entry.epoch() < given.epoch());
                if (entries.stream().noneMatch(entry -> entry.device().equals(given.device()))) {
                    entries.add(given);
                }
            } else {
                entries.remove(given);
            }
        }
        return entries;
    }

    private String explain(String verb, Connection connection) {
        List<Call> calls = callsByUser.getOrDefault(connection.user(), List.of());
        Long renewed = renewedAtMillis.get(connection.server());
        return "At " + nowMillis + " ms, lookup " + verb + " " + Remote.text(connection) + ". That server's lease was "
                + (renewed == null ? "never renewed" : "last renewed at " + renewed + " ms")
                + ". The latest calls about this user:"
                + calls.stream()
                        .skip(Math.max(0, calls.size() - SHOWN_CALLS))
                        .map(Call::text)
                        .collect(Collectors.joining());
    }
}
