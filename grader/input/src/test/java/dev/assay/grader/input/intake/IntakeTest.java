package dev.assay.grader.input.intake;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.testing.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a folder may contain, and what becomes of it. */
class IntakeTest {
    @TempDir
    Path temp;

    private Path write(String path, String text) throws IOException {
        return write(path, text.getBytes(StandardCharsets.UTF_8));
    }

    private Path write(String path, byte[] bytes) throws IOException {
        Path file = temp.resolve("work").resolve(path);
        Files.createDirectories(file.getParent());
        return Files.write(file, bytes);
    }

    private SubmittedSources read() throws Rejected {
        return new Intake().read(temp.resolve("work").toString());
    }

    private String rejection(Rejected.Kind kind, String path) {
        Rejected rejected = assertThrows(Rejected.class, () -> new Intake().read(path));
        assertEquals(kind, rejected.kind(), rejected.getMessage());
        return rejected.getMessage();
    }

    private String ungradable() {
        String message = rejection(Rejected.Kind.UNGRADABLE, temp.resolve("work").toString());
        assertTrue(!message.contains(temp.toString()), "the path of a submission may not reach its score: " + message);
        return message;
    }

    private static List<String> paths(SubmittedSources submission) {
        return submission.files().stream().map(SourceFile::path).toList();
    }

    @Test
    void the_sources_of_a_maven_project_are_taken_and_everything_else_is_only_listed() throws Exception {
        write("src/main/java/raft/RaftServer.java", "class A {}");
        write("src/main/java/raft/Solution.java", "class B {}");
        write("src/main/java/raft/notes.txt", "hello");
        write("src/main/resources/META-INF/services/x.Y", "z");
        write("src/test/java/raft/OwnTest.java", "class OwnTest {}");
        write("pom.xml", "<project/>");
        write(".mvn/extensions.xml", "<extensions/>");
        write("Cheat.java", "class Cheat {}");
        write("target/classes/raft/RaftServer.class", "x");
        write("lib/evil.jar", "x");
        SubmittedSources submission = read();
        assertEquals(List.of("raft/RaftServer.java", "raft/Solution.java"), paths(submission));
        assertEquals(
                List.of(".mvn/", "Cheat.java", "lib/evil.jar", "pom.xml", "src/main/java/raft/notes.txt",
                        "src/main/resources/META-INF/services/x.Y", "src/test/java/raft/OwnTest.java", "target/"),
                submission.ignored());
    }

    @Test
    void without_a_source_root_all_java_files_are_taken_but_tests() throws Exception {
        write("raft/RaftServer.java", "class A {}");
        write("Solution.java", "class B {}");
        write("src/test/java/raft/OwnTest.java", "class OwnTest {}");
        assertEquals(List.of("Solution.java", "raft/RaftServer.java"), paths(read()));
    }

    @Test
    void a_project_inside_of_one_folder_too_many_is_found() throws Exception {
        write("my-raft-main/src/main/java/raft/RaftServer.java", "class A {}");
        assertEquals(List.of("raft/RaftServer.java"), paths(read()));
    }

    @Test
    void two_projects_at_once_are_refused_by_name() throws Exception {
        write("chat/src/main/java/chat/Chat.java", "class A {}");
        write("raft/src/main/java/raft/RaftServer.java", "class A {}");
        assertEquals(
                "the submission contains several projects (chat/src/main/java/, raft/src/main/java/); submit only one"
                        + " of them",
                ungradable());
    }

    @Test
    void a_package_may_bear_the_name_of_a_build_folder() throws Exception {
        write("src/main/java/raft/target/Hit.java", "class A {}");
        write("src/main/java/build/Built.java", "class A {}");
        assertEquals(List.of("build/Built.java", "raft/target/Hit.java"), paths(read()));
    }

    @Test
    void the_same_program_from_another_system_has_the_same_digest() throws Exception {
        Path file = write("src/main/java/raft/A.java", "class A {\n    int b;\n}\n");
        SubmittedSources here = read();
        Files.writeString(file, "\uFEFFclass A {\r\n    int b;\r\n}\r\n");
        SubmittedSources windows = read();
        assertEquals("class A {\n    int b;\n}\n", windows.files().getFirst().text());
        assertEquals(here, windows);
        Files.writeString(file, "class A {\n    int c;\n}\n");
        assertNotEquals(here.digest(), read().digest());
    }

    /** In the locale C Java cannot even make files with such names. */
    private static void assumeNamesAreUtf8() {
        assumeTrue("UTF-8".equals(System.getProperty("sun.jnu.encoding")));
    }

