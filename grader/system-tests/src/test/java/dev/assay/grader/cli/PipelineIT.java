package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import dev.assay.grader.input.lab.Installation;
import dev.assay.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/** Runs the action and the examples of docs/how-to/ci.md against a release without labs on a loopback server. */
@EnabledOnOs(OS.LINUX)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PipelineIT {
    private static final String PROJECT = """
            //// src/main/java/shop/Cart.java
            package shop;
            public class Cart { public int twice(int n) { return 2 * n; } }
            //// src/test/java/shop/CartTest.java
            package shop;
            class CartTest {
                @org.junit.jupiter.api.Test void one() {
                    org.junit.jupiter.api.Assertions.assertEquals(2, new Cart().twice(1));
                }
            }
            //// src/test/java/shop/SecretTest.java
            package shop;
            class SecretTest {
                @org.junit.jupiter.api.Test void large() { assert new Cart().twice(86753) == 173506; }
            }
            """;
    private static final String HOSTILE_NAME = "@a $(touch injected) `touch injected`; '\"";
    private static final Pattern EXPRESSION = Pattern.compile("\\$\\{\\{ (.*?) }}");
    private static final Path ACTION = Checkout.root().resolve(".github/actions/grade");

    private final String version = Installation.fromSystemProperties().version();
    private final String name = "assay-" + version + "-no-labs";
    private final String releasePath = "/owner/assay/releases/download/v" + version;
    private Path folder;
    private Path workspace;
    private HttpServer server;
    private String serverUrl;

    private record Run(int exitCode, String log, Map<String, String> outputs) {
        Run expect(int expectedCode, String text) {
            assertEquals(expectedCode, exitCode, log);
            assertTrue(log.contains(text), log);
            return this;
        }
    }

    @BeforeAll
    void importALabAndPublishARelease(@TempDir Path temporary) throws Exception {
        folder = Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString("rwxr-xr-x"));
        workspace = JUnitProject.write(folder.resolve("project"), JUnitProject.files(PROJECT));
        Program.Result imported =
                new Program(folder).setUp("new-lab cart --from project --dir pack --hidden Secret*".split(" "));
        assertEquals(0, imported.exitCode(), imported.out() + imported.err());
        String clone = """
                git init -q && echo '*.jar' > .gitignore
                mkdir ../clone && cd ../clone && ln -s "$LAUNCHER" assay
                """;
        // The checkout's own launcher might start a build during this one.
        Path launcher = Files.writeString(folder.resolve("launcher"), """
                #!/bin/sh
                exec "$ASSAY_JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED \\
                    '-Dassay.home=%1$s' '-Dassay.root=%2$s' -cp '%1$s/lib/*' dev.assay.grader.cli.Assay "$@"
                """.formatted(
                        Installation.fromSystemProperties().home(), Checkout.root()));
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwxr-xr-x"));
        shell(clone + example("(?s)```sh\n(.*?)```"), Map.of("LAUNCHER", launcher.toString()))
                .expect(0, "practice");
        String prepare = """
                cp -R ../pack pack
                mkdir -p "../www$RELEASE" && mv ../clone/target/dist/* "../www$RELEASE"
                cd "../www$RELEASE"
                sha256sum -- *.tar.gz > SHA256SUMS
                tar -xzf "$NAME.tar.gz" -C "$RUNNER_TEMP"
                cd "$RUNNER_TEMP"
                mkdir www/tampered www/unlisted
                echo tampered | tee "www/tampered/$NAME.tar.gz" > "www/unlisted/$NAME.tar.gz"
                cp "www$RELEASE/SHA256SUMS" www/tampered
                sed s/no-labs/other/ "www$RELEASE/SHA256SUMS" > www/unlisted/SHA256SUMS
                """;
        shell(prepare, Map.of("RELEASE", releasePath, "NAME", name)).expect(0, "");
        JUnitProject.write(workspace.resolve(HOSTILE_NAME), JUnitProject.files(PROJECT.replace("2 * n", "3 * n")));
        server = SimpleFileServer.createFileServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                folder.resolve("www"),
                SimpleFileServer.OutputLevel.NONE);
        server.start();
        serverUrl = "http://localhost:" + server.getAddress().getPort();
    }

    @AfterAll
    void stopTheServer() {
        if (server != null) {
            server.stop(0);
        }
    }

    @Test
    void theArchiveHasNoLabsAndItsCommandsSaySo() throws Exception {
        try (ZipFile zip = new ZipFile(folder + "/www" + releasePath + "/" + name + ".zip")) {
            assertEquals(
                    List.of(name + "/labs/no-labs.txt"),
                    zip.stream()
                            .map(ZipEntry::getName)
                            .filter(
                                    path -> path.matches(
                                            "[^/]+/(share/)?(labs/(?!kit/|framework/(exam|simulator)/src/main/)|solutions/|skeletons/|spoilers/).*[^/]"))
                            .toList());
        }
        String assay = "../" + name + "/bin/assay ";
        shell(assay + "doctor", Map.of()).expect(0, "no built-in labs");
        for (String command : List.of("labs", "grade raft-election .", "publish students --out ../students")) {
            shell(assay + command, Map.of()).expect(2, "no labs are installed. Add --labs PACK");
        }
    }

    @Test
    void theRouteFromACloneGradesAFreshCheckoutWithoutHiddenTestsOrSolutions() throws Exception {
        String checkOut = "git add src/main && git checkout-index -a --prefix=../fresh/ && cd ../fresh\n";
        shell(checkOut + example("(rm -rf assay-out\nsh .ci/.*)"), Map.of()).expect(0, "50 / 50");
        assertTrue(Files.exists(folder.resolve("fresh/assay-out/score.json")));

        String contents = shell("ls -R practice; cat practice/*/lab.json; unzip -c 'practice/cart/*.jar'", Map.of())
                .expect(0, "CartTest")
                .log();
        for (String secret : List.of("86753", "SecretTest.class", "2 * n", "shop/Cart.class")) {
            assertFalse(contents.contains(secret), secret);
        }
    }

    @Test
    void aClassUpdateWithAPracticePackNamesTheCause() throws Exception {
        String update = """
                project=$PWD
                mkdir -p ../term/subs/ada && cp -R src ../term/subs/ada && cd ../term
                echo '{"schema": "assay/course/v1", "timeZone": "UTC", "labs": {"cart": {"submissions": "subs"}}}' > course.json
                "$project/.ci/assay/bin/assay" class update --labs "$project/practice"
                """;
        shell(update, Map.of()).expect(4, "its hidden tests are not installed");
    }

    @Test
    void aPackWithoutItsSolutionsOrHiddenTestsIsRefusedWithTheCause() throws Exception {
        shell(
                        "cp -R pack ../open && rm -r ../open/labs/cart/src/hidden && .ci/assay/bin/assay grade cart . --labs ../open",
                        Map.of())
                .expect(2, "its hidden tests are not installed");
        shell(
                        "mkdir ../stripped && cp -R pack/labs ../stripped && .ci/assay/bin/assay grade cart . --labs ../stripped",
                        Map.of())
                .expect(2, "assay publish practice");
    }

    @Test
    void aJavaThatCannotStartIsNoFailedTest() throws Exception {
        shell(
                        "ASSAY=.ci/assay/bin/assay LAB=cart SUBMISSION=. PACK= FAIL_UNDER= PUBLIC=true"
                                + " REQUIRE_ALL_TESTS=true GITHUB_OUTPUT=/dev/null bash \"$SCRIPT\"",
                        Map.of("SCRIPT", ACTION.resolve("grade").toString(), "JDK_JAVA_OPTIONS", "-Xmx1k"))
                .expect(4, "exit code 1 and no result");
    }

    @Test
    void theActionReportsAFailureAndTreatsItsInputsAsText() throws Exception {
        Run run = action(Map.of("path", HOSTILE_NAME, "require-all-tests", "true"));

        run.expect(1, "::error file=" + HOSTILE_NAME + "/src/test/java/shop/CartTest.java,line=4,");
        assertEquals("0", run.outputs().get("score"));
        assertFalse(run.log().contains("SecretTest.java") || run.log().contains("86753"), run.log());
        assertFalse(Files.exists(workspace.resolve("injected")));
        assertTrue(Files.readString(folder.resolve("summary.md")).contains("0 / 100"));
    }

    @Test
    void theActionGivesTheScoreOfACorrectSolution() throws Exception {
        Map<String, Object> written = new Yaml().load(example("with: (\\{ lab:.*)"));
        Map<String, String> inputs = new HashMap<>(Map.of("fail-under", "50"));
        written.forEach((input, value) -> inputs.put(input, value.toString()));
        Map<String, String> outputs = action(workspace.resolve(example("uses: (\\./.*)")), inputs)
                .expect(0, "::notice ")
                .outputs();

        assertEquals(
                List.of("50", "50", "graded"),
                List.of(outputs.get("score"), outputs.get("max"), outputs.get("status")));
        assertTrue(Files.exists(Path.of(outputs.get("reports"), "junit.xml")));
    }

    @Test
    void aThresholdThatThePublicTestsCannotReachIsExplained() throws Exception {
        action(Map.of("public", "true", "fail-under", "100")).expect(1, "use --require-all-tests");
    }

    @Test
    void aMistakeInTheInputsGivesNoScore() throws Exception {
        Run unknown = action(Map.of("lab", "missing"));

        assertEquals("", unknown.expect(2, "missing").outputs().get("score"));
        action(Map.of("require-all-tests", "yes")).expect(2, "require-all-tests must be true or false");
    }

    @Test
    void theActionInstallsNothingThatItCannotVerify() throws Exception {
        action(Map.of("release-url", serverUrl + "/tampered")).expect(1, "wrong checksum");
        action(Map.of("release-url", serverUrl + "/unlisted")).expect(1, "no checksum");
        action(Map.of("sha256", "0".repeat(64))).expect(1, "wrong checksum");
        action(Map.of("built-in-labs", "true")).expect(1, "Could not download assay-" + version + ".tar.gz");
    }

    @Test
    void theGitLabExampleGrades() throws Exception {
        Map<String, Object> job = at(new Yaml().load(example("(?s)```yaml\n(grade:.*?)```")), "grade");
        List<String> script = at(job, "script");

        assertEquals(name, at(job, "variables", "NAME"));
        runExample(String.join("\n", script), at(job, "artifacts", "reports", "junit"));
    }

    @Test
    @Tag("nightly")
    void theJenkinsExampleGrades() throws Exception {
        assertEquals(name, example("NAME = '(.*)'"));
        runExample(example("(?s)sh '''(.*?)'''"), example("junit '(.*)'"));
    }

    private void runExample(String script, String report) throws Exception {
        shell(script, Map.of("NAME", name, "RELEASE", serverUrl + "/tampered")).expect(1, "FAILED");
        shell(script, Map.of("NAME", name, "RELEASE", serverUrl + "/unlisted")).expect(1, "no file was verified");
        shell(script, Map.of("NAME", name, "RELEASE", serverUrl + releasePath)).expect(0, "50 / 50");
        assertTrue(Files.readString(workspace.resolve(report)).contains("tests=\"1\" failures=\"0\""));
    }

    private static String example(String pattern) throws IOException {
        String page = Files.readString(Checkout.root().resolve("docs/how-to/ci.md"));
        return Pattern.compile(pattern)
                .matcher(page)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private Run action(Map<String, String> inputs) throws Exception {
        return action(ACTION, inputs);
    }

    /** Runs the steps of action.yml as GitHub's runner would, until one fails. */
    private Run action(Path place, Map<String, String> inputs) throws Exception {
        Map<String, Object> action = new Yaml().load(Files.readString(place.resolve("action.yml")));
        Map<String, String> context =
                new HashMap<>(Map.of("github.action_repository || github.repository", "owner/assay"));
        Map<String, Map<String, String>> declared = at(action, "inputs");
        declared.forEach((input, about) -> context.put("inputs." + input, about.get("default")));
        context.putAll(Map.of("inputs.lab", "cart", "inputs.labs", "pack"));
        inputs.forEach((input, value) -> context.put("inputs." + input, value));
        List<Map<String, Object>> steps = at(action, "runs", "steps");
        Run last = null;
        for (Map<String, Object> step : steps) {
            if (Objects.equals(step.get("id"), "cache-mode")) {
                continue;
            }
            if (step.containsKey("uses")) {
                if (place.equals(ACTION)) {
                    assertTrue(evaluate(at(step, "with", "path"), context)
                            .matches("(.*/assay-\\w{16}/cache)/\\*\n!\\1/drafts\n"));
                }
                continue;
            }
            Path output = Files.createTempFile(folder, "output", "");
            Map<String, String> environment = new HashMap<>(Map.of(
                    "GITHUB_ACTIONS", "true",
                    "GITHUB_ACTION_PATH", place.toString(),
                    "GITHUB_SERVER_URL", serverUrl,
                    "GITHUB_STEP_SUMMARY", folder.resolve("summary.md").toString(),
                    "GITHUB_OUTPUT", output.toString()));
            Map<String, String> variables = at(step, "env");
            variables.forEach((variable, value) -> environment.put(variable, evaluate(value, context)));
            last = shell(evaluate(at(step, "run"), context), environment);
            for (String line : Files.readAllLines(output)) {
                String[] pair = line.split("=", 2);
                context.put("steps." + step.get("id") + ".outputs." + pair[0], pair[1]);
            }
            if (last.exitCode() != 0) {
                break;
            }
        }
        Map<String, String> outputs = new HashMap<>();
        Map<String, Map<String, String>> offered = at(action, "outputs");
        offered.forEach((output, about) -> outputs.put(output, evaluate(about.get("value"), context)));
        return new Run(Objects.requireNonNull(last).exitCode(), last.log(), outputs);
    }

    private static String evaluate(String text, Map<String, String> context) {
        return EXPRESSION
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(context.getOrDefault(found.group(1), "")));
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static <T> T at(Map<String, Object> yaml, String... keys) {
        Object value = yaml;
        for (String key : keys) {
            value = ((Map<?, ?>) value).get(key);
        }
        return (T) value;
    }

    private Run shell(String script, Map<String, String> variables) throws Exception {
        ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script)
                .directory(workspace.toFile())
                .redirectErrorStream(true);
        Path cache = Installation.fromSystemProperties().cache();
        shell.environment().keySet().removeIf(variable -> variable.startsWith("GITHUB_"));
        shell.environment()
                .putAll(Map.of(
                        "CI",
                        "true",
                        "no_proxy",
                        "localhost",
                        "TMPDIR",
                        folder.toString(),
                        "RUNNER_TEMP",
                        folder.toString(),
                        "ASSAY_JAVA_HOME",
                        System.getProperty("java.home"),
                        "JDK_JAVA_OPTIONS",
                        "-Dassay.aot=off \"-Dassay.cache=" + cache + "\""));
        shell.environment().putAll(variables);
        Process process = shell.start();
        process.getOutputStream().close();
        String log = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Run(Await.exit(process), log, Map.of());
    }
}
