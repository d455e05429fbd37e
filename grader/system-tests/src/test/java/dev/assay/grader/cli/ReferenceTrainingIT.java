package dev.assay.grader.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An installed program has no sources of solutions, and workflows upload its caches. */
@FreshProcesses
class ReferenceTrainingIT {
    /** A cache contains the names of the classes that trained it. */
    private static final String CLASS_OF_REFERENCE = "keyvalue/OnceOnly$Answered";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void trainsOnTheCompiledReferenceExceptInCi(boolean isCi, @TempDir Path folder) throws Exception {
        Path home = Program.copyTo(folder.resolve("home"));
        Path log = folder.resolve("log");
        ProcessBuilder java = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Dassay.home=" + home,
                        "-cp",
                        home.resolve("lib") + "/*",
                        Assay.class.getName(),
                        "grade",
                        "key-value-server",
                        Checkout.root().resolve("skeletons/key-value-server").toString(),
                        "--audience=instructor")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        java.environment().put("ASSAY_CACHES", "wait");
        java.environment().compute("CI", (_, _) -> isCi ? "true" : null);
        Process process = java.start();
        try {
            assertTrue(process.waitFor(Program.PATIENCE_SECONDS, TimeUnit.SECONDS));
        } finally {
            process.destroy();
        }
        assertEquals(0, process.exitValue(), Files.readString(log));

        try (var caches = Files.newDirectoryStream(home.resolve("cache"), "child-*.aot")) {
            assertEquals(
                    !isCi,
                    Files.readString(caches.iterator().next(), ISO_8859_1).contains(CLASS_OF_REFERENCE));
        }
        String run = Files.readString(folder.resolve("assay-out/run.json"));
        assertTrue(Pattern.compile("\"cpuMillis\": \\d").matcher(run).find(), run);
        assertFalse(Files.readString(folder.resolve("assay-out/score.json")).contains("cpuMillis"));
    }
}
