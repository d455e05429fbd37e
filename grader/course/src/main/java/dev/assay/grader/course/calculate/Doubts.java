package dev.assay.grader.course.calculate;

import dev.assay.grader.course.model.Attempt;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The one rule that decides which doubts about a student's grades matter: it calculates the term under each
 * alternative, and keeps those under which a grade differs.
 *
 * <p>Suppose that a punctual attempt earns 75. A second one, which does not compile, came a day late according to an
 * unrecorded push, and a day costs 30 %. Neither doubt matters alone: a full score would give 70, and a punctual
 * attempt that does not compile gives 0. Together they give 100, so both are open, and the case reads "75 now, up to
 * 100". With only the first doubt, the 75 is released.
 */
final class Doubts {
    private record Stated(DoubtReason reason, Mark mark, Doubt doubt) {
        StudentTerm applyTo(StudentTerm term) {
            return doubt.alternative().applyTo(term, mark.labId());
        }
    }

    private record CaseKey(DoubtReason reason, String labId, Evidence evidence) {}

    private final StudentTerm term;
    private final Map<String, Integer> current;
    private final Map<CaseKey, OpenDoubt> open = new LinkedHashMap<>();

    private Doubts(StudentTerm term) {
        this.term = term;
        current = term.points();
    }

    /** The open doubts of one student, who has an inquiry for each lab from which they are not excused. */
    static List<OpenDoubt> of(List<Inquiry> grades) {
        List<Stated> stated = new ArrayList<>();
        for (Inquiry grade : grades) {
            for (DoubtReason reason : DoubtReason.values()) {
                reason.read(grade).forEach(doubt -> {
                    boolean applies = !hasLapsed(grade, doubt) && !isForLaterCheckpoint(grade, doubt);
                    if (applies && !grade.isAccepted(reason, doubt.evidence())) {
                        stated.add(new Stated(reason, grade.mark(), doubt));
                    }
                });
            }
        }
        return stated.isEmpty() ? List.of() : new Doubts(grades.getFirst().term()).judge(stated);
    }

    /** Later work supersedes an assumed score, unless the attempt in doubt is still the one that counts. */
    private static boolean hasLapsed(Inquiry grade, Doubt doubt) {
        if (!doubt.isAssumed()) {
            return false;
        }
        Attempt doubted = doubt.alternative().subject().orElseThrow();
        UploadContents uploads = new UploadContents(grade.ledger(), grade.labId());
        return !grade.counts(doubted)
                && grade.attemptsAfter(doubted).anyMatch(later -> later.score().isGraded() && uploads.isWork(later));
    }

    /** Late work in a shared repository is for the next checkpoint, unless it counts for this one or may be on time. */
    private static boolean isForLaterCheckpoint(Inquiry grade, Doubt doubt) {
        return !(doubt.alternative() instanceof Alternative.OtherTime)
                && doubt.alternative()
                        .subject()
                        .filter(one -> LabChecks.isCommit(one) && grade.isLate(one.submittedAt()) && !grade.counts(one))
                        .filter(one -> doubt.isAssumed() || !grade.attempts().contains(one))
                        .isPresent()
                && grade.hasLaterCheckpoint();
    }

    private List<OpenDoubt> judge(List<Stated> stated) {
        stated.forEach(one -> open(one, one.applyTo(term).points(), current.keySet()));
        for (boolean favors : List.of(true, false)) {
            judgeTogether(stated.stream()
                    .filter(one -> one.doubt().alternative().favorsStudent() == favors)
                    .toList());
        }
        return List.copyOf(open.values());
    }

    /** Finds the grades that only several alternatives together change, and the alternatives that are needed for that. */
    private void judgeTogether(List<Stated> all) {
        if (all.size() < 2) {
            return;
        }
        Set<String> labs = differences(pointsUnder(all));
        open.values().forEach(one -> labs.removeAll(one.labs()));
        for (String lab : labs) {
            List<Stated> needed = new ArrayList<>(all);
            for (Stated one : all) {
                List<Stated> others =
                        needed.stream().filter(other -> !other.equals(one)).toList();
                if (differences(pointsUnder(others)).contains(lab)) {
                    needed.remove(one);
                }
            }
            needed.forEach(one -> open(one, pointsUnder(needed), Set.of(lab)));
        }
    }

    private Map<String, Integer> pointsUnder(List<Stated> some) {
        StudentTerm changed = term;
        for (Stated one : some) {
            changed = one.applyTo(changed);
        }
        return changed.points();
    }

    private Set<String> differences(Map<String, Integer> other) {
        return current.keySet().stream()
                .filter(lab -> !current.get(lab).equals(other.get(lab)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void open(Stated one, Map<String, Integer> after, Set<String> labs) {
        for (String lab : differences(after)) {
            if (labs.contains(lab)) {
                OpenDoubt doubt = open.computeIfAbsent(
                        new CaseKey(
                                one.reason(), one.mark().labId(), one.doubt().evidence()),
                        _ -> new OpenDoubt(one.reason(), one.mark(), new ArrayList<>(), new TreeMap<>()));
                doubt.doubts().add(one.doubt());
                doubt.outcomes().computeIfAbsent(lab, _ -> new TreeSet<>()).add(after.get(lab));
            }
        }
    }
}
