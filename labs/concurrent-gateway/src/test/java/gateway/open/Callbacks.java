package gateway.open;

/** Records a failed check inside a task or a load, because the code under test may catch what they throw. */
public final class Callbacks {
    /** Holds the violations as suppressed errors. That is thread-safe, and unlike a lock adds no step to a trace. */
    private final Throwable violations = new Throwable();

    /** Records a violation, and returns the error to throw. */
    public AssertionError violation(String message) {
        AssertionError error = new AssertionError(message);
        violations.addSuppressed(error);
        return error;
    }

    /** Sleeps inside a task or a load. An interrupt is a violation. */
    public void pause(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw violation("[shown] A task or a load was interrupted.");
        }
    }

    /** Call this at the end of a test. */
    public void assertNoViolation() {
        Throwable[] recorded = violations.getSuppressed();
        if (recorded.length > 0) {
            throw (AssertionError) recorded[0];
        }
    }
}
