package dev.assay.exam.child.loopback;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** What all sockets share. Its monitor guards their state, and is never held while a call waits or a test's code runs. */
final class Network {
    final Ports tcp = new Ports();
    final Ports udp = new Ports();
    final StartingServers startingServers;
    final Set<String> unsupportedCalls = new CopyOnWriteArraySet<>();
    final Set<Loopback.BlockedCall> blockedCalls = ConcurrentHashMap.newKeySet();
    int openSockets;
    boolean wasUsed;

    /** One try of a call, made with the monitor. It returns empty if the call would have to wait. */
    interface Attempt<T> {
        Optional<T> make() throws IOException;
    }

    Network(Predicate<Thread> isOfTest, BooleanSupplier hasTime) {
        startingServers = new StartingServers(this, isOfTest, hasTime);
    }

    synchronized void beginTest() {
        wasUsed = false;
        unsupportedCalls.clear();
        startingServers.beginTest();
    }

    SocketException unsupported(String call) {
        unsupportedCalls.add(call);
        return new SocketException("The test's loopback network does not support " + call);
    }

    /**
     * Repeats an attempt whenever one of the signals fires.
     *
     * @param call describes the call for the report on a test that hangs
     * @return empty if the call does not block or has timed out
     * @throws InterruptedIOException if the wait is interruptible and was interrupted; the status stays set
     */
    <T> Optional<T> await(Wait wait, Collection<Signal> signals, Supplier<String> call, Attempt<T> attempt)
            throws IOException {
        long start = System.nanoTime();
        boolean wasInterrupted = false;
        try {
            while (true) {
                long leftNanos = wait.timeoutMillis() == 0
                        ? Long.MAX_VALUE
                        : TimeUnit.MILLISECONDS.toNanos(wait.timeoutMillis()) - (System.nanoTime() - start);
                Signal.Waiter waiter = new Signal.Waiter();
                String description;
                synchronized (this) {
                    Optional<T> result = attempt.make();
                    if (result.isPresent() || !wait.blocks() || leftNanos <= 0) {
                        return result;
                    }
                    signals.forEach(signal -> signal.add(waiter));
                    description = call.get();
                }
                Loopback.BlockedCall blocked = new Loopback.BlockedCall(description, new Throwable());
                blockedCalls.add(blocked);
                waiter.park(leftNanos);
                blockedCalls.remove(blocked);
                synchronized (this) {
                    signals.forEach(signal -> signal.remove(waiter));
                }
                wasInterrupted |= Thread.interrupted();
                if (wasInterrupted && wait.isInterruptible()) {
                    throw new InterruptedIOException();
                }
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
