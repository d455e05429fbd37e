package dev.assay.grader.cli.course;

import dev.assay.grader.cli.startup.BackgroundPreparation;
import dev.assay.grader.cli.support.CourseChoices;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.FeedbackOption;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.LabPacks;
import dev.assay.grader.cli.support.OutputFolder;
import dev.assay.grader.cli.support.PossiblePath;
import dev.assay.grader.cli.support.SandboxLevelOption;
import dev.assay.grader.cli.support.TraceFiles;
import dev.assay.grader.cli.terminal.ProgressLine;
import dev.assay.grader.core.GradeRequest;
import dev.assay.grader.core.Grader;
import dev.assay.grader.core.Grader.Graded;
import dev.assay.grader.core.RunReport;
import dev.assay.grader.core.score.Audience;
import dev.assay.grader.core.score.FeedbackLevel;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.core.update.ContractEdits;
import dev.assay.grader.core.update.StudentProject;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.Rejected;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.junit.LabIntake;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.trace.TraceFile;
import dev.assay.grader.reports.Classroom50;
import dev.assay.grader.reports.Failures;
import dev.assay.grader.reports.ForbiddenUses;
import dev.assay.grader.reports.ReportContent;
import dev.assay.grader.reports.RunJson;
import dev.assay.grader.reports.TerminalCard;
import dev.assay.grader.reports.format.ReportFormat;
import dev.assay.grader.sandbox.examine.Examiner;
import dev.assay.grader.sandbox.isolate.SandboxStatus;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code assay grade}: grades one submission. */
@Command(
        name = "grade",
        description = {
            "Grade one submission.",
            "It prints the scorecard and writes score.json and report.html.",
            "Only the Java sources under src/main/java are graded. If that folder does not exist, Assay looks for them"
                    + " in the rest of the submission. Submitted tests count only in a lab with goals for students'"
                    + " tests. Build files and class files are ignored."
        },
        exitCodeList = {
            "0:The submission was graded, whatever its score.",
            "1:The submission was graded, but it does not meet --fail-under or --require-all-tests.",
            "2:The lab or path does not exist.",
            "3:The submission cannot be graded. score.json gives the reason.",
            "4:Internal error. No score.json is written; never record this as a zero."
        },
        footer = {
            "  assay grade raft-election my-solution",
            "  assay grade raft-election submission.zip --out results/student-1",
            "  assay grade raft-election git:my-repository@main --fail-under 60",
            "  assay grade raft-election . --public --require-all-tests",
            "  assay grade raft-election . --formats junit,markdown --audience instructor"
        })
public final class GradeCommand extends LabCommand implements LabPacks.OfCourse {
    private static final String RUN_JSON = "run.json";
    private static final BigDecimal MOST_POINTS = BigDecimal.valueOf(LabManifest.MAX_POINTS, 2);

    private final Map<String, String> environment = System.getenv();

    @Mixin
    private CourseChoices course;

    @Parameters(index = "0", paramLabel = "LAB", description = "The lab's id, as listed by `assay labs`, or an assignment's name with --course.")
    private String labId;

    @Option(
            names = "--course",
            order = 70,
            paramLabel = "FILE",
            description = "Grade with the steps, overrides, course key and packs of this course file. Nothing is recorded."
                    + " The terminal, HTML and Markdown show the assignment's points; other formats and --fail-under use 100.")
    private Path courseFile;

