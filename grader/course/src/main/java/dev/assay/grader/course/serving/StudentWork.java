package dev.assay.grader.course.serving;

import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.model.FreeDays;
import dev.assay.grader.course.model.LateRule;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.ServerUpload;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.input.intake.Wording;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One student's work in all assignments, and what they may learn about their grades. For one request.
 *
 * <p>Assignments share the free days, so a hidden result in one can show in another. Suppose that a late upload for lab 1
 * is limited. It uses a free day only if it beats the punctual one. The days that are left, the cost of being late in
 * lab 2, and the grade of late work in lab 2 would each reveal whether it did.
 */
final class StudentWork {
    private final CourseView view;
    private final ClassStore store;
    private final Person student;
    private final Instant now;
    private final Policy policy;
    private final FreeDays allowance;
    private final Map<String, LabWork> labs = new HashMap<>();

    StudentWork(CourseView view, ClassStore store, Person student, Instant now) {
        this.view = view;
        this.store = store;
        this.student = student;
        this.now = now;
        policy = view.term().policy();
        allowance = FreeDays.of(policy, student.id());
    }

    LabWork in(ServedLab lab) {
        return labs.computeIfAbsent(lab.name(), _ -> new LabWork(view, store, lab, student, now));
    }

    private boolean areFreeDaysHidden() {
        return areFreeDaysHiddenBy(_ -> true);
    }

    private boolean areFreeDaysHiddenBy(Predicate<String> spendsThem) {
        return allowance.left() > 0
                && view.labs().values().stream()
                        .filter(lab -> lab.hasSecrets() && spendsThem.test(lab.name()))
                        .anyMatch(lab -> in(lab).hasHiddenResults());
    }

    private boolean isDueBefore(String one, String other) {
        return FreeDays.order(policy).compare(one, other) < 0;
    }

    Optional<Integer> freeDaysLeft() {
        if (allowance.left() == 0 || areFreeDaysHidden() || hasUnsettledLateWork()) {
            return Optional.empty();
        }
        return Optional.of(
                allowance.after(view.grades().calculated(student.id())).left());
    }

    private boolean hasUnsettledLateWork() {
        return view.labs().values().stream().map(this::in).anyMatch(LabWork::hasUnsettledLateUpload);
    }

    /** Whether the grade in an assignment would say something about a result that the daily limit hides. */
    boolean isConcealed(ServedLab lab) {
        LabWork work = in(lab);
        return work.hasHiddenResults()
                || (work.hasLateAttempt() && areFreeDaysHiddenBy(other -> isDueBefore(other, lab.name())));
    }

    /** The mark as the exports have it, unless it is out of date or would reveal a hidden result. */
    private Optional<Mark> disclosed(ServedLab lab) {
        if (isConcealed(lab) || !in(lab).isSettled()) {
            return Optional.empty();
        }
        return view.grades().released(lab.name(), student.id());
    }

    Optional<ServerUpload> countingUpload(ServedLab lab) {
        Optional<Submission.Key> counting =
                disclosed(lab).flatMap(Mark::attempt).map(one -> one.stored().key());
        return in(lab).visibleUploads().stream()
                .filter(one -> counting.equals(
                        Optional.of(StoredResults.submission(one).key())))
                .findFirst();
    }

    /** The mark, if the student's deadline has passed and it has points whose release is recorded. */
    Optional<Mark> grade(ServedLab lab) {
        return disclosed(lab)
                .filter(mark -> mark.points().isPresent() && !view.term().isOpen(mark))
                .filter(view.grades()::isRecorded);
    }

    /** Why the student cannot upload although the assignment takes uploads. They could copy from a classmate's review. */
    Optional<String> whyTooLate(ServedLab lab) {
        LabWork work = in(lab);
        boolean isOnTime = work.mark.basis().deadline().isPresent() && work.daysLate(now) == 0;
        return isOnTime || view.reviewsNow(store).publication(lab.name()).isEmpty()
                ? Optional.empty()
                : Optional.of("The marks for this assignment are published, so an upload needs an extension.");
    }

    /** What an upload would cost now; empty if it would be on time. */
    Optional<String> lateCost(ServedLab lab) {
        int days = in(lab).daysLate(now);
        if (days == 0) {
            return costToPartners(lab);
        }
        String late = "This upload is %s late".formatted(Wording.count(days, "day"));
        if (view.term().isTooLate(lab.name(), days)) {
            return Optional.of(late + ", which is too late to count.");
        }
        List<String> sentences = new ArrayList<>(List.of(late + ".", penalty(lab.name(), days)));
        sentences.add(
                view.term().countsBestAttempt()
                        ? "It counts only if it is then your best attempt."
                        : "It replaces any earlier attempt, even if it earns fewer points.");
        view.ledger().group(lab.name(), student).ifPresent(_ -> sentences.add("This applies to your whole group."));
        return Optional.of(String.join(" ", sentences));
    }

    /** An extension is personal, so an upload that is on time for its sender can be late for the rest of the group. */
    private Optional<String> costToPartners(ServedLab lab) {
        int days = view.ledger().group(lab.name(), student).stream()
                .flatMap(name -> view.ledger().groups(lab.name()).getOrDefault(name, List.of()).stream())
                .mapToInt(partner -> new LabWork(view, store, lab, partner, now).daysLate(now))
                .filter(late -> late > 0 && !view.term().isTooLate(lab.name(), late))
                .max()
                .orElse(0);
        if (days == 0) {
            return Optional.empty();
        }
        String late = "This upload is on time for you, but %s late for another member of your group."
                .formatted(Wording.count(days, "day"));
        String penalty = "For them, it can use free days, and loses up to %d %% of its test points."
                .formatted(policy.lateIn(lab.name()).penalty(days));
        String effect = view.term().countsBestAttempt()
                ? "It counts for them only if it is then their best attempt."
                : "It replaces their earlier attempts, even if it earns fewer points.";
        return Optional.of(String.join(" ", late, penalty, effect));
    }

    private String penalty(String labId, int days) {
        LateRule rule = policy.lateIn(labId);
        if (rule.penalty(days) == 0) {
            return "Lateness costs no points.";
        }
        if (areFreeDaysHidden()) {
            return "It uses the free days that you have left for it, and loses up to %d %% of its test points."
                    .formatted(rule.penalty(days));
        }
        List<Mark> earlier = view.grades().calculated(student.id()).stream()
                .filter(mark -> isDueBefore(mark.labId(), labId))
                .toList();
        int free = Math.min(days, allowance.after(earlier).usableIn(labId));
        String loss = rule.penalty(days - free) == 0
                ? "loses no points"
                : "loses %d %% of its test points".formatted(rule.penalty(days - free));
        return free == 0
                ? "It %s.".formatted(loss)
                : "It uses %s, and %s.".formatted(Wording.count(free, "free day"), loss);
    }
}
