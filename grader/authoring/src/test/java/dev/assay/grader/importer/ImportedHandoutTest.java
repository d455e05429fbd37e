package dev.assay.grader.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An update carries the project's README into the handout, and never overwrites the instructor's edits. */
class ImportedHandoutTest {
    @TempDir
    private Path pack;

    private final List<String> notes = new ArrayList<>();

    private String imported(String readme) throws IOException {
        Files.createDirectories(pack.resolve("labs/notes"));
        new ImportedHandout(pack, "notes", "Notes", notes)
                .write(Optional.of(new ProjectFiles.Description("README.md", readme)), "");
        return Files.readString(pack.resolve("handouts/notes.md"));
    }

    @Test
    void followsTheReadmeAndHasOneTitle() throws IOException {
        assertEquals("# Notes\n\nWrite it.\n", imported("Write it."));
        assertEquals("# My notes\nFixed.\n", imported("# My notes\nFixed."));
        assertEquals("Notes\n===\nAgain.\n", imported("Notes\n===\nAgain."));
        assertEquals(List.of(), notes);
    }

    @Test
    void keepsEditsAndSaysWhenTheReadmeHasChanged() throws IOException {
        imported("Write it.");
        Files.writeString(pack.resolve("handouts/notes.md"), "Mine.\n");
        assertEquals("Mine.\n", imported("Write it."));
        assertEquals(List.of(), notes);
        assertEquals("Mine.\n", imported("Fixed."));
        assertTrue(notes.getFirst().contains("was not updated from README.md"), notes.toString());
    }
}
