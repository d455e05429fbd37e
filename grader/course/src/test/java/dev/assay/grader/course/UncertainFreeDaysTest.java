package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A later lab is withheld while it is unknown how many free late days an earlier one has spent. */
class UncertainFreeDaysTest {
    @Test
    void aLabWithoutGradesHasNotSpentThemYet(@TempDir Path folder) throws Exception {
        String first = "'one': {'lab': 'kv', 'due': '2020-10-01 12:00', 'submissions': 'one.csv'},";
        String file = """
                {'schema': 'assay/course/v1', 'timeZone': 'UTC', 'late': {'percentPerDay': 10, 'freeDays': 1},
                 'labs': {%s 'two': {'lab': 'kv', 'due': '2020-10-09 12:00', 'submissions': 'two.csv'}}}""";
        try (FakeCourse course = new FakeCourse(folder)) {
            course.project("first", 100);
            course.project("second", 90);
            course.write("one.csv", "student,path,submitted_at\nada,first,2020-10-02 10:00\n");
            course.write("two.csv", "student,path,submitted_at\nada,second,2020-10-10 10:00\n");
            course.write("course.json", file.formatted(first).replace('\'', '"'));
            course.update();
            assertEquals(
                    Optional.of(81_00),
                    course.term().releasedMarks("two").getFirst().points());

            Files.delete(folder.resolve("one.csv"));
            course.write(
                    "course.json",
                    file.formatted(first.replace("'one'", "'uno'")).replace('\'', '"'));
            course.update();

            assertEquals(
                    Optional.empty(),
                    course.term().releasedMarks("two").getFirst().points(),
                    course::warnings);
        }
    }

    @Test
    void workWithoutATimeMayHaveSpentAllFreeDays(@TempDir Path folder) throws Exception {
        try (FakeCourse course = new FakeCourse(folder)) {
            course.project("first", 100);
            course.project("second", 90);
            course.write("one.csv", "student,path\nada,first\n");
            course.write("two.csv", "student,path,submitted_at\nada,second,2020-10-11 10:00\n");
            course.write("course.json", """
                    {'schema': 'assay/course/v1', 'timeZone': 'UTC', 'late': {'percentPerDay': 10, 'freeDays': 3},
                     'labs': {'one': {'lab': 'kv', 'due': '2020-10-01 12:00', 'submissions': 'one.csv'},
                              'two': {'lab': 'kv', 'due': '2020-10-09 12:00', 'submissions': 'two.csv'}}}""".replace('\'', '"'));
            course.update();

            assertTrue(course.warnings().contains("two: 90 now, as low as 72"), course::warnings);
            assertEquals(
                    Optional.empty(),
                    course.term().releasedMarks("two").getFirst().points());
        }
    }
}
