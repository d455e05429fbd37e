package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.convert.Backups;
import dev.assay.grader.course.convert.Conversion;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.read.CourseJson;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.store.StoreCheck;
import dev.assay.grader.course.store.StoreCopy;
import dev.assay.grader.course.store.StoreDatabase;
import dev.assay.grader.course.store.StoreException;
import dev.assay.grader.course.update.CourseFolder;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.write.MarkTable;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The conversion of the databases that releases have written, on both engines. */
class MigrationTest {
    private static final Path RELEASED = Path.of("../system-tests/src/test/resources/released");
    private static final String LAST_RELEASE = "6e93a49ee";

    @ParameterizedTest
    @MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
    void exportsAreUnchanged(String place, @TempDir Path folder) throws Exception {
        for (String release : List.of("23966d66", "57025fe6")) {
            Path fixtures = RELEASED.resolve(release);
            Path own = unpack(release, folder);
            String file = own.resolve("class.db").toString();
            String original = place.equals("file") ? file : ReleasedStore.onServer(place, file, "release" + release);
            assertTrue(StoreCheck.inspectAll(original) > 0);
            StoreCopy.write(original, own.resolve("dry-run.db"));
            for (String database : List.of(original, own.resolve("dry-run.db").toString())) {
                try (ClassStore store = Conversion.open(database, true, _ -> {})) {
                    if (Files.exists(own.resolve(CourseFile.NAME))) {
                        new CourseFolder(CourseJson.read(own.resolve(CourseFile.NAME)), new Gradebook(store), _ -> {})
                                .recordStatements(() -> {});
                    }
                    List<String> before = Files.readAllLines(fixtures.resolve("grades.csv"));
                    List<String> now = MarkTable.CSV
                            .of(
                                    Term.of(Fixtures.ledger(store), List.of()).marks(),
                                    new MarkTable.Terms(Instant.EPOCH, BigDecimal.TEN, Set.of()))
                            .lines()
                            .toList();
                    assertEquals(before.size(), now.size());
                    for (int i = 0; i < now.size(); i++) {
                        // The columns max_points and steps may follow.
                        assertTrue((now.get(i) + ",").startsWith(before.get(i) + ","), now.get(i));
                    }
                }
            }
        }
    }

    /** The file has what 0.12.0 calculated from each release's database: the release, lab, student, points and state. */
    @ParameterizedTest
    @MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
    @Tag("slow")
    void everyReleaseKeepsItsGradesAndWithholdsTheSameOnes(String place, @TempDir Path folder) throws Exception {
        List<String> expected;
        try (var lines = MigrationTest.class.getResourceAsStream("grades-of-0.12.csv")) {
            expected = new String(lines.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
        // A server takes long to create tables, so it gets only the releases that have all kinds of row.
        List<String> releases = place.equals("file")
                ? expected.stream()
                        .map(line -> line.replaceFirst(",.*", ""))
                        .distinct()
                        .toList()
                : List.of("e67db2b1", LAST_RELEASE);
        for (String release : releases) {
            Path own = unpack(release, folder);
            String file = own.resolve("class.db").toString();
            String database = place.equals("file") ? file : ReleasedStore.onServer(place, file, "all" + release);
            try (Gradebook book = new Gradebook(Conversion.open(database, true, _ -> {}))) {
                if (Files.exists(own.resolve(CourseFile.NAME))) {
                    new CourseFolder(CourseJson.read(own.resolve(CourseFile.NAME)), book, _ -> {})
                            .recordFirstCourseFile();
                }
                assertEquals(
                        expected.stream()
                                .filter(line -> line.startsWith(release))
                                .toList(),
                        grades(release, book));
            }
            assertTrue(StoreCheck.inspectAll(database) > 0);
        }
    }

    @Test
    void aFileIsCopiedFirstAndConvertedOnce(@TempDir Path folder) throws Exception {
        String file = unpack(LAST_RELEASE, folder).resolve("class.db").toString();
        Path earlier = Files.writeString(Path.of(file + "-backup-schema-12"), "An earlier backup.");
        int scores = StoreCheck.inspectAll(file);
        var position = StoreCheck.inspect(file);
        List<String> said = new ArrayList<>();

        Conversion.open(file, false, said::add).close();
        Conversion.open(file, false, said::add).close();

        String backup = file + "-backup-schema-12-2";
        assertEquals(List.of("converted the grade database from schema 12 to 13; its backup is " + backup), said);
        assertEquals(List.of(earlier, Path.of(backup)), Backups.of(file));
        assertEquals("An earlier backup.", Files.readString(earlier));
        assertEquals(12, version(backup));
        assertEquals(scores, StoreCheck.inspectAll(backup));
        assertEquals(position, StoreCheck.inspect(backup));
        assertEquals(position, StoreCheck.inspect(file));
    }

    @ParameterizedTest
    @MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
    void aRefusedOrFailedConversionChangesNothing(String place, @TempDir Path folder) throws Exception {
        String file = unpack(LAST_RELEASE, folder).resolve("class.db").toString();
        String database = place.equals("file") ? file : ReleasedStore.onServer(place, file, "failing");
        if (!place.equals("file")) {
            StoreException refusal =
                    assertThrows(StoreException.class, () -> Conversion.open(database, false, _ -> {}));
            assertTrue(refusal.getMessage().contains("--backed-up"), refusal::getMessage);
        }
        try (StoreDatabase old = StoreDatabase.open(database)) {
            // Scores are read only after all rows have been rewritten.
            old.updateAside("update grade set score_json = ?", new byte[] {1});
            String count = "select count(*) from released_grade where grade like '%isInherited%'";
            int releases = old.query(count, row -> row.getInt(1)).getFirst();
            assertTrue(releases > 0);

            assertThrows(StoreException.class, () -> Conversion.open(database, true, _ -> {}));

            assertEquals(12, old.version());
            assertEquals(List.of(releases), old.query(count, row -> row.getInt(1)));
            assertEquals(List.of(), Backups.of(database));
        }
    }

    @Test
    void aDamagedHistoryGetsNoNewChecksum(@TempDir Path folder) throws Exception {
        String file = unpack(LAST_RELEASE, folder).resolve("class.db").toString();
        try (StoreDatabase old = StoreDatabase.open(file)) {
            old.updateAside("update action set reason = 'Changed.'");
        }
        StoreException refusal = assertThrows(StoreException.class, () -> Conversion.open(file, false, _ -> {}));
        assertTrue(refusal.getMessage().contains("does not match its checksum"), refusal::getMessage);
    }

    private static int version(String place) {
        try (StoreDatabase database = StoreDatabase.open(place)) {
            return database.version();
        }
    }

    private static List<String> grades(String release, Gradebook book) {
        Term term = Term.of(book.ledger(), List.of());
        return term.marks().stream()
                .map(mark -> String.join(
                        ",",
                        release,
                        mark.labId(),
                        mark.student().id(),
                        mark.points().map(StoredScore::points).orElse(""),
                        term.isWithheld(mark) ? "withheld" : "released"))
                .toList();
    }

    /** Unpacks the files at the top of a release's course folder, and returns their new folder. */
    private static Path unpack(String release, Path folder) throws IOException {
        Path own = Files.createDirectory(folder.resolve(release));
        try (ZipFile zip =
                new ZipFile(RELEASED.resolve(release).resolve("class.zip").toFile())) {
            for (ZipEntry entry :
                    zip.stream().filter(one -> !one.getName().contains("/")).toList()) {
                Files.copy(zip.getInputStream(entry), own.resolve(entry.getName()));
            }
        }
        return own;
    }
}
