package dev.assay.exam.child.loopback;

import java.net.SocketException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Keeps the machine's load or the schedule from deciding a verdict. Many tests start a server, sleep briefly and connect. If the port has
 * no listener yet while another thread of the test is running, the connection stays pending. It is refused once no
 * thread runs any more, or at a limit. This happens once for each port and test, and never after a listener has closed.
 */
final class StartingServers {
    private final Network network;
    private final Set<Integer> settledPorts = new HashSet<>();

    /** For each port, the connections that wait for it, with the threads that began them. */
    private final Map<Integer, Map<Connection, Thread>> pending = new HashMap<>();

    StartingServers(Network network) {
        this.network = network;
    }

    void beginTest() {
        settledPorts.clear();
    }

    /** Lets a connection wait, unless its port has had its turn. This and the next methods need the monitor. */
    boolean hold(Connection connection) {
        int port = connection.remote.getPort();
        if (!pending.containsKey(port)) {
            if (!settledPorts.add(port)) {
                return false;
            }
            pending.put(port, new LinkedHashMap<>());
            network.threading.limitWait(new Port(network, pending.get(port)));
        }
        pending.get(port).put(connection, Thread.currentThread());
        return true;
    }

    boolean isHolding() {
        return !pending.isEmpty();
    }

    void withdraw(Connection connection) {
        pending.computeIfPresent(connection.remote.getPort(), (_, waiting) -> {
            waiting.remove(connection);
            return waiting.isEmpty() ? null : waiting;
        });
    }

    void listening(int port) throws SocketException {
        for (Connection connection :
                List.copyOf(pending.getOrDefault(port, Map.of()).keySet())) {
            if (connection.tryConnect()) {
                withdraw(connection);
            }
        }
    }

    void closed(int port) {
        settledPorts.add(port);
    }

    /** The connections that wait for one port, with the threads that began them. */
    private record Port(Network network, Map<Connection, Thread> waiting) implements Threading.PendingConnections {
        @Override
        public List<Thread> clients() {
            synchronized (network) {
                return List.copyOf(waiting.values());
            }
        }

        @Override
        public void refuseAll() {
            synchronized (network) {
                List.copyOf(waiting.keySet()).forEach(Connection::refuse);
            }
        }
    }
}
