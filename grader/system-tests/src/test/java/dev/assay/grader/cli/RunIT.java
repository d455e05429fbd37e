package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Needs PostgreSQL, Redis, redis-cli and curl. Loads are counted in requests, and nothing asserts a duration. */
@DisplayName("assay run")
@DisabledOnOs(OS.WINDOWS)
class RunIT {
    private static final long PATIENCE_SECONDS = 240;

    @TempDir
    Path folder;

    private Program program;
    private Process running;

    @AfterEach
    void stop() throws InterruptedException {
        if (running != null) {
            running.destroy();
            Await.exit(running);
        }
    }

    @Tag("nightly")
    @ParameterizedTest
    @ValueSource(strings = {"key-value-server", "leaderboard"})
    @DisplayName("the other labs' reference solutions pass the load test too")
    void loadInOtherLabs(String lab) throws Exception {
        load(lab);
    }

    /** One lab for each kind of storage: a journal, Redis and PostgreSQL. */
    @ParameterizedTest
    @ValueSource(strings = {"raft-key-value", "rate-limiter", "hotel-booking"})
    @DisplayName("a reference solution passes 200 requests with one kill")
    void load(String lab) throws Exception {
        Program.Result result = run(lab, reference(lab), "--requests", "200", "--kill");

        assertSays(0, "PASSED", result);
        Matcher total = Pattern.compile("total +(\\d+) +(\\d+) .* 1 kill\n").matcher(result.out());
        assertTrue(total.find(), result.out());
        assertEquals(200, Integer.parseInt(total.group(1)) + Integer.parseInt(total.group(2)));
        assertSays(0, "is running again", result);
        assertSays(0, "without the sandbox", result);
    }

    @Test
    @DisplayName("a wrong answer and an exception each fail the load test")
    void buggy() throws Exception {
        String lab = "key-value-server";
        String lies = edited(lab, "keyvalue/VersionedStore.java", "version + 1, value", "version + 1, \"other\"");
        assertSays(1, "which no client wrote", run(lab, lies, "--requests", "200"));

        String skeleton = Checkout.root().resolve("skeletons").resolve(lab).toString();
        assertSays(1, " at Clerk.java:", run(lab, skeleton, "--requests", "200"));
    }

    @Test
    void aClerkThatNeverWritesFails() throws Exception {
        String start = "public PutResult put(String key, String value, long version) {";
        String idle = edited(
                "key-value-server", "keyvalue/Clerk.java", start, start + " if (key != null) return PutResult.MAYBE;");
        assertSays(1, "none of them took effect", run("key-value-server", idle, "--requests", "100"));
    }

    @Test
    @DisplayName("Raft answers redis-cli, keeps a write when all servers are killed, and ends with a killed assay")
    void raft() throws Exception {
        start(List.of(), "raft-key-value", reference("raft-key-value"), "--on", reference("raft-log"));
        eventually(example("SET greeting"), "OK");
        for (String server : List.of("S0", "S1", "S2")) {
            assertTrue(shell("curl -s -X POST '%skill?process=%s'".formatted(page(), server))
                    .contains("killed " + server));
        }
        eventually(example("VGET greeting"), "hello");
        await(() -> program.outSoFar(running).split("is running again", -1).length == 4);

        List<ProcessHandle> all = running.descendants().toList();
        assertEquals(4, all.size(), "the supervisor and three servers");
        running.destroyForcibly();
        awaitEnd(all);
    }

    @Test
    @DisplayName("the limiter runs from a student package, sends 429, and ends with a killed supervisor")
    void studentPackage() throws Exception {
        String lab = "rate-limiter";
        Published.project(lab, folder);
        Path home = folder.resolve(lab).resolve(".assay");
        try (Stream<Path> jars = Files.list(home.resolve("run"))) {
            long bytes = jars.mapToLong(jar -> jar.toFile().length()).sum();
            assertTrue(bytes < 3_000_000, "the runner takes " + bytes + " bytes of a student package");
        }
        Path cache = Path.of(System.getProperty("assay.home"), "cache");
        start(List.of("-Dassay.home=" + home, "-Dassay.cache=" + cache), lab, reference(lab));
        eventually(example("/login"), "HTTP/1.1 429");

        List<ProcessHandle> all = running.descendants().toList();
        assertTrue(all.stream().anyMatch(one -> one.info().command().orElse("").contains("redis")));
        running.children().forEach(ProcessHandle::destroyForcibly);
        awaitEnd(all);
        assertEquals(4, Await.exit(running));
    }

    @Test
    @DisplayName("the hotel answers curl on a given PostgreSQL, and deletes its schema when it is stopped")
    void givenPostgres() throws Exception {
        String url = System.getenv("ASSAY_TEST_POSTGRES");
        assumeTrue(url != null, "run this under .ci/with-postgres");
        start(List.of(), "hotel-booking", reference("hotel-booking"), "--postgres", url + "&password=hunter2");
        eventually(example("/hold"), "\"type\":\"Held\",\"totalCents\":24000");
        eventually(example("/pay"), "CONFIRMED");
        eventually(example("/cancel"), "\"refundCents\":24000");
        eventually(example("/status"), "CANCELED");

        String schema = find("schema (\\w+)");
        assertTrue(hasSchema(url, schema));
        stop();
        assertFalse(hasSchema(url, schema));
        assertFalse((program.outSoFar(running) + program.errSoFar(running)).contains("hunter2"));
    }

