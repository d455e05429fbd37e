package gateway.stress;

import static gateway.open.Time.pause;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/** Keeps tasks or loads running until the test lets them end. */
public final class Gate implements Runnable {
    /** Long enough for a call to end one wait and begin the next, each "at once". */
    static final long QUIET_MILLIS = 120;

    private final Semaphore exits = new Semaphore(0);
    private final AtomicInteger entered = new AtomicInteger();

    public interface Pool {
        void execute(Runnable task) throws InterruptedException;
    }

    /** Occupies this many idle workers. */
    public static Gate occupy(Pool pool, int workers) throws InterruptedException {
        Gate gate = new Gate();
        for (int i = 0; i < workers; i++) {
            pool.execute(gate);
        }
        gate.assertEntered(
                workers,
                "[shown] One task object was submitted once for each idle worker, and did not start in all of them at once.");
        return gate;
    }

    @Override
    public void run() {
        entered.incrementAndGet();
        exits.acquireUninterruptibly();
    }

    public void assertEntered(int expected, String what) {
        pause(QUIET_MILLIS);
        assertEquals(expected, entered.get(), what);
    }

    public void releaseOne() {
        exits.release();
    }

    /** Lets all present and future work pass. */
    public void open() {
        exits.release(Integer.MAX_VALUE / 2);
        pause(QUIET_MILLIS);
    }
}
