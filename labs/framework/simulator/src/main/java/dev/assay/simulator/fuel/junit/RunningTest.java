package dev.assay.simulator.fuel.junit;

import dev.assay.simulator.fuel.Appends;
import dev.assay.simulator.fuel.DefaultLocale;
import dev.assay.simulator.fuel.Exhausted;
import dev.assay.simulator.fuel.Fuel;
import dev.assay.simulator.fuel.KeyOrder;
import dev.assay.simulator.fuel.LocaleCosts;
import dev.assay.simulator.fuel.environment.TestLoggers;
import java.io.PrintStream;
import java.util.Optional;
import java.util.Set;

/** The state of the running test of a JUnit lab. It is static because rewritten code has to reach it. */
public final class RunningTest {
    /** Whether this process is one of the standard runtime, in which nothing is metered. */
    public static final boolean IS_STANDARD = "standard".equals(System.getProperty("assay.runtime"));

    /** Whether this process runs a student's tests on one of the lab's solutions, which they must not inspect. */
    public static final boolean IS_ON_SOLUTION = Boolean.getBoolean("assay.onSolution");

    private static final String NOT_IN_SOLUTION =
            "It uses a class or member that the solution does not offer. Test only what the handout specifies.";

    private static ClassLoader loader;
    private static Set<String> submitted = Set.of();
    private static Obstacle obstacle;
    private static volatile String overruled;
    private static PrintStream out;
    private static PrintStream err;

    /** Why a trap has stopped a test. */
    public record Obstacle(String reason, Rule rule) {}

    /** The kinds of traps, named like the rules in a score. */
    public enum Rule {
        API,
        UNSUPPORTED,
        FORBIDDEN,
        ACCEPTED
    }

    private RunningTest() {}

    /**
     * Starts a test whose classes, and those of the submission, come from this loader.
     *
     * @param submittedClasses contains the binary names of the submission's classes, and of no test
     */
    public static void begin(ClassLoader classes, Set<String> submittedClasses) {
        loader = classes;
        submitted = submittedClasses;
        bindDescriptors();
        obstacle = null;
        overruled = null;
        KeyOrder.addLast(true);
        VirtualClock.restart();
        CoverageProbes.restart();
        TestLoggers.beginTest(VirtualClock::currentTimeMillis);
        Appends.restart();
        DefaultLocale.restart();
        LocaleCosts.restart();
        ConstructorArguments.restart();
    }

    /** Points the substitute for {@code FileDescriptor} at the current streams, whatever replaces them later. */
    public static void bindDescriptors() {
        out = System.out;
        err = System.err;
    }

    public static PrintStream out() {
        return out;
    }

    public static PrintStream err() {
        return err;
    }

    /** Drops the reference to the test's classes. */
    public static void end() {
        loader = null;
        KeyOrder.addLast(false);
        TestLoggers.endTest();
        Appends.restart();
        DefaultLocale.restart();
        LocaleCosts.restart();
        ConstructorArguments.restart();
    }

    /** Whether a class is the submission's, and not a test's or a library's. */
    public static boolean isSubmitted(Class<?> type) {
        return submitted.contains(type.getName());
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
        // The reason would describe the solution's declarations, and call them the student's.
        throw trap(new Obstacle(IS_ON_SOLUTION ? NOT_IN_SOLUTION : reason, Rule.API));
    }

    /** As {@link #stop}, for an instruction that uses something that the runtime lacks. */
    public static Exhausted unsupported(String reason) {
        throw trap(new Obstacle(reason, Rule.UNSUPPORTED));
    }

    /** As {@link #stop}, for a forbidden instruction in a source file that the course gave to students. */
    public static Exhausted forbidden(String reason) {
        throw trap(new Obstacle(reason, Rule.FORBIDDEN));
    }

    /** Ends a test that is run again only to see whether the submission accepts what the solution rejects. It has. */
    public static Exhausted accepted() {
        throw trap(new Obstacle("Your code accepted what the solution rejects.", Rule.ACCEPTED));
    }

    private static Exhausted trap(Obstacle reached) {
        if (!Fuel.tripped()) {
            obstacle = reached;
        }
        throw Fuel.forbidden();
    }

    /** Notes that the test has received another answer than the submission gave, and why that answer was wrong. */
    static void overruled(String reason) {
        overruled = reason;
    }

    /** Why the last test must not pass, although none of its assertions may have failed. */
    public static Optional<String> overruled() {
        return Optional.ofNullable(overruled);
    }

    /** The reason of the trap that stopped the test, if one did. */
    public static Optional<Obstacle> obstacle() {
        return Optional.ofNullable(obstacle);
    }

    /** Returns and forgets the reason of the trap that stopped the test, if one did. */
    public static Optional<Obstacle> takeObstacle() {
        Optional<Obstacle> reason = Optional.ofNullable(obstacle);
        obstacle = null;
        return reason;
    }
}
