package dev.assay.grader.course.write;

import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.StoredScore;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A table for staff with a row for each student and a column for each test. */
public final class TestTable {
    private TestTable() {}

    /** CSV with each test's points on the assignment's scale. A cell is empty if the test has no result. */
    public static String of(Term term, String labId) {
        Map<String, String> titles = new LinkedHashMap<>();
        term.marks(labId).stream()
                .flatMap(mark -> mark.attempt().stream())
                .flatMap(attempt -> attempt.score().tests().stream())
                .forEach(test -> titles.putIfAbsent(test.id(), test.id() + ": " + test.title()));
        List<String> header = new ArrayList<>(List.of("student", "name", "status"));
        header.addAll(titles.values());
        List<List<String>> rows = new ArrayList<>(List.of(header));
        for (Mark mark : term.marks(labId)) {
            List<String> row =
                    new ArrayList<>(List.of(mark.student().id(), mark.student().name(), status(mark, term)));
            int scale = mark.lab().testPoints();
            titles.keySet()
                    .forEach(id -> row.add(mark.attempt()
                            .flatMap(one -> one.pointsOfTest(
                                    id, scale > 0 ? scale : one.score().max()))
                            .map(StoredScore::points)
                            .orElse("")));
            rows.add(row);
        }
        return CsvText.forSpreadsheet(rows);
    }

    /** Whether a student has test results, and whether the final grade is withheld, in a few words. */
    public static String status(Mark mark, Term term) {
        String absence = mark.isWaiting() ? "not graded yet" : mark.isTooLate() ? "too late" : "no submission";
        String state = mark.attempt()
                .map(one -> one.score().isGraded() ? "graded" : "cannot be graded")
                .orElse(absence);
        return (mark.isExcused() ? "excused" : state)
                + (mark.corrections().stream().anyMatch(one -> one.testId().isEmpty()) ? "; total corrected" : "")
                + (term.isWithheld(mark) ? "; withheld" : "");
    }
}
