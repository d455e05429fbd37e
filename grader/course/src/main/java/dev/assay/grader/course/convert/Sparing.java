package dev.assay.grader.course.convert;

import dev.assay.grader.course.calculate.DoubtReason;
import dev.assay.grader.course.calculate.Inquiry;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.OpenDoubt;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.ReleasedGrades;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Checklist;
import dev.assay.grader.course.model.Release;
import dev.assay.grader.course.model.Setting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records which checks each released grade has passed, so that today's further checks withhold none until it changes.
 * A grade that an earlier version withheld stays withheld.
 *
 * <p>Version 0.12.0 recorded its releases. Earlier versions did not, so theirs are the grades that none of their
 * problems withheld.
 */
final class Sparing {
    /** The numbers of the two checklists. */
    private static final int OF_0_11 = 1;

    private static final int OF_0_12 = 2;

    /** The first update can still find these in the attempts that version 0.11.0 skipped. */
    private static final List<DoubtReason> FOUND_LATER = List.of(
            DoubtReason.NOT_TESTED,
            DoubtReason.DOUBTFUL_COPY,
            DoubtReason.NO_TIME,
            DoubtReason.LATE_IN_CANVAS,
            DoubtReason.BACKDATED_COMMIT);

    private final Term term;
    private final long lastRunOf11;
    private final Map<String, OpenDoubt> doubts = new HashMap<>();
    private final IdentityHashMap<Mark, Inquiry> grades = new IdentityHashMap<>();

    Sparing(Ledger ledger, Term term) {
        this.term = term;
        lastRunOf11 = Checklist.parse(ledger.setting("", Setting.CHECKLISTS)
                        .flatMap(text -> text.lines().findFirst())
                        .orElseThrow())
                .lastRun();
        term.openDoubts().forEach(one -> doubts.put(one.digest(), one));
        term.inquiries().forEach(one -> grades.put(one.mark(), one));
    }

    /** The value of {@link Setting#CHECKLISTS}, given the last run that each version has stored. */
    static String checklists(long lastRunOf11, long lastRunOf12) {
        return EarlierChecks.of11(lastRunOf11).line() + "\n"
                + EarlierChecks.of12(lastRunOf12).line();
    }

    /**
     * The rows that replace the recorded releases of the grades that have not changed since. A grade that a doubt has
     * withheld again gets no checklist, which could release it.
     */
    List<Release.Row> ofRecorded() {
        List<Release.Row> rows = new ArrayList<>();
        for (Inquiry grade : term.inquiries()) {
            List<OpenDoubt> open = blocking(grade.mark()).stream()
                    .flatMap(problem -> term.withholdingCases(problem, grade.mark()).stream())
                    .flatMap(one -> Stream.ofNullable(doubts.get(one.evidence())))
                    .toList();
            Optional<Release> release = ReleasedGrades.unchanged(grade);
            boolean isOf11 = release.filter(one -> one.checklist() == OF_0_11).isPresent();
            Set<String> unraised = open.stream()
                    .filter(one -> !EarlierChecks.raisedIn12(one, grades.get(one.mark())))
                    .map(OpenDoubt::digest)
                    .collect(Collectors.toSet());
            if (isOf11 || (release.isPresent() && unraised.size() == open.size())) {
                rows.add(row(grade, isOf11 ? OF_0_11 : OF_0_12, unraised));
            }
        }
        return rows;
    }

    /** A release for each grade that the versions before 0.12.0 did not withhold. */
    List<Release.Row> ofUnrecorded() {
        return term.inquiries().stream()
                .filter(grade -> !grade.mark().isWaiting())
                .flatMap(grade -> sparedSince11(grade.mark()).map(cases -> row(grade, OF_0_11, cases)).stream())
                .toList();
    }

    /** Empty if the grade was withheld. Nothing withheld one in a lab without grading fields. */
    private Optional<Set<String>> sparedSince11(Mark mark) {
        Set<String> spared = new TreeSet<>();
        for (Problem problem : blocking(mark)) {
            // A changed lab or file may be all that the last command noticed, and says nothing about the past.
            boolean isPassing = problem.isStale() && problem.students().equals(Set.of(""));
            for (Problem.Case one : term.withholdingCases(problem, mark)) {
                if (!mark.lab().hasGradingFields() || isNewSince11(one)) {
                    spared.add(one.evidence());
                } else if (!isPassing) {
                    return Optional.empty();
                }
            }
        }
        return Optional.of(spared);
    }

    private List<Problem> blocking(Mark mark) {
        return term.problemsOf(mark).stream().filter(Problem::isBlocking).toList();
    }

    private boolean isNewSince11(Problem.Case one) {
        OpenDoubt doubt = doubts.get(one.evidence());
        return doubt != null && !EarlierChecks.raisedIn11(doubt, grades.get(doubt.mark()));
    }

    private Release.Row row(Inquiry grade, int checklist, Set<String> open) {
        Release.Row row = ReleasedGrades.currentRow(grade);
        Set<String> spared = new TreeSet<>(open);
        spared.addAll(row.release().spared());
        for (Attempt attempt : grade.mark().basis().standing().attempts()) {
            if (checklist == OF_0_11 && attempt.provenance().firstRun().number() <= lastRunOf11) {
                FOUND_LATER.stream()
                        .filter(reason -> EarlierChecks.wasSkippedIn11(reason.name(), grade.mark(), attempt))
                        .forEach(reason -> grade.evidenceAbout(attempt, reason).ifPresent(spared::add));
            }
        }
        return new Release.Row(row.labId(), row.account(), row.release().sparing(checklist, spared), row.rules());
    }
}
