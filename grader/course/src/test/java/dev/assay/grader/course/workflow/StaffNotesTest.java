package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.core.pack.SolutionDigests;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.input.io.JavaLexer;
import dev.assay.grader.input.io.Sha256;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What staff are told about uploaded files that match a solution, or that an erasure keeps. */
@Tag("slow")
class StaffNotesTest {
    @TempDir
    private Path folder;

    @Test
    void aSolutionFileIsNotedOnceAndOnlyForStaff() throws Exception {
        CourseFixture course = CalcLab.course(folder);
        String digest = Sha256.hex(
                String.join(" ", JavaLexer.words(CalcLab.STATS).toList()).getBytes(StandardCharsets.UTF_8));
        // As version 0.11.0 wrote it.
        course.write(
                "labs/kv/" + SolutionDigests.FILE,
                "{\"digests\":[\"%s\"],\"isShort\":false,\"skipped\":[]}".formatted(digest));
        CalcLab.submit(course, "in/ada", CalcLab.STATS);
        CalcLab.submit(course, "in/ben", CalcLab.STATS.replace("1", "2 - 1"));
        course.update();
        assertTrue(course.output.toString().contains("solutions: ada (1 equal file). "), course.output::toString);
        assertEquals("100 100", course.exported());
        assertFalse(Files.readString(folder.resolve("feedback/kv/students/ada/feedback.txt"))
                .contains("match"));
        course.update();
        assertFalse(course.output.toString().contains("match"), course.output::toString);
    }

    @Test
    void anErasureListsLeftOutFilesThatAnotherRosterRowShares() throws Exception {
        CourseFixture course = CalcLab.course(folder);
        course.configure("'labs': {'kv': {'submissions': 'roster.csv'}}");
        course.write("roster.csv", "student,path\nben,team\ncy,team\n");
        CalcLab.submit(course, "team", CalcLab.STUB);
        course.write("team/work.rar", "Rar!\032\007\0");
        course.update();
        try (Gradebook book = course.open()) {
            List<String> remains =
                    book.erase(book.ledger().classList().withId("ben").orElseThrow(), "On request.");
            assertTrue(remains.toString().contains("the left-out files"), remains::toString);
        }
    }

    @ParameterizedTest
    @CsvSource({"ben, cy", "cy, ben"})
    void aTeammateKeepsTheLeftOutFilesAndTheErasureSaysSo(String erased, String teammate) throws Exception {
        CourseFixture course = CalcLab.course(folder);
        course.configure("'labs': {'kv': {'submissions': 'in', 'groups': 'groups.csv'}}");
        course.write("groups.csv", "student,group\nben,red\ncy,red\n");
        CalcLab.submit(course, "in/ben", CalcLab.STUB);
        course.write("in/ben/work.rar", "Rar!\032\007\0");
        course.update();
        try (Gradebook book = course.open()) {
            List<String> remains =
                    book.erase(book.ledger().classList().withId(erased).orElseThrow(), "On request.");
            assertTrue(remains.toString().contains("the left-out files"), remains::toString);
            assertEquals(
                    1,
                    book.store()
                            .leftOutFiles()
                            .of(book.ledger().counted("kv", teammate).getFirst())
                            .size());
        }
    }
}
