package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.ProblemReason;
import dev.assay.grader.course.calculate.ProblemType;
import dev.assay.grader.course.calculate.Unmarked;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Place;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Student;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Marking by hand: unmarked work is progress, and markers' comments reach the student as they were written. */
class MarkingTest {
    private static final String DESIGN = "'items': {'design': {'max': 20}}";

    @TempDir
    private Path folder;

    private FakeCourse course;

    @BeforeEach
    void prepare() throws Exception {
        course = new FakeCourse(folder);
        course.project("in/ada", 100);
        course.project("in/bo", 50);
        course.write("class.csv", "student\nada\nbo\ncy\n");
    }

    @AfterEach
    void close() {
        course.close();
    }

    private void update(String labFields) throws Exception {
        course.write("course.json", """
                {'schema': 'assay/course/v1', 'classList': 'class.csv',
                 'labs': {'kv': {'submissions': 'in', 'testPoints': 80, %s}}}
                """.formatted(labFields).replace('\'', '"'));
        course.update();
    }

    private void assertState(String grades, String progress, ProblemReason... forStaff) {
        assertEquals(
                List.of(forStaff),
                course.term().problems().stream()
                        .filter(Problem::needsStaff)
                        .map(Problem::type)
                        .toList(),
                course::warnings);
        assertEquals(
                progress,
                course.term().unmarked("kv").stream().map(Unmarked::describe).collect(Collectors.joining(", ")));
        assertEquals(
                grades,
                course.term().releasedMarks("kv").stream()
                        .map(mark -> mark.points().map(StoredScore::points).orElse("-"))
                        .collect(Collectors.joining(" ")));
    }

    @Test
    void aDeclaredItemWaitsForItsMarksWithoutAFile() throws Exception {
        update(DESIGN);
        assertState("- - -", "design: 2 of 2 to mark");
        assertFalse(ProblemType.UNMARKED.isAcceptable());
        course.decide(new Decision.Award("kv", "ada", false, "design", 15_00, Place.UNKNOWN));
        assertState("95 - -", "design: 1 of 2 to mark");
        assertEquals(
                List.of("bo"),
                course.term().unmarked("kv").getFirst().students().stream()
                        .map(Student::id)
                        .toList());
    }

    @Test
    void aBlankCellAndAMissingRowAreUnmarkedButZeroIsAMark() throws Exception {
        course.write("rubric.csv", "student,Design\nada,\ncy,\n");
        update(DESIGN + ", 'rubric': 'rubric.csv'");
        assertState("- - -", "design: 2 of 2 to mark");
        course.write("rubric.csv", "student,Design\nada,0\nbo,\ncy,\n");
        course.update();
        assertState("80 - -", "design: 1 of 2 to mark");
    }

    @Test
    void aFileThatWasNeverReadIsUnmarkedAndOneThatIsGoneIsAProblem() throws Exception {
        String fields =
                "'items': {'style': {'max': 5, 'deduction': true, 'optional': true}}, 'rubric': ['a.csv', 'b.csv']";
        course.write("a.csv", "student,style\nada,1\n");
        update(fields);
        assertState("- - -", "b.csv (no such file yet): 2 of 2 to mark");
        course.write("b.csv", "student,style\n");
        course.update();
        assertState("79 40 -", "");
        update(fields.replace("a.csv", "mistyped.csv"));
        assertState("- - -", "", ProblemType.UNREAD_RUBRIC);
        Files.delete(folder.resolve("b.csv"));
        update(fields);
        assertState("- - -", "", ProblemType.UNREAD_RUBRIC);
    }

    @Test
    void aProposalKeepsTheItemsThatAreDeclared() throws Exception {
        course.write("rubric.csv", "student,design,bonus\nada,10,2\nbo,10,\n");
        update(DESIGN + ", 'rubric': 'rubric.csv'");
        assertState("- 50 -", "", ProblemType.DOUBTFUL_ITEM);
        String items = "'items': {'bonus': {'max': 2, 'optional': true}, 'design': {'max': 20}}";
        assertTrue(course.warnings().contains(items.replace('\'', '"')), course::warnings);
        update(items + ", 'rubric': 'rubric.csv'");
        assertState("92 50 -", "");
    }

    @Test
    void aLongCommentKeepsItsLinesAndJoiners() throws Exception {
        String comment = "Cache.java:8: Extract evict(), and name it well.\n".repeat(600)
                + "\n    put(key,value);\nمی\u200cشود 👩\u200d💻";
        course.write(
                "rubric.csv",
                "student,design,comment\r\nada,10,\"%s\"\r\nbo,5,\u001b[2Jok\r\n"
                        .formatted(comment.replace("\n", "\r\n")));
        update(DESIGN + ", 'rubric': 'rubric.csv'");
        assertState("90 45 -", "");
        assertTrue(course.term().marks("kv").getFirst().remark().contains(comment));
        assertTrue(course.term().marks("kv").get(1).remark().contains("\\u{1b}[2Jok"));
    }
}
