package dev.assay.grader.admit;

import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.exam.protocol.HiddenParts;
import dev.assay.grader.junit.TestJar;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Works out the {@link HiddenParts} of a JUnit lab. */
final class HiddenTests {
    /** JUnit's settings apply to all tests, whichever jar has them. */
    private static final String SETTINGS = "junit-platform.properties";

    private final TestJar open;
    private final TestJar hidden;
    private final Set<String> reflection;

    HiddenTests(TestJar open, TestJar hidden, CourseCode course) {
        this.open = open;
        this.hidden = hidden;
        this.reflection = hidden.classes().isEmpty()
                ? Set.of()
                : course.wayToReflection().stream().collect(Collectors.toSet());
    }

    /** Adds the parts to the entries of a linked submission. */
    void markIn(Map<String, byte[]> entries) {
        HiddenParts.ENTRIES.addTo(
                entries, entries.keySet().stream().filter(this::isHidden).collect(Collectors.toSet()));
        HiddenParts.REFLECTION.addTo(entries, reflection);
    }

    private boolean isHidden(String key) {
        String kind = key.substring(0, key.indexOf(':') + 1);
        String name = key.substring(kind.length());
        return switch (kind) {
            case ExaminationOrder.TEST_CLASS, ExaminationOrder.UNUSABLE_CLASS ->
                // Compiling a test again for a submission can change its nested classes.
                isHiddenClass(ClassNameForms.internal(name))
                        || isHiddenClass(TestLinkage.outermost(ClassNameForms.internal(name)));
            case ExaminationOrder.RESOURCE, ExaminationOrder.HIDDEN_RESOURCE ->
                hidden.resources().containsKey(name) && !open.resources().containsKey(name) && !name.equals(SETTINGS);
            default -> false;
        };
    }

    private boolean isHiddenClass(String name) {
        return hidden.classes().containsKey(name) && !open.classes().containsKey(name);
    }
}
