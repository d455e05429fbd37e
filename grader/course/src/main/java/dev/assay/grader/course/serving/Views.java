package dev.assay.grader.course.serving;

import dev.assay.grader.core.score.Audience;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.grading.Assignment;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Release;
import dev.assay.grader.course.model.ReportedGrade;
import dev.assay.grader.course.store.StoreLock;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.workflow.EarlierSolutions;
import dev.assay.grader.course.write.feedback.FullFeedback;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/** Calculates {@link CourseView}s, and records the releases of their grades first. Not safe for use by several threads. */
final class Views {
    private static final Duration MAX_AGE = Duration.ofMinutes(1);

    /** By then, a beat has recorded that the uploads up to a deadline are complete. */
    private static final Duration AFTER_DEADLINE = ServedCourse.BEAT.plusSeconds(1);

    private final ServedCourse.Setup setup;
    private final Gradebook book;
    private final LiveLabs live;
    private final ServerLog log;

    private long changes = -1;
    private Instant validUntil = Instant.MIN;
    private Instant heldUntil = Instant.MIN;
    private Map<String, String> held = Map.of();
    private Optional<String> objection = Optional.empty();

    Views(ServedCourse.Setup setup, LiveLabs live, ServerLog log) {
        this.setup = setup;
        this.book = setup.book();
        this.live = live;
        this.log = log;
    }

    /** Whether the database has changed, or enough time has passed, since the last view. */
    boolean isOutdated(Instant now) {
        return !now.isBefore(validUntil)
                || live.needsReload(now)
                || book.store().changes() != changes;
    }

    CourseView calculate(Instant now) throws IOException, UnusableDataException {
        long changesBefore = book.store().changes();
        Ledger ledger = book.ledgerAt(now);
        if (live.follow(ledger, now) || !now.isBefore(heldUntil) || now.isBefore(heldUntil.minus(MAX_AGE))) {
            heldUntil = Instant.MIN;
            checkCourse(now);
            heldUntil = nextEvent(now);
        }
        CourseFile course = live.course();
        Installation program = live.labs().program();
        Term term = Term.of(ledger, program.labFolders().ids());
        Map<String, ServedLab> labs = labs(course, term, now);
        labs.keySet().forEach(ledger::groups); // The ledger keeps them, so that no request has to find them.
        ShownGrades grades = new ShownGrades(term);
        CourseView view =
                new CourseView(course, ledger, term, new Members(ledger), program, labs, grades, objection, now);
        boolean isRecorded = recordReleases(view);
        changes = changesBefore;
        validUntil = isRecorded ? nextEvent(now) : now.plus(ServedCourse.BEAT);
        return view;
    }

    private Instant nextEvent(Instant now) {
        CourseFile course = live.course();
        return course.labs().keySet().stream()
                .flatMap(name -> course.possibleCutoffs(name).stream())
                .map(cutoff -> cutoff.plus(AFTER_DEADLINE))
                .filter(now::isBefore)
                .reduce(now.plus(MAX_AGE), BinaryOperator.minBy(Comparator.naturalOrder()));
    }

    /** Finds what holds assignments back. That reads the labs' files, so it is not done for every view. */
    private void checkCourse(Instant now) throws IOException {
        CourseFile course = live.course();
        Map<String, String> reasons = new TreeMap<>(live.labs().stops());
        EarlierSolutions solutions = new EarlierSolutions(live.labs().program(), course, now);
        for (Assignment one : live.labs().assignments()) {
            try {
                solutions.whyHeld(one.name()).ifPresent(why -> reasons.putIfAbsent(one.name(), why));
            } catch (InvalidLab unclear) {
                reasons.putIfAbsent(one.name(), String.join(" ", unclear.problems()));
            }
        }
        reasons.forEach((name, why) -> {
            if (!why.equals(held.get(name))) {
                log.say("students do not get %s yet: %s".formatted(name, why));
            }
        });
        held = reasons;
        Optional<String> found = ServingRules.objection(course, setup.sandboxLevel());
        if (found.isPresent() && !found.equals(objection)) {
            log.say("no upload is accepted or graded, because " + found.get());
        }
        objection = found;
    }

    private Map<String, ServedLab> labs(CourseFile course, Term term, Instant now) {
        Map<String, Assignment> loaded =
                live.labs().assignments().stream().collect(Collectors.toMap(Assignment::name, one -> one));
        // While an assignment's lab cannot be loaded, nobody can tell which hidden tests it shares.
        boolean areAllLoaded = loaded.keySet().containsAll(course.labs().keySet());
        FullFeedback feedback = new FullFeedback(
                term, Optional.of(course), name -> loaded.get(name).lab());
        Map<String, ServedLab> labs = new LinkedHashMap<>();
        for (String name : course.labs().keySet()) {
            if (loaded.containsKey(name)) {
                boolean isOver = areAllLoaded && feedback.whyOpen(name, now).isEmpty();
                boolean isFull = areAllLoaded
                        && course.isFullFeedback()
                        && feedback.whyHeld(name, now).isEmpty();
                labs.put(
                        name,
                        new ServedLab(
                                loaded.get(name),
                                live.inputs(name),
                                Optional.ofNullable(held.get(name)),
                                live.labs().stops().containsKey(name),
                                isOver,
                                isFull ? Audience.STUDENT_FULL : Audience.STUDENT));
            }
        }
        return Collections.unmodifiableMap(labs);
    }

    /**
     * Records the release of each grade that its student can see, and tells a new view which grades have no such record. A
     * running update has the lock for long, and results must not wait for it, so this returns false if it has to be repeated.
     */
    private boolean recordReleases(CourseView view) {
        Term term = view.term();
        Set<ReportedGrade.Key> unrecorded = view.grades().unrecorded();
        Set<ReportedGrade.Key> visible = new HashSet<>();
        for (Release.Row row : term.releases(mark -> !term.isOpen(mark))) {
            view.ledger().owner(row.account()).ifPresent(student -> {
                ReportedGrade.Key key = new ReportedGrade.Key(row.labId(), student.id());
                ServedLab lab = view.labs().get(row.labId());
                StudentWork work = new StudentWork(view, book.store(), student, view.calculatedAt());
                if (lab != null && !work.isConcealed(lab)) {
                    visible.add(key);
                }
                unrecorded.add(key);
            });
        }
        if (!visible.isEmpty()) {
            log.attempt(
                    "recording the released grades",
                    () -> StoreLock.tryTake(setup.place()).ifPresent(lock -> {
                        try (lock) {
                            book.noteReleased(term, mark -> visible.contains(ShownGrades.key(mark)));
                            unrecorded.removeAll(visible);
                        }
                    }));
        }
        return Collections.disjoint(unrecorded, visible);
    }
}
