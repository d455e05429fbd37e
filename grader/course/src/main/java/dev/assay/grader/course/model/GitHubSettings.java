package dev.assay.grader.course.model;

import java.util.List;
import java.util.Optional;

/**
 * A lab's field {@code github} in the course file.
 *
 * @param organization owns the students' repositories; empty for the owner of the repository whose workflow runs
 * @param dailyLimit how many hidden test results a student sees in any 24 hours; empty for no limit
 * @param ignored names of repositories that belong to no student, in which {@code *} matches any text
 * @param staff logins whose pushes are not attempts, besides the owner of the token
 * @param postsComments whether feedback is posted as commit comments
 */
public record GitHubSettings(
        Optional<String> organization,
        Optional<Integer> dailyLimit,
        List<String> ignored,
        List<String> staff,
        boolean postsComments) {
    /** False only if both name their organization, and the names differ. */
    boolean mayShareOwner(GitHubSettings other) {
        return organization
                .flatMap(own -> other.organization.map(own::equalsIgnoreCase))
                .orElse(true);
    }

    /** Whether a repository is on the ignore list. As on GitHub, case does not matter. */
    public boolean ignores(String repository) {
        return ignored.stream()
                .anyMatch(name ->
                        repository.matches("(?i)" + name.replace(".", "\\.").replace("*", ".*")));
    }
}
