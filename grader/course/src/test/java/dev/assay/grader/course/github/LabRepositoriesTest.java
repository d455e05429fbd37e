package dev.assay.grader.course.github;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.read.CourseJson;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which repositories are submissions. */
class LabRepositoriesTest {
    private final CourseFile course = CourseJson.stored("""
            {"schema": "assay/course/v1",
             "labs": {"raft": {"github": {"ignore": ["raft-staff-*"]}}, "raft-log": {"repositoryPrefix": "raft-log-"}}}""");

    @Test
    void theLongestPrefixDecidesAndStaffRepositoriesAreIgnored() throws Exception {
        LabRepositories lab = LabRepositories.of(
                course, "raft", Map.of("GITHUB_REPOSITORY_OWNER", "org", "GITHUB_REPOSITORY", "org/raft-grades"));

        assertEquals("org", lab.organization());
        assertEquals(Optional.of("github:ada-q"), lab.account(named("Raft-ada-q")));
        assertEquals(Optional.empty(), lab.account(named("raft-log-ada")));
        assertEquals(Optional.empty(), lab.account(named("raft-")));
        assertTrue(lab.isIgnored(named("Raft-Staff-solution")));
        assertTrue(lab.isIgnored(named("raft-grades")));
        assertFalse(lab.isIgnored(named("raft-stafford")));
    }

    @Test
    void theOrganizationIsRequiredOutsideAWorkflow() {
        assertThrows(UnusableDataException.class, () -> LabRepositories.of(course, "raft", Map.of()));
    }

    private static GitHub.Repository named(String name) {
        return new GitHub.Repository(1, name, "org/" + name, "", "main", Optional.empty(), true, false, false);
    }
}
