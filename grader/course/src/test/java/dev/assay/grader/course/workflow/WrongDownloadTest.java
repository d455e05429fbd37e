package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.read.CourseJson;
import dev.assay.grader.course.update.CourseFolder;
import dev.assay.grader.course.update.Gradebook;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Another assignment's download compiles, but must not give the class 0. */
@Tag("slow")
class WrongDownloadTest {
    private static final List<String> STUDENTS = List.of("ada", "ben", "cy");

    private CourseFixture course;

    @BeforeEach
    void createCourse(@TempDir Path folder) throws Exception {
        course = CalcLab.course(folder);
    }

    @Test
    void gradesAreWithheldWhileMostSubmissionsLackAClass() throws Exception {
        submitOtherAssignment();
        CalcLab.submit(course, "in/dee", CalcLab.STATS);
        assertUpdate("- - - -");

        CalcLab.submit(course, "in/eve", CalcLab.STATS);
        CalcLab.submit(course, "in/fay", CalcLab.STATS);
        assertUpdate("0 0 0 100 100 100");
    }

    @Test
    void restoringTheRightDownloadAndWithdrawingTheWrongOneReleasesTheGrades() throws Exception {
        submitSolutions();
        assertUpdate("100 100 100");
        submitOtherAssignment();
        assertUpdate("- - -");

        submitSolutions();
        try (Gradebook book = course.open()) {
            course.decide(
                    new Decision.WithdrawRun(book.ledger().runs("kv").getLast().number()));
        }
        course.update();
        try (Gradebook book = course.open()) {
            new CourseFolder(CourseJson.read(course.folder.resolve(CourseFile.NAME)), book, _ -> {})
                    .checkIsCurrent(List.of());
        }

        assertEquals(
                "100 100 100", course.exported(), () -> course.term().problems().toString());
    }

    private void submitSolutions() throws Exception {
        for (String student : STUDENTS) {
            CalcLab.submit(course, "in/" + student, CalcLab.STATS);
        }
    }

    /** Both assignments have a class Calc, but the other one has no class Stats. */
    private void submitOtherAssignment() throws Exception {
        for (String student : STUDENTS) {
            course.write("in/" + student + "/Calc.java", CalcLab.CALC.replace("Util.ONE", "2"));
            Files.deleteIfExists(course.folder.resolve("in/" + student + "/Stats.java"));
            Files.deleteIfExists(course.folder.resolve("in/" + student + "/Util.java"));
        }
    }

    private void assertUpdate(String exported) throws Exception {
        course.update();
        assertEquals(exported, course.exported(), course.output::toString);
    }
}
