package dev.assay.simulator.fuel.junit;

import dev.assay.simulator.fuel.ObjectMethods;
import java.util.Objects;

/** Keeps a submission from passing assertions with an {@code equals} method that always returns true. */
public final class EqualsGuard {
    private EqualsGuard() {}

    /**
     * Called with the result of each {@code equals} method of a submission. Equality is symmetric, so an object of the
     * JDK, such as the expected string or list, has to agree.
     */
    public static boolean confirm(boolean isEqual, Object self, Object other) {
        if (!isEqual || other == null) {
            return false;
        }
        Class<?> type = other.getClass();
        boolean isOwn = !type.isArray()
                && Objects.equals(type.getClassLoader(), self.getClass().getClassLoader());
        return isOwn || ObjectMethods.equals(other, self);
    }
}
