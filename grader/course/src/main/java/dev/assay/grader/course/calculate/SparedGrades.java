package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Checklist;
import dev.assay.grader.course.model.Release;
import dev.assay.grader.course.model.Setting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Keeps a released grade from being withheld by a check that it never had to pass, until its points change.
 *
 * <p>Suppose that 50 was released under a {@link Checklist} without the check of ignored resources. Such a doubt about
 * the same upload is then only a note. It withholds the grade once a rubric row makes that 55, and so does the same
 * doubt about a later upload. A new cause of doubt is in no stored checklist, so nobody has to register it.
 */
final class SparedGrades {
    private final Ledger ledger;
    private final List<Checklist> checklists;
    private final Map<String, OpenDoubt> doubts = new HashMap<>();

    SparedGrades(Ledger ledger, List<OpenDoubt> open) {
        this.ledger = ledger;
        checklists = ledger.setting("", Setting.CHECKLISTS).stream()
                .flatMap(String::lines)
                .map(Checklist::parse)
                .toList();
        if (mayExist()) {
            open.forEach(one -> doubts.put(one.digest(), one));
        }
    }

    boolean mayExist() {
        return !checklists.isEmpty();
    }

    /** Which cases do not withhold a grade. */
    Predicate<Problem.Case> spared(Inquiry grade) {
        Optional<Release> release = ReleasedGrades.unchanged(grade).filter(one -> one.checklist() > 0);
        return one -> release.filter(then -> then.spared().contains(one.evidence())
                        || (doubts.containsKey(one.evidence()) && wasUnchecked(doubts.get(one.evidence()), then)))
                .isPresent();
    }

    /** Whether the release was not checked for a doubt, although the work in doubt was already there. */
    private boolean wasUnchecked(OpenDoubt doubt, Release release) {
        Checklist checklist = checklists.get(release.checklist() - 1);
        if (checklist.causes().contains(doubt.cause())) {
            return false;
        }
        Optional<Attempt> subject = doubt.subject();
        List<Attempt> attempts = doubt.mark().basis().standing().attempts();
        boolean haveClonesChanged = attempts.stream()
                .anyMatch(one -> ledger.hasNewCloneFindings(
                        doubt.mark().labId(), one.stored().account(), checklist.lastRun()));
        boolean isAboutLaterWork = subject.filter(one -> !attempts.contains(one))
                .flatMap(Attempt::submittedAt)
                .filter(time -> time.toEpochMilli() > release.recordedAtMillis())
                .isPresent();
        boolean wasStored = subject.filter(attempts::contains).map(List::of).orElse(attempts).stream()
                .allMatch(one -> one.provenance().firstRun().number() <= checklist.lastRun());
        return wasStored && !haveClonesChanged && !isAboutLaterWork;
    }
}
