package dev.assay.grader.cli.author;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportRunTest {
    @Test
    void theAdviceIncludesUpdateOnceTheLabExists(@TempDir Path pack) throws IOException {
        Path file = Path.of("bag.import.json");
        assertTrue(ImportRun.advice(file, pack, "bag").endsWith("--from bag.import.json"));
        Files.createFile(Files.createDirectories(pack.resolve("labs/bag")).resolve("lab.json"));
        assertTrue(ImportRun.advice(file, pack, "bag").endsWith("--from bag.import.json --update"));
    }
}
