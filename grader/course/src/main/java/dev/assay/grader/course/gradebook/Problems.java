package dev.assay.grader.course.gradebook;

import dev.assay.grader.course.Decision;
import dev.assay.grader.course.Entry;
import dev.assay.grader.course.Student;
import dev.assay.grader.io.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Collects the cases that the instructor has not accepted. */
final class Problems {
    private static final int EVIDENCE_DIGITS = 16;

    /** Inserting a row above does not change the evidence. */
    private static final Pattern ROW = Pattern.compile(", row \\d+");

    private final Set<String> accepted = new HashSet<>();
    private final Map<String, Map<ProblemType, Set<Problem.Case>>> cases = new TreeMap<>();

    Problems(List<Entry> history) {
        for (Entry entry : history) {
            if (entry.decision() instanceof Decision.Accept accept) {
                accepted.addAll(accept.evidence());
            }
        }
    }

    /** Adds a case that is not about one student. */
    void add(ProblemType type, String labId, String description) {
        addCase(type, labId, "", description, description);
    }

    /**
     * Adds a student's case.
     *
     * @param detail follows the student's name; may be empty
     * @param evidence what else must stay the same for an acceptance to last
     */
    void add(ProblemType type, String labId, Student student, String detail, Object... evidence) {
        addCase(
                type,
                labId,
                student.id(),
                student.label() + (detail.isEmpty() ? "" : " [" + detail + "]"),
                detail + Arrays.toString(evidence));
    }

    void addCase(ProblemType type, String labId, String studentId, String description, String evidence) {
        String digest = Sha256.hex(String.join(
                                "\n",
                                type.name(),
                                labId,
                                studentId,
                                ROW.matcher(evidence).replaceAll(""))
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
