package dev.assay.grader.input.intake;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.testing.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Revisions of real repositories, read by the real git. */
class GitTreeTest {
    private static final String A = "src/main/java/raft/A.java";

    @TempDir
    Path temp;

    private Path repository;

    @BeforeEach
    void repository() throws Exception {
        repository = Files.createDirectories(temp.resolve("a@b"));
        git("init", "-q", "-b", "main");
    }

    private String git(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("git", "-C", repository.toString(), "-c", "user.name=Ada",
                "-c", "user.email=ada@example.org", "-c", "core.autocrlf=false"));
        command.addAll(List.of(arguments));
        ProcessBuilder git = new ProcessBuilder(command).redirectErrorStream(true);
        git.environment().putAll(Map.of("GIT_CONFIG_NOSYSTEM", "1", "GIT_CONFIG_GLOBAL", "/dev/null"));
        Process process = git.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, Await.exit(process), said);
        return said.strip();
    }

    private Path write(String path, String text) throws IOException {
        Path file = repository.resolve(path);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private void commit() throws Exception {
        git("add", "-A");
        git("commit", "-q", "-m", "work");
    }

    private SubmittedSources read(String ref) throws Rejected {
        return new Intake().read("git:" + repository + "@" + ref);
    }

    private Rejected rejected(String ref) {
        return assertThrows(Rejected.class, () -> read(ref));
    }

    @Test
    void a_revision_equals_the_folder_that_it_was_made_from() throws Exception {
        write(A, "class A { /* \u00e4 */ }\n".repeat(200));
        if ("UTF-8".equals(System.getProperty("sun.jnu.encoding"))) {
            write("src/main/java/raft/\u00c4.java", "class \u00c4 {}");
        }
        write("src/main/java/raft/Empty.java", "");
        write("pom.xml", "<project/>");
        commit();
        SubmittedSources folder = new Intake().read(repository.toString());
        SubmittedSources revision = read("main");
        assertEquals(folder.files(), revision.files());
        assertEquals(folder.digest(), revision.digest());
        assertEquals(List.of("pom.xml"), revision.ignored());
    }

    @Test
    void an_earlier_revision_is_read_as_it_was() throws Exception {
        write(A, "class Old {}");
        commit();
        write(A, "class New {}");
        commit();
        write(A, "class Uncommitted {}");
        assertEquals("class New {}", read("HEAD").files().getFirst().text());
        assertEquals("class Old {}", read("HEAD~1").files().getFirst().text());
        assertEquals("class Old {}", read("main@{1}").files().getFirst().text());
        assertEquals("class New {}", read(git("rev-parse", "HEAD")).files().getFirst().text());
    }

    @Test
    void a_bare_repository_will_do() throws Exception {
        write(A, "class A {}");
        commit();
        git("clone", "-q", "--bare", repository.toString(), temp.resolve("bare.git").toString());
        assertEquals(1, new Intake().read("git:" + temp.resolve("bare.git") + "@main").files().size());
    }

    @Test
    void a_revision_that_is_not_there_is_a_mistake_of_the_caller() throws Exception {
        write(A, "class A {}");
        commit();
        for (String ref : List.of("v1", "--help", "", "HEAD:pom.xml", "a b", "-x")) {
            assertEquals(Rejected.Kind.USAGE, rejected(ref).kind(), ref);
        }
        assertTrue(rejected("v1").getMessage().endsWith("there is no revision \"v1\" in this repository"));
    }

    @Test
    void a_folder_inside_of_somebody_elses_repository_is_not_that_repository() throws Exception {
        write(A, "class A {}");
        commit();
        write("students/ada/" + A, "class Ada {}");
        Rejected rejected = assertThrows(
                Rejected.class, () -> new Intake().read("git:" + repository.resolve("students/ada") + "@HEAD"));
        assertEquals(Rejected.Kind.USAGE, rejected.kind());
        assertTrue(rejected.getMessage().contains("has no folder students/ada in this revision"));
    }

    @Test
    void a_repository_that_borrows_from_another_one_is_refused() throws Exception {
        write(A, "class A {}");
        commit();
        git("clone", "-q", "--shared", repository.toString(), temp.resolve("thief").toString());
        Rejected rejected = assertThrows(
                Rejected.class, () -> new Intake().read("git:" + temp.resolve("thief") + "@HEAD"));
        assertEquals(Rejected.Kind.UNGRADABLE, rejected.kind());
        git("worktree", "add", "-q", temp.resolve("tree").toString(), "-b", "other");
        assertThrows(Rejected.class, () -> new Intake().read("git:" + temp.resolve("tree") + "@HEAD"));
    }

    @Test
    void links_and_submodules_are_not_followed() throws Exception {
        write(A, "class A {}");
        commit();
        git("update-index", "--add", "--cacheinfo", "160000," + git("rev-parse", "HEAD") + ",module");
        git("commit", "-q", "-m", "submodule");
        assertEquals(List.of("module"), read("HEAD").ignored());
        Path secret = Files.writeString(temp.resolve("secret"), "secret");
        Files.createSymbolicLink(repository.resolve("src/main/java/raft/B.java"), secret);
        commit();
        assertTrue(rejected("HEAD").getMessage().contains("src/main/java/raft/B.java: is a symbolic link"));
    }

    @Test
    void a_repository_among_the_sources_is_reported() throws Exception {
        write(A, "class A {}");
        commit();
        git("update-index", "--add", "--cacheinfo", "160000," + git("rev-parse", "HEAD") + ",src/main/java/util");
        git("commit", "-q", "-m", "nested");
        assertTrue(read("HEAD").toString().contains("is a submodule"));
        git("rm", "-q", A);
        git("commit", "-q", "-m", "only nested");
        assertTrue(rejected("HEAD").getMessage().contains("src/main/java/util: is a submodule"));
    }

    @Test
    void a_replaced_object_is_read_as_what_it_really_is() throws Exception {
        write(A, "class Real {}");
        commit();
        String real = git("rev-parse", "HEAD:" + A);
        write(A, "class Fake {}");
        commit();
        git("replace", real, git("rev-parse", "HEAD:" + A));
        assertEquals("class Real {}", read("HEAD~1").files().getFirst().text());
    }

    @Test
    void nothing_that_a_repository_configures_is_run() throws Exception {
        write(A, "class A {}");
        write(".gitattributes", "*.java filter=evil diff=evil text eol=crlf export-ignore\n");
        commit();
        Path canary = temp.resolve("canary");
        String touch = "touch " + canary + "; cat";
        for (String key : List.of("filter.evil.smudge", "filter.evil.clean", "filter.evil.process",
                "diff.evil.textconv", "diff.evil.command", "core.fsmonitor", "core.pager", "core.sshCommand",
                "core.editor", "alias.ls-tree", "alias.cat-file", "credential.helper", "core.alternateRefsCommand")) {
            git("config", key, key.startsWith("alias") ? "!" + touch : touch);
        }
        for (String hook : List.of("post-checkout", "reference-transaction", "post-index-change")) {
            Path file = repository.resolve(".git/hooks").resolve(hook);
            Files.createDirectories(file.getParent());
            Files.writeString(file, "#!/bin/sh\n" + touch + "\n");
            assertTrue(file.toFile().setExecutable(true));
        }
        git("config", "remote.origin.url", "ssh://nowhere.invalid/repository");
        git("config", "remote.origin.promisor", "true");
        git("config", "extensions.partialClone", "origin");
        Files.deleteIfExists(canary);
        assertEquals("class A {}", read("HEAD").files().getFirst().text());

        // An object that is missing would be fetched from the promised remote.
        String id = git("rev-parse", "HEAD:" + A);
        Path object = repository.resolve(".git/objects").resolve(id.substring(0, 2)).resolve(id.substring(2));
        assertTrue(object.toFile().delete());
        assertEquals(Rejected.Kind.UNGRADABLE, rejected("HEAD").kind());
        assertFalse(Files.exists(canary), "something that the repository configures has run");

        ProcessBuilder trusting = new ProcessBuilder("git", "-C", repository.toString(), "cat-file", "-p", id);
        assertNotEquals(0, Await.exit(trusting.start()));
        assertTrue(Files.exists(canary), "a trusting git would have run it, or else this test shows nothing");
    }

    @Test
    void a_repository_that_git_refuses_is_reported_with_the_reason() throws Exception {
        commit(A, "class A {}");
        git("config", "core.repositoryFormatVersion", "1");
        git("config", "extensions.fromTheFuture", "true");
        String message = rejected("HEAD").getMessage();
        assertTrue(message.contains("cannot be read (git: fatal: unknown repository extension"), message);
    }

    @Test
    void a_damaged_object_is_reported_with_the_reason_but_without_the_path() throws Exception {
        commit(A, "class A {}");
        String id = git("rev-parse", "HEAD:" + A);
        Path object = repository.resolve(".git/objects").resolve(id.substring(0, 2)).resolve(id.substring(2));
        assertTrue(object.toFile().setWritable(true));
        Files.write(object, new byte[0]);
        String message = rejected("HEAD").getMessage();
        assertTrue(message.contains("(git: error: object file .git/objects/"), message);
    }

    @Test
    void an_error_of_git_does_not_quote_a_linked_file() throws Exception {
        commit(A, "class A {}");
        Files.createSymbolicLink(repository.resolve(".git/shallow"), Files.writeString(temp.resolve("key"), "secret\n"));
        assertEquals("the repository's .git/shallow is a symbolic link; clone it again", rejected("HEAD").getMessage());
    }

    @Test
    void a_tree_that_explodes_is_not_listed_to_its_end() throws Exception {
        write("f", "");
        commit();
        String tree = git("rev-parse", "HEAD^{tree}");
        for (int level = 0; level < 12; level++) {
            StringBuilder rows = new StringBuilder();
            for (int i = 0; i < 10; i++) {
                rows.append("040000 tree ").append(tree).append("\td").append(i).append('\n');
            }
            ProcessBuilder mktree = new ProcessBuilder("git", "-C", repository.toString(), "mktree");
            Process process = mktree.start();
            process.getOutputStream().write(rows.toString().getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().close();
            tree = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        }
        assertTrue(rejected(tree).getMessage().contains("more than 200000 files"));
    }

    @Test
    void the_time_of_a_commit_is_that_of_its_committer() throws Exception {
        assertEquals(Optional.empty(), CommitTime.of(repository), "nothing is committed yet");
        write(A, "package raft; class A {}");
        git("add", "-A");
        git("-c", "user.name=committer x <y> 1 +0000", "commit", "-q", "-m", "committer z <z> 2 +0000",
                "--date=2026-10-01T00:00:00Z");
        Instant time = CommitTime.of(repository).orElseThrow();
        assertEquals(git("log", "-1", "--format=%ct"), Long.toString(time.getEpochSecond()));
    }

    private String commit(String path, String text) throws Exception {
        write(path, text);
        commit();
        return git("rev-parse", "HEAD");
    }

    private static SourceHistory history(Path folder) throws Rejected {
        return new Intake().forPackage("raft").history("git:" + folder + "@HEAD");
    }

    private static List<String> ids(SourceHistory history) {
        return history.commits().stream().map(SourceHistory.Commit::id).toList();
    }

    @Test
    void the_history_has_only_commits_that_change_the_labs_sources() throws Exception {
        commit("README.md", "hello");
        commit("lab1/src/main/java/chat/A.java", "package chat;");
        String first = commit("lab2/" + A, "package raft;\n");
        commit("lab2/src/test/java/raft/ATest.java", "package raft;");
        String unreadable = commit("lab2/" + A, "x".repeat(300_000));
        String last = commit("lab2/" + A, "package raft;\nclass A {}\n");
        commit("lab2/" + A, "package raft;\r\nclass A {}\r\n");
        commit("lab1/src/main/java/chat/A.java", "package chat; class A {}");
        for (Path folder : List.of(repository, repository.resolve("lab2"))) {
            SourceHistory history = history(folder);
            assertEquals(List.of(first, unreadable, last), ids(history));
            assertEquals(SourceHistory.Extent.COMPLETE, history.extent());
            assertEquals(Optional.empty(), history.commits().get(1).digest());
            SourceHistory.Commit latest = history.commits().getLast();
            assertEquals(git("log", "-1", "--format=%ct", last), Long.toString(latest.committedAt().getEpochSecond()));
            assertEquals(latest.digest(), Optional.of(new Intake().forPackage("raft").read(latest.path()).digest()));
        }
    }

    @Test
    void a_merge_counts_only_if_it_produces_new_sources() throws Exception {
        String first = commit(A, "package raft;");
        git("checkout", "-q", "-b", "work");
        String onBranch = commit(A, "package raft; class A {}");
        git("checkout", "-q", "main");
        commit("README.md", "hello");
        git("merge", "-q", "--no-edit", "work");
        assertEquals(List.of(first, onBranch), ids(history(repository)));

        commit("src/main/java/raft/B.java", "package raft;");
        git("checkout", "-q", "work");
        commit("src/main/java/raft/C.java", "package raft;");
        git("merge", "-q", "--no-edit", "main");
        List<String> ids = ids(history(repository));
        assertEquals(5, ids.size());
        assertEquals(git("rev-parse", "HEAD"), ids.getLast());
    }

    @Test
    void the_history_of_a_shallow_clone_is_incomplete() throws Exception {
        commit(A, "package raft;");
        String last = commit("README.md", "hello");
        git("clone", "-q", "--depth", "1", "file://" + repository, temp.resolve("shallow").toString());
        SourceHistory history = history(temp.resolve("shallow"));
        assertEquals(List.of(last), ids(history));
        assertEquals(SourceHistory.Extent.SHALLOW, history.extent());
    }

    @Test
    void a_repository_without_the_lab_has_its_last_commit_as_history() throws Exception {
        commit("README.md", "hello");
        String last = commit("src/main/java/chat/A.java", "package chat;");
        assertEquals(List.of(last), ids(history(repository)));
    }
}
