package dev.assay.grader.course.store;

import static dev.assay.grader.course.FakeCourse.LAB;
import static dev.assay.grader.course.Uploads.NOON;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.FakeCourse;
import dev.assay.grader.course.Uploads;
import dev.assay.grader.course.model.Outage;
import dev.assay.grader.course.model.ServerUpload;
import dev.assay.grader.course.model.Snapshot;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.input.io.Sha256;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
class UploadRowsTest {
    private final String where;
    private FakeCourse course;
    private ClassStore store;
    private UploadRows uploads;

    UploadRowsTest(String where) {
        this.where = where;
    }

    @BeforeEach
    void open(@TempDir Path folder) throws Exception {
        course = FakeCourse.in(folder, where);
        store = course.store;
        uploads = store.uploads();
    }

    @AfterEach
    void close() {
        course.close();
    }

    private static List<String> ids(List<ServerUpload> rows) {
        return rows.stream().map(ServerUpload::id).toList();
    }

    private static ServerUpload byStaff(String id, String account, String reason, boolean isTrial) {
        return new ServerUpload(
                id,
                LAB,
                account,
                NOON.plusNanos(999),
                Sha256.hex(Uploads.archive(id)),
                "",
                "design",
                List.of("kv/\"Odd\",\n\0.java"),
                Optional.empty(),
                Optional.of(new ServerUpload.ByStaff("prof", reason, Instant.now())),
                isTrial,
                false,
                Optional.empty());
    }

    @Test
    void anUploadComesBackWholeAndInOrder() {
        ServerUpload trial = byStaff("z", "prof", "Trying.", true);
        assertEquals(trial, uploads.add(trial, Uploads.archive("z")));
        Uploads.add(store, "y", "ada");
        Uploads.add(store, "x", "bo");
        Uploads.add(store, "w", "raft", "ada", "w");

        assertArrayEquals(Uploads.archive("z"), uploads.archive("z"));
        assertEquals(List.of("y", "x"), ids(uploads.of(LAB, Set.of("ada", "bo"))));
        assertEquals(List.of(), uploads.of(LAB, Set.of()));
        assertEquals(List.of("z", "y", "x", "w"), ids(uploads.unfiled()));
        assertEquals(List.of("y", "x", "w"), ids(store.snapshot().uploads().unfiled()));
        assertEquals(2, uploads.countSince("ada", NOON));
        assertEquals(0, uploads.countSince("ada", NOON.plusMillis(1)));
        assertEquals(Optional.empty(), uploads.find("y\0"));
        assertThrows(IllegalArgumentException.class, () -> uploads.add(trial, Uploads.archive("other")));
    }

    @Test
    void anIdempotencyKeyOfAnyLengthBelongsToOneAccountAndLab() {
        String key = "\0é".repeat(5_000);
        ServerUpload first = Uploads.add(store, "a", LAB, "ada", key);

        assertEquals(first, Uploads.add(store, "b", LAB, "ada", key));
        assertEquals(Optional.of(first), uploads.withKey(LAB, "ada", key));
        Uploads.add(store, "c", LAB, "bo", key);
        Uploads.add(store, "d", "raft", "ada", key);

        assertEquals(List.of("a", "c", "d"), ids(uploads.unfiled()));
        assertArrayEquals(Uploads.archive("a"), uploads.archive("a"));
    }

    @Test
    void concurrentRequestsStoreOnceAndConcurrentFilersFileOnce() throws Exception {
        try (ClassStore other = ClassStore.open(course.place);
                ExecutorService threads = Executors.newFixedThreadPool(4)) {
            for (int round = 0; round < 5; round++) {
                String key = "key" + round;
                List<Callable<Boolean>> racers = IntStream.range(0, 4)
                        .<Callable<Boolean>>mapToObj(i -> () -> {
                            ClassStore own = i % 2 == 0 ? store : other;
                            return Uploads.file(own, List.of(Uploads.add(own, key + i, LAB, "ada", key)));
                        })
                        .toList();
                List<Future<Boolean>> results = threads.invokeAll(racers);
                assertEquals(1, results.stream().filter(Future::resultNow).count());
            }
        }
        assertEquals(5, uploads.of(LAB).size());
        assertEquals(5, store.snapshot().labs().get(LAB).deliveries().size());
    }

