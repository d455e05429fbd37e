package dev.assay.grader.cli.course;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.github.GitHub;
import dev.assay.grader.course.github.LabRepositories;
import dev.assay.grader.course.github.PushCollector;
import dev.assay.grader.course.github.ResultPoster;
import dev.assay.grader.course.grading.ClassGrading;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.intake.Wording;
import dev.assay.grader.lab.LabManifest;
import java.util.HashMap;
import java.util.Map;
import picocli.CommandLine.Option;

/** The steps that {@code update --github} adds before and after grading a lab. */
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

    private final GitHub github = new GitHub(System.getenv());
    private final Map<String, LabRepositories> labs = new HashMap<>();

    /** Finds the labs that this run fetches. Call it first. */
    void select(CourseFile course, StoreOption options) {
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
    }

    /** Returns false if a request failed. */
    boolean fetch(String labId, Gradebook store, ClassGrading grading, StoreOption options) {
        return !labs.containsKey(labId)
                || new PushCollector(
                                github,
                                labs.get(labId),
                                store.store(),
                                deliveries -> grading.receive(deliveries, 1),
                                options::say)
                        .collect();
    }

    /** Returns false if a request failed. */
    boolean post(LabManifest lab, Gradebook store, StoreOption options) {
        if (postsNothing || !labs.containsKey(lab.id())) {
            return true;
        }
        ResultPoster.Outcome outcome = new ResultPoster(
                        github, labs.get(lab.id()), lab, options.course().orElseThrow(), store)
                .post(options::say);
        options.say("%s: posted %s%s"
                .formatted(
                        lab.id(),
                        Wording.count(outcome.posted(), "result"),
                        outcome.failed() == 0 ? "" : "; the next run will retry " + outcome.failed()));
        return outcome.failed() == 0;
    }
}
