package dev.assay.grader.course.write;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.grader.course.write.MarkTable.Trait;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The export command takes its choices and messages from what the formats declare. */
class ExportFormatsTest {
    @Test
    void formatsAreListedByTheirTraits() {
        assertEquals("csv, json, moodle or lti", MarkTable.words());
        assertEquals("csv or json", MarkTable.words(Trait.SECTIONS_AND_PARTS));
        assertEquals("moodle or lti", MarkTable.words(Trait.ONE_LAB));
        assertEquals("moodle", MarkTable.words(Trait.OUT_OF));
    }

    @Test
    void aPlatformsFileIsRecognizedByItsContents(@TempDir Path folder) throws IOException {
        Path worksheet = folder.resolve("canvas.csv");
        try (InputStream sample =
                getClass().getResourceAsStream("/dev/assay/grader/course/moodle/worksheet-single-en.csv")) {
            Files.copy(sample, worksheet);
        }
        Path gradebook = Files.writeString(folder.resolve("moodle.csv"), "Student,ID,Raft (1)\nann,7,\n");
        Path neither = Files.writeString(folder.resolve("notes.csv"), "text\n");

        assertEquals(PlatformFile.MOODLE, PlatformFile.of(worksheet));
        assertEquals(PlatformFile.CANVAS, PlatformFile.of(gradebook));
        assertEquals(PlatformFile.CANVAS, PlatformFile.of(neither));
    }
}
