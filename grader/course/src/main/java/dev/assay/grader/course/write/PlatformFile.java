package dev.assay.grader.course.write;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.read.MoodleWorksheet;
import java.io.IOException;
import java.nio.file.Path;

/** The kinds of file that an instructor downloads from a learning platform, and an export fills in. */
public enum PlatformFile {
    MOODLE("Moodle worksheet", true, MoodleWorksheet::isOne, FilledWorksheet::fill),

    /** Must be last. It takes every other file, and explains what is wrong with one that is no gradebook. */
    CANVAS("Canvas gradebook", false, _ -> true, CanvasColumn::fill);

    private interface Recognizer {
        boolean accepts(Path file) throws IOException;
    }

    private interface Filler {
        byte[] fill(Path file, FillRequest request) throws IOException, UnusableDataException;
    }

    private final String title;
    private final boolean isPerLab;

    @SuppressWarnings("ImmutableEnumChecker") // stateless
    private final Recognizer recognizer;

    @SuppressWarnings("ImmutableEnumChecker") // stateless
    private final Filler filler;

    PlatformFile(String title, boolean isPerLab, Recognizer recognizer, Filler filler) {
        this.title = title;
        this.isPerLab = isPerLab;
        this.recognizer = recognizer;
        this.filler = filler;
    }

    /** The first kind that recognizes an existing file. */
    public static PlatformFile of(Path file) throws IOException {
        for (PlatformFile kind : values()) {
            if (kind.recognizer.accepts(file)) {
                return kind;
            }
        }
        throw new AssertionError("the last kind must take every file");
    }

    /** What messages call such a file. */
    public String title() {
        return title;
    }

    /** Whether each lab has its own file. Such files are changed in place, and one command can fill in several. */
    public boolean isPerLab() {
        return isPerLab;
    }

    /**
     * Whether such a file gets a student's grade. Platforms notify students at once, so a grade waits for the student's
     * deadline, unless staff have named the assignment. Choosing a file that is for one lab names it.
     */
    public boolean takes(Mark mark, Term term, boolean isNamed) {
        return isNamed || isPerLab || !term.isOpen(mark);
    }

    /** The file's bytes with the grades in them. The exception says why the file cannot take the grades. */
    public byte[] fill(Path file, FillRequest request) throws IOException, UnusableDataException {
        return filler.fill(file, request);
    }
}
