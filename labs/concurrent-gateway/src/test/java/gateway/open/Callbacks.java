package gateway.open;

/** Records a failed check inside a task or a load, because the code under test may catch what they throw. */
public final class Callbacks {
    private volatile AssertionError first;

    /** Records a violation, and returns the error to throw. */
    public AssertionError violation(String message) {
        AssertionError error = new AssertionError(message);
        if (first == null) {
            first = error;
        }
        return error;
    }

    /** Sleeps inside a task or a load. An interrupt is a violation. */
    public void pause(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw violation("A task or a load was interrupted.");
        }
    }

    /** Call this at the end of a test. */
    public void assertNoViolation() {
        if (first != null) {
            throw first;
        }
    }
}
