package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.UnreadTests;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Finds the final grades that are in doubt because a lab got its goals after submissions were stored. */
final class GoalChecks {
    private final Ledger ledger;
    private final Policy policy;
    private final String labId;
    private final Problems problems;
    private final UnreadTests unread;
    private final Map<String, Set<String>> unreadCommits = new HashMap<>();

    GoalChecks(Ledger ledger, Policy policy, String labId, Problems problems) {
        this.ledger = ledger;
        this.policy = policy;
        this.labId = labId;
        this.problems = problems;
        unread = UnreadTests.parse(ledger.setting(labId, UnreadTests.SETTING));
        // Any push can have been a change to the tests alone, which was then not even an attempt.
        for (Push push : ledger.pushes(labId)) {
            if (!unread.keys().isEmpty() && unread.has(push)) {
                ledger.recipients(labId, push.account())
                        .forEach(person -> unreadCommits
                                .computeIfAbsent(person.id(), _ -> new TreeSet<>())
                                .add(push.commit()));
            }
        }
    }

    void check(Mark mark) {
        if (unread.keys().isEmpty()) {
            return;
        }
        checkActions(mark);
        Set<String> lacking =
                new TreeSet<>(unreadCommits.getOrDefault(mark.student().id(), Set.of()));
        List<Attempt> candidates = policy.attempts() == Policy.Attempts.BEST
                ? mark.basis().standing().attempts()
                : mark.attempt().stream().toList();
        candidates.stream()
                .filter(one -> one.withdrawal().isEmpty()
                        && !one.provenance().run().is(Source.Role.PUSHES)
                        && unread.has(one.stored()))
                .forEach(one -> lacking.add(one.digest()));
        if (!lacking.isEmpty() && ledger.setting(labId, Setting.TAKES_TESTS).isPresent()) {
            problems.add(ProblemType.UNREAD_TESTS, labId, mark.student(), "", Evidence.of(lacking));
        }
    }

    /** An action names a submission by its digest, which changes when the tests become part of it. */
    private void checkActions(Mark mark) {
        String id = mark.student().id();
        List<Attempt> attempts = ledger.submissions(labId).getOrDefault(id, List.of());
        for (Entry entry : ledger.decisions(labId).getOrDefault(id, List.of())) {
            if (entry.decision() instanceof Decision.AboutSubmission about
                    && !(about instanceof Decision.Correct)
                    && attempts.stream()
                            .anyMatch(one -> one.storedAt()
                                            .equals(about.submission().storedAt())
                                    && !one.digest().equals(about.submission().digest())
                                    && one.withdrawal().isEmpty()
                                    && one.retiming().isEmpty())
                    && unread.keys()
                            .contains(UnreadTests.key(
                                    about.submission().account(),
                                    about.submission().digest()))) {
                problems.add(
                        ProblemType.ACTION_BEFORE_GOALS,
                        labId,
                        mark.student(),
                        entry.label(),
                        Evidence.of(entry.number()));
            }
        }
    }
}
