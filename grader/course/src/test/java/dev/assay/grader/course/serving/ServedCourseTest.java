package dev.assay.grader.course.serving;

import static dev.assay.grader.course.serving.ServedFixture.LAB;
import static dev.assay.grader.course.serving.ServedFixture.zip;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.grading.GradingQueue;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Outage;
import dev.assay.grader.course.read.CourseJson;
import dev.assay.grader.course.serving.UploadState.State;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.store.StoreException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class ServedCourseTest {
    private ServedFixture server;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        server = new ServedFixture(folder);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private State state(UploadState upload) {
        return server.course()
                .students()
                .upload(server.member("prof"), upload.id())
                .orElseThrow()
                .state();
    }

    private List<Instant> attemptTimes() {
        return server.course().view().ledger().attempts(LAB).stream()
                .map(one -> one.submittedAt().orElseThrow())
                .toList();
    }

    @Test
    void eachStudentHasOneJobAtATime() {
        List<UploadState> ofAda =
                Stream.of(10, 20, 30).map(one -> server.upload("ada", zip(one))).toList();
        UploadState ofBo = server.upload("bo", zip(40));
        server.course().step();
        server.course().step();
        assertEquals(2, server.jobs().size());

        server.jobs().forEach(server::work);
        server.advance(Duration.ofSeconds(1));
        server.course().step();

        assertEquals(State.GRADED, state(ofBo));
        assertEquals(
                List.of(State.GRADED, State.WAITING, State.WAITING),
                ofAda.stream().map(this::state).toList());
        assertEquals(1, server.jobs().size());
    }

    @Test
    void aJobThatWorkersGiveUpReturnsAfterAGrowingPause() throws Exception {
        UploadState upload = server.upload("ada", zip(10));
        server.course().step();
        for (int pauseSeconds : List.of(15, 30, 60)) {
            server.jobs().forEach(server::drop);
            server.course().step();
            assertEquals(State.DELAYED, state(upload));
            server.advance(Duration.ofSeconds(pauseSeconds - 1));
            server.course().step();
            assertEquals(Set.of(), server.jobs());
            server.advance(Duration.ofSeconds(1));
            server.course().step();
            assertEquals(1, server.jobs().size());
        }

        server.settle();
        assertEquals(State.GRADED, state(upload));
    }

    @Test
    void aRestartAtAnyStepLeavesOneAttemptWithItsTime() throws Exception {
        List<Runnable> steps = List.of(
                () -> server.course().step(),
                () -> server.jobs().forEach(server::work),
                () -> server.course().step());
        List<Instant> times = new ArrayList<>();
        for (int done = 0; done <= steps.size(); done++) {
            times.add(server.upload("ada", zip(done)).receivedAt());
            steps.subList(0, done).forEach(Runnable::run);
            server.advance(Duration.ofSeconds(10));
            server.restart();
            server.settle();
            assertEquals(times, attemptTimes());
        }
        assertEquals(List.of(), server.log);
    }

    @Test
    void itContinuesAfterTheDatabaseHasRefusedEveryWrite() {
        UploadState upload = server.upload("ada", zip(10));
        ClassStore store = server.course().gradebook().store();
        store.beforeWrite(() -> {
            throw new StoreException("the disk is full", null);
        });
        server.course().step();
        int messages = server.log.size();
        server.course().step();

        assertFalse(server.course().isReady());
        assertEquals(State.DELAYED, state(upload));
        assertEquals(messages, server.log.size(), "a lasting failure is reported once");

        store.beforeWrite(() -> {});
        server.advance(Duration.ofSeconds(10));
        server.settle();
        assertTrue(server.course().isReady());
        assertEquals(List.of(upload.receivedAt()), attemptTimes());
    }

    @Test
    void anUploadThatCannotBeStoredIsAnOutageEvenIfBeatsCouldBe() {
        server.course().step();
        ClassStore store = server.course().gradebook().store();
        store.beforeWrite(() -> {
            throw new StoreException("the disk is full", null);
        });
        assertThrows(StoreException.class, () -> server.upload("bo", zip(20)));
        store.beforeWrite(() -> {});
        for (int i = 0; i < 4; i++) {
            server.tick(Duration.ofSeconds(11));
            server.course().step();
        }

        assertEquals(
                List.of(new Outage(ServedFixture.START, ServedFixture.START.plusSeconds(33))),
                store.snapshot().uploads().outages());
    }

    @Test
    void aDeadWorkerIsReplacedAndOneThatKeepsDyingAfterAPause() {
        server.course().step();
        server.workers.getLast().isAlive = false;
        server.course().step();
        assertEquals(2, server.workers.size());

        server.workers.getLast().isAlive = false;
        server.course().step();
        assertEquals(2, server.workers.size());
        server.advance(Duration.ofSeconds(1));
        server.course().step();
        assertEquals(3, server.workers.size());

        server.course().close();
        assertFalse(server.workers.getLast().isAlive);
    }

    @Test
    void itFollowsOnlyWhatIsRecordedAndRestartsTheWorkerForANewLab() throws Exception {
        server.course().step();
        assertFalse(server.course().isEdited());
        server.write(CourseFile.NAME, "{\"schema\": ");
        server.course().step();
        assertTrue(server.course().isEdited());

        server.configure("", ", 'title': 'Renamed'");
        assertFalse(server.course().isEdited());
        assertEquals(
                Optional.of("Renamed"),
                server.course().view().course().labs().get(LAB).title());
        assertEquals(1, server.workers.size());

        server.folder.labVersion = 2;
        server.folder.update();
        server.course().step();
        assertEquals(
                List.of(false, true),
                server.workers.stream().map(Worker::isAlive).toList());
        UploadState upload = server.upload("ada", zip(10));
        server.settle();
        assertEquals(State.GRADED, state(upload));
    }

    @Test
    void aPublicAddressNeedsTheSandboxEvenIfItIsSetLater() throws Exception {
        server.sandboxLevel = 1;
        server.restart();
        server.configure("'server': {'url': 'http://localhost:8080'},", "");
        server.upload("ada", zip(10));

        server.configure("'server': {'url': 'https://labs.example.org'},", "");
        server.course().step();

        assertFalse(server.course().isReady());
        assertInstanceOf(
                UploadDesk.Answer.Refused.class,
                server.course().uploads().accept(server.member("ada"), LAB, zip(20), Optional.empty(), true));
        assertEquals(
                Optional.empty(), ServingRules.objection(server.course().view().course(), 2));
    }

    @Test
    void uploadsCannotLeaveTheirLatenessToCanvas() {
        CourseFile course = CourseJson.stored("""
                {"schema": "assay/course/v1", "late": "canvas", "labs": {"kv": {}}}""");

        assertTrue(ServingRules.objection(course, 3).orElseThrow().startsWith("labs.kv accepts uploads"));
    }

    @Test
    @Timeout(60)
    void theBackgroundThreadsDeliverAResultToAWaitingStudent() {
        server.course().start();
        GradingQueue.Work worker = server.startWorker();
        try {
            String id = server.upload("ada", zip(10)).id();
            Optional<UploadState> state =
                    server.course().students().await(server.member("ada"), id, Duration.ofMinutes(1));
            assertEquals(State.GRADED, state.orElseThrow().state());
        } finally {
            worker.end();
        }
    }
}
