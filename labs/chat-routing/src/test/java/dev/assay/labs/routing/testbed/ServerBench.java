package dev.assay.labs.routing.testbed;

import dev.assay.exam.Footprint;
import dev.assay.exam.Require;
import dev.assay.exam.Returned;
import dev.assay.kit.port.PortException;
import dev.assay.labs.routing.ChatServer;
import dev.assay.labs.routing.Connection;
import dev.assay.labs.routing.Message;
import dev.assay.labs.routing.Registry;
import dev.assay.labs.routing.RoutingSolution;
import dev.assay.simulator.Rebuilt;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.Server;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongUnaryOperator;

/** Runs one chat server against a registry that only watches its calls, and checks what it does with each connection. */
public final class ServerBench {
    /** The server's name. */
    public static final String NAME = "s1";

    private static final long TICK_MILLIS = 2_000;
    private static final long MAX_SILENCE_MILLIS = 5_000;
    private static final long DEADLINE_MILLIS = 10_000;

    private enum State {
        OPENING,
        OPEN,
        CLOSED
    }

    /** What the test knows about one connection. */
    private static final class Watched {
        private State state = State.OPENING;
        private boolean isAnnounced;
        private boolean isConfirmed;
        private boolean isUnregistered;
        /** Whether the server has denied holding it since it called register. Only giving up makes that right. */
        private boolean isDenied;
    }

    /** Counts the ticks of the student's server. */
    private final class TickCounter implements dev.assay.kit.port.Service {
        @Override
        public void start() {
            chat.start();
        }

        @Override
        public void tick() {
            ticks++;
            chat.tick();
        }
    }

    private final World world;
    private final Remote remote;
    private final LongUnaryOperator messageIds;
    private final Server<TickCounter> process;
    private final Map<Connection, Watched> connections = new LinkedHashMap<>();
    private final Map<List<String>, Long> newestEpochs = new HashMap<>();
    private final List<Request<?>> running = new ArrayList<>();
    private final List<Connection> sent = new ArrayList<>();
    private ChatServer chat;
    private Faults faults = Faults.none();
    /** The message of the running call of deliver; null between such calls. */
    private Message delivering;

    private long messages;
    private long renewedAtMillis;
    private int ticks;
    private int calls;
    private int failedCalls;

    /** A server that has started, without connections or faults. */
    public ServerBench(RoutingSolution solution, Schedule schedule) {
        world = Remote.world(solution, schedule, call -> faults.at(call));
        remote = new Remote(world, "registry");
        messageIds = Remote.messageIds(schedule);
        process = new Server<>(world, NAME, 0, _ -> {
            chat = solution.server(NAME, new WatchingRegistry());
            return new TickCounter();
        });
        world.show(NAME, () -> chat);
        process.tickEvery(TICK_MILLIS).boot();
        Require.that("ends", world.runUntil(process::isUp, DEADLINE_MILLIS), "The server did not start.");
    }

    /** A connection to this server. */
    public static Connection connection(String user, String device, long epoch) {
        return new Connection(user, device, epoch, NAME);
    }

    /** Chooses the faults of all calls from now on. */
    public void inject(Faults next) {
        faults = next;
    }

    /** Whether {@code opened} has returned for the connection, and {@code closed} has not been called. */
    public boolean isOpen(Connection connection) {
        return connections.containsKey(connection) && connections.get(connection).state == State.OPEN;
    }

    /** Opens connections one after the other, and waits for the end. */
    public void open(List<Connection> opening) {
        for (Connection connection : opening) {
            beginOpen(connection);
            await();
        }
    }

    /** Closes open connections one after the other, and waits for the end. */
    public void close(List<Connection> closing) {
        for (Connection connection : closing) {
            beginClose(connection);
            await();
        }
    }

