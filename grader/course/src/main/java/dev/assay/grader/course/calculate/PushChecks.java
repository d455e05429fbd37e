package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.Evidence.Released;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.calculate.ledger.PushHistory.Item;
import dev.assay.grader.course.calculate.ledger.PushHistory.Kind;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.people.Person;
import java.time.Instant;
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
    private final Ledger ledger;
    private final Policy policy;
    private final String labId;
    private final Problems problems;
    private final Map<String, List<Push.Repository>> repositories = new HashMap<>();
    private final Map<String, List<Rename>> renamed = new HashMap<>();
    private final Map<String, List<Item>> pushes = new HashMap<>();

    /** A repository that has pushes from the time when its name stood for another account. */
    private record Rename(String from, String to) {}

    PushChecks(Ledger ledger, Policy policy, String labId, Problems problems) {
        this.ledger = ledger;
        this.policy = policy;
        this.labId = labId;
        this.problems = problems;
        Function<String, Set<String>> recipients = account -> ledger.recipients(labId, account).stream()
                .map(Person::id)
                .collect(Collectors.toCollection(HashSet::new));
        Map<Long, String> accounts = new HashMap<>();
        for (Push.Repository repository : ledger.repositories(labId)) {
            accounts.put(repository.id(), repository.account());
            put(repositories, recipients.apply(repository.account()), repository);
        }
        Set<Rename> renames = new TreeSet<>(Comparator.comparing(Rename::from).thenComparing(Rename::to));
        ledger.pushHistory(labId)
                .forEach(item -> put(pushes, recipients.apply(item.push().account()), item));
        for (Push push : ledger.pushes(labId)) {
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
        repositories.getOrDefault(student.id(), List.of()).forEach(one -> checkRepository(mark, one));
        List<Item> own = pushes.getOrDefault(student.id(), List.of());
        List<Push> attempts = own.stream()
                .filter(item -> item.kind() == Kind.ATTEMPT)
                .map(Item::push)
                .toList();
        for (Attempt attempt : mark.basis().standing().attempts()) {
            attempts.stream()
                    .filter(push -> push.submission().equals(attempt.digest())
                            && attempt.submittedAt().equals(Optional.of(push.pushedAt())))
                    .findFirst()
                    .ifPresent(push -> checkAttempt(mark, attempt, push, attempts));
        }
        boolean isFinal = hasLaterCheckpoint()
                && mark.daysLate() == 0
                && mark.attempt()
                        .filter(one ->
                                one.hasPoints() && one.points() >= one.score().max())
                        .isPresent();
        List<Item> changes = own.stream()
                .filter(item -> !(isFinal && isLate(mark, item.push())))
                .filter(item -> item.kind() != Kind.UNCHANGED)
                .toList();
        if (!changes.isEmpty()) {
            checkChanges(mark, changes);
        }
    }

    private void checkRepository(Mark mark, Push.Repository repository) {
        Student student = mark.student();
        String failure = repository.failure();
        if (!failure.isEmpty()) {
            problems.add(ProblemType.UNREAD_PUSHES, labId, student, failure, Released.STUDENT_VALUE.of(failure));
        }
        if (repository.isMissing()) {
            problems.add(
                    ProblemType.MISSING_REPOSITORY,
                    labId,
                    student,
                    "",
                    Evidence.of(repository.id(), repository.readVersion()));
        }
        for (Push.Branch branch : ledger.ungradedBranches(labId, repository)) {
            if (hasLaterCheckpoint()
                    && isLate(mark, branch.pushedAt())
                    && onTimeBranch(mark).isEmpty()) {
                continue; // The later checkpoint reports this branch.
            }
            boolean hasNoPoints = mark.reached() == 0;
            // A deleted branch has probably been merged if the default branch changed after it.
            boolean isFollowed = pushes.getOrDefault(student.id(), List.of()).stream()
                    .anyMatch(item -> branch.pushedAt()
                            .filter(item.push().pushedAt()::isAfter)
                            .isPresent());
            if (branch.isDeleted() && isFollowed && !hasNoPoints) {
                continue;
            }
            // Points from a late push do not settle this. If a branch was on time, LATE_MERGE reports it.
            boolean hadNoPoints = !hasNoPoints
                    && mark.daysLate() > 0
                    && onTimeBranch(mark).isEmpty()
                    && mark.basis().standing().attempts().stream()
                            .filter(Attempt::hasPoints)
                            .allMatch(one -> one.submittedAt()
                                    .filter(branch.pushedAt().orElse(Instant.MAX)::isBefore)
                                    .isPresent());
            problems.add(
                    hasNoPoints || hadNoPoints ? ProblemType.ONLY_OTHER_BRANCH : ProblemType.OTHER_BRANCH,
                    labId,
                    student,
                    "branch " + branch.name() + (hadNoPoints ? ", not counting late pushes after it" : ""),
                    Evidence.of(branch.submission()));
        }
    }

    /** Checks the last change that was on time and each later one, so that a late edit removes no doubt. */
    private void checkChanges(Mark mark, List<Item> changes) {
        long onTime =
                changes.stream().filter(item -> !isLate(mark, item.push())).count();
        List<Push> byStaff = changes.stream()
                .skip(Math.max(0, onTime - 1))
                .filter(item -> item.kind() == Kind.STAFF && !isSettled(mark, item.push()))
                .map(Item::push)
                .toList();
        List<Attempt> attempts = mark.basis().standing().attempts();
        // Staff may have uploaded or merged the student's own work.
        Optional<Push> doubtful = byStaff.reversed().stream()
                .filter(push -> !isLate(mark, push)
                        || onTimeBranch(mark).isPresent()
                        || (!mark.isWaiting() && attempts.stream().allMatch(one -> follows(one, push))))
                .findFirst();
        Item last = changes.getLast();
        if (doubtful.isPresent()) {
            addPusher(ProblemType.STAFF_SUBMISSION, mark, doubtful.get());
        } else if (byStaff.contains(last.push())) {
            addPusher(ProblemType.STAFF_PUSH, mark, last.push());
        } else if (last.kind() == Kind.TEMPLATE && attempts.isEmpty() && !mark.isWaiting()) {
            problems.add(ProblemType.UNTOUCHED_TEMPLATE, labId, mark.student());
        }
    }

    /** Whether the sources that staff pushed count anyway, or the instructor has retimed a later attempt. */
    private boolean isSettled(Mark mark, Push push) {
        return mark.attempt()
                        .filter(one ->
                                one.digest().equals(push.submission()) && (mark.daysLate() == 0 || !follows(one, push)))
                        .isPresent()
                || mark.basis().standing().attempts().stream()
                        .anyMatch(one -> follows(one, push)
                                && !one.submittedAt().equals(one.stored().submittedAt()));
    }

    private static boolean follows(Attempt attempt, Push push) {
        return attempt.stored().submittedAt().filter(push.pushedAt()::isBefore).isPresent();
    }

    private void checkAttempt(Mark mark, Attempt attempt, Push push, List<Push> all) {
        String commit = Submission.abbreviate(push.commit());
        Consumer<ProblemType> add =
                type -> problems.add(type, labId, mark.student(), "commit " + commit, Released.COMMIT.of(commit));
        boolean isCounted = mark.attempt().equals(Optional.of(attempt));
        boolean isLast = policy.attempts() == Policy.Attempts.LAST;
        boolean couldCount = policy.checkpoints().contains(labId)
                ? couldRaise(mark, attempt)
                : isLast
                        ? mark.submittedAt().filter(push.pushedAt()::isBefore).isEmpty()
                        : mark.daysLate() > 0 || attempt.points() > mark.reached();
        if (isLate(mark, push) && !push.isRecorded() && (isCounted || couldCount)) {
            add.accept(ProblemType.UNRECORDED_PUSH);
        }
        if (isLate(mark, push) && (isCounted || couldCount)) {
            onTimeBranch(mark)
                    .ifPresent(branch -> problems.add(
                            ProblemType.LATE_MERGE,
                            labId,
                            mark.student(),
                            "commit %s; %s".formatted(commit, branch),
                            Evidence.of(push.commit())));
        }
        if (isCounted && isLast && all.stream().anyMatch(other -> other.repository() != push.repository())) {
            add.accept(ProblemType.SEVERAL_REPOSITORIES);
        }
        if (isCounted
                && isLate(mark, push)
                && !push.pusher().isEmpty()
                && ledger.recipients(labId, push.account()).stream()
                        .flatMap(person -> person.identifiers().stream())
                        .noneMatch(id -> id.value().equalsIgnoreCase(push.pusher()))) {
            addPusher(ProblemType.UNKNOWN_PUSHER, mark, push);
        }
    }

    /** Whether an attempt could raise the grade if it were on time, and is the first late one with that many points. */
    private boolean couldRaise(Mark mark, Attempt attempt) {
        return attempt.points() > (mark.daysLate() > 0 ? 0 : mark.reached())
                && mark.basis().standing().attempts().stream()
                        .takeWhile(other -> !other.equals(attempt))
                        .filter(other -> isLate(mark, other.submittedAt()))
                        .allMatch(other -> other.points() < attempt.points());
    }

    /** Whether students go on to work for a later checkpoint in this lab's repositories. */
    private boolean hasLaterCheckpoint() {
        return ledger.course().stream()
                .flatMap(course -> course.otherCheckpoints(labId).stream())
                .anyMatch(other -> policy.dueOrNever(other).isAfter(policy.dueOrNever(labId)));
    }

    /** Names a branch whose work may have been finished on time, but did not reach the default branch on time. */
    private Optional<String> onTimeBranch(Mark mark) {
        List<Item> own = pushes.getOrDefault(mark.student().id(), List.of());
        return repositories.getOrDefault(mark.student().id(), List.of()).stream()
                .flatMap(repository -> repository.branches().stream())
                .filter(branch -> branch.pushedAt()
                        .filter(time -> Calculation.daysLate(policy, mark, time) > 0)
                        .isEmpty())
                .filter(branch -> branch.asOf()
                        .filter(time -> Calculation.daysLate(policy, mark, time) == 0)
                        .isEmpty())
                .filter(branch -> own.stream()
                        .noneMatch(item -> item.push().submission().equals(branch.submission())
                                && (item.kind() == Kind.TEMPLATE || !isLate(mark, item.push()))))
                .max(Comparator.comparing(branch -> branch.pushedAt().orElse(Instant.MIN)))
                .map(branch -> "the branch " + branch.name()
                        + branch.pushedAt()
                                .map(time -> " was pushed on time, at " + time)
                                .orElse(" may be on time, but GitHub has no record of its push"));
    }

    private void addPusher(ProblemType type, Mark mark, Push push) {
        String detail = "commit %s by %s".formatted(Submission.abbreviate(push.commit()), push.pusher())
                + onTimeBranch(mark).map(branch -> "; " + branch).orElse("");
        problems.add(type, labId, mark.student(), detail, Evidence.of(push.commit()));
    }

    private boolean isLate(Mark mark, Optional<Instant> time) {
        return time.filter(one -> Calculation.daysLate(policy, mark, one) > 0).isPresent();
    }

    private boolean isLate(Mark mark, Push push) {
        return Calculation.daysLate(policy, mark, push.pushedAt()) > 0;
    }
}
