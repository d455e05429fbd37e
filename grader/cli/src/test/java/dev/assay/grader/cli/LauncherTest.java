package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.cli.startup.OwnStart;
import dev.assay.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script {@code assay} in an otherwise empty checkout, with JDKs and a Maven that only tell how they are used. */
@DisabledOnOs(OS.WINDOWS)
class LauncherTest {
    @TempDir
    Path folder;

    private Path checkout;
    private Path jdk25;
    private Path jdk17;
    private Path built;

    @BeforeEach
    void anEmptyCheckoutThatIsBuilt() throws IOException {
        checkout = Files.createDirectories(folder.resolve("a checkout"));
        Files.copy(Checkout.root().resolve("assay"), checkout.resolve("assay"));
        Files.createDirectories(checkout.resolve("labs/kit/src"));
        Files.createDirectories(checkout.resolve("solutions"));
        Files.writeString(checkout.resolve("pom.xml"), "<project/>");
        built = Files.createDirectories(checkout.resolve("grader/cli/target/assay")).resolve("built");
        Files.createFile(built);
        Files.setLastModifiedTime(built, FileTime.from(Instant.now().plusSeconds(1)));
        jdk25 = jdk("jdk 25", "25.0.3", true);
        jdk17 = jdk("jdk-17", "17.0.15", true);
    }

    @Test
    void handsOverToTheJdkThatItIsTold() throws Exception {
        Run run = start(checkout.resolve("assay"), Map.of("ASSAY_JAVA_HOME", jdk25.toString()), "grade", "a b", "*");
        assertEquals(0, run.exitCode(), run.output());
        List<String> words = run.output().lines().toList();
        assertEquals("jdk 25", words.getFirst());
        assertTrue(words.contains("-Dassay.home=" + checkout.toRealPath().resolve("grader/cli/target/assay")));
        assertTrue(words.contains("-Dassay.root=" + checkout.toRealPath()));
        assertEquals(
                List.of("dev.assay.grader.cli.Assay", "grade", "a b", "*"),
                words.subList(words.size() - 4, words.size()));
    }

    @Test
    void tellsBuildScriptsItsJdkWithoutBuilding() throws Exception {
        Files.delete(built);
        Run run = start(checkout.resolve("assay"), Map.of("ASSAY_JAVA_HOME", jdk25.toString()), "--print-jdk");
        assertEquals(0, run.exitCode(), run.output());
        assertEquals(jdk25.toString(), run.output().strip());
    }

    @Test
    void startsWithTheFlagsThatTheCacheIsMadeFor() throws Exception {
        Run run = start(checkout.resolve("assay"), Map.of("ASSAY_JAVA_HOME", jdk25.toString()), "labs");
        List<String> words = run.output().lines().toList();
        assertEquals(OwnStart.FLAGS, words.stream().filter(OwnStart.FLAGS::contains).toList());
        assertTrue(words.stream().noneMatch(word -> word.contains("AOT")), run.output());
        String windows = Files.readString(Checkout.root().resolve("assay.cmd"));
        assertTrue(windows.contains(String.join(" ", OwnStart.FLAGS)), windows);
    }

    @Test
    void handsOverTheCacheOfAnEarlierStart() throws Exception {
        Path cache = Files.createDirectories(built.resolveSibling("cache")).resolve("grader-0123-4567.aot");
        Files.createFile(cache);
        Files.createFile(cache.resolveSibling("javac-0123-4567.aot"));
        Run run = start(checkout.resolve("assay"), Map.of("ASSAY_JAVA_HOME", jdk25.toString()), "labs");
        List<String> words = run.output().lines().toList();
        assertTrue(words.contains("-XX:AOTCache=" + cache.toRealPath()), run.output());
        // It is not ours to check: whatever its bytes are, Java has to look at all of them.
        assertTrue(words.contains("-XX:+VerifySharedSpaces"), run.output());
    }

