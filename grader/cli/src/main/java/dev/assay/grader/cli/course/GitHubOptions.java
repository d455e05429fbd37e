package dev.assay.grader.cli.course;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.github.LabRepositories;
import dev.assay.grader.course.model.CourseFile;
import java.util.HashMap;
import java.util.Map;
import picocli.CommandLine.Option;

/** The options with which {@code update} fetches pushes and posts results. */
final class GitHubOptions {
    @Option(
            names = "--github",
            description = "Fetch new pushes for the labs that have `github` in the course file, and post a status and"
                    + " the feedback on each commit. It needs git, and gh with a login or GH_TOKEN.")
    boolean isOn;

    @Option(
            names = "--no-post",
            description = "With --github, fetch and grade, but post nothing. --dry-run implies it.")
    boolean postsNothing;

    /** The repositories of the labs that this run fetches, by lab id. */
    Map<String, LabRepositories> select(CourseFile course, StoreOption options) {
        Map<String, LabRepositories> labs = new HashMap<>();
        if (postsNothing && !isOn) {
            throw options.usage("--no-post needs --github");
        }
        try {
            for (String id : course.labs().keySet()) {
                if (isOn && course.labs().get(id).github().isPresent()) {
                    labs.put(id, LabRepositories.of(course, id, System.getenv()));
                }
            }
        } catch (UnusableDataException unfit) {
            throw options.usage("%s: %s".formatted(course.file(), unfit.getMessage()));
        }
        if (isOn && labs.isEmpty()) {
            throw options.usage(
                    "--github: no lab in %s has \"github\": { \"organization\": \"NAME\" }".formatted(course.file()));
        }
        return labs;
    }
}