    @Parameters(index = "1", converter = PossiblePath.class,
            paramLabel = "PATH", description = "The submission: a folder, an archive, or git:DIR@REF.")
    private String path;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            defaultValue = "assay-out",
            description = "Folder for score.json, run.json, the reports and traces/ (default: ${DEFAULT-VALUE}).")
    private Path out;

    @Option(
            names = "--formats",
            paramLabel = "FORMAT",
            split = ",",
            converter = FormatReader.class,
            defaultValue = "html",
            description = {
                "The reports to write in addition to score.json, separated by commas (default: ${DEFAULT-VALUE}):",
                "json          score.json: always written",
                "html          report.html: a self-contained page",
                "junit         junit.xml: for GitLab, Artemis and Jenkins's junit step",
                "jenkins       jenkins-junit.xml: JUnit XML for Jenkins's xUnit plugin",
                "gradescope    gradescope-results.json: copy it to /autograder/results/results.json",
                "classroom50   classroom50-result.json: the autograder's result.json",
                "prairielearn  prairielearn-results.json: copy it to /grade/results/results.json",
                "github        github-annotations.txt: in a workflow, Assay also prints the annotations and writes a"
                        + " step summary",
                "sarif         assay.sarif: for editors and code scanning",
                "markdown      report.md: the report as Markdown"
            })
    private Set<ReportFormat> formats;

    @Option(
            names = "--audience",
            paramLabel = "WHO",
            defaultValue = "student",
            description = "Who will read the results: `student` or `instructor` (default: ${DEFAULT-VALUE}). Students"
                    + " see only the details of hidden tests that the lab allows. Instructors see everything.")
    private Reader reader;

    @Mixin
    private FeedbackOption feedback;

    @Option(
            names = "--after-due-date",
            description = "Make Gradescope show the full feedback only after the deadline. All other output has"
                    + " standard feedback. Use this option together with `--feedback full` and `--formats gradescope`.")
    private boolean afterDueDate;

    @Option(
            names = "--daily-limit",
            paramLabel = "N",
            description = "Make Gradescope show hidden test results for at most N submissions in any 24 hours. Use this"
                    + " option together with `--formats gradescope`.")
    private Integer dailyLimit;

    @Option(
            names = "--submission-metadata",
            paramLabel = "FILE",
            defaultValue = "/autograder/submission_metadata.json",
            description = "Gradescope's list of previous submissions, for --daily-limit (default: ${DEFAULT-VALUE}).")
    private Path submissionMetadata;

    /** The values of {@code --audience}. */
    private enum Reader {
        STUDENT,
        INSTRUCTOR
    }

    @Option(
            names = "--public",
            description = "Run only the public tests, and count only their points."
                    + " Use this for practice on a platform.")
    private boolean publicTests;

    @Option(
            names = "--fail-under",
            paramLabel = "POINTS",
            description = "Exit with code 1 if the score is below POINTS.")
    private BigDecimal failUnder;

    @Option(
            names = "--require-all-tests",
            description = "Exit with code 1 unless all tests pass. A skipped test has not passed, and stretch goals do"
                    + " not count. With --public, this applies to the public tests.")
    private boolean requiresAllTests;

    @Mixin
    private SandboxLevelOption level;

    @Option(
            names = "--single-use-container",
            description = "Without Landlock, grade in the standard runtime anyway, and rely on a separate user and file"
                    + " permissions. Student code can then read every file that any user can. Use this only as root, in"
                    + " a container that grades one submission and is then discarded.")
    private boolean isSingleUseContainer;

    @Option(names = "--verbose", description = "Print each step on standard error.")
    private boolean verbose;

    /** Finds a format by its word. */
    static final class FormatReader implements ITypeConverter<ReportFormat> {
        @Override
        public ReportFormat convert(String word) {
            return ReportFormat.of(word)
                    .orElseThrow(() -> new TypeConversionException(
                            "unknown format \"%s\"; the formats are: %s".formatted(word, ReportFormat.words())));
        }
    }

    @Override
    public Integer call() throws IOException {
        checkPoints();
        if (dailyLimit != null && (dailyLimit < 1 || !formats.contains(ReportFormat.GRADESCOPE))) {
            throw usage("--daily-limit must be at least 1, and needs --formats gradescope");
        }
        level.validate(spec);
        Audience audience = audience();
        Optional<Classroom50.Call> classroom50 = classroom50();
        Job job = job(audience, classroom50);
        // Whatever ends this, nobody takes an earlier submission's grade for this one's.
        forget(job.folder(), Set.of());
        TraceFiles.write(job.folder(), new TreeMap<>());
        if (isSingleUseContainer && job.lab().manifest().has(Capability.PRIVATE_FOLDER)) {
            System.setProperty(Examiner.SINGLE_USE_PROPERTY, "true");
        }
        Optional<Result> result = grade(job);
        return result.isPresent() ? report(job, result.get()) : ExitCode.TROUBLE;
    }

    /**
     * What the options ask for.
     *
     * @param lab the lab as it is graded
     * @param edition the lab that an up-to-date student project has
     */
    private record Job(
            Installation program, Lab lab, Lab edition, OutputFolder folder, Audience audience,
            Optional<Classroom50.Call> classroom50) {}

    /** @param refusal why this machine must not grade the lab */
    private record Result(Graded graded, boolean isCacheMissing, Optional<String> refusal) {}

    private Job job(Audience audience, Optional<Classroom50.Call> classroom50) throws IOException {
        if (publicTests && (course.hasOverrides() || courseFile != null)) {
            throw usage("%s cannot be combined with --public, because the public tests alone are not a grade"
                    .formatted(course.hasOverrides() ? "--overrides" : "--course"));
        }
        String id = courseFile == null ? labId : assignment().labId();
        Installation program = programForGrading(Set.of(id));
        Lab onShelf = program.labFolders().lab(id);
        Lab lab = courseFile != null ? course.assigned(program.labFolders(), labId, Optional.of(assignment().course()))
                : publicTests ? onShelf.withPublicTests() : course.on(onShelf);
        OutputFolder folder = OutputFolder.asked(spec, out);
        if (lab.lacksHiddenTests()) {
            throw usage("cannot grade %s, because its hidden tests are not installed; %s".formatted(
                    labId, "add --public to grade without them (`assay check` runs all tests that a project has)"));
        }
        return new Job(program, lab, publicTests ? onShelf : lab, folder, audience, classroom50);
    }

    /** Empty, after saying why, if the sandbox is weaker than the options require. */
    private Optional<Result> grade(Job job) {
        ProgressLine line = new ProgressLine(terminal, verbose);
        try (Grader grader = grader(job.program(), line::announce)) {
            Optional<String> tooLow = level.shortfall(grader.examiner()::sandboxStatus);
            if (tooLow.isPresent()) {
                line.announce("nothing was graded: " + tooLow.get());
                return Optional.empty();
            }
            var request = new GradeRequest.Grade(job.lab(), afterDueDate ? Audience.STUDENT_FULL : job.audience());
            Graded graded = grader.grade(request, path, line.watcher());
            return Optional.of(new Result(graded, grader.resources().lacksFastStarts(), grader.examiner().refusal(job.lab())));
        } catch (Rejected rejected) {
            throw usage(rejected.getMessage());
        } finally {
            line.clear();
        }
    }

    private int report(Job job, Result result) throws IOException {
        RunReport run = result.graded().run();
        if (run.isolation().level() < SandboxStatus.HIGHEST_WITHOUT_PACKAGES) {
            terminal.say(run.isolation().summary());
        }
        Path runJson = job.folder().write(RUN_JSON, RunJson.bytes(run.of(job.audience(), job.lab().manifest())));
        return switch (result.graded()) {
            case Graded.Trouble trouble -> explain(trouble, result.refusal(), job.audience(), runJson);
            case Graded.Verdict verdict -> publish(job, verdict, result.isCacheMissing());
        };
    }

    private int explain(Graded.Trouble trouble, Optional<String> refusal, Audience audience, Path runJson) {
        if (refusal.isPresent()) {
            terminal.say("nothing was graded, and retrying on this machine will not help. " + refusal.get());
        } else if (trouble.isAboutRules()) {
            terminal.say("there is no grade, because " + trouble.message());
        } else {
            terminal.say("internal error (not a problem with the submission): "
                    + (audience == Audience.INSTRUCTOR ? trouble.message() : RunReport.FOR_INSTRUCTORS
                            + ". If the lab was edited, run `assay verify` on it. Otherwise, run `assay doctor` to check this machine,"
                            + " and make sure that it has free disk space and memory."));
            terminal.say("details are in " + runJson);
        }
        return ExitCode.TROUBLE;
    }

    /** Writes the reports, prints the scorecard, and returns the exit code. */
    private int publish(Job job, Graded.Verdict verdict, boolean isCacheMissing) throws IOException {
        Lab lab = job.lab();
        Audience audience = job.audience();
        List<SourceFile> sources = verdict.sources();
        Scorecard card = audience.of(verdict.card(), lab.manifest());
        SortedMap<String, TraceFile> traces = audience.of(card, verdict.traces());
        TraceFiles.write(job.folder(), traces);
        Optional<ReportContent> later =
                afterDueDate ? Optional.of(full(verdict.card(), lab, sources, verdict.traces())) : Optional.empty();
        ReportContent content = new ReportContent(
                card, sources, traces, audience, sourceRoot(LabIntake.of(lab)), job.classroom50(), later, lab.manifest().tests());
        ReportContent shown = courseFile == null ? content : new ReportContent(
                assignment().shown(labId, lab.manifest(), card), sources, traces, audience, content.sourceRoot(), job.classroom50(), later, content.labTests());
        List<Path> written = write(job.folder(), content, shown);
        terminal.out().print(TerminalCard.render(shown.card(), style().of(path, out.toString()), sources, traces));
        terminal.out().flush();
        warn(card, job.edition());
        tellGitHub(content);
        written.forEach(file -> terminal.say("wrote " + file));
        if (card.status() == Scorecard.Status.GRADED) {
            BackgroundPreparation.afterCommand(job.program(), processes.compilers(), lab, isCacheMissing, path, terminal::say);
        }
        return exitCode(card);
    }

    private void warn(Scorecard card, Lab edition) throws IOException {
        if (card.dependsOnMachine()) {
            terminal.say((card.lab().canVary()
                    ? "warning: a test exceeded its time limit."
                    : "warning: a test was stopped because it filled the heap, or used far more CPU time than its instruction count explains.")
                    + " This score depends on the machine, so an instructor should review it.");
        }
        if (card.tests().stream().anyMatch(Scorecard.TestScore::followsUnsupportedCall)) {
            terminal.say("warning: a test failed after a network call that Assay does not support. The code may be correct,"
                    + " so an instructor should review this score.");
        }
        if (!path.startsWith("git:") && StudentProject.isOutdated(Path.of(path), edition.manifest())) {
            terminal.say("this project has another edition of the lab; `./assay update PACKAGE` updates it."
                    + " If it was published with fewer steps or tests, grade it with the same --course or --overrides");
        }
        if (!publicTests && card.status() == Scorecard.Status.GRADED) {
            sayHowToAllow(card, edition);
        }
        ContractEdits.warning(path).ifPresent(terminal::say);
    }

    private void sayHowToAllow(Scorecard card, Lab lab) {
        if (!ForbiddenUses.reached(card).isEmpty() && !card.refusedClasses().isEmpty()) {
            ForbiddenUses.howToAllow(card.refusedClasses(), lab.manifest().setup()).forEach(line -> terminal.say("for staff: " + line));
        }
    }

    @Override
    public List<Path> coursePacks() {
        return courseFile == null ? List.of() : assignment().course().packs();
    }

    private CourseAssignment assignment() {
        if (GradeCommand.class.getResource("/dev/assay/grader/course/model/CourseFile.class") == null) {
            throw usage("--course needs the instructor's installation of Assay");
        }
        return CourseAssignment.read(courseFile, labId, spec.commandLine());
    }

    private Audience audience() {
        boolean isFull = feedback.level() == FeedbackLevel.FULL;
        if (afterDueDate && (!isFull || !formats.contains(ReportFormat.GRADESCOPE) || reader == Reader.INSTRUCTOR)) {
            throw usage("--after-due-date needs --feedback full, --formats gradescope and --audience student");
        }
        if (reader == Reader.INSTRUCTOR) {
            return Audience.INSTRUCTOR;
        }
        return afterDueDate ? Audience.STUDENT : feedback.level().audience();
    }

    private static ReportContent full(
            Scorecard whole, Lab lab, List<SourceFile> sources, SortedMap<String, TraceFile> traces) {
        Audience audience = Audience.STUDENT_FULL;
        Scorecard card = audience.of(whole, lab.manifest());
        return new ReportContent(card, sources, audience.of(card, traces), audience, "", Optional.empty());
    }

    private Optional<Classroom50.Call> classroom50() {
        try {
            return formats.contains(ReportFormat.CLASSROOM50)
                    ? Optional.of(Classroom50.Call.from(environment))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            throw usage("--formats classroom50: " + e.getMessage());
        }
    }

    /** From the checkout that a platform works in, for there its paths begin; elsewhere from where we were started. */
    private String sourceRoot(Intake intake) {
        String below = intake.sourceRoot(path);
        Path folder = Path.of(path.startsWith("git:") ? "" : path);
        if (!Files.isDirectory(folder)) {
            return below;
        }
        Path here = Path.of(environment.getOrDefault("GITHUB_WORKSPACE", "")).toAbsolutePath().normalize();
        Path there = folder.toAbsolutePath().normalize();
        String way = there.startsWith(here) ? here.relativize(there).toString().replace('\\', '/') : "";
        return way.isEmpty() ? below : way + "/" + below;
    }

    /** Within a step of a GitHub workflow: annotations go to the log, the summary to the file that the step has. */
    private void tellGitHub(ReportContent content) throws IOException {
        if (!formats.contains(ReportFormat.GITHUB) || !"true".equals(environment.get("GITHUB_ACTIONS"))) {
            return;
        }
        terminal.printWorkflowCommands(new String(ReportFormat.GITHUB.bytes(content), StandardCharsets.UTF_8));
        terminal.out().flush();
        String summary = environment.getOrDefault("GITHUB_STEP_SUMMARY", "");
        if (!summary.isBlank()) {
            Files.write(
                    Path.of(summary),
                    ReportFormat.MARKDOWN.bytes(content),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        }
    }

    /** Writes score.json and what else was asked for; what an earlier run has left in other formats goes. */
    private List<Path> write(OutputFolder folder, ReportContent content, ReportContent shown) throws IOException {
        Set<ReportFormat> wanted = EnumSet.of(ReportFormat.JSON);
        wanted.addAll(formats);
        forget(folder, wanted);
        List<Path> written = new ArrayList<>();
        for (ReportFormat format : wanted) {
            byte[] bytes = format.bytes(format == ReportFormat.HTML || format == ReportFormat.MARKDOWN ? shown : content);
            if (format == ReportFormat.GRADESCOPE && dailyLimit != null) {
                bytes = new GradescopeLimit(dailyLimit, submissionMetadata).apply(bytes, terminal::say);
            }
            written.add(folder.write(format.fileName(), bytes));
        }
        return written;
    }

    private static void forget(OutputFolder folder, Set<ReportFormat> except) throws IOException {
        for (ReportFormat format : ReportFormat.values()) {
            if (!except.contains(format)) {
                folder.forget(format.fileName());
            }
        }
    }

    private void checkPoints() {
        if (failUnder != null && (failUnder.signum() < 0 || failUnder.compareTo(MOST_POINTS) > 0)) {
            throw usage("--fail-under is %s; it must be from 0 to %s points".formatted(
                    failUnder.toPlainString(), MOST_POINTS.toBigInteger()));
        }
    }

    private int exitCode(Scorecard card) {
        if (card.status() == Scorecard.Status.UNGRADABLE) {
            return ExitCode.UNGRADABLE;
        }
        if (failUnder != null && BigDecimal.valueOf(card.score(), 2).compareTo(failUnder) < 0) {
            terminal.say("the score is below " + failUnder.toPlainString());
            if (publicTests && failUnder.compareTo(BigDecimal.valueOf(card.max(), 2)) > 0) {
                terminal.say("the public tests award only " + TerminalCard.points(card.max())
                        + " points; use --require-all-tests to fail only if one of them fails");
            }
            return ExitCode.DOES_NOT_HOLD;
        }
        Optional<String> unmet = requiresAllTests ? Failures.whyNotAllPassed(card) : Optional.empty();
        unmet.ifPresent(reason -> terminal.say("--require-all-tests is not met: " + reason));
        return unmet.isPresent() ? ExitCode.DOES_NOT_HOLD : ExitCode.HOLDS;
    }
}
