package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.read.table.DelimitedTable;
import dev.assay.grader.course.read.table.WorkbookTest;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables as instructors have them, from the file to the exported grade. */
class TablesTest {
    private static final String ROSTER = "'submissions': 'roster.csv'";
    private static final String ALL = "ada=100 bo=75 cy=50";

    @TempDir
    private Path folder;

    private FakeCourse course;

    @BeforeEach
    void prepare() throws Exception {
        course = new FakeCourse(folder);
        course.project("in/ada", 100);
        course.project("in/bo", 75);
        course.project("in/cy", 50);
        course.write("class.csv", "student,name\nada,Ada Ash\nbo,Bo Birch\ncy,Cy Cedar\n");
        roster("bo,in/bo,2026-10-09 18:00");
    }

    @AfterEach
    void close() {
        course.close();
    }

    private void roster(String middle) throws Exception {
        course.write(
                "roster.csv",
                "student,path,submitted_at\nada,in/ada,2026-10-09 17:00\n" + middle + "\ncy,in/cy,2026-10-09 19:00\n");
    }

    /** Updates the course, and returns the grades that an export would have. */
    private String exported(String lab) throws Exception {
        course.write("course.json", """
                {'schema': 'assay/course/v1', 'timeZone': 'America/New_York', 'classList': ['class.csv'],
                 'late': {'percentPerDay': 10}, 'labs': {'kv': {'due': '2026-10-09 23:59', %s}}}
                """.formatted(lab).replace('\'', '"'));
        course.update();
        return course.term().releasedMarks("kv").stream()
                .filter(mark -> mark.points().isPresent())
                .map(mark -> mark.student().id() + "="
                        + StoredScore.points(mark.points().get()))
                .collect(Collectors.joining(" "));
    }

    private void assertSaid(String text) {
        String all = course.warnings() + course.remarks;
        assertTrue(all.contains(text), all);
    }

    private void source(String path, int points) throws Exception {
        course.write(path, "package kv; class Solution {} // worth " + points);
    }

    @Test
    void oneWorkbookHoldsTheRosterAndTheRubric() throws Exception {
        WorkbookTest.copy("libreoffice.xlsx", folder.resolve("book.xlsx"));
        assertEquals(
                "ada=95 bo=92 cy=46",
                exported("'submissions': 'book.xlsx', 'testPoints': 80, 'rubric': 'book.xlsx#Rubric',"
                        + " 'items': {'Report': {'max': 20}, 'Style': {'min': -5, 'max': 20}}"),
                course::warnings);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name,email,a;Out of,,15;Ada,a@x,1;Average,,#DIV/0! | Ada
            student,a;Max points,15;ada,1;max,2;Total,3        | ada max
            student,a;Points possible,15;min,1;ada,2           | min ada
            student,a;ada,1;Mean,1;Min,1;Max,1                 | ada
            name,id,a;Max,,15;Ada,1,1;Sum,2,1                  | Ada Sum
            name,id;Ada,501;Bo,502;Total,1003;Average,501.5    | Ada Bo
            name,id;Ada,ada;Bo,bo;Total students,2             | Ada Bo
            id,name;ada,Ada;bo,Bo;Total,2 students             | ada bo
            team,student;Average,ada;Total,2001                | Average Total
            """)
    void onlySummaryRowsAreLeftOut(String rows, String kept) throws Exception {
        DelimitedTable table = DelimitedTable.read(course.write("table.csv", rows.replace(';', '\n')));
        assertEquals(kept, table.body().stream().map(row -> row.text(0)).collect(Collectors.joining(" ")));
        assertEquals(
                table.body().size() < table.rows().size() - 1,
                table.summaryNote().isPresent());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bo,in/bo,yesterday                          | ada=100 cy=50 | row 3 has the time "yesterday"
            bo,#REF!,2026-10-09 18:00                   | ada=100 cy=50 | row 3 has #REF!
            bo,in/bo,2026-10-09 18:00;bo,in/ada,Friday  | ada=100 cy=50 | row 4 has the time
            ,in/bo,2026-10-09 18:00                     | cy=50         | row 3 has no student id
            ,,see the forum                             | ada=100 cy=50 | skipped row 3
            """)
    void aStrayRosterRowWithholdsNoOtherGrade(String rows, String grades, String message) throws Exception {
        roster(rows.replace(';', '\n'));
        assertEquals(grades, exported(ROSTER));
        assertSaid(message);
        roster("bo,in/bo,2026-10-09 18:00");
        assertEquals(ALL, exported(ROSTER));
        assertEquals("", course.warnings());
    }