    /** Calls {@code opened}, and lets it run until it first waits. */
    public void beginOpen(Connection connection) {
        Watched watched = new Watched();
        connections.put(connection, watched);
        newestEpochs.merge(deviceOf(connection), connection.epoch(), Math::max);
        begin("opened " + Remote.text(connection), () -> {
            int failedBefore = failedCalls;
            try {
                chat.opened(Rebuilt.of(connection), message -> send(connection, message));
            } catch (PortException failure) {
                watched.state = State.CLOSED;
                Require.that("register", failedCalls > failedBefore, "opened gave up although no call had failed.");
                throw failure;
            }
            watched.state = State.OPEN;
            if (!isSuperseded(connection)) {
                Require.that(
                        "register",
                        watched.isConfirmed,
                        "opened returned although the registry had not confirmed the connection.");
                requireHeld(connection, !watched.isDenied);
            }
        });
    }

    /** Calls {@code closed} for an open connection, and lets it run until it first waits. */
    public void beginClose(Connection connection) {
        Watched watched = connections.get(connection);
        Situation.OLD_CONNECTION_CLOSES.reachedIf(isSuperseded(connection));
        begin("closed " + Remote.text(connection), () -> {
            watched.state = State.CLOSED;
            chat.closed(Rebuilt.of(connection));
            Require.that(
                    "unregister",
                    watched.isUnregistered || isSuperseded(connection),
                    "closed returned without having tried to unregister the connection.");
        });
    }

    /** Delivers a new message to different connections now, and checks the sockets and the result. */
    public void checkDelivery(List<Connection> targets) {
        Message message = new Message(messageIds.applyAsLong(++messages), "hello");
        begin("deliver to " + Remote.text(targets), () -> {
            sent.clear();
            delivering = message;
            List<Connection> result = chat.deliver(message, Remote.received(targets));
            delivering = null;
            Set<Connection> gone = Remote.distinct("The result of deliver", Connection.class, result);
            Set<Connection> reached = new HashSet<>(sent);
            Require.that("deliver", reached.size() == sent.size(), "deliver sent a message twice to one socket.");
            targets.forEach(target -> checkTarget(target, reached.remove(target), gone.remove(target)));
            Require.that(
                    "deliver",
                    reached.isEmpty() && gone.isEmpty(),
                    "deliver used or returned a connection that it was not given.",
                    "deliver was given " + Remote.text(targets) + ". It also sent to " + Remote.text(reached)
                            + ", and also returned " + Remote.text(gone) + ".");
        });
    }

    /** Lets time pass, and checks that the server has kept its lease. */
    public void runFor(long millis) {
        world.runFor(millis);
        checkSilence();
    }

    /** Waits until all calls of the server's methods have ended. */
    public void await() {
        boolean haveEnded = world.runUntilPure(
                () -> running.stream().noneMatch(request -> request.state() == Request.State.RUNNING), DEADLINE_MILLIS);
        if (!haveEnded) {
            throw Violation.of(
                    "ends",
                    "opened or closed kept retrying, instead of giving up after five attempts.",
                    "A method of the server had not ended after 10 s." + world.waiting());
        }
        running.clear();
    }

    /** Runs something without faults, and returns the server's calls in that time, less one for each tick. */
    public int callsBeyondTicks(Runnable work) {
        int before = calls - ticks;
        work.run();
        return calls - ticks - before;
    }

    /** Checks that each tick makes at most one call. No call may have failed in the last 60 s. */
    public void checkIdleCost() {
        await();
        int extra = callsBeyondTicks(() -> runFor(10 * TICK_MILLIS));
        Require.that(
                "heartbeat",
                extra <= 0,
                "An idle server made more than one call for each tick.",
                "In 20 s without requests or faults, the server made " + extra + " calls more than it had ticks.");
    }

    /** The size of the server's memory; 0 under plain JUnit. */
    public long slots() {
        return Footprint.slots(chat).orElse(0);
    }

    private void begin(String what, Runnable body) {
        running.add(process.request(what, _ -> {
            body.run();
            return "done";
        }));
        world.runFor(0);
    }

