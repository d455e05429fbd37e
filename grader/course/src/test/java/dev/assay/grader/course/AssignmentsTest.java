package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Named assignments and the deadlines of sections. Everyone submits full work two days after the class's deadline. */
class AssignmentsTest {
    private static final String SECTIONS =
            "'lab': 'kv', 'sectionDue': {'mon': '2020-10-08 12:00', 'Tue': '2020-10-10 12:00'}";
    private FakeCourse course;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        course = new FakeCourse(folder);
        course.project("full", 100);
        course.write("class.csv", "student,Section\nada,Mon\nbo,Tue\ncy,Tue 2\n");
        course.write(
                "roster.csv", "student,path,submitted_at\nada,%s\nbo,%<s\ncy,%<s\n".formatted("full,2020-10-11 11:00"));
        update("'lab': 'kv'", "");
    }

    @AfterEach
    void close() {
        course.close();
    }

    private void update(String fields, String students) throws Exception {
        course.write("course.json", """
                {'schema': 'assay/course/v1', 'timeZone': 'UTC', 'classList': 'class.csv', 'late': {'percentPerDay': 10},
                 'labs': {'a': {'due': '2020-10-09 12:00', 'submissions': 'roster.csv', %s}}, 'students': {%s}}
                """.formatted(fields, students).replace('\'', '"'));
        course.update();
        course.acceptFalls();
    }

    private void expect(String grades, String... withheld) {
        assertEquals(grades, course.grades("a"));
        assertEquals(
                List.of(withheld),
                course.term().marks().stream()
                        .filter(course.term()::isWithheld)
                        .map(mark -> mark.student().id())
                        .toList());
    }

    @Test
    void extensionsStartFromTheSectionsDeadline() throws Exception {
        update(SECTIONS, "");
        expect("{ada=70, bo=90, cy=80}");
        update(SECTIONS, "'bo': {'extraDays': {'a': 1}}, 'ada': {'due': {'a': '2020-10-09 11:30'}}");
        expect("{ada=80, bo=100, cy=80}");
        update("'lab': 'kv'", "");
        expect("{ada=80, bo=80, cy=80}");
    }

    @Test
    void changedAndUnclearSectionsAreWithheld() throws Exception {
        update(SECTIONS, "");
        course.write("class.csv", "student,Section\nada,Tue\nbo,Mon\nbo,Tue\ncy,\n");
        course.update();
        expect("{ada=90, bo=90, cy=80}", "ada", "bo", "cy");
    }

    @Test
    void anExtensionUnderTheLabsIdIsNotSilentlyLost() throws Exception {
        update("'lab': 'kv'", "'bo': {'extraDays': {'kv': 2}}");
        expect("{ada=80, bo=80, cy=80}", "bo");
    }

    @Test
    void anAssignmentWithSubmissionsKeepsItsLab() {
        String message = assertThrows(UnusableDataException.class, () -> update("'lab': 'chat'", ""))
                .getMessage();
        assertTrue(message.contains("restore \"lab\": \"kv\""), message);
        assertEquals("kv", course.book.ledger().course().orElseThrow().labOf("a"));
    }
}