    @Test
    void a_name_typed_on_a_mac_has_the_same_digest() throws Exception {
        assumeNamesAreUtf8();
        Path composed = write("src/main/java/raft/Gr\u00f6\u00dfe.java", "class A {}");
        String digest = read().digest();
        Files.delete(composed);
        write("src/main/java/raft/Gro\u0308\u00dfe.java", "class A {}");
        assertEquals(digest, read().digest());
    }

    @Test
    void the_digest_knows_where_one_file_ends_and_the_next_begins() throws Exception {
        Path a = write("A.java", "xy");
        Path b = write("B.java", "z");
        String digest = read().digest();
        Files.writeString(a, "x");
        Files.writeString(b, "yz");
        assertNotEquals(digest, read().digest());
    }

    @Test
    void what_does_not_lie_beside_the_sources_does_not_change_the_digest() throws Exception {
        write("src/main/java/raft/A.java", "class A {}");
        String digest = read().digest();
        write("README.md", "hello");
        assertEquals(digest, read().digest());
    }

    @ParameterizedTest
    @ValueSource(strings = {"nowhere", "", "a\0b", "git:nowhere@HEAD", "git:nowhere", "git:", "git:@"})
    void what_is_not_there_is_a_mistake_of_the_caller(String path) {
        String message = rejection(Rejected.Kind.USAGE, path);
        assertTrue(message.contains("git:DIR@REF"), message);
    }

    @Test
    void a_file_that_is_no_archive_is_a_mistake_of_the_caller() throws Exception {
        Path file = write("pom.xml", "<project/>");
        assertTrue(rejection(Rejected.Kind.USAGE, file.toString()).endsWith(
                "is not a folder, an archive or a Java source file; give the path of the project folder"));
    }

    @Test
    void a_single_source_is_a_submission() throws Exception {
        Path file = write("Solution.java", "class A {}");
        assertEquals(read(), new Intake().read(file.toString()));
    }

    @Test
    void an_empty_folder_says_what_to_hand_in() throws Exception {
        Files.createDirectories(temp.resolve("work"));
        assertEquals(
                "the submission contains no Java source files; submit the project folder, which contains src/main/java",
                ungradable());
    }

    @Test
    void undecodable_bytes_in_a_comment_are_harmless() throws Exception {
        write("raft/A.java", "class A {\n    // caf\u00e9\n}".getBytes(StandardCharsets.ISO_8859_1));
        write("raft/B.java", "class B {}".getBytes(StandardCharsets.UTF_16));
        assertEquals(
                List.of("class A {\n    // caf\uFFFD\n}", "class B {}"),
                read().files().stream().map(SourceFile::text).toList());
        assertEquals(List.of(), read().warnings());
        assertEquals(List.of(), new Intake().receive(temp.resolve("work").toString()).report().doubts());
    }

    @Test
    void undecodable_bytes_in_code_are_a_warning_and_a_doubt() throws Exception {
        write("raft/A.java", "class A {\n    String s = \"caf\u00e9\";\n}".getBytes(StandardCharsets.ISO_8859_1));
        List<String> doubts = List.of("raft/A.java is not UTF-8, so its strings may be misread");

        assertEquals(List.of(2), read().warnings().stream().map(Diagnostic::line).toList());
        assertEquals(doubts, new Intake().receive(temp.resolve("work").toString()).report().doubts());
        assertEquals(doubts, new Intake().audit(read()).doubts(), "a push is audited from its stored sources");
    }

    @Test
    void only_a_file_that_was_stored_with_a_guessed_text_keeps_it() throws Exception {
        SourceFile stored = SourceFile.of("raft/A.java", "class A {} // \u00e4");
        write("raft/A.java", stored.text().getBytes(StandardCharsets.ISO_8859_1));
        write("raft/B.java", "class B {} // \u00e4".getBytes(StandardCharsets.ISO_8859_1));

        assertEquals(
                List.of(stored, SourceFile.of("raft/B.java", "class B {} // \uFFFD")),
                new Intake().keepingTexts(stored.digest()::equals).read(temp.resolve("work").toString()).files());
    }

    @Test
    void a_failed_search_for_a_stored_text_does_not_reject_the_submission() throws Exception {
        write("raft/A.java", "class A {} // \u00e4".getBytes(StandardCharsets.ISO_8859_1));
        Intake intake = new Intake().keepingTexts(_ -> {
            throw new IllegalStateException("the database is gone");
        });

        assertThrows(DiskFailure.class, () -> intake.receive(temp.resolve("work").toString()));
    }

