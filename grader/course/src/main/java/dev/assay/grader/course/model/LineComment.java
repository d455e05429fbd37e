package dev.assay.grader.course.model;

import java.util.Comparator;

/**
 * What a marker says to a student about a line of code, or about the whole work.
 *
 * @param path of a graded source file; empty for the whole work
 * @param line from 1; 0 for the whole work
 */
public record LineComment(String path, int line, String text) {
    /** By file and line. Comments on the whole work come first. */
    public static final Comparator<LineComment> ORDER =
            Comparator.comparing(LineComment::path).thenComparingInt(LineComment::line);

    /** Throws an {@link IllegalArgumentException} unless it has both a path and a line, or neither. */
    public LineComment {
        if (line < 0 || path.isEmpty() != (line == 0)) {
            throw new IllegalArgumentException("a comment cannot be on line %d of \"%s\"".formatted(line, path));
        }
    }

    /** For example "kv/Store.java, line 12". */
    public String place() {
        return path.isEmpty() ? "the whole work" : "%s, line %d".formatted(path, line);
    }
}
