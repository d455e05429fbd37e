package dev.assay.grader.input.lab;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * What only the manifest of a JUnit lab states. The tests of such a lab are ordinary JUnit tests that call the
 * submission's classes directly.
 *
 * @param classes the fully qualified names of the top-level classes that students write; at least one
 * @param fuel by test id, the instruction budget of each test that is expensive for the reference solution
 * @param runWithClass ids of the tests that rely on what earlier tests of their class have done
 * @param timeoutFactors by test id, by what its declared timeouts are multiplied; they do not apply to other tests
 * @param waitSeconds by test id, how long a test may be idle in the standard runtime, whatever its {@code fuel}
 * @param unsupportedCalls by test id, the calls that the loopback network refuses while the reference solution runs
 * @param skipped test methods that are not part of the lab, each as {@code Type#method}
 * @param trustedMethods the students' methods whose answers tests take for their verdict
 * @param hasSeedPerTest whether each test draws its own random numbers, instead of the same ones as the others
 */
public record JUnitSettings(
        List<String> classes,
        Map<String, Long> fuel,
        Set<String> runWithClass,
        Map<String, Integer> timeoutFactors,
        Map<String, Integer> waitSeconds,
        Map<String, List<String>> unsupportedCalls,
        List<String> skipped,
        JUnitSetup setup,
        List<TrustedMethod> trustedMethods,
        boolean hasSeedPerTest) {
    /** The value of {@code kind} in lab.json. */
    public static final String KIND = "junit";

    public static final int MIN_WAIT_SECONDS = 20;
    public static final int MAX_WAIT_SECONDS = 1_800;

    /** Copies the collections. */
    public JUnitSettings {
        classes = List.copyOf(classes);
        fuel = Map.copyOf(fuel);
        runWithClass = Set.copyOf(runWithClass);
        timeoutFactors = Map.copyOf(timeoutFactors);
        waitSeconds = Map.copyOf(waitSeconds);
        unsupportedCalls = Map.copyOf(unsupportedCalls);
        skipped = List.copyOf(skipped);
        trustedMethods = List.copyOf(trustedMethods);
    }

    /** Settings without trusted methods, in which all tests draw the same random numbers. */
    public JUnitSettings(
            List<String> classes,
            Map<String, Long> fuel,
            Set<String> runWithClass,
            Map<String, Integer> timeoutFactors,
            Map<String, Integer> waitSeconds,
            Map<String, List<String>> unsupportedCalls,
            List<String> skipped,
            JUnitSetup setup) {
        this(
                classes,
                fuel,
                runWithClass,
                timeoutFactors,
                waitSeconds,
                unsupportedCalls,
                skipped,
                setup,
                List.of(),
                false);
    }

    /** Settings with the default setup. */
    public JUnitSettings(List<String> classes, Map<String, Long> fuel, Set<String> runWithClass, List<String> skipped) {
        this(classes, fuel, runWithClass, Map.of(), Map.of(), Map.of(), skipped, JUnitSetup.DEFAULT);
    }

    /** The same settings with other classes for students to write. */
    public JUnitSettings testing(List<String> otherClasses) {
        return changed(copy -> copy.classes = otherClasses);
    }

    /** The same settings with other budgets, and with other tests that run with their class. */
    public JUnitSettings with(Map<String, Long> otherFuel, Set<String> otherRunWithClass) {
        return changed(copy -> {
            copy.fuel = otherFuel;
            copy.runWithClass = otherRunWithClass;
        });
    }

    /** The same settings with other factors for timeouts, and other limits on waiting. */
    public JUnitSettings timing(Map<String, Integer> factors, Map<String, Integer> waits) {
        return changed(copy -> {
            copy.timeoutFactors = factors;
            copy.waitSeconds = waits;
        });
    }

    /** The same settings with other unsupported calls of the reference solution. */
    public JUnitSettings expecting(Map<String, List<String>> calls) {
        return changed(copy -> copy.unsupportedCalls = calls);
    }

    /** The same settings with other skipped methods. */
    public JUnitSettings skipping(List<String> methods) {
        return changed(copy -> copy.skipped = methods);
    }

    /** The same settings with other trusted methods. */
    public JUnitSettings trusting(List<TrustedMethod> methods) {
        return changed(copy -> copy.trustedMethods = methods);
    }

    /** The same settings, but each test draws its own random numbers. */
    public JUnitSettings seedingEachTest() {
        return changed(copy -> copy.hasSeedPerTest = true);
    }

    /** The same settings without what they say about hidden tests. Skipped methods may be among those. */
    JUnitSettings forStudents(Predicate<String> isHiddenTest) {
        return skipping(List.of())
                .trusting(trustedMethods.stream()
                        .filter(one -> !isHiddenTest.test(one.rejectingTest()))
                        .toList());
    }

    public JUnitSettings with(JUnitSetup other) {
        return changed(copy -> copy.setup = other);
    }

    public JUnitSettings with(ThreadOptions threads) {
        return with(new JUnitSetup(
                setup.runtime(), setup.release(), setup.supplied(), setup.libraryClasses(), threads, setup.project()));
    }

    private final class Copy {
        private List<String> classes = JUnitSettings.this.classes;
        private Map<String, Long> fuel = JUnitSettings.this.fuel;
        private Set<String> runWithClass = JUnitSettings.this.runWithClass;
        private Map<String, Integer> timeoutFactors = JUnitSettings.this.timeoutFactors;
        private Map<String, Integer> waitSeconds = JUnitSettings.this.waitSeconds;
        private Map<String, List<String>> unsupportedCalls = JUnitSettings.this.unsupportedCalls;
        private List<String> skipped = JUnitSettings.this.skipped;
        private JUnitSetup setup = JUnitSettings.this.setup;
        private List<TrustedMethod> trustedMethods = JUnitSettings.this.trustedMethods;
        private boolean hasSeedPerTest = JUnitSettings.this.hasSeedPerTest;
    }

    private JUnitSettings changed(Consumer<Copy> change) {
        Copy copy = new Copy();
        change.accept(copy);
        return new JUnitSettings(
                copy.classes,
                copy.fuel,
                copy.runWithClass,
                copy.timeoutFactors,
                copy.waitSeconds,
                copy.unsupportedCalls,
                copy.skipped,
                copy.setup,
                copy.trustedMethods,
                copy.hasSeedPerTest);
    }
}
