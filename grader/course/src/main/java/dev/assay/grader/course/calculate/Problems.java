package dev.assay.grader.course.calculate;

import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.input.io.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Collects the cases that the instructor has not accepted. */
final class Problems {
    private static final int EVIDENCE_DIGITS = 16;

    private final Set<String> accepted = new HashSet<>();
    private static final Comparator<ProblemReason> ORDER = Comparator.comparingInt(ProblemReason.all()::indexOf);
    private final Map<Key, Found> cases = new TreeMap<>(
            Comparator.comparing(Key::labId).thenComparing(Key::type, ORDER).thenComparing(Key::cause));

    private final Map<String, String> renames;

    private record Key(String labId, ProblemReason type, String cause) {}

    private record Found(Set<Problem.Case> cases, Set<String> students) {}

    /** Takes the current names of assignments by their former names, under which problems may have been accepted. */
    Problems(List<Entry> history, Map<String, String> renames) {
        this.renames = renames;
        for (Entry entry : history) {
            if (entry.decision() instanceof Decision.Accept accept) {
                accepted.addAll(accept.evidence());
            }
        }
    }

    /** Adds a note that is not about one student. It is new whenever its description is. */
    void note(ProblemType type, String labId, String description) {
        add(type, labId, "", description, Evidence.of(description));
    }

    /** Adds a student's case. The detail follows the student's name, and may be empty. */
    void add(ProblemType type, String labId, Student student, String detail, Evidence evidence) {
        add(type, labId, student.id(), student.label() + (detail.isEmpty() ? "" : " [" + detail + "]"), evidence);
    }

    /** Adds a case of which there is nothing more to say than whose it is. */
    void add(ProblemType type, String labId, Student student) {
        add(type, labId, student, "", Evidence.of());
    }

    /** Adds a case that is not about one student, but could change the grades of some. */
    void add(ProblemType type, String labId, List<String> affected, String description, Evidence evidence) {
        add(type, labId, "", affected, description, evidence);
    }

    /** @param studentId empty if it is not about one student */
    void add(ProblemType type, String labId, String studentId, String description, Evidence evidence) {
        add(type, labId, studentId, List.of(studentId), description, evidence);
    }

    private void add(
            ProblemType type,
            String labId,
            String studentId,
            List<String> affected,
            String description,
            Evidence evidence) {
        if (!isAccepted(type, labId, studentId, evidence)) {
            String digest = digest(cause(type, evidence), labId, studentId, evidence.text());
            add(type, labId, evidence, new Problem.Case(studentId, description, digest, Set.of()), affected);
        }
    }

    /** Adds a doubt that matters. */
    void add(OpenDoubt doubt, String description) {
        String studentId = doubt.mark().student().id();
        Problem.Case one = new Problem.Case(studentId, description, digest(doubt), doubt.labs());
        add(doubt.reason(), doubt.mark().labId(), doubt.evidence(), one, List.of(studentId));
    }

    private void add(ProblemReason type, String labId, Evidence evidence, Problem.Case one, List<String> affected) {
        Key key = new Key(labId, type, cause(type, evidence));
        Found found = cases.computeIfAbsent(key, _ -> new Found(new LinkedHashSet<>(), new HashSet<>()));
        found.cases().add(one);
        found.students().addAll(affected);
    }

    /** Adds a case, and returns whether the instructor has accepted it. */
    boolean ask(ProblemType type, String labId, String studentId, String description, Evidence evidence) {
        add(type, labId, studentId, description, evidence);
        return isAccepted(type, labId, studentId, evidence);
    }

    /** Whether the instructor has accepted a problem that is about this attempt, or about its push among these. */
    boolean isAnyAccepted(String labId, Attempt attempt, List<Push> pushes) {
        return !accepted.isEmpty()
                && Evidence.about(labId, attempt, pushes).stream()
                        .anyMatch(one -> isAccepted(
                                one.getKey(), labId, attempt.student().id(), one.getValue()));
    }

    boolean isAccepted(ProblemReason type, String labId, String studentId, Evidence evidence) {
        return !accepted.isEmpty()
                && acceptance(type, labId, studentId, evidence).isPresent();
    }

    /** Whether an {@link #acceptance} has not been undone. */
    boolean isInForce(String acceptance) {
        return accepted.contains(acceptance);
    }

    /** The digest under which a case is accepted; empty if it is not. */
    Optional<String> acceptance(ProblemReason type, String labId, String studentId, Evidence evidence) {
        List<String> names = new ArrayList<>(List.of(labId));
        Set<String> texts = new HashSet<>(Set.of(evidence.text()));
        renames.forEach((former, name) -> {
            if (name.equals(labId)) {
                names.add(former);
            }
            texts.add(evidence.text().replaceAll("(?<![\\w-])" + Pattern.quote(name) + "(?![\\w./-])", former));
        });
        return names.stream()
                .flatMap(name -> texts.stream().map(text -> digest(cause(type, evidence), name, studentId, text)))
                .filter(accepted::contains)
                .findFirst();
    }

    /** The evidence of a doubt's case. */
    static String digest(OpenDoubt doubt) {
        Mark mark = doubt.mark();
        return digest(
                cause(doubt.reason(), doubt.evidence()),
                mark.labId(),
                mark.student().id(),
                doubt.evidence().text());
    }

    private static String cause(ProblemReason type, Evidence evidence) {
        return evidence.cause().orElse(type.name());
    }

    static String digest(String cause, String labId, String studentId, String evidence) {
        return Sha256.hex(String.join("\n", cause, labId, studentId, evidence).getBytes(StandardCharsets.UTF_8))
                .substring(0, EVIDENCE_DIGITS);
    }

    /**
     * By lab, and then by reason and cause. The cases that students can still fix are a problem apart from the others.
     *
     * @param isOpen whether an assignment is open for a student, by their ids
     */
    List<Problem> all(BiPredicate<String, String> isOpen) {
        List<Problem> all = new ArrayList<>();
        cases.forEach((key, found) -> {
            Predicate<String> canFix = student -> key.type().isUpToStudent() && isOpen.test(key.labId(), student);
            Map<Boolean, List<Problem.Case>> parts =
                    found.cases().stream().collect(Collectors.partitioningBy(one -> canFix.test(one.studentId())));
            Map<Boolean, Set<String>> students =
                    found.students().stream().collect(Collectors.partitioningBy(canFix, Collectors.toSet()));
            for (boolean awaits : List.of(false, true)) {
                if (!parts.get(awaits).isEmpty()) {
                    all.add(new Problem(
                            key.type(), key.labId(), parts.get(awaits), students.get(awaits), false, awaits));
                }
            }
        });
        return all;
    }
}
