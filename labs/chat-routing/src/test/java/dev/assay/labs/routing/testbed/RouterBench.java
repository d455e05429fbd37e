package dev.assay.labs.routing.testbed;

import dev.assay.exam.Require;
import dev.assay.exam.Returned;
import dev.assay.kit.port.OutcomeUnknown;
import dev.assay.kit.port.PortException;
import dev.assay.kit.port.Unavailable;
import dev.assay.labs.routing.Connection;
import dev.assay.labs.routing.Message;
import dev.assay.labs.routing.Registry;
import dev.assay.labs.routing.Router;
import dev.assay.labs.routing.RoutingSolution;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongUnaryOperator;

/** Runs one router against a registry and servers that the test plays, and checks each of its calls and results. */
public final class RouterBench {
    /** Enough for five timeouts at each of four lookups. */
    private static final long LOOKUP_DEADLINE_MILLIS = 10_000;
    /** Enough for five timeouts at a forward, and five at an unregister. */
    private static final long DEADLINE_PER_SERVER_MILLIS = 2_100;

    /** What has happened to one message. */
    private static final class Route {
        private final Set<String> recipients;
        private final Set<String> reached = new HashSet<>();
        private final Set<Connection> tried = new HashSet<>();
        /** The servers that have or may have delivered it. */
        private final Set<String> servers = new HashSet<>();

        Route(List<String> recipients) {
            this.recipients = new LinkedHashSet<>(recipients);
        }
    }

    /** The calls for messages that are routed at the same time. A lookup does not say which message it is for. */
    private static final class Batch {
        private final Map<Message, Route> routes = new HashMap<>();
        private final Set<Connection> toUnregister = new LinkedHashSet<>();
        private int lookups;
        private int forwards;
        private int unregisters;
        private boolean hasLookupFailed;
        private boolean hasUnregisterFailed;
    }

    private final World world;
    private final Instance machine;
    private final Remote registry;
    private final Remote servers;
    private final Router router;
    private final LongUnaryOperator messageIds;
    private final Map<String, List<Connection>> entries = new HashMap<>();
    private final Set<String> serverNames = new HashSet<>();
    private final Set<Connection> live = new HashSet<>();
    private final Set<Connection> lookedUp = new HashSet<>();
    private final Set<Connection> reportedGone = new HashSet<>();
    private Faults faults = Faults.none();
    private Batch batch = new Batch();
    private long messages;

    /** A router, an empty registry, and no faults. */
    public RouterBench(RoutingSolution solution, Schedule schedule) {
        world = Remote.world(solution, schedule, call -> faults.at(call));
        messageIds = Remote.messageIds(schedule);
        machine = world.instance("router");
        registry = new Remote(world, "registry");
        servers = new Remote(world, "servers");
        router = solution.router(new PlayedRegistry(), this::forward);
    }

    /** Chooses the faults of all calls from now on. */
    public void inject(Faults next) {
        faults = next;
    }

    /** A device connects. Its earlier connection, if it has one, ends and leaves the registry. */
    public void connect(Connection connection) {
        addStale(connection);
        live.add(connection);
    }

    /** Like {@link #connect}, but the server has lost the connection, and the registry still has it. */
    public void addStale(Connection connection) {
        List<Connection> ofUser = entries.computeIfAbsent(connection.user(), _ -> new ArrayList<>());
        for (Connection earlier : List.copyOf(ofUser)) {
            if (earlier.device().equals(connection.device())) {
                ofUser.remove(earlier);
                live.remove(earlier);
            }
        }
        ofUser.add(connection);
        serverNames.add(connection.server());
    }

    /** Routes one message, and checks everything about it. */
    public void checkRoute(List<String> recipients) {
        checkRoutes(List.of(recipients));
    }

    /** Routes a message for each list of recipients, all at the same time, and checks everything about them. */
    public void checkRoutes(List<List<String>> audiences) {
        batch = new Batch();
        int neededLookups = 0;
        for (List<String> recipients : audiences) {
            Message message = new Message(messageIds.applyAsLong(++messages), "hello");
            Route route = new Route(recipients);
            batch.routes.put(message, route);
            neededLookups += Math.ceilDiv(recipients.size(), Registry.MAX_LOOKUP_USERS);
            machine.begin(
                    "route message " + message.id() + " to " + Remote.text(recipients), () -> run(message, route));
        }
        long deadlineMillis = LOOKUP_DEADLINE_MILLIS + DEADLINE_PER_SERVER_MILLIS * serverNames.size();
        if (!world.runUntilPure(machine::isIdle, deadlineMillis)) {
            throw Violation.of(
                    "ends",
                    "route kept retrying, instead of giving up after five attempts.",
                    "route had not ended after " + deadlineMillis + " ms." + world.waiting());
        }
        Require.that(
                "batch",
                batch.hasLookupFailed || batch.lookups <= neededLookups,
                "route made more lookups than it needs.",
                "The router made " + batch.lookups + " lookups, but " + neededLookups + " would do.");
        if (!batch.hasUnregisterFailed) {
            Require.that(
                    "cleanup",
                    batch.toUnregister.isEmpty(),
                    "route did not unregister a connection that its server did not hold.",
                    "These stale entries were not unregistered: " + Remote.text(batch.toUnregister) + ".");
            Require.that(
                    "batch",
                    batch.unregisters <= batch.forwards,
                    "route called unregister more than once for each server.",
                    "The router made " + batch.unregisters + " calls of unregister for " + batch.forwards
                            + " forwards.");
        }
    }

