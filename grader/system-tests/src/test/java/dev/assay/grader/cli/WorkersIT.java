package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.testing.Await;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Needs signals. Runs on a file and, where {@code ASSAY_TEST_POSTGRES} names one, on a PostgreSQL server. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
@DisplayName("Three workers")
class WorkersIT {
    /** Twice as many as there are workers, so that some wait while all workers are busy. */
    private static final int SUBMISSIONS = 6;

    private static final int LOOK_MILLIS = 20;

    @TempDir
    private Path folder;

    private final List<Process> started = new ArrayList<>();

    static List<String> places() {
        List<String> places = new ArrayList<>(List.of("file"));
        Optional.ofNullable(System.getenv("ASSAY_TEST_POSTGRES")).ifPresent(places::add);
        return places;
    }

    @AfterEach
    void end() {
        started.forEach(process -> {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        });
    }

    @ParameterizedTest
    @MethodSource("places")
    @Timeout(300)
    @DisplayName("record every grade exactly once, though one is killed and one frozen past its lease and thawed")
    void once(String place) throws Exception {
        String store = place.equals("file") ? folder.resolve("class.db").toString() : emptySchema(place);
        String url = (place.equals("file") ? "jdbc:sqlite:" : "jdbc:") + store;
        SmallCourse course = SmallCourse.in(folder);
        for (int i = 0; i < SUBMISSIONS; i++) {
            course.submitCorrect("s" + i);
        }
        Program program = new Program(folder);
        for (int i = 0; i < 3; i++) {
            started.add(program.start(List.of(), "worker", "--store", store, "--jobs", "1"));
        }
        for (Process worker : started) {
            while (!program.errSoFar(worker).contains("ready to grade")) {
                assertTrue(worker.isAlive(), program.errSoFar(worker));
                Thread.sleep(LOOK_MILLIS);
            }
        }
        Process all = program.start(List.of(), "class", "update", "--workers", "--store", store);
        started.add(all);
        while (count(url, "scheduled_tasks where picked") < 3) {
            assertTrue(all.isAlive(), program.outSoFar(all) + program.errSoFar(all));
            Thread.sleep(LOOK_MILLIS);
        }
        Process frozen = started.get(1);
        started.getFirst().destroyForcibly();
        signal("STOP", frozen);
        assertEquals(0, Await.exit(all), program.errSoFar(all));
        assertTrue(program.outSoFar(all).contains(SUBMISSIONS + " final grades changed"), program.outSoFar(all));

        signal("CONT", frozen);
        started.get(2).destroyForcibly();
        course.submitCorrect("late");
        Program.Result late = program.run("class", "update", "--workers", "--store", store);
        assertTrue(late.out().contains("1 final grade changed"), "by the thawed one: " + late.out() + late.err());
        assertEquals(SUBMISSIONS + 1, count(url, "grade"));
        assertEquals(SUBMISSIONS + 1, count(url, "handin"));
        assertEquals(0, count(url, "scheduled_tasks"));
    }

    /** Other tests may have left something on the server. */
    private static String emptySchema(String server) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:" + server);
                Statement statement = connection.createStatement()) {
            statement.execute("create schema workers");
        }
        return server + "&currentSchema=workers";
    }

    private static void signal(String name, Process process) throws Exception {
        assertEquals(0, Await.exit(new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())).start()));
    }

    private static int count(String url, String rows) throws SQLException {
        try (Connection store = DriverManager.getConnection(url);
                Statement statement = store.createStatement();
                ResultSet result = statement.executeQuery("select count(*) from " + rows)) {
            result.next();
            return result.getInt(1);
        }
    }
}
