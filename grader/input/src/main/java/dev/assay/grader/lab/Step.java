package dev.assay.grader.lab;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * One step of a lab. The list of steps in lab.json defines the order in which students work.
 *
 * @param id short and unique among the steps; the id of a part only if the step completes that part
 * @param title what students build in this step
 * @param methods the skeleton's methods that students write or extend, as {@code Class.method}, in the order of work
 * @param tests ids of the public tests that pass once the step is finished
 * @param stress ids of the stress tests that pass once the step is finished
 * @param parts ids of the parts whose points are earned once the step is finished
 * @param needs ids of the earlier steps that this step builds on; absent if it declares none, and so needs them all
 */
public record Step(
        String id,
        String title,
        List<String> methods,
        List<String> tests,
        List<String> stress,
        List<String> parts,
        Optional<List<String>> needs) {
    /** Copies the lists. */
    public Step {
        methods = List.copyOf(methods);
        tests = List.copyOf(tests);
        stress = List.copyOf(stress);
        parts = List.copyOf(parts);
        needs = needs.map(List::copyOf);
    }

    /** Whether this step directly needs an earlier one. Steps that share a method always do. */
    boolean buildsOn(Step earlier) {
        return needs.map(ids -> ids.contains(earlier.id)).orElse(true)
                || methods.stream().anyMatch(earlier.methods::contains);
    }

    /** Whether this step lists a test, or completes the test's part. */
    public boolean has(LabManifest.Test test) {
        return tests.contains(test.id()) || stress.contains(test.id()) || parts.contains(test.part());
    }

    Step withoutTests(Collection<String> ids) {
        return new Step(
                id,
                title,
                methods,
                tests.stream().filter(test -> !ids.contains(test)).toList(),
                stress,
                parts,
                needs);
    }

    Step withPartsOf(Collection<String> ids) {
        List<String> kept = parts.stream().filter(ids::contains).toList();
        return new Step(id, title, methods, tests, stress, kept, needs);
    }

    Step withoutStressTests() {
        return new Step(id, title, methods, tests, List.of(), parts, needs);
    }
}
