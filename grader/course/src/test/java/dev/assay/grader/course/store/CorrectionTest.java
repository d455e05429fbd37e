package dev.assay.grader.course.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.course.FakeCourse;
import dev.assay.grader.course.Fixtures;
import dev.assay.grader.course.ReleasedStore;
import dev.assay.grader.course.convert.Conversion;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Correction;
import dev.assay.grader.course.model.GradeKey;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.input.io.Sha256;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Begins with a store that an older Assay has written, so every test is one of the migration, too. */
@DisplayName("Corrections")
class CorrectionTest {
    private static final String RAFT = "raft-election";

    @TempDir
    private Path folder;

    static List<String> places() {
        return ClassStoreTest.places();
    }

    private String released(String place) throws Exception {
        return place.equals("file") ? ReleasedStore.file(folder) : ReleasedStore.onServer(place, folder);
    }

    private static List<Attempt> attempts(ClassStore store, String studentId) {
        return Fixtures.ledger(store).attempts(RAFT).stream()
                .filter(one -> one.student().id().equals(studentId))
                .toList();
    }

    private static void correct(ClassStore store, Attempt attempt, String test, Integer points, String reason) {
        new Gradebook(store).correct(RAFT, attempt, Optional.ofNullable(test), Optional.ofNullable(points), Optional.empty(), reason);
    }

    /** Every row of every table that the older Assay knew, but for the version. */
    private static Map<String, List<String>> rows(String place) throws Exception {
        Map<String, List<String>> all = new TreeMap<>();
        try (Connection connection = DriverManager.getConnection(
                        place.startsWith("postgresql:") ? "jdbc:" + place : "jdbc:sqlite:" + place);
                Statement statement = connection.createStatement()) {
            for (String table : List.of(
                    "submission", "grade", "failure", "student", "handin", "latest", "similarity", "scheduled_tasks")) {
                List<String> found = new ArrayList<>();
                try (ResultSet rows = statement.executeQuery("select * from " + table + " order by 1, 2")) {
                    while (rows.next()) {
                        StringBuilder row = new StringBuilder();
                        for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                            Object cell = rows.getObject(i);
                            row.append(cell instanceof byte[] bytes ? Sha256.hex(bytes) : cell).append('|');
                        }
                        found.add(row.toString());
                    }
                }
                all.put(table, found);
            }
        }
        return all;
    }

    @ParameterizedTest
    @MethodSource("places")
    @DisplayName("find a place in a store of an older Assay, which stays whole")
    void migration(String place) throws Exception {
        String released = released(place);
        Map<String, List<String>> before = rows(released);
        assertEquals(5, before.get("handin").size());
        assertEquals(1, before.get("scheduled_tasks").size());
        try (ClassStore store = Conversion.open(released, true, _ -> {})) {
            assertEquals(
                    List.of("consistent-hashing", RAFT), Fixtures.ledger(store).labs());
            assertEquals(
                    List.of("anna", "ben", "carl", "dora"),
                    Fixtures.ledger(store).students().stream().map(Student::id).toList());
            assertEquals(
                    List.of(600, 10_000), attempts(store, "anna").stream().map(Attempt::points).toList());
            assertFalse(attempts(store, "anna").getFirst().grade().chains().isEmpty());
            assertFalse(attempts(store, "ben").getFirst().hasPoints());
            assertEquals(List.of(), Fixtures.ledger(store).corrections(RAFT, "anna"));
            assertTrue(store.submission(attempts(store, "ben").getFirst().digest()).isPresent());
        }
        Conversion.open(released, true, _ -> {}).close();
        assertEquals(before, rows(released));
    }

    @ParameterizedTest
    @MethodSource("places")
    @DisplayName("count until another one, and leave the computed grade as it is")
    void latest(String place) throws Exception {
        try (ClassStore store = Conversion.open(released(place), true, _ -> {})) {
            Attempt computed = attempts(store, "anna").getFirst();
            StoredScore.Test failed =
                    computed.score().tests().stream().filter(test -> test.max() > test.score()).findFirst().orElseThrow();
            correct(store, computed, failed.id(), failed.max(), "The test was wrong.");
            Attempt one = attempts(store, "anna").getFirst();
            assertEquals(600 + failed.max(), one.points());
            assertEquals(computed.score(), one.score());
            assertEquals(List.of(), attempts(store, "anna").getLast().corrections(), "another submission");

            correct(store, computed, null, 5_000, "Half of it is right.");
            assertEquals(5_000, attempts(store, "anna").getFirst().points());
            assertEquals(
                    "Corrected from 6 to 50 points: Half of it is right.",
                    attempts(store, "anna").getFirst().corrections().getLast().sentence(computed.score()));

            correct(store, computed, null, null, "It is not.");
            correct(store, computed, failed.id(), null, "Nor was the test.");
            assertEquals(computed, attempts(store, "anna").getFirst());
            List<Correction> all = Fixtures.ledger(store).corrections(RAFT, "anna");
            assertEquals(
                    List.of("The test was wrong.", "Half of it is right.", "It is not.", "Nor was the test."),
                    all.stream().map(Correction::reason).toList());
        }
    }

    @ParameterizedTest
    @MethodSource("places")
    @DisplayName("outlive a new grade of the same submission, also of one that nobody could read")
    void regraded(String place) throws Exception {
        try (ClassStore store = Conversion.open(released(place), true, _ -> {})) {
            for (String student : List.of("anna", "carl")) {
                Attempt attempt = attempts(store, student).getLast();
                correct(store, attempt, null, 7_000, "We have talked about it.");
                byte[] json = new String(
                                store.scoreJson(attempt.grade()), StandardCharsets.UTF_8)
                        .replace("\"version\": \"0.1.0", "\"version\": \"0.2.0").getBytes(StandardCharsets.UTF_8);
                String submission = student.equals("anna")
                        ? attempt.digest()
                        : Submission.UNREAD + Sha256.hex(json);
                assertEquals(student.equals("anna"), submission.equals(attempt.digest()), "called otherwise");
                GradeKey key = new GradeKey(submission, new GradeInputs("lab", "new", "25", Optional.empty(), Optional.empty()));
                store.keep(key, json, attempt.grade().cost(), Map.of());
                FakeCourse.deliver(
                        store,
                        RAFT,
                        Fixtures.submission(attempt.student(), submission, attempt.submittedAt()),
                        key,
                        json);
                Attempt again = attempts(store, student).getLast();
                assertEquals(submission, again.digest());
                assertEquals(7_000, again.points(), student);
                assertTrue(again.hasPoints());
            }
            assertEquals(3, attempts(store, "anna").size() + attempts(store, "carl").size());
        }
    }

    @ParameterizedTest
    @MethodSource("places")
    @DisplayName("are overlooked by no older Assay: it does not open a newer store")
    void newer(String place) throws Exception {
        String released = released(place);
        Conversion.open(released, true, _ -> {}).close();
        try (Connection connection = DriverManager.getConnection(
                        place.equals("file") ? "jdbc:sqlite:" + released : "jdbc:" + released);
                Statement statement = connection.createStatement()) {
            try (ResultSet version = statement.executeQuery("select version from assay_store")) {
                assertTrue(version.next());
                assertEquals(StoreDatabase.VERSION, version.getInt(1));
            }
            statement.execute("update assay_store set version = version + 1");
        }
        String message = assertThrows(StoreException.class, () -> Conversion.open(released, true, _ -> {})).getMessage();
        assertTrue(message.contains("newer version of Assay (schema version " + (StoreDatabase.VERSION + 1)), message);
    }
}
