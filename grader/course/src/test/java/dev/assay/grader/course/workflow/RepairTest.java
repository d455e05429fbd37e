package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.workflow.ClassUpdate.Outcome;
import dev.assay.grader.input.io.Folders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Untested work is withheld until staff repair it or accept its grade. */
@Tag("slow")
class RepairTest {
    private static final String BROKEN = CalcLab.STATS.replace("1;", "1");
    private static final String COPY = "repairs/kv/ben/code/src/main/java/Stats.java";
    private static final String SETTINGS = "repairs/kv/ben/repair.json";

    @TempDir
    private Path folder;

    private CourseFixture course;

    @BeforeEach
    void submit() throws Exception {
        course = CalcLab.course(folder);
        CalcLab.submit(course, "in/ada", CalcLab.STATS);
        CalcLab.submit(course, "in/ben", BROKEN);
    }

    private void assertUpdate(Outcome outcome, String exported, String... repairs) throws Exception {
        assertEquals(outcome, course.updateAndCopy(repairs), course.output::toString);
        assertEquals(exported, course.exported(), course.output::toString);
    }

    private void repair() throws Exception {
        assertEquals(Outcome.BLOCKED, course.update());
        course.write(COPY, CalcLab.STATS);
        course.write(SETTINGS, "{\"deduction\": 2.5, \"reason\": \"A missing semicolon.\"}");
    }

    private void useRoster(String rows) throws IOException {
        course.configure(
                "'late': {'percentPerDay': 10, 'mostDays': 7}, 'labs': {'kv': {'due': '2020-10-09 23:59', 'submissions': 'roster.csv'}}");
        course.write("roster.csv", "student,path,submitted_at\n" + rows);
    }

    @Test
    void aRepairKeepsItsTimeFollowsRegradesAndIsExplained() throws Exception {
        useRoster("ben,in/ben,2020-10-10 10:00");
        repair();
        assertUpdate(Outcome.UP_TO_DATE, "87.5");
        String feedback = Files.readString(folder.resolve("feedback/kv/students/ben/feedback.txt"));
        for (String part : List.of("-2.5", "A missing semicolon.", "-public class Stats", "+public class Stats")) {
            assertTrue(feedback.contains(part), feedback);
        }
        Folders.delete(folder.resolve("repairs"));
        course.labVersion = CalcLab.versionWithPointsPerClass(40);
        assertUpdate(Outcome.BLOCKED, "-", "ben");
        course.acceptFalls();
        assertEquals(CalcLab.STATS, Files.readString(folder.resolve(COPY)));
        assertUpdate(Outcome.UP_TO_DATE, "69.5");
    }

    @ParameterizedTest
    @ValueSource(strings = {"class Text { String text = \"Grüß\"; }\r\n", "// Grüß\r\n"})
    void aCopyKeepsTheBytesOfASourceThatIsNotUtf8(String line) throws Exception {
        byte[] original = (BROKEN + line).getBytes(StandardCharsets.ISO_8859_1);
        course.write("in/ben/Stats.java", original);

        assertEquals(Outcome.BLOCKED, course.update());

        assertArrayEquals(original, Files.readAllBytes(folder.resolve(COPY)));
        course.write(COPY, CalcLab.STATS + line);
        assertUpdate(Outcome.UP_TO_DATE, "100 100");
    }

    @Test
    void aRepairEndsWithUndoOrWithTheOriginalCode() throws Exception {
        repair();
        assertUpdate(Outcome.UP_TO_DATE, "100 97.5");
        course.decide(new Decision.Undo(1));
        assertUpdate(Outcome.BLOCKED, "100 -");
        course.write(SETTINGS, "{\"deduction\": 0}");
        assertUpdate(Outcome.UP_TO_DATE, "100 100");
        course.write(COPY, BROKEN);
        assertUpdate(Outcome.BLOCKED, "100 -");
    }

    @Test
    void undoingASecondEditSaysThatTheFirstCounts() throws Exception {
        repair();
        course.update();
        course.write(SETTINGS, "{\"deduction\": 5}");
        course.update();
        course.decide(new Decision.Undo(2));
        assertUpdate(Outcome.UP_TO_DATE, "100 97.5");
        assertTrue(
                course.output.toString().contains("was undone, so the repair in action 1 counts"),
                course.output::toString);
    }

    private CourseFixture colleague() throws Exception {
        CourseFixture other = CalcLab.course(folder.resolve("colleague"));
        other.place = course.place;
        CalcLab.submit(other, "in/ada", CalcLab.STATS);
        CalcLab.submit(other, "in/ben", BROKEN);
        other.update();
        return other;
    }

