package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.testing.Await;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The README's first commands, in a copy of the checkout in which nothing has been built. */
@DisabledOnOs(OS.WINDOWS)
@FreshProcesses
class FirstUseIT {
    private static final String GRADE = "./assay grade raft-election solutions/raft-election/reference";

    @TempDir
    Path folder;

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    @DisplayName("a partial build gives the score of a full build, and the caches follow the grade")
    @Tag("nightly")
    void partialBuild() throws Exception {
        shell("tar -C \"$CHECKOUT\" --exclude=target -cf - .mvn mvnw mvnw.cmd assay assay.cmd pom.xml LICENSE README.md"
                + " docs grader handouts labs skeletons solutions | tar -xf -");
        Path home = folder.resolve("grader/cli/target/assay");

        shell("./assay start key-value-server");
        shell("CI=true ./assay grade key-value-server solutions/key-value-server/reference --out ci");
        assertFalse(Files.exists(home.resolve("cache/prepare.log")), "in CI, no process outlives a command");
        String first = shell(GRADE);
        // This grade runs while the first one's background process is at work.
        String second = shell(GRADE + " --out second");
        while (!Files.readString(home.resolve("cache/prepare.log")).contains("building a start-up cache")) {
            Thread.sleep(200);
        }
        try (FileChannel lock = FileChannel.open(home.resolve("cache/prepare.lock"), StandardOpenOption.WRITE)) {
            lock.lock();
        }

        assertTrue(first.contains("building the lab raft-election"), first);
        assertFalse(first.contains("start-up cache") || second.contains("building"), first + second);
        assertEquals(List.of("key-value-server", "raft-election"), names(home.resolve("labs")));
        assertFalse(Files.exists(folder.resolve("grader/core/target/test-classes")), "unit tests are not compiled");
        assertEquals(
                List.of("child", "grader", "javac"),
                names(home.resolve("cache")).stream()
                        .filter(name -> name.endsWith(".aot"))
                        .map(name -> name.substring(0, name.indexOf('-')))
                        .toList());
        new Program(folder).run("grade", "raft-election", StudentProject.REFERENCE.toString(), "--out", "full");
        for (String partial : List.of("assay-out", "second")) {
            assertEquals(
                    Files.readString(folder.resolve("full/score.json")),
                    Files.readString(folder.resolve(partial).resolve("score.json")));
        }
    }

    private static List<String> names(Path parent) throws IOException {
        try (Stream<Path> files = Files.list(parent)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    private String shell(String command) throws Exception {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", command)
                .directory(folder.toFile())
                .redirectErrorStream(true);
        shell.environment().put("CHECKOUT", Checkout.root().toString());
        shell.environment().put("ASSAY_JAVA_HOME", System.getProperty("java.home"));
        shell.environment().keySet().removeAll(Set.of("ASSAY_CACHES", "CI", "MAVEN_PROJECTBASEDIR"));
        Process process = shell.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, Await.exit(process), output);
        return output;
    }
}
