package dev.assay.grader.course.serving;

import dev.assay.grader.course.grading.Assignment;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.input.lab.Installation;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * The labs of a course file's assignments, as this machine has them.
 *
 * @param program with the course's lab packs
 * @param stops by assignment, why its lab must not be published, such as undeclared test files
 */
public record LoadedLabs(Installation program, List<Assignment> assignments, Map<String, String> stops) {

    /** Loads the labs of a course. */
    public interface Loader {
        /** Throws an {@link IOException} or a runtime exception with a message for staff if a lab cannot be used. */
        LoadedLabs load(CourseFile course) throws IOException;
    }
}
