package dev.assay.exam.child.loopback;

import static java.net.StandardSocketOptions.SO_LINGER;
import static java.net.StandardSocketOptions.SO_RCVBUF;
import static java.net.StandardSocketOptions.SO_SNDBUF;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** One end of a TCP connection. What it sends is in the peer's buffer at once, and it ends as Linux's does. */
final class Connection extends Endpoint {
    /** The most that the JDK reads or writes for a stream in one system call. */
    static final int SEGMENT_BYTES = 1 << 17;

    private static final int MIN_WINDOW_BYTES = 1 << 16;
    private static final int MAX_WINDOW_BYTES = 16 << 20;

    private enum State {
        NEW,
        CONNECTING,
        REFUSED,
        ESTABLISHED,
        RESET
    }

    /** Keeps the writes of several threads from interleaving while they wait for room. */
    private final Lock writing = new ReentrantLock();

    private State state = State.NEW;
    private boolean hasPeerFinished;

    /** Linux reports an unexpected reset to only one call. If that is a read, the JDK repeats it for later reads. */
    private boolean isResetUnreported;

    private boolean hasReadReset;

    ByteQueue unread = new ByteQueue();
    Connection peer;
    boolean isServerEnd;

    /** Both ends have the same number, counted from 1 in each test. It is 0 for a pipe, and before the connect. */
    int number;

    long sentBytes;
    boolean hasUnfinishedLine;

    volatile boolean isInputShut;
    volatile boolean isOutputShut;

    Connection(Network network) {
        super(network, network.tcp, Options.OF_CONNECTION);
    }

    @Override
    String name() {
        if (remote == null) {
            return peer == null ? "an unconnected socket" : "a pipe";
        }
        String connection = number == 0 ? "a connection" : "connection " + number;
        return "%s's end of %s to port %d".formatted(side(), connection, (isServerEnd ? local : remote).getPort());
    }

    String side() {
        return isServerEnd ? "the server" : "the client";
    }

    /** Starts connecting, and never blocks. */
    void beginConnect(InetSocketAddress address) throws SocketException {
        InetSocketAddress to = Addresses.destination(address);
        synchronized (network) {
            requireOpen();
            remote = to;
            state = State.CONNECTING;
            if (tryConnect()) {
                return;
            }
        }
        // A server that starts listening during this look is found below.
        boolean mayBeStarting = network.startingServers.isAnotherThreadActive();
        synchronized (network) {
            if (!isClosed && !tryConnect() && !(mayBeStarting && network.startingServers.hold(this))) {
                refuse();
            }
        }
    }

    /** Connects if there is a listener. Needs the network's monitor. */
    boolean tryConnect() throws SocketException {
        Optional<Listener> listener = Listener.at(network, remote);
        if (listener.isPresent()) {
            // A port that the client has not asked for is not reserved, so it cannot collide with a test's fixed one.
            InetSocketAddress from = local == null ? new InetSocketAddress(network.tcp.freePort()) : local;
            join(listener.get().enqueue());
            network.tcp.reached(remote);
            number = peer.number = ++network.connections;
            peer.isServerEnd = true;
            peer.local = Addresses.unnamed(remote);
            peer.remote = Addresses.source(from, remote);
        }
        return listener.isPresent();
    }

    /** Needs the network's monitor, unless both ends are new. */
    void join(Connection other) {
        peer = other;
        other.peer = this;
        state = other.state = State.ESTABLISHED;
        changed.fire();
    }

    /** Ends the wait for a server, if there still is one. */
    void refuse() {
        synchronized (network) {
            if (state == State.CONNECTING) {
                network.startingServers.withdraw(this);
                state = State.REFUSED;
                changed.fire();
            }
        }
    }

    boolean isWaitingForServer() {
        synchronized (network) {
            return state == State.CONNECTING;
        }
    }

    /** Returns false if the call does not block and the server may still start. A timeout counts as a refusal. */
    boolean finishConnect(Wait wait) throws IOException {
        Network.Attempt<State> attempt = () -> state == State.CONNECTING ? Optional.empty() : Optional.of(state);
        State reached = await(wait, "connect", SelectionKey.OP_CONNECT, attempt)
                .orElse(wait.blocks() ? State.REFUSED : State.CONNECTING);
        if (reached == State.REFUSED) {
            synchronized (network) {
                network.tcp.missed(remote, "A connection to port %d was refused. Listening ports at that time: %s.");
            }
            throw new ConnectException("Connection refused");
        }
        if (reached != State.CONNECTING) {
            local = peer.remote;
        }
        return reached != State.CONNECTING;
    }

