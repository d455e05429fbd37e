package dev.assay.grader.course.serving;

import dev.assay.grader.course.calculate.Calculation;
import dev.assay.grader.course.calculate.DailyLimit;
import dev.assay.grader.course.calculate.GroupWork;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Standing;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.ServerUpload;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.store.ClassStore;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** One student's work in one assignment, with that of their group, as the database has it now. For one request. */
final class LabWork {
    final ServedLab lab;
    final Person student;
    final StoredResults results;

    /** The student's mark, which may be withheld. It exists even if nobody has submitted anything. */
    final Mark mark;

    private final CourseView view;
    private final Set<String> accounts;
    private final List<ServerUpload> uploads;
    private final List<Attempt> attempts;
    private final Optional<DailyLimit> limit;

    LabWork(CourseView view, ClassStore store, ServedLab lab, Person student, Instant now) {
        this.view = view;
        this.lab = lab;
        this.student = student;
        results = new StoredResults(view, store, lab, now);
        mark = view.grades().calculated(lab.name(), student.id()).orElseGet(this::emptyMark);
        attempts = view.ledger().submissions(lab.name()).getOrDefault(student.id(), List.of());
        accounts = GroupWork.accounts(view.ledger(), lab.name(), student);
        uploads = store.uploads().of(lab.name(), accounts);
        limit = lab.hasSecrets() ? Optional.of(dailyLimit(store, now)) : Optional.empty();
    }

    private Mark emptyMark() {
        Standing nothing = Standing.empty(view.term().settings(lab.name()));
        return Calculation.marks(
                        view.term().policy(), List.of(lab.name()), List.of(student.student()), (_, _) -> nothing)
                .getFirst();
    }

    private DailyLimit dailyLimit(ClassStore store, Instant now) {
        Set<String> free = new HashSet<>(DailyLimit.ungradable(
                attempts.stream().filter(one -> !one.isServerUpload()).toList()));
        uploads.stream()
                .filter(one -> results.of(one, false)
                        .filter(found -> !found.isGraded())
                        .isPresent())
                .forEach(one -> free.add(one.sourceDigest()));
        Function<Set<String>, List<ServerUpload>> uploadsOf =
                wanted -> wanted.equals(accounts) ? uploads : store.uploads().of(lab.name(), wanted);
        return DailyLimit.of(view.ledger(), lab.name(), student, uploadsOf, free::contains, now);
    }

    /** The uploads that count for the student, oldest first, whether or not the student may see them. */
    List<ServerUpload> uploads() {
        return uploads;
    }

    /** The uploads that the student may see, oldest first. Those of partners are left out while the group is in doubt. */
    List<ServerUpload> visibleUploads() {
        // Problems are only sought in assignments that have grades.
        boolean isShared =
                view.grades().released(lab.name(), student.id()).isPresent() && GroupWork.isShared(view.term(), mark);
        return uploads.stream().filter(one -> isShared || isOwn(one)).toList();
    }

    boolean isOwn(ServerUpload upload) {
        return student.accounts().stream().anyMatch(account -> account.key().equals(upload.account()));
    }

    /** The attempt that an upload is in the view, even if it is withdrawn. */
    Optional<Attempt> attemptOf(ServerUpload upload) {
        Submission.Key key = StoredResults.submission(upload).key();
        return attempts.stream().filter(one -> one.stored().key().equals(key)).findFirst();
    }

    /** Whether an attempt has a score, but counts as one that cannot be graded. */
    boolean lacksAllClasses(Attempt attempt) {
        return attempt.score().isGraded()
                && mark.basis().standing().attempts().stream()
                        .anyMatch(one -> one.isSameAs(attempt) && !one.score().isGraded());
    }

    /** The student's latest attempt, if it is an upload that they can see and that staff have not withdrawn. */
    Optional<ServerUpload> latest() {
        // A partner's upload may be the latest although the student cannot see it yet.
        return uploads.reversed().stream()
                .findFirst()
                .filter(visibleUploads()::contains)
                .filter(last -> attemptOf(last).flatMap(Attempt::withdrawal).isEmpty())
                // An upload that has a score but is no attempt belongs to a withdrawn run.
                .filter(last -> attemptOf(last).isPresent()
                        || view.ledger()
                                .tried(lab.name(), StoredResults.submission(last))
                                .isEmpty())
                .filter(last -> attempts.stream()
                        .flatMap(one -> one.storedAt().stream())
                        .noneMatch(last.receivedAt()::isBefore));
    }

    /** Empty if no limit applies. */
    Optional<DailyLimit> limit() {
        return limit;
    }

    /** Whether the {@link #mark} may depend on a result that the student must not see yet. */
    boolean hasHiddenResults() {
        return limit.filter(DailyLimit::hidesAny).isPresent();
    }

    /** Whether the {@link #mark} takes every upload's score into account. */
    boolean isSettled() {
        return !mark.isWaiting() && uploads.stream().allMatch(results::isInView);
    }

    /** Whether an upload that may use free days has no result in the {@link #mark} that the student may know of. */
    boolean hasUnsettledLateUpload() {
        return uploads.stream().anyMatch(one -> daysLate(one.receivedAt()) > 0 && !results.isInView(one));
    }

    int daysLate(Instant time) {
        return mark.isExcused() ? 0 : view.term().daysLate(mark, time);
    }

    /** Whether free days could change the grade. This does not depend on any score. */
    boolean hasLateAttempt() {
        return attempts.stream().flatMap(one -> one.submittedAt().stream()).anyMatch(time -> daysLate(time) > 0);
    }
}
