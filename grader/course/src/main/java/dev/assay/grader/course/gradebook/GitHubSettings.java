package dev.assay.grader.course.gradebook;

import dev.assay.grader.io.JsonValue;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A lab's field {@code github} in the course file.
 *
 * @param organization owns the students' repositories; empty for the owner of the repository whose workflow runs
 * @param dailyLimit how many hidden test results a student sees in any 24 hours; empty for no limit
 * @param ignored names of repositories that belong to no student, in which {@code *} matches any text
 */
public record GitHubSettings(Optional<String> organization, Optional<Integer> dailyLimit, List<String> ignored) {
    private static final int MAX_DAILY_LIMIT = 1000;
    private static final Pattern ORGANIZATION = Pattern.compile("[A-Za-z0-9][\\w-]*");
    private static final Pattern REPOSITORY = Pattern.compile("[\\w.*-]+");

    static GitHubSettings read(JsonValue json) {
        json.only("organization", "dailyLimit", "ignore");
        return new GitHubSettings(
                json.get("organization").optional().map(name -> name.string(ORGANIZATION, "an organization's name")),
                json.get("dailyLimit").optional().map(limit -> limit.intValue(1, MAX_DAILY_LIMIT)),
                json.get("ignore")
                        .optional()
                        .map(all -> all.list(name -> name.string(REPOSITORY, "a repository's name without its owner")))
                        .orElse(List.of()));
    }

    /** Whether a repository is on the ignore list. As on GitHub, case does not matter. */
    public boolean ignores(String repository) {
        return ignored.stream()
                .anyMatch(name ->
                        repository.matches("(?i)" + name.replace(".", "\\.").replace("*", ".*")));
    }
}
