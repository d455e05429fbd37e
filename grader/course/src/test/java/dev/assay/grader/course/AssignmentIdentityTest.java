package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.ProblemType;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.read.MoodleWorksheet;
import dev.assay.grader.course.write.FilledWorksheet;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An assignment keeps its records under a new name, and does not take another one's. */
class AssignmentIdentityTest {
    private static final String FIRST = "'lab': 'kv', 'due': '2020-10-09 12:00', 'submissions': 'first'";
    private static final String SECOND = "'next': {'lab': 'kv', 'due': '2020-10-19 12:00', 'submissions': 'second'}";

    @TempDir
    Path folder;

    private FakeCourse course;

    private void start(String place) throws Exception {
        course = FakeCourse.in(folder, place);
        upload("first/ada_1_71", 90);
        upload("first/bo_2_72", 60);
    }

    @AfterEach
    void close() {
        course.close();
    }

    private void upload(String name, int points) throws Exception {
        course.write(name + "_Solution.java", "package kv; class Solution {} // worth " + points);
    }

    private List<String> update(String... labs) throws Exception {
        String json = "{'schema': 'assay/course/v1', 'timeZone': 'UTC', 'labs': {" + String.join(", ", labs) + "}}";
        course.write("course.json", json.replace('\'', '"'));
        return course.update();
    }

    @Test
    void anAssignmentThatAMarkerHasCanBeRenamed() throws Exception {
        start("file");
        String json = """
                {"schema": "assay/course/v1", "timeZone": "UTC",
                 "server": {"staff": [{"id": "ta", "role": "marker", "labs": ["%s"]}]}, "labs": {%s}}""";
        course.write("course.json", json.formatted("one", first("one", "")).replace('\'', '"'));
        course.update();
        course.write(
                "course.json",
                json.formatted("two", first("two", ", 'formerly': 'one'")).replace('\'', '"'));
        course.update();

        assertEquals(List.of("two"), course.term().labs());
        expect();
    }

    private static String first(String name, String fields) {
        return "'%s': {%s%s}".formatted(name, FIRST, fields);
    }

    private List<Problem> blocking() {
        return course.term().problems().stream().filter(Problem::isBlocking).toList();
    }

    private void expect(String... problems) {
        assertEquals(
                List.of(problems),
                blocking().stream().map(one -> one.labId() + " " + one.type()).toList());
    }

    @ParameterizedTest
    @MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
    @Tag("slow")
    void formerlyKeepsAttemptsCorrectionsAndAcceptancesEvenIfItIsAddedLater(String place) throws Exception {
        start(place);
        course.write("rubric.csv", "student,Report\ncanvas:1,15\ncanvas:2,5\n");
        String rubric = ", 'rubric': 'rubric.csv', 'items': {'Report': {'max': 100, 'optional': true}}";
        update(first("a", rubric));
        expect("a ABOVE_MAXIMUM");
        course.decide(blocking().getFirst().acceptance());
        course.book.correct(
                "a",
                course.book.ledger().attempts("a").getLast(),
                Optional.empty(),
                Optional.of(70_00),
                Optional.empty(),
                "Appeal.");
        upload("first/ada_1_71", 10);
        course.update();
        String grades = course.grades("a");

        assertEquals(List.of(), update(first("b", rubric + ", 'formerly': 'a'")));
        assertEquals(grades, course.grades("b"));
        expect();

        update(first("c", rubric));
        expect("c RENAMED_ASSIGNMENT");
        assertNotEquals(grades, course.grades("c"));
        update(first("c", rubric + ", 'formerly': 'b'"));
        assertEquals(grades, course.grades("c"));
        expect();

        assertEquals(List.of(), update(first("a", rubric + ", 'formerly': 'c'")));
        assertEquals(List.of(), update(first("a", rubric)));
        expect();
    }