    private String run(Message message, Route route) {
        List<String> result;
        try {
            result = router.route(message, new ArrayList<>(route.recipients));
        } catch (PortException failure) {
            Require.that(
                    "escapes",
                    batch.hasLookupFailed && route.tried.isEmpty(),
                    "An exception escaped from route, although it was not that of a lookup before the first forward.");
            throw failure;
        }
        Set<String> unreached = Remote.distinct("The result of route", String.class, result);
        String answer = "unreached: " + Remote.text(unreached);
        for (String user : route.recipients) {
            checkRecipient(route, user, unreached.remove(user));
        }
        Require.that("unreached", unreached.isEmpty(), "route returned a user who is not a recipient.");
        return answer;
    }

    private void checkRecipient(Route route, String user, boolean isReturned) {
        for (Connection entry : entries.getOrDefault(user, List.of())) {
            if (live.contains(entry) && !route.tried.contains(entry)) {
                throw Violation.of(
                        "every device",
                        "route returned without having tried to forward the message to a connected device.",
                        "route returned, but no forward had included " + Remote.text(entry) + ".");
            }
        }
        if (isReturned == route.reached.contains(user)) {
            throw Violation.of(
                    "unreached",
                    "route must return exactly the recipients for whom no server has confirmed a delivery.",
                    isReturned
                            ? "route returned " + user + ", although a server had confirmed a delivery to that user."
                            : "route did not return " + user + ", although no server had confirmed a delivery.");
        }
    }

    private List<Connection> forward(String server, Message message, List<Connection> given) {
        Set<Connection> targets = Remote.distinct("The argument of forward", Connection.class, given);
        Route route = batch.routes.get(message);
        Require.that("forward", route != null, "The router forwarded a message that it was not routing.");
        if (targets.isEmpty()) {
            return new ArrayList<>();
        }
        targets.forEach(target -> checkTarget(route, server, target));
        if (!route.servers.add(server)) {
            throw Violation.of(
                    "one forward",
                    "route forwarded a message to a server again, although the earlier forward was not refused.",
                    "Message " + message.id() + " was forwarded to " + server + " again, for " + Remote.text(targets)
                            + ". The earlier forward had not thrown Unavailable.");
        }
        route.tried.addAll(targets);
        batch.forwards++;
        List<Connection> gone =
                targets.stream().filter(target -> !live.contains(target)).toList();
        try {
            servers.call(
                    "forward " + server + " message " + message.id() + " to " + Remote.text(targets),
                    () -> "not held: " + Remote.text(gone));
        } catch (Unavailable refused) {
            route.servers.remove(server);
            throw refused;
        } catch (OutcomeUnknown timeout) {
            Situation.UNKNOWN_FORWARD.reached();
            throw timeout;
        }
        targets.stream().filter(live::contains).forEach(target -> route.reached.add(target.user()));
        gone.stream().filter(reportedGone::add).forEach(batch.toUnregister::add);
        return Remote.received(gone);
    }

    private void checkTarget(Route route, String server, Connection target) {
        boolean isRecipient = lookedUp.contains(target) && route.recipients.contains(target.user());
        if (!isRecipient || !target.server().equals(server)) {
            throw Violation.of(
                    "forward",
                    "A forward named a connection of another server, or of a user who is not a recipient.",
                    "A forward to " + server + " named " + Remote.text(target) + ". The recipients are "
                            + Remote.text(route.recipients) + ".");
        }
    }

    private final class PlayedRegistry implements Registry {
        @Override
        public List<Connection> lookup(List<String> given) {
            Set<String> users = Remote.distinct("The argument of lookup", String.class, given);
            Require.that("batch", users.size() <= MAX_LOOKUP_USERS, "route passed more than 500 users to one lookup.");
            batch.lookups += users.isEmpty() ? 0 : 1;
            List<Connection> found = new ArrayList<>();
            users.forEach(user -> found.addAll(entries.getOrDefault(user, List.of())));
            try {
                registry.call("lookup " + Remote.text(users), () -> Remote.text(found));
            } catch (PortException failure) {
                batch.hasLookupFailed = true;
                throw failure;
            }
            lookedUp.addAll(found);
            // The order is unspecified, so it must not be that of the argument.
            return Remote.received(found.reversed());
        }

        @Override
        public void unregister(List<Connection> given) {
            List<Connection> stale = Returned.list("The argument of unregister", Connection.class, given);
            for (Connection connection : stale) {
                if (!reportedGone.contains(connection)) {
                    throw wrongUnregister(stale, connection);
                }
                batch.toUnregister.remove(connection);
            }
            batch.unregisters += stale.isEmpty() ? 0 : 1;
            try {
                registry.run(
                        "unregister " + Remote.text(stale),
                        () -> stale.forEach(entry -> entries.get(entry.user()).remove(entry)));
            } catch (PortException failure) {
                Situation.FAILED_CLEANUP.reached();
                batch.hasUnregisterFailed = true;
                throw failure;
            }
        }

        /** Makes the call first, so that the trace shows it with its line. */
        private Violation wrongUnregister(List<Connection> given, Connection live) {
            String outcome = "";
            try {
                registry.run("unregister " + Remote.text(given), () -> {});
            } catch (PortException failure) {
                outcome = " The call is wrong although it failed.";
            }
            return Violation.of(
                            "live entry",
                            "route unregistered a connection that no server had reported as gone.",
                            "route unregistered " + Remote.text(live) + ", which no forward had returned." + outcome)
                    .about(live.server());
        }

        @Override
        public void register(Connection connection) {
            registry.run("register", () -> {});
            throw Remote.wrongRole("A router called register, which only chat servers may call.");
        }

        @Override
        public void heartbeat(String server) {
            registry.run("heartbeat", () -> {});
            throw Remote.wrongRole("A router called heartbeat, which only chat servers may call.");
        }
    }
}
