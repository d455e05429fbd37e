package dev.assay.simulator.fuel.junit;

import dev.assay.simulator.fuel.Fuel;
import dev.assay.simulator.fuel.ObjectMethods;
import java.util.Arrays;
import java.util.Objects;

/**
 * Keeps a submission from passing assertions with an {@code equals} method that lies. Equality is symmetric, so an
 * object of the JDK or of a test, such as the expected list, has to agree. It is asked before the student's method runs.
 * A test that got the corrected answer cannot pass, because it may be the one that checks for this mistake.
 */
public final class EqualsGuard {
    /** Set while the other object is asked, which may ask the student's object in turn. */
    private static final ThreadLocal<Boolean> IS_ASKING = ThreadLocal.withInitial(() -> false);

    private record Answer(Object other, boolean isEqual) {}

    private EqualsGuard() {}

    /** Called when an {@code equals} method of a submission starts. Returns the last argument of {@link #confirm}. */
    public static Object ask(Object self, Object other) {
        if (other == null) {
            return new Answer(null, false);
        }
        return !canJudge(other, self) || IS_ASKING.get() ? null : new Answer(other, agrees(other, self));
    }

    /** Called with that method's result. Ends the test if the method has made two different objects equal. */
    public static boolean confirm(boolean isEqual, Object self, Object asked) {
        if (!(asked instanceof Answer before) || before.isEqual()) {
            return isEqual;
        }
        if (isEqual && isCalledByTest()) {
            RunningTest.overruled("An equals method of your code returned true for "
                    + (before.other() == null ? "null." : "an object that does not consider itself equal to yours."));
        }
        if (before.other() != null && agrees(before.other(), self)) {
            throw RunningTest.stop("An equals method of your code changed one of the objects that it compared.");
        }
        return false;
    }

    /** The submission then has no frames except those of {@code equals} methods. */
    private static boolean isCalledByTest() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.filter(frame -> RunningTest.isSubmitted(frame.getDeclaringClass()))
                        .allMatch(frame -> frame.getMethodName().startsWith("equals")));
    }

    /** A test's stub of one of the student's types need not implement {@code equals}, so its answer means nothing. */
    private static boolean canJudge(Object other, Object self) {
        Class<?> type = other.getClass();
        if (type.isArray()
                || !Objects.equals(type.getClassLoader(), self.getClass().getClassLoader())) {
            return true;
        }
        return !type.isInstance(self)
                && !inheritsFromSubmission(type)
                && !(other instanceof Iterable && self instanceof Iterable);
    }

    private static boolean inheritsFromSubmission(Class<?> type) {
        return type != null
                && (RunningTest.isSubmitted(type)
                        || inheritsFromSubmission(type.getSuperclass())
                        || Arrays.stream(type.getInterfaces()).anyMatch(EqualsGuard::inheritsFromSubmission));
    }

    private static boolean agrees(Object other, Object self) {
        int depth = Fuel.depth();
        IS_ASKING.set(true);
        try {
            return RunningTest.IS_STANDARD ? other.equals(self) : ObjectMethods.equals(other, self);
        } catch (RuntimeException thrown) {
            // For example, the student's list has no iterator. The test did not make this call, so it must not see it.
            Fuel.caught(thrown, depth - 1);
            return false;
        } finally {
            IS_ASKING.set(false);
        }
    }
}