    @Test
    @DisplayName("in a browser, a win reaches the top ten and a button kills a process; a server fault ends the run")
    void pages() throws Exception {
        assumeTrue(Browser.find().isPresent(), "there is no browser");
        start(List.of(), "leaderboard", reference("leaderboard"));
        try (Browser browser = new Browser(Browser.find().orElseThrow())) {
            browser.open(URI.create(find("Open (\\S+)")));
            eventually(example("/win"), "offset");
            await(() ->
                    browser.value("document.getElementById('rows').textContent").equals("1student-110"));
            eventually(example("/sharded-top"), "\"userId\":\"student-1\",\"score\":10");

            browser.open(URI.create(page()));
            await(() ->
                    browser.value("document.querySelectorAll('button').length").equals("2"));
            assertTrue(browser.value("document.title").contains("(leaderboard)"));
            await(() -> browser.value("document.getElementById('period').textContent")
                    .contains("cover seconds"));
            browser.value("document.querySelector('button').click()");
            await(() -> browser.value("document.getElementById('events').textContent")
                    .contains("killed a"));
        }

        // The solution catches the port's exception, and the run must still name the server.
        shell(find("Redis: (redis-cli -p \\d+)") + " ACL SETUSER default -@all");
        shell(example("/win"));
        await(() -> !running.isAlive());
        assertEquals(4, running.exitValue());
        assertTrue(program.errSoFar(running).contains("says nothing about your code"), program.errSoFar(running));
    }

    @Test
    @DisplayName("explains what keeps it from starting, and prints no password")
    void refusals() throws Exception {
        String lab = "rate-limiter";
        assertSays(2, "These labs can be run: ", run("raft-log", reference("raft-log")));
        assertSays(2, "local folder", run(lab, "git:.@HEAD"));
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            String port = Integer.toString(taken.getLocalPort());
            assertSays(2, "port " + port + " is in use", run(lab, reference(lab), "--port", port));

            // This socket never answers.
            String url = "redis://:hunter2@127.0.0.1:" + port;
            for (Program.Result result : List.of(run(lab, reference(lab), "--redis", url), run("--reddis=" + url))) {
                assertSays(2, "redis", result);
                assertFalse(result.err().contains("hunter2"), result.err());
            }
        }
        Program withoutRedis = new Program(folder, Map.of("PATH", folder.toString()));
        assertSays(2, "image: redis", withoutRedis.run("run", lab, reference(lab)));
        String forbidden = edited(
                lab,
                "ratelimiter/Gate.java",
                "Map<String, String> headers",
                "new java.io.File(\"\").exists(); Map<String, String> headers");
        assertSays(3, "Gate.java:", run(lab, forbidden));
    }

    private static String reference(String lab) {
        return Checkout.root().resolve("solutions/" + lab + "/reference").toString();
    }

    /** A copy of a reference solution with one change. */
    private String edited(String lab, String source, String old, String replacement) throws IOException {
        Path from = Path.of(reference(lab));
        Path copy = folder.resolve("edited");
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(from.relativize(file)));
            }
        }
        Path file = copy.resolve("src/main/java").resolve(source);
        assertTrue(Files.readString(file).contains(old));
        Files.writeString(file, Files.readString(file).replace(old, replacement));
        return copy.toString();
    }

    private static String[] command(String... arguments) {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.addFirst("run");
        return command.toArray(String[]::new);
    }

    private Program.Result run(String... arguments) throws Exception {
        return new Program(folder).run(command(arguments));
    }

    private void start(List<String> jvmOptions, String... arguments) throws Exception {
        program = new Program(folder);
        running = program.start(jvmOptions, command(arguments));
        await(() -> {
            assertTrue(running.isAlive(), program.outSoFar(running) + program.errSoFar(running));
            return program.outSoFar(running).contains("Ctrl-C");
        });
    }

    private String find(String regex) throws IOException {
        Matcher matcher = Pattern.compile(regex).matcher(program.outSoFar(running));
        assertTrue(matcher.find(), program.outSoFar(running));
        return matcher.group(1);
    }

    private String page() throws IOException {
        return find("Live page: (\\S+)");
    }

    /** The printed command that contains a text. */
    private String example(String text) throws IOException {
        return find("(?m)^  ((?:curl|redis-cli) .*" + Pattern.quote(text) + ".*)$");
    }

    private static String shell(String command) throws IOException, InterruptedException {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true);
        shell.environment().put("no_proxy", "127.0.0.1");
        Process process = shell.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(Await.exit(process) != 127, output);
        return output;
    }

    /** Repeats a command until it prints a text. On a starved machine any request may time out. */
    private static void eventually(String command, String expected) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        for (String output = shell(command); !output.contains(expected); output = shell(command)) {
            assertTrue(System.nanoTime() - deadline < 0, command + " printed " + output);
            Thread.sleep(300);
        }
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        while (!condition.call()) {
            assertTrue(System.nanoTime() - deadline < 0, "gave up waiting");
            Thread.sleep(100);
        }
    }

    /** An orphan that has ended stays a zombie if the container has no init process. A zombie has no command. */
    private static void awaitEnd(List<ProcessHandle> processes) throws Exception {
        await(() -> processes.stream()
                .noneMatch(one -> one.isAlive() && one.info().command().isPresent()));
    }

    private static boolean hasSchema(String url, String schema) throws Exception {
        try (Connection connection = DriverManager.getConnection("jdbc:" + url);
                ResultSet schemas = connection.getMetaData().getSchemas(null, schema)) {
            return schemas.next();
        }
    }

    private static void assertSays(int exitCode, String words, Program.Result result) {
        String said = result.out() + result.err();
        assertEquals(exitCode, result.exitCode(), said.replaceAll("(?m)^ +\\d+ +\\d+ .*\\n", ""));
        assertTrue(said.contains(words), said);
    }
}
