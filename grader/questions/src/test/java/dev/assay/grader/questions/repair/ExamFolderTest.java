package dev.assay.grader.questions.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.assay.grader.course.UnusableDataException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** An exam's folder after a full disk or a kill. */
class ExamFolderTest {
    private static final ExamFolder.Settings SETTINGS =
            new ExamFolder.Settings("desk", List.of("A", "B", "C"), "secret");

    @TempDir
    private Path folder;

    @Test
    @EnabledOnOs(OS.LINUX)
    void aStartThatFindsTheDiskFullLeavesNoKeyAndCanBeRepeated() throws Exception {
        for (String draft : List.of("..gitignore.new", ".key.json.new")) {
            Path place = Files.createDirectory(folder.resolve("exam" + draft));
            ExamFolder exam = new ExamFolder(place);
            Files.createSymbolicLink(place.resolve(draft), Path.of("/dev/full"));

            assertThrows(IOException.class, () -> exam.start(SETTINGS));
            assertFalse(Files.exists(place.resolve("key.json")), draft);

            assertEquals(Optional.empty(), exam.continued("desk", List.of()));
            exam.start(SETTINGS);
            assertEquals(Optional.of(SETTINGS), exam.continued("desk", List.of()));
            assertEquals("*\n", Files.readString(place.resolve(".gitignore")));
        }
    }

    @Test
    void theDraftsOfAKilledStartAreNoObstacleButOtherFilesAre() throws Exception {
        ExamFolder exam = new ExamFolder(folder);
        Files.writeString(folder.resolve(".key.json.new"), "{");
        assertEquals(Optional.empty(), exam.continued("desk", List.of()));

        Files.writeString(folder.resolve(".gitignore"), "target\n");
        assertThrows(UnusableDataException.class, () -> exam.continued("desk", List.of()));
    }

    @Test
    void aFolderThatLacksItsGitignoreGetsItWithTheNextFile() throws Exception {
        ExamFolder exam = new ExamFolder(folder);
        exam.start(SETTINGS);
        Files.delete(folder.resolve(".gitignore"));

        RepairResult result = new RepairResult.Undecided("the code does not compile");
        exam.add("digest", result);

        assertEquals("*\n", Files.readString(folder.resolve(".gitignore")));
        assertEquals(Optional.of(result), exam.result("digest"));
    }
}
