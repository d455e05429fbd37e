package dev.assay.grader.course.update;

import dev.assay.grader.course.calculate.GradeChanges;
import dev.assay.grader.course.calculate.GradeChanges.Change;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.ProblemType;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.ReportedGrade;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.intake.Intake;
import dev.assay.grader.intake.Wording;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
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
    private final List<String> changedByUpgrade;
    private Ledger ledger;
    private Term term;

    /** Remembers the grades before the update. */
    public UpdateReport(Gradebook book, Collection<String> installedLabs) {
        this.book = book;
        this.installedLabs = installedLabs;
        atStart = GradeChanges.of(term());
        changedByUpgrade = ledger.setting("", Setting.FREE_DAYS_COMPARED).isPresent()
                ? List.of()
                : GradeChanges.ofFreeDays(book.store().reportedGrades().read(), atStart);
        boolean isFirstUpdate = book.store().readings().runs().stream().noneMatch(Run::hasCourseSubmissions);
        if (isFirstUpdate && book.store().reportedGrades().read().isEmpty()) {
            book.store().reportedGrades().write(atStart);
        }
    }

    /** The current grades, which are calculated again only after a write. */
    public Term term() {
        if (!book.ledger().equals(ledger)) {
            ledger = book.ledger();
            term = Term.of(ledger, installedLabs);
        }
        return term;
    }

    /**
     * Prints the changed grades and returns their number. If it is interrupted, the next update prints them.
     *
     * @param isVerbose whether each grade gets a line with all its steps; otherwise a lab's first grades share one line
     */
    public int printChanges(boolean isVerbose, Consumer<String> print) {
        Map<ReportedGrade.Key, ReportedGrade> now = GradeChanges.of(term());
        Map<ReportedGrade.Key, ReportedGrade> reported =
                book.store().reportedGrades().read();
        SortedMap<ReportedGrade.Key, Change> changes = GradeChanges.between(reported, now);
        // A grade that was absent only between two updates has changed, and must not pass for a first one.
        GradeChanges.between(
                        ledger.course().map(course -> course.renamed(atStart)).orElse(atStart), now)
                .forEach((key, own) ->
                        changes.merge(key, own, (earlier, _) -> own.isFirst() && !isVerbose ? earlier : own));
        Map<ReportedGrade.Key, Mark> marks = term.marks().stream()
                .filter(mark -> mark.points().isPresent())
                .collect(Collectors.toMap(
                        mark -> new ReportedGrade.Key(
                                mark.labId(), mark.student().id()),
                        mark -> mark));
        Predicate<Change> isWithheld = one -> marks.containsKey(one.key()) && term.isWithheld(marks.get(one.key()));
        if (isVerbose) {
            changes.values().forEach(one -> print.accept(one.details() + (isWithheld.test(one) ? "; withheld" : "")));
        } else {
            changes.values().stream()
                    .filter(Change::isFirst)
                    .collect(Collectors.groupingBy(one -> one.key().labId(), TreeMap::new, Collectors.toList()))
                    .forEach((labId, first) -> print.accept(labId + ": " + summary(first, marks)));
            changes.values().stream()
                    .filter(one -> !one.isFirst())
                    .forEach(one -> print.accept(one.sentence() + (isWithheld.test(one) ? " It is withheld." : "")));
        }
        if (!reported.equals(now)) {
            book.store().reportedGrades().write(now);
        }
        return changes.size();
    }

    /** The count and median of at least one first grade in a lab, including those that are withheld. */
    private String summary(List<Change> first, Map<ReportedGrade.Key, Mark> marks) {
        List<Mark> all = first.stream().map(one -> marks.get(one.key())).toList();
        int[] points = all.stream()
                .mapToInt(mark -> mark.points().orElseThrow())
                .sorted()
                .toArray();
        int median = Math.ceilDiv(points[(points.length - 1) / 2] + points[points.length / 2], 2);
        String subject = all.size() == 1
                ? Wording.oneLine(all.getFirst().student().id()) + " has a first grade"
                : all.size() + " students have a first grade, with a median";
        return "%s of %s out of %s."
                        .formatted(
                                subject,
                                StoredScore.points(median),
                                StoredScore.points(all.getFirst().lab().maxPoints()))
                + share(first.stream().filter(Change::isForMissingWork).count(), all.size(), "0 for missing work")
                + share(all.stream().filter(term::isWithheld).count(), all.size(), "withheld");
    }

    private static String share(long count, int total, String state) {
        String subject = total == 1 ? "It" : "Of these, " + count;
        return count == 0 ? "" : " %s %s %s.".formatted(subject, count == 1 ? "is" : "are", state);
    }

    /** Prints the forbidden calls that tests reached in the attempts that count for a lab. */
    public void printForbiddenCalls(String labId, Consumer<String> print) {
        ForbiddenCalls.of(book, term(), labId).forEach(line -> print.accept(labId + ": " + line));
    }

    /** Records a note about the attempts that count and have no receipt, as far as their stored sources show untested work. */
    public void noteUntested(String labId, Intake intake) {
        List<String> cases = new ArrayList<>();
        for (Mark mark : term().marks(labId)) {
            mark.attempt()
                    .filter(one -> one.receipt().isEmpty()
                            && one.repair().isEmpty()
                            && one.correctedSum().isEmpty())
                    .filter(one -> !mark.isSet() && one.points() < one.score().max())
                    .flatMap(one -> one.score().isGraded()
                            ? book.store()
                                    .submission(one.digest())
                                    .map(intake::audit)
                                    .flatMap(report -> Stream.concat(
                                                    report.doubts().stream(),
                                                    report.unwritten().stream().map(type -> type + " is missing"))
                                            .findFirst())
                            : one.score().problem().flatMap(text -> text.lines().findFirst()))
                    .ifPresent(reason -> cases.add(mark.student().label() + " [" + reason + "]"));
        }
        String setting = ProblemType.POSSIBLY_UNTESTED.setting();
        if (!cases.isEmpty() || ledger.setting(labId, setting).isPresent()) {
            book.history().record(labId, setting, String.join(", ", cases));
        }
    }

    /** Prints the notes that the previous update did not have. */
    public void printNotes(Consumer<String> print) {
        Term now = term();
        now.news().stream().filter(problem -> !problem.isBlocking()).forEach(note -> print.accept(note.describe()));
        String shown = now.problems().stream()
                .filter(problem -> !problem.isBlocking())
                .flatMap(note -> note.cases().stream().map(Problem.Case::evidence))
                .collect(Collectors.joining(" "));
        if (!ledger.setting("", Setting.SHOWN_NOTES).orElse("").equals(shown)) {
            book.history().record("", Setting.SHOWN_NOTES, shown);
        }
        if (!changedByUpgrade.isEmpty()) {
            print.accept("this version of Assay spends free late days only if they raise a grade; export these changed"
                    + " grades again: " + String.join(", ", changedByUpgrade));
        }
        book.history().record("", Setting.FREE_DAYS_COMPARED, "true");
    }
}
