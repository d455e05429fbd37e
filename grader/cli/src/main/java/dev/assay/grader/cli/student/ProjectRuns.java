package dev.assay.grader.cli.student;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.OutputFolder;
import dev.assay.grader.cli.terminal.ProgressLine;
import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.core.EarlierSolution;
import dev.assay.grader.core.GradeRequest;
import dev.assay.grader.core.Grader;
import dev.assay.grader.core.Grader.Graded;
import dev.assay.grader.core.OwnTests;
import dev.assay.grader.core.ReplayResult;
import dev.assay.grader.core.Replayer;
import dev.assay.grader.core.StepwiseOrder;
import dev.assay.grader.core.StressSearch;
import dev.assay.grader.core.TestChoice;
import dev.assay.grader.core.WorkLimit;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.core.score.Scorecard.TestStatus;
import dev.assay.grader.core.update.ContractEdits;
import dev.assay.grader.input.intake.Rejected;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.Step;
import dev.assay.grader.input.trace.TraceFile;
import dev.assay.grader.reports.PlotTable;
import dev.assay.grader.reports.TerminalCard;
import dev.assay.grader.sandbox.examine.ExaminationResult;
import dev.assay.grader.sandbox.examine.Examiner;
import dev.assay.grader.sandbox.examine.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * What {@code check} runs on one student's project, in the processes of one grader.
 *
 * @param style names the project and the output folder
 */
