package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.grader.course.FakeCourse;
import dev.assay.grader.course.store.StoreCheck;
import dev.assay.grader.course.store.StoreCopy;
import dev.assay.grader.course.store.StoreLock;
import dev.assay.testing.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** A course behind a real PgBouncer in transaction mode, with the default settings of both. */
@Tag("slow")
@EnabledIfEnvironmentVariable(named = "ASSAY_TEST_POSTGRES", matches = ".+")
class PoolerTest {
    private static final Path PGBOUNCER = Path.of("/usr/sbin/pgbouncer");

    @TempDir
    Path folder;

    @Test
    void theLockExcludesOthersAndEndsWithItsUpdate() throws Exception {
        assumeTrue(Files.isExecutable(PGBOUNCER), "needs PgBouncer");
        String direct;
        try (FakeCourse empty = FakeCourse.in(folder, System.getenv("ASSAY_TEST_POSTGRES"))) {
            direct = empty.place;
        }
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Process pooler = start(URI.create(direct), port);
        try (BufferedReader log = pooler.errorReader(StandardCharsets.UTF_8)) {
            // Ending a pooler that hangs at its start also ends the wait for its log.
            CompletableFuture<Void> timeout = CompletableFuture.runAsync(
                    pooler::destroyForcibly, CompletableFuture.delayedExecutor(2, TimeUnit.MINUTES));
            assertTrue(log.lines().anyMatch(line -> line.contains("process up")), "PgBouncer did not start");
            timeout.cancel(false);
            CourseFixture course =
                    ThreeStudents.course(folder, "postgresql://127.0.0.1:%d/pooled?user=any".formatted(port));
            for (int points : List.of(10, 20)) {
                ThreeStudents.submit(course, points);
                assertEquals(ClassUpdate.Outcome.UP_TO_DATE, course.update());
                StoreLock.tryTake(direct).orElseThrow().close();
                assertTrue(course.exportedCsv().contains("bo,bo,,kv," + 2 * points + ","));
            }
            try (StoreLock _ = StoreLock.tryTake(course.place).orElseThrow()) {
                assertTrue(StoreLock.tryTake(course.place).isEmpty());
                assertTrue(StoreLock.tryTake(direct).isEmpty());
            }
            Path copy = folder.resolve("copy.db");
            StoreCopy.write(course.place, copy);
            assertEquals(StoreCheck.inspect(direct), StoreCheck.inspect(copy.toString()));
        } finally {
            Await.exit(pooler.destroyForcibly());
        }
    }

    private Process start(URI server, int port) throws IOException {
        String login = server.getQuery()
                .replace('&', ' ')
                .replaceFirst("currentSchema=(.*)", "connect_query='set search_path = $1'");
        Path settings = Files.writeString(folder.resolve("pgbouncer.ini"), """
                [databases]
                pooled = host=%s port=%d dbname=%s %s
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %d
                unix_socket_dir =
                auth_type = any
                pool_mode = transaction
                log_connections = 0
                log_disconnections = 0
                %s
                """.formatted(
                        server.getHost(),
                        server.getPort(),
                        server.getPath().substring(1),
                        login,
                        port,
                        System.getProperty("user.name").equals("root") ? "user = postgres" : ""));
        return new ProcessBuilder(PGBOUNCER.toString(), settings.toString()).start();
    }
}
