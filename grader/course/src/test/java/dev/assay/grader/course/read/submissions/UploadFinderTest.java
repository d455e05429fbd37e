package dev.assay.grader.course.read.submissions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.grader.course.FakeCourse;
import dev.assay.grader.course.UnusableDataException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("What a class has handed in")
class UploadFinderTest {
    @TempDir
    private Path folder;

    private ClassFiles files() {
        return new ClassFiles(folder);
    }

    private static UploadFinder in(Path place) throws IOException, UnusableDataException {
        return ClassFiles.find(place, Optional.empty());
    }

    private static List<String> ids(UploadFinder finder) {
        return finder.uploads().stream().map(one -> ClassFiles.id(one)).toList();
    }

    @Test
    @DisplayName("is a folder or an archive a student, and what else lies there is named")
    void folders() throws Exception {
        files().source("alice/src/main/java/raft/Solution.java").project("bob.zip").file("cleo.tar.gz")
                .file("notes.txt").file(".DS_Store");
        try (UploadFinder finder = in(folder)) {
            assertEquals(List.of("alice", "bob", "cleo"), ids(finder));
            assertEquals(List.of("notes.txt: skipped, because it is not a submission"), finder.remarks());
        }
    }

    @Test
    @DisplayName("is the same with folders around it, and with a file beside them")
    void wrapped() throws Exception {
        files().project("autumn/handed-in/anna.zip").project("autumn/handed-in/ben.zip").file("autumn/notes.txt");
        try (UploadFinder finder = in(folder)) {
            assertEquals(List.of("anna", "ben"), ids(finder));
            assertEquals(List.of("notes.txt: skipped, because it is not a submission"), finder.remarks());
        }
        Path zip = folder.resolve("handed-in.zip");
        new ClassFiles(folder.resolve("packed")).project("handed-in/anna.zip").file("handed-in/notes.txt").zipTo(zip);
        try (UploadFinder finder = in(zip)) {
            assertEquals(List.of("anna"), ids(finder), "the only one in a folder that was packed");
        }
    }

    @Test
    @DisplayName("is by the only student of a folder, not by the packages of a program")
    void only() throws Exception {
        files().project("anna/project.zip");
        try (UploadFinder finder = in(folder)) {
            assertEquals(List.of("anna"), ids(finder));
        }
        files().source("anna/Main.java").source("anna/raft/Solution.java").source("anna/store/Disk.java");
        try (UploadFinder finder = in(folder)) {
            assertEquals(List.of("anna"), ids(finder));
        }
    }

    @Test
    @DisplayName("is told from what platforms call files, also where several have written into one folder")
    void platforms() throws Exception {
        files().project("Ann Lee_4711_assignsubmission_file/project.zip").project("doejane_LATE_123_98765_raft.zip");
        try (UploadFinder finder = in(folder)) {
            assertEquals(List.of("123", "4711"), ids(finder).stream().sorted().toList());
            assertTrue(ClassFiles.students(finder).stream().anyMatch(one -> one.name().equals("Ann Lee")));
            assertTrue(finder.uploads().getLast().path().endsWith("project.zip"), "the zip in Moodle's folder");
        }
    }

    @Test
    @DisplayName("is never somebody else's, whatever a student calls a file")
    void borrowed() throws Exception {
        files().project("doejane_123_98765_x_456_assignsubmission_file_a_attempt_2026-10-09-20-15-33_b.zip")
                .file("eve/notes.txt").project("doejane_123_98766_x.zip");
        Files.createSymbolicLink(folder.resolve("eve/mine.zip"), folder.resolve("doejane_123_98766_x.zip"));
        try (UploadFinder finder = in(folder)) {
            assertEquals(List.of("123", "123", "eve"), ids(finder));
            assertEquals(folder.resolve("eve").toString(), finder.uploads().getLast().path());
        }
    }

    @Test
    @DisplayName("is unpacked though one has a name that cannot be, and with umlauts as Windows packs them")
    void names() throws Exception {
        Path zip = folder.resolve("download.zip");
        ClassFiles.zip(
                zip, Charset.forName("IBM850"),
                List.of("Jörg.zip", "eve_1_2_" + "x".repeat(250) + ".zip", "Zoë.zip", "class\\Max.zip"));
        try (UploadFinder finder = in(zip)) {
            assertEquals(List.of("1", "Jörg", "Zoë", "class"), ids(finder));
            assertEquals(List.of(), finder.remarks());
        }
    }

    @Test
    @DisplayName("is found though one folder cannot be read")
    void locked() throws Exception {
        files().source("ann/A.java").source("bob/B.java");
        Path locked = folder.resolve("bob");
        assumeTrue(locked.toFile().setReadable(false) && !Files.isReadable(locked), "root reads everything");
        try (UploadFinder finder = in(folder)) {
            assertEquals(List.of("ann", "bob"), ids(finder));
        } finally {
            locked.toFile().setReadable(true);
        }
    }

    @Test
    @DisplayName("is unpacked from a platform's zip, never to a place outside, and nothing of it stays")
    void zips() throws Exception {
        Path zip = folder.resolve("download.zip");
        ClassFiles.zip(zip, StandardCharsets.UTF_8, List.of("a_1_2_x.zip", "b_3_4_x.zip", "../../evil.zip"));
        Path unpacked;
        try (UploadFinder finder = in(zip)) {
            assertEquals(List.of("1", "3", "evil"), ids(finder));
            assertEquals(Path.of(finder.uploads().getFirst().path()).resolveSibling("evil.zip").toString(), finder.uploads().getLast().path());
            unpacked = Path.of(finder.uploads().getFirst().path()).getParent();
        }
        assertFalse(Files.exists(unpacked));
    }

    @Test
    @DisplayName("is read from all parts of a large download")
    void parts() throws Exception {
        new ClassFiles(folder.resolve("1")).project("handed-in/anna.zip").project("handed-in/cleo.zip")
                .zipTo(folder.resolve("drive-download-20261009T201533Z-001.zip"));
        new ClassFiles(folder.resolve("2")).project("handed-in/ben.zip")
                .zipTo(folder.resolve("drive-download-20261009T201533Z-002.zip"));
        try (UploadFinder finder = in(folder.resolve("drive-download-20261009T201533Z-002.zip"))) {
            assertEquals(List.of("anna", "ben", "cleo"), ids(finder));
        }
    }

    @Test
    @DisplayName("is refused with the way out where it is a single submission, nothing at all, or a spreadsheet")
    void unfit() throws Exception {
        files().source("one/src/main/java/A.java");
        Files.writeString(folder.resolve("grades.ods"), "PK\3\4 and so on");
        assertTrue(message(folder.resolve("one")).contains("single submission"));
        assertTrue(message(folder.resolve("nowhere")).contains("is not a folder"));
        assertTrue(message(folder.resolve("grades.ods")).contains("or as \"CSV UTF-8\""));
    }

    private static String message(Path place) {
        return assertThrows(UnusableDataException.class, () -> in(place).close()).getMessage();
    }

    @Test
    void aCanvasAttemptIsNamedAfterASourceAndNotAfterAReport(@TempDir Path home) throws Exception {
        try (FakeCourse course = new FakeCourse(home)) {
            course.write("in/ada_501_901_Solution.java", "package kv; class Solution {}");
            course.write("in/ada_501_902_report.pdf", "%PDF");
            course.grade("in");
            assertEquals("ada_501_901_Solution.java", course.book.ledger().attempts("kv").getFirst().origin());
        }
    }
}
