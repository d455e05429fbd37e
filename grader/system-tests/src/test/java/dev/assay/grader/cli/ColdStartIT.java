package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.assay.grader.bytecode.weave.Library;
import dev.assay.grader.core.Grader;
import dev.assay.grader.core.score.Audience;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.reports.ScoreJson;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A grade on a fresh CI machine, which rewrites the JDK's classes on demand and skips the traces of hidden tests. */
@FreshProcesses
class ColdStartIT {
    @Test
    void givesTheSameScoreAndWritesNoCache(@TempDir Path folder) throws Exception {
        Path sources = Files.createDirectory(folder.resolve("submission"));
        Path solutions = Checkout.root().resolve("solutions/key-value-server");
        try (var files = Files.list(solutions.resolve("reference/src/main/java/keyvalue"))) {
            for (Path file : files.toList()) {
                Files.writeString(
                        sources.resolve(file.getFileName()),
                        Files.readString(file).replace(".MAYBE", ".REFUSED"));
            }
        }
        Path cache = folder.resolve("cache");

        Program.Result cold = new Program(folder, Map.of("CI", "true", "ASSAY_CACHES", ""))
                .launch(
                        List.of("-Dassay.launched=yes", "-Dassay.cache=" + cache),
                        "grade",
                        "key-value-server",
                        "submission");

        assertEquals(0, cold.exitCode(), cold.err());
        assertEquals(List.of(), List.of(cache.toFile().list()), "a second attempt would have built the jar");
        Installation program = Installation.fromSystemProperties();
        Lab lab = program.labFolders().lab("key-value-server");
        try (Grader grader = Grader.verdictFirst(program, _ -> {})) {
            Library.in(program.cache(), program.simulatorJar(), false, _ -> {});
            var warm = (Grader.Graded.Verdict) grader.grade(lab, sources.toString(), Grader.Watcher.NOBODY);
            assertFalse(warm.traces().isEmpty());
            assertEquals(
                    new String(
                            ScoreJson.bytes(Audience.STUDENT.of(warm.card(), lab.manifest())), StandardCharsets.UTF_8),
                    Files.readString(folder.resolve("assay-out/score.json")));
        }
    }
}
