package dev.assay.grader.course.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.FakeCourse;
import dev.assay.grader.course.Fixtures;
import dev.assay.grader.course.convert.Conversion;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.update.Gradebook;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The tables and the lock for GitHub, on SQLite and PostgreSQL. */
class PushesTest {
    private static final Instant TIME = Instant.parse("2026-10-09T20:00:00Z");
    private static final long ID = 5_000_000_000L;

    @TempDir
    Path folder;

    @ParameterizedTest
    @MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
    void aDatabaseOfSchemaFiveTakesPushesAndErasesThem(String place) throws Exception {
        try (FakeCourse course = FakeCourse.in(folder, place)) {
            course.project("download/bo", 70);
            course.grade("download");
            try (Connection connection = course.store.source().getConnection();
                    Statement statement = connection.createStatement()) {
                statement.execute("drop table github_push");
                statement.execute("drop table github_repository");
                statement.execute("update assay_store set version = 5");
            }
            try (ClassStore store = Conversion.open(course.place, true, _ -> {})) {
                Pushes pushes = store.pushes();
                Push push = new Push(ID, "github:ada", "c0ffee", TIME, true, 0, "digest", "ada", "");
                Push.Repository read = new Push.Repository(
                        ID,
                        "github:ada",
                        "main",
                        "",
                        List.of(new Push.Branch("draft", "beef", "other", Optional.of(TIME), true, false)));
                pushes.add(
                        "kv",
                        List.of(new Push.Repository(ID, "github:ada", "", "failed", List.of())),
                        List.of(),
                        List.of());
                assertEquals(
                        "failed",
                        Fixtures.ledger(store).repositories("kv").getFirst().failure());
                pushes.add(
                        "kv",
                        List.of(read),
                        List.of(push),
                        List.of(new Submission("github:ada", "digest", Optional.of(TIME), "kv-ada@c0ffee", 0, 0)));
                assertEquals(List.of(read), pushes.repositories("kv"));
                assertEquals(List.of(push), pushes.all("kv"));

                assertEquals(1, Fixtures.ledger(store).ungraded("kv").size());
                pushes.recordPosted("kv", push, "70 of 100 points");
                assertEquals("70 of 100 points", pushes.all("kv").getFirst().posted());

                new Gradebook(store)
                        .erase(Fixtures.ledger(store).owner("github:ada").orElseThrow(), "Requested.");

                assertEquals(List.of(), pushes.all("kv"));
                assertEquals(List.of(), pushes.repositories("kv"));
                if (course.place.startsWith("jdbc:postgresql:")) {
                    try (Connection connection = store.source().getConnection();
                            Statement statement = connection.createStatement();
                            ResultSet bytes = statement.executeQuery(
                                    "select pg_relation_size('github_pusher') + pg_relation_size('github_branch')")) {
                        assertTrue(bytes.next());
                        assertEquals(0, bytes.getLong(1), "deleted rows remain on the disk");
                    }
                }
                assertEquals(
                        List.of(70_00),
                        Fixtures.ledger(store).attempts("kv").stream()
                                .map(Attempt::points)
                                .toList());
            }
        }
    }

    @ParameterizedTest
    @MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
    void theLockAdmitsOneRunAtATime(String place) throws Exception {
        try (FakeCourse course = FakeCourse.in(folder, place);
                StoreLock _ = StoreLock.tryTake(course.place).orElseThrow()) {
            assertTrue(StoreLock.tryTake(course.place).isEmpty());
        }
    }
}
