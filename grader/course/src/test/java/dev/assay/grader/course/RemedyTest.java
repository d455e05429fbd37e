package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.ProblemReason;
import dev.assay.grader.course.calculate.ProblemType;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.people.ClassList;
import dev.assay.grader.course.read.CourseJson;
import dev.assay.grader.course.read.MoodleWorksheet;
import dev.assay.grader.course.update.CourseFolder;
import dev.assay.grader.course.update.GradingSettings;
import dev.assay.grader.course.update.UpdateReport;
import dev.assay.grader.course.write.CanvasColumn;
import dev.assay.grader.course.write.CellChoices;
import dev.assay.grader.course.write.ExportedCells;
import dev.assay.grader.course.write.FilledWorksheet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each doubt withholds only the grades that it concerns, and the remedy in its message gives the right ones. */
@Tag("slow")
class RemedyTest {
    private static final String RUBRIC = ", 'testPoints': 80, 'rubric': 'rubric.csv'";
    private static final String REPORT = RUBRIC + ", 'items': {'Report': {'max': 20}}";
    private static final String ROSTER =
            "student,path,submitted_at/ada,a,2020-10-09 17:00/bo,b,2020-10-09 18:00/cy,c,2020-10-09 19:00";

    @TempDir
    private Path folder;

    private FakeCourse course;
    private String courseFields = "";

    @BeforeEach
    void prepare() throws Exception {
        course = new FakeCourse(folder);

        course.project("a", 100);
        course.project("b", 75);
        course.project("c", 50);
        write("class.csv", "student,name/ada,Ada Ash/bo,Bo Birch/cy,Cy Cedar");
        write("roster.csv", ROSTER);
    }

    @AfterEach
    void close() {
        course.close();
    }

    private Path write(String file, String rows) throws IOException {
        return course.write(file, rows.replace('/', '\n'));
    }

    private void update(String labFields, String students) throws Exception {
        course.write(
                "course.json", """
                {'schema': 'assay/course/v1', 'timeZone': 'Europe/Berlin', 'classList': 'class.csv',
                 'late': {'percentPerDay': 10}, 'students': {%s}, %s
                 'labs': {'kv': {'due': '2020-10-09 23:59', 'submissions': 'roster.csv' %s}}}
                """.formatted(students, courseFields, labFields).replace('\'', '"'));
        course.update();
    }

    private String exported(String lab) {
        return course.term().releasedMarks(lab).stream()
                .map(mark -> mark.points().map(StoredScore::points).orElse("-"))
                .collect(Collectors.joining(" "));
    }

    private void assertExported(String grades, ProblemReason... blocking) {
        assertEquals(
                List.of(blocking),
                course.term().problems().stream()
                        .filter(Problem::isBlocking)
                        .map(Problem::type)
                        .toList(),
                course.warnings());
        assertEquals(grades, exported("kv"), course.warnings());
    }

