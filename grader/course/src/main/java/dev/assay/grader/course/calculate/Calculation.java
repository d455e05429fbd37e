package dev.assay.grader.course.calculate;

import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Correction;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.FreeDays;
import dev.assay.grader.course.model.LateRule;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.lab.LabManifest;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Calculates one student's final grade in one lab, and records each step. */
public final class Calculation {
    private static final int MAX_REASON_CHARS = 300;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

    private final Policy policy;
    private final LateRule rule;
    private final Student student;
    private final String labId;
    private final Standing standing;
    private final Caps caps;
    private final Policy.Exceptions exceptions;
    private final Optional<ZonedDateTime> deadline;
    private final List<Step> steps = new ArrayList<>();
    private Optional<Integer> total = Optional.empty();

    /** An attempt with its late penalty. */
    private record Candidate(Attempt attempt, int daysLate, int freeDays, int penaltyPercent) {
        int points() {
            return attempt.scaledPoints(LabManifest.MAX_POINTS, penaltyPercent);
        }

        Instant time() {
            return attempt.submittedAt().orElse(Instant.MIN);
        }
    }

    Calculation(Policy policy, Student student, String labId, Standing standing) {
        this.policy = policy;
        this.student = student;
        this.labId = labId;
        this.standing = standing;
        caps = new Caps(standing);
        rule = policy.lateIn(labId);
        exceptions = policy.of(student.id());
        deadline = deadline();
    }

    /**
     * All final grades, by lab in the order in which they are due, then by student as given.
     *
     * @param standings gets a lab's id and a student
     */
    public static List<Mark> marks(
            Policy policy,
            Collection<String> labs,
            List<Student> students,
            BiFunction<String, Student, Standing> standings) {
        List<Mark> marks = new ArrayList<>();
        for (Student student : students) {
            marks.addAll(FreeDays.of(policy, student.id())
                    .spend(
                            labs,
                            (lab, usable) ->
                                    new Calculation(policy, student, lab, standings.apply(lab, student)).mark(usable)));
        }
        marks.sort(Comparator.comparing(Mark::labId, FreeDays.order(policy)));
        return marks;
    }

    Mark mark(int usableFreeDays) {
        if (exceptions.excused().contains(labId)) {
            steps.add(new Step("excused", "yes", Optional.empty(), ownField("excused"), "Excused."));
            Mark.Basis basis = basis(false, List.of());
            return new Mark(student, labId, Optional.empty(), 0, Optional.empty(), 0, 0, true, Optional.empty(), basis);
        }
        steps.addAll(standing.facts());
        List<Candidate> all = standing.attempts().stream()
                .map(attempt -> candidate(attempt, usableFreeDays))
                .toList();
        Optional<Candidate> chosen = choose(withoutFailedUploads(
                all.stream().filter(one -> one.daysLate() <= rule.maxDays()).toList()));
        // Work that came too late is mentioned if it would have mattered.
        Optional<Candidate> tooLate = all.stream()
                .filter(one -> one.daysLate() > rule.maxDays())
                .filter(one -> chosen.isEmpty()
                        || one.attempt().points() > chosen.get().attempt().points()
                        || caps.allowed(one.attempt())
                                > caps.allowed(chosen.get().attempt()))
                .min(Comparator.comparingInt(Candidate::daysLate));
        if (!all.isEmpty()) {
            explainDeadline();
        }
        chosen.ifPresent(one -> addAttempt(one, all.size()));
        chosen.ifPresent(this::addRepair);
        chosen.ifPresent(one -> mentionCappedRival(one, all));
        tooLate.ifPresent(one -> steps.add(new Step(
                "too late to count",
                describe(one.attempt()),
                Optional.empty(),
                source(one.attempt()),
                (chosen.isPresent() ? "Another attempt was " : "") + days(one.daysLate())
                        + " late, too late to count.")));
        if (all.isEmpty()) {
            steps.add(new Step(
                    Step.ATTEMPT,
                    standing.isWaiting()
                            ? "not graded yet"
                            : standing.whyNothing().orElse("none"),
                    Optional.empty(),
                    "",
                    standing.whyNothing().orElse("")));
        }
        // Manual points alone would look like a low grade while the score is missing.
        if (chosen.isPresent() || !standing.isWaiting()) {
            addManualPoints(caps.lowest(chosen.map(Candidate::attempt)));
        }
        standing.setGrade().ifPresent(grade -> {
            int points = grade.scaledTo(standing.lab().maxPoints());
            add(
                    "set by the instructor",
                    StoredScore.points(grade.points())
                            + grade.outOf()
                                    .map(max -> " of " + StoredScore.points(max))
                                    .orElse("") + ", " + grade.reason(),
                    points,
                    CourseFile.NAME + ", students." + student.id() + ".grade",
                    "Final grade set to %s points: %s".formatted(StoredScore.points(points), grade.reason()));
        });
        if (total.isEmpty() && !standing.isWaiting() && policy.zeroIfMissing().contains(labId)) {
            deadline.ifPresent(due -> standing.readUntil().ifPresent(read -> addMissing(read.atZone(due.getZone()))));
        }
        Optional<Attempt> attempt = chosen.map(Candidate::attempt);
        return new Mark(
                student,
                labId,
                total,
                attempt.map(Attempt::points).orElse(0),
                attempt.flatMap(Attempt::submittedAt),
                chosen.or(() -> tooLate).map(Candidate::daysLate).orElse(0),
                chosen.map(Candidate::freeDays).orElse(0),
                false,
                attempt,
                basis(tooLate.isPresent(), explainChoice(all, chosen)));
    }

