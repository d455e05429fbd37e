package dev.assay.grader.cli.student;

import dev.assay.grader.bytecode.aot.AotCaches;
import dev.assay.grader.cli.startup.BackgroundPreparation;
import dev.assay.grader.cli.student.ProjectRuns.Subject;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.OutputFolder;
import dev.assay.grader.cli.support.PossiblePath;
import dev.assay.grader.cli.terminal.ProgressLine;
import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.cli.terminal.TypedLines;
import dev.assay.grader.cli.terminal.WindowSize;
import dev.assay.grader.core.EarlierSolution;
import dev.assay.grader.core.Grader;
import dev.assay.grader.input.intake.Rejected;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.reports.TerminalCard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay check}: the public tests, for the student who is at work. */
@Command(
        name = "check",
        description = {
            "Run the lab's public tests and your own tests on your project.",
            "The output has a line for each step of the lab, explains the first failure, and says what to do next.",
            "What your code prints is shown under the failure. With --test, a test that passes also shows its output, and"
                    + " a trace of one of its runs.",
            "Your own tests are those in src/test/java. The tests run in the same sandbox that is used for grading."
                    + " Any points shown are for practice and are not your grade."
        },
        exitCodeList = {
            "0:All tests passed, apart from those that wait for a later step.",
            "1:A test failed, a test that it depends on failed, or a test named with --test waits.",
            "2:The lab, path, step or test does not exist, or the project was updated during --watch.",
            "3:Your code does not compile, or uses something that is not allowed.",
            "4:Internal error. This is not a problem with your code."
        },
        footer = {
            "  assay check",
            "  assay check --part B",
            "  assay check my-raft --watch",
            "  assay check raft-election my-raft"
        })
public final class CheckCommand extends LabCommand {
    @Mixin
    private EarlierSolutionOption on;

    @Parameters(
            index = "0",
            arity = "0..1",
            converter = PossiblePath.class,
            paramLabel = "LAB",
            description = "The lab's id, as listed by `assay labs` (default: the <assay.lab> property in the"
                    + " project's pom.xml).")
    private String first;

    @Parameters(
            index = "1",
            arity = "0..1",
            converter = PossiblePath.class,
            paramLabel = "PATH",
            description = "Your project: a folder, an archive, or git:DIR@REF (default: the current folder).")
    private String second;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            defaultValue = "assay-out",
            description = "Folder for the traces of failed tests and for check.html, which shows their diagrams"
                    + " (default: ${DEFAULT-VALUE}).")
    private Path out;

    @Mixin
    private SelectionOptions selection;

    @Mixin
    private ProjectLab project;

    @Option(
            names = "--watch",
            description = "Run the tests again whenever you save a source file. In a terminal, a save starts with the"
                    + " public tests of the finished steps that it affects and the tests that just failed, stops after the first step with a failure, and shows one failure. Type a"
                    + " letter and Enter: `h` shows its hint, `r` replays it, `a` shows all failures, `s` runs the stress"
                    + " tests, `d` dismisses their failures, `p` picks a step, `c` runs all selected tests, and `q` quits with the"
                    + " exit code of the last completed check, or with 1 if code that passed has changed since. A save or a command cancels the running tests. After a"
                    + " search that finds nothing, `s` uses the next seed.")
    private boolean watch;

    @Option(names = "--verbose", description = "Print each step on standard error.")
    private boolean verbose;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Installation installed = program();
        Installation program = project.addTo(installed, first, second);
        LabAndPath named = LabAndPath.named(first, second, program, spec);
        Subject subject = new Subject(
                program, named.lab(), named.path(), on.of(named.lab(), program.labFolders()), CopyNotice.of(installed, named.lab()));
        subject.notice().beforeRun(terminal);
        subject.earlier().ifPresent(own -> terminal.say(("using your own %s solution in %s; grading uses the supplied"
                + " one")
                .formatted(own.lab().manifest().id(), own.path())));
        if (watch) {
            named.requireWatchable(spec);
        }
        selection.explainPart(named.lab().manifest()).ifPresent(terminal::say);
        OutputFolder folder = OutputFolder.asked(spec, out);
        Optional<Supplier<WindowSize>> window =
                watch ? Optional.of(WindowSize.ofStandardOutput(terminal.columns())) : Optional.empty();
        Terminal screen = window.map(size -> terminal.following(() -> size.get().columns())).orElse(terminal);
        ProgressLine line = new ProgressLine(screen, verbose);
        try (Grader grader = grader(program, AotCaches.postponedIn(program.cache(), line::announce), line::announce)) {
            TerminalCard.Style style = style().of(subject.path(), out.toString())
                    .runOn(subject.earlier().map(EarlierSolution::path).orElse(""));
            ProjectRuns runs = new ProjectRuns(screen, spec, style, line, grader, subject, project, folder);
            if (watch) {
                try (SourceWatch sources = SourceWatch.of(Path.of(subject.path()))) {
                    return new WatchSession(runs, sources, TypedLines.ofThisProcess(screen), window.orElseThrow(), selection)
                            .run(() -> prepareStarts(grader, installed, subject, line));
                }
            }
            int exitCode = runs.check(selection, /* keepsProcess= */ false).exitCode();
            if (exitCode != ExitCode.TROUBLE) {
                prepareStarts(grader, installed, subject, line);
            }
            return exitCode;
        } catch (Rejected rejected) {
            throw usage(rejected.getMessage());
        } finally {
            line.clear();
        }
    }

    /** When all is said: who has checked once, will check again. */
    private void prepareStarts(Grader grader, Installation program, Subject subject, ProgressLine line) {
        // Grading shares these caches, so they are never trained on a project's copy of the lab.
        if (program.labFolders().ids().contains(subject.lab().manifest().id())) {
            boolean isMissing = program.equals(subject.program()) && grader.resources().lacksFastStarts();
            BackgroundPreparation.afterCommand(program, processes.compilers(), subject.lab(), isMissing, subject.path(), line::announce);
        }
    }
}
