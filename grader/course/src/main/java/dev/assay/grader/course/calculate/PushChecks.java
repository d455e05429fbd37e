package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.Evidence.Released;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.calculate.ledger.PushHistory.Item;
import dev.assay.grader.course.calculate.ledger.PushHistory.Kind;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.Push;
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
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the final grades of one lab that the pushes on GitHub leave in doubt. */
final class PushChecks {
    /** Each rule looks at one student's grade, and is independent of the others. */
    private static final List<BiFunction<PushChecks, Mark, Stream<Finding>>> RULES = List.of(
            PushChecks::renamedRepository,
            PushChecks::unreadPushes,
            PushChecks::missingRepository,
            PushChecks::workOnOtherBranch,
            PushChecks::unrecordedPush,
            PushChecks::lateMerge,
            PushChecks::severalRepositories,
            PushChecks::unknownPusher,
            PushChecks::changeNotByStudent);

    private final Ledger ledger;
    private final Policy policy;
    private final String labId;
    private final Problems problems;
    private final Map<String, List<Push.Repository>> repositories = new HashMap<>();
    private final Map<String, List<Rename>> renamed = new HashMap<>();
    private final Map<String, List<Item>> pushes = new HashMap<>();

    /** A repository that has pushes from the time when its name stood for another account. */
    private record Rename(String from, String to) {}

    /** Users read the detail after the student's name. An acceptance stores the evidence. */
    private record Finding(ProblemType type, Optional<String> detail, Evidence evidence) {
        Finding(ProblemType type, String detail, Evidence evidence) {
            this(type, Optional.of(detail), evidence);
        }
    }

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

    private static <T> Stream<T> own(Map<String, List<T>> byStudent, Mark mark) {
        return byStudent.getOrDefault(mark.student().id(), List.of()).stream();
    }

    void check(Mark mark) {
        RULES.stream()
                .flatMap(rule -> rule.apply(this, mark))
                .forEach(one -> problems.add(
                        one.type(), labId, mark.student(), one.detail().orElse(""), one.evidence()));
    }

    private Stream<Finding> renamedRepository(Mark mark) {
        return own(renamed, mark)
                .map(one -> new Finding(
                        ProblemType.RENAMED_REPOSITORY,
                        one.from() + " to " + one.to(),
                        Released.RENAME.of(one.from(), one.to())));
    }

    private Stream<Finding> unreadPushes(Mark mark) {
        return own(repositories, mark)
                .map(Push.Repository::failure)
                .filter(failure -> !failure.isEmpty())
                .map(failure -> new Finding(ProblemType.UNREAD_PUSHES, failure, Released.STUDENT_VALUE.of(failure)));
    }

    private Stream<Finding> missingRepository(Mark mark) {
        return own(repositories, mark)
                .filter(Push.Repository::isMissing)
                .map(one -> Evidence.of(one.id(), one.readVersion()))
                .map(evidence -> new Finding(ProblemType.MISSING_REPOSITORY, Optional.empty(), evidence));
    }

    private Stream<Finding> workOnOtherBranch(Mark mark) {
        return own(repositories, mark)
                .flatMap(repository -> ledger.ungradedBranches(labId, repository).stream())
                .filter(branch -> !isForLaterCheckpoint(mark, branch) && !isProbablyMerged(mark, branch))
                .map(branch -> aboutBranch(mark, branch));
    }

    private Stream<Finding> unrecordedPush(Mark mark) {
        return latePushesThatMatter(mark)
                .filter(push -> !push.isRecorded())
                .map(push -> aboutCommit(ProblemType.UNRECORDED_PUSH, push));
    }

    private Stream<Finding> lateMerge(Mark mark) {
        return latePushesThatMatter(mark)
                .flatMap(push -> onTimeBranch(mark).stream()
                        .map(branch -> "commit %s; %s".formatted(Submission.abbreviate(push.commit()), branch))
                        .map(detail -> new Finding(ProblemType.LATE_MERGE, detail, Evidence.of(push.commit()))));
    }

    private Stream<Finding> severalRepositories(Mark mark) {
        if (policy.attempts() != Policy.Attempts.LAST) {
            return Stream.empty();
        }
        return countedPush(mark)
                .filter(push -> attemptPushes(mark).anyMatch(other -> other.repository() != push.repository()))
                .map(push -> aboutCommit(ProblemType.SEVERAL_REPOSITORIES, push));
    }

    private Stream<Finding> unknownPusher(Mark mark) {
        return countedPush(mark)
                .filter(push -> isLate(mark, push) && !push.pusher().isEmpty() && !isByRecipient(push))
                .map(push -> aboutPusher(ProblemType.UNKNOWN_PUSHER, mark, push));
    }

