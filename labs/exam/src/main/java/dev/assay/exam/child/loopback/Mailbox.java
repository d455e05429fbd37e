package dev.assay.exam.child.loopback;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/** A UDP socket. Unlike Linux's, it drops nothing until megabytes are waiting. */
final class Mailbox extends Endpoint {
    private static final int MAX_DATAGRAM_BYTES = 65_507;
    private static final int MAX_QUEUED_BYTES = 8 << 20;

    /** About the heap that an empty datagram takes. */
    private static final int OVERHEAD_BYTES = 256;

    private static final InetAddress BROADCAST = InetAddress.ofLiteral("255.255.255.255");

    private record Datagram(InetSocketAddress sender, ByteQueue data) {}

    private final Queue<Datagram> received = new ArrayDeque<>();
    private int queuedBytes;
    private boolean isRefusalUnreported;

    Mailbox(Network network) {
        super(network, network.udp, Options.OF_MAILBOX);
    }

    private InetSocketAddress destination(InetSocketAddress address) throws SocketException {
        if (address.getAddress().isMulticastAddress() || address.getAddress().equals(BROADCAST)) {
            throw network.unsupported("a datagram to a multicast or broadcast address");
        }
        return Addresses.destination(address);
    }

    /** Like the JDK, this discards the datagrams that have arrived. The socket must be bound. */
    void connect(InetSocketAddress address) throws SocketException {
        synchronized (network) {
            remote = destination(address);
            isRefusalUnreported = false;
            received.clear();
            queuedBytes = 0;
        }
    }

    /** The address that the socket sends from, which is specific while it is connected. */
    InetSocketAddress source() {
        InetSocketAddress peer = remote;
        return peer == null ? local : Addresses.source(local, peer);
    }

    /** Returns the datagram's length. The socket must be bound. */
    int send(List<ByteBuffer> sources, InetSocketAddress address) throws SocketException {
        InetSocketAddress to = destination(address);
        long length = ByteQueue.remaining(sources);
        if (length > MAX_DATAGRAM_BYTES) {
            throw new SocketException("Message too long");
        }
        synchronized (network) {
            requireOpen();
            if (length == 0 && remote != null) {
                // The JDK writes nothing in this case.
                return 0;
            }
            reportRefusal();
            Datagram datagram = new Datagram(Addresses.unnamed(Addresses.source(local, to)), new ByteQueue());
            datagram.data().add(sources, (int) length);
            Optional<Mailbox> target = network.udp
                    .at(to)
                    .map(Mailbox.class::cast)
                    .filter(one -> one.remote == null || one.remote.equals(datagram.sender()))
                    .min(Comparator.comparing(one -> one.remote == null));
            if (target.isPresent()) {
                network.udp.reached(to);
                target.get().deliver(datagram);
            } else {
                network.udp.missed(to, "A datagram to port %d reached no socket. Bound UDP ports at that time: %s.");
                isRefusalUnreported = remote != null;
                changed.fire();
            }
        }
        return (int) length;
    }

    private void deliver(Datagram datagram) {
        if (queuedBytes < MAX_QUEUED_BYTES) {
            received.add(datagram);
            queuedBytes += datagram.data().size() + OVERHEAD_BYTES;
            changed.fire();
        }
    }

    /** Returns the sender, or empty if nothing has arrived in time. What does not fit is lost. */
    Optional<InetSocketAddress> receive(List<ByteBuffer> targets, Wait wait) throws IOException {
        return await(wait, "receive", SelectionKey.OP_READ, () -> {
            reportRefusal();
            Datagram next = received.poll();
            if (next == null) {
                return Optional.empty();
            }
            queuedBytes -= next.data().size() + OVERHEAD_BYTES;
            next.data().moveTo(targets);
            return Optional.of(next.sender());
        });
    }

    private void reportRefusal() throws PortUnreachableException {
        boolean isReported = isRefusalUnreported && remote != null;
        isRefusalUnreported = false;
        if (isReported) {
            throw new PortUnreachableException();
        }
    }

    @Override
    int readyOps(int interest) {
        return received.isEmpty() && !isRefusalUnreported ? interest & SelectionKey.OP_WRITE : interest;
    }

    @Override
    void release() {
        received.clear();
    }
}
