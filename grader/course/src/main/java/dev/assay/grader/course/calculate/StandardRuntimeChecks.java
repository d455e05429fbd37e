package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.lab.RefusedClass;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the points that correct code can lose in the standard runtime: to the allow-list, and to chance in a regrade.
 * Either one matters only if those points would raise the final grade.
 */
public final class StandardRuntimeChecks {
    private final Ledger ledger;
    private final String labId;
    private final Problems problems;
    private final List<RefusedClass> refusedClasses = new ArrayList<>();
    private final Map<Attempt, Integer> beforeOpenFall = new LinkedHashMap<>();
    private final Map<Attempt, Integer> beforeAcceptedFall = new LinkedHashMap<>();

    StandardRuntimeChecks(Ledger ledger, String labId, Problems problems) {
        this.ledger = ledger;
        this.labId = labId;
        this.problems = problems;
    }

    /** The refused classes in the attempts with an open {@link ProblemType#FORBIDDEN_CALL}, with repetitions. */
    public List<RefusedClass> refusedClasses() {
        return List.copyOf(refusedClasses);
    }

    /**
     * The attempts with an open {@link ProblemType#LOWERED_SCORE}, each with its earlier points in hundredths. If there are
     * none, those whose last fall is accepted, so that staff can change their minds.
     */
    public Map<Attempt, Integer> earlierPoints() {
        return new LinkedHashMap<>(beforeOpenFall.isEmpty() ? beforeAcceptedFall : beforeOpenFall);
    }

    /** Whether a version that did not withhold grades for forbidden calls has stored an attempt's graded sources. */
    public static boolean predatesChecks(Ledger ledger, String labId, Attempt attempt) {
        if (attempt.repair().isPresent()) {
            return RepairHistory.of(ledger, labId, attempt)
                    .current()
                    .filter(repair -> ledger.isAtMost(repair.number(), Setting.LAST_ACTION_OF_SCHEMA_10))
                    .isPresent();
        }
        return ledger.submissions(labId).get(attempt.student().id()).stream()
                .filter(one -> one.digest().equals(attempt.digest()))
                .anyMatch(one -> ledger.isAtMost(one.provenance().firstRun().number(), Setting.LAST_RUN_OF_SCHEMA_10));
    }

    /** Examines a student's attempts. {@code wouldRise} tells whether replacing one by another raises the final grade. */
    void check(Mark mark, BiPredicate<Attempt, Attempt> wouldRise) {
        for (Attempt attempt : mark.basis().standing().attempts()) {
            if (!attempt.score().isMetered()) {
                checkRefusals(mark, attempt, wouldRise);
                versions(attempt).forEach(sources -> checkFall(mark, attempt, sources, wouldRise));
            }
        }
    }

    /** The digests of an attempt's own sources and of its repairs. Repairing the code leaves an earlier fall open. */
    private Stream<String> versions(Attempt attempt) {
        List<Entry> repairs = attempt.repair().isEmpty()
                ? List.of()
                : RepairHistory.of(ledger, labId, attempt).actions();
        return Stream.concat(
                        Stream.of(attempt.digest()),
                        repairs.stream().map(one -> ((Decision.Repair) one.decision()).digest()))
                .distinct();
    }

    private void checkRefusals(Mark mark, Attempt attempt, BiPredicate<Attempt, Attempt> wouldRise) {
        // A kept score may itself have lost points to a refusal.
        List<StoredScore> kept = attempt.isAtFloor()
                ? ledger.loweredScores(labId, attempt.graded().digest())
                : List.of();
        StoredScore score = Stream.concat(Stream.of(attempt.score()), kept.stream())
                .filter(one -> one.tests().stream().anyMatch(StoredScore.Test::wasRefused))
                .max(Comparator.comparingInt(one -> one.withoutRefusals().score()))
                .orElse(attempt.score());
        Attempt unhindered = attempt.withScore(score.withoutRefusals());
        if (unhindered.points() <= attempt.points()
                || predatesChecks(ledger, labId, attempt)
                || !wouldRise.test(attempt, unhindered)) {
            return;
        }
        String classes = score.refusedClasses().stream()
                .map(RefusedClass::name)
                .distinct()
                .collect(Collectors.joining(", "));
        String detail = classes.isEmpty() ? "see the student's report" : classes;
        Evidence evidence = Evidence.of(attempt.graded().digest());
        if (isOpen(ProblemType.FORBIDDEN_CALL, mark, attempt, detail, evidence)) {
            refusedClasses.addAll(score.refusedClasses());
        }
    }

    /**
     * An acceptance names the number of a fall, and settles it with all earlier ones. Suppose that staff accept a fall
     * from 100 to 80. If a later regrade gives 70, that is a second fall, and the score to keep is 80.
     */
    private void checkFall(Mark mark, Attempt attempt, String sources, BiPredicate<Attempt, Attempt> wouldRise) {
        List<StoredScore> lowered = ledger.loweredScores(labId, sources);
        int settled = Math.max(0, lowered.size() - 1);
        while (settled > 0
                && !problems.isAccepted(
                        ProblemType.LOWERED_SCORE, labId, mark.student().id(), Evidence.of(sources, settled))) {
            settled--;
        }
        Optional<Attempt> best = lowered.subList(settled, lowered.size()).stream()
                .map(attempt::withScore)
                .max(Comparator.comparingInt(Attempt::points))
                .filter(earlier -> earlier.points() > attempt.points() && wouldRise.test(attempt, earlier));
        best.ifPresent(earlier -> {
            String detail = "%s -> %s: %s"
                    .formatted(
                            StoredScore.points(earlier.points()),
                            StoredScore.points(attempt.points()),
                            attempt.score().changesSince(earlier.score()));
            boolean isOpen =
                    isOpen(ProblemType.LOWERED_SCORE, mark, attempt, detail, Evidence.of(sources, lowered.size()));
            (isOpen ? beforeOpenFall : beforeAcceptedFall).merge(attempt, earlier.points(), Math::max);
        });
    }

    /** Adds a case, and returns whether staff have yet to accept it. */
    private boolean isOpen(ProblemType type, Mark mark, Attempt attempt, String detail, Evidence evidence) {
        boolean counts = mark.attempt().equals(Optional.of(attempt));
        String place = counts ? "" : "; in the uncounted submission " + Submission.abbreviate(attempt.digest());
        problems.add(type, labId, mark.student(), detail + place, evidence);
        return !problems.isAccepted(type, labId, mark.student().id(), evidence);
    }
}