    @Test
    void strayQuotesAroundManyRowsAreRefused() throws Exception {
        String rows = "s1,Name Number,s1@example.edu\n".repeat(20_000);
        Path file =
                course.write("big.csv", "student,name,email\na,\",a@example.edu\n" + rows + "z,Zed 5\",z@example.edu");
        String message = assertThrows(UnusableDataException.class, () -> DelimitedTable.read(file))
                .getMessage();
        assertTrue(message.contains("line 2: a quoted cell seems to contain the rows below it"), message);
    }

    @Test
    void aClassListRowWithAnUnquotedCommaWithholdsOnlyThatGrade() throws Exception {
        course.write(
                "class.csv", "student,name,email\nada,Ada Ash,a@x.edu\nbo,Birch, Bo,b@x.edu\ncy,Cy Cedar,c@x.edu\n");
        assertEquals("ada=100 cy=50", exported(ROSTER));
        assertSaid("row 3 has more cells than the header");
    }

    @Test
    void theSecondHeaderOfJoinedFilesIsNoRow() throws Exception {
        String header = "\uFEFFstudent,name\n";
        DelimitedTable table =
                DelimitedTable.read(course.write("table.csv", header + "ada,Ada\n" + header + "bo,Bo\n"));
        assertEquals(
                List.of("ada", "bo"),
                table.body().stream().map(row -> row.text(0)).toList());
    }

    @Test
    void anIdThatTheClassListGivesTwiceWithholdsOnlyThatGrade() throws Exception {
        String list = "student,name\nada,Ada Ash\nbo,Bo Birch\ncy,Cy Cedar\n,Eve Elm\n";
        course.write("class.csv", list + "bo,Di Dale");
        assertEquals("ada=100 cy=50", exported(ROSTER));
        assertSaid("row 6 has the id bo");
        assertSaid("skipped the rows [5]");
        course.write("class.csv", list + "di,Di Dale");
        assertEquals(ALL, exported(ROSTER));
    }