    @Test
    void onlyClassCommandsPreferTheirOwnCacheAndTheUsualThresholds() throws Exception {
        Path folder = Files.createDirectories(built.resolveSibling("cache")).toRealPath();
        String general = "-XX:AOTCache=" + Files.createFile(folder.resolve("grader-0123-4567.aot"));
        Map<String, String> jdk = Map.of("ASSAY_JAVA_HOME", jdk25.toString());
        assertTrue(start(checkout.resolve("assay"), jdk, "class", "status").output().contains(general));

        String own = "-XX:AOTCache=" + Files.createFile(folder.resolve("class-grader-0123-4567.aot"));
        List<String> words = start(checkout.resolve("assay"), jdk, "class", "status").output().lines().toList();
        assertTrue(words.containsAll(List.of(own, "-XX:CompileThresholdScaling=1")), words::toString);
        assertTrue(start(checkout.resolve("assay"), jdk, "labs").output().contains(general));
    }

    @Test
    void ignoresACacheThatIsOlderThanAJar() throws Exception {
        Path cache = Files.createDirectories(built.resolveSibling("cache")).resolve("grader-0123-4567.aot");
        Files.setLastModifiedTime(Files.createFile(cache), FileTime.from(Instant.EPOCH));
        Files.createFile(Files.createDirectories(built.resolveSibling("lib")).resolve("rebuilt.jar"));
        Run run = start(checkout.resolve("assay"), Map.of("ASSAY_JAVA_HOME", jdk25.toString()), "labs");
        assertTrue(run.output().contains("dev.assay.grader.cli.Assay"), run.output());
        assertFalse(run.output().contains("-XX:AOTCache"), run.output());
    }

    @Test
    void worksThroughLinksAndFromElsewhere() throws Exception {
        Path first = Files.createSymbolicLink(folder.resolve("link one"), Path.of("a checkout/assay"));
        Path second = Files.createSymbolicLink(Files.createDirectory(folder.resolve("bin")).resolve("assay"),
                Path.of("../link one"));
        Run run = start(second, Map.of("ASSAY_JAVA_HOME", jdk25.toString()));
        assertTrue(run.output().contains("-Dassay.root=" + checkout.toRealPath()), run.output());
        assertTrue(Files.isSymbolicLink(first));
    }

    @Test
    void refusesOpenJ9() throws Exception {
        Files.writeString(jdk25.resolve("release"), "JVM_VARIANT=\"Openj9\"\nJAVA_VERSION=\"25\"\n");
        Run run = start(checkout.resolve("assay"), Map.of("ASSAY_JAVA_HOME", jdk25.toString()));
        assertEquals(4, run.exitCode());
        assertTrue(run.output().contains("Java 25 on OpenJ9, but Assay needs HotSpot"), run.output());
    }

    @Test
    void passesTheExitCodeOn() throws Exception {
        Run run = start(checkout.resolve("assay"), Map.of("ASSAY_JAVA_HOME", jdk25.toString(), "EXIT", "3"));
        assertEquals(3, run.exitCode());
    }

    @Test
    void passesOverJavaHomeWhenItIsAnotherRelease() throws Exception {
        Path home = Files.createDirectories(folder.resolve("home/.jdks"));
        Files.createSymbolicLink(home.resolve("temurin-25"), jdk25);
        Run run = start(checkout.resolve("assay"),
                Map.of("JAVA_HOME", jdk17.toString(), "HOME", folder.resolve("home").toString()));
        // Whichever JDK 25 of this machine it finds: at least there is the one in .jdks.
        assertFalse(run.output().contains("needs JDK"), run.output());
        assertFalse(run.output().startsWith("jdk-17"), run.output());
    }

