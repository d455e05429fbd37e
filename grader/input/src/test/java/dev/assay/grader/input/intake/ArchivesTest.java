package dev.assay.grader.input.intake;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Archives of all kinds: what one of them can do, all can, and what is a trap in one of them is one in all. */
@Tag("slow")
class ArchivesTest {
    private static final String A = "src/main/java/raft/A.java";

    @TempDir
    Path temp;

    private SubmittedSources read(String fileName, byte[] archive) throws IOException, Rejected {
        return new Intake().read(Files.write(temp.resolve(fileName), archive).toString());
    }

    private Rejected rejected(String fileName, byte[] archive) {
        Rejected rejected = assertThrows(Rejected.class, () -> read(fileName, archive));
        assertEquals(Rejected.Kind.UNGRADABLE, rejected.kind(), rejected.getMessage());
        assertFalse(rejected.getMessage().contains(temp.toString()), rejected.getMessage());
        return rejected;
    }

    private static List<String> paths(SubmittedSources submission) {
        return submission.files().stream().map(SourceFile::path).toList();
    }

    private static ArchiveBuilder project(ArchiveBuilder.Kind kind) throws IOException {
        return kind.builder().with("lab/pom.xml", "<project/>").with("lab/" + A, "class A { /* \u00e4 */ }");
    }

    @ParameterizedTest
    @EnumSource
    void the_same_project_is_the_same_submission_however_it_is_packed(ArchiveBuilder.Kind kind) throws Exception {
        byte[] archive = project(kind).bytes();
        SubmittedSources submission = read(kind.fileName, archive);
        assertEquals(List.of(SourceFile.of("raft/A.java", "class A { /* \u00e4 */ }")), submission.files());
        assertEquals(List.of("lab/pom.xml"), submission.ignored());
        assertEquals(submission, read("called-otherwise.zip", archive));
        assertEquals(submission, read("lab1", archive));
        ArchiveBuilder outer = ArchiveBuilder.Kind.ZIP.builder().with("a.txt", "notes");
        outer.file("handed in/lab1", archive);
        assertEquals(submission, read("outer.zip", outer.bytes()));
        byte[] report = kind.builder().with("word/document.xml", "").bytes();
        assertEquals(Rejected.Kind.USAGE, assertThrows(Rejected.class, () -> read("a.docx", report)).kind());
        assertEquals("lab/src/main/java/", new Intake().sourceRoot(temp.resolve(kind.fileName).toString()));
        assertTrue(new Intake().holdsSources(temp.resolve(kind.fileName).toString()));
    }

    @ParameterizedTest
    @EnumSource
    void names_may_begin_with_a_dot_or_have_backslashes(ArchiveBuilder.Kind kind) throws Exception {
        byte[] archive = kind.builder().with("./src/main/java/raft/A.java", "")
                .with("src\\main\\java\\raft\\B.java", "").bytes();
        assertEquals(List.of("raft/A.java", "raft/B.java"), paths(read(kind.fileName, archive)));
    }

    @ParameterizedTest
    @EnumSource
    void what_systems_add_is_ignored(ArchiveBuilder.Kind kind) throws Exception {
        ArchiveBuilder archive = project(kind)
                .with("__MACOSX/lab/src/main/java/raft/._A.java", "\0\5\26\7")
                .with("lab/src/main/java/raft/._A.java", "\0\5\26\7")
                .with("lab/src/main/java/Thumbs.db", "");
        archive.link("lab/src/main/java/raft/.#A.java", "me@laptop.4711");
        assertEquals(List.of("raft/A.java"), paths(read(kind.fileName, archive.bytes())));
    }

    @ParameterizedTest
    @EnumSource
    void an_archive_in_an_archive_is_read(ArchiveBuilder.Kind kind) throws Exception {
        for (ArchiveBuilder.Kind outer : ArchiveBuilder.Kind.values()) {
            ArchiveBuilder archive = outer.builder().with("notes.txt", "");
            archive.file("handed in/" + kind.fileName, project(kind).bytes());
            assertEquals(List.of("raft/A.java"), paths(read(outer.fileName, archive.bytes())), outer.fileName);
        }
    }

    @ParameterizedTest
    @EnumSource
    void traps_are_refused(ArchiveBuilder.Kind kind) throws Exception {
        for (String name : List.of("../A.java", "src/../../A.java", "/etc/A.java", "C:\\A.java", "..\\A.java")) {
            assertEquals(
                    ("the archive has an entry that points outside the archive: %s; create the archive from the project"
                            + " folder itself").formatted(name),
                    rejected(kind.fileName, project(kind).with(name, "").bytes()).getMessage());
        }
        assertEquals(
                "the archive has two entries named lab/" + A + "; create the archive again",
                rejected(kind.fileName, project(kind).with("lab/" + A, "").bytes()).getMessage());
        ArchiveBuilder linked = project(kind);
        linked.link("lab/src/main/java/raft/B.java", "/etc/passwd");
        assertTrue(rejected(kind.fileName, linked.bytes()).getMessage().startsWith(
                "lab/src/main/java/raft/B.java: is a symbolic link"));
    }

    @ParameterizedTest
    @EnumSource
    void limits_hold(ArchiveBuilder.Kind kind) throws Exception {
        assertEquals(
                "raft/Big.java: is larger than 256 KB; split it into several files",
                rejected(kind.fileName, project(kind).with("lab/src/main/java/raft/Big.java", "x".repeat(1 << 20))
                        .bytes()).getMessage());
        ArchiveBuilder many = kind.builder();
        for (int i = 0; i < 101; i++) {
            many.file("d/" + i, new byte[0]);
        }
        assertTrue(rejectedWithSmallLimits(kind.fileName, many.bytes())
                .startsWith("the submission has more than 100 files and folders"));
    }

