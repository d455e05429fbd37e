package dev.assay.grader.lab;

import java.util.Collection;
import java.util.List;

/**
 * One step of a lab. The list of steps in lab.json defines the order in which students work.
 *
 * @param id short and unique among the steps; the id of a part only if the step completes that part
 * @param title what students build in this step
 * @param methods the skeleton's methods that students write or extend, as {@code Class.method}, in the order of work
 * @param tests ids of the public tests that pass once the step is finished
 * @param stress ids of the stress tests that pass once the step is finished
 * @param parts ids of the parts whose points are earned once the step is finished
 */
public record Step(
        String id, String title, List<String> methods, List<String> tests, List<String> stress, List<String> parts) {
    /** Copies the lists. */
    public Step {
        methods = List.copyOf(methods);
        tests = List.copyOf(tests);
        stress = List.copyOf(stress);
        parts = List.copyOf(parts);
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
                parts);
    }

    Step withoutStressTests() {
        return new Step(id, title, methods, tests, List.of(), parts);
    }
}
