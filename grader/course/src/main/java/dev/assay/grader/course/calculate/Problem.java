package dev.assay.grader.course.calculate;

import dev.assay.grader.course.model.Decision;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.io.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All open cases of one type and cause in one lab.
 *
 * @param labId empty if it concerns every lab
 * @param students the ids of the students whom its cases name or could affect
 * @param isSpared whether it concerns only {@linkplain SparedGrades grades that stay released} until they change
 * @param awaitsStudents whether its students can still fix it themselves, because the assignment is open for them
 */
public record Problem(
        ProblemReason type,
        String labId,
        List<Case> cases,
        Set<String> students,
        boolean isSpared,
        boolean awaitsStudents) {
    private static final int ID_DIGITS = 6;
    private static final Set<ProblemReason> LISTED_BY_LINE = Set.of(
            DoubtReason.NOT_TESTED,
            DoubtReason.DOUBTFUL_COPY,
            DoubtReason.FORBIDDEN_CALL,
            DoubtReason.TRUSTED_METHOD,
            DoubtReason.LOWERED_SCORE,
            DoubtReason.LOWERED_GRADE);

    /**
     * One occurrence.
     *
     * @param studentId empty if it is not about one student
     * @param evidence a digest of the facts; an acceptance lasts until it changes
     * @param labs for a doubt, the labs in which it could change the student's grade; otherwise empty
     */
    public record Case(String studentId, String description, String evidence, Set<String> labs) {}

    /** The same problem with only some of its cases. */
    Problem with(List<Case> some, boolean areSpared) {
        return new Problem(type, labId, some, students, areSpared, awaitsStudents);
    }

    /** The same problem with only one student's cases; empty if none names them. */
    public Optional<Problem> about(String studentId) {
        List<Case> own =
                cases.stream().filter(one -> one.studentId().equals(studentId)).toList();
        return own.isEmpty() ? Optional.empty() : Optional.of(with(own, isSpared));
    }

    /** What {@code update --accept} takes. It changes with the cases, so nothing unseen is accepted. */
    public String id() {
        // The evidence of a fall is only its number, which a dry run and a later regrade give to different scores.
        Stream<String> scores = type == DoubtReason.LOWERED_SCORE
                ? cases.stream().map(Case::description).sorted()
                : Stream.empty();
        String facts = Stream.concat(evidence().stream(), scores).collect(Collectors.joining(" "));
        return Sha256.hex(facts.getBytes(StandardCharsets.UTF_8)).substring(0, ID_DIGITS);
    }

    private List<String> evidence() {
        return cases.stream().map(Case::evidence).sorted().toList();
    }

    /** Whether it withholds grades. */
    public boolean isBlocking() {
        return type.kind() != ProblemReason.Kind.NOTE && !isSpared;
    }

    /** Whether it withholds grades until staff act. Work in progress, by students or markers, withholds without that. */
    public boolean needsStaff() {
        return isBlocking() && !isInProgress();
    }

    /** Whether it ends in the ordinary course of work, when students submit again or markers finish. */
    public boolean isInProgress() {
        return awaitsStudents || type.isProgress();
    }

    /** The decision that accepts these cases. */
    public Decision acceptance() {
        return new Decision.Accept("%s (%s%s)".formatted(id(), prefix(), type.message()), evidence());
    }

    /** The id, the lab, the doubt with its remedy, and the cases. */
    public String describe() {
        return describe(_ -> true);
    }

    /** The same for a terminal. Some types take a line for each student, because each has another reason. */
    public List<String> lines() {
        return !LISTED_BY_LINE.contains(type)
                ? List.of(describe())
                : Stream.concat(
                                Stream.of(describe(_ -> false)),
                                cases.stream().map(one -> "  " + Wording.oneLine(one.description())))
                        .toList();
    }

    long namedStudents() {
        return cases.stream()
                .map(Case::studentId)
                .filter(id -> !id.isEmpty())
                .distinct()
                .count();
    }

    /** Like {@link #describe()}, but with only the first student's cases and the number of students. It must name one. */
    public String counted() {
        String first = cases.stream()
                .map(Case::studentId)
                .filter(id -> !id.isEmpty())
                .findFirst()
                .orElseThrow();
        return describe(one -> one.studentId().isEmpty() || one.studentId().equals(first))
                + " and others, %d students in all (`assay class update --verbose` lists them)"
                        .formatted(namedStudents());
    }

    /** The lab, the doubt and the number of cases, without the remedy. */
    public String summary() {
        return "%s%s (%s)".formatted(prefix(), type.message(), Wording.count(cases.size(), "case"));
    }

    /** Whether it says that something has changed since the grades were computed. */
    public boolean isStale() {
        return type.kind() == ProblemReason.Kind.STALE;
    }

    /** The same with only some cases. */
    public String describe(Predicate<Case> isShown) {
        String all = cases.stream()
                .filter(isShown)
                .map(Case::description)
                .filter(text -> !text.isEmpty())
                .distinct()
                .collect(Collectors.joining(", "));
        return Wording.oneLine(label()
                + prefix()
                + (isSpared ? "released before the upgrade, and not withheld: " : "")
                + (awaitsStudents ? "students can still fix this: " + type.message() : type.text())
                + (all.isEmpty() ? "" : ": " + all));
    }

    /** A reminder of a problem that has been shown in full: its id, its message and whom it names. */
    public String reminder() {
        List<String> names = cases.stream()
                .map(Case::studentId)
                .filter(id -> !id.isEmpty())
                .distinct()
                .toList();
        return Wording.oneLine(label() + prefix() + type.message() + (names.isEmpty() ? "" : ": " + listed(names)));
    }

    /** The ids of at least one student, or their number if there are too many to list. */
    public static String listed(List<String> studentIds) {
        return studentIds.size() > Term.MAX_LISTED
                ? Wording.count(studentIds.size(), "student")
                : String.join(", ", studentIds);
    }

    private String label() {
        return needsStaff() || type.isAcceptable() ? "[id %s] ".formatted(id()) : "";
    }

    private String prefix() {
        return labId.isEmpty() ? "" : labId + ": ";
    }
}