    private String rejectedWithSmallLimits(String fileName, byte[] archive) throws IOException {
        IntakeLimits few = new IntakeLimits(100, 100, 10, 1_000, 1_000, 24, 300, 4 << 20, 2 << 20, Duration.ofSeconds(1));
        Path file = Files.write(temp.resolve(fileName), archive);
        return assertThrows(Rejected.class, () -> new Intake(few).read(file.toString())).getMessage();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "ZIP")
    void unpacking_ends_at_the_limit(ArchiveBuilder.Kind kind) throws Exception {
        ArchiveBuilder bomb = project(kind);
        bomb.file("zeros", new byte[3 << 20]);
        assertEquals(
                "the archive unpacks to more than 2 MB; include only the project's source files",
                rejectedWithSmallLimits(kind.fileName, bomb.bytes()));
    }

    @Test
    void archives_within_each_other_share_one_budget_and_come_to_an_end() throws Exception {
        byte[] inner = project(ArchiveBuilder.Kind.ZIP).bytes();
        for (int i = 0; i < 20; i++) {
            ArchiveBuilder outer = ArchiveBuilder.Kind.ZIP.builder();
            outer.file("work.zip", inner);
            inner = outer.bytes();
        }
        assertTrue(rejected("deep.zip", inner).getMessage().endsWith(
                "the submission has too many nested archives; submit the project folder itself"));
        ArchiveBuilder wide = ArchiveBuilder.Kind.ZIP.builder();
        for (int i = 0; i < 5; i++) {
            wide.file("zeros" + i + ".tar", new byte[1 << 20]);
        }
        assertTrue(rejectedWithSmallLimits("wide.zip", wide.bytes()).contains("unpacks to more than 2 MB"));
    }

    @Test
    void the_archive_with_sources_is_taken_and_what_could_not_be_read_is_told() throws Exception {
        ArchiveBuilder folder = ArchiveBuilder.Kind.ZIP.builder();
        folder.file("work-log.zip", ArchiveBuilder.Kind.ZIP.builder().with("log.txt", "").bytes());
        folder.file("raft.tgz", project(ArchiveBuilder.Kind.TAR_GZ).bytes());
        assertEquals(List.of(), read("work.zip", folder.bytes()).notes());
        folder.with("old.rar", "Rar!\u001a\7\0");
        SubmittedSources submission = read("work.zip", folder.bytes());
        assertEquals(List.of("raft/A.java"), paths(submission));
        assertEquals(
                List.of(new Diagnostic("old.rar", 0, 0, Diagnostic.Severity.WARNING,
                        "was ignored: the archive format RAR is not supported; submit the project folder as a .zip")),
                submission.notes());
        folder.file("raft-2.zip", ArchiveBuilder.Kind.ZIP.builder().with(A, "class A { int b; }").bytes());
        assertEquals(
                "the submission contains several projects (raft-2.zip/src/main/java/, raft.tgz/lab/src/main/java/);"
                        + " submit only one of them",
                rejected("work.zip", folder.bytes()).getMessage());
    }

    @Test
    void sources_beside_an_archive_are_the_submission() throws Exception {
        ArchiveBuilder folder = ArchiveBuilder.Kind.ZIP.builder().with("A.java", "class A {}");
        folder.file("backup.zip", project(ArchiveBuilder.Kind.ZIP).bytes());
        SubmittedSources submission = read("work.zip", folder.bytes());
        assertEquals(List.of("A.java"), paths(submission));
        assertEquals(List.of("backup.zip"), submission.ignored());
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            RAR,              526172211a070100
            Zstandard,        28b52ffd00000000
            lzip,             4c5a495001000000
            compress (.Z),    1f9d900000000000
            CAB,              4d53434600000000
            LHA,              1a002d6c68352d00
            ARJ,              60ea000000000000
            ACE,              000000000000002a2a4143452a2a
            """)
    void other_kinds_are_named_with_the_way_out(String kind, String bytes) {
        assertEquals(
                "the archive format %s is not supported; submit the project folder as a .zip"
                        .formatted(kind),
                rejected("work.rar", HexFormat.of().parseHex(bytes)).getMessage());
    }

    @Test
    void a_single_packed_file_and_a_damaged_archive_say_what_they_are() throws Exception {
        byte[] tar = project(ArchiveBuilder.Kind.TAR_GZ).bytes();
        assertEquals(
                "the archive cannot be read as a tar file compressed with gzip: it is damaged or incomplete; create the"
                        + " archive again",
                rejected("work.tgz", Arrays.copyOf(tar, tar.length / 2)).getMessage());
        assertEquals(
                "the archive cannot be read as a 7z: it is damaged or incomplete; create the archive again",
                rejected("work.7z", Arrays.copyOf(project(ArchiveBuilder.Kind.SEVEN_Z).bytes(), 100)).getMessage());
        assertTrue(rejected("work.tar", "hello".getBytes(StandardCharsets.UTF_8)).getMessage().startsWith(
                "the archive cannot be read"));
    }

    @Test
    void an_archives_name_has_a_stem() {
        assertEquals(Optional.of("raft"), Archives.stem("raft.tar.gz"));
        assertEquals(Optional.of("Raft"), Archives.stem("Raft.ZIP"));
        assertEquals(Optional.of("raft"), Archives.stem("raft.rar"));
        assertEquals(Optional.empty(), Archives.stem("raft.java"));
    }
}