    private void addMissing(ZonedDateTime read) {
        String source = CourseFile.NAME + ", missing";
        // A clock in an unknown time zone can be 12 hours behind UTC.
        if (daysLate(read.minusHours(standing.isLocalClock() ? 12 : 0).toInstant()) > 0) {
            boolean isExplained =
                    standing.whyNothing().isPresent() || !standing.attempts().isEmpty();
            add(Step.MISSING, "0", 0, source, isExplained ? "" : "No submission.");
        } else {
            steps.add(Step.fact(
                    Step.MISSING, "no grade yet, because the submissions are not known to be complete", source));
        }
    }

    private Mark.Basis basis(boolean hasTooLateWork, List<String> choice) {
        return new Mark.Basis(
                standing,
                List.copyOf(steps),
                deadline.map(ZonedDateTime::toInstant),
                hasTooLateWork,
                Optional.empty(),
                choice,
                List.of());
    }

    /** An upload to the server that cannot be graded never displaces gradable work, even if the last attempt counts. */
    private static List<Candidate> withoutFailedUploads(List<Candidate> candidates) {
        if (candidates.stream().noneMatch(one -> one.attempt().hasPoints())) {
            return candidates;
        }
        return candidates.stream()
                .filter(one -> one.attempt().hasPoints() || !one.attempt().isServerUpload())
                .toList();
    }

    /** A late push to a shared repository may be work for another checkpoint, so it counts only if it raises the grade. */
    private Optional<Candidate> choose(List<Candidate> candidates) {
        Predicate<Candidate> isLatePush = one -> one.daysLate() > 0 && isShared(one.attempt());
        return Stream.concat(
                        candidates.stream().filter(isLatePush.negate()).reduce(this::choice).stream(),
                        candidates.stream().filter(isLatePush).sorted(Comparator.comparing(Candidate::time)))
                .reduce((kept, next) -> worth(next) > worth(kept) ? next : kept);
    }

    private boolean isShared(Attempt attempt) {
        return policy.checkpoints().contains(labId) && LabChecks.isCommit(attempt);
    }

    /** The hundredths of a point that an attempt would add to the final grade. */
    private int worth(Candidate candidate) {
        return standing.setGrade().isPresent() ? 0 : afterCap(candidate);
    }