    @Test
    void aRemovedAssignmentIsOneProblemThatSparesItsCheckpoints() throws Exception {
        start("file");
        upload("second/ada_1_81", 90);
        update(first("a", ""), SECOND);
        assertThrows(UnusableDataException.class, () -> update(SECOND.replace("}", ", 'formerly': 'a'}")));
        assertThrows(UnusableDataException.class, () -> update("'b': {'lab': 'chat', 'formerly': 'a'}"));
        assertThrows(UnusableDataException.class, () -> update(first("a", ""), first("b", ", 'formerly': 'a'")));
        update(SECOND);
        expect("a RENAMED_ASSIGNMENT");
        course.decide(blocking().getFirst().acceptance());
        update(SECOND, first("third", ""));
        assertEquals(List.of(), course.term().problems());
    }

    @Test
    void aLaterDownloadOfTheOtherCheckpointIsWithheldButResubmittedCodeIsNot() throws Exception {
        start("file");
        upload("second/ada_1_71", 90);
        upload("second/bo_2_72", 60);
        upload("second/cy_3_73", 50);
        update(SECOND, first("a", ""));
        expect("next REUSED_DOWNLOAD");
        assertTrue(course.term().marks("next").stream().allMatch(course.term()::isWithheld));

        course.decide(new Decision.WithdrawRun(
                course.book.ledger().runs("next").getLast().number()));
        course.update();
        expect("next ALL_WITHDRAWN");
        assertEquals(List.of("a", "next"), course.term().labs());
        Files.move(folder.resolve("second"), folder.resolve("wrong"));
        upload("second/ada_1_81", 90);
        upload("second/bo_2_82", 60);
        course.update();
        expect();
    }

    private Path worksheet(String download, int points) throws Exception {
        course.project(download + "/Ada Quill_7_assignsubmission_file", points);
        return course.write("sheet.csv", """
                Identifier,Full name,Email address,Status,Grade,Maximum grade,Last modified (submission)
                Participant 7,Ada Quill,ada@example.org,Submitted for grading,,100.00,8 October 2020 12:00
                Participant 8,Bo Lind,bo@example.org,No submission,55.00,100.00,-
                Participant 9,Cy Moss,cy@example.org,No submission,,100.00,-
                """);
    }

    @Test
    void aReusedWorksheetIsAProblemEvenWithOtherUploads() throws Exception {
        course = new FakeCourse(folder);
        worksheet("first", 90);
        worksheet("second", 70);
        String sheet = ", 'worksheet': 'sheet.csv'";
        update(first("a", sheet), SECOND.replace("}", sheet + "}"));
        expect("next REUSED_DOWNLOAD");
    }

    @Test
    void aWorksheetGetsTheZeroOnlyInAnEmptyCell() throws Exception {
        course = new FakeCourse(folder);
        MoodleWorksheet sheet = MoodleWorksheet.read(worksheet("first", 90));
        update(first("a", ", 'worksheet': 'sheet.csv', 'missing': 'zero'"));
        course.accept(ProblemType.NO_ZERO_YET);
        byte[] filled = FilledWorksheet.of(
                        sheet,
                        course.term().releasedMarks("a"),
                        course.book.ledger().classList(),
                        Fixtures.noExports())
                .file();
        assertEquals(
                List.of("Grade", "90", "55.00", "0"),
                new String(filled, StandardCharsets.UTF_8)
                        .lines()
                        .map(line -> line.split(",", -1)[4])
                        .toList());
    }

    @Test
    void aWithdrawnDownloadGivesNoZeroWhileTheCourseNamesIt() throws Exception {
        start("file");
        course.importList("class.csv", "student\ncanvas:1\ncanvas:2\n");
        upload("second/ada_1_81", 80);
        String entry = first("a", ", 'missing': 'zero'");
        update(entry.replace("'first'", "['first', 'second']"));
        course.decide(new Decision.WithdrawRun(
                course.book.ledger().runs("a").getFirst().number()));
        assertEquals("{1=80, 2=-}", course.grades("a"));
        update(entry.replace("'first'", "'second'"));
        course.accept(ProblemType.NO_ZERO_YET);
        assertEquals("{1=80, 2=0}", course.grades("a"));
    }
}