    private static String proposal(String message) {
        return ", "
                + message.substring(message.indexOf("\"items\""))
                        .lines()
                        .findFirst()
                        .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "student,Report,Penalty points/ada,10,3/bo,12,0/cy,9,2 | 87 72 47",
                "student,Report,Late,Style errors/ada,10,3,0/bo,12,0,0/cy,9,0,2 | 87 72 47",
                "student,item,points/ada,A,5/ada,B,4/ada,Total,9/bo,A,4/bo,B,3/bo,Total,1/cy,A,3/cy,B,1/cy,Total,4 | 89 67 44",
                "student,points,bonus/ada,10,2/bo,12,/cy,9, | 92 72 49",
                "student,Max heap,Report/ada,5,10/bo,4,8/cy,3,6 | 95 72 49",
                "student,Max heap,Prime number,Report/ada,5,1,10/bo,5,1,8/cy,5,1,6 | 96 74 52",
                "student,A,B,Punkte/ada,5,4,9/bo,4,3,7/cy,3,1,4 | 89 67 44",
                "student,A,B,Total/ada,5,4,9/bo,4,3,1/cy,3,1,4 | 89 67 44",
                "student,A,B,Punkte/ada,5,4,9/bo,4,3,8/cy,3,1,4 | 89 67 44",
                "student,A,B,Overall/ada,5,4,10/bo,4,3,8/cy,3,1,5 | 89 67 44",
                "student,A,Penalty,Net/ada,5,1,4/bo,4,1,3/cy,3,0,3 | 84 63 43",
                "student,item,points/ada,A,5/ada,Overall,5/bo,A,4/bo,Overall,3/cy,A,3/cy,Overall,3 | 85 64 43",
                "Student,Report,Penalty/Student,20,5/ada,12,3/bo,10,2/cy,7,0 | 89 68 47",
                "Student,Report (20),Style (-5)/ada,12,3/bo,10,2/cy,7,0 | 89 68 47",
                "Student,Report,Style/Student,20,-5/ada,12,3/bo,10,2/cy,7,0 | 89 68 47",
                "Student,Report,Penalty/Student,(20 pts),max. 5/ada,12,3/bo,10,2/cy,7,0 | 89 68 47",
                "Student,A,B,Total/Student,15,5,20/ada,12,3,15/bo,10,2,12/cy,7,0,7 | 95 72 47",
                ",Report,Penalty/Student,20,5/ada,12,3/bo,10,2/cy,7,0 | 89 68 47",
                "Student,Report,Deductions,/Student,Report,Style,Naming/ada,12,3,0/bo,10,0,2/cy,7,0,0 | 89 68 47",
                "Lab 1,Report,Late,,/Student,Report,Demo,Talk,Comments/ada,12,3,0,x/bo,10,0,2,x/cy,7,0,0,x | 89 68 47",
                "Max,20,20/Student,1,2/ada,12,3/bo,10,2/cy,7,0 | 95 72 47",
                "Student,Score,/Student,1,2/ada,12,3/bo,10,2/cy,7,0 | 95 72 47",
                "Student,Questions,/Student,1,2/ada,12,3/bo,10,2/cy,7,0 | 95 72 47",
                "student,report,reason,Remarks,Seen/ada,12,x,see line 3,2020-10-12/bo,10,x,,/cy,7,x,ok, | 92 70 47",
                "student,Score,Marker/ada,12,Kim/bo,10,Kim/cy,7,Lee | 92 70 47",
                "student,A,B,C/ada,5,5,10/bo,5,5,10/cy,3,1,2 | 100 80 46",
                "student,A,Student ID,Max points,Total/ada,5,17,20,5/bo,4,18,20,4/cy,-3,19,20,-3 | 85 64 37",
                "student,Report/ada,13.3333333333/bo,12.125/cy,9 | 93.33 72.13 49",
                "Name,SID,Student,Total Score,Max Points,Status,Submission ID,Submission Time,Lateness (H:M:S),View Count,1: Report (20.0 pts)"
                        + "/A,ada,ada,15,20,Graded,9001,2020-10-09,00:00:00,2,15/B,bo,bo,12,20,Graded,9002,2020-10-09,00:00:00,4,12"
                        + "/C,cy,cy,9,20,Graded,9003,2020-10-09,00:00:00,0,9 | 95 72 49"
            })
    void nothingCountsUntilTheProposedDeclarationIsPasted(String rubric, String after) throws Exception {
        write("rubric.csv", rubric);
        update(RUBRIC, "");
        assertEquals("- - -", exported("kv"), course.warnings());
        update(RUBRIC + proposal(course.warnings()), "");
        assertExported(after);
        assertEquals("", course.warnings());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "student,report,style/ada,10,/bo,11,-2/cy,9,2 | 90 - 47 | OUT_OF_RANGE",
                "student,report,bonus/ada,10,/bo,10,1/cy,9, | 90 - 49 | DOUBTFUL_ITEM",
                "student,item,points/ada,report,10/bo,report,5/bo,reprot,1/cy,report,9 | 90 - 49 | DOUBTFUL_ITEM",
                "student,item,points/ada,report,10/bo,style,1/cy,report,9 | 90 - 49 | UNMARKED",
                "student,report,demo/ada,10,/bo,10,80%/cy,9, | 90 - 49 | DOUBTFUL_ITEM",
                "student,report,Style ded./ada,10,/bo,10,2 pts/cy,9, | 90 - 49 | DOUBTFUL_ITEM",
                "student,item,points/ada,report,10/bo,report,5/cy,report,9/visitor,style,3 | 90 65 49 | UNKNOWN_RECIPIENT",
                "student,item,points/ada,report,10/bo,report,5/cy,report,9/ob,style,3 | 90 - 49 | UNKNOWN_RECIPIENT",
                "student,report/ada,10/bo,good/cy,9 | 90 - 49 | INVALID_POINTS",
                "student,report/ada,10/bo,7,5/cy,9 | 90 - 49 | INVALID_POINTS",
                "student,report/ada,10/bo,5/cy,9/visitor,3 | 90 65 49 | UNKNOWN_RECIPIENT",
                "student,report/ada,10/bo,5/cy,9/adda,3 | - 65 49 | UNKNOWN_RECIPIENT"
            })
    void aBadRowWithholdsOnlyTheGradesThatItCouldChange(String rubric, String grades, ProblemType problem)
            throws Exception {
        write("rubric.csv", rubric);
        update(
                RUBRIC + ", 'items': {'Report': {'max': 10}, 'Style': {'max': 5, 'deduction': true, 'optional': true}}",
                "");
        assertExported(grades, problem);
        write("rubric.csv", "student,report,style/ada,10,/bo,8,-2/cy,9,2");
        course.update();
        assertExported("90 66 47");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "student,item,points/ada,report,12/,demo,5/bo,report,10/,demo,4/cy,report,7/,demo,0 | - - - | UNKNOWN_RECIPIENT",
                "student,item,points/ada,report,12/ada,demo,1/bo,demo,1/bo,report,10/-,demo,4/cy,report,7/cy,demo,0 | 93 - 47 | UNKNOWN_RECIPIENT",
                "student,item,points/ada,report,0/bo,report,1/bo,,2/cy,report,1 | 80 - 41 | DOUBTFUL_ITEM",
                "student,report,demo/ada,12,A/bo,10,B+/cy,7,C | - - - | INVALID_POINTS",
                "student,report,demo/ada,12,#REF!/bo,10,good/cy,7,good | - - - | INVALID_POINTS",
                "student,report,demo,Total/ada,5,4,9/bo,4,3,1/cy,3,1,4 | 89 - 44 | DOUBTFUL_ITEM",
                "student,item,points/ada,Report,15/bo,Report,8/bo,Report (20),9/cy,Report,9 | 95 - 49 | DOUBTFUL_ITEM"
            })
    void anUnclearRowWithholdsTheGrade(String rubric, String grades, ProblemType problem) throws Exception {
        write("rubric.csv", rubric);
        update(RUBRIC + ", 'items': {'report': {'max': 15}, 'demo': {'max': 5, 'optional': true}}", "");
        assertExported(grades, problem);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", 'items': {}", ", 'items': ['Report', 'Penalty']"})
    void onlyItemsWithTheirRangesAreADeclaration(String items) throws Exception {
        courseFields = "'requireDeclaredRubrics': false,";
        write("rubric.csv", "student,Report,Penalty/ada,12,0/bo,10,-2/cy,7,0");
        update(RUBRIC + items, "");
        assertEquals("- - -", exported("kv"));
        update(RUBRIC + proposal(course.warnings()), "");
        assertExported("92 68 47");
        update("", "");
        assertExported("100 75 50");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "left", ""})
    void aRowForAStudentWhoLeftBeforeTheFirstClassListBlocksNobody(String points) throws Exception {
        write("rubric.csv", "student,Report/ada,15/bo,12/cy,9/ED," + points);
        update(REPORT, "'ed': {'dropped': 'Left.'}");
        assertExported("95 72 49");
        update(REPORT, "'ed': {'dropped': 'Left.'}, 'cyy': {'dropped': 'Left.'}");
        assertExported("- - -", ProblemType.UNKNOWN_STUDENT);
    }

    @Test
    void anOptionalDeductionUnderAPartOfANameWithholdsThatStudentsGrade() throws Exception {
        write("rubric.csv", "student,item,points/ada,report,12/A. Ash,style,3/bo,report,10/bo,style,1/cy,report,7");
        update(
                RUBRIC + ", 'items': {'report': {'max': 20}, 'style': {'max': 5, 'deduction': true, 'optional': true}}",
                "");
        assertExported("- 69 47", ProblemType.UNKNOWN_RECIPIENT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"solo", "Individual", "(working alone)"})
    void studentsWhoWorkAloneShareNoScore(String group) throws Exception {
        write("groups.csv", "student,group/ada,%1$s/bo,%1$s/cy,red".formatted(group));
        update(", 'groups': 'groups.csv'", "");
        assertExported("- - 50", ProblemType.DOUBTFUL_GROUP);
        write("groups.csv", "student,group/ada,none/bo,none/cy,red");
        course.update();
        assertExported("100 75 50");
    }

    @Test
    void aCourseKeepsItsIdsWhenAColumnThatWasUnknownIsRecognized() throws Exception {
        write("class.csv", "email,name/ada@example.edu,Ada Ash/bo@example.edu,Bo Birch");
        write("roster.csv", "student,path,submitted_at/ada@example.edu,a,2020-10-09 17:00");
        update("", "");
        write(
                "class.csv",
                "NetID,email,name/aa1,ada@example.edu,Ada Ash/bb2,bo@example.edu,Bo Birch/cc3,cy@example.edu,Cy Cedar");
        write("roster.csv", "student,path,submitted_at/ada@example.edu,a,2020-10-09 17:00/bb2,b,2020-10-09 18:00");
        course.update();
        assertExported("100 75 -");
        assertEquals(
                List.of("ada@example.edu", "bo@example.edu", "cy@example.edu"),
                course.term().releasedMarks("kv").stream()
                        .map(mark -> mark.student().id())
                        .toList());
    }

    @Test
    void aSecondHeaderWithOtherColumnsIsRefused() throws Exception {
        write("rubric.csv", "student,report,demo/ada,1,2/student,demo,report/bo,2,1");
        update(RUBRIC + ", 'items': {'report': {'max': 10}, 'demo': {'max': 10}}", "");
        assertEquals("- - -", exported("kv"));
        assertTrue(course.warnings().contains("row 3 is a second header"), course.warnings());
    }

    @ParameterizedTest
    @CsvSource({"rubric.csv", "copy.csv"})
    void aRubricCountsInOneLab(String file) throws Exception {
        write("rubric.csv", "student,Report/ada,15/bo,12/cy,9");
        write(file, "student,Report/ada,15/bo,12/cy,9");
        update(
                REPORT
                        + "}, 'two': {'submissions': 'roster.csv', 'testPoints': 80, 'items': {'Report': {'max': 20}}, 'rubric': '"
                        + file + "'",
                "");
        assertExported("95 72 49", ProblemType.REUSED_RUBRIC);
        assertEquals("- - -", exported("two"));
        for (String name : List.of("rubric.csv", file)) {
            write(name, "student,lab,Report/ada,kv,15/bo,kv,12/cy,kv,9/ada,two,1/bo,two,2/cy,two,3");
        }
        course.update();
        assertExported("95 72 49");
        assertEquals("81 62 43", exported("two"));
    }

    @Test
    void theColumnsOfMarkedAnswersAreNoItems() throws Exception {
        write("answers.csv", "student,item,points,reason,response 1,expected 1,correct 1/cy,questions,5,x,7,7,1");
        update(", 'rubric': 'answers.csv', 'items': {'questions': {'max': 5, 'optional': true}}", "");
        assertExported("100 75 55");
    }

    @Test
    void aSetGradeKeepsItsScale() throws Exception {
        String grade = "'cy': {'grade': {'kv': {'points': 18, 'reason': 'Oral exam.' %s}}}";
        update(", 'maxPoints': 20", grade.formatted(""));
        update(", 'maxPoints': 100", grade.formatted(""));
        update(", 'maxPoints': 100, 'column': 'Lab 1'", grade.formatted(""));
        assertExported("100 75 -", ProblemType.SET_ON_OTHER_SCALE);
        update(", 'maxPoints': 100", grade.formatted(", 'outOf': 20"));
        assertExported("100 75 90");
    }

    @Test
    void anOlderCopyStaysAProblemUntilWhatItRevertedIsBack() throws Exception {
        String old = "student,Report/ada,15/bo,8/cy,9";
        write("rubric.csv", old);
        update(REPORT, "");
        write("rubric.csv", old.replace("bo,8", "bo,12"));
        course.update();
        Files.setLastModifiedTime(write("rubric.csv", old), FileTime.fromMillis(0));
        Files.setLastModifiedTime(folder.resolve("course.json"), FileTime.fromMillis(0));
        course.update();
        write("rubric.csv", old.replace("cy,9", "cy,10"));
        course.update();
        assertExported("- - -", ProblemType.OLD_COPY);
        assertTrue(course.warnings().contains("[Report of bo]"), course.warnings());
        write("rubric.csv", "student,Report/ada,15/bo,12/cy,10");
        course.update();
        assertExported("95 72 50");
    }

    @Test
    void aSectionIsNoTeamAndItsMembersSeeOnlyTheirOwnWork() throws Exception {
        write("roster.csv", ROSTER.replace("student,", "group,student,").replace("/", "/Monday,"));
        update("", "");
        assertExported("- - -", ProblemType.DOUBTFUL_GROUP);
        assertEquals(
                List.of(100_00, 75_00, 50_00),
                course.term().releasedMarks("kv").stream()
                        .map(mark -> mark.reportedAttempt().orElseThrow().points())
                        .toList());
        write("roster.csv", ROSTER.replace("student,", "section,student,").replace("/", "/Monday,"));
        course.update();
        assertExported("100 75 50");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ada,a,2020-10-09 17:00",
                "ada,a,2020-10-09 17:00/bo,a,2020-10-09 18:00/cy,a,2020-10-09 19:00",
                "ada,c,2020-10-09 17:00/bo,b,2020-10-09 18:00/cy,a,2020-10-09 19:00",
                "ada,a,2020-10-09 17:00/bo,b,2020-10-09 18:00"
            })
    void aRealTeamIsNotQuestioned(String rows) throws Exception {
        write("roster.csv", "student,path,submitted_at/" + rows);
        write("groups.csv", "student,group/ada,red/bo,red/cy,red");
        update(", 'groups': 'groups.csv'", "");
        assertExported("100 100 100");
        assertTrue(
                course.term().problems().stream().allMatch(note -> note.type() == ProblemType.SEVERAL_SUBMITTERS),
                course.warnings());
    }

    @Test
    void anExtensionCanBeADateAndTime() throws Exception {
        write("roster.csv", ROSTER.replace("10-09", "10-12"));
        String due = "'%s': {'due': {'kv': '2020-10-12 17:30'}}";
        update("", due.formatted("ada") + ", " + due.formatted("bo"));
        assertExported("100 67.5 35");
        update("", due.formatted("ada").replace("10-12", "10-02"));
        assertExported("- 52.5 35", ProblemType.CONTRADICTORY_RULES);
    }

    private List<String> notes() {
        List<String> notes = new ArrayList<>();
        new UpdateReport(course.book, List.of("kv")).printNotes(false, notes::add);
        return notes;
    }

    @Test
    void aStudentWhoEnrollsAgainIsNamedOnce() throws Exception {
        update("", "");
        update("", "'cy': {'dropped': 'Left.'}");
        write("class.csv", "student/ada/bo");
        course.update();
        assertEquals(List.of(), notes());
        write("class.csv", "student/ada/bo/cy");
        course.update();
        assertTrue(notes().getFirst().contains("enrolled again"));
        course.update();
        assertEquals(List.of(), notes());
        assertEquals(1, course.term().attention().size());
        update("", "");
        assertExported("100 75 50");
    }

    @Test
    void hiddenFilesDoNotChangeALab() throws Exception {
        update("", "");
        Path lab = course.write("pack/labs/kv/lab.json", "25 points").getParent();
        CourseFolder files = new CourseFolder(CourseJson.read(folder.resolve("course.json")), course.book, _ -> {});
        files.settingFiles("kv").record(Optional.of(lab));
        course.write("pack/labs/kv/src/.DS_Store", "finder");
        files.checkIsCurrent(List.of());
        assertExported("100 75 50");
        course.write("pack/labs/kv/src/Test.java", "class Test {}");
        files.checkIsCurrent(List.of());
        assertExported("- - -", ProblemType.OTHER_SETTINGS);
    }

    @Test
    void overridesThatAreAddedAfterGradingAskForARegrade() throws Exception {
        update("", "");
        new GradingSettings("", "").record(course.book, "kv", "lab");
        course.write("weights.json", "{}");
        update(", 'overrides': 'weights.json'", "");
        new CourseFolder(CourseJson.read(folder.resolve("course.json")), course.book, _ -> {})
                .checkIsCurrent(List.of());
        assertExported("- - -", ProblemType.OTHER_SETTINGS);
        assertTrue(course.warnings().contains("regrade"), course.warnings());
    }

    private ExportedCells cells() {
        return new ExportedCells(
                course.book.history()::exported, course.book.ledger().classList(), CellChoices.NONE);
    }

    /** Exports into a Canvas gradebook with these cells, and returns the new ones. */
    private String canvas(Object... before) throws Exception {
        Path file = write(
                "canvas.csv",
                "Student,ID,SIS User ID,Lab (7)/Ada Ash,1,ada,%s/Bo Birch,2,bo,%s/Cy Cedar,3,cy,%s".formatted(before));
        ExportedCells cells = cells();
        CanvasColumn filled = CanvasColumn.in(
                file,
                Map.of("Lab", course.term().releasedMarks("kv")),
                student -> course.person(student.id()).identifiers(),
                List.of(),
                cells,
                Policy.LENIENT);
        cells.save(course.book.history());
        if (filled.column().isEmpty()) {
            // Canvas leaves an assignment alone if the file has no column for it.
            return List.of(before).toString();
        }
        return new String(filled.file(), StandardCharsets.UTF_8)
                .lines()
                .skip(1)
                .map(line -> line.replaceFirst(".*,", ""))
                .toList()
                .toString();
    }

    @ParameterizedTest
    @MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
    void anExportClearsItsOwnCellsAndKeepsTheInstructors(String place) throws Exception {
        course.close();
        course = FakeCourse.in(folder, place);
        update("", "'bo': {'excused': ['kv']}");
        assertEquals("[100, EX, EX]", canvas("", "", "EX"));
        update("", "");
        course.decide(new Decision.Withdraw(course.latest("ada")));
        assertEquals("[, 75, EX]", canvas("100.00", "EX", "EX"));
        assertEquals("[40, 75, 50]", canvas("40", "75", ""));
        course.book.erase(course.person("ada"), "On request.");
        assertEquals(Set.of("bo", "cy"), course.book.history().exported("kv").keySet());
    }

    @Test
    void aWorksheetKnowsItsLabAndLosesAWithdrawnGrade() throws Exception {
        String rows = "Identifier,Full name,Email address,Status,Grade,Maximum grade,Last modified (submission)"
                + "/Participant 7,Ada Ash,ada@example.org,Submitted for grading,,100.00,9 October 2020 12:00";
        Path sheet = write("sheet.csv", rows);
        course.project("in/Ada Ash_7_assignsubmission_file", 90);
        course.grade("kv", "in", Optional.of("sheet.csv"));
        ClassList people = course.book.ledger().classList();
        assertFalse(FilledWorksheet.isOfAnotherAssignment(MoodleWorksheet.read(sheet), "kv", people));
        assertTrue(FilledWorksheet.isOfAnotherAssignment(
                MoodleWorksheet.read(write("essay.csv", rows.replace(" 7", " 97"))), "kv", people));
        assertTrue(fill(sheet).contains(",90,100.00"));
        Attempt attempt = course.book.ledger().attempts("kv").getFirst();
        course.decide(new Decision.Withdraw(
                new Decision.SubmissionRef("kv", attempt.stored().account(), attempt.digest(), Optional.empty())));
        assertTrue(fill(sheet).contains(",,100.00"));
    }

    private String fill(Path sheet) throws Exception {
        ExportedCells cells = cells();
        Files.write(
                sheet,
                FilledWorksheet.of(
                                MoodleWorksheet.read(sheet),
                                course.term().marks(),
                                course.book.ledger().classList(),
                                cells)
                        .file());
        cells.save(course.book.history());
        return Files.readString(sheet);
    }
}
