package dev.assay.grader.course.model;

import java.io.File;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a value was read.
 *
 * @param file relative to the course folder if possible; empty if it was not recorded
 * @param row as a spreadsheet numbers it; 0 if the file has no rows
 */
public record Place(String file, long row) {
    /** For values whose source was not recorded. */
    public static final Place UNKNOWN = new Place("", 0);

    private static final Pattern TEXT = Pattern.compile("(?s)(.*), row (\\d{1,18})");

    /** The inverse of {@link #toString}. */
    public static Place parse(String text) {
        Matcher parts = TEXT.matcher(text);
        return parts.matches() ? new Place(parts.group(1), Long.parseLong(parts.group(2))) : new Place(text, 0);
    }

    /** The name of a file, which stays the same when the folder is moved with it. */
    public static String name(Path folder, Path file) {
        Path base = folder.toAbsolutePath().normalize();
        Path absolute = file.toAbsolutePath().normalize();
        return (absolute.startsWith(base) && !absolute.equals(base) ? base.relativize(absolute) : absolute)
                .toString()
                .replace(File.separatorChar, '/');
    }

    @Override
    public String toString() {
        return row == 0 ? file : file + ", row " + row;
    }
}
