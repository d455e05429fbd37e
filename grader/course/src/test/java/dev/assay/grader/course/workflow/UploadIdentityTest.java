package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.input.intake.IntakeReport;
import dev.assay.grader.input.io.Folders;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reading an upload again changes nothing, and another upload is another attempt. */
@Tag("slow")
class UploadIdentityTest {
    private static final String ON_TIME = "ben_502_910_";
    private static final String LATE = "ben_LATE_502_955_";

    @TempDir
    private Path folder;

    private CourseFixture course;
    private int downloads;

    @BeforeEach
    void prepare() throws Exception {
        course = CalcLab.course(folder);
        course.write("class.csv", "Student,ID,SIS User ID,Section\nBen,502,ben,A\n");
        configure("best", "'in'");
    }

    private void configure(String attempts, String submissions) throws Exception {
        course.configure("""
                'attempts': '%s', 'classList': 'class.csv', 'late': {'percentPerDay': 10, 'mostDays': 7},
                'labs': {'kv': {'due': '2020-10-09 23:59', 'submissions': %s}}""".formatted(attempts, submissions));
    }

    /** Replaces the download. Its index differs each time, so that it is always read. */
    private void download(String name, byte[] bytes) throws Exception {
        Folders.delete(folder.resolve("in"));
        course.write("in/" + name, bytes);
        course.write("in/index.html", "Download " + ++downloads);
        course.update();
    }

    private static byte[] project(String report) throws Exception {
        return UploadAccidentsTest.zip(Map.of(
                "Stats.java", CalcLab.STATS.getBytes(StandardCharsets.UTF_8),
                "report.txt", report.getBytes(StandardCharsets.UTF_8)));
    }

    private static byte[] rarTooLargeToKeep(String letter) {
        return ("Rar!\32\7\0" + letter.repeat(IntakeReport.MAX_KEPT_BYTES)).getBytes(StandardCharsets.UTF_8);
    }

    private List<Attempt> attempts() {
        return course.term().marks().getFirst().basis().standing().attempts();
    }

    private void assertGrade(String exported, int attempts) {
        assertEquals(exported, course.exported(), course.output::toString);
        assertEquals(attempts, attempts().size());
    }