    @Test
    void aChosenEditHasNoGradeUntilItIsGraded() throws Exception {
        CourseFixture other = colleague();
        repair();
        course.update();
        other.write(COPY, CalcLab.STATS + "// Another repair.");
        other.update();
        course.decide(new Decision.Undo(3));

        assertTrue(course.term().marks().getLast().points().isEmpty());
        assertEquals(List.of(), course.term().doubts("kv").untested());
        assertUpdate(Outcome.UP_TO_DATE, "100 100");
        assertTrue(course.output.toString().contains("from 97.5 to 100"), course.output::toString);
    }

    @Test
    void aStrayFileIsNotReportedAgainAfterAColleaguesRepair() throws Exception {
        CourseFixture other = colleague();
        repair();
        course.update();
        other.write("repairs/kv/ben/code/.DS_Store", "");
        other.update();
        other.update();
        assertFalse(other.output.toString().contains("no effect"), other.output::toString);
    }

    @Test
    void aMistypedRepairDoesNotReachTheStudent() throws Exception {
        repair();
        course.write(COPY, CalcLab.STATS + "oops");
        assertUpdate(Outcome.BLOCKED, "100 -");
        assertFeedbackOnlySays("still working");
        course.decide(course.term().problems().getFirst().acceptance());
        assertUpdate(Outcome.UP_TO_DATE, "100 0");
        assertFeedbackOnlySays("did not compile");
    }

    private void assertFeedbackOnlySays(String text) throws IOException {
        Path own = folder.resolve("feedback/kv/students/ben");
        assertEquals(List.of("feedback.txt"), List.of(own.toFile().list()));
        String feedback = Files.readString(own.resolve("feedback.txt"));
        assertTrue(feedback.contains(text), feedback);
        assertFalse(feedback.contains("oops"), feedback);
    }

    @Test
    void aFaultyRepairReleasesNothing() throws Exception {
        repair();
        course.write(COPY, CalcLab.STATS.replace("package calc", "package other"));
        assertUpdate(Outcome.BLOCKED, "100 -");
        course.write(SETTINGS, "{\"deducton\": 5}");
        assertUpdate(Outcome.INVALID_INPUT, "100 -");
    }

    @Test
    void aNewAttemptIsNoticedAndOverwritesNoEdits() throws Exception {
        repair();
        course.update();
        CalcLab.submit(course, "in/ben", BROKEN + "// again");
        assertUpdate(Outcome.BLOCKED, "100 -");
        assertTrue(course.output.toString().contains("submitted again since a repair"));
        assertEquals(CalcLab.STATS, Files.readString(folder.resolve(COPY)));
        assertEquals(BROKEN + "// again", Files.readString(folder.resolve(COPY.replace("ben", "ben~2"))));
    }

