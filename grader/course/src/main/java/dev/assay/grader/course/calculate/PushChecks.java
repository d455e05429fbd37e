package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.Evidence.Released;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.people.Person;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Finds the final grades of one lab that the pushes on GitHub leave in doubt. */
final class PushChecks {
    private final Policy policy;
    private final String labId;
    private final Problems problems;
    private final Map<String, List<Push.Repository>> unread = new HashMap<>();
    private final Map<String, List<Rename>> renamed = new HashMap<>();
    private final Map<String, List<Push>> pushes = new HashMap<>();

    /** A repository that has pushes from the time when its name stood for another account. */
    private record Rename(String from, String to) {}

    PushChecks(Ledger ledger, Policy policy, String labId, Problems problems) {
        this.policy = policy;
        this.labId = labId;
        this.problems = problems;
        Function<String, Set<String>> recipients = account -> ledger.recipients(labId, account).stream()
                .map(Person::id)
                .collect(Collectors.toCollection(HashSet::new));
        Map<Long, String> accounts = new HashMap<>();
        for (Push.Repository repository : ledger.repositories(labId)) {
            accounts.put(repository.id(), repository.account());
            if (!repository.failure().isEmpty()) {
                put(unread, recipients.apply(repository.account()), repository);
            }
        }
        Set<Rename> renames = new TreeSet<>(Comparator.comparing(Rename::from).thenComparing(Rename::to));
        for (Push push : ledger.pushes(labId)) {
            put(pushes, recipients.apply(push.account()), push);
            renames.add(new Rename(push.account(), accounts.getOrDefault(push.repository(), push.account())));
        }
        for (Rename rename : renames) {
            Set<String> earlier = recipients.apply(rename.from());
            Set<String> affected = recipients.apply(rename.to());
            if (!affected.equals(earlier)) {
                affected.addAll(earlier);
                put(renamed, affected, rename);
            }
        }
    }

    private static <T> void put(Map<String, List<T>> byStudent, Set<String> ids, T value) {
        ids.forEach(id -> byStudent.computeIfAbsent(id, _ -> new ArrayList<>()).add(value));
    }

    void check(Mark mark) {
        Student student = mark.student();
        for (Rename one : renamed.getOrDefault(student.id(), List.of())) {
            problems.add(
                    ProblemType.RENAMED_REPOSITORY,
                    labId,
                    student,
                    one.from() + " to " + one.to(),
                    Released.RENAME.of(one.from(), one.to()));
        }
        for (Push.Repository one : unread.getOrDefault(student.id(), List.of())) {
            problems.add(
                    ProblemType.UNREAD_PUSHES, labId, student, one.failure(), Released.STUDENT_VALUE.of(one.failure()));
        }
        List<Push> own = pushes.getOrDefault(student.id(), List.of());
        mark.attempt()
                .ifPresent(attempt -> own.stream()
                        .filter(push -> push.submission().equals(attempt.digest())
                                && attempt.submittedAt().equals(Optional.of(push.pushedAt())))
                        .findFirst()
                        .ifPresent(push -> checkCounted(mark, push, own)));
    }

    private void checkCounted(Mark mark, Push counted, List<Push> all) {
        String commit = Submission.abbreviate(counted.commit());
        Consumer<ProblemType> add =
                type -> problems.add(type, labId, mark.student(), "commit " + commit, Released.COMMIT.of(commit));
        boolean isLate = mark.basis()
                .deadline()
                .filter(deadline -> counted.pushedAt().isAfter(deadline.plus(policy.grace())))
                .isPresent();
        if (isLate && !counted.isRecorded()) {
            add.accept(ProblemType.UNRECORDED_PUSH);
        }
        if (policy.attempts() == Policy.Attempts.LAST
                && all.stream().anyMatch(other -> other.repository() != counted.repository())) {
            add.accept(ProblemType.SEVERAL_REPOSITORIES);
        }
    }
}
