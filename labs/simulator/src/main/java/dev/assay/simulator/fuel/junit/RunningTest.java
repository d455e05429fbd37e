package dev.assay.simulator.fuel.junit;

import dev.assay.simulator.fuel.Exhausted;
import dev.assay.simulator.fuel.Fuel;
import java.util.Optional;

/** The state of the running test of a JUnit lab. It is static because rewritten code has to reach it. */
public final class RunningTest {
    private static ClassLoader loader;
    private static String obstacle;

    private RunningTest() {}

    /** Starts a test whose classes, and those of the submission, come from this loader. */
    public static void begin(ClassLoader classes) {
        loader = classes;
        obstacle = null;
        VirtualClock.restart();
    }

    /** The loader of the test's and the submission's classes. */
    public static ClassLoader loader() {
        return loader;
    }

    /**
     * The trap that replaces an instruction of a test that cannot run, such as a call of a missing method.
     *
     * @return never; the test cannot catch what is thrown
     */
    public static Exhausted stop(String reason) {
        if (!Fuel.tripped()) {
            obstacle = reason;
        }
        throw Fuel.forbidden();
    }

    /** Returns and forgets the reason of the trap that stopped the test, if one did. */
    public static Optional<String> takeObstacle() {
        Optional<String> reason = Optional.ofNullable(obstacle);
        obstacle = null;
        return reason;
    }
}