    /** Checks the last change that was on time and each later one, so that a late edit removes no doubt. */
    private Stream<Finding> changeNotByStudent(Mark mark) {
        boolean ignoresLate = hasLaterCheckpoint() && hasFullPointsOnTime(mark);
        List<Item> changes = own(pushes, mark)
                .filter(item -> item.kind() != Kind.UNCHANGED && !(ignoresLate && isLate(mark, item.push())))
                .toList();
        if (changes.isEmpty()) {
            return Stream.empty();
        }
        long onTime =
                changes.stream().filter(item -> !isLate(mark, item.push())).count();
        List<Push> byStaff = changes.stream()
                .skip(Math.max(0, onTime - 1))
                .filter(item -> item.kind() == Kind.STAFF && !isSettled(mark, item.push()))
                .map(Item::push)
                .toList();
        for (Push push : byStaff.reversed()) {
            if (mayBeStudentsWork(mark, push)) {
                return Stream.of(aboutPusher(ProblemType.STAFF_SUBMISSION, mark, push));
            }
        }
        Item last = changes.getLast();
        if (byStaff.contains(last.push())) {
            return Stream.of(aboutPusher(ProblemType.STAFF_PUSH, mark, last.push()));
        }
        if (last.kind() == Kind.TEMPLATE && attempts(mark).findAny().isEmpty() && !mark.isWaiting()) {
            return Stream.of(new Finding(ProblemType.UNTOUCHED_TEMPLATE, Optional.empty(), Evidence.of()));
        }
        return Stream.empty();
    }

    private static boolean hasFullPointsOnTime(Mark mark) {
        return mark.daysLate() == 0
                && mark.attempt()
                        .filter(one ->
                                one.hasPoints() && one.points() >= one.score().max())
                        .isPresent();
    }

    /** Staff may have uploaded or merged the student's own work. */
    private boolean mayBeStudentsWork(Mark mark, Push push) {
        return !isLate(mark, push)
                || onTimeBranch(mark).isPresent()
                || (!mark.isWaiting() && attempts(mark).allMatch(one -> follows(one, push)));
    }

    /** Whether the sources that staff pushed count anyway, or the instructor has retimed a later attempt. */
    private boolean isSettled(Mark mark, Push push) {
        return mark.attempt()
                        .filter(one ->
                                one.digest().equals(push.submission()) && (mark.daysLate() == 0 || !follows(one, push)))
                        .isPresent()
                || attempts(mark)
                        .anyMatch(one -> follows(one, push)
                                && !one.submittedAt().equals(one.stored().submittedAt()));
    }

    private static boolean follows(Attempt attempt, Push push) {
        return attempt.stored().submittedAt().filter(push.pushedAt()::isBefore).isPresent();
    }

    private static Stream<Attempt> attempts(Mark mark) {
        return mark.basis().standing().attempts().stream();
    }

    private Stream<Push> attemptPushes(Mark mark) {
        return own(pushes, mark).filter(item -> item.kind() == Kind.ATTEMPT).map(Item::push);
    }

    /** Empty for an attempt that was uploaded or retimed. */
    private Stream<Push> pushOf(Mark mark, Attempt attempt) {
        return attemptPushes(mark)
                .filter(push -> push.submission().equals(attempt.digest()))
                .filter(push -> attempt.submittedAt().equals(Optional.of(push.pushedAt())))
                .limit(1);
    }

    private static boolean isCounted(Mark mark, Attempt attempt) {
        return mark.attempt().equals(Optional.of(attempt));
    }

    private Stream<Push> countedPush(Mark mark) {
        return attempts(mark).filter(one -> isCounted(mark, one)).flatMap(one -> pushOf(mark, one));
    }

    /** The late pushes that count, or that could count if they were on time. */
    private Stream<Push> latePushesThatMatter(Mark mark) {
        return attempts(mark)
                .flatMap(one -> pushOf(mark, one)
                        .filter(push -> isLate(mark, push) && (isCounted(mark, one) || couldCount(mark, one, push))));
    }

    private boolean couldCount(Mark mark, Attempt attempt, Push push) {
        if (policy.checkpoints().contains(labId)) {
            return couldRaise(mark, attempt);
        }
        if (policy.attempts() == Policy.Attempts.LAST) {
            return mark.submittedAt().filter(push.pushedAt()::isBefore).isEmpty();
        }
        return mark.daysLate() > 0 || attempt.points() > mark.reached();
    }

