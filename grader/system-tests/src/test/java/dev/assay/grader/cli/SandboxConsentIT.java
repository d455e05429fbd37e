package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Class commands and workers on a machine without a sandbox. */
@FreshProcesses
final class SandboxConsentIT {
    private static final String CONSENT = " --allow-no-sandbox";

    @TempDir
    private Path folder;

    @Test
    void noSubmissionRunsUntilStaffHaveConsentedOnThisMachine() throws Exception {
        SmallCourse.in(folder).submitCorrect("ada");
        refused("class update");
        assertFalse(Files.exists(folder.resolve("feedback")));
        for (String command : List.of("regrade", "dispute ada A1", "questions", "exam")) {
            refused("class %s --lab raft-election".formatted(command));
        }

        assertEquals(0, run("worker --until-empty" + CONSENT).exitCode());
        refused("worker --until-empty");

        Program.Result required = run("class update --require-level 2" + CONSENT);
        assertTrue(required.exitCode() == 4 && required.err().contains("level 2 is required"), required.toString());

        assertEquals(0, run("class update" + CONSENT).exitCode());
        assertTrue(Files.exists(folder.resolve("feedback/raft-election/students/ada/feedback.txt")));
        assertEquals(0, run("class regrade --lab raft-election").exitCode());

        // Another machine has the same course folder, but not this one's settings.
        Files.move(folder.resolve("settings"), folder.resolve("former-settings"));
        assertEquals(4, run("class regrade --lab raft-election").exitCode());
        assertEquals(0, run("class update").exitCode(), "nothing is left to run");
    }

    private void refused(String command) throws Exception {
        Program.Result result = run(command);
        assertTrue(result.exitCode() == 4 && result.err().contains(CONSENT), command + ": " + result);
    }

    private Program.Result run(String command) throws Exception {
        return new Program(
                        folder,
                        Map.of("XDG_CONFIG_HOME", folder.resolve("settings").toString()))
                .runIn(List.of("-Dassay.isolation=off"), command.split(" "));
    }
}