    private void send(Connection connection, Message message) {
        Require.that(
                "deliver",
                delivering != null && delivering.equals(message),
                "The server sent something other than the message that deliver was given.");
        sent.add(connection);
    }

    private void checkTarget(Connection target, boolean isReached, boolean isGone) {
        if (isReached == isGone) {
            throw Violation.of(
                    "deliver",
                    "deliver must return exactly the connections to which it did not send the message.",
                    "deliver " + (isGone ? "both sent to and returned " : "neither sent to nor returned ")
                            + Remote.text(target) + ".");
        }
        Watched watched = connections.get(target);
        if (isReached && watched.state == State.CLOSED) {
            throw Violation.of(
                    "closed socket",
                    "deliver sent a message to a socket that was closed.",
                    "deliver sent to " + Remote.text(target)
                            + ", although closed had been called or opened had failed.");
        }
        Situation.DELIVERY_WHILE_OPENING.reachedIf(watched != null && watched.state == State.OPENING);
        if (isGone) {
            deny(target);
        }
    }

    /** The server has returned the connection from deliver, or unregistered it. */
    private void deny(Connection connection) {
        Watched watched = connections.get(connection);
        if (watched != null) {
            watched.isDenied |= watched.isAnnounced;
            requireHeld(connection, !mustHold(connection));
        }
    }

    private static void requireHeld(Connection connection, boolean isRight) {
        if (!isRight) {
            throw Violation.of(
                    "holds",
                    "The server treated a live connection as gone, so its device would lose its entry.",
                    "The server returned " + Remote.text(connection) + " from deliver, or unregistered it, after it had"
                            + " called register for it. That connection is open.");
        }
    }

    private boolean mustHold(Connection connection) {
        return isOpen(connection) && !isSuperseded(connection);
    }

    private boolean isSuperseded(Connection connection) {
        return newestEpochs.get(deviceOf(connection)) > connection.epoch();
    }

    private static List<String> deviceOf(Connection connection) {
        return List.of(connection.user(), connection.device());
    }

    private void checkSilence() {
        long silenceMillis = world.nowMillis() - renewedAtMillis;
        if (silenceMillis > MAX_SILENCE_MILLIS && connections.keySet().stream().anyMatch(this::mustHold)) {
            throw Violation.of(
                    "heartbeat",
                    "A server with connections did not try to renew its lease for more than 5 s.",
                    "The server holds a connection, but did not call heartbeat or register with its name from "
                            + renewedAtMillis + " ms to " + world.nowMillis() + " ms.");
        }
    }

    private final class WatchingRegistry implements Registry {
        @Override
        public void register(Connection connection) {
            Watched watched = connections.get(connection);
            Require.that("register", watched != null, "The server registered a connection that it was never given.");
            watched.isAnnounced = true;
            renew(connection.server());
            call("register " + Remote.text(connection));
            watched.isConfirmed = true;
        }

        @Override
        public void unregister(List<Connection> given) {
            List<Connection> copy = Returned.list("The argument of unregister", Connection.class, given);
            for (Connection connection : copy) {
                deny(connection);
                if (connections.containsKey(connection)) {
                    connections.get(connection).isUnregistered = true;
                }
            }
            call("unregister " + Remote.text(copy));
        }

        @Override
        public void heartbeat(String server) {
            renew(server);
            call("heartbeat " + server);
        }

        @Override
        public List<Connection> lookup(List<String> users) {
            call("lookup");
            throw Remote.wrongRole("A chat server called lookup, which only routers may call.");
        }

        private void renew(String server) {
            if (NAME.equals(server)) {
                checkSilence();
                renewedAtMillis = world.nowMillis();
            }
        }

        private void call(String operation) {
            Require.that("deliver", delivering == null, "deliver called the registry.");
            calls++;
            try {
                remote.call(operation, () -> "done");
            } catch (PortException failure) {
                failedCalls++;
                throw failure;
            }
        }
    }
}