    /** Whether an attempt could raise the grade if it were on time, and is the first late one with that many points. */
    private boolean couldRaise(Mark mark, Attempt attempt) {
        return attempt.points() > (mark.daysLate() > 0 ? 0 : mark.reached())
                && attempts(mark)
                        .takeWhile(other -> !other.equals(attempt))
                        .filter(other -> isLate(mark, other.submittedAt()))
                        .allMatch(other -> other.points() < attempt.points());
    }

    private boolean isByRecipient(Push push) {
        return ledger.recipients(labId, push.account()).stream()
                .flatMap(person -> person.identifiers().stream())
                .anyMatch(id -> id.value().equalsIgnoreCase(push.pusher()));
    }

    /** The later checkpoint reports such a branch. */
    private boolean isForLaterCheckpoint(Mark mark, Push.Branch branch) {
        return hasLaterCheckpoint()
                && isLate(mark, branch.pushedAt())
                && onTimeBranch(mark).isEmpty();
    }

    /** A deleted branch has probably been merged if the default branch changed after it, and earns points. */
    private boolean isProbablyMerged(Mark mark, Push.Branch branch) {
        Instant pushed = branch.pushedAt().orElse(Instant.MAX);
        return branch.isDeleted()
                && mark.reached() != 0
                && own(pushes, mark).anyMatch(item -> item.push().pushedAt().isAfter(pushed));
    }

    /** Points from a late push do not settle the doubt about a branch. If one was on time, LATE_MERGE reports it. */
    private boolean hasOnlyLatePointsAfter(Mark mark, Push.Branch branch) {
        Instant pushed = branch.pushedAt().orElse(Instant.MAX);
        return mark.reached() != 0
                && mark.daysLate() > 0
                && onTimeBranch(mark).isEmpty()
                && attempts(mark)
                        .filter(Attempt::hasPoints)
                        .allMatch(one ->
                                one.submittedAt().filter(pushed::isBefore).isPresent());
    }

    /** Whether students go on to work for a later checkpoint in this lab's repositories. */
    private boolean hasLaterCheckpoint() {
        return ledger.course().stream()
                .flatMap(course -> course.otherCheckpoints(labId).stream())
                .anyMatch(other -> policy.dueOrNever(other).isAfter(policy.dueOrNever(labId)));
    }

    /** Names a branch whose work may have been finished on time, but did not reach the default branch on time. */
    private Optional<String> onTimeBranch(Mark mark) {
        return own(repositories, mark)
                .flatMap(repository -> repository.branches().stream())
                .filter(branch -> !isLate(mark, branch.pushedAt()))
                .filter(branch -> branch.asOf()
                        .filter(time -> Calculation.daysLate(policy, mark, time) == 0)
                        .isEmpty())
                .filter(branch -> own(pushes, mark)
                        .noneMatch(item -> item.push().submission().equals(branch.submission())
                                && (item.kind() == Kind.TEMPLATE || !isLate(mark, item.push()))))
                .max(Comparator.comparing(branch -> branch.pushedAt().orElse(Instant.MIN)))
                .map(branch -> "the branch " + branch.name()
                        + branch.pushedAt()
                                .map(time -> " was pushed on time, at " + time)
                                .orElse(" may be on time, but GitHub has no record of its push"));
    }

    private Finding aboutBranch(Mark mark, Push.Branch branch) {
        boolean hadNoPoints = hasOnlyLatePointsAfter(mark, branch);
        return new Finding(
                mark.reached() == 0 || hadNoPoints ? ProblemType.ONLY_OTHER_BRANCH : ProblemType.OTHER_BRANCH,
                "branch " + branch.name() + (hadNoPoints ? ", not counting late pushes after it" : ""),
                Evidence.of(branch.submission()));
    }

    private static Finding aboutCommit(ProblemType type, Push push) {
        String commit = Submission.abbreviate(push.commit());
        return new Finding(type, "commit " + commit, Released.COMMIT.of(commit));
    }

    private Finding aboutPusher(ProblemType type, Mark mark, Push push) {
        String detail = "commit %s by %s".formatted(Submission.abbreviate(push.commit()), push.pusher())
                + onTimeBranch(mark).map(branch -> "; " + branch).orElse("");
        return new Finding(type, detail, Evidence.of(push.commit()));
    }

    private boolean isLate(Mark mark, Optional<Instant> time) {
        return time.filter(one -> Calculation.daysLate(policy, mark, one) > 0).isPresent();
    }

    private boolean isLate(Mark mark, Push push) {
        return Calculation.daysLate(policy, mark, push.pushedAt()) > 0;
    }
}
