package dev.assay.exam.child.loopback;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.net.SocketOptions;
import java.util.Map;
import java.util.Optional;

/** What the kernel keeps for a socket of any kind. */
abstract sealed class Endpoint permits Connection, Listener, Mailbox {
    final Network network;
    final Options options;
    final Signal changed = new Signal();
    private final Ports ports;

    /** Null until the socket is bound, as in the JDK's getters. */
    volatile InetSocketAddress local;

    /** Null unless the socket was connected. */
    volatile InetSocketAddress remote;

    volatile boolean isClosed;

    Endpoint(Network network, Ports ports, Map<SocketOption<?>, Object> defaults) {
        this.network = network;
        this.ports = ports;
        options = new Options(network, defaults);
        synchronized (network) {
            network.openSockets++;
            network.wasUsed = true;
        }
    }

    /** Those of these operations of {@code SelectionKey} that would not block. Needs the network's monitor. */
    abstract int readyOps(int interest);

    /** Tells the peers that this socket is closed. Is called once, with the network's monitor. */
    abstract void release();

    /** Names the socket in a report, such as "port 8080". */
    String name() {
        return local == null ? "an unbound socket" : "port " + local.getPort();
    }

    void bind(InetSocketAddress address) throws SocketException {
        synchronized (network) {
            requireOpen();
            if (local != null) {
                throw new SocketException("Already bound");
            }
            local = ports.bind(this, address);
        }
    }

    final void close() {
        synchronized (network) {
            if (!isClosed) {
                isClosed = true;
                network.openSockets--;
                ports.release(this);
                release();
                changed.fire();
            }
        }
    }

    final void requireOpen() throws SocketException {
        if (isClosed) {
            throw new SocketException("Socket closed");
        }
    }

    final <T> Optional<T> await(Wait wait, String call, int ops, Network.Attempt<T> attempt) throws IOException {
        return network.await(wait, changed, call, () -> Map.of(this, ops), () -> {
            requireOpen();
            return attempt.make();
        });
    }

    final Object getOption(int id) throws SocketException {
        requireOpen();
        return id == SocketOptions.SO_BINDADDR
                ? (local == null ? Addresses.ANY : local).getAddress()
                : options.valueOf(id);
    }

    final void setOption(int id, Object value) throws SocketException {
        requireOpen();
        options.setById(id, value);
    }
}
