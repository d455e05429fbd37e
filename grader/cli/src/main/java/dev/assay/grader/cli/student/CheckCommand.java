package dev.assay.grader.cli.student;

import dev.assay.grader.EarlierSolution;
import dev.assay.grader.GradeRequest;
import dev.assay.grader.Grader;
import dev.assay.grader.Grader.Graded;
import dev.assay.grader.OwnTests;
import dev.assay.grader.TestChoice;
import dev.assay.grader.aot.AotCaches;
import dev.assay.grader.cli.startup.BackgroundPreparation;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.OutputFolder;
import dev.assay.grader.cli.support.PossiblePath;
import dev.assay.grader.cli.terminal.ProgressLine;
import dev.assay.grader.examine.ExaminationResult;
import dev.assay.grader.intake.Rejected;
import dev.assay.grader.intake.SourceFile;
import dev.assay.grader.lab.Capability;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.report.PlotTable;
import dev.assay.grader.report.TerminalCard;
import dev.assay.grader.score.Scorecard;
import dev.assay.grader.score.Scorecard.TestStatus;
import dev.assay.grader.update.ContractEdits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
            "0:All tests passed.",
            "1:A test failed, or was skipped because a test that it depends on failed.",
            "2:The lab, path, step or test does not exist.",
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
    private static final String CLEAR_SCREEN = "\033[H\033[2J\033[3J";
    private static final String PAGE = "check.html";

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
            description = "Run the tests again whenever you save a source file. Press Ctrl-C to stop.")
    private boolean watch;

    @Option(names = "--verbose", description = "Print each step on standard error.")
    private boolean verbose;

    /** What is checked. */
    private record Subject(Installation program, Lab lab, String path, Optional<EarlierSolution> earlier, CopyNotice notice) {}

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
        ProgressLine line = new ProgressLine(terminal, verbose);
        try (Grader grader = grader(program, AotCaches.postponedIn(program.cache(), line::announce), line::announce)) {
            if (watch) {
                return watch(grader, installed, subject, folder, line);
            }
            int exitCode = check(grader, subject, folder, line);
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

    /** The ids of a student's own tests are known only after they have been compiled. */
    private void requireNamedTests(Scorecard card, Lab lab) {
        for (String id : selection.namedTests()) {
            boolean isUnknown = card.status() == Scorecard.Status.GRADED
                    && card.tests().stream().noneMatch(test -> test.id().equals(id) || test.id().equals(OwnTests.qualified(id)));
            if (isUnknown) {
                throw usage(("--test: test %s does not exist, is hidden or does not compile; the supplied tests are %s. Select one of"
                        + " your own tests by the id of its @Check if that is unique, or by its method, as in --test own.myMethod").formatted(
                        id, String.join(", ", lab.manifest().entries().stream().map(LabManifest.Test::id).toList())));
            }
        }
    }

    // -------------------------------------------------------------------------------------------------------- check

    private int check(Grader grader, Subject subject, OutputFolder folder, ProgressLine line)
            throws IOException, Rejected {
        Graded graded;
        OwnTests own;
        try {
            own = project.ownTests(subject.path(), subject.program(), subject.lab());
            var request = new GradeRequest.Check(subject.lab(), choice(own, subject.lab()), subject.earlier(), watch);
            graded = grader.grade(request, subject.path(), line.watcher());
        } finally {
            line.clear();
        }
        return switch (graded) {
            case Graded.Trouble(String message, _, boolean isAboutRules) -> {
                terminal.say((isAboutRules ? "there is no result, because " : "internal error (not a problem with your code): ") + message);
                yield ExitCode.TROUBLE;
            }
            case Graded.Verdict verdict -> {
                requireNamedTests(verdict.card(), subject.lab());
                List<PlotTable> plots = plots(verdict);
                List<SourceFile> sources = new ArrayList<>(verdict.sources());
                own.sources().forEach(test -> sources.add(SourceFile.of("src/test/java/" + test.path(), test.text())));
                Scorecard card = verdict.card().asSelectionOf(subject.lab().manifest().withPublicTests());
                terminal.out().print(TerminalCard.progress(card, style(subject), selection.detail(), plots, sources, verdict.traces()));
                advise(card, subject);
                ContractEdits.warning(subject.path()).ifPresent(terminal::say);
                new FailurePage(terminal, folder, out, PAGE).write(card, verdict.sources(), verdict.traces(), style(subject), plots);
                yield exitCode(verdict.card());
            }
        };
    }

    /** When all is said: who has checked once, will check again. */
    private void prepareStarts(Grader grader, Installation program, Subject subject, ProgressLine line) {
        // Grading shares these caches, so they are never trained on a project's copy of the lab.
        if (program.labFolders().ids().contains(subject.lab().manifest().id())) {
            boolean isMissing = program.equals(subject.program()) && grader.resources().lacksFastStarts();
            BackgroundPreparation.afterCommand(program, compilers, subject.lab(), isMissing, subject.path(), line::announce);
        }
    }

    private TerminalCard.Style style(Subject subject) {
        return style()
                .of(subject.path(), out.toString())
                .runOn(subject.earlier().map(EarlierSolution::path).orElse(""));
    }

    private static List<PlotTable> plots(Graded.Verdict verdict) {
        return verdict.run().examined().orElse(null) instanceof ExaminationResult.Outcomes run
                ? PlotTable.of(run.outcomes().stream().flatMap(test -> test.observations().series().stream()).toList())
                : List.of();
    }

    private void advise(Scorecard card, Subject subject) throws IOException {
        subject.notice().besideVerdict(terminal);
        ProjectLab.omittedTests(subject.program(), subject.lab()).ifPresent(terminal.out()::println);
        if (card.max() > 0 && card.status() == Scorecard.Status.GRADED) {
            terminal.out().println(subject.lab().manifest().has(Capability.PUBLIC_POINTS)
                    ? "These are the points of the tests that you have. Your course may grade with more tests."
                    : "These points are for practice: the real grade uses different random schedules.");
        }
        LabManifest lab = subject.lab().manifest();
        if (exitCode(card) == ExitCode.HOLDS && !card.steps().isEmpty()) {
            AfterPassing next = new AfterPassing(lab, selection.step(lab), style(subject));
            boolean namesTests = !selection.namedTests().isEmpty();
            (namesTests ? next.nextTask(card) : next.check(card)).ifPresent(advice -> terminal.out().print("\n" + advice + "\n"));
            if (!namesTests) {
                next.explore(subject.lab().publicJar()).ifPresent(terminal.out()::println);
            }
        }
        terminal.out().flush();
    }

    private TestChoice choice(OwnTests own, Lab lab) {
        return new TestChoice(own, selection.testIds(lab.manifest().withPublicTests()), !selection.namedTests().isEmpty());
    }

    private static int exitCode(Scorecard card) {
        if (card.status() == Scorecard.Status.UNGRADABLE) {
            return ExitCode.UNGRADABLE;
        }
        return card.tests().stream().allMatch(test -> test.status() == TestStatus.PASSED)
                ? ExitCode.HOLDS
                : ExitCode.DOES_NOT_HOLD;
    }

    // -------------------------------------------------------------------------------------------------------- watch

    /** Ends only with the process. The grader stays, and with it a warm compiler and test process. */
    private int watch(Grader grader, Installation program, Subject subject, OutputFolder folder, ProgressLine line)
            throws IOException, InterruptedException {
        try (SourceWatch watched = SourceWatch.of(Path.of(subject.path()))) {
            SourceWatch.State state = watched.look();
            checkOnce(grader, subject, folder, line);
            prepareStarts(grader, program, subject, line);
            terminal.say("watching for changes; save a source file to check again, or press Ctrl-C to stop");
            while (true) {
                SourceWatch.State now = watched.awaitChange(state);
                String changed = changed(now.changedSince(state));
                state = now;
                if (terminal.colour()) {
                    terminal.out().print(CLEAR_SCREEN);
                    terminal.out().flush();
                }
                if (now.isEmpty()) {
                    terminal.say("%s no longer contains any source files; waiting for changes"
                            .formatted(subject.path()));
                } else {
                    terminal.say("saved " + changed);
                    checkOnce(grader, subject, folder, line);
                }
            }
        }
    }

    private static String changed(List<String> paths) {
        int more = paths.size() - 1;
        return paths.getFirst() + (more == 0 ? "" : " and %d more".formatted(more));
    }

    /** A check among many: what goes wrong is said, and the next save is waited for. */
    private void checkOnce(Grader grader, Subject subject, OutputFolder folder, ProgressLine line) {
        try {
            check(grader, subject, folder, line);
        } catch (Rejected gone) {
            terminal.say(gone.getMessage());
        } catch (IOException | UncheckedIOException e) {
            terminal.say("internal error (not a problem with your code): " + e.getMessage());
        }
    }
}
