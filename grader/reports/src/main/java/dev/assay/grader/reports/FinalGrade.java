package dev.assay.grader.reports;

import dev.assay.grader.core.score.Points;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * A final grade as its student reads it. All points are hundredths on the assignment's scale.
 *
 * @param rows what adds up to the grade, in the order of the calculation
 */
public record FinalGrade(int points, int max, List<Row> rows) implements Headline {
    /** Points that were earned, or lost if they are negative. */
    public record Row(String reason, int points) {}

    /** Gives the reason and the points of each row as text, and then the sum. A single row needs no table. */
    public void forEachLine(BiConsumer<String, String> line) {
        if (rows.size() > 1) {
            for (int i = 0; i < rows.size(); i++) {
                Row row = rows.get(i);
                line.accept(row.reason(), (i > 0 && row.points() > 0 ? "+" : "") + Points.words(row.points()));
            }
            line.accept("Final grade", Points.words(points));
        }
    }
}
