package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A student works through file-storage in a project whose open tests use later code in place of the reference solution. */
class OpenStepsIT {
    private static final String SOURCES = "src/main/java/filestorage/";

    @TempDir
    Path folder;

    private String expect(int exitCode, String command, String... texts) throws Exception {
        Program.Result result = new Program(folder).run(command.split(" ", -1));
        String output = (result.out() + result.err()).replaceAll("\\s+", " ");
        assertEquals(exitCode, result.exitCode(), output);
        Stream.of(texts).forEach(text -> assertTrue(output.contains(text), text + " is missing in " + output));
        return output;
    }

    private void write(String... classes) throws Exception {
        for (String name : classes) {
            Files.copy(
                    Checkout.root().resolve("solutions/file-storage/reference/" + SOURCES + name + ".java"),
                    folder.resolve("work/" + SOURCES + name + ".java"),
                    StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private void edit(String name, String from, String to) throws Exception {
        Path file = folder.resolve("work/" + SOURCES + name + ".java");
        String source = Files.readString(file);
        assertTrue(source.contains(from), from);
        Files.writeString(file, source.replace(from, to));
    }

    @Test
    void aTestWaitsOnlyForCodeThatGradingTakesFromTheReference() throws Exception {
        expect(0, "start file-storage work");
        write("FixedChunker", "CdcChunker", "Parts", "ChunkUploader");
        expect(0, "check work --part B", "passed, 2 waiting 12 / 14", "B3 B4 wait for step C (Metadata.missing)");
        expect(1, "check work --test B3", "0 of 1 tests passed, and 1 waits");

        // The uploader itself calls a later stub, which would fail in grading too.
        edit("ChunkUploader", "// STUB: // TODO Cut and hash", "new Capacity().totalBytes(1, 1, 1); //");
        String own = expect(1, "check work --part B", "Next, write Capacity.totalBytes");
        assertFalse(own.contains("wait"), own);
    }

    @Test
    void aStressWorkloadWaitsForTheClassesThatGradingTakesFromTheReference() throws Exception {
        expect(0, "start raft-key-value work");
        String replica = "src/main/java/raftkv/MachineReplica.java";
        Files.copy(
                Checkout.root().resolve("solutions/raft-key-value/reference/" + replica),
                folder.resolve("work/" + replica),
                StandardCopyOption.REPLACE_EXISTING);

        expect(0, "check work --part A", "wait for step 4 (KeyValueMachine.apply)");
    }

    @Test
    void theFailuresOfALaterStepComeBeforeThoseThatItsCodeCauses() throws Exception {
        expect(0, "start file-storage work");
        write("Metadata", "Sweeper");
        edit("Sweeper", "listOlderThan(start - ", "listOlderThan(time.now() - ");

        expect(1, "check work --test C8", "✗ C8", "also ran your Sweeper.collect, from step E");
        String both = expect(
                1, "check work --test C8 --test E6", "C8 failed after running your code of step E", "Start with E6");
        assertTrue(both.contains("→ E "), both);
    }

    @Test
    void aTestWaitsForAStepThatIsNotAssigned() throws Exception {
        Files.writeString(
                folder.resolve("only-b.json"),
                "{\"schema\": \"assay/overrides/v1\", \"lab\": \"file-storage\", \"steps\": [\"B\"]}");
        expect(0, "publish students file-storage --open-tests --overrides only-b.json --out site");
        try (Stream<Path> files = Files.walk(folder.resolve("site"))) {
            Files.move(
                    files.filter(file -> file.endsWith("pom.xml"))
                            .findFirst()
                            .orElseThrow()
                            .getParent(),
                    folder.resolve("work"));
        }
        write("FixedChunker", "CdcChunker", "Parts", "ChunkUploader");
        expect(0, "check work", "B3 B4 wait for an unassigned step (Metadata.missing)", "2 wait for unwritten code");

        edit("Metadata", "throw new UnsupportedOperationException(\"Metadata.missing\");", "return Set.of();");
        expect(1, "check work", "✗ B3", "changes to an unassigned step can also fail it");
    }
}
