package dev.assay.grader.cli.publish;

import dev.assay.grader.cli.course.OutputGuard;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.LabPacks;
import dev.assay.grader.cli.support.OutputFolder;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.github.LabRepositories;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.read.CourseJson;
import dev.assay.grader.course.workflow.EarlierSolutions;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.PublishedFolder;
import dev.assay.grader.input.io.Readers;
import dev.assay.grader.input.io.Shell;
import dev.assay.grader.input.io.UserPath;
import dev.assay.grader.input.lab.CourseKey;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.publish.github.GitHubRepositories;
import dev.assay.grader.publish.student.StudentPackage;
import dev.assay.grader.server.CourseSite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay publish github}: the repositories with which each push gets a score. */
@Command(
        name = "github",
        description = {
            "Build a template repository and a grading repository for GitHub.",
            "The template runs the public tests on each push. The grading repository grades new pushes on a schedule,"
                    + " and posts each score and its feedback on the commit. The command prints the git and gh commands"
                    + " that put both online.",
            "The grading repository contains the hidden tests, so keep it from students. Run the command again with"
                    + " the same --out to add a lab or to update one."
        },
        exitCodeList = {
            "0:The repositories were written.",
            "2:The lab does not exist or is held back, a file cannot be used, or other files in the output folder would be overwritten.",
            ExitCode.ERROR_HELP
        },
        footer = {
            "  assay publish github raft-election --org my-course --out github",
            "  assay publish github chat --org my-course --course course.json --daily-limit 3 --out github"
        })
