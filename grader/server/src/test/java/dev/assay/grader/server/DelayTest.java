package dev.assay.grader.server;

import static dev.assay.grader.course.serving.ServedFixture.zip;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.zaxxer.hikari.HikariDataSource;
import dev.assay.grader.course.serving.ServedFixture;
import dev.assay.grader.course.store.ClassStore;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An upload's time includes the sender's delays. Those of the database show only in the health check. */
class DelayTest {
    private static final String API = "/api/v1/labs/kv/uploads";
    private static final Instant SENT = ServedFixture.DUE.minusSeconds(5);
    private static final Duration DELAY = Duration.ofSeconds(20);

    private TestServer web;
    private ClassStore store;
    private HikariDataSource pool;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        web = new TestServer(folder);
        store = web.course.course().gradebook().store();
        pool = store.source().unwrap(HikariDataSource.class);
        web.course.setTime(SENT);
    }

    @AfterEach
    void stop() {
        web.close();
    }

    @Test
    void aDatabaseThatStallsAtTheDeadlineDoesNotMakeAScriptLate() throws Exception {
        TestClient script = web.script("ada");
        assertEquals(202, statusAfterStall(() -> script.postZip(API, zip(1))));
        assertEquals(SENT, storedTime());
    }

    @Test
    void aDatabaseThatStallsAtTheDeadlineDoesNotMakeAFormLate() throws Exception {
        TestClient browser = web.browser("ada");
        Map<String, String> fields = Map.of(Visit.TOKEN_FIELD, browser.formToken());
        assertEquals(303, statusAfterStall(() -> browser.post("/labs/kv/uploads", fields, Map.of("a.zip", zip(1)))));
        assertEquals(SENT, storedTime());
    }

    @Test
    void aSlowSenderIsTimedAtTheLastByte() throws Exception {
        byte[] zip = zip(1);
        String head = """
                POST %s?late=true HTTP/1.1\r
                Host: localhost\r
                Authorization: %s\r
                Expect: 100-continue\r
                Connection: close\r
                Content-Length: %d\r
                \r
                """.formatted(API, web.script("ada").headers.get("Authorization"), zip.length);
        try (Socket socket = new Socket(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), web.server.port())) {
            socket.getOutputStream().write(head.getBytes(UTF_8));
            assertEquals("HTTP/1.1 100", new String(socket.getInputStream().readNBytes(12), UTF_8));
            web.course.tick(DELAY);
            socket.getOutputStream().write(zip);
            socket.getInputStream().readAllBytes();
        }
        assertEquals(SENT.plus(DELAY), storedTime());
    }

    @Test
    void aStalledDatabaseFailsTheHealthCheckUntilItAnswers() throws Exception {
        List<Connection> all = takeAllConnections();
        CompletableFuture<Void> step = CompletableFuture.runAsync(web.course.course()::step);
        stall(step);
        int status = web.stranger().get("/health").statusCode();
        release(all);
        step.get();
        assertEquals(503, status);
        assertEquals(200, web.stranger().get("/health").statusCode());
    }

    /** Sends a request while the database has no free connection, and frees them after the deadline. */
    private int statusAfterStall(Supplier<HttpResponse<String>> request) throws Exception {
        List<Connection> all = takeAllConnections();
        CompletableFuture<HttpResponse<String>> response = CompletableFuture.supplyAsync(request);
        stall(response);
        release(all);
        return response.get().statusCode();
    }

    private List<Connection> takeAllConnections() throws SQLException {
        List<Connection> all = new ArrayList<>();
        while (all.size() < pool.getMaximumPoolSize()) {
            all.add(pool.getConnection());
        }
        return all;
    }

    /** Moves the clock once the work waits for a connection. */
    private void stall(CompletableFuture<?> work) throws InterruptedException {
        while (pool.getHikariPoolMXBean().getThreadsAwaitingConnection() == 0 && !work.isDone()) {
            Thread.sleep(5);
        }
        web.course.tick(DELAY);
    }

    private static void release(List<Connection> all) throws SQLException {
        for (Connection one : all) {
            one.close();
        }
    }

    private Instant storedTime() {
        return store.uploads().of(ServedFixture.LAB).getFirst().receivedAt();
    }
}
