package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Another assignment's download compiles, but must not give the whole class 0. */
@Tag("slow")
class WrongDownloadTest {
    @Test
    void gradesAreWithheldUnlessOneSubmissionBelongsToTheLab(@TempDir Path folder) throws Exception {
        CalcCourse course = new CalcCourse(folder);
        for (String student : List.of("ada", "ben", "cy")) {
            // This class has the same name in both assignments, and Stats is missing.
            course.write("in/" + student + "/Calc.java", CalcCourse.CALC.replace("Util.ONE", "2"));
        }
        course.update();
        assertEquals("- - -", course.exported(), course.output::toString);

        course.submit("in/dee", CalcCourse.STATS);
        course.update();
        assertEquals("0 0 0 100", course.exported(), course.output::toString);
    }
}
