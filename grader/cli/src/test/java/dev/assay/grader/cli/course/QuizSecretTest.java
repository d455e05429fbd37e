package dev.assay.grader.cli.course;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.assay.grader.input.io.Readers;
import dev.assay.grader.input.lab.CourseKey;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What decides the questions of a quiz. */
class QuizSecretTest {
    @TempDir
    private Path folder;

    @Test
    void withoutAKeyEachFolderKeepsItsOwn() throws Exception {
        QuizSecret first = keyless(folder);
        first.save();

        assertEquals(first.value(), keyless(folder).value());
        assertNotEquals(first.value(), keyless(folder.resolve("at-home")).value());
    }

    @Test
    void anEmptyFileIsNoSecret() throws Exception {
        Files.createFile(folder.resolve(".secret"));

        assertNotEquals(keyless(folder).value(), keyless(folder).value());
    }

    @Test
    void aKeyDecidesItInEveryFolder() throws Exception {
        CourseKey key = CourseKey.read(
                Readers.STAFF.write(folder.resolve("key"), "k".repeat(32).getBytes(StandardCharsets.UTF_8)));
        QuizSecret secret = QuizSecret.of(Optional.of(key), "chat", folder);
        secret.save();

        assertEquals(Long.toHexString(key.rootSeed("chat/questions")), secret.value());
        assertFalse(Files.exists(folder.resolve(".secret")));
    }

    private static QuizSecret keyless(Path quiz) throws Exception {
        return QuizSecret.of(Optional.empty(), "chat", quiz);
    }
}