    @Test
    void anUnreadableUploadComesWithItsFileAndItsRepairDoesNotCoverAnother() throws Exception {
        Folders.delete(folder.resolve("in/ben"));
        course.write("in/ben.rar", "Rar! one");
        assertUpdate(Outcome.BLOCKED, "100 -");
        assertEquals("Rar! one", Files.readString(folder.resolve("repairs/kv/ben/left-out/ben.rar")));
        CalcLab.submit(course, "repairs/kv/ben/code", CalcLab.STUB);
        assertUpdate(Outcome.UP_TO_DATE, "100 50");
        course.write("in/ben.rar", "Rar! two");
        assertUpdate(Outcome.BLOCKED, "100 -");
        course.decide(course.term().problems().getFirst().acceptance());
        assertUpdate(Outcome.UP_TO_DATE, "100 50");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Stats.java~", "#Stats.java#", "out/Stats.java", "part2.html", "Stats2.java"})
    void workBesideAnUntouchedSkeletonIsNoticed(String name) throws Exception {
        CalcLab.submit(course, "in/ben", CalcLab.STUB);
        course.write(
                "in/ben/" + name,
                switch (name) {
                    case "part2.html" -> "<pre>" + CalcLab.STATS.replace("class", "<b>class</b>");
                    case "Stats2.java" -> CalcLab.STATS.replace("Stats", "Stats2");
                    default -> CalcLab.STATS;
                });
        assertUpdate(Outcome.BLOCKED, "100 -");
    }

    @Test
    void aRosterDropsNoArchiveSilently() throws Exception {
        course.write(
                "two/a.zip",
                UploadAccidentsTest.zip(Map.of("Stats.java", CalcLab.STATS.getBytes(StandardCharsets.UTF_8))));
        course.write(
                "two/b.zip",
                UploadAccidentsTest.zip(
                        Map.of("Stats.java", CalcLab.STATS.replace("1", "2").getBytes(StandardCharsets.UTF_8))));
        useRoster("ben,two,2020-10-09 10:00");
        assertUpdate(Outcome.BLOCKED, "-");
        assertTrue(course.output.toString().contains("a.zip/Stats.java"), course.output::toString);
    }

    @Test
    void aTraceOfAMissingSourceIsNoticed() throws Exception {
        CalcLab.submit(course, "in/cy", "");
        Files.delete(folder.resolve("in/ben/Stats.java"));
        Files.move(folder.resolve("in/cy/Stats.java"), folder.resolve("in/cy/._Stats.java"));
        course.write("in/ben/part2.jar", UploadAccidentsTest.zip(Map.of("calc/Stats.class", new byte[1])));
        assertUpdate(Outcome.BLOCKED, "100 - -");
    }

    @Test
    void oneAcceptanceReleasesEveryGrade() throws Exception {
        CalcLab.submit(course, "in/cy", "");
        assertUpdate(Outcome.BLOCKED, "100 - -");
        course.decide(course.term().problems().getFirst().acceptance());
        assertUpdate(Outcome.UP_TO_DATE, "100 0 50");
    }

    @Test
    void aGradeIsWithheldOnlyIfItCouldRise() throws Exception {
        CalcLab.submit(course, "half", CalcLab.STUB);
        useRoster("ben,half,2020-10-09 10:00\nben,in/ben,2020-10-13 10:00");
        assertUpdate(Outcome.BLOCKED, "-");
        useRoster("ben,half,2020-10-09 10:00\nben,in/ben,2020-10-14 10:00");
        assertUpdate(Outcome.UP_TO_DATE, "50");
        useRoster("ben,half,2020-10-09 10:00\nben,in/ben,2020-10-08 10:00");
        assertUpdate(Outcome.UP_TO_DATE, "50");
    }

    @Test
    void ordinaryUnfinishedWorkIsNoProblem() throws Exception {
        CalcLab.submit(course, "in/ben", CalcLab.STATS.replace("1", "2"));
        course.write("in/ben/starter/Stats.java", CalcLab.STUB);
        course.write("in/ben/Stats.class", "\0");
        course.write("in/cy/Stats.iml", "<module/>");
        course.write("in/ben/notes.md", "I tried this:\n" + CalcLab.STATS);
        course.write("in/cy/Calc.java", CalcLab.CALC);
        course.write("in/cy/Util.java", CalcLab.UTIL);
        course.write("in/cy/report.pdf", "%PDF");
        CalcLab.submit(course, "in/di/src/main/java", CalcLab.STUB);
        course.write("in/di/handouts/stats.md", "Complete this:\n" + CalcLab.STUB);
        assertUpdate(Outcome.UP_TO_DATE, "100 50 50 50");
        assertTrue(course.output.toString().contains("an assigned class was not submitted: cy [calc.Stats]"));
    }

    @Test
    void anEditOfAMisnamedFileIsNoticed() throws Exception {
        Files.delete(folder.resolve("in/ben/Stats.java"));
        course.write("in/ben/Stats", CalcLab.STUB);
        assertUpdate(Outcome.UP_TO_DATE, "100 50");
        course.write("in/ben/Stats", CalcLab.STATS);
        assertUpdate(Outcome.UP_TO_DATE, "100 100");
    }

    @Test
    void anAttemptWithoutAReceiptIsExaminedToo() throws Exception {
        CalcLab.submit(course, "in/ben", "package calc;");
        course.update();
        try (Gradebook book = course.open();
                Connection connection = book.store().source().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("delete from fact where kind = 'RECEIPT'");
            statement.execute("delete from setting where name like '%checksum%'");
        }
        assertUpdate(Outcome.BLOCKED, "100 -");
        assertTrue(course.output.toString().contains("ben [calc.Stats may be in Stats.java"), course.output::toString);
    }

    @Test
    void aTeammateKeepsTheRepairOfAnErasedStudent() throws Exception {
        course.configure("'labs': {'kv': {'submissions': 'in', 'groups': 'groups.csv'}}");
        course.write("groups.csv", "student,group\nben,red\ncy,red\n");
        repair();
        assertUpdate(Outcome.UP_TO_DATE, "100 97.5 97.5");
        try (Gradebook book = course.open()) {
            book.erase(book.ledger().classList().withId("ben").orElseThrow(), "On request.");
        }
        assertEquals("100 97.5", course.exported());
    }
}
