package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What an update creates is closed to the machine's other users. */
@DisabledOnOs(OS.WINDOWS)
final class PrivateFilesTest {
    @Test
    void feedbackAndRepairsAreClosedToOtherUsers(@TempDir Path folder) throws Exception {
        CourseFixture course = CalcLab.course(folder);
        CalcLab.submit(course, "in/ada", CalcLab.STATS);
        // An earlier release has left this folder open.
        Files.createDirectories(folder.resolve("feedback/kv"));
        course.updateAndCopy("ada");

        for (String name : List.of("feedback/kv/feedback.csv", "feedback/kv/students", "repairs")) {
            Set<PosixFilePermission> mode = Files.getPosixFilePermissions(folder.resolve(name));
            assertTrue(mode.stream().noneMatch(one -> one.name().startsWith("OTHERS")), name + " " + mode);
        }
    }
}
