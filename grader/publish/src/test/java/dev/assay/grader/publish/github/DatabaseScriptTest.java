package dev.assay.grader.publish.github;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.testing.Await;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The script that keeps the grade database on a branch, with two clones of a local repository. */
@DisabledOnOs(OS.WINDOWS)
@Tag("slow")
class DatabaseScriptTest {
    private static final String LOSE = "git -C origin branch -D database";

    private static final String BACKUP = "echo 'SQLite format 3 backup' > backup";

    @TempDir
    Path folder;

    @BeforeEach
    void saveOnce() throws Exception {
        try (InputStream script = GitHubRepositories.class.getResourceAsStream("database.sh")) {
            Files.copy(script, folder.resolve("database"));
        }
        // A stub for `assay class check`, which LostDatabaseTest and GitHubIT cover.
        Files.writeString(folder.resolve("assay"), "grep -q '^SQLite format 3' \"${4-../server}\"");
        shell(0, """
                git init -q --bare origin
                for clone in own runner; do git clone -q origin $clone; cp database $clone; done
                for clone in own runner; do mkdir -p $clone/assay/bin; cp assay $clone/assay/bin; done
                sh own/database pull
                echo 'SQLite format 3 first' > own/class.db
                sh own/database push""");
    }

    @Test
    void aMissingDatabaseStopsTheRunAndANewOneCannotReplaceIt() throws Exception {
        assertTrue(shell(1, LOSE + "; sh runner/database pull").contains("./database restore FILE"));
        shell(1, "echo empty > runner/class.db; sh runner/database push");
    }

    @Test
    void aCloneThatHasPulledPushesTheDatabaseBack() throws Exception {
        shell(0, LOSE + "; sh own/database push; sh runner/database pull; grep first runner/class.db");
    }

    @Test
    void aBackupReplacesASavedOrMissingDatabase() throws Exception {
        shell(
                0,
                BACKUP
                        + "; sh runner/database restore backup; sh runner/database pull; grep first runner/previous-class.db.*");
        shell(0, "sh own/database pull; grep backup own/class.db");
        shell(
                0,
                LOSE
                        + "; cd own; sh database restore class.db; sh ../runner/database pull; grep backup ../runner/class.db");
        assertTrue(shell(1, "sh own/database restore database").contains("not a grade database"));
    }

    @Test
    void anIncompleteBackupReplacesNothing() throws Exception {
        assertTrue(shell(1, BACKUP + "; head -c 10 backup > cut; sh own/database restore cut")
                .contains("incomplete"));
        shell(1, "cp cut own/class.db; sh own/database push");
        shell(0, "sh runner/database pull; grep first runner/class.db");
    }

    @Test
    void aStaleCopyCannotReplaceANewerOne() throws Exception {
        shell(0, "sh runner/database pull; echo second >> runner/class.db; sh runner/database push");
        assertTrue(shell(1, "echo stale >> own/class.db; sh own/database push").contains("was not saved"));
    }

    @Test
    void aServerNeedsNoBranchButMustHaveItsData() throws Exception {
        assertTrue(shell(1, "ASSAY_STORE=postgresql://db/grades sh own/database pull")
                .contains("To start again"));
        shell(0, "cp own/class.db server");
        shell(
                0,
                LOSE + "; export ASSAY_STORE=postgresql://db/grades; sh runner/database pull; sh runner/database push");
    }

    private String shell(int exitCode, String script) throws Exception {
        ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script)
                .directory(folder.toFile())
                .redirectErrorStream(true);
        shell.environment().remove("ASSAY_STORE");
        Process process = shell.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(exitCode, Await.exit(process), output);
        return output;
    }
}
