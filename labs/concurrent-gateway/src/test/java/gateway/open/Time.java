package gateway.open;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.Callable;

/** Waits and measurements. Under Assay they use virtual time, which advances noticeably only while every thread waits. */
public final class Time {
    private static final long TOLERANCE_MILLIS = 50;

    private Time() {}

    /** Sleeps. Inside a task or a load, prefer {@link Callbacks#pause}. */
    public static void pause(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw new AssertionError("[shown] A sleeping thread of the test was interrupted.", e);
        }
    }

    /** Lets the other threads run until they wait. */
    public static void settle() {
        pause(TOLERANCE_MILLIS);
    }

    /** Requires that some work takes this long, give or take 50 ms, and returns its result. */
    public static <T> T assertTakes(long millis, Callable<T> work) throws Exception {
        return assertTakes("The call", millis, work);
    }

    /** The same, with a name for the work, such as "close", in the failure message. */
    public static <T> T assertTakes(String what, long millis, Callable<T> work) throws Exception {
        long start = System.currentTimeMillis();
        T result = work.call();
        long taken = System.currentTimeMillis() - start;
        assertTrue(
                Math.abs(taken - millis) <= TOLERANCE_MILLIS,
                () -> what + " should take about " + millis + " ms, but took " + taken + " ms.");
        return result;
    }
}
