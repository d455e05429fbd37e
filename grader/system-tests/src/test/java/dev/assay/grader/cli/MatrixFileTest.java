package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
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

    @BeforeEach
    void labWithOneBug() throws IOException {
        write("labs/paxos/lab.json", "{}");
        write("labs/paxos/pom.xml", "<fileset dir=\"${project.basedir}/../other/src\"/>");
        write("solutions/paxos/flawed/Bug/ABOUT", "caught by: A1");
    }

    @ParameterizedTest
    @MethodSource("dev.assay.grader.cli.PapersTest#labs")
    void noBuiltInMatrixIsStale(String lab) throws IOException {
        State state = new MatrixFile(Checkout.root(), manifest(lab)).state();
        assertTrue(state == State.CURRENT || state == State.UNKNOWN, "run: ./assay verify " + lab + " --matrix");
    }

    /** A matrix without digests is waiting to be recomputed. {@code verify} warns of it, and no release may have one. */
    @Tag("slow")
    @Tag("nightly")
    @ParameterizedTest
    @MethodSource("dev.assay.grader.cli.PapersTest#labs")
    void everyBuiltInMatrixIsCurrent(String lab) throws IOException {
        assertEquals(
                State.CURRENT,
                new MatrixFile(Checkout.root(), manifest(lab)).state(),
                "run: ./assay verify " + lab + " --matrix");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "labs/paxos/src/hidden/A.java",
                "labs/other/src/A.java",
                "solutions/paxos/reference/src/A.java",
                "solutions/paxos/flawed/Bug/A.java"
            })
    void codeMakesItStaleButCommentsAndLineEndingsDoNot(String path) throws IOException {
        write(path, "class A {\n}\n");
        file().write(MATRIX);

        write(path, "/**\r\n * Javadoc.\r\n */\r\nclass A {\r\n  // A comment.\r\n}\r\n");
        assertEquals(State.CURRENT, file().state());
        assertEquals(MATRIX.killers(), file().currentRows());

        write(path, "class A {\n  int limit;\n}\n");
        assertNothingIsCurrent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lab.json", "lib/library.jar", "checkstyle.xml"})
    void settingsMakeItStaleButATitleDoesNot(String path) throws IOException {
        file().write(MATRIX);
        write("labs/paxos/lab.json", "{\"title\": \"New\"}");
        assertEquals(State.CURRENT, file().state());

        write("labs/paxos/" + path, "{\"runtime\": \"threads\"}");
        assertNothingIsCurrent();
    }

    @Test
    void aBuggySolutionAffectsOnlyItsOwnRow() throws IOException {
        file().write(MATRIX);
        Path added = write("solutions/paxos/flawed/New.edit", "added");
        file().update(MATRIX);
        assertEquals(State.STALE, file().state());

        file().update(new KillMatrix(MATRIX.tests(), Map.of("New", Set.of())));
        assertEquals(State.CURRENT, file().state());
        assertEquals(Map.of("Bug", Set.of("A1"), "New", Set.of()), file().currentRows());

        Files.writeString(added, "edited");
        assertEquals(MATRIX.killers(), file().currentRows());

        Files.delete(added);
        assertEquals(MATRIX.killers(), file().currentRows());
        assertEquals(State.STALE, file().state());
    }

    @Test
    void anEditDuringTheComputationMakesItStale() throws IOException {
        MatrixFile before = file();
        write("solutions/paxos/flawed/Bug/ABOUT", "edited");
        before.write(MATRIX);
        assertNothingIsCurrent();
    }

    @Test
    void anEditedCellMakesItStale() throws IOException {
        file().write(MATRIX);
        Path saved = KillMatrix.file(folder, "paxos");
        Files.writeString(saved, Files.readString(saved).replace(" x ", " . "));
        assertNothingIsCurrent();
    }

    @Test
    void theDigestIsNoRowAndAnOlderFileIsNotCurrent() throws IOException {
        Path saved = KillMatrix.file(folder, "paxos");
        assertEquals(State.ABSENT, file().state());

        file().write(MATRIX);
        assertEquals(Optional.of(MATRIX), KillMatrix.read(Files.readString(saved)));

        Files.writeString(saved, MATRIX.text());
        assertEquals(State.UNKNOWN, file().state());
        assertEquals(Map.of(), file().currentRows());
    }

    private void assertNothingIsCurrent() throws IOException {
        assertEquals(State.STALE, file().state());
        assertEquals(Map.of(), file().currentRows());
    }

    private Path write(String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        return Files.writeString(folder.resolve(path), text);
    }

    private MatrixFile file() throws IOException {
        return new MatrixFile(folder, manifest("paxos"));
    }

    private static LabManifest manifest(String lab) {
        return LabManifest.read(Checkout.root().resolve("labs/" + lab + "/lab.json"));
    }
}
