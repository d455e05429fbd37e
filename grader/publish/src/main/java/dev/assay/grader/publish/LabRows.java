package dev.assay.grader.publish;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Removes other labs from the tables of a guide, because the course may not have released them yet. */
public final class LabRows {
    /** A Markdown table whose first column is "Lab": its two head lines, and its rows. */
    private static final Pattern TABLE = Pattern.compile("(?m)^(\\| Lab \\|.*\\R.*\\R)((?:\\|.*\\R)+)");

    private LabRows() {}

    /** The page for the project of one lab. */
    public static String only(String labId, String markdown) {
        return only(List.of(labId), markdown);
    }

    /** The page with only these labs' rows in each table of labs. A table that has no such row is left out. */
    public static String only(List<String> labIds, String markdown) {
        return TABLE.matcher(markdown).replaceAll(table -> {
            String rows = table.group(2)
                    .lines()
                    .map(row -> row.split("\\|", 3))
                    .flatMap(cells -> labIds.stream()
                            .map(id -> "`" + id + "`")
                            .filter(cells[1]::contains)
                            .map(name -> "| %s |%s\n".formatted(name, cells[2])))
                    .collect(Collectors.joining());
            return rows.isEmpty() ? "" : Matcher.quoteReplacement(table.group(1) + rows);
        });
    }
}
