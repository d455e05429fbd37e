package dev.assay.grader.course.write;

import com.samskivert.mustache.Mustache;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Step;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.io.Resources;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;

/** The whole term on one HTML page that needs no other file: students by labs, totals, and what needs attention. */
public final class CoursePage {
    private static final int MAX_CHARS = 300;

    private CoursePage() {}

    /**
     * The page. The same data give the same text.
     *
     * @param isAnonymous whether to number the students, by total, and leave out every text that could name one
     */
    public static String html(String title, Term term, boolean isAnonymous) {
        List<Term.Row> rows = new ArrayList<>(term.rows());
        if (isAnonymous) {
            rows.sort(Comparator.comparingInt(Term.Row::total).reversed());
        }
        List<Map<String, Object>> students = new ArrayList<>();
        boolean hasSections = !isAnonymous && term.hasSections();
        for (Term.Row row : rows) {
            students.add(Map.of(
                    "name",
                    isAnonymous
                            ? "student " + (students.size() + 1)
                            : PrintableText.line(row.student().label(), MAX_CHARS),
                    "section",
                    hasSections ? List.of(PrintableText.line(term.section(row.student()), MAX_CHARS)) : List.of(),
                    "cells",
                    row.marks().stream()
                            .map(mark -> Map.of(
                                    "lab",
                                    mark.labId(),
                                    "text",
                                    term.cellWithState(mark),
                                    "anchor",
                                    mark.labId() + "-" + students.size(),
                                    "steps",
                                    mark.steps().stream().map(Step::describe).toList()))
                            .toList(),
                    "total",
                    total(row, term),
                    "late",
                    row.daysLate(),
                    "free",
                    row.freeDaysLeft()));
        }
        List<String> attention =
                term.attention().stream().map(LabAttention::html).toList();
        Map<String, Object> page = Map.of(
                "style",
                ClassReport.style(),
                "title",
                title,
                "studentCount",
                rows.size(),
                "labCount",
                term.labs().size(),
                "attentionCount",
                attention.size(),
                "hasAttention",
                !attention.isEmpty(),
                "attention",
                isAnonymous
                        ? List.of("The details contain student names, so this anonymous page omits them.")
                        : attention,
                "labs",
                term.labs().stream().map(lab -> summary(lab, term)).toList(),
                "isExplained",
                !isAnonymous,
                "students",
                students);
        return Mustache.compiler()
                .compile(Resources.text(CoursePage.class, "course-page.mustache"))
                .execute(page);
    }

    /** The sum of the grades that the exports have. */
    private static String total(Term.Row row, Term term) {
        List<Mark> withheld = row.marks().stream().filter(term::isWithheld).toList();
        int points = row.total()
                - withheld.stream().mapToInt(mark -> mark.points().orElse(0)).sum();
        return StoredScore.points(points) + " / " + StoredScore.points(row.possible())
                + (withheld.isEmpty() ? "" : " (without %d withheld)".formatted(withheld.size()));
    }

    private static Map<String, Object> summary(String labId, Term term) {
        List<Mark> marks = term.marks(labId);
        IntSummaryStatistics points = term.releasedMarks(labId).stream()
                .flatMap(mark -> mark.points().stream())
                .mapToInt(one -> one)
                .summaryStatistics();
        return Map.of(
                "id",
                labId,
                "graded",
                points.getCount(),
                "late",
                marks.stream().filter(mark -> mark.daysLate() > 0).count(),
                "withheld",
                marks.stream().filter(term::isWithheld).count(),
                "missing",
                marks.stream()
                        .filter(mark -> mark.points().isEmpty() && !mark.isExcused() && !term.isWithheld(mark))
                        .count(),
                "mean",
                points.getCount() == 0 ? "–" : ClassReport.decimal(points.getAverage()));
    }
}
