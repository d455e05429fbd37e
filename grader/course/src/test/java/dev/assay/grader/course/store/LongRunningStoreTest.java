package dev.assay.grader.course.store;

import static dev.assay.grader.course.FakeCourse.LAB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.contains;

import dev.assay.grader.course.FakeCourse;
import dev.assay.grader.course.Uploads;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.ServerUpload;
import dev.assay.grader.course.model.Snapshot;
import dev.assay.grader.course.model.Submission;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import org.mockito.Mockito;

/** A store that stays open, as the server's does, while another process writes to its database. */
@ParameterizedClass
@MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
class LongRunningStoreTest {
    private final String where;
    private FakeCourse course;
    private StoreDatabase otherDatabase;
    private ClassStore other;

    LongRunningStoreTest(String where) {
        this.where = where;
    }

    @BeforeEach
    void open(@TempDir Path folder) throws Exception {
        course = FakeCourse.in(folder, where);
        otherDatabase = Mockito.spy(StoreDatabase.open(course.place));
        other = new ClassStore(otherDatabase);
    }

    @AfterEach
    void close() {
        other.close();
        course.close();
    }

    private List<Integer> points() {
        return course.book.ledger().attempts(LAB).stream().map(Attempt::points).toList();
    }

    @Test
    void aLedgerIsReplacedWhenAnotherProcessChangesItsData() {
        Ledger empty = course.book.ledger();
        other.uploads().beat(Uploads.NOON);
        assertSame(empty, course.book.ledger());

        ServerUpload upload = Uploads.attempt(other, "a", "ada", 70);
        assertEquals(List.of(70_00), points());
        Uploads.score(other, upload, 80); // A regrade adds no run and no action.
        assertEquals(List.of(80_00), points());

        other.renaming().move(LAB, "renamed");
        assertEquals(List.of(), points());
        assertEquals(
                List.of("renamed"),
                course.book.ledger().runs("renamed").stream().map(Run::labId).toList());
        assertNotSame(empty, course.book.ledger());
    }

    @Test
    void aSnapshotReadsOnlyNewRunsAndScoresInAFixedNumberOfQueries() {
        Submission.Key first = Uploads.submission(Uploads.attempt(course.store, "first", "ada", 70))
                .key();
        Snapshot before = other.snapshot();
        Uploads.attempt(course.store, "second", "ada", 70);
        long afterOneRun = queriesOfSnapshot();
        for (int i = 0; i < 10; i++) {
            Uploads.attempt(course.store, "later" + i, "bo", i);
        }

        assertEquals(afterOneRun, queriesOfSnapshot());
        Snapshot after = other.snapshot();
        assertSame(before.facts().get(1L), after.facts().get(1L));
        assertSame(
                before.labs().get(LAB).grades().get(first),
                after.labs().get(LAB).grades().get(first));
        assertEquals(course.store.snapshot().at(after.loadedAt()), after);
    }

    private long queriesOfSnapshot() {
        Mockito.clearInvocations(otherDatabase);
        other.snapshot();
        return Mockito.mockingDetails(otherDatabase).getInvocations().stream()
                .filter(call -> call.getMethod().getName().equals("query"))
                .count();
    }

    @Test
    void aSnapshotDoesNotLoseAnUploadThatIsFiledWhileItIsRead() {
        ServerUpload upload = Uploads.add(course.store, "a", "ada");
        Mockito.doAnswer(afterTheRunsWereRead -> {
                    Uploads.file(course.store, List.of(upload));
                    return afterTheRunsWereRead.callRealMethod();
                })
                .when(otherDatabase)
                .query(contains("from upload"), any(), any(Object[].class));

        Snapshot snapshot = other.snapshot();

        assertEquals(List.of(), course.store.uploads().unfiled());
        assertEquals(List.of(), snapshot.runs());
        assertEquals(List.of(upload), snapshot.uploads().unfiled());
        assertEquals(1, other.snapshot().runs().size());
    }

    @Test
    void aCheckpointProtectsTheHistoryBeforeTheStoreCloses() {
        AtomicInteger recordedPositions = new AtomicInteger();
        course.store.afterLastWrite(recordedPositions::incrementAndGet);
        course.store.checkpoint();
        assertEquals(0, recordedPositions.get());
        course.decide(new Decision.Drop("ada"));

        course.store.checkpoint();

        assertEquals(1, recordedPositions.get());
        otherDatabase.update("update action set reason = 'Damaged.'");
        StoreException damage = assertThrows(StoreException.class, () -> StoreCheck.inspect(course.place));
        assertTrue(damage.getMessage().contains("does not match its checksum"), damage::getMessage);
    }

    @Test
    void anAuthorIsNamedOnlyForTheirOwnWork() {
        Author.runAs("marker", () -> course.decide(new Decision.Drop("ada")));
        course.decide(new Decision.Drop("bo"));

        assertEquals(
                Map.of(1L, "marker", 2L, System.getProperty("user.name")),
                other.history().authors(History.Log.ACTION));
    }
}
