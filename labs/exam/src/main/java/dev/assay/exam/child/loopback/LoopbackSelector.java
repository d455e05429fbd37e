package dev.assay.exam.child.loopback;

import java.io.IOException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.IllegalSelectorException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.AbstractSelectableChannel;
import java.nio.channels.spi.AbstractSelectionKey;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Waits for several of the loopback's channels. Like the JDK's, it reads the keys' interests when a selection begins. */
final class LoopbackSelector extends AbstractSelector {
    private final Network network;
    private final Set<Key> keys = ConcurrentHashMap.newKeySet();
    private final Map<SelectionKey, Boolean> selected = new LinkedHashMap<>();

    /** A map's key set allows removing but not adding, as the selected keys must. */
    private final Set<SelectionKey> selectedKeys = selected.keySet();

    private final Signal woken = new Signal();
    private boolean isWoken;

    LoopbackSelector(SelectorProvider provider, Network network) {
        super(provider);
        this.network = network;
    }

    private void requireOpen() {
        if (!isOpen()) {
            throw new ClosedSelectorException();
        }
    }

    @Override
    public Set<SelectionKey> keys() {
        requireOpen();
        return Collections.unmodifiableSet(keys);
    }

    @Override
    public Set<SelectionKey> selectedKeys() {
        requireOpen();
        return selectedKeys;
    }

    @Override
    public int selectNow() throws IOException {
        return select(Wait.NONE);
    }

    @Override
    public int select() throws IOException {
        return select(0);
    }

    @Override
    public int select(long timeoutMillis) throws IOException {
        if (timeoutMillis < 0) {
            throw new IllegalArgumentException("Negative timeout");
        }
        return select(Wait.ofChannel(timeoutMillis));
    }

    private synchronized int select(Wait wait) throws IOException {
        requireOpen();
        synchronized (selectedKeys) {
            dropCancelledKeys();
            Map<Key, Integer> ready;
            try {
                begin();
                ready = awaitReady(wait);
            } finally {
                end();
            }
            dropCancelledKeys();
            int updated = 0;
            for (Map.Entry<Key, Integer> entry : ready.entrySet()) {
                updated += entry.getKey().isValid() && entry.getKey().select(entry.getValue()) ? 1 : 0;
            }
            return updated;
        }
    }

    /** A key may come with no operations: an interest in OP_CONNECT ends the wait even after the connect. */
    private Map<Key, Integer> awaitReady(Wait wait) throws IOException {
        Map<Key, Integer> interests = new LinkedHashMap<>();
        List<Signal> signals = new ArrayList<>(List.of(woken));
        for (Key key : keys) {
            interests.put(key, key.interestOps);
            signals.add(key.endpoint().changed);
        }
        Network.Attempt<Map<Key, Integer>> attempt = () -> {
            Map<Key, Integer> ready = new LinkedHashMap<>();
            interests.forEach((key, interest) -> {
                int ops = key.endpoint().isClosed ? 0 : key.endpoint().readyOps(interest);
                if (ops != 0) {
                    ready.put(key, ((LoopbackChannel) key.channel).reportedOps(ops));
                }
            });
            boolean ends = isWoken || !ready.isEmpty();
            isWoken = false;
            return ends ? Optional.of(ready) : Optional.empty();
        };
        List<Connection> connecting = wait.timeoutMillis() == 0 ? List.of() : waitingForServers(interests);
        if (!connecting.isEmpty()) {
            // The timeout may be that of the connect, and its caller needs time to learn of a refusal.
            Wait half = Wait.ofChannel(Math.ceilDiv(wait.timeoutMillis(), 2));
            Optional<Map<Key, Integer>> ready = network.await(half, signals, this::description, attempt);
            if (ready.isPresent()) {
                return ready.get();
            }
            connecting.forEach(Connection::refuse);
        }
        return network.await(wait, signals, this::description, attempt).orElse(Map.of());
    }

    private static List<Connection> waitingForServers(Map<Key, Integer> interests) {
        List<Connection> waiting = new ArrayList<>();
        interests.forEach((key, interest) -> {
            boolean isAwaited = (interest & SelectionKey.OP_CONNECT) != 0;
            if (isAwaited && key.endpoint() instanceof Connection connection && connection.isWaitingForServer()) {
                waiting.add(connection);
            }
        });
        return waiting;
    }

    private String description() {
        String sockets = keys.stream()
                .map(key -> key.endpoint().name())
                .distinct()
                .limit(3)
                .collect(Collectors.joining(" and "));
        return sockets.isEmpty() ? "select without channels" : "select on " + sockets;
    }

    private void dropCancelledKeys() {
        List<SelectionKey> cancelled;
        synchronized (cancelledKeys()) {
            cancelled = List.copyOf(cancelledKeys());
            cancelledKeys().clear();
        }
        cancelled.forEach(key -> drop((Key) key));
    }

    private void drop(Key key) {
        selected.remove(key);
        keys.remove(key);
        deregister(key);
    }

    @Override
    public Selector wakeup() {
        synchronized (network) {
            isWoken = true;
            woken.fire();
        }
        return this;
    }

    @Override
    protected void implCloseSelector() {
        wakeup();
        synchronized (this) {
            synchronized (selectedKeys) {
                keys.forEach(this::drop);
            }
        }
    }

    @Override
    protected SelectionKey register(AbstractSelectableChannel channel, int ops, Object attachment) {
        if (!(channel instanceof LoopbackChannel)) {
            throw new IllegalSelectorException();
        }
        requireOpen();
        Key key = new Key(channel);
        key.attach(attachment);
        key.interestOps = ops;
        keys.add(key);
        return key;
    }

    private final class Key extends AbstractSelectionKey {
        private final SelectableChannel channel;
        private volatile int interestOps;
        private volatile int readyOps;

        Key(SelectableChannel channel) {
            this.channel = channel;
        }

        Endpoint endpoint() {
            return ((LoopbackChannel) channel).endpoint();
        }

        /** Returns whether the key is newly selected, or ready for more than before. */
        boolean select(int ops) {
            int before = selected.containsKey(this) ? readyOps : 0;
            readyOps = before | (ops & interestOps);
            if (readyOps != 0) {
                selected.put(this, true);
            }
            return readyOps != before;
        }

        private void requireValid() {
            if (!isValid()) {
                throw new CancelledKeyException();
            }
        }

        @Override
        public SelectableChannel channel() {
            return channel;
        }

        @Override
        public Selector selector() {
            return LoopbackSelector.this;
        }

        @Override
        public int interestOps() {
            requireValid();
            return interestOps;
        }

        @Override
        public SelectionKey interestOps(int ops) {
            requireValid();
            if ((ops & ~channel.validOps()) != 0) {
                throw new IllegalArgumentException();
            }
            interestOps = ops;
            return this;
        }

        @Override
        public int readyOps() {
            requireValid();
            return readyOps;
        }
    }
}
