package dev.assay.labs.routing.testbed;

import dev.assay.exam.Require;
import dev.assay.exam.Returned;
import dev.assay.kit.RandomSource;
import dev.assay.kit.port.OutcomeUnknown;
import dev.assay.kit.port.Unavailable;
import dev.assay.labs.routing.ChatServer;
import dev.assay.labs.routing.Connection;
import dev.assay.labs.routing.Message;
import dev.assay.labs.routing.Reconnector;
import dev.assay.labs.routing.Registry;
import dev.assay.labs.routing.Router;
import dev.assay.labs.routing.RoutingSolution;
import dev.assay.simulator.Rebuilt;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Server;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * All four of a solution's components: a registry, two servers, a router, and a phone for each user. No phone may get a
 * message twice, and once the faults end, every phone must get every message.
 */
public final class ChatSystem {
    /** The names of the servers. */
    public static final List<String> SERVERS = List.of("s1", "s2");

    /** How long a server takes to notice that a device has abandoned a connection. */
    private static final long NOTICE_MILLIS = 3_000;

    private static final long SETTLE_MILLIS = 15_000;
    private static final long DEADLINE_MILLIS = 120_000;
    private static final long POLL_MILLIS = 20;

    /** A user's only device. */
    private final class Phone {
        private final String user;
        private final Instance machine;
        private final Reconnector reconnector;
        private final Set<Message> received = new HashSet<>();
        /** Null while the phone is not connected. */
        private Connection connection;

        Phone(RoutingSolution solution, String user, RandomSource random) {
            this.user = user;
            machine = world.instance(user);
            reconnector = solution.reconnector(epoch -> dial(this, epoch), machine.clock(), random);
        }

        void connect() {
            connection = null;
            machine.begin("connect", () -> {
                reconnector.connect();
                return "connected";
            });
        }

        void receive(Message message) {
            Require.about(user).that("twice", received.add(message), "A device received the same message twice.");
        }

        boolean isConnected() {
            return connection != null && machine.isIdle();
        }
    }

    private final World world;
    private final Remote balancer;
    private final Remote network;
    private final Instance routerMachine;
    private final Router router;
    private final Map<String, Server<ChatServer>> servers = new LinkedHashMap<>();
    private final Map<String, ChatServer> running = new HashMap<>();
    private final Map<String, Phone> phones = new LinkedHashMap<>();
    private final Set<Connection> closed = new HashSet<>();
    private final boolean checksServers;
    private long messages;
    private int handshakes;

    /** A system in which all phones have begun to connect. */
    public ChatSystem(RoutingSolution solution, Schedule schedule, Faults faults, List<String> users) {
        world = Remote.world(solution, schedule, faults);
        checksServers = schedule.isRevised("checked deliveries");
        balancer = new Remote(world, "balancer");
        network = new Remote(world, "servers");
        RegistryClock clock = new RegistryClock(world::nowMillis);
        Registry table = clock.get(() -> solution.registry(clock));
        world.show("registry", () -> table);
        Registry registry = new RemoteRegistry(new Remote(world, "registry"), table, clock);
        for (String name : SERVERS) {
            Server<ChatServer> server = new Server<>(world, name, 0, _ -> {
                world.after(0, () -> dropConnections(name));
                running.put(name, solution.server(name, registry));
                return running.get(name);
            });
            servers.put(name, server.tickEvery(2_000).boot());
        }
        routerMachine = world.instance("router");
        router = solution.router(registry, this::forward);
        users.forEach(user -> phones.put(user, new Phone(solution, user, schedule.fixedStream("phone " + user))));
        phones.values().forEach(Phone::connect);
    }

    /** Lets time pass. */
    public void runFor(long millis) {
        world.runFor(millis);
    }

    /** Whether a user's phone has a connection, as far as it knows. */
    public boolean isConnected(String user) {
        return phones.get(user).isConnected();
    }

    /** A connected phone changes networks: it connects again, and its old server notices only later. */
    public void move(String user) {
        Phone phone = phones.get(user);
        Connection old = phone.connection;
        closeIfAbandoned(phone, old, running.get(old.server()));
        phone.connect();
    }

    /** Crashes a server, if it is up. Its phones notice at once, and it starts again after so long. */
    public void crash(String server, long downMillis) {
        if (servers.get(server).isUp()) {
            servers.get(server).downFor(downMillis);
            dropConnections(server);
        }
    }

    /** Begins to route a new message to all users, and returns it. */
    public Message send() {
        Message message = new Message(++messages, "hello");
        routerMachine.begin("route message " + message.id(), () -> {
            List<String> result = router.route(message, new ArrayList<>(phones.keySet()));
            Set<String> unreached = Remote.distinct("The result of route", String.class, result);
            for (Phone phone : phones.values()) {
                Require.about(phone.user)
                        .that(
                                "unreached",
                                unreached.contains(phone.user) || phone.received.contains(message),
                                "route did not return a recipient whose device was never sent the message.");
            }
            return "unreached: " + Remote.text(unreached);
        });
        return message;
    }

