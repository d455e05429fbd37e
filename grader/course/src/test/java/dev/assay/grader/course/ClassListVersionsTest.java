package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.assay.grader.course.calculate.ledger.Ledger;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What Assay knows about students as their class lists change. */
class ClassListVersionsTest {
    private static final String CANVAS = "Student,ID,SIS User ID,Section\nAda Ash,501,s1,A\n";
    private static final String CLASSROOM = "identifier,github_username,github_id\ns1,gh-ada,1\ns2,gh-bo,2\n";

    @TempDir
    private Path folder;

    private FakeCourse course;

    @BeforeEach
    void open() {
        course = new FakeCourse(folder);
    }

    @AfterEach
    void close() {
        course.close();
    }

    private Ledger update(String... files) throws Exception {
        course.write(
                "course.json",
                "{\"schema\": \"assay/course/v1\", \"classList\": [\"%s\"]}".formatted(String.join("\", \"", files)));
        course.update();
        return course.book.ledger();
    }

    @ParameterizedTest
    @CsvSource({"canvas.csv, classroom.csv", "week2.csv, classroom.csv", "week2.csv, classroom2.csv"})
    void aStudentWhoLeavesOneListKeepsItsAccount(String canvas, String classroom) throws Exception {
        course.write("canvas.csv", CANVAS + "Bo Birch,502,s2,B\n");
        course.write("classroom.csv", CLASSROOM);
        update("canvas.csv", "classroom.csv");
        course.write(canvas, CANVAS);
        course.write(classroom, CLASSROOM);
        Ledger ledger = update(canvas, classroom);
        assertEquals("s2 (Bo Birch)", course.person("canvas:502").student().label());
        assertEquals(List.of("B"), ledger.sections(course.person("s2")));
        assertEquals(2, ledger.students().size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"canvas.csv", "week2.csv"})
    void aCorrectedNumberLeavesNothingBehind(String file) throws Exception {
        course.write("canvas.csv", CANVAS + "Bo Birch,999,s2,B\n");
        course.write("classroom.csv", CLASSROOM);
        update("canvas.csv", "classroom.csv");
        course.write(file, CANVAS + "Bo Birch,502,s2,B\n");
        assertEquals(List.of(), update(file, "classroom.csv").classList().find("canvas:999", ""));
        assertEquals("s2", course.person("canvas:502").id());
    }

    @Test
    void aStudentWhoMovesToAnotherSectionsFileHasOnlyThatSection() throws Exception {
        course.write("a.csv", "student,section,github\ns1,A,gh-ada\ns2,A,gh-bo\n");
        course.write("b.csv", "student,section\ns3,B\n");
        update("a.csv", "b.csv");
        course.write("a.csv", "student,section,github\ns1,A,gh-ada\n");
        course.write("b.csv", "student,section\ns3,B\ns2,B\n");
        Ledger ledger = update("a.csv", "b.csv");
        assertEquals(List.of("B"), ledger.sections(course.person("s2")));
        assertFalse(ledger.hasLeftList(course.person("s2")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Email,prof@example.edu,\nstudent,name,email",
                "Instructor,Kim,Email,prof@example.edu\nstudent,name,email",
                "ID,CS101\nTerm,Fall\nstudent,name,email",
                "Email\nstudent,name,email"
            })
    void aTitleWithAColumnsNameIsNotTheHeader(String top) throws Exception {
        course.write("class.csv", top + "\ns1,Ada Ash,ada@example.edu\ns2,Bo Birch,bo@example.edu\n");
        assertEquals(
                List.of("s1 (Ada Ash)", "s2 (Bo Birch)"),
                update("class.csv").students().stream().map(one -> one.label()).toList());
    }

    @Test
    void aRowThatSaysStudentIsNotTheHeader() throws Exception {
        course.write("class.csv", "id,type\ns1,Student\ns2,Student\n");
        assertEquals(2, update("class.csv").students().size());
    }
}
