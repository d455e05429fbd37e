package dev.assay.grader.course.calculate;

import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.io.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Collects the cases that the instructor has not accepted. */
final class Problems {
    private static final int EVIDENCE_DIGITS = 16;

    private final Set<String> accepted = new HashSet<>();
    private final Map<String, Map<ProblemType, Set<Problem.Case>>> cases = new TreeMap<>();

    Problems(List<Entry> history) {
        for (Entry entry : history) {
            if (entry.decision() instanceof Decision.Accept accept) {
                accepted.addAll(accept.evidence());
            }
        }
    }

    /** Adds a note that is not about one student. A note cannot be accepted, so it needs no evidence. */
    void note(ProblemType type, String labId, String description) {
        add(type, labId, "", description, Evidence.of());
    }

    /** Adds a student's case. The detail follows the student's name, and may be empty. */
    void add(ProblemType type, String labId, Student student, String detail, Evidence evidence) {
        add(type, labId, student.id(), student.label() + (detail.isEmpty() ? "" : " [" + detail + "]"), evidence);
    }

    /** Adds a case of which there is nothing more to say than whose it is. */
    void add(ProblemType type, String labId, Student student) {
        add(type, labId, student, "", Evidence.of());
    }

    /** @param studentId empty if it is not about one student */
    void add(ProblemType type, String labId, String studentId, String description, Evidence evidence) {
        String digest = Sha256.hex(String.join("\n", type.name(), labId, studentId, evidence.text())
                        .getBytes(StandardCharsets.UTF_8))
                .substring(0, EVIDENCE_DIGITS);
        if (!accepted.contains(digest)) {
            cases.computeIfAbsent(labId, _ -> new EnumMap<>(ProblemType.class))
                    .computeIfAbsent(type, _ -> new LinkedHashSet<>())
                    .add(new Problem.Case(studentId, description, digest));
        }
    }

    /** Blocking problems first. */
    List<Problem> all() {
        List<Problem> all = new ArrayList<>();
        cases.forEach((labId, byType) ->
                byType.forEach((type, found) -> all.add(new Problem(type, labId, List.copyOf(found)))));
        return all.stream()
                .sorted(Comparator.comparing(problem -> !problem.isBlocking()))
                .toList();
    }
}
