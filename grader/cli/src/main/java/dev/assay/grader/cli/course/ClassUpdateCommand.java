package dev.assay.grader.cli.course;

import dev.assay.grader.Grader;
import dev.assay.grader.cli.support.CourseChoices;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.SandboxLevelOption;
import dev.assay.grader.cli.terminal.ProgressLine;
import dev.assay.grader.course.TemporaryFolder;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.grading.ClassGrading;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.store.StoreCopy;
import dev.assay.grader.course.store.StoreLock;
import dev.assay.grader.course.update.CourseFolder;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.update.GradingSettings;
import dev.assay.grader.course.update.Imports;
import dev.assay.grader.course.update.UpdateReport;
import dev.assay.grader.intake.Intake;
import dev.assay.grader.intake.Wording;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.report.WorkflowCommands;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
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
                    + " prints each changed final grade with its cause, and the problems that need your attention.",
            "Run it after every download or edit. After Ctrl-C or a crash, run it again to resume."
        },
        exitCodeList = {
            "0:The grades are up to date.",
            "1:A problem blocks at least one grade.",
            "2:The course file, or a file that it names, cannot be used.",
            "4:Some submissions have no result because of an internal error, or a request to GitHub failed. Run the command again."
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

    private int exitCode = ExitCode.HOLDS;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (accepted.isEmpty() != reason.isBlank()) {
            throw usage("--accept and --reason must be given together");
        }
        level.validate(spec);
        CourseFile course = store.course()
                .orElseThrow(() ->
                        usage("there is no course.json here; create it with `assay class init`, or pass --course"));
        github.select(course, store);
        if (course.labs().values().stream().noneMatch(CourseFile.LabSettings::namesSubmissions)) {
            store.say("no lab in %s names its submissions; add \"submissions\": \"PATH\" to each lab"
                    .formatted(course.file()));
        }
        if (!isDryRun) {
            return github.isOn ? updateAlone(course, store.place()) : update(course, store.place());
        }
        github.postsNothing = true;
        execution.isForWorkers = false;
        try (TemporaryFolder temporary = new TemporaryFolder()) {
            Path copy = temporary.folder().resolve("class.db");
            StoreCopy.write(store.place(), copy);
            return update(course, copy.toString());
        }
    }

    /** Two runs at once would both post a result that neither has seen on GitHub yet. */
    private int updateAlone(CourseFile course, String place) throws IOException, InterruptedException {
        ClassStore.open(place).close();
        Optional<StoreLock> lock = StoreLock.tryTake(place);
        if (lock.isEmpty()) {
            store.say("another `assay class update --github` is using this grade database, so this one does nothing");
            return ExitCode.HOLDS;
        }
        try (StoreLock _ = lock.get()) {
            return update(course, place);
        }
    }

    private int update(CourseFile course, String place) throws IOException, InterruptedException {
        Installation program = program();
        Map<String, Lab> labs = new LinkedHashMap<>();
        course.labs()
                .keySet()
                .forEach(id -> labs.put(
                        id,
                        CourseChoices.withoutOptions(spec)
                                .on(program.labFolders().lab(id), store.course())));
        ProgressLine line = new ProgressLine(terminal, execution.isVerbose);
        try (Gradebook grades = store.connect(place);
                Grader grader = new Grader(program, line::announce)) {
            Optional<String> tooLow = level.shortfall(grader::sandboxStatus);
            if (tooLow.isPresent()) {
                terminal.say("nothing was graded: " + tooLow.get());
                return ExitCode.TROUBLE;
            }
            CourseFolder folder = new CourseFolder(course, grades, store::say);
            folder.recordFirstCourseFile();
            UpdateReport report = new UpdateReport(grades, program.labFolders().ids());
            folder.recordStatements(() -> {});
            for (Lab lab : labs.values()) {
                grade(lab, folder, grades, grader, line, program);
                failIf(!github.post(lab.manifest(), grades, store), ExitCode.TROUBLE);
            }
            Term found = report.term();
            accepted.forEach(id -> accept(id, found, grades));
            Term term = report.term();
            int changes = report.printChanges(this::print);
            print(Wording.count(changes, "final grade")
                    + (isDryRun ? " would change; nothing was stored" : " changed"));
            for (String id : term.labs().stream()
                    .filter(id -> !isDryRun && labs.containsKey(id))
                    .toList()) {
                failIf(
                        !new FeedbackFolder(course, grades, store::say)
                                .update(labs.get(id).manifest(), term.releasedMarks(id)),
                        ExitCode.USAGE);
            }
            report.printNotes(note -> print("note: " + note));
            printProblems(term);
            failIf(folder.hasInvalidFile(), ExitCode.USAGE);
            return exitCode;
        } catch (UnusableDataException unfit) {
            throw usage("%s: %s".formatted(course.file(), unfit.getMessage()));
        } finally {
            line.clear();
        }
    }

    private void grade(
            Lab lab, CourseFolder folder, Gradebook grades, Grader grader, ProgressLine line, Installation program)
            throws IOException, InterruptedException {
        String labId = lab.manifest().id();
        GradingSettings settings = GradingSettings.of(lab);
        folder.settingFiles(labId).forgottenField(settings).ifPresent(field -> {
            throw usage(("%s was graded with a setting that the course file does not have; add %s to it, or run"
                            + " `assay class regrade --lab %s` to grade without it")
                    .formatted(labId, field, labId));
        });
        settings.differences(grades, labId).forEach(one -> store.say("regrading %s, because %s".formatted(labId, one)));
        GradingOptions.recordSettings(store, grades, lab, grader, program);
        ClassGrading grading = new ClassGrading(lab, grader, grades.store());
        int threads = jobs.count(spec);
        Imports imports = new Imports(
                grades, labId, new Intake().forLab(lab.manifest()), uploads -> grading.receive(uploads, threads));
        folder.submissions(labId).read(imports);
        failIf(!github.fetch(labId, grades, grading, store), ExitCode.TROUBLE);
        List<ClassGrading.Result> work = imports.needingScore();
        if (!work.isEmpty()) {
            store.say("%s: grading %s".formatted(labId, Wording.count(work.size(), "submission")));
            for (ClassGrading.Result result : execution.grade(grading, work, threads, false, line)) {
                failIf(
                        result.status() == ClassGrading.Status.TROUBLE
                                || result.status() == ClassGrading.Status.DIFFERENT,
                        ExitCode.TROUBLE);
            }
        }
    }

    private void accept(String id, Term term, Gradebook grades) {
        Optional<Problem> problem =
                term.problems().stream().filter(one -> one.id().equals(id)).findFirst();
        boolean isAcceptable = problem.filter(one -> one.type().isAcceptable()).isPresent();
        if (isAcceptable) {
            long number = grades.history().add(problem.get().acceptance(), reason.strip());
            print("problem " + id
                    + (isDryRun
                            ? " would be accepted"
                            : " is accepted (`assay class undo %d` reverts this)".formatted(number)));
        } else {
            store.say("--accept %s: %s"
                    .formatted(
                            id,
                            problem.isEmpty()
                                    ? "no open problem has this id; an id changes when the problem's facts do"
                                    : "work that was not read or graded cannot be accepted"));
        }
        failIf(!isAcceptable, ExitCode.USAGE);
    }

    private void printProblems(Term term) {
        List<Problem> blocking =
                term.problems().stream().filter(Problem::isBlocking).toList();
        blocking.forEach(problem -> print("problem: " + problem.describe()));
        if (!blocking.isEmpty()) {
            print("%s withheld from exports and feedback. Fix each problem and run `assay class update` again."
                    .formatted(Wording.count(
                            term.marks().stream().filter(term::isWithheld).count(), "grade")));
            String indirect = term.marks().stream()
                    .filter(term::isWithheld)
                    .filter(mark -> blocking.stream()
                            .noneMatch(problem ->
                                    problem.labId().isEmpty() || problem.labId().equals(mark.labId())))
                    .map(mark -> mark.student().id() + " in " + mark.labId())
                    .collect(Collectors.joining(", "));
            if (!indirect.isEmpty()) {
                print("That includes later grades whose free late days could change: " + indirect);
            }
            blocking.stream()
                    .filter(problem -> problem.type().isAcceptable())
                    .findFirst()
                    .ifPresent(problem -> print(
                            "If the grades are right as they are, accept the problem: assay class update --accept %s --reason \"...\""
                                    .formatted(problem.id())));
        }
        failIf(!blocking.isEmpty(), ExitCode.DOES_NOT_HOLD);
    }

    private void failIf(boolean hasFailed, int code) {
        exitCode = hasFailed ? Math.max(exitCode, code) : exitCode;
    }

    private void print(String text) {
        terminal.out().println(WorkflowCommands.inert(text));
        terminal.out().flush();
    }
}
