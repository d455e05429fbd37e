package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import com.sun.net.httpserver.SimpleFileServer.OutputLevel;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.publish.site.SpoilerPage;
import dev.assay.testing.Await;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The program to install, as an instructor uses it: unpacked into a folder with blanks in its name, by its launcher. */
@Tag("slow")
@DisplayName("The installed program")
@DisabledOnOs(OS.WINDOWS)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InstalledProgramIT {
    private static final String REFERENCE = "solutions/raft-election/reference";
    private static final String NEW_TEST = "dev/assay/labs/ratelimiter/open/AddedTest";

    private Path folder;
    private Path installed;

    @BeforeAll
    void unpacked(@TempDir Path temporary) throws Exception {
        folder = temporary;
        Program.Result result = new Program(folder).run("publish", "program", "--out", folder.toString());
        assertEquals(0, result.exitCode(), result.out() + result.err());
        Path tools = Files.createDirectories(folder.resolve("my tools"));
        String archive = result.out().lines()
                .filter(line -> line.contains(".tar.gz"))
                .map(line -> line.substring(0, line.indexOf(" (")))
                .findFirst().orElseThrow();
        assertEquals(0, run(tools, "tar", "xf", archive).exitCode());
        try (Stream<Path> unpacked = Files.list(tools)) {
            installed = unpacked.findFirst().orElseThrow();
        }
        PreparedCache.copyTo(installed.resolve("cache"));
    }

    private record Run(int exitCode, String output) {}

    private Run assay(String... words) throws Exception {
        List<String> command = new ArrayList<>(List.of(installed.resolve("bin/assay").toString()));
        command.addAll(List.of(words));
        return run(folder, command.toArray(String[]::new));
    }

    private static Run run(Path where, String... command) throws IOException, InterruptedException {
        ProcessBuilder shell = new ProcessBuilder(command).directory(where.toFile()).redirectErrorStream(true);
        shell.environment().put("ASSAY_JAVA_HOME", System.getProperty("java.home"));
        shell.environment().put("JDK_JAVA_OPTIONS", "-Dassay.aot=off");
        Process process = shell.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Run(Await.exit(process), output);
    }

    @Test
    @DisplayName("grades as the checkout does, to the byte")
    void grades() throws Exception {
        Path reference = Checkout.root().resolve(REFERENCE);
        Run graded = assay("grade", "raft-election", reference.toString(), "--out", "installed", "--fail-under", "100");
        assertEquals(0, graded.exitCode(), graded.output());
        Program.Result ours = new Program(folder).run("grade", "raft-election", reference.toString(), "--out", "ours");
        assertEquals(0, ours.exitCode(), ours.err());
        assertArrayEquals(
                Files.readAllBytes(folder.resolve("ours/score.json")),
                Files.readAllBytes(folder.resolve("installed/score.json")));
    }

    @Test
    @DisplayName("takes a JUnit project to the gradebook, as the instructors' tutorial shows")
    void firstTerm() throws Exception {
        Path start = Files.createDirectory(folder.toRealPath().resolve("term"));
        Files.createSymbolicLink(start.resolve("assay"), installed.resolve("bin/assay"));
        Files.createSymbolicLink(start.resolve("docs"), installed.resolve("share/docs"));

        TutorialsIT.follow(
                new TutorialReader(start, folder, "assay"),
                "tutorials/first-term.md",
                "report.html\nsources\n",
                "--keep-scores",
                "-75",
                "student-1,CS 1,20\n",
                "student-2,CS 1,18.4\n",
                "student-3,CS 1,15\n",
                "student-4,CS 1,15\n",
                "student-5,CS 1,16\n",
                "student-6,CS 1,\n");
        assertTrue(Files.exists(start.resolve("my-course/returned/canvas.zip")));
        assertFalse(Files.exists(start.resolve("my-assistant/class.db")));
    }

    @Test
    @DisplayName("publishes the same projects for students as the checkout")
    void publishes() throws Exception {
        Run published = assay("publish", "students", "raft-election", "--out", "by-installed");
        assertEquals(0, published.exitCode(), published.output());
        Published.project("raft-election", folder.resolve("by-checkout"));
        assertArrayEquals(
                Files.readAllBytes(folder.resolve("by-checkout/raft-election.zip")),
                Files.readAllBytes(folder.resolve("by-installed/raft-election.zip")));
    }

    @Test
    @DisplayName("publishes a site, from which a student downloads a lab, updates it halfway through, and scores 100")
    void fromTheSiteToAFullScore() throws Exception {
        Files.writeString(folder.resolve("course.json"), """
                { "schema": "assay/course/v1", "title": "Systems", "timeZone": "Europe/Berlin",
                  "labs": { "rate-limiter": { "due": "2099-10-09 23:59" } } }
                """);
        String[] publish = {"publish", "handouts", "--course", "course.json", "--out", "site"};
        assertSays(0, "site", assay(publish));
        HttpServer server = SimpleFileServer.createFileServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), folder.resolve("site"), OutputLevel.NONE);
        server.start();
        try {
            String download = "downloads/rate-limiter.zip";
            assertTrue(Files.readString(folder.resolve("site/index.html")).contains(download));
            String url = "http://localhost:%d/%s".formatted(server.getAddress().getPort(), download);
            try (InputStream zip = URI.create(url).toURL().openStream()) {
                Files.copy(zip, folder.resolve("rate-limiter.zip"));
            }
            assertSays(0, "", run(folder, "unzip", "-q", "rate-limiter.zip"));
            solve(name -> name.compareTo("H") < 0);
            String firstEdition = student("--version").output();

            addPublicTest();
            assertSays(0, "site", assay(publish));
            assertSays(0, "another edition", assay("grade", "rate-limiter", "rate-limiter", "--public"));
            assertSays(0, "added     src/test/java/" + NEW_TEST + ".java", student("update", url));
            assertNotEquals(firstEdition, student("--version").output());
        } finally {
            server.stop(0);
        }

        solve(name -> name.compareTo("H") >= 0);
        Run checked = student("check");
        assertSays(0, "All 25 public tests passed", checked);
        assertSays(0, "fixed window: 20 at the peak", checked);
        assertTrue(Files.readString(folder.resolve("rate-limiter/assay-out/check.html")).contains("sliding log: 10 at the peak"));
        Run graded = assay("grade", "rate-limiter", "rate-limiter", "--fail-under", "100");
        assertSays(0, "100", graded);
        assertFalse(graded.output().contains("another edition"), graded.output());
    }

    private static void assertSays(int exitCode, String text, Run run) {
        assertEquals(exitCode, run.exitCode(), run.output());
        assertTrue(run.output().contains(text), run.output());
    }

    /** Runs the launcher of the downloaded project. */
    private Run student(String... words) throws Exception {
        PreparedCache.copyFor(folder.resolve("rate-limiter"), folder.resolve("caches"));
        List<String> command = new ArrayList<>(List.of("env", "XDG_CACHE_HOME=" + folder.resolve("caches"), "./assay"));
        command.addAll(List.of(words));
        return run(folder.resolve("rate-limiter"), command.toArray(String[]::new));
    }

    /** Copies the reference solution's files with these names into the downloaded project. */
    private void solve(Predicate<String> names) throws IOException {
        String sources = "src/main/java/ratelimiter";
        try (Stream<Path> files = Files.list(Checkout.root().resolve("solutions/rate-limiter/reference/" + sources))) {
            for (Path file : files.filter(one -> names.test(one.getFileName().toString())).toList()) {
                Files.write(folder.resolve("rate-limiter/" + sources).resolve(file.getFileName()), Files.readAllBytes(file));
            }
        }
    }

    /** Changes the installed lab as a new build with one more public test would. */
    private void addPublicTest() throws Exception {
        Path lab = installed.resolve("labs/rate-limiter");
        Path source = Files.writeString(installed.resolve("share/labs/rate-limiter/src/test/java/" + NEW_TEST + ".java"), """
                package dev.assay.labs.ratelimiter.open;

                @dev.assay.exam.Part(id = "P", title = "Public tests")
                final class AddedTest {
                    @org.junit.jupiter.api.Test
                    @dev.assay.exam.Check(id = "P25", title = "A new bucket is full")
                    void full(dev.assay.labs.ratelimiter.RateLimiterSolution solution) {
                        org.junit.jupiter.api.Assertions.assertEquals(
                                new dev.assay.labs.ratelimiter.Allowed(0), solution.tokenBucket(2, 1, 1_000).tryAcquire(0, 2));
                    }
                }
                """);
        Path jdk = Path.of(System.getProperty("java.home"), "bin");
        String classPath = installed.resolve("box") + "/*:" + lab.resolve("contract.jar");
        assertSays(0, "", run(folder, jdk + "/javac", "-proc:none", "-cp", classPath, "-d", "added", source.toString()));
        assertSays(0, "", run(folder, jdk + "/jar", "uf", lab + "/public.jar", "-C", "added", NEW_TEST + ".class"));
        String manifest = Files.readString(lab.resolve("lab.json")).replace("[\"P1\", ", "[\"P25\", \"P1\", ");
        Files.writeString(lab.resolve("lab.json"), manifest.replaceFirst("\"id\": \"A1\",", """
                "id": "P25", "part": "P", "title": "A new bucket is full", "visibility": "public", "points": 0,
                "schedules": 1, "hint": "", "feedback": "hint", "needs": [],
                "method": "dev.assay.labs.ratelimiter.open.AddedTest#full" }, { $0"""));
    }

    @Test
    @DisplayName("gives a learner the same spoiler page as the checkout does")
    void spoilers() throws Exception {
        assertSays(0, "chat-spoilers.html", assay("start", "chat", "learner"));

        Installation checkout = new Installation(Path.of(System.getProperty("assay.home")), Optional.of(Checkout.root()));
        assertEquals(
                SpoilerPage.of(checkout, checkout.labFolders().lab("chat").manifest()),
                Files.readString(folder.resolve("learner/handouts/chat-spoilers.html")));
    }

    @Test
    @DisplayName("has the manual, and every file that it links to")
    void manual() throws IOException {
        assertTrue(Files.exists(installed.resolve("share/docs/tutorials/first-term.md")));
        assertTrue(Files.readString(installed.resolve("share/api/dev/assay/simulator/Cluster.html"))
                .contains("crashInHandler"));
        Pattern link = Pattern.compile("]\\(([\\w./-]+)[#)]");
        List<String> dead = new ArrayList<>();
        try (Stream<Path> files = Files.walk(installed)) {
            for (Path page : files.filter(file -> file.toString().endsWith(".md")).toList()) {
                link.matcher(Files.readString(page).replaceAll("(?s)```.*?```", "")).results()
                        .filter(target -> !Files.exists(page.resolveSibling(target.group(1))))
                        .forEach(target -> dead.add(installed.relativize(page) + ": " + target.group(1)));
            }
        }
        assertEquals(List.of(), dead);
    }

    /** The guides' own examples come with buggy solutions. */
    private static boolean isOfExample(Path file) {
        return file.endsWith("docs/how-to/shipping/flawed") || file.endsWith("docs/how-to/transfer/flawed");
    }

    @Test
    @DisplayName("has no solution's source files, and says so to who wants to prove its labs")
    void noSolutions() throws Exception {
        try (Stream<Path> files = Files.walk(installed.resolve("share"))) {
            assertFalse(files.filter(file -> !file.endsWith("docs/reference") && !isOfExample(file))
                    .anyMatch(file -> file.endsWith("reference") || file.endsWith("flawed")));
        }
        Run verify = assay("verify", "raft-election");
        assertEquals(2, verify.exitCode(), verify.output());
        assertTrue(verify.output().contains("the solutions of raft-election are not part"), verify.output());
    }
}