    /** The cap of a rubric item is the same for every attempt, so it has no part in the choice. */
    private int afterCap(Candidate candidate) {
        return caps.limited(candidate.attempt(), afterRepair(candidate));
    }

    private void mentionCappedRival(Candidate chosen, List<Candidate> all) {
        all.stream()
                .filter(one -> policy.attempts() == Policy.Attempts.BEST && one.daysLate() <= rule.maxDays())
                .filter(one -> afterRepair(one) > afterRepair(chosen) && afterCap(one) < afterCap(chosen))
                .flatMap(one -> caps.ofTests(one.attempt()).stream())
                .findFirst()
                .ifPresent(cap -> steps.add(Step.fact(Step.OTHER_CAP, cap.describe(), capsField())));
    }

    private String capsField() {
        return CourseFile.NAME + ", labs." + labId + ".caps";
    }

    private int scaled(Candidate candidate) {
        return candidate.attempt().scaledPoints(standing.lab().testPoints(), candidate.penaltyPercent());
    }

    private Candidate choice(Candidate one, Candidate next) {
        if (policy.attempts() == Policy.Attempts.BEST || repeatsCode(next.attempt(), one.attempt())) {
            return whyNotBetter(one, next).isPresent() ? one : next;
        }
        return next.time().isBefore(one.time()) ? one : next;
    }

    /** Neither a new design answer nor the return from an upload that failed may make the same code late. */
    private boolean repeatsCode(Attempt later, Attempt earlier) {
        return later.digest().equals(earlier.digest())
                && (later.isServerUpload() || standing.attempts().stream().anyMatch(later::changesOnlyDesignOf));
    }

    /** Why the best attempt so far stays in place of a later one, for the student; empty if the later one counts. */
    private Optional<String> whyNotBetter(Candidate kept, Candidate next) {
        Attempt earlier = kept.attempt();
        Attempt later = next.attempt();
        // Work that cannot be graded triggers no cap, which must not make it the better attempt.
        int order = Comparator.comparing((Candidate one) ->
                        standing.lab().caps().isEmpty() || one.attempt().hasPoints())
                .thenComparingInt(this::afterCap)
                .thenComparingInt(this::afterRepair)
                .thenComparingInt(Candidate::points)
                .thenComparing(Comparator.comparingInt(Candidate::daysLate).reversed())
                .thenComparing(one -> one.attempt().hasPoints())
                .compare(next, kept);
        if (order > 0) {
            return Optional.empty();
        } else if (earlier.hasPoints() && !later.hasPoints()) {
            return Optional.of("it could not be graded");
        } else if (later.points() < earlier.points()) {
            return Optional.of("it earned fewer points");
        } else if (afterCap(next) < afterCap(kept) && afterRepair(next) >= afterRepair(kept)) {
            return Optional.of("a cap limits its grade to " + StoredScore.points(caps.ceiling(later)) + " points");
        } else if (order < 0) {
            return Optional.of("it earned no more points after lateness and deductions");
        }
        Optional<String> tie = Optional.empty();
        if (later.stored().isMarkedLate() || daysLate(later) > daysLate(earlier)) {
            tie = Optional.of("was late");
        } else if (later.submittedAt().isEmpty() && earlier.submittedAt().isPresent()) {
            tie = Optional.of("has no submission time");
        } else if (!earlier.corrections().stream().allMatch(Correction::isFloor)
                || earlier.repair().isPresent()
                || standing.accepted().contains(earlier.stored())) {
            tie = Optional.of("course staff have reviewed the earlier one");
        } else if (standing.firstOfEquals().containsAll(List.of(earlier.stored(), later.stored()))) {
            tie = Optional.of("the first of equal attempts counted at that time");
        }
        return tie.map("it earned the same points, and "::concat);
    }