    @ParameterizedTest
    @CsvSource({"Red, ada=100 bo=100 cy=50", "none, " + ALL})
    void aGroupThatIsNamedOnlyInItsFirstRowIsInDoubt(String fix, String grades) throws Exception {
        String lab = ROSTER + ", 'groups': 'groups.csv'";
        course.write("groups.csv", "group,student\nRed,ada\n,bo\nBlue,cy\n");
        assertEquals("ada=100 cy=50", exported(lab));
        assertSaid("row 3 has no group");
        course.write("groups.csv", "group,student\nRed,ada\n" + fix + ",bo\nBlue,cy\n");
        assertEquals(grades, exported(lab));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "OrgDefinedId,Username,End-of-Line Indicator\n#2001,#ada,#\n#2002,#bo,#\n#2003,#cy,#",
                "Student Number,NetID,Email\n2001,ada,a.a@x.edu\n2002,bo,b.b@x.edu\n2003,cy,c.c@x.edu"
            })
    void loginsAreFoundInOtherPlatformsLists(String list) throws Exception {
        course.write("class.csv", list);
        assertEquals(ALL, exported(ROSTER));
        assertEquals(course.person("ada"), course.person("#2001"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            student,name;ada,Ada Ash;bo,Bo Birch;cy,Cy Cedar;* enrolled late          | ada bo cy
            student,name;ada,Ada Ash;bo,Bo Birch;cy,Cy Cedar;Note: Bo left, then came back;3 students | ada bo cy
            student;ada;bo;cy;Printed by the registrar                                | ada bo cy
            student;ada;bo;cy;Exported on 2026-10-01                                  | ada bo cy
            student;ada;bo;cy;Maria de la Cruz                                        | Maria de la Cruz ada bo cy
            identifier,github;Ada Ash,ada;Bo Birch,bo;Cy Cedar,cy;Di van dale,;(as of week 2) | Di van dale ada bo cy
            """)
    void aFootnoteBelowAClassListIsNoStudent(String rows, String students) throws Exception {
        course.write("class.csv", rows.replace(';', '\n'));
        exported("'maxPoints': 100");
        assertEquals(
                students,
                course.book.ledger().students().stream().map(Student::id).collect(Collectors.joining(" ")));
    }

    @Test
    void aColumnThatMayHaveLoginsIsNamed() throws Exception {
        course.write("class.csv", "Email,Kennung\na.a@x.edu,ada\nb.b@x.edu,bo\n");
        exported(ROSTER);
        assertSaid("the column \"Kennung\" is not used");
    }

    @ParameterizedTest
    @CsvSource({
        "10/9/2026, 10/13/2026, 9/30/2026, ada=100 bo=45 cy=50",
        "9/10/2026, 13/10/2026, 30/9/2026, ada=100 bo=45 cy=50",
        "10/9/2026, 10/13/2026, 30/9/2026, bo=45 cy=50",
        "10/9/2026, 10/8/2026, 10/7/2026, ''"
    })
    void theOtherRowsDecideAnAmbiguousDate(String ada, String bo, String cy, String grades) throws Exception {
        course.write(
                "roster.csv",
                "student,path,time\nada,in/ada,%s 17:00\nbo,in/bo,%s 18:00\ncy,in/cy,%s 19:00".formatted(ada, bo, cy));
        assertEquals(grades, exported(ROSTER));
    }

    @Test
    void aRosterTimesJavaFilesFromCanvasAndTheTestStudentIsSkipped() throws Exception {
        course.write("class.csv", "Student,ID,SIS User ID\n\"Ash, Ada\",501,ada\n\"Student, Test\",599,\n");
        source("canvas/ashada_LATE_501_9001_Solution.java", 100);
        course.write("canvas/ashada_LATE_501_9002_Util.java", "package kv; class Util {}");
        source("canvas/studenttest_599_9003_Solution.java", 10);
        course.write("roster.csv", "student,path,time\nada,canvas/ashada_LATE_501_9001_Solution.java,2026-10-11 10:00");
        assertEquals("ada=80", exported("'submissions': ['canvas', 'roster.csv']"));
        assertEquals("", course.warnings());
        assertSaid("Test Student");
    }

    @ParameterizedTest
    @CsvSource({"attempt, Naam: Anna Berg (anna_berg)", "poging, Opdracht: KV"})
    void blackboardInAnotherLanguageMergesNoStudents(String word, String receipt) throws Exception {
        source("board/KV_lab_anna_berg_%s_2026-10-09-20-15-33_Solution.java".formatted(word), 100);
        source("board/KV_lab_jan_berg_%s_2026-10-09-21-15-33_Solution.java".formatted(word), 50);
        course.write("board/KV_lab_anna_berg_%s_2026-10-09-20-15-33.txt".formatted(word), receipt + "\r\n");
        course.grade("board");
        assertEquals("{anna_berg=100, jan_berg=50}", course.grades());
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.001E+03", "1,001E+03", "1E+03", "1001.0", "1,001", "1.001", "1 001"})
    void aMangledIdIsReportedAndBecomesNoStudent(String id) throws Exception {
        course.importList("list.csv", "student;email\n1001;a@example.org\n");
        course.importList("list.csv", "student;email\n%s;a@example.org\n1e234;b@example.org\n".formatted(id));
        assertTrue(course.remarks.toString().contains("row 2 has the id " + id), course.remarks::toString);
        course.project("work", 100);
        course.write("times.csv", "student;path\n1e234;work\n%s;work\n".formatted(id));
        course.grade("times.csv");
        assertEquals("{1001=-, 1e234=100}", course.grades());
    }

    @Test
    void theHeadingRowsOfACanvasGradebookAreNotReported() throws Exception {
        course.importList("list.csv", "Student,ID,SIS User ID,Score\n Points Possible,,,(read only)\nAda,501,ada,\n");
        assertEquals(List.of(), course.remarks);
    }
}