    /** Leaves the receipts as version 0.7.0 wrote them. */
    private void forgetHashes() throws Exception {
        try (Gradebook book = course.open();
                Connection connection = book.store().source().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("update fact set value = json_remove(value, '$.identity', '$.copies', '$.isStarter')"
                    + " where kind = 'RECEIPT'");
            statement.execute("delete from setting where name like '%checksum%'");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"A draft.", "The finished report."})
    void aLateUploadOfTheSameCodeIsRetimedAlone(String report) throws Exception {
        download(ON_TIME + "hw.zip", project("A draft."));
        download(LATE + "hw.zip", project(report));
        assertGrade("50", 2);

        course.decide(new Decision.Retime(
                attempts().getLast().reference("kv", "canvas:502"), Instant.parse("2020-10-11T12:00:00Z")));
        assertGrade("50", 2);

        configure("last", "'in'");
        download(LATE + "hw.zip", project(report));
        course.acceptFalls();
        assertGrade("40", 2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRosterGivesItsTimeOnlyToTheLateUpload(boolean hasHash) throws Exception {
        download(ON_TIME + "hw.zip", project(""));
        if (!hasHash) {
            forgetHashes();
        }
        course.write("times.csv", "student,path,submitted_at\nben,in/" + LATE + "hw.zip,2020-10-11 12:00");
        configure("best", "['in', 'times.csv']");
        download(LATE + "hw.zip", project(""));
        assertGrade("50", 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1 2 3 1", "1 3 1 2", "2 3 1"})
    void theLastUploadCountsInAnyOrderOfReading(String order) throws Exception {
        configure("last", "'in'");
        for (String number : order.split(" ", -1)) {
            download("ben_502_91" + number + "_hw.zip", project(number.equals("2") ? "B" : "A"));
        }
        assertEquals("ben_502_913_hw.zip", attempts().getLast().stored().fileName());
    }

    @Test
    void anExtensionInCanvasAddsNoAttempt() throws Exception {
        download(LATE + "hw.zip", project(""));
        download(LATE.replace("_LATE", "") + "hw.zip", project(""));
        assertGrade("50", 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRepairStaysWithItsUnreadableUpload(boolean hasHash) throws Exception {
        download(ON_TIME + "hw.rar", rarTooLargeToKeep("a"));
        if (!hasHash) {
            forgetHashes();
            course.update();
        }
        CalcLab.submit(course, "repairs/kv/ben/code", CalcLab.STUB);
        download(ON_TIME + "hw.rar", rarTooLargeToKeep("a"));
        assertGrade("50", 1);

        download("ben_502_955_hw.rar", rarTooLargeToKeep("b"));
        assertGrade("-", 2);
    }

    @Test
    void aCorrectionStaysWithItsUnreadableUpload() throws Exception {
        download(ON_TIME + "hw.rar", rarTooLargeToKeep("a"));
        correctTo70();
        download("ben_502_955_hw.rar", rarTooLargeToKeep("b"));
        assertEquals(List.of(70_00, 0), attempts().stream().map(Attempt::points).toList());
    }

    @Test
    void aCorrectionFollowsIdenticalSources() throws Exception {
        configure("last", "'in'");
        download(ON_TIME + "hw.zip", project(""));
        correctTo70();
        download("ben_502_955_hw.zip", project("A report."));
        assertGrade("70", 2);
    }

    private void withdraw() {
        Attempt last = attempts().getLast();
        course.decide(new Decision.Withdraw(last.reference("kv", last.stored().account())));
    }

    private void submitFolder(String stats) throws Exception {
        course.configure("'attempts': 'last', 'labs': {'kv': {'submissions': 'in'}}");
        CalcLab.submit(course, "in/ben", stats);
        course.update();
    }

    @Test
    void aResubmissionThatAddsOnlyAPdfIsAnAttemptIfThePlatformSaysSo() throws Exception {
        byte[] code = CalcLab.STATS.getBytes(StandardCharsets.UTF_8);
        byte[] withPdf = UploadAccidentsTest.zip(Map.of("Stats.java", code, "design.pdf", new byte[] {'%', 0}));
        download(ON_TIME + "hw.zip", project(""));
        withdraw();

        download(ON_TIME + "hw.zip", project("A marker's comment."));
        assertGrade("-", 0);
        download("ben_502_955_hw.zip", withPdf);
        assertGrade("50", 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Stats.java", "old/Stats.java"})
    void aChangedSourceEndsAWithdrawalOnceItIsAccepted(String source) throws Exception {
        submitFolder(CalcLab.STATS);
        withdraw();
        course.write("in/ben/design.pdf", new byte[] {'%', 0});
        course.update();
        assertGrade("-", 0);

        course.write("in/ben/" + source, CalcLab.STATS.replace("1", "2 - 1"));
        course.update();
        assertGrade("-", 1);
        course.decide(course.term().problems().getFirst().acceptance());
        assertGrade("100", 1);
        assertTrue(
                course.output
                        .toString()
                        .contains("withdrawal, because " + source + (source.contains("/") ? " was added" : " changed")),
                course.output::toString);
    }

    @Test
    void removingAnAddedSourceRestoresAWithdrawal() throws Exception {
        submitFolder(CalcLab.STATS);
        withdraw();
        for (int round = 0; round < 2; round++) {
            course.write("in/ben/Try.java", "package calc; class Try {}");
            assertEquals(ClassUpdate.Outcome.BLOCKED, course.update());
            assertGrade("-", 1);

            Files.delete(folder.resolve("in/ben/Try.java"));
            assertEquals(ClassUpdate.Outcome.UP_TO_DATE, course.update());
            assertGrade("-", 0);
        }
    }

    @Test
    void theFeedbackAndTheMarkersLearnWhichAttemptCounts() throws Exception {
        course.configure("'labs': {'kv': {'submissions': 'in', 'testPoints': 80, 'rubric': 'rubric.csv',"
                + " 'items': {'style': {'max': 20}}}}");
        course.write("rubric.csv", "student,item,points\nben,style,5\n");
        CalcLab.submit(course, "in/ben", CalcLab.STATS);
        course.update();
        assertFalse(asksToMarkAgain());

        CalcLab.submit(course, "in/ben", CalcLab.STUB);
        course.update();
        assertFalse(asksToMarkAgain());
        String feedback = Files.readString(folder.resolve("feedback/kv/students/ben/feedback.txt"))
                .replaceAll("\\s+", " ");
        assertTrue(
                feedback.contains("attempt 1 of 2. Your latest attempt does not count, because it earned fewer"),
                feedback);

        CalcLab.submit(course, "in/ben", CalcLab.STATS + "// Tidied.");
        course.update();
        assertTrue(asksToMarkAgain(), course.output::toString);
        assertGrade("85", 3);
        course.update();
        assertFalse(asksToMarkAgain());
    }

    private boolean asksToMarkAgain() {
        return course.output.stream().anyMatch(line -> line.contains("mark again") && line.contains("ben"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEqualUploadCountsUnlessItIsMarkedLate(boolean isLate) throws Exception {
        download(ON_TIME + "hw.zip", project("A draft."));
        download((isLate ? LATE : "ben_502_955_") + "hw.zip", project("The finished report."));
        assertEquals(
                attempts().get(isLate ? 0 : 1),
                course.term().marks().getFirst().attempt().orElseThrow());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "out/other/"})
    void compilingAClassInTheWrongPackageKeepsItsRepair(String output) throws Exception {
        submitFolder(CalcLab.STATS.replace("calc", "other"));
        Folders.delete(folder.resolve("repairs/kv/ben/code"));
        CalcLab.submit(course, "repairs/kv/ben/code", CalcLab.STATS);
        course.update();

        course.write("in/ben/" + output + "Stats.class", HexFormat.of().parseHex("cafebabe00000045"));
        course.update();
        assertGrade("100", 1);
    }

    @Test
    void aDoubtfulFileCountsEvenIfItIsTooLargeToKeep() throws Exception {
        course.write("in/ben/work.rar", rarTooLargeToKeep("a"));
        submitFolder(CalcLab.STATS);
        course.write("in/ben/comments.txt", "Seen.");
        course.update();
        assertGrade("100", 1);

        course.write("in/ben/work.rar", rarTooLargeToKeep("b"));
        course.update();
        assertGrade("100", 2);
    }

    @Test
    void anOlderLabDoesNotReadTheUploadsOfAnotherAssignment() throws Exception {
        submitFolder(CalcLab.STATS);
        course.labVersion = CalcLab.versionWithPointsPerClass(40);
        course.update();
        course.configure("'labs': {'kv': {'submissions': 'in'}, 'resit': {'lab': 'kv', 'submissions': 'again'}}");
        course.assignments = List.of("resit");
        CalcLab.submit(course, "again/ben", CalcLab.STATS);

        course.labVersion = CalcLab.versionWithPointsPerClass(50);
        assertEquals(ClassUpdate.Outcome.BLOCKED, course.update());
        try (Gradebook book = course.open()) {
            assertEquals(List.of(), book.ledger().attempts("resit"));
        }
        course.labVersion = CalcLab.versionWithPointsPerClass(40);
        course.update();
        try (Gradebook book = course.open()) {
            assertEquals(1, book.ledger().attempts("resit").size());
        }
    }

    private void correctTo70() {
        try (Gradebook book = course.open()) {
            book.correct(
                    "kv",
                    attempts().getLast(),
                    Optional.empty(),
                    Optional.of(70_00),
                    Optional.empty(),
                    "Graded on paper.");
        }
    }

    @Test
    void aPartialResubmissionThatCannotRaiseTheGradeIsNoProblem() throws Exception {
        CalcLab.submit(course, "in/ben", CalcLab.STATS);
        course.configure("'attempts': 'best', 'labs': {'kv': {'submissions': 'in'}}");
        course.update();
        download("ben/Stats.java", CalcLab.STATS.getBytes(StandardCharsets.UTF_8));

        assertGrade("100", 2);
        assertEquals(List.of(), course.term().problems());
    }
}