    /** See {@link Mark.Basis#choice}. */
    private List<String> explainChoice(List<Candidate> all, Optional<Candidate> chosen) {
        boolean hasWithdrawn =
                standing.facts().stream().anyMatch(fact -> fact.topic().startsWith(Step.ATTEMPT));
        if (all.isEmpty() || (all.size() == 1 && !hasWithdrawn)) {
            return List.of();
        }
        Candidate shown = chosen.orElse(all.getLast());
        // An attempt without a time is sorted first, although it may have arrived last.
        List<Candidate> arrived = new ArrayList<>(all);
        arrived.sort(Comparator.comparing(one -> one.attempt().submittedAt().isEmpty()
                && one.time().isBefore(shown.time())
                && firstRun(one) > firstRun(shown)));
        List<String> sentences = new ArrayList<>(List.of("This feedback is about your %s%s."
                .formatted(
                        all.size() == 1
                                ? "remaining attempt"
                                : "attempt %d of %d".formatted(arrived.indexOf(shown) + 1, all.size()),
                        time(shown.attempt()).map(", submitted at "::concat).orElse(""))));
        if (chosen.isPresent() && !arrived.getLast().equals(shown)) {
            sentences.add(
                    "Your latest attempt does not count, because %s.".formatted(whyNot(shown, arrived.getLast())));
        }
        if (hasWithdrawn) {
            sentences.add("Course staff have withdrawn another attempt.");
        }
        return List.copyOf(sentences);
    }

    private static long firstRun(Candidate one) {
        return one.attempt().provenance().firstRun().number();
    }

    private String whyNot(Candidate counted, Candidate later) {
        if (later.daysLate() > rule.maxDays()) {
            return "it came too late";
        } else if (later.daysLate() > 0 && isShared(later.attempt())) {
            return "a late push counts only if it raises the grade";
        } else if (policy.attempts() == Policy.Attempts.LAST && later.time().isBefore(counted.time())) {
            return "it has no submission time";
        }
        return whyNotBetter(counted, later).orElse("it does not raise the grade");
    }

    private int daysLate(Attempt attempt) {
        return attempt.submittedAt().map(this::daysLate).orElse(0);
    }

    private Candidate candidate(Attempt attempt, int usableFreeDays) {
        int late = rule.isLeftToCanvas() ? 0 : daysLate(attempt);
        int available = Math.min(late, usableFreeDays);
        Candidate with = penalized(attempt, late, available);
        Candidate without = penalized(attempt, late, 0);
        // Setting a grade does not return the free days of work that was submitted for this assignment.
        boolean raisesGrade = isShared(attempt) ? worth(with) > worth(without) : scaled(with) > scaled(without);
        return raisesGrade ? with : without;
    }

    private Candidate penalized(Attempt attempt, int late, int free) {
        return new Candidate(attempt, late, free, rule.penalty(late - free));
    }

