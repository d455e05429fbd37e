package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.testing.Await;
import dev.assay.testing.Watchdog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** A test that hangs costs minutes, and not the whole run. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class TimeLimitsTest {
    private ExtensionContext context;

    @RegisterExtension
    final BeforeEachCallback keepContext = given -> context = given;

    /** Maven does not run nested classes by themselves. */
    static class Hanging {
        @Test
        void readsForever() throws IOException {
            assertEquals(
                    -1,
                    new ProcessBuilder("sleep", "100").start().getInputStream().read());
        }

        public static void main(String[] none) {
            LauncherFactory.create()
                    .execute(LauncherDiscoveryRequestBuilder.request()
                            .selectors(DiscoverySelectors.selectClass(Hanging.class))
                            .configurationParameter(Watchdog.LIMIT, "3")
                            .build());
        }
    }

    @Test
    void mavenSetsALimit() {
        assertTrue(
                context.getConfigurationParameter(Watchdog.LIMIT).orElseThrow().matches("[1-9][0-9]*"));
    }

    @Test
    void aTestThatCannotBeInterruptedEndsItsJvmAndIsNamed(@TempDir Path folder) throws Exception {
        Path log = folder.resolve("log");
        Process jvm = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Hanging.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();

        assertEquals(1, Await.exit(jvm));
        String output = Files.readString(log);
        assertTrue(output.contains("No test has started or finished for 3 s"), output);
        assertTrue(output.contains("Hanging.main"), output);
    }

    @Test
    void aProcessThatDoesNotEndIsKilledAndNamed() throws Exception {
        Process sleep = new ProcessBuilder("sleep", "100").start();

        AssertionError error = assertThrows(AssertionError.class, () -> Await.exit(sleep, Duration.ofMillis(50)));

        assertTrue(error.getMessage().endsWith("sleep 100"), error.getMessage());
        assertNotEquals(0, Await.exit(sleep));
    }

    @Test
    void noTestWaitsForAProcessWithoutALimit() throws Exception {
        String found = new Shell(Checkout.root())
                .run(
                        0,
                        "grep -rlE '[.]waitFor[(][)]|onExit[(][)][.](join|get)[(][)]' --include='*.java'"
                                + " grader/*/src/test/java labs/framework/*/src/test labs/framework/*/src/contracts");

        // That class has the call in the text of a submission.
        assertEquals(
                List.of("RefusedClassesIT.java"),
                found.lines()
                        .map(path -> Path.of(path).getFileName().toString())
                        .toList());
    }
}
