package dev.assay.grader.course.update;

import dev.assay.grader.course.calculate.GradeChanges;
import dev.assay.grader.course.calculate.GradeChanges.Change;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.ReportedGrade;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.Wording;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The changes that an update prints: its own, and those since the previous update printed its changes. */
public final class UpdateReport {
    private final Gradebook book;
    private final Collection<String> installedLabs;
    private final Map<ReportedGrade.Key, ReportedGrade> atStart;
    private Ledger ledger;
    private Term term;
    private List<Map<ReportedGrade.Key, ReportedGrade>> earlierGrades = List.of();

    /** Remembers the grades before the update. */
    public UpdateReport(Gradebook book, Collection<String> installedLabs) {
        this.book = book;
        this.installedLabs = installedLabs;
        atStart = GradeChanges.of(term());
        boolean isFirstUpdate = book.store().readings().runs().stream().noneMatch(Run::hasCourseSubmissions);
        if (isFirstUpdate && book.store().reportedGrades().read().isEmpty()) {
            book.store().reportedGrades().write(GradeChanges.withPast(atStart, Map.of()));
        }
    }

    /** The current grades, which are calculated again only after a write. */
    public Term term() {
        ledger = book.ledger();
        term = book.term(installedLabs, Set.of());
        return term;
    }

    /**
     * Prints the changed grades and returns their number. If it is interrupted, the next update prints them. The other
     * methods that print come after it, and use the same term, because recording its releases changes no grade.
     *
     * @param isVerbose whether each grade gets a line with all its steps; otherwise they are summarized
     * @param isShown whether a student's feedback may have a grade, which then counts as released
     */
    public int printChanges(boolean isVerbose, Predicate<Mark> isShown, Consumer<String> print) {
        Map<ReportedGrade.Key, ReportedGrade> current = GradeChanges.of(term());
        Map<ReportedGrade.Key, ReportedGrade> reported =
                book.store().reportedGrades().read();
        Map<ReportedGrade.Key, ReportedGrade> start = GradeChanges.withPast(
                ledger.course().map(course -> course.renamed(atStart)).orElse(atStart), reported);
        Map<ReportedGrade.Key, ReportedGrade> now =
                GradeChanges.withReleases(GradeChanges.withReleases(current, start), reported);
        SortedMap<ReportedGrade.Key, Change> changes = GradeChanges.between(reported, now);
        // A grade that was absent only between two updates has changed, and must not pass for a first one.
        GradeChanges.between(start, now)
                .forEach((key, own) ->
                        changes.merge(key, own, (earlier, _) -> own.isFirst() && !isVerbose ? earlier : own));
        ChangeLines lines = new ChangeLines(term);
        earlierGrades = List.of(reported, start);
        Collection<Change> printed = changes.values();
        (isVerbose ? printed.stream().map(lines::details).toList() : lines.summarized(printed)).forEach(print);
        if (!reported.equals(now)) {
            book.store().reportedGrades().write(now);
        }
        book.recordReleases(term, isShown);
        return changes.size();
    }

    /** Lists the students whose counted attempt has changed since they were marked. Call it after {@link #printChanges}. */
    public void printMarkAgain(Consumer<String> print) {
        Map<ReportedGrade.Key, ReportedGrade> now = GradeChanges.of(term);
        for (String labId : term.labs()) {
            List<String> students = new ArrayList<>();
            for (Mark mark : term.marks(labId)) {
                ReportedGrade.Key key =
                        new ReportedGrade.Key(labId, mark.student().id());
                // Marks from the browser have a problem of their own for this.
                if (!term.pointsFromFiles(mark).isEmpty()
                        && GradeChanges.needsMarkingAgain(
                                earlierGrades.getFirst().getOrDefault(key, GradeChanges.NONE),
                                earlierGrades.getLast().getOrDefault(key, GradeChanges.NONE),
                                now.get(key))) {
                    students.add(Wording.oneLine(mark.student().label()));
                }
            }
            if (!students.isEmpty()) {
                print.accept("%s: mark again, because another attempt counts than when the rubric row was read: %s"
                        .formatted(labId, String.join(", ", students)));
            }
        }
    }

    /** Prints the forbidden calls that tests reached in the attempts that count for a lab. */
    public void printForbiddenCalls(String labId, Consumer<String> print) {
        ForbiddenCalls.of(book, term, labId).forEach(line -> print.accept(labId + ": " + line));
    }

    /**
     * Records what the stored sources show of untested work, for the attempts without a receipt that can count: the one
     * that does, the last, and the last punctual one.
     */
    public void audit(String labId, Intake intake) {
        Term before = term();
        Map<String, String> findings = new TreeMap<>();
        for (Mark mark : before.marks(labId)) {
            List<Attempt> latestFirst = mark.basis().standing().attempts().reversed();
            Stream<Attempt> punctual = latestFirst.stream()
                    .filter(one -> one.submittedAt()
                            .filter(time -> before.daysLate(mark, time) > 0)
                            .isEmpty());
            Stream.of(mark.attempt().stream(), latestFirst.stream(), punctual)
                    .flatMap(attempts -> attempts.limit(1))
                    .filter(one -> one.receipt().isEmpty() && one.repair().isEmpty())
                    .filter(one ->
                            one.score().isGraded() && one.points() < one.score().max())
                    .forEach(one ->
                            findings.computeIfAbsent(Setting.audit(one.digest()), _ -> findings(one.digest(), intake)));
        }
        findings.forEach((setting, text) -> {
            if (!ledger.setting(labId, setting).orElse("").equals(text)) {
                book.history().record(labId, setting, text);
            }
        });
    }

    private String findings(String digest, Intake intake) {
        return book.store()
                .submission(digest)
                .map(intake::audit)
                .map(report -> Stream.concat(Stream.of(String.join(" ", report.unwritten())), report.doubts().stream())
                        .map(Wording::oneLine)
                        .collect(Collectors.joining("\n")))
                .orElse("");
    }

    /** Prints the notes that the previous update did not have. A verbose update also repeats those that were shortened. */
    public void printNotes(boolean isVerbose, Consumer<String> print) {
        Term now = term;
        List<Problem> news = now.news();
        now.problems().stream()
                .filter(note -> !note.isBlocking() && isVerbose && (note.awaitsStudents() || now.isWidespread(note)))
                .filter(note -> !news.contains(note))
                .forEach(note -> print.accept(note.describe()));
        news.stream()
                .filter(note -> !note.isBlocking())
                .forEach(note -> print.accept(!isVerbose && now.isWidespread(note) ? note.counted() : note.describe()));
        String shown = now.problems().stream()
                .filter(problem -> !problem.isBlocking() && !problem.awaitsStudents())
                .flatMap(note -> note.cases().stream().map(Problem.Case::evidence))
                .collect(Collectors.joining(" "));
        if (!ledger.setting("", Setting.SHOWN_NOTES).orElse("").equals(shown)) {
            book.history().record("", Setting.SHOWN_NOTES, shown);
        }
    }
}
