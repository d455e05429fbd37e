package dev.assay.grader.publish.student;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Removes other labs from the tables of a guide, because the course may not have released them yet. */
final class LabRows {
    /** A Markdown table whose first column is "Lab": its two head lines, and its rows. */
    private static final Pattern TABLE = Pattern.compile("(?m)^(\\| Lab \\|.*\\R.*\\R)((?:\\|.*\\R)+)");

    private LabRows() {}

    /** The page with only this lab's row in each table of labs. A table that has no such row is left out. */
    static String only(String labId, String markdown) {
        String name = "`" + labId + "`";
        return TABLE.matcher(markdown).replaceAll(table -> {
            String rows = table.group(2)
                    .lines()
                    .map(row -> row.split("\\|", 3))
                    .filter(cells -> cells[1].contains(name))
                    .map(cells -> "| %s |%s\n".formatted(name, cells[2]))
                    .collect(Collectors.joining());
            return rows.isEmpty() ? "" : Matcher.quoteReplacement(table.group(1) + rows);
        });
    }
}