    @Test
    void printsTheInstallCommandOfThisSystemIfThereIsNoJdk() throws Exception {
        // The machine that runs this test has a JDK 25, so this copy of the launcher accepts none.
        Path launcher = checkout.resolve("assay");
        Files.writeString(launcher, Files.readString(launcher).replace("each_jdk take", "false"));
        Path bin = Files.createDirectory(folder.resolve("stubs"));
        for (Map.Entry<String, String> system : Map.of(
                        "Darwin", "brew install --cask temurin@25", "Linux", "sudo apt install openjdk-25-jdk")
                .entrySet()) {
            for (String stub : List.of("uname", "apt-cache", "brew")) {
                Files.writeString(bin.resolve(stub), "#!/bin/sh\necho " + system.getKey() + "\n");
                Files.setPosixFilePermissions(bin.resolve(stub), PosixFilePermissions.fromString("rwx------"));
            }
            Run run = start(launcher, Map.of("PATH", bin + ":" + System.getenv("PATH")));
            assertEquals(4, run.exitCode());
            assertTrue(run.output().contains("\" install-jdk\nOr, as an administrator: " + system.getValue() + "\n"), run.output());
        }
        Files.writeString(bin.resolve("uname"), "#!/bin/sh\necho Linux aarch64\n");
        Files.writeString(bin.resolve("apt-cache"), "#!/bin/sh\nexit 100\n");
        Files.writeString(launcher, Files.readString(launcher).replace("has \"${command", "false \"${command"));
        String withoutPackage = start(launcher, Map.of("PATH", bin + ":" + System.getenv("PATH"))).output();
        assertTrue(withoutPackage.contains(" install-jdk\nDownload: "), withoutPackage);
    }

    @Test
    void saysWhatAnUnfitChoiceIs() throws Exception {
        Run old = start(checkout.resolve("assay"), Map.of("ASSAY_JAVA_HOME", jdk17.toString()));
        assertEquals(4, old.exitCode());
        String remedy = ". Set it to the folder of a JDK 25, or unset it.\n";
        assertEquals("assay: ASSAY_JAVA_HOME=%s is Java 17%s".formatted(jdk17, remedy), old.output());

        Run none = start(checkout.resolve("assay"), Map.of("ASSAY_JAVA_HOME", folder.toString()));
        assertEquals("assay: ASSAY_JAVA_HOME=%s is not a JDK%s".formatted(folder, remedy), none.output());

        Path runtime = jdk("jre", "25.0.1", false);
        Run noCompiler = start(checkout.resolve("assay"), Map.of("ASSAY_JAVA_HOME", runtime.toString()));
        assertEquals("assay: ASSAY_JAVA_HOME=%s is Java 25 without a compiler. Set it to the folder of a JDK 25, or unset it.\n"
                .formatted(runtime), noCompiler.output());
    }