    /** Checks that all phones connect and then get a message. The faults must have ended. */
    public void checkEveryoneIsReachable() {
        world.runFor(SETTLE_MILLIS);
        boolean areConnected =
                world.runUntilPure(() -> phones.values().stream().allMatch(Phone::isConnected), DEADLINE_MILLIS);
        Require.that("gives up", areConnected, "A device was still not connected two minutes after the last fault.");
        // Longer than a lease, so that only heartbeats keep the entries visible.
        world.runFor(SETTLE_MILLIS);
        Message message = send();
        Require.that("ends", world.runUntilPure(routerMachine::isIdle, DEADLINE_MILLIS), "route did not return.");
        for (Phone phone : phones.values()) {
            Require.about(phone.user)
                    .that(
                            "reachable",
                            phone.received.contains(message),
                            "Long after the last fault, a connected device did not get a message.",
                            "Message " + message.id() + " did not reach " + Remote.text(phone.connection)
                                    + ", although that connection is open and no call has failed for 15 s.");
        }
    }

    private void dropConnections(String server) {
        for (Phone phone : phones.values()) {
            if (phone.connection != null && phone.connection.server().equals(server)) {
                phone.connect();
            }
        }
    }

    /** The balancer starts the handshake, and the phone waits for the server to finish it. */
    private void dial(Phone phone, long epoch) {
        Handshake handshake = new Handshake(phone, epoch);
        balancer.run("dial " + epoch, handshake::begin);
        for (long waitedMillis = 0; waitedMillis < Remote.TIMEOUT_MILLIS / 2; waitedMillis += POLL_MILLIS) {
            phone.machine.time().sleep(POLL_MILLIS);
            if (handshake.isComplete()) {
                phone.connection = handshake.connection;
                return;
            }
        }
        throw new OutcomeUnknown("dial " + epoch);
    }

    /** One attempt of a phone at the next server in turn. */
    private final class Handshake {
        private final Phone phone;
        private final Connection connection;
        private ChatServer process;
        private boolean isOpen;

        Handshake(Phone phone, long epoch) {
            this.phone = phone;
            connection = new Connection(phone.user, "phone", epoch, SERVERS.get(handshakes++ % SERVERS.size()));
        }

        void begin() {
            servers.get(connection.server()).request("opened " + Remote.text(connection), server -> {
                process = server;
                server.opened(Rebuilt.of(connection), phone::receive);
                isOpen = true;
                closeIfAbandoned(phone, connection, server);
                return "done";
            });
        }

        boolean isComplete() {
            return isOpen && !closed.contains(connection) && isRunning(connection.server(), process);
        }
    }

    private void closeIfAbandoned(Phone phone, Connection connection, ChatServer process) {
        world.after(NOTICE_MILLIS, () -> {
            if (!connection.equals(phone.connection)
                    && isRunning(connection.server(), process)
                    && closed.add(connection)) {
                servers.get(connection.server()).request("closed " + Remote.text(connection), server -> {
                    server.closed(Rebuilt.of(connection));
                    return "done";
                });
            }
        });
    }

    @SuppressWarnings("ReferenceEquality") // each start creates a new object
    private boolean isRunning(String server, ChatServer process) {
        return servers.get(server).isUp() && running.get(server) == process;
    }

    private List<Connection> forward(String server, Message message, List<Connection> given) {
        List<Connection> targets = Returned.list("The argument of forward", Connection.class, given);
        return network.call("forward " + server + " message " + message.id() + " to " + Remote.text(targets), () -> {
            if (!servers.containsKey(server) || !servers.get(server).isUp()) {
                throw new Unavailable(server + " is down");
            }
            List<Connection> result = running.get(server).deliver(Rebuilt.of(message), Remote.received(targets));
            List<Connection> gone = Returned.list("The result of deliver", Connection.class, result);
            if (checksServers) {
                targets.stream().filter(target -> !gone.contains(target)).forEach(sent -> requireSent(message, sent));
            }
            return Remote.received(gone);
        });
    }

    /** Without this check, the router would be blamed for believing the server. */
    private void requireSent(Message message, Connection target) {
        Phone phone = phones.get(target.user());
        Require.about(target.user())
                .that(
                        "deliver",
                        phone != null && phone.received.contains(message),
                        "deliver must return exactly the connections to which it did not send the message.",
                        "deliver neither sent message " + message.id() + " to " + Remote.text(target)
                                + " nor returned that connection.");
    }

    private record RemoteRegistry(Remote remote, Registry table, RegistryClock clock) implements Registry {
        @Override
        public void register(Connection connection) {
            Connection copy = Rebuilt.of(connection);
            remote.run("register " + Remote.text(copy), () -> clock.run(() -> table.register(copy)));
        }

        @Override
        public void unregister(List<Connection> given) {
            List<Connection> copy =
                    Remote.received(Returned.list("The argument of unregister", Connection.class, given));
            remote.run("unregister " + Remote.text(copy), () -> clock.run(() -> table.unregister(copy)));
        }

        @Override
        public void heartbeat(String server) {
            remote.run("heartbeat " + server, () -> clock.run(() -> table.heartbeat(Rebuilt.of(server))));
        }

        @Override
        public List<Connection> lookup(List<String> given) {
            List<String> users = Remote.received(Returned.list("The argument of lookup", String.class, given));
            return remote.call(
                    "lookup " + Remote.text(users),
                    () -> Remote.received(Returned.list(
                            "The result of lookup", Connection.class, clock.get(() -> table.lookup(users)))));
        }
    }
}