    private void addAttempt(Candidate chosen, int attempts) {
        Attempt attempt = chosen.attempt();
        StoredScore score = attempt.score();
        Attempt last = standing.attempts().getLast();
        boolean isKept = !last.isSameAs(attempt) && repeatsCode(last, attempt);
        String rank = isKept ? "best" : policy.attempts().name().toLowerCase(Locale.ROOT);
        steps.add(Step.fact(
                Step.ATTEMPT,
                describe(attempt)
                        + (attempts == 1
                                ? ""
                                : isShared(attempt)
                                        ? ", one of " + attempts + "; a late push counts only if it raises the grade"
                                        : ", the " + rank + " of " + attempts),
                source(attempt)));
        add(
                Step.SCORE,
                score.isGraded() ? StoredScore.points(score.score()) : "cannot be graded",
                score.score(),
                "",
                attempt.hasPoints() || standing.setGrade().isPresent()
                        ? ""
                        : "Cannot be graded: "
                                + shortened(score.problem()
                                        .orElse("no reason was recorded")
                                        .strip()
                                        .replaceAll("\\R\\s*", "; ")));
        if (chosen.daysLate() > 0) {
            steps.add(new Step(
                    Step.LATE,
                    days(chosen.daysLate()) + ", " + chosen.freeDays() + " free",
                    Optional.empty(),
                    "",
                    "%s late, %d of them free.".formatted(days(chosen.daysLate()), chosen.freeDays())));
        }
        List<Correction> corrections = attempt.effectiveCorrections();
        for (Correction one : corrections) {
            steps.add(new Step(
                    Step.CORRECTION + one.testId().map(id -> " of " + id).orElse(""),
                    StoredScore.points(one.points().orElseThrow()) + ", " + one.reason(),
                    Optional.of(attempt.points()).filter(_ -> one.equals(corrections.getLast())),
                    "action " + one.number(),
                    shortened(one.sentence(score, standing.lab().testPoints()))));
        }
        total = Optional.of(chosen.points());
        if (chosen.penaltyPercent() > 0) {
            String field = policy.lateByLab().containsKey(labId) ? ", labs." + labId + ".late" : ", late";
            add("late penalty", chosen.penaltyPercent() + " %", chosen.points(), CourseFile.NAME + field, "");
        }
        int testPoints = standing.lab().testPoints();
        if (testPoints != LabManifest.MAX_POINTS) {
            int scaled = scaled(chosen);
            add(
                    Step.SCALE,
                    StoredScore.points(testPoints),
                    scaled,
                    CourseFile.NAME + ", labs." + labId,
                    chosen.penaltyPercent() == 0 && standing.manualPoints().isEmpty()
                            ? ""
                            : "Points for the tests%s: %s of %s."
                                    .formatted(
                                            chosen.penaltyPercent() > 0 ? ", after the late penalty" : "",
                                            StoredScore.points(scaled),
                                            StoredScore.points(testPoints)));
        }
    }

    private void addRepair(Candidate chosen) {
        chosen.attempt()
                .repair()
                .ifPresent(repair -> add(
                        "repair",
                        "deducts " + StoredScore.points(repair.deduction()),
                        afterRepair(chosen),
                        "",
                        shortened("Course staff repaired the code%s. %s"
                                .formatted(
                                        repair.deduction() == 0
                                                ? ""
                                                : ", with a deduction of %s points"
                                                        .formatted(StoredScore.points(repair.deduction())),
                                        repair.reason())
                                .strip())));
    }

    /** A repair's deduction takes at most the points for the tests. */
    private int afterRepair(Candidate candidate) {
        return Math.max(
                0,
                scaled(candidate)
                        - candidate
                                .attempt()
                                .repair()
                                .map(Decision.Repair::deduction)
                                .orElse(0));
    }

    private void addExtraCredit() {
        int credit = exceptions.extraCredit().getOrDefault(labId, 0);
        if (credit != 0) {
            add(
                    "extra credit",
                    StoredScore.points(credit),
                    total.orElse(0) + credit,
                    ownField("extraCredit"),
                    "Extra credit: %s points.".formatted(StoredScore.points(credit)));
        }
    }

    /** A cap limits the tests and the rubric together. Extra credit is the student's own exception, and comes on top. */
    private void addManualPoints(Optional<Caps.Triggered> cap) {
        if (cap.isEmpty()) {
            addExtraCredit();
        }
        for (Standing.Item item : standing.manualPoints()) {
            String points = StoredScore.points(item.points());
            add(
                    "points for " + item.name(),
                    points,
                    total.orElse(0) + item.points(),
                    item.source(),
                    "Points for " + item.name() + ": " + points + comment(item));
        }
        if (cap.isPresent()) {
            int max = cap.get().max();
            if (total.orElse(0) > max) {
                String remark = "Capped at %s points, because %s."
                        .formatted(StoredScore.points(max), cap.get().publicCause());
                add(Step.CAP, cap.get().describe(), max, capsField(), remark);
            }
            addExtraCredit();
        }
        if (total.filter(points -> points < 0).isPresent()) {
            add("minimum", "0", 0, "", "");
        }
    }

