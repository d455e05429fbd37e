package dev.assay.grader.cli.course;

import dev.assay.grader.cli.startup.BackgroundPreparation;
import dev.assay.grader.cli.support.CourseChoices;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.SandboxLevelOption;
import dev.assay.grader.cli.terminal.ProgressLine;
import dev.assay.grader.core.Grader;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.github.GitHub;
import dev.assay.grader.course.github.LabRepositories;
import dev.assay.grader.course.grading.Assignment;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.ServerSettings;
import dev.assay.grader.course.workflow.ClassUpdate;
import dev.assay.grader.course.workflow.CourseDatabase;
import dev.assay.grader.course.workflow.GitIgnore;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.reports.WorkflowCommands;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code assay class update}: makes the grades follow the course folder. */
@Command(
        name = "update",
        description = {
            "Bring all grades up to date with the course's files.",
            "It reads the files that course.json names, grades what is new, and writes feedback to feedback/LAB. It"
                    + " prints the number and median of first grades, each changed grade with its cause, and the"
                    + " problems that need your attention, each in full only once. With --verbose, it lists every changed"
                    + " grade, problem, affected student and unusual upload.",
            "Run it after every download or edit. After Ctrl-C or a crash, run it again to resume."
        },
        exitCodeList = {
            "0:The grades are up to date. Some may still wait for students or markers.",
            "1:A problem withholds a grade until you act, or a regrade has replaced this folder's lab or overrides.",
            "2:The course file, or a file that it names, cannot be used.",
            "4:This machine, the grade database or a request to GitHub failed. Fix the cause and run the command again."
        },
        footer = {
            "  assay class update",
            "  assay class update --dry-run",
            "  assay class update --github --require-level 2",
            "  assay class update --accept 3fa9c1 --reason \"The bonus is intended.\""
        })
final class ClassUpdateCommand extends LabCommand {
    @Option(
            names = "--dry-run",
            description = "Show what would change, and store nothing. New submissions are graded on this machine, in a"
                    + " temporary copy of the grade database.")
    private boolean isDryRun;

    @Option(
            names = "--regrade",
            description = "Regrade each lab whose tests have changed, instead of reporting a problem.")
    private boolean regrades;

    @Option(
            names = "--accept",
            paramLabel = "ID",
            description = "Release the grades that a problem blocks, until its facts change. It needs --reason. Repeat"
                    + " the option for several problems.")
    private List<String> accepted = List.of();

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "Why the problem is acceptable, shown by `assay class history`.")
    private String reason = "";

    @Option(
            names = "--repair",
            paramLabel = "LAB/STUDENT",
            description =
                    "Copy the attempt that counts to repairs/LAB/STUDENT. If you edit the copy, the next update grades it"
                            + " instead. Work that was not tested gets a copy without this option. Repeat the option for several students.")
    private List<String> repairs = List.of();

    @Option(
            names = "--start-over",
            description = "Start with a new grade database after the course has lost its own. Corrections and"
                    + " earlier attempts are then missing. This option deletes nothing.")
    private boolean startsOver;

    @Option(
            names = "--restored",
            description = "Continue with a backup that you have put in place of the grade database.")
    private boolean isRestored;

    @Mixin
    private GitHubOptions github;

    @Mixin
    private StoreOption store;

    @Mixin
    private JobsOption jobs;

    @Mixin
    private GradingOptions execution;

    @Mixin
    private SandboxLevelOption level;

    @Mixin
    private SandboxConsent consent;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (accepted.isEmpty() != reason.isBlank()) {
            throw usage("--accept and --reason must be given together");
        }
        if ((startsOver || isRestored) && isDryRun) {
            throw usage("--start-over and --restored cannot be combined with --dry-run");
        }
        level.validate(spec);
        CourseFile course = store.requireCourse();
        List<ClassUpdate.RepairRequest> copies =
                repairs.stream().map(text -> repairRequest(text, course)).toList();
        Map<String, LabRepositories> repositories = github.select(course, store);
        if (course.server().equals(ServerSettings.NONE)
                && course.labs().values().stream().noneMatch(CourseFile.LabSettings::namesSubmissions)) {
            store.say("no lab in %s names its submissions; add \"submissions\": \"PATH\" to each lab"
                    .formatted(course.file()));
        }
        String place = store.place();
        Installation program = programForGrading(
                course.labs().keySet().stream().map(course::labOf).collect(Collectors.toSet()));
        List<Assignment> labs = course.labs().keySet().stream()
                .map(name -> store.assignment(name, program, CourseChoices.withoutOptions(spec)))
                .toList();
        if (isRestored) {
            new CourseDatabase(course, place, store::say).acceptRestored();
        } else if (startsOver) {
            new CourseDatabase(course, place, store::say).forget();
        }
        jobs.validate(spec);
        if (!isDryRun) {
            GitIgnore.update(course, place, CourseChoices.withoutOptions(spec).keyFile(), store::say);
        }
        int threads = jobs.count(labs.stream().map(Assignment::lab).toList());
        execution.isForWorkers &= !isDryRun;
        var request = new ClassUpdate.Request(
                course,
                labs,
                new GitHub(System.getenv()),
                repositories,
                github.postsNothing,
                regrades,
                isDryRun,
                threads,
                accepted,
                reason,
                copies);
        ProgressLine line = new ProgressLine(terminal, execution.isVerbose);
        try (Grader grader = graderForClass(program, line::announce)) {
            Optional<String> tooLow = level.shortfall(grader.examiner()::sandboxStatus);
            if (tooLow.isPresent()) {
                terminal.say("nothing was graded: " + tooLow.get());
                return ExitCode.TROUBLE;
            }
            if (consent.isGiven()) {
                consent.require(grader.examiner().sandboxStatus(), store::say);
            }
            // Only now, so that an update which runs no submission here needs neither consent nor a trial of the
            // sandbox.
            ClassUpdate.Grading grading = (lab, work) -> {
                if (!execution.isForWorkers && !consent.isGiven()) {
                    consent.require(grader.examiner().sandboxStatus(), store::say);
                }
                return execution.grade(lab, work, threads, line);
            };
            ClassUpdate.Outcome outcome = new ClassUpdate(
                            request, program, grader, grading, store::say, this::print, execution.isVerbose)
                    .run(place, where -> store.at(where).connect());
            if (!labs.isEmpty()) {
                BackgroundPreparation.afterClassUpdate(
                        program, labs.getFirst().lab().manifest().id(), line::announce);
            }
            return switch (outcome) {
                case UP_TO_DATE -> ExitCode.HOLDS;
                case BLOCKED -> ExitCode.DOES_NOT_HOLD;
                case INVALID_INPUT -> ExitCode.USAGE;
                case INCOMPLETE -> ExitCode.TROUBLE;
            };
        } catch (UnusableDataException unfit) {
            throw usage("%s: %s".formatted(course.file(), unfit.getMessage()));
        } finally {
            line.clear();
        }
    }

    private ClassUpdate.RepairRequest repairRequest(String text, CourseFile course) {
        String[] parts = text.split("/", 2);
        if (isDryRun) {
            throw usage("--repair cannot be combined with --dry-run");
        }
        if (parts.length < 2 || course.lab(parts[0]).isEmpty()) {
            throw usage("--repair takes LAB/STUDENT, where LAB is one of "
                    + String.join(", ", course.labs().keySet()));
        }
        return new ClassUpdate.RepairRequest(parts[0], parts[1]);
    }

    private void print(String text) {
        terminal.out().println(WorkflowCommands.inert(text));
        terminal.out().flush();
    }
}
