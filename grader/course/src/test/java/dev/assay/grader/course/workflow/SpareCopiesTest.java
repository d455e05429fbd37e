package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.calculate.DoubtReason;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.update.Gradebook;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Another version of the work withholds a grade unless grading shows that it is no better. */
@Tag("slow")
class SpareCopiesTest {
    @TempDir
    private Path folder;

    private CourseFixture course;

    @BeforeEach
    void submit() throws Exception {
        course = CalcLab.course(folder);
        CalcLab.submit(course, "in/ada/src/main/java", stats("1"));
        course.write("in/ada/old/Stats.java", stats("99"));
        CalcLab.submit(course, "in/ben/src/main/java", stats("2"));
    }

    /** Only the value 1 earns points. */
    private static String stats(String value) {
        return CalcLab.STATS.replace("1", value);
    }

    private Attempt attempt(String student) {
        try (Gradebook book = course.open()) {
            return book.ledger().counted("kv", student).getLast();
        }
    }

    private void assertUpdate(String exported, String said) throws Exception {
        course.update();
        assertEquals(exported, course.exported(), course.output::toString);
        assertTrue(course.output.toString().contains(said), course.output::toString);
    }

    @ParameterizedTest
    @CsvSource({"5, 100 50, trying 5 spare", "6, 100 -, more than 5 copies"})
    void atMostFiveAreTriedAndOnlyIfTheGradeCouldRise(int copies, String exported, String said) throws Exception {
        for (int i = 0; i < copies; i++) {
            course.write("in/ben/old" + i + "/Stats.java", stats("3" + i));
        }
        assertUpdate(exported, said);
        assertEquals(5, attempt("ben").copyScores().size());
        assertEquals(Map.of(), attempt("ada").copyScores());
    }

    @Test
    void aCopyThatDoesNotCompileGetsANote() throws Exception {
        course.write("in/ben/old/Stats.java", stats("unknown"));
        assertUpdate("100 50", "does not compile");
    }

    @Test
    void theOnlyWorkOnAClassWithholdsTheGradeIfItDoesNotCompile() throws Exception {
        CalcLab.submit(course, "in/ben/src/main/java", CalcLab.STUB);
        course.write("in/ben/src/main/java/Util.java", CalcLab.UTIL + "class Draft extends Stats { int OK = 1; }");
        assertUpdate("100 -", "may be the only work");
    }

    @Test
    void aCopyIsTriedOnceForEachVersionOfTheLab() throws Exception {
        course.write("in/ben/old/Stats.java", stats("1"));
        assertUpdate("100 -", "would score 100 instead of 50");
        course.update();
        assertFalse(course.output.toString().contains("trying"), course.output::toString);

        course.labVersion = CalcLab.versionWithPointsPerClass(40);
        assertUpdate("- -", "would score 80 instead of 40");
        course.acceptFalls();
        assertEquals("80 -", course.exported());
    }

    @Test
    void acceptingCopiesReleasesNoUncompilableWorkAndRevealsNoScore() throws Exception {
        course.write("in/ben/old/Stats.java", stats("1"));
        CalcLab.submit(course, "in/cy", stats("unknown"));
        assertUpdate("100 - -", "cannot be compiled");
        course.term().problems().stream()
                .filter(problem -> problem.type() == DoubtReason.DOUBTFUL_COPY)
                .forEach(problem -> course.decide(problem.acceptance()));

        assertUpdate("100 50 -", "this work was not tested: cy");
        String feedback = Files.readString(folder.resolve("feedback/kv/students/ben/feedback.txt"));
        assertFalse(feedback.contains("would score"), feedback);
    }

    @Test
    void aRepairEndsTheProblemOnlyIfItScoresAsHighAsTheCopy() throws Exception {
        String repaired = "repairs/kv/ben/code/src/main/java/Stats.java";
        course.write("in/ben/old/Stats.java", stats("1"));
        course.update();

        course.write(repaired, stats("3"));
        course.write("repairs/kv/ben/repair.json", "{\"deduction\": 5}");
        assertUpdate("100 -", "would score 100 instead of 50");

        course.write(repaired, stats("1"));
        assertUpdate("100 95", "the repaired code counts");
    }

    @Test
    void aCompileErrorInAnotherFileHidesNoBetterCopy() throws Exception {
        course.write("in/ben/src/main/java/Util.java", CalcLab.UTIL.replace("1;", "1"));
        course.write("in/ben/src/main/java/Stats.java.bak", stats("1"));
        assertUpdate("100 -", "cannot be compiled");
        assertFalse(course.output.toString().contains("does not compile"), course.output::toString);

        course.write("repairs/kv/ben/code/src/main/java/Util.java", CalcLab.UTIL);
        assertUpdate("100 -", "Stats.java.bak would score 100 instead of 50");
        course.update();
        assertFalse(course.output.toString().contains("trying"), course.output::toString);
    }

    @Test
    void erasingAStudentRemovesOnlyTheirCopies() throws Exception {
        course.write("in/ben/old/Stats.java", stats("3"));
        course.update();
        List<String> copies = List.of(
                attempt("ada").copies().getFirst().sources(),
                attempt("ben").copies().getFirst().sources());

        try (Gradebook book = course.open()) {
            book.erase(book.ledger().classList().withId("ben").orElseThrow(), "On request.");
            assertEquals(
                    List.of(true, false),
                    copies.stream().map(book.store()::hasSources).toList());
        }
    }
}