    /** Ends the sentence about an item. A comment that several items share follows only the last of them. */
    private String comment(Standing.Item item) {
        List<String> sharing = standing.manualPoints().stream()
                .filter(other -> other.reason().equals(item.reason()))
                .map(Standing.Item::name)
                .toList();
        if (item.reason().isEmpty() || !sharing.getLast().equals(item.name())) {
            return ".";
        }
        String text = item.reason().replaceFirst("\\.$", "");
        return sharing.size() == 1
                ? " (%s).".formatted(text)
                : " (on %s: %s).".formatted(String.join(", ", sharing), text);
    }

    private void add(String topic, String value, int newTotal, String source, String remark) {
        total = Optional.of(newTotal);
        steps.add(new Step(topic, value, total, source, remark));
    }

    /** The later of the policy's deadline and the platform's; empty if neither has one. */
    private Optional<ZonedDateTime> deadline() {
        int extraDays = exceptions.extraDays().getOrDefault(labId, 0);
        Optional<ZonedDateTime> due = Optional.ofNullable(exceptions.due().get(labId))
                .or(() -> policy.regularDue(student.id(), labId))
                .map(time -> standing.isLocalClock() ? time.withZoneSameLocal(ZoneOffset.UTC) : time);
        if (due.isEmpty()) {
            return standing.deadline().map(time -> time.atZone(ZoneOffset.UTC).plusDays(extraDays));
        }
        ZonedDateTime own = due.get().plusDays(extraDays);
        return Optional.of(standing.deadline()
                .map(time -> time.atZone(own.getZone()))
                .filter(own::isBefore)
                .orElse(own));
    }

    private void explainDeadline() {
        deadline.ifPresent(time -> steps.add(Step.fact(
                Step.DEADLINE,
                TIME.format(time)
                        + (standing.isLocalClock() ? "" : " " + time.getZone())
                        + (rule.grace().isZero() ? "" : ", with " + rule.grace().toMinutes() + " minutes of grace"),
                standing.deadline().equals(Optional.of(time.toInstant()))
                        ? standing.lab().worksheet().map(Path::toString).orElse("Moodle's worksheet")
                        : exceptions.due().containsKey(labId)
                                ? ownField("due")
                                : exceptions.extraDays().containsKey(labId)
                                        ? ownField("extraDays")
                                        : CourseFile.NAME
                                                + (exceptions.sectionDue().containsKey(labId)
                                                        ? policy.sections().isEmpty()
                                                                ? ", sectionDue"
                                                                : ", the section's deadline"
                                                        : ", due"))));
    }

    /** How late work at this time would be for the student of a final grade. */
    static int daysLate(Policy policy, Mark mark, Instant time) {
        return new Calculation(
                        policy, mark.student(), mark.labId(), mark.basis().standing())
                .daysLate(time);
    }

    /** The days that have begun since the deadline; 0 without a deadline. */
    private int daysLate(Instant time) {
        if (deadline.isEmpty()) {
            return 0;
        }
        ZonedDateTime last = deadline.get();
        ZonedDateTime submitted = time.atZone(last.getZone());
        if (!submitted.isAfter(last.plus(rule.grace()))) {
            return 0;
        }
        long whole = ChronoUnit.DAYS.between(last, submitted);
        return Math.toIntExact(last.plusDays(whole).isBefore(submitted) ? whole + 1 : whole);
    }

    private String describe(Attempt attempt) {
        return Submission.abbreviate(attempt.digest())
                + time(attempt).map(" at "::concat).orElse("");
    }

    private Optional<String> time(Attempt attempt) {
        return attempt.submittedAt()
                .map(time -> deadline.map(due -> TIME.format(time.atZone(due.getZone())))
                        .orElseGet(time::toString));
    }

    private static String source(Attempt attempt) {
        return attempt.source()
                + attempt.retiming()
                        .map(entry -> "; time from " + entry.label())
                        .orElse("");
    }

    private String ownField(String name) {
        return CourseFile.NAME + ", students." + student.id() + "." + name;
    }

    private static String days(int count) {
        return Wording.count(count, "day");
    }

    private static String shortened(String text) {
        return PrintableText.line(Wording.oneLine(text), MAX_REASON_CHARS);
    }
}
