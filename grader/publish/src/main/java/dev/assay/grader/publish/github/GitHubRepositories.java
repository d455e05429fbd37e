package dev.assay.grader.publish.github;

import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.Resources;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.publish.ProgramFiles;
import dev.assay.grader.publish.site.Course;
import dev.assay.grader.publish.student.Launcher;
import dev.assay.grader.publish.student.StudentPackage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The generated files of the template and grading repositories. */
public record GitHubRepositories(Installation installation) {
    /** The program's folder in the grading repository. */
    public static final String PROGRAM = "assay";

    /** The workflow in a template that runs the public tests. */
    public static final String STUDENT_WORKFLOW = ".github/workflows/public-tests.yml";

    /** The intervals in minutes that a schedule can have. */
    public static final List<Integer> INTERVALS = List.of(5, 10, 15, 20, 30, 60);

    /** GitHub delays scheduled runs most at the full hour. The workflow's resource has this minute. */
    private static final int MINUTE_OFFSET = 17;

    private static final String WORKFLOW = ".github/workflows/grade.yml";
    private static final Pattern MINUTES = Pattern.compile("cron: '([\\d,]+) ");

    /** The interval in minutes with which a grading repository was last written; 60 for a new one. */
    public static int intervalIn(Path grading) throws IOException {
        Path file = grading.resolve(WORKFLOW);
        Matcher minutes = MINUTES.matcher(Files.exists(file) ? Files.readString(file) : "");
        int interval = minutes.find() ? 60 / minutes.group(1).split(",", -1).length : 60;
        return INTERVALS.contains(interval) ? interval : 60;
    }

    /**
     * The student project, whose README says how to submit. It has no hidden tests and uses no secret.
     *
     * @param lab with the assignment's overrides
     * @param checkpoints the names of all assignments that are graded from the same repository, earliest first
     */
    public Bundle template(Lab lab, Course.Assignment assignment, List<String> checkpoints, boolean hasWorkflow)
            throws IOException {
        String id = lab.manifest().id();
        String submitting = Resources.text(GitHubRepositories.class, "submitting.md.template")
                .replace("@assignment@", assignment.name());
        if (checkpoints.size() > 1) {
            submitting += Resources.text(GitHubRepositories.class, "checkpoints.md.template")
                    .replace("@names@", String.join("`, `", checkpoints));
        }
        Bundle bundle = new StudentPackage(installation, lab)
                .forAssignment(Optional.of(assignment))
                .withReadmeSection(submitting)
                .bundle();
        return hasWorkflow
                ? bundle.add(
                        STUDENT_WORKFLOW,
                        Resources.text(GitHubRepositories.class, "public-tests.yml")
                                .replace("@lab.id@", id))
                : bundle;
    }

    /**
     * The grading repository without its course file. It has the hidden tests of these labs.
     *
     * @param intervalMinutes one of {@link #INTERVALS}
     */
    public Bundle grading(List<Lab> labs, int intervalMinutes) throws IOException {
        Bundle bundle = new Bundle();
        ProgramFiles program = new ProgramFiles(bundle, PROGRAM + "/");
        program.addJarsForClass(installation);
        labs.forEach(program::addWhole);
        String launcher = Launcher.forProgram(
                "assay", Files.readString(installation.checkout().resolve("assay")), "\n", program.id());
        String minutes = IntStream.iterate(MINUTE_OFFSET % intervalMinutes, at -> at < 60, at -> at + intervalMinutes)
                .mapToObj(Integer::toString)
                .collect(Collectors.joining(","));
        return bundle.addProgram(PROGRAM + "/bin/assay", launcher.getBytes(StandardCharsets.UTF_8))
                .add(
                        PROGRAM + "/LICENSE",
                        Files.readAllBytes(installation.checkout().resolve("LICENSE")))
                .addProgram(
                        "database",
                        Resources.text(GitHubRepositories.class, "database.sh").getBytes(StandardCharsets.UTF_8))
                .add(
                        WORKFLOW,
                        Resources.text(GitHubRepositories.class, "grade.yml")
                                .replace("cron: '" + MINUTE_OFFSET, "cron: '" + minutes))
                .add(".gitignore", Resources.text(GitHubRepositories.class, "gitignore.template"))
                .add(".gitattributes", "* -text\n")
                .add("README.md", Resources.text(GitHubRepositories.class, "README.md.template"));
    }
}
