package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.FakeCourse;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.store.StoreCheck;
import dev.assay.grader.course.store.StoreException;
import dev.assay.grader.course.store.StoreLock;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.workflow.ClassUpdate.Outcome;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A course stops when its grade database is missing, emptied, replaced, damaged or locked. */
@Tag("slow")
class LostDatabaseTest {
    private static final String PLACES = "dev.assay.grader.course.store.ClassStoreTest#places";

    @TempDir
    Path folder;

    private CourseFixture graded(String place) throws Exception {
        CourseFixture course;
        try (FakeCourse empty = FakeCourse.in(folder, place)) {
            course = ThreeStudents.course(folder, empty.place);
        }
        course.update();
        ThreeStudents.correctAda(course);
        return course;
    }

    private static void assertStops(CourseFixture course, String finding) {
        String message = assertThrows(StoreException.class, course::update).getMessage();
        assertTrue(message.contains(finding) && message.contains("--start-over"), message);
    }

    private static void assertAdaGets(int points, CourseFixture course) throws Exception {
        assertEquals(Outcome.UP_TO_DATE, course.update());
        assertTrue(course.exportedCsv().contains("ada,ada,,kv," + points + ","), course.exportedCsv());
    }

    @ParameterizedTest
    @MethodSource(PLACES)
    void anEmptiedDatabaseStopsTheCourseUntilItStartsOver(String place) throws Exception {
        CourseFixture course = graded(place);
        if (place.equals("file")) {
            Files.writeString(Path.of(course.place), "");
        } else {
            course.execute(
                    "drop schema %1$s cascade; create schema %1$s".formatted(course.place.replaceFirst(".*=", "")));
        }
        assertStops(course, "missing or empty");
        ClassStore.open(course.place).close(); // as a worker does
        assertStops(course, "missing or empty");
        assertThrows(StoreException.class, () -> StoreCheck.inspectAll(course.place));

        new CourseDatabase(course.file(), course.place, course.say).forget();
        assertAdaGets(50, course);
    }

    @Test
    void onlyABackupReplacesAMissingDatabase() throws Exception {
        CourseFixture course = graded("file");
        Path file = Path.of(course.place);
        Path backup = Files.move(file, folder.resolve("backup.db"));
        assertStops(course, "missing or empty");

        CourseFixture trial =
                ThreeStudents.course(folder, folder.resolve("trial.db").toString());
        assertAdaGets(50, trial);
        Files.copy(Path.of(trial.place), file);
        assertStops(course, "not the one");

        // Earlier releases did not write this file.
        Files.delete(folder.resolve(".assay-databases"));
        Files.delete(file);
        assertStops(course, "missing or empty");
        Files.copy(backup, file);
        assertAdaGets(80, course);
    }

    @ParameterizedTest
    @MethodSource(PLACES)
    void erasingAStudentIsNoDamageButALostRowIs(String place) throws Exception {
        CourseFixture course = graded(place);
        try (Gradebook book = course.open()) {
            book.erase(book.ledger().classList().withId("bo").orElseThrow(), "On request.");
        }
        assertEquals(2, StoreCheck.inspectAll(course.place));
        course.execute("delete from action where kind = 'CORRECT'");
        assertStops(course, "damaged");
    }

    @Test
    void aChangedBitStopsTheUpdateAndFailsTheCheck() throws Exception {
        CourseFixture course = graded("file");
        Path file = Path.of(course.place);
        String intact = Files.readString(file, StandardCharsets.ISO_8859_1);
        for (String damaged : List.of(
                intact.replace("\"score\": 5000", "\"score\": 1000"),
                intact.replace("8000:", "9000:"),
                intact.replace("Report", "report"),
                intact.replace("SQLite format", "sQLite format"),
                intact.substring(0, intact.length() / 2) + "\0".repeat(intact.length() / 2))) {
            Files.writeString(file, damaged, StandardCharsets.ISO_8859_1);
            assertThrows(StoreException.class, () -> StoreCheck.inspectAll(course.place));
            assertStops(course, "damaged");
        }
        Files.writeString(file, intact.replace("kv/Solution", "kv/solution"), StandardCharsets.ISO_8859_1);
        assertThrows(StoreException.class, () -> StoreCheck.inspectAll(course.place));
    }

    @ParameterizedTest
    @MethodSource(PLACES)
    void anUpdateWaitsForTheLock(String place) throws Exception {
        CourseFixture course = graded(place);
        ThreeStudents.submit(course, 20);
        String before = course.exportedCsv();
        try (StoreLock _ = StoreLock.take(course.place)) {
            course.say = _ -> Thread.currentThread().interrupt();
            assertThrows(InterruptedException.class, course::update);
        }
        assertEquals(before, course.exportedCsv());
    }

    @ParameterizedTest
    @CsvSource({"true, false", "true, true", "false, false", "false, true"})
    void aCopyMustContinueTheRecordedHistory(boolean hasDiverged, boolean erases) throws Exception {
        CourseFixture course = graded("file");
        Path copy = Files.copy(Path.of(course.place), folder.resolve("tutor.db"));
        CourseFixture tutor = ThreeStudents.course(folder.resolve("tutor"), copy.toString());
        if (hasDiverged) {
            ThreeStudents.correctAda(course);
        }
        course.update();
        ThreeStudents.correctAda(tutor);
        if (erases) {
            try (Gradebook book = tutor.open()) {
                book.erase(book.ledger().classList().withId("ada").orElseThrow(), "On request.");
            }
        }
        Files.copy(copy, Path.of(course.place), StandardCopyOption.REPLACE_EXISTING);

        if (hasDiverged) {
            assertStops(course, "changed separately");
            new CourseDatabase(course.file(), course.place, course.say).acceptRestored();
        }
        assertEquals(Outcome.UP_TO_DATE, course.update());
    }

    @Test
    void anOlderCopyStopsTheCourseUntilItIsDeclaredRestored() throws Exception {
        CourseFixture course = graded("file");
        Path backup = Files.copy(Path.of(course.place), folder.resolve("backup.db"));
        ThreeStudents.submit(course, 20);
        course.update();
        assertStops(ThreeStudents.course(folder, backup.toString()), "older copy");
        Files.copy(backup, Path.of(course.place), StandardCopyOption.REPLACE_EXISTING);
        assertStops(course, "older copy");

        new CourseDatabase(course.file(), course.place, course.say).acceptRestored();
        assertAdaGets(80, course);
    }

    @Test
    @EnabledIfEnvironmentVariable(named = "ASSAY_TEST_POSTGRES", matches = ".+")
    void anUpdateReportsThatItHasLostTheLock() throws Exception {
        CourseFixture course = graded(System.getenv("ASSAY_TEST_POSTGRES"));
        ThreeStudents.submit(course, 20);
        List<String> said = new ArrayList<>();
        course.say = line -> {
            said.add(line);
            assertDoesNotThrow(() -> course.execute("select pg_terminate_backend(pid, 60000) from pg_locks"
                    + " where locktype = 'advisory' and objid = 'assay_store'::regclass::oid"));
        };
        course.update();
        assertTrue(said.getLast().contains("lost its lock"), said::toString);
    }
}