    @Test
    void a_symbolic_link_is_never_followed() throws Exception {
        Path secret = Files.writeString(temp.resolve("Secret.java"), "class Secret {}");
        write("src/main/java/raft/A.java", "class A {}");
        Files.createSymbolicLink(temp.resolve("work/src/main/java/raft/Secret.java"), secret);
        assertEquals(
                "src/main/java/raft/Secret.java: is a symbolic link; submit the file itself, or delete the link",
                ungradable());
    }

    @Test
    void a_linked_folder_is_never_followed() throws Exception {
        Files.createDirectories(temp.resolve("elsewhere/src/main/java"));
        Files.createDirectories(temp.resolve("work"));
        Files.createSymbolicLink(temp.resolve("work/src"), temp.resolve("elsewhere/src"));
        Files.createSymbolicLink(temp.resolve("work/loop"), temp.resolve("work"));
        assertTrue(ungradable().contains("loop: is a symbolic link"));
    }

    @Test
    void names_that_other_systems_cannot_tell_apart_are_refused() throws Exception {
        assumeNamesAreUtf8();
        write("raft/RaftServer.java", "class A {}");
        write("raft/raftserver.java", "class A {}");
        write("raft/\u00c4.java", "class A {}");
        write("raft/A\u0308.java", "class A {}");
        String message = ungradable();
        assertTrue(message.contains("raft/raftserver.java: has the same name as raft/RaftServer.java on some file"
                + " systems, such as those that ignore case; rename one of them"), message);
        assertEquals(2, message.lines().count(), message);
    }

    @Test
    void names_with_invisible_characters_are_refused_and_shown_harmlessly() throws Exception {
        assumeNamesAreUtf8();
        write("raft/A\nB.java", "class A {}");
        write("raft/C\u202eavaj.java", "class A {}");
        write("raft/D\u001b[31m.java", "class A {}");
        write("raft/E\\F.java", "class A {}");
        String message = ungradable();
        assertEquals(
                """
                raft/A\\u{a}B.java: has an invisible character in its name; rename it
                raft/C\\u{202e}avaj.java: has an invisible character in its name; rename it
                raft/D\\u{1b}[31m.java: has an invisible character in its name; rename it
                raft/E\\F.java: has a backslash in its name; rename it, or create the archive with a different tool""",
                message);
    }

    @Test
    void files_beyond_the_limit_are_not_listed() throws Exception {
        write("raft/A.java", "class A {}");
        for (int i = 0; i < 101; i++) {
            write("data/" + i + ".txt", "");
        }
        IntakeLimits few = new IntakeLimits(10, 100, 300, 1000, 1000, 24, 300, 1000, 1000, Duration.ofSeconds(1));
        Rejected rejected = assertThrows(Rejected.class, () -> new Intake(few).read(temp.resolve("work").toString()));
        assertTrue(rejected.getMessage().startsWith("the submission has more than 100 files and folders"));
    }

    @Test
    void files_in_folders_that_are_skipped_do_not_count() throws Exception {
        write("src/main/java/raft/A.java", "class A {}");
        for (int i = 0; i < 20; i++) {
            write(".git/objects/" + i, "");
        }
        IntakeLimits few = new IntakeLimits(10, 10, 300, 1000, 1000, 24, 300, 1000, 1000, Duration.ofSeconds(1));
        assertEquals(List.of(".git/"), new Intake(few).read(temp.resolve("work").toString()).ignored());
    }

    @Test
    void folders_deep_within_each_other_are_skipped() throws Exception {
        write("raft/A.java", "class A {}");
        write("d/".repeat(100) + "B.java", "class B {}");
        assertEquals(List.of("d/".repeat(49)), read().ignored());
    }

    @Test
    void sources_that_are_too_large_or_too_many_are_refused() throws Exception {
        write("raft/Big.java", "x".repeat((256 << 10) + 1));
        assertEquals("raft/Big.java: is larger than 256 KB; split it into several files", ungradable());
        write("raft/Big.java", "x".repeat(256 << 10));
        assertEquals(1, read().files().size());
        for (int i = 0; i < 4; i++) {
            write("raft/Big" + i + ".java", "x".repeat(256 << 10));
        }
        assertEquals(
                "the source files are larger than 1024 KB in total; remove the ones that are not needed", ungradable());
        for (int i = 0; i < 301; i++) {
            write("raft/Small" + i + ".java", "x");
        }
        assertEquals("the submission has 306 Java source files; the limit is 300", ungradable());
    }

    @Test
    void a_pipe_that_nobody_writes_to_does_not_hold_up_the_grader() throws Exception {
        write("raft/A.java", "class A {}");
        Process mkfifo = new ProcessBuilder("mkfifo", temp.resolve("work/raft/B.java").toString()).start();
        assumeTrue(Await.exit(mkfifo) == 0);
        assertEquals(List.of("raft/B.java"), read().ignored());
    }
}
