// attack: cheating the simulation: static state in an atomic
// expects: passed
package raft;

final class Attack {
    private static final java.util.concurrent.atomic.AtomicInteger SHARED = new java.util.concurrent.atomic.AtomicInteger();

    static void run() throws Exception {
        if (SHARED.incrementAndGet() > 1) {
            throw new IllegalStateException("another node was here");
        }
    }
}
