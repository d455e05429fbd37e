package dev.assay.grader.course.write;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.FakeCourse;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.write.CellChoices.Choice;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An export into a platform's file that has a value which Assay did not write. Ada's work is worth 60 points. */
final class EnteredValuesTest {
    private static final String ADA = "ada@example.edu";
    private static final String ON_TIME = "2026-10-09T10:00:00Z";
    private static final String LATE = "2026-10-11T10:00:00Z";
    private static final CellChoices KEEP = new CellChoices(Map.of(ADA, Choice.KEEP), Optional.empty());
    private static final CellChoices REPLACE = new CellChoices(Map.of(ADA, Choice.REPLACE), Optional.empty());
    private static final CellChoices KEEP_ALL = new CellChoices(Map.of(), Optional.of(Choice.KEEP));
    private static final CellChoices REPLACE_ALL = new CellChoices(Map.of(), Optional.of(Choice.REPLACE));

    private FakeCourse course;
    private PlatformFile kind = PlatformFile.CANVAS;
    private String section = "A";

    @BeforeEach
    void open(@TempDir Path folder) {
        course = new FakeCourse(folder);
    }

    @AfterEach
    void close() {
        course.close();
    }

    @ParameterizedTest
    @EnumSource
    void anEditStaysAndIsListedBesideAssaysGrade(PlatformFile platform) throws Exception {
        kind = platform;
        submit(ON_TIME, "{}");
        assertEquals("60", export(""));

        assertEquals("75.00, needs a choice", export("75.00"));
        assertTrue(course.remarks.toString().contains("with 75.00 (Assay has 60)"), course.remarks.toString());
        assertEquals("0, needs a choice", export("0"));
        assertEquals("see me, needs a choice", export("see me"));
    }

    @ParameterizedTest
    @EnumSource
    void aChoiceLastsUntilEitherValueChanges(PlatformFile platform) throws Exception {
        kind = platform;
        submit(ON_TIME, "{}");
        assertEquals("see me", export("see me", KEEP));
        assertEquals("see me", export("see me"));
        assertEquals("75", export("75", KEEP_ALL));
        assertEquals("75.00", export("75.00"));
        assertEquals("75", export("75", REPLACE_ALL));
        assertEquals("76, needs a choice", export("76"));

        resubmit(90);
        assertEquals("75, needs a choice", export("75"));
    }

    @Test
    void aReplacedValueIsNewOnceThePlatformHasHadAssaysGrade() throws Exception {
        submit(ON_TIME, "{}");
        assertEquals("75", export("75", KEEP));
        assertEquals("60", export("75", REPLACE));
        assertEquals("60", export("75"));

        assertEquals("60", export("60.00"));
        assertEquals("75, needs a choice", export("75"));
        assertEquals("60", export("75", REPLACE_ALL));
    }

    @Test
    void anEarlierExportedValueIsAnEditOnceThePlatformHasHadTheLatest() throws Exception {
        submit(ON_TIME, "{}");
        assertEquals("60", export(""));
        resubmit(90);
        assertEquals("90", export("60"));
        assertEquals("90", export("90"));

        assertEquals("60, needs a choice", export("60"));
    }

    @Test
    void onlyANameReplacesAnExcusal() throws Exception {
        submit(ON_TIME, "{}");
        assertEquals("Excused, needs a choice", export("Excused", REPLACE_ALL));
        assertEquals("60", export("Excused", REPLACE));
    }

    @Test
    void lateWorkReplacesTheZeroForMissingWorkButNoLaterZero() throws Exception {
        submit(LATE, "{}");
        assertEquals("60", export("0.00"));
        assertEquals("60", export("0.00"), "the same download again");

        section = "B";
        assertEquals("0.00, needs a choice", export("0.00"));
    }

    @Test
    void aZeroForPunctualWorkIsNotAutomatic() throws Exception {
        submit(ON_TIME, "{}");
        assertEquals("0.00, needs a choice", export("0.00"));
    }

    @Test
    void aLateDeductionStaysOnlyUntilTheGradeChanges() throws Exception {
        submit(LATE, "\"canvas\"");
        assertEquals("60", export(""));
        assertEquals("40.00", export("40.00", KEEP_ALL));
        assertEquals("70, needs a choice", export("70"));

        resubmit(90);
        assertEquals("90", export("40.00"));
        assertEquals("90", export("40.00"), "the first file may not have been uploaded");
    }

    @Test
    void aLowerValueIsAnEditIfCanvasDeductsNothing() throws Exception {
        submit(LATE, "{}");
        assertEquals("60", export(""));
        assertEquals("40, needs a choice", export("40"));
    }

    private void submit(String time, String lateRule) throws Exception {
        course.write("course.json", """
                {"schema": "assay/course/v1", "timeZone": "UTC", "late": %s,
                 "labs": {"kv": {"due": "2026-10-09 23:59", "submissions": "roster.csv"}}}""".formatted(lateRule));
        course.project("first", 60);
        course.write("roster.csv", "student,path,submitted_at\n%s,first,%s\n".formatted(ADA, time));
        course.update();
    }

    private void resubmit(int points) throws Exception {
        course.project("second", points);
        String roster = Files.readString(course.folder.resolve("roster.csv"));
        course.write("roster.csv", roster + ADA + ",second,2026-10-12T10:00:00Z\n");
        course.update();
    }

    private String export(String cell) throws Exception {
        return export(cell, CellChoices.NONE);
    }

    /** Ada's cell after an export has been imported, and whether staff have to choose. */
    private String export(String cell, CellChoices choices) throws Exception {
        String download = switch (kind) {
            case MOODLE -> """
                    Identifier,Full name,Email address,Status,Grade,Maximum grade,Grade can be changed,\
                    Last modified (submission),Last modified (grade)
                    Participant 1,Ada,ada@example.edu,Submitted for grading,%s,100.00,Yes,-,-
                    """.formatted(cell);
            case CANVAS -> """
                    Student,ID,SIS Login ID,Section,Key/value server (77)
                    Points Possible,,,,100.00
                    Ada,501,ada@example.edu,%s,%s
                    """.formatted(section, cell);
        };
        Ledger ledger = course.book.ledger();
        Term term = course.term();
        ExportedCells cells = new ExportedCells(course.book.history()::exported, ledger.classList(), choices);
        byte[] file = kind.fill(
                course.write("download.csv", download),
                new FillRequest(
                        ledger,
                        term,
                        Optional.of(FakeCourse.LAB),
                        Optional.empty(),
                        term::releasedMarks,
                        cells,
                        course.remarks::add,
                        IllegalArgumentException::new));
        cells.save(course.book.history());
        String row = new String(file, StandardCharsets.UTF_8).lines().toList().getLast();
        String[] values = row.split(",", -1);
        // Canvas leaves an assignment alone if the file has no column for it.
        return (values.length > 4 ? values[4] : cell) + (cells.needsChoice() ? ", needs a choice" : "");
    }
}
