package dev.assay.grader.course.decide;

import dev.assay.grader.course.calculate.GradeChanges;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.ReportedGrade;
import dev.assay.grader.course.update.Gradebook;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * What a change has done to the final grades.
 *
 * @param term the grades after the change
 * @param unchanged those of the grades that the change was about which have stayed the same
 * @param released the grades that were withheld, and no longer are
 * @param newWarnings the texts of the problems and notes that the change has caused
 * @param newProblems the blocking problems that it has caused
 */
public record GradeEffect(
        Term term,
        List<GradeChanges.Change> changes,
        Map<ReportedGrade.Key, ReportedGrade> unchanged,
        List<Mark> released,
        List<String> newWarnings,
        List<Problem> newProblems) {
    /** Remembers the grades before a change. */
    public static final class Watch {
        private final Gradebook book;
        private final List<String> installedLabs;
        private final Set<String> students;
        private Term atStart;
        private Map<ReportedGrade.Key, ReportedGrade> before;
        private Set<String> knownWarnings;

        /** {@code students} has the ids of the only students whom the change can affect, or none for everyone. */
        public Watch(Gradebook book, List<String> installedLabs, Set<String> students) {
            this.book = book;
            this.installedLabs = installedLabs;
            remember(book.term(installedLabs, students));
            this.students = atStart.isWhole() ? Set.of() : students;
        }

        private void remember(Term term) {
            atStart = term;
            before = GradeChanges.withPast(
                    GradeChanges.of(term), book.store().reportedGrades().read());
            knownWarnings = Set.copyOf(term.warnings(term.labs()));
        }

        private static ReportedGrade.Key key(Mark mark) {
            return new ReportedGrade.Key(mark.labId(), mark.student().id());
        }

        /** The effect so far of a change that was about the {@code named} grades. */
        public GradeEffect effect(List<ReportedGrade.Key> named) {
            Term term = book.term(installedLabs, students);
            // Two terms can be compared only if both have the same students.
            if (term.isWhole() && !atStart.isWhole()) {
                remember(atStart.whole());
            }
            SortedMap<ReportedGrade.Key, GradeChanges.Change> changes = GradeChanges.between(
                    book.ledger().course().map(course -> course.renamed(before)).orElse(before), GradeChanges.of(term));
            Set<ReportedGrade.Key> withheld = atStart.marks().stream()
                    .filter(atStart::isWithheld)
                    .map(Watch::key)
                    .collect(Collectors.toSet());
            Set<String> known =
                    atStart.problems().stream().map(Problem::describe).collect(Collectors.toSet());
            return new GradeEffect(
                    term,
                    List.copyOf(changes.values()),
                    named.stream()
                            .filter(key -> !changes.containsKey(key) && before.containsKey(key))
                            .collect(Collectors.toMap(key -> key, before::get)),
                    term.marks().stream()
                            .filter(mark -> withheld.contains(key(mark)) && !term.isWithheld(mark))
                            .toList(),
                    term.warnings(term.labs()).stream()
                            .filter(one -> !knownWarnings.contains(one))
                            .toList(),
                    term.problems().stream()
                            .filter(one -> one.isBlocking() && !known.contains(one.describe()))
                            .toList());
        }
    }
}
