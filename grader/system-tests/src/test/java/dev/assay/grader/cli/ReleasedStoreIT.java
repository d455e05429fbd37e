package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A store that an older Assay has written")
class ReleasedStoreIT {
    @TempDir
    private Path folder;

    private Program.Result run(int exitCode, String... arguments) throws Exception {
        Program.Result result = new Program(folder).run(arguments);
        assertEquals(exitCode, result.exitCode(), String.join(" ", arguments) + "\n" + result.out() + result.err());
        return result;
    }

    @Test
    @Tag("slow")
    @DisplayName("serves every command, and a correction outlives a new grade of what it is about")
    void serves() throws Exception {
        Path released = Checkout.root()
                .resolve("grader/course/src/test/resources/dev/assay/grader/course/store-version-1.db.gz");
        try (InputStream packed = Files.newInputStream(released)) {
            Files.write(folder.resolve("class.db"), new GZIPInputStream(packed).readAllBytes());
        }
        run(0, "class", "correct", "anna", "--lab", "raft-election", "--points", "80", "--reason", "Shown in the exam.");
        // The lab with fewer tests is another lab, so all grades are made again from the store.
        // Anna's first attempt has 6 points there, and cannot keep them with two tests of 50 points.
        SmallLab.CHEAPEST.writeOverrides(folder);
        String changes =
                run(1, "class", "regrade", "--lab", "raft-election", "--overrides", "overrides.json").out();
        assertTrue(changes.contains("because of the lab"), changes);
        String status = run(0, "class", "status", "--lab", "raft-election").out();
        assertTrue(status.contains("Corrected from 100 to 80 points: Shown in the exam."), status);
        run(0, "class", "dispute", "--lab", "raft-election", "anna", "A1", "--overrides", "overrides.json");
        run(0, "class", "report", "--lab", "raft-election");
        run(0, "class", "init", "--lab", "raft-election");
        assertTrue(run(0, "class", "export", "--lab", "raft-election").out().contains("raft-election,80,80,0,0,"));
    }
}
