package dev.assay.grader.course.grading;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.grading.GradingQueue.Job;
import dev.assay.grader.course.grading.GradingQueue.Kind;
import dev.assay.grader.course.store.ClassStore;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("A queue of submissions")
class GradingQueueTest {
    private static final int JOBS = 40;

    @TempDir
    private Path folder;

    private static final Kind RAFT = new Kind("raft", "lab", "0.1.0+abc", "25 (A | B)");

    private final List<ClassStore> opened = new ArrayList<>();

    private ClassStore open(String place) {
        opened.add(ClassStore.open(place.equals("file") ? folder.resolve("class.db").toString() : place));
        return opened.getLast();
    }

    @AfterEach
    void close() {
        opened.forEach(ClassStore::close);
    }

    private static Job job(int number) {
        return new Job(RAFT, "digest" + number);
    }

    @ParameterizedTest
    @MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
    @Timeout(60)
    @DisplayName("puts a result that a student waits for before an older regrade")
    void priorities(String place) throws Exception {
        GradingQueue queue = new GradingQueue(open(place), List.of(RAFT));
        for (int i = 0; i < 5; i++) {
            queue.add(job(i));
        }
        queue.add(job(5), GradingQueue.Priority.PROMPT);
        CompletableFuture<Job> first = new CompletableFuture<>();
        GradingQueue.Work work = queue.work(1, first::complete);
        Job taken = first.get();
        work.end();
        assertEquals(job(5), taken);
    }

    @ParameterizedTest
    @MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
    @Timeout(60)
    @DisplayName("gives everything to one of several workers, once, and nothing stays")
    void once(String place) throws Exception {
        GradingQueue queue = new GradingQueue(open(place), List.of(RAFT));
        for (int i = 0; i < JOBS; i++) {
            queue.add(job(i));
            queue.add(job(i));
        }
        assertEquals(JOBS, queue.open().size());
        Map<Job, Integer> done = new ConcurrentHashMap<>();
        Consumer<Job> worker = job -> done.merge(job, 1, Integer::sum);
        GradingQueue.Work one = queue.work(2, worker);
        GradingQueue.Work other = new GradingQueue(open(place), List.of(RAFT)).work(2, worker);
        while (!queue.open().isEmpty()) {
            Thread.sleep(50);
        }
        one.end();
        other.end();
        assertEquals(JOBS, done.size());
        assertTrue(done.values().stream().allMatch(times -> times == 1), done.toString());
    }

    @ParameterizedTest
    @MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
    @Timeout(60)
    @DisplayName("gives nobody more than they can do: who is slow leaves the rest to others")
    void backPressure(String place) throws Exception {
        GradingQueue queue = new GradingQueue(open(place), List.of(RAFT));
        CountDownLatch end = new CountDownLatch(1);
        AtomicInteger slow = new AtomicInteger();
        for (int i = 0; i < JOBS; i++) {
            queue.add(job(i));
        }
        GradingQueue.Work stuck = queue.work(1, job -> {
            slow.incrementAndGet();
            try {
                end.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        while (slow.get() == 0) {
            Thread.sleep(20);
        }
        GradingQueue.Work other = queue.work(1, job -> {});
        while (queue.open().size() > 1) {
            Thread.sleep(50);
        }
        assertEquals(1, slow.get());
        end.countDown();
        stuck.end();
        other.end();
    }

    @ParameterizedTest
    @MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
    @Timeout(60)
    @DisplayName("keeps what needs another version for a worker that has it")
    @Tag("slow")
    void versions(String place) throws Exception {
        Kind newer = new Kind("raft", "lab", "0.2.0+abc", RAFT.jdk());
        GradingQueue asked = new GradingQueue(open(place), List.of(newer));
        GradingQueue old = new GradingQueue(open(place), List.of(RAFT));
        Map<Job, Integer> done = new ConcurrentHashMap<>();
        for (int i = 0; i < JOBS; i++) {
            asked.add(new Job(newer, "digest" + i));
        }
        old.add(job(0));
        GradingQueue.Work unfit = old.work(2, job -> done.merge(job, 1, Integer::sum));
        while (!old.open().isEmpty()) {
            Thread.sleep(50);
        }
        assertEquals(Set.of(job(0)), done.keySet());
        assertEquals(Set.of(newer), old.others());
        assertEquals(JOBS, asked.open().size());
        GradingQueue.Work fit = asked.work(2, job -> done.merge(job, 1, Integer::sum));
        while (!asked.open().isEmpty()) {
            Thread.sleep(50);
        }
        unfit.end();
        fit.end();
        assertEquals(JOBS + 1, done.size());
        assertEquals(Set.of(), old.others());
    }

    @ParameterizedTest
    @MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
    @Timeout(60)
    @DisplayName("keeps what nobody here can grade, however long it waits")
    @Tag("slow")
    void patience(String place) throws Exception {
        Kind chat = new Kind("chat", "lab", RAFT.graderVersion(), RAFT.jdk());
        ClassStore store = open(place);
        GradingQueue asked = new GradingQueue(store, List.of(chat));
        Job old = new Job(chat, "of last semester");
        Job fresh = new Job(chat, "of today");
        asked.add(old);
        try (Connection connection = store.source().getConnection();
                PreparedStatement age = connection.prepareStatement(
                        "update scheduled_tasks set execution_time = ? where task_instance = ?")) {
            age.setTimestamp(1, Timestamp.from(Instant.now().minus(Duration.ofDays(200))));
            age.setString(2, old.submission());
            assertEquals(1, age.executeUpdate());
        }
        asked.add(fresh);
        GradingQueue other = new GradingQueue(store, List.of(RAFT));
        Duration heartbeat = Duration.ofMillis(50);
        GradingQueue.Work work = other.work(1, job -> {}, heartbeat);
        // Each job is done by another look at the queue, and between two of them the worker tidies up.
        for (int i = 0; i < 4; i++) {
            other.add(job(i));
            while (!other.open().isEmpty()) {
                Thread.sleep(heartbeat);
            }
            Thread.sleep(heartbeat.multipliedBy(2));
        }
        work.end();
        assertEquals(Set.of(old, fresh), asked.open());
    }
}
