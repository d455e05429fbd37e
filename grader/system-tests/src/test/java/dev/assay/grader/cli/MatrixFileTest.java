package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.grader.lab.KillMatrix;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.lab.MatrixFile;
import dev.assay.grader.lab.MatrixFile.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A saved kill matrix shows whether it still describes its lab. */
final class MatrixFileTest {
    private static final KillMatrix MATRIX = new KillMatrix(List.of("A1"), Map.of("Bug", Set.of("A1")));

    @TempDir
    Path folder;

    @ParameterizedTest
    @MethodSource("dev.assay.grader.cli.PapersTest#labs")
    void noBuiltInMatrixIsStale(String lab) throws IOException {
        assertEquals(
                State.CURRENT,
                new MatrixFile(Checkout.root(), manifest(lab)).state(),
                "run: ./assay verify " + lab + " --matrix");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "labs/paxos/src/hidden/A.java",
                "solutions/paxos/reference/src/A.java",
                "solutions/paxos/flawed/Bug/A.java"
            })
    void codeMakesItStaleButCommentsAndLineEndingsDoNot(String path) throws IOException {
        MatrixFile file = emptyLab();
        Path source = folder.resolve(path);
        Files.createDirectories(source.getParent());
        Files.writeString(source, "class A {\n}\n");
        file.write(MATRIX);

        Files.writeString(source, "/**\r\n * Javadoc.\r\n */\r\nclass A {\r\n  // A comment.\r\n}\r\n");
        assertEquals(State.CURRENT, file.state());

        Files.writeString(source, "class A {\n  int limit;\n}\n");
        assertEquals(State.STALE, file.state());
    }

    @Test
    void theDigestIsNoRowAndAnOlderFileIsNotCurrent() throws IOException {
        MatrixFile file = emptyLab();
        Path saved = KillMatrix.file(folder, "paxos");
        assertEquals(State.ABSENT, file.state());

        file.write(MATRIX);
        assertEquals(Optional.of(MATRIX), KillMatrix.read(Files.readString(saved)));

        Files.writeString(saved, MATRIX.text());
        assertEquals(State.UNKNOWN, file.state());
    }

    private MatrixFile emptyLab() throws IOException {
        Files.createDirectories(folder.resolve("solutions/paxos"));
        return new MatrixFile(folder, manifest("paxos"));
    }

    private static LabManifest manifest(String lab) {
        return LabManifest.read(Checkout.root().resolve("labs/" + lab + "/lab.json"));
    }
}
