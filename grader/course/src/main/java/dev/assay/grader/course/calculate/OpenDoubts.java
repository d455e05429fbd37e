package dev.assay.grader.course.calculate;

import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.input.lab.RefusedClass;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The doubts that matter in one lab, as the commands need them to try sources and to offer remedies. */
public final class OpenDoubts {
    private final Ledger ledger;
    private final List<OpenDoubt> open;
    private final Set<String> spared;

    /** @param spared the evidence of the cases that withhold nothing */
    OpenDoubts(Ledger ledger, List<OpenDoubt> open, Set<String> spared) {
        this.ledger = ledger;
        this.open = open;
        this.spared = spared;
    }

    private Stream<OpenDoubt> with(DoubtReason... reasons) {
        return open.stream().filter(one -> List.of(reasons).contains(one.reason()));
    }

    private boolean isSpared(OpenDoubt doubt) {
        return spared.contains(Problems.digest(doubt));
    }

    /** The attempts that withhold a grade because they were not tested. */
    public List<UntestedWork> untested() {
        Map<Attempt, UntestedWork> all = new LinkedHashMap<>();
        with(DoubtReason.NOT_TESTED, DoubtReason.DOUBTFUL_COPY)
                .filter(one -> !isSpared(one))
                .forEach(one -> {
                    Attempt attempt = one.subject().orElseThrow();
                    all.computeIfAbsent(
                                    attempt,
                                    _ -> new UntestedWork(
                                            one.mark(),
                                            attempt,
                                            new ArrayList<>(),
                                            UntestedDoubts.untriedCopies(attempt),
                                            Overlay.of(ledger, one.mark(), attempt)))
                            .reasons()
                            .addAll(one.details());
                });
        return List.copyOf(all.values());
    }

    /**
     * The branches and other sources whose score could settle a doubt, for the students whose attempt this version of
     * the lab has graded. Not all of these sources could be read and stored.
     */
    public List<Submission> untried(GradeInputs current) {
        return open.stream()
                .filter(one -> one
                        .mark()
                        .reportedAttempt()
                        .filter(attempt -> attempt.graded().wasRead())
                        .stream()
                        .allMatch(attempt -> attempt.grade().key().identity().hasSameLabAs(current)))
                .flatMap(one -> one.doubts().stream())
                .flatMap(one -> one.untried().stream())
                .distinct()
                .toList();
    }

    /** The refused classes in the attempts with an open {@link DoubtReason#FORBIDDEN_CALL}, with repetitions. */
    public List<RefusedClass> refusedClasses() {
        return with(DoubtReason.FORBIDDEN_CALL)
                .flatMap(one -> ScoreDoubts.refused(
                        ledger, one.mark().labId(), one.subject().orElseThrow())
                        .stream())
                .flatMap(score -> score.refusedClasses().stream())
                .toList();
    }

    /** Whether such an attempt ran in a runtime that counts instructions, where a lab cannot allow further classes. */
    public boolean haveFixedAllowList() {
        return with(DoubtReason.FORBIDDEN_CALL)
                .anyMatch(one -> one.subject().orElseThrow().score().isMetered());
    }

    /**
     * The attempts with an open {@link DoubtReason#LOWERED_SCORE}, each with its earlier points in hundredths. Falls from
     * before the upgrade are included only if no other is open, because staff have been told about the others.
     */
    public Map<Attempt, Integer> earlierPoints() {
        boolean areAllSpared = with(DoubtReason.LOWERED_SCORE).allMatch(this::isSpared);
        Map<Attempt, Integer> earlier = new LinkedHashMap<>();
        with(DoubtReason.LOWERED_SCORE)
                .filter(one -> areAllSpared || !isSpared(one))
                .forEach(one -> {
                    var other = (Alternative.OtherScore) one.doubts().getFirst().alternative();
                    Attempt attempt = other.attempt();
                    earlier.merge(
                            attempt,
                            attempt.withScore(other.change().apply(attempt.score()))
                                    .points(),
                            Math::max);
                });
        return earlier;
    }
}
