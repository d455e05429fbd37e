package dev.assay.simulator.fuel.junit;

import dev.assay.simulator.fuel.Bulk;
import dev.assay.simulator.fuel.Fuel;
import dev.assay.simulator.fuel.library.InPlaceOf;
import java.util.ArrayList;
import java.util.List;

/** What rewritten code calls in a lab with efficiency assertions. Other labs do not pay for these calls. */
public final class MeasuredCode {
    /** While this is set, the submission's {@code assert} statements are disabled. They often check a whole structure. */
    public static boolean isInAssertion;

    /** While this is set, so are those of the course's libraries, which are rewritten with the tests. */
    public static boolean isInOperation;

    private static final List<Class<?>> INITIALIZED = new ArrayList<>();

    private static long linesRun;
    private static LineCosts costs;

    private MeasuredCode() {}

    /** A line of the submission begins, or continues after a call. */
    public static void at(String file, int line) {
        linesRun++;
        if (costs != null) {
            costs.moveTo(file, line);
        }
    }

    /** A class of the submission that has static fields has been initialized. */
    public static void initialized(Class<?> type) {
        INITIALIZED.add(type);
    }

    /** Those classes. Reading their fields runs no code of the submission. */
    public static List<Class<?>> initializedClasses() {
        return List.copyOf(INITIALIZED);
    }

    /** Forgets the classes of the previous test. */
    public static void forgetClasses() {
        INITIALIZED.clear();
    }

    /** A number that increases whenever the submission runs. */
    public static long linesRun() {
        return linesRun;
    }

    /** Begins or ends a measured operation. */
    public static void setInOperation(boolean isIn) {
        isInOperation = isIn;
        Fuel.countEachElement(isIn);
    }

    /** Adds the costs of the lines that run from now on to this record; null for none. */
    public static void record(LineCosts next) {
        if (costs != null) {
            costs.moveTo(null, 0);
        }
        costs = next;
    }

    /** Ends an assertion. */
    public static void end() {
        isInAssertion = false;
        setInOperation(false);
        record(null);
    }

    /** Elsewhere these cost the whole text, which would make removing the last character look linear. */
    @InPlaceOf("java/lang/StringBuilder")
    public static final class Deletions {
        private Deletions() {}

        public static StringBuilder deleteCharAt(StringBuilder text, int index) {
            Bulk.of(text.deleteCharAt(index).length() - index);
            return text;
        }

        public static StringBuilder delete(StringBuilder text, int start, int end) {
            Bulk.of(text.delete(start, end).length() - start);
            return text;
        }
    }
}