    @Test
    void buildsWhenASourceIsNewerThanTheProgram() throws Exception {
        Files.setLastModifiedTime(built, FileTime.from(Instant.now().minus(Duration.ofHours(1))));
        Run run = start(checkout.resolve("assay"), Map.of("ASSAY_JAVA_HOME", jdk25.toString()));
        assertEquals(0, run.exitCode(), run.output());
        assertTrue(run.output().startsWith("assay: building"), run.output());
        assertTrue(Files.readString(checkout.resolve("maven-calls")).contains("JAVA_HOME=" + jdk25));
        assertTrue(run.output().contains("dev.assay.grader.cli.Assay"), run.output());
        assertFalse(Files.exists(checkout.resolve("target/building")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            grade chat paxos.zip    | -Dassay.partial -pl grader/cli,labs/chat
            verify chat paxos       | -Dassay.partial -pl grader/cli,labs/chat,labs/paxos
            --help                  | -Dassay.partial -pl grader/cli
            verify                  | -pl grader/cli
            grade                   | -Dassay.partial -pl grader/cli
            class update --help     | -Dassay.partial -pl grader/cli
            grade chatt .           | -pl grader/cli
            check chat . --on other | -pl grader/cli
            publish students chat   | -pl grader/cli
            """)
    void buildsOnlyWhatTheCommandNeeds(String command, String modules) throws Exception {
        twoLabsThatAreNotBuilt();
        start(checkout.resolve("assay"), Map.of("ASSAY_JAVA_HOME", jdk25.toString()), command.split(" "));
        assertEquals(List.of(modules), builds());
    }

    @Test
    void addsToAPartialBuildAndRepeatsItAfterAnEdit() throws Exception {
        twoLabsThatAreNotBuilt();
        Path launcher = checkout.resolve("assay");
        for (String lab : List.of("chat", "chat", "paxos", "chat")) {
            start(launcher, Map.of("ASSAY_JAVA_HOME", jdk25.toString()), "grade", lab, ".");
        }
        start(launcher, Map.of("ASSAY_JAVA_HOME", jdk25.toString(), "ASSAY_CACHES", "wait"), "grade", "chat", ".");
        Files.setLastModifiedTime(checkout.resolve("pom.xml"), FileTime.from(Instant.now().plusSeconds(60)));
        start(launcher, Map.of("ASSAY_JAVA_HOME", jdk25.toString()), "grade", "chat", ".");
        String withChat = "-Dassay.partial -pl grader/cli,labs/chat";
        assertEquals(List.of(withChat, "-Dassay.partial -pl labs/paxos", "-pl grader/cli", withChat), builds());
    }

    @Test
    void discardsTheOutputOfABuildThatWasKilled() throws Exception {
        Files.delete(built);
        Path jar = Files.createFile(checkout.resolve("grader/cli/target/half-written.jar"));
        Path launcher = checkout.resolve("assay");
        assertEquals(4, start(launcher, Map.of("ASSAY_JAVA_HOME", jdk25.toString(), "EXIT", "137")).exitCode());
        assertEquals(0, start(launcher, Map.of("ASSAY_JAVA_HOME", jdk25.toString())).exitCode());
        assertFalse(Files.exists(jar));
    }

    private void twoLabsThatAreNotBuilt() throws IOException {
        Files.delete(built);
        for (String lab : List.of("chat", "paxos")) {
            Files.createFile(Files.createDirectory(checkout.resolve("labs").resolve(lab)).resolve("lab.json"));
        }
    }

    private List<String> builds() throws IOException {
        return Files.readAllLines(checkout.resolve("maven-calls")).stream()
                .map(call -> call.replaceFirst(".* -Pno-unit-tests (.*) -am package", "$1"))
                .toList();
    }

    @Test
    void doesNotBuildWhenOnlyOutputsAreNewer() throws Exception {
        Path output = Files.createDirectories(checkout.resolve("labs/kit/target/classes")).resolve("A.class");
        Files.createFile(output);
        Files.setLastModifiedTime(output, FileTime.from(Instant.now().plusSeconds(60)));
        Run run = start(checkout.resolve("assay"), Map.of("ASSAY_JAVA_HOME", jdk25.toString()));
        assertFalse(run.output().contains("building"), run.output());
    }

    @Test
    void showsMavensWordsWhenTheBuildFails() throws Exception {
        Files.delete(built);
        Run run = start(checkout.resolve("assay"), Map.of("ASSAY_JAVA_HOME", jdk25.toString(), "EXIT", "1"));
        assertEquals(4, run.exitCode());
        assertTrue(run.output().contains("[ERROR] made up"), run.output());
        assertTrue(run.output().contains("the build failed"), run.output());
        assertFalse(run.output().contains("dev.assay.grader.cli.Assay"), run.output());
    }

    @ParameterizedTest
    @CsvSource({"true", "mkdir building", "mkdir building && touch building/$$"})
    void buildsWithoutSymbolicLinksWhateverADeadBuilderLeft(String deadBuilder) throws Exception {
        Files.delete(built);
        Path target = Files.createDirectories(checkout.resolve("target"));
        assertEquals(0, Await.exit(new ProcessBuilder("sh", "-c", deadBuilder).directory(target.toFile()).start()));
        stub("ln", "kill $PPID");
        stub("sleep", "");
        Run run = start(checkout.resolve("assay"), Map.of("ASSAY_JAVA_HOME", jdk25.toString()));
        assertEquals(0, run.exitCode(), run.output());
        assertEquals(1, builds().size());
    }

    @Test
    void waitsForALiveBuilderAndUsesItsResult() throws Exception {
        Files.delete(built);
        Path lock = Files.createDirectories(checkout.resolve("target/building"));
        Files.createFile(lock.resolve(String.valueOf(ProcessHandle.current().pid())));
        stub("sleep", "touch '%s'; rm -r '%s'".formatted(built, lock));
        Run run = start(checkout.resolve("assay"), Map.of("ASSAY_JAVA_HOME", jdk25.toString()));
        assertEquals(0, run.exitCode(), run.output());
        assertTrue(run.output().startsWith("assay: waiting for process"), run.output());
        assertFalse(Files.exists(checkout.resolve("maven-calls")));
    }

    @Test
    void givesUpIfTheLockCannotBeCreated() throws Exception {
        Files.delete(built);
        stub("mkdir", "[ \"$1\" = -p ]");
        stub("sleep", "");
        Run run = start(checkout.resolve("assay"), Map.of("ASSAY_JAVA_HOME", jdk25.toString()));
        assertEquals(4, run.exitCode());
        assertTrue(run.output().contains("cannot create"), run.output());
    }

    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @CsvSource({"sh assay, 80, 80", "bash assay < /dev/null, 57, 57", "sh assay, 0, ''", "sh assay | cat, 80, ''"})
    void passesOnTheWidthOfAPseudoTerminal(String command, int columns, String expected) throws Exception {
        Run run = start(Path.of("script"), Map.of("ASSAY_JAVA_HOME", jdk25.toString(), "SHELL", "/bin/sh"),
                "-qc", "cd 'a checkout'; stty rows 24 cols %d; %s".formatted(columns, command), "/dev/null");
        assertTrue(run.output().lines().anyMatch(("-Dassay.columns=" + expected)::equals), run.output());
    }

    @Test
    void asksForCurlIfWgetIsThatOfBusyBox() throws Exception {
        Path bin = stub("wget", "echo unrecognized option >&2; exit 1").getParent();
        stub("uname", "echo Darwin");
        Run run = start(checkout.resolve("assay"), Map.of("PATH", bin.toString(), "HOME", folder.toString()), "install-jdk");
        assertEquals(4, run.exitCode());
        assertTrue(run.output().endsWith("Install curl.\n"), run.output());
    }

    private Path stub(String program, String text) throws IOException {
        Path file = Files.createDirectories(folder.resolve("maven bin")).resolve(program);
        script(file, text);
        return file;
    }

    /** A JDK whose java prints the name of its folder and its arguments, a line each, and exits with $EXIT. */
    private Path jdk(String name, String version, boolean compiler) throws IOException {
        Path home = Files.createDirectories(folder.resolve(name));
        Files.writeString(
                home.resolve("release"),
                "IMPLEMENTOR=\"Nobody\"\nJAVA_VERSION=\"%s\"\nOS_ARCH=\"x\"\n".formatted(version));
        Files.createDirectory(home.resolve("bin"));
        script(home.resolve("bin/java"), "echo '%s'; printf '%%s\\n' \"$@\"; exit ${EXIT:-0}".formatted(name));
        if (compiler) {
            script(home.resolve("bin/javac"), "exit 1");
        }
        return home;
    }

    private Run start(Path launcher, Map<String, String> environment, String... arguments) throws Exception {
        Path bin = Files.createDirectories(folder.resolve("maven bin"));
        script(
                bin.resolve("mvn"),
                "echo \"JAVA_HOME=$JAVA_HOME $*\" >> maven-calls; echo '[ERROR] made up'; exit ${EXIT:-0}");
        List<String> command = new ArrayList<>(List.of(launcher.toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.contains("JAVA") || name.equals("ASSAY_CACHES"));
        builder.environment().put("PATH", bin + ":/usr/bin:/bin");
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes());
        assertTrue(process.waitFor(30, TimeUnit.SECONDS));
        return new Run(process.exitValue(), output);
    }

    private static void script(Path file, String text) throws IOException {
        Files.writeString(file, "#!/bin/sh\n" + text + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private record Run(int exitCode, String output) {}
}
