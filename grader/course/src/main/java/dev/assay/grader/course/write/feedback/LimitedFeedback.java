package dev.assay.grader.course.write.feedback;

import dev.assay.grader.course.calculate.DailyLimit;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.FreeDays;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Applies the server's {@link DailyLimit} to feedback files. While a result waits for the limit, the student's file has
 * neither results nor a grade, because even naming the attempt that counts would say something about that result.
 */
public final class LimitedFeedback {
    private final Term term;
    private final Ledger ledger;
    private final ClassStore store;

    /** The ids of the students who have a result that waits, by assignment. */
    private final Map<String, Set<String>> limited = new HashMap<>();

    /** @param labs gives the lab of an assignment in the course file, with its steps and overrides */
    public LimitedFeedback(Term term, Ledger ledger, ClassStore store, Function<String, Lab> labs, Instant now) {
        this.term = term;
        this.ledger = ledger;
        this.store = store;
        FullFeedback full = new FullFeedback(term, ledger.course(), labs);
        for (String name : term.labs()) {
            Optional<CourseFile> course =
                    ledger.course().filter(one -> one.lab(name).isPresent());
            boolean isServed =
                    ledger.isUploadedTo(name) || ledger.attempts(name).stream().anyMatch(Attempt::isServerUpload);
            if (course.isPresent()
                    && isServed
                    && hasHiddenTests(labs.apply(name))
                    && full.whyOpen(name, now).isPresent()) {
                limited.put(name, findLimited(name, now));
            }
        }
    }

    private static boolean hasHiddenTests(Lab lab) {
        return lab.manifest().entries().stream().anyMatch(LabManifest.Test::isHidden);
    }

    private Set<String> findLimited(String name, Instant now) {
        Set<String> students = new HashSet<>();
        for (Person student : ledger.people()) {
            List<Attempt> attempts = ledger.submissions(name).getOrDefault(student.id(), List.of());
            Predicate<String> isFree = DailyLimit.ungradable(attempts)::contains;
            if (DailyLimit.of(ledger, name, student, accounts -> store.uploads().of(name, accounts), isFree, now)
                    .hidesAny()) {
                students.add(student.id());
            }
        }
        return students;
    }

    /**
     * The {@linkplain Term#releasedMarks released marks} of an assignment as feedback may show them.
     *
     * @param say is told how many students get no results, if any
     */
    public List<Mark> marks(String name, Consumer<String> say) {
        List<Mark> released = term.releasedMarks(name);
        long count = released.stream().filter(this::revealsResult).count();
        if (count > 0) {
            say.accept(("%s: the daily limit still hides results from %d of the students, so their feedback has no"
                            + " results yet; write it again later")
                    .formatted(name, count));
        }
        return released.stream()
                .map(mark -> revealsResult(mark) ? mark.concealed() : mark)
                .toList();
    }

    /**
     * Whether feedback conceals a grade. A hidden result in another assignment can decide how many free days are left for
     * late work in this one.
     */
    public boolean revealsResult(Mark mark) {
        String student = mark.student().id();
        boolean mayUseFreeDays = FreeDays.of(term.policy(), student).left() > 0
                && mark.basis().standing().attempts().stream()
                        .flatMap(one -> one.submittedAt().stream())
                        .anyMatch(time -> term.daysLate(mark, time) > 0);
        return !mark.isExcused()
                && limited.entrySet().stream()
                        .filter(lab -> mayUseFreeDays || lab.getKey().equals(mark.labId()))
                        .anyMatch(lab -> lab.getValue().contains(student));
    }
}
