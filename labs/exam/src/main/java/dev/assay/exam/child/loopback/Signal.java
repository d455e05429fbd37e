package dev.assay.exam.child.loopback;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/** The calls that wait for a change of one socket or selector. Its methods need the network's monitor. */
final class Signal {
    private final Set<Waiter> waiting = new HashSet<>();

    /** Run at every change, for the selectors with which a socket is registered. */
    final List<Runnable> observers = new ArrayList<>();

    /** One wait of the thread that creates it. */
    static final class Waiter {
        private final Thread thread = Thread.currentThread();

        /** An unpark alone could be lost, because any lock on the way to {@link #park} may use up its permit. */
        private volatile boolean isWoken;

        void park(long nanos) {
            if (!isWoken) {
                LockSupport.parkNanos(nanos);
            }
        }
    }

    void add(Waiter waiter) {
        waiting.add(waiter);
    }

    void remove(Waiter waiter) {
        waiting.remove(waiter);
    }

    void fire() {
        observers.forEach(Runnable::run);
        for (Waiter waiter : waiting) {
            waiter.isWoken = true;
            LockSupport.unpark(waiter.thread);
        }
    }
}