record ProjectRuns(
        Terminal terminal,
        CommandSpec spec,
        TerminalCard.Style style,
        ProgressLine line,
        Grader grader,
        Subject subject,
        ProjectLab project,
        OutputFolder folder) {
    /** What is checked. */
    record Subject(Installation program, Lab lab, String path, Optional<EarlierSolution> earlier, CopyNotice notice) {}

    /** The same runs, whose advice names the menu's keys if it is shown. */
    ProjectRuns withMenu(boolean isShown) {
        return new ProjectRuns(
                terminal,
                spec,
                style.withMenu(isShown).inWidth(terminal.columns()),
                line,
                grader,
                subject,
                project,
                folder);
    }

    /** The same runs, which print on another terminal. */
    ProjectRuns printingOn(Terminal other) {
        return new ProjectRuns(other, spec, style, line, grader, subject, project, folder);
    }

    /** Runs the selected tests, and prints the result. */
    RunResult check(SelectionOptions selection, boolean keepsProcess) throws IOException, Rejected {
        return check(selection, keepsProcess, Optional.empty(), () -> false);
    }

    /**
     * Runs the selected tests in the warm process. With a menu, it prints only what the findings do not say.
     *
     * @throws java.util.concurrent.CancellationException if the check is cancelled
     */
    RunResult checkAgain(SelectionOptions selection, Optional<StepwiseOrder> order, BooleanSupplier isCancelled)
            throws IOException, Rejected {
        return check(selection, /* keepsProcess= */ true, order, isCancelled);
    }

    private RunResult check(
            SelectionOptions selection,
            boolean keepsProcess,
            Optional<StepwiseOrder> order,
            BooleanSupplier isCancelled)
            throws IOException, Rejected {
        Graded graded;
        OwnTests own;
        try {
            own = project.ownTests(subject.path(), subject.program(), subject.lab());
            var request = new GradeRequest.Check(
                    subject.lab(), choice(own, subject.lab(), selection), subject.earlier(), keepsProcess, order);
            graded = grader.grade(request, subject.path(), line.watcher(isCancelled));
        } finally {
            line.clear();
        }
        return switch (graded) {
            case Graded.Trouble(String message, var _, boolean isAboutRules) -> {
                terminal.say((isAboutRules
                                ? "there is no result, because "
                                : "internal error (not a problem with your code): ")
                        + message);
                yield RunResult.of(ExitCode.TROUBLE);
            }
            case Graded.Verdict verdict -> {
                if (order.isEmpty() || exitCode(verdict.card(), selection) == ExitCode.HOLDS) {
                    requireNamedTests(verdict.card(), subject.lab(), selection);
                }
                List<Outcome> outcomes = outcomes(verdict);
                List<PlotTable> plots = PlotTable.of(outcomes.stream()
                        .flatMap(test -> test.observations().series().stream())
                        .toList());
                List<SourceFile> sources = new ArrayList<>(verdict.sources());
                own.sources().forEach(test -> sources.add(SourceFile.of("src/test/java/" + test.path(), test.text())));
                Scorecard card =
                        verdict.card().asSelectionOf(subject.lab().manifest().withPublicTests());
                Findings findings =
                        new Findings(card, style, plots, sources, verdict.traces(), outcomes, Findings.Origin.CHECK);
                if (!style.hasMenu()) {
                    terminal.out().print(findings.render(selection.detail()));
                }
                advise(card, selection);
                ContractEdits.warning(subject.path()).ifPresent(terminal::say);
                new FailurePage(terminal, folder, Path.of(style.results()), "check.html")
                        .write(card, verdict.sources(), verdict.traces(), style, plots);
                yield new RunResult(exitCode(verdict.card(), selection), Optional.of(findings));
            }
        };
    }

    /** Replays the failure that the watch shows, which must have a trace, and prints the result. */
    void replay(Findings findings) throws IOException, Rejected {
        Scorecard.TestScore failure = findings.replayable().orElseThrow();
        TraceFile trace = findings.traces().get(failure.id());
        // A stress search always uses the supplied solution of an earlier lab.
        Optional<LabManifest.Test> stressTest =
                stressTests().filter(test -> test.id().equals(failure.id())).findFirst();
        Replayer replayer = new Replayer(grader, stressTest.isPresent() ? Optional.empty() : subject.earlier());
        LabManifest.Test test = OwnTests.isOwn(failure.id())
                ? replayer.ownTest(project.ownTests(subject.path(), subject.program(), subject.lab()), trace)
                : stressTest
                        .or(() -> subject.lab().manifest().test(failure.id()))
                        .orElseThrow();
        ReplayResult result = replayer.replay(subject.lab(), test, trace, subject.path());
        String file = failure.trace().orElseThrow();
        ReplayOutput.standard(terminal, style, findings.style().replayOf(file))
                .answer(trace, result, Path.of(style.results(), file), spec);
    }

    /** Whether the selected step has stress tests, or the lab if no step is selected. */
    boolean hasStressTests(SelectionOptions selection) {
        Optional<Step> step = selection.step(subject.lab().manifest());
        return stressTests().anyMatch(test -> step.isEmpty() || step.get().has(test));
    }

    /** Searches the selected step or the whole lab, and prints the result. Empty if cancelled without a bug. */
    Optional<RunResult> stress(SelectionOptions selection, long seed, BooleanSupplier isCancelled)
            throws IOException, Rejected {
        subject.earlier()
                .ifPresent(own -> terminal.say("stress tests use the supplied solution instead of " + own.path()));
        SelectionOptions step =
                selection.selecting(selection.step(subject.lab().manifest()).map(Step::id));
        var search = new StressSearch(
                seed, StressSearch.DEFAULT_RUNS, Runtime.getRuntime().availableProcessors(), isCancelled);
        LabAndPath named = new LabAndPath(subject.lab(), subject.path());
        Examiner overflow = grader.examiner().keepingChildren();
        try {
            return new StressRun(terminal, spec, style.runOn(""), step, search, WorkLimit.standard())
                    .run(
                            subject.program(),
                            named,
                            grader.builder(),
                            line,
                            request -> grader.repeatedChecks().stress(request, overflow));
        } finally {
            line.clear();
            overflow.endIdleChildren();
        }
    }

    private Stream<LabManifest.Test> stressTests() {
        return subject.lab().manifest().withStressTests().tests().stream();
    }

    private static List<Outcome> outcomes(Graded.Verdict verdict) {
        return verdict.run().examined().orElse(null) instanceof ExaminationResult.Outcomes run
                ? run.outcomes()
                : List.of();
    }

    private void advise(Scorecard card, SelectionOptions selection) throws IOException {
        subject.notice().besideVerdict(terminal);
        ProjectLab.omittedTests(subject.program(), subject.lab()).ifPresent(terminal.out()::println);
        boolean showsPoints = card.max() > 0
                && (!style.hasMenu() || (!card.isSelection() && exitCode(card, selection) == ExitCode.HOLDS));
        if (showsPoints && card.status() == Scorecard.Status.GRADED) {
            terminal.out().println(aboutPoints(card));
        }
        SpoilerNotice.of(subject.path(), card).ifPresent(terminal.out()::println);
        LabManifest lab = subject.lab().manifest();
        if (exitCode(card, selection) == ExitCode.HOLDS && !card.steps().isEmpty()) {
            AfterPassing next = new AfterPassing(lab, selection.step(lab), style);
            boolean namesTests = !selection.namedTests().isEmpty();
            (namesTests ? next.nextTask(card) : next.check(card))
                    .ifPresent(advice -> terminal.out().print("\n" + advice + "\n"));
            if (!namesTests) {
                next.explore(subject.lab().publicJar()).ifPresent(terminal.out()::println);
            }
        }
        terminal.out().flush();
    }

    private String aboutPoints(Scorecard card) {
        if (card.isSelection()) {
            return "These are the points of the selected tests only.";
        }
        return subject.lab().manifest().has(Capability.PUBLIC_POINTS)
                ? "These are the points of the tests that you have. Your course may grade with more tests."
                : "These points are for practice: the real grade uses different random schedules.";
    }

    private static TestChoice choice(OwnTests own, Lab lab, SelectionOptions selection) {
        return new TestChoice(
                own,
                selection.testIds(lab.manifest().withPublicTests()),
                !selection.namedTests().isEmpty());
    }

    /** A waiting test holds up nothing, unless the student asked for that very test. */
    private static int exitCode(Scorecard card, SelectionOptions selection) {
        if (card.status() == Scorecard.Status.UNGRADABLE) {
            return ExitCode.UNGRADABLE;
        }
        return card.tests().stream()
                        .allMatch(test -> test.status() == TestStatus.PASSED
                                || (test.waits() && !selection.namedTests().contains(test.id())))
                ? ExitCode.HOLDS
                : ExitCode.DOES_NOT_HOLD;
    }

    /** The ids of a student's own tests are known only after they have been compiled. */
    private void requireNamedTests(Scorecard card, Lab lab, SelectionOptions selection) {
        for (String id : selection.namedTests()) {
            boolean isUnknown = card.status() == Scorecard.Status.GRADED
                    && card.tests().stream()
                            .noneMatch(test -> test.id().equals(id) || test.id().equals(OwnTests.qualified(id)));
            if (isUnknown) {
                throw new ParameterException(
                        spec.commandLine(),
                        ("--test: test %s does not exist, is hidden or does not compile; the supplied tests are %s. Select one of"
                                        + " your own tests by the id of its @Check if that is unique, or by its method, as in --test own.myMethod")
                                .formatted(
                                        id,
                                        String.join(
                                                ", ",
                                                lab.manifest().entries().stream()
                                                        .map(LabManifest.Test::id)
                                                        .toList())));
            }
        }
    }
}
