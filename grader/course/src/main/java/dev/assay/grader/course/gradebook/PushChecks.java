package dev.assay.grader.course.gradebook;

import dev.assay.grader.course.Ledger;
import dev.assay.grader.course.Pushes;
import dev.assay.grader.course.Pushes.Push;
import dev.assay.grader.course.Submission;
import dev.assay.grader.course.people.Person;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the final grades of one lab that the pushes on GitHub leave in doubt. */
final class PushChecks {
    private final Policy policy;
    private final String labId;
    private final Problems problems;
    private final Map<String, List<Pushes.Repository>> unread;
    private final Map<String, List<Pushes.Rename>> renamed;
    private final Map<String, List<Push>> pushes = new HashMap<>();

    PushChecks(Ledger ledger, Policy policy, String labId, Problems problems) {
        this.policy = policy;
        this.labId = labId;
        this.problems = problems;
        unread = ledger.unreadRepositories(labId);
        renamed = ledger.renamedRepositories(labId);
        ledger.pushes(labId).stream()
                .collect(Collectors.groupingBy(Push::account))
                .forEach((account, own) -> {
                    for (Person person : ledger.recipients(labId, account)) {
                        pushes.computeIfAbsent(person.id(), _ -> new ArrayList<>())
                                .addAll(own);
                    }
                });
    }

    /** @param counted the submission that the final grade rests on */
    void check(Mark mark, Optional<Submission> counted) {
        String id = mark.student().id();
        renamed.getOrDefault(id, List.of())
                .forEach(one ->
                        add(ProblemType.RENAMED_REPOSITORY, mark, one.earlierAccount() + " to " + one.account()));
        unread.getOrDefault(id, List.of()).forEach(one -> add(ProblemType.UNREAD_PUSHES, mark, one.failure()));
        List<Push> own = pushes.getOrDefault(id, List.of());
        counted.ifPresent(submission -> own.stream()
                .filter(push -> push.submission().equals(submission.digest())
                        && submission.submittedAt().equals(Optional.of(push.pushedAt())))
                .findFirst()
                .ifPresent(push -> checkCounted(mark, push, own)));
    }

    private void checkCounted(Mark mark, Push counted, List<Push> all) {
        String commit = "commit " + Submission.abbreviate(counted.commit());
        boolean isLate = mark.basis()
                .deadline()
                .filter(deadline -> counted.pushedAt().isAfter(deadline.plus(policy.grace())))
                .isPresent();
        if (isLate && !counted.isRecorded()) {
            add(ProblemType.UNRECORDED_PUSH, mark, commit);
        }
        if (policy.attempts() == Policy.Attempts.LAST
                && all.stream().anyMatch(other -> other.repository() != counted.repository())) {
            add(ProblemType.SEVERAL_REPOSITORIES, mark, commit);
        }
    }

    private void add(ProblemType type, Mark mark, String detail) {
        problems.add(type, labId, mark.student(), detail);
    }
}