    @Test
    void aFilingThatOverlapsAnEarlierOneStoresNothing() {
        ServerUpload first = Uploads.add(store, "a", "ada");
        ServerUpload second = Uploads.add(store, "b", "bo");
        assertTrue(Uploads.file(store, List.of(first)));

        assertFalse(Uploads.file(store, List.of(first, second)));

        assertEquals(List.of(second), uploads.unfiled());
        assertEquals(1, store.readings().runs().size());
        assertEquals(
                Optional.of(first.sourceDigest()),
                uploads.find("a").orElseThrow().submission());
    }

    @Test
    void onlyALongGapBetweenBeatsIsAnOutage() {
        Instant second = NOON.plus(UploadRows.MAX_GAP);
        Instant third = second.plus(UploadRows.MAX_GAP).plusMillis(1);
        assertFalse(uploads.isServed(NOON));
        long changes = store.changes();
        uploads.beat(NOON);
        uploads.beat(second);
        uploads.beat(NOON); // The clock was set back.
        assertEquals(changes, store.changes(), "a beat makes no process reload its ledger");
        assertTrue(uploads.isServed(third.minusMillis(1)));
        assertFalse(uploads.isServed(third));

        uploads.stop();
        assertFalse(uploads.isServed(second));
        uploads.beat(third);

        assertTrue(uploads.isServed(third));
        assertEquals(
                new Snapshot.Uploads(List.of(), List.of(new Outage(second, third)), Optional.of(third)),
                store.snapshot().uploads());
    }

    @Test
    void aCopyHasTheUploadsButNoServer() throws Exception {
        ServerUpload upload = Uploads.add(store, "a", "ada");
        uploads.beat(NOON);
        try (Gradebook copy = Gradebook.copyOf(course.place)) {
            assertEquals(List.of(upload), copy.store().uploads().unfiled());
            assertArrayEquals(Uploads.archive("a"), copy.store().uploads().archive("a"));
            assertFalse(copy.store().uploads().isServed(NOON));
        }
    }

    @Test
    void aDamagedArchiveIsReported() {
        Uploads.attempt(store, "a", "ada", 70);
        assertEquals(1, StoreCheck.inspectAll(course.place));
        try (StoreDatabase database = StoreDatabase.open(course.place)) {
            database.update("update upload_archive set archive = ?", Uploads.archive("other"));
        }
        StoreException damage = assertThrows(StoreException.class, () -> StoreCheck.inspectAll(course.place));
        assertTrue(damage.getMessage().contains("upload a is missing or does not match"), damage::getMessage);
    }

    @Test
    void renamingKeepsEveryUploadEvenIfTheirKeysCollide() {
        ServerUpload old = Uploads.add(store, "a", "former", "ada", "key");
        Uploads.add(store, "b", LAB, "ada", "key");
        assertTrue(store.renaming().isRecorded("former"));

        store.renaming().move("former", LAB);

        assertEquals(List.of("a", "b"), ids(uploads.of(LAB)));
        assertFalse(Uploads.file(store, List.of(old)), "it was read under the former name");
    }

    @Test
    void anErasureDeletesAStudentsUploadsAndLeavesATeamsToTheTeammate() throws Exception {
        course.importList("class.csv", "id,name\nada,Ada Quill\nbo,Bo Lind\n");
        course.importGroups(course.write("teams.csv", "id,group\nada,red\nbo,red\n"), LAB);
        Uploads.attempt(store, "scored", "ada", 70);
        Uploads.file(store, List.of(Uploads.add(store, "unscored", "ada")));
        Uploads.add(store, "unfiled", "ada");
        Uploads.add(store, "alone", "raft", "ada", "key");
        uploads.add(byStaff("mailed", "bo", "Ada Quill mailed it.", false), Uploads.archive("mailed"));

        List<String> remains = course.book.erase(course.person("ada"), "Asked.");

        assertEquals(0, uploads.countSince("ada", Instant.EPOCH));
        assertThrows(StoreException.class, () -> uploads.archive("alone"));
        assertEquals(List.of("scored", "unscored", "unfiled", "mailed"), ids(uploads.of(LAB, Set.of("bo"))));
        assertEquals(List.of("unscored", "unfiled", "mailed"), ids(uploads.unfiled()));
        assertEquals(1, course.book.ledger().counted(LAB, "bo").size());
        String reason =
                uploads.find("mailed").orElseThrow().byStaff().orElseThrow().reason();
        assertFalse(reason.contains("Quill"), reason);
        assertTrue(remains.toString().contains("the team's uploads to the server for kv"), remains::toString);
        try (StoreDatabase database = StoreDatabase.open(course.place)) {
            assertEquals(
                    4,
                    database.query("select id from upload_archive", _ -> true).size());
        }
    }
}
