package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.read.CourseJson;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.store.StoreCheck;
import dev.assay.grader.course.store.StoreCopy;
import dev.assay.grader.course.update.CourseFolder;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.write.MarkTable;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The databases of schemas 3 and 4 give their release's export on both engines. */
class MigrationTest {
    @ParameterizedTest
    @MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
    void exportsAreUnchanged(String place, @TempDir Path folder) throws Exception {
        for (String release : List.of("23966d66", "57025fe6")) {
            Path fixtures = Path.of("../system-tests/src/test/resources/released", release);
            Path own = Files.createDirectory(folder.resolve(release));
            try (ZipFile zip = new ZipFile(fixtures.resolve("class.zip").toFile())) {
                for (ZipEntry entry : zip.stream().toList()) {
                    Files.copy(zip.getInputStream(entry), own.resolve(entry.getName()));
                }
            }
            String file = own.resolve("class.db").toString();
            String original = place.equals("file") ? file : ReleasedStore.onServer(place, file, "release" + release);
            assertTrue(StoreCheck.inspectAll(original) > 0);
            StoreCopy.write(original, own.resolve("dry-run.db"));
            for (String database : List.of(original, own.resolve("dry-run.db").toString())) {
                try (ClassStore store = ClassStore.open(database)) {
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
}
