package dev.assay.grader.course.write;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects students by the reason for which they need attention, so that each reason is one message with all names. */
public final class SkippedStudents {
    private final Map<String, Set<String>> byReason = new LinkedHashMap<>();

    /** Adds a student under a reason. */
    public void add(String reason, String student) {
        byReason.computeIfAbsent(reason, _ -> new LinkedHashSet<>()).add(student);
    }

    /** "REASON: A, B" for each reason, in the order in which they were first added. */
    public List<String> notes() {
        return byReason.entrySet().stream()
                .map(one -> one.getKey() + ": " + String.join(", ", one.getValue()))
                .toList();
    }
}