final class GitHubCommand extends LabCommand implements LabPacks.OfCourse {
    @Parameters(
            paramLabel = "LAB",
            arity = "1..*",
            description = "Lab ids, or names of assignments in the course file.")
    private List<String> labIds;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            required = true,
            description = "Folder for LAB-template/, grading/ and the zips of later checkpoints.")
    private Path out;

    @Option(
            names = "--org",
            paramLabel = "NAME",
            description = "The GitHub organization with the students' repositories (default: the owner of the grading"
                    + " repository).")
    private String organization;

    @Option(
            names = "--course",
            paramLabel = "FILE",
            description = "A course file to copy into the grading repository, with its class lists, groups, rubrics and"
                    + " overrides. It replaces the one that is there, but labs that were published earlier are kept.")
    private Path courseFile;

    @Option(
            names = "--overrides",
            paramLabel = "FILE",
            description =
                    "JSON file that assigns steps, adds notes, changes weights or turns tests off. It needs exactly one LAB.")
    private Path overrides;

    @Option(
            names = "--course-key",
            paramLabel = "FILE",
            description = "File with the course key (default: ASSAY_COURSE_KEY, or the key that --course names). It is"
                    + " not copied; one of the printed commands stores it as a secret.")
    private Path courseKey;

    @Option(
            names = "--daily-limit",
            paramLabel = "N",
            description = "Show a student at most N hidden test results in any 24 hours (default: no limit). Further"
                    + " pushes are graded and count.")
    private Integer dailyLimit;

    @Option(
            names = "--every",
            paramLabel = "MINUTES",
            description =
                    "Minutes between scheduled runs: 5, 10, 15, 20, 30 or 60 (default: as before, or 60). Each run"
                            + " costs at least one Actions minute.")
    private Integer intervalMinutes;

    @Option(
            names = "--student-workflow",
            negatable = true,
            description = "Whether the template runs the public tests on each push, which costs at least one Actions"
                    + " minute (default: as before, or yes).")
    private Boolean hasStudentWorkflow;

    @Mixin
    private NearbyCourse nearby;

    private Optional<CourseFile> original = Optional.empty();

    @Override
    public List<Path> coursePacks() {
        return original.map(CourseFile::packs).orElse(List.of());
    }

    @Override
    public Integer call() throws IOException {
        if (intervalMinutes != null && !GitHubRepositories.INTERVALS.contains(intervalMinutes)) {
            throw usage("--every must be one of " + GitHubRepositories.INTERVALS);
        }
        try {
            Optional<Path> source = Optional.ofNullable(courseFile)
                    .map(path -> Files.isDirectory(path) ? path.resolve(CourseFile.NAME) : path);
            original = source.isPresent() ? Optional.of(CourseJson.read(source.get())) : Optional.empty();
            publish(program(), source);
            return ExitCode.HOLDS;
        } catch (UnusableDataException | CourseKey.Unfit | InvalidLab unfit) {
            throw usage(unfit.getMessage());
        } catch (NoSuchFileException missing) {
            throw usage("%s does not exist; fix its path".formatted(missing.getFile()));
        }
    }

    private void publish(Installation program, Optional<Path> source)
            throws IOException, UnusableDataException, CourseKey.Unfit {
        GradingCourseFile settings = new GradingCourseFile(grading(), source);
        List<String> ids = SelectedAssignments.of(settings.parsed(), program.labFolders(), labIds);
        if (overrides != null && ids.size() != 1) {
            throw usage("--overrides needs exactly one LAB, because overrides apply to one lab or assignment");
        }
        Optional<Path> key = Optional.ofNullable(courseKey)
                .or(() -> Optional.ofNullable(System.getenv("ASSAY_COURSE_KEY"))
                        .filter(name -> !name.isBlank())
                        .map(UserPath::of))
                .or(() -> original.flatMap(CourseFile::courseKey));
        if (key.isPresent()) {
            CourseKey.read(key.get());
            if (!Files.readString(key.get(), StandardCharsets.ISO_8859_1).matches("[\\t\\r\\n -~]*")) {
                throw usage(("%s is not ASCII text, so a GitHub secret may not keep it unchanged. Create a key with"
                                + " `openssl rand -hex 32`.")
                        .formatted(key.get()));
            }
            settings.useKey();
        }
        if (source.isPresent()) {
            settings.keepPublishedLabs(ids)
                    .forEach(id ->
                            terminal.say("%s is still graded; to stop that, set its \"github\" to null".formatted(id)));
        }
        for (String id : ids) {
            if (program.sources(settings.parsed().labOf(id)).isEmpty()) {
                throw usage(
                        "the template needs the sources of %s; pass its pack's project folder to --labs".formatted(id));
            }
            settings.addLab(id, Optional.ofNullable(organization), Optional.ofNullable(dailyLimit));
            if (overrides != null) {
                settings.setOverrides(id, overrides);
            }
        }
        CourseFile course = settings.parsed();
        EarlierSolutions solutions = new EarlierSolutions(program, course, Instant.now());
        for (String id : ids) {
            Optional<String> whyHeld = solutions.whyHeld(id);
            if (whyHeld.isEmpty() && source.isEmpty()) {
                whyHeld = nearby.whyHeld(program, course.labOf(id), terminal);
            }
            if (whyHeld.isPresent()) {
                throw usage("nothing was written: " + whyHeld.get());
            }
        }
        Map<String, Lab> assigned = settings.assignedLabs(program.labFolders());
        List<Lab> labs = course.labs().keySet().stream()
                .map(course::labOf)
                .distinct()
                .map(program.labFolders()::lab)
                .toList();
        // Checkpoints that share repositories have one template, which is the project of the earliest.
        List<String> firsts = ids.stream()
                .map(id -> course.sharingRepositories(id).getFirst())
                .distinct()
                .toList();
        GitHubRepositories repositories = new GitHubRepositories(program);
        Map<String, Bundle> projects = new TreeMap<>();
        for (String id : Stream.concat(firsts.stream(), ids.stream()).distinct().toList()) {
            Lab lab = announced(assigned.get(id));
            OverridesOption.announce(id, lab, terminal);
            projects.put(
                    id,
                    repositories.template(
                            lab,
                            CourseSite.assignment(
                                    settings.withOriginalFiles(),
                                    id,
                                    lab,
                                    program().labFolders()),
                            course.sharingRepositories(id),
                            firsts.contains(id) && runsTests(template(course, id))));
        }
        Bundle courseFiles = settings.files();

        int minutes = intervalMinutes != null ? intervalMinutes : GitHubRepositories.intervalIn(grading());
        writable(grading(), GitHubRepositories.PROGRAM).write(repositories.grading(labs, minutes));
        courseFiles.writeFolder(grading());
        for (String id : projects.keySet()) {
            if (firsts.contains(id)) {
                PublishedFolder folder = writable(template(course, id), StudentPackage.HOME);
                folder.clear(StudentPackage.HOME);
                folder.write(projects.get(id));
            } else {
                Path zip = out.resolve(id + ".zip");
                new OutputGuard(spec).check(zip);
                OutputFolder.writeFile(zip, projects.get(id).zipped(id), Readers.EVERYONE);
                terminal.say("%s uses the repositories of %s; when it starts, give students %s for `./assay update`"
                        .formatted(id, course.sharingRepositories(id).getFirst(), zip));
            }
        }
        printCommands(course, firsts, key);
    }

    /** Also checks that the template's folder can be written. */
    private boolean runsTests(Path template) throws IOException {
        PublishedFolder folder = writable(template, StudentPackage.HOME);
        return hasStudentWorkflow != null
                ? hasStudentWorkflow
                : !folder.isPublished() || Files.exists(template.resolve(GitHubRepositories.STUDENT_WORKFLOW));
    }

    private Path grading() {
        return out.resolve("grading");
    }

    /** A lab's first template is named after the lab, and one for other repositories after its assignment. */
    private Path template(CourseFile course, String name) {
        String labId = course.labOf(name);
        String owner = course.labs().containsKey(labId)
                ? labId
                : course.assignmentsOf(labId).getFirst();
        return out.resolve((course.sharingRepositories(name).contains(owner) ? labId : name) + "-template");
    }

    private PublishedFolder writable(Path repository, String programFolder) throws IOException {
        PublishedFolder folder = new PublishedFolder(repository, programFolder + "/published");
        Optional<String> objection = folder.objection();
        if (objection.isPresent()) {
            throw usage("--out: " + objection.get());
        }
        return folder;
    }

    /** Standard output is a shell script, and everything else goes to standard error. */
    private void printCommands(CourseFile course, List<String> ids, Optional<Path> key) {
        Optional<String> named =
                course.labs().get(ids.getFirst()).github().orElseThrow().organization();
        String owner = named.orElse("ORGANIZATION") + "/";
        terminal.say("wrote the repositories to %s. Run these commands%s to put them online%s:"
                .formatted(
                        out,
                        Shell.ofUser() == Shell.SH ? "" : " in Git Bash",
                        named.isPresent() ? "" : ", with your organization's name for ORGANIZATION"));
        for (String id : ids) {
            String name = owner + LabRepositories.prefix(course, id) + "template";
            if (printUpload(template(course, id), name)) {
                terminal.out().println("gh repo edit %s --template".formatted(name));
            }
        }
        boolean isNew = printUpload(grading(), owner + LabRepositories.prefix(course, ids.getFirst()) + "grading");
        key.ifPresent(file -> terminal.out()
                .println("(cd %s && gh secret set COURSE_KEY) < %s".formatted(quoted(grading()), quoted(file))));
        if (isNew) {
            // Last, because it prompts, and would take a pasted command for the token.
            terminal.out().println("(cd %s && gh secret set SUBMISSIONS_TOKEN)".formatted(quoted(grading())));
        }
        terminal.out().flush();
        terminal.say(
                "SUBMISSIONS_TOKEN is a fine-grained token for all repositories of the organization, with read access to Contents, and read and write access to Commit statuses.");
        terminal.say("set the organization's base permission to \"No permission\" first, or its members can read the"
                + " hidden tests.");
        ids.forEach(id -> terminal.say(
                "then give each student a copy of the template: assay class repositories --lab %s --course %s"
                        .formatted(id, Shell.ofUser().quote(grading()))));
    }

    /** Returns whether the commands create the repository, and do not just update it. */
    private boolean printUpload(Path folder, String name) {
        boolean isNew = !Files.exists(folder.resolve(".git"));
        String commit = "git add -A && git commit -qm 'Publish with Assay'";
        // `gh repo create` makes a SHA-1 repository, whatever this machine's git would choose.
        String steps = isNew
                ? "git init -qb main --object-format=sha1 && %s && gh repo create %s --private --source . --push"
                        .formatted(commit, name)
                : commit + " && git push";
        terminal.out().println("(cd %s && %s)".formatted(quoted(folder), steps));
        return isNew;
    }

    private static String quoted(Path path) {
        return Shell.SH.quote(path.toString().matches("[\\w./][\\w./-]*") ? path : path.toAbsolutePath());
    }
}
