package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.testing.Await;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What was published for students, as a student uses it: by its own launcher, in a folder with blanks in its name. */
@DisplayName("A student who has unpacked a lab")
@DisabledOnOs(OS.WINDOWS)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.CONCURRENT)
class StudentPackageIT {
    private Path folder;
    private Path project;

    private record Run(int exitCode, String output) {}

    @BeforeAll
    void published(@TempDir Path temporary) throws Exception {
        folder = temporary;
        project = Published.project("raft-election", folder.resolve("my labs"));
        PreparedCache.copyFor(project, folder.resolve("caches"));
    }

    /** Runs {@code ./assay} as from a terminal of one's own. */
    private Run assay(String... words) throws Exception {
        return assay(folder.resolve("caches"), "-Dassay.aot=off", words);
    }

    private Run assay(Path caches, String javaOptions, String... words) throws Exception {
        List<String> command = new ArrayList<>(List.of("./assay"));
        command.addAll(List.of(words));
        ProcessBuilder shell = new ProcessBuilder(command).directory(project.toFile()).redirectErrorStream(true);
        shell.environment().put("ASSAY_JAVA_HOME", System.getProperty("java.home"));
        shell.environment().remove("CI");
        shell.environment().put("HOME", folder.toString());
        shell.environment().put("XDG_CACHE_HOME", caches.toString());
        shell.environment().put("JDK_JAVA_OPTIONS", javaOptions);
        Process process = shell.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Run(Await.exit(process), output);
    }

    @Test
    @DisplayName(
            "types one command, has the first failure explained, and lets it happen again by the command that it names")
    void check() throws Exception {
        Run check = assay("check");
        assertEquals(1, check.exitCode(), check.output());
        assertTrue(check.output().contains("0 of 19 tests passed."), check.output());
        assertTrue(check.output().contains("hint  In start(), read the term"), check.output());
        Matcher again = Pattern.compile("rerun \\./assay (replay \\S+)").matcher(check.output());
        assertTrue(again.find(), check.output());
        Run replay = assay(again.group(1).split(" "));
        assertTrue(replay.output().contains("REPRODUCED"), replay.output());
        assertFalse(replay.output().contains("different build"), replay.output());
        assertFalse(Files.exists(project.resolve(".assay/cache")), "what is handed in would be large");
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    @DisplayName("gets the first verdict without waiting for the start-up caches, which are made afterwards")
    @Tag("nightly")
    void background() throws Exception {
        Path caches = folder.resolve("first caches");
        Run check = assay(caches, "-Dassay.aot=on", "check", "--out", folder.resolve("first check").toString());
        assertEquals(1, check.exitCode(), check.output());
        assertFalse(check.output().contains("building a start-up cache"), check.output());
        Path cache;
        try (Stream<Path> programs = Files.list(caches.resolve("assay"))) {
            cache = programs.findFirst().orElseThrow();
        }
        Path log = cache.resolve("prepare.log");
        while (!Files.readString(log).contains("building a start-up cache")) {
            Thread.sleep(200);
        }
        // The background process holds this lock until it has finished.
        try (FileChannel lock = FileChannel.open(cache.resolve("prepare.lock"), StandardOpenOption.WRITE)) {
            lock.lock();
        }
        try (Stream<Path> files = Files.list(cache)) {
            assertEquals(
                    List.of("child", "grader", "javac"),
                    files.map(file -> file.getFileName().toString())
                            .filter(name -> name.endsWith(".aot"))
                            .map(name -> name.substring(0, name.indexOf('-')))
                            .sorted()
                            .toList(),
                    Files.readString(log));
        }
    }

    @Test
    @DisplayName("can do so on a machine without a locale or a home, with files whose names are not ASCII")
    void bareMachine() throws Exception {
        // A shell makes them, for this JVM may be without a locale itself.
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", """
                        cp -R my\\ labs/raft-election bare && cd bare || exit 9
                        name=$(printf 'Gr\\303\\266\\303\\237e')
                        echo "package raft; final class $name {}" > "src/main/java/raft/$name.java"
                        mkdir -p -m 700 "$TMPDIR/assay-$(id -u)"
                        for shared in ../caches/assay/*; do
                            ours="$TMPDIR/assay-$(id -u)/${shared##*/}"
                            mkdir "$ours" && find "$shared" -maxdepth 1 -name '*.jar' -exec cp {} "$ours" ';'
                        done
                        exec ./assay check
                        """)
                .directory(folder.toFile())
                .redirectErrorStream(true);
        shell.environment().keySet().retainAll(Set.of("PATH"));
        shell.environment().put("LC_ALL", "C");
        shell.environment().put("TMPDIR", Files.createDirectory(folder.resolve("temporary")).toString());
        shell.environment().put("ASSAY_JAVA_HOME", System.getProperty("java.home"));
        shell.environment().put("JDK_JAVA_OPTIONS", "-Dassay.aot=off");
        Process process = shell.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(1, Await.exit(process), output);
        assertTrue(output.contains("0 of 19 tests passed."), output);
        assertFalse(output.contains("metered library"), "caches lie elsewhere: " + output);
        assertFalse(Files.exists(folder.resolve("bare/.assay/cache")), "what is handed in would be large");
    }

    @Test
    @DisplayName("is offered what can be done there, and told why there is no grade")
    void commands() throws Exception {
        Run help = assay("--help");
        for (String command : List.of("labs", "check", "stress", "replay", "explore", "run", "allowed", "doctor")) {
            assertTrue(help.output().contains("\n  " + command + " "), help.output());
        }
        assertFalse(help.output().matches("(?s).*\n  (grade|verify|skeleton|publish) .*"), help.output());
        Run grade = assay("grade", "raft-election", ".");
        assertEquals(2, grade.exitCode(), grade.output());
        assertTrue(grade.output().contains("`assay check` runs all tests that a project has"), grade.output());
    }

    @Test
    @DisplayName("can follow every link that there is to read")
    void links() throws Exception {
        Pattern link = Pattern.compile("\\]\\((?!https?:|#|mailto:)([^)#]+)[^)]*\\)");
        List<String> dead = new ArrayList<>();
        try (Stream<Path> files = Files.walk(project)) {
            for (Path page : files.filter(file -> file.toString().endsWith(".md")).toList()) {
                link.matcher(Files.readString(page)).results()
                        .filter(target -> !Files.exists(page.resolveSibling(target.group(1))))
                        .forEach(target -> dead.add("%s: %s".formatted(project.relativize(page), target.group(1))));
            }
        }
        assertEquals(List.of(), dead);
    }
}