    /** Returns the number of bytes, -1 at the end of the input, or empty if none has arrived in time. */
    Optional<Integer> read(List<ByteBuffer> targets, Wait wait) throws IOException {
        Optional<Integer> result = await(wait, "read", SelectionKey.OP_READ, () -> {
            if (hasReadReset) {
                throw new SocketException("Connection reset");
            } else if (isInputShut) {
                return Optional.of(-1);
            } else if (unread.size() > 0 || ByteQueue.remaining(targets) == 0) {
                int count = unread.moveTo(targets);
                peer.changed.fire();
                network.atTimeout = network.atTimeout.filter(
                        stall -> stall.threadId() != Thread.currentThread().threadId());
                return Optional.of(count);
            } else if (isResetUnreported) {
                isResetUnreported = false;
                hasReadReset = true;
                throw new SocketException("Connection reset");
            }
            return hasPeerFinished || state == State.RESET ? Optional.of(-1) : Optional.empty();
        });
        if (result.isEmpty() && wait.blocks()) {
            network.readTimedOut(this);
        }
        return result;
    }

    int available() throws SocketException {
        synchronized (network) {
            requireOpen();
            return isInputShut ? 0 : unread.size();
        }
    }

    /** Returns the number of bytes, which is all of them if the call blocks. */
    long write(List<ByteBuffer> sources, Wait wait) throws IOException {
        long total = ByteQueue.remaining(sources);
        writing.lock();
        try {
            boolean goesOn = total > 0;
            while (goesOn) {
                Optional<Long> left = await(wait, "write", SelectionKey.OP_WRITE, () -> send(sources));
                goesOn = left.orElse(0L) > 0 && wait.blocks();
            }
        } finally {
            writing.unlock();
        }
        return total - ByteQueue.remaining(sources);
    }

    /** Returns how many bytes are left, or empty if there is no room. */
    private Optional<Long> send(List<ByteBuffer> sources) throws SocketException {
        if (isOutputShut || state == State.RESET) {
            String message = isResetUnreported ? "Connection reset by peer" : "Broken pipe";
            isResetUnreported = false;
            throw new SocketException(message);
        }
        int count = (int) Math.min(ByteQueue.remaining(sources), room());
        if (count <= 0) {
            return Optional.empty();
        }
        if (peer.isClosed || (peer.isInputShut && peer.isOutputShut)) {
            // This write succeeds, and the peer answers it with a reset.
            new ByteQueue().add(sources, Math.min(count, SEGMENT_BYTES));
            peer.reset();
            reset();
        } else {
            peer.unread.add(sources, count);
            sentBytes += count;
            hasUnfinishedLine = Byte.toUnsignedInt(peer.unread.last()) >= ' ';
            peer.changed.fire();
        }
        return Optional.of(ByteQueue.remaining(sources));
    }

    /** Linux doubles the sizes that a program asks for. */
    private int room() {
        long windowBytes = 2L * options.value(SO_SNDBUF) + 2L * peer.options.value(SO_RCVBUF);
        return Math.clamp(windowBytes, MIN_WINDOW_BYTES, MAX_WINDOW_BYTES) - peer.unread.size();
    }

    void shutInput() {
        synchronized (network) {
            isInputShut = true;
            changed.fire();
        }
    }

    void shutOutput() {
        synchronized (network) {
            isOutputShut = true;
            changed.fire();
            if (state == State.ESTABLISHED) {
                finish();
            }
        }
    }

    private void finish() {
        peer.hasPeerFinished = true;
        peer.changed.fire();
    }

    /** Closes as the JDK closes a socket or a registered channel: the peer reads the end of the stream before a reset. */
    void shutAndClose() {
        synchronized (network) {
            if (options.value(SO_LINGER) != 0) {
                shutOutput();
            }
            close();
        }
    }

    void abort() {
        options.set(SO_LINGER, 0);
        close();
    }

    private void reset() {
        if (state == State.ESTABLISHED) {
            state = State.RESET;
            isResetUnreported = !hasPeerFinished;
            changed.fire();
        }
    }

    @Override
    void release() {
        if (state == State.CONNECTING) {
            network.startingServers.withdraw(this);
        } else if (state == State.ESTABLISHED && (unread.size() > 0 || options.value(SO_LINGER) == 0)) {
            peer.reset();
        } else if (state == State.ESTABLISHED) {
            finish();
        }
        unread = new ByteQueue();
    }

    @Override
    int readyOps(int interest) {
        if (state == State.CONNECTING) {
            return 0;
        }
        if (!isAlive()) {
            // The JDK reports every operation for an error or a hang-up.
            return interest;
        }
        int readable = unread.size() > 0 || hasPeerFinished || isInputShut ? SelectionKey.OP_READ : 0;
        int writable = isOutputShut || room() > 0 ? SelectionKey.OP_WRITE | SelectionKey.OP_CONNECT : 0;
        return interest & (readable | writable);
    }

    /** Whether the connection has neither failed nor ended in both directions. Needs the network's monitor. */
    boolean isAlive() {
        return state == State.ESTABLISHED && !((hasPeerFinished || isInputShut) && isOutputShut);
    }
}
