package dev.assay.grader.cli.student;

import dev.assay.exam.protocol.Finished;
import dev.assay.exam.protocol.Tracing;
import dev.assay.grader.StressSearch;
import dev.assay.grader.SubmissionBuild;
import dev.assay.grader.SubmissionBuilder;
import dev.assay.grader.WorkLimit;
import dev.assay.grader.admit.Refusal;
import dev.assay.grader.aot.AotCaches;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.OutputFolder;
import dev.assay.grader.cli.support.PossiblePath;
import dev.assay.grader.cli.terminal.ProgressLine;
import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.compile.Compiler;
import dev.assay.grader.examine.ExaminationProgress;
import dev.assay.grader.examine.ExaminationRequest;
import dev.assay.grader.examine.ExaminationResult;
import dev.assay.grader.examine.Examiner;
import dev.assay.grader.intake.PrintableText;
import dev.assay.grader.intake.Rejected;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.io.Shell;
import dev.assay.grader.lab.Capability;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.report.TerminalCard;
import dev.assay.grader.score.GradeInputs;
import dev.assay.grader.score.Scorecard;
import dev.assay.grader.score.Scorer;
import dev.assay.grader.score.UnwrittenCode;
import dev.assay.grader.score.WorkOrder;
import dev.assay.grader.stub.StubMarks;
import dev.assay.grader.update.ContractEdits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay stress}: a randomized search for bugs in the student's own code. */
@Command(
        name = "stress",
        description = {
            "Use random requests and injected faults to find bugs in your project.",
            "Every run is checked against the lab's general rules. After a failure, the search continues only"
                    + " in the earlier steps of the lab. Assay then shrinks the failing run of the earliest step, explains"
                    + " the failure and draws a diagram.",
            "The search is deterministic: the same code and options give the same result. It awards no points."
        },
        exitCodeList = {
            "0:No bug was found.",
            "1:A bug was found, or a test needs code that is not written yet.",
            "2:The lab, path, step or test does not exist, or the lab has no stress tests.",
            "3:Your code does not compile or cannot run.",
            "4:Internal error. This is not a problem with your code."
        },
        footer = {
            "  assay stress",
            "  assay stress --part B",
            "  assay stress --seed 2 --runs 1000",
            "  assay stress raft-election my-raft"
        })
public final class StressCommand extends LabCommand {
    private static final int MAX_RUNS = 1_000_000;
    private static final int MAX_MESSAGE_CHARS = 2_000;

    /** In a shorter search, the JVM's optimizing compiler costs more time than it saves. */
    private static final int MIN_RUNS_TO_OPTIMIZE = 500;

    @Parameters(
            index = "0",
            arity = "0..1",
            converter = PossiblePath.class,
            paramLabel = "LAB",
            description = "The lab's id (default: the lab named in the project's pom.xml).")
    private String first;

    @Parameters(
            index = "1",
            arity = "0..1",
            converter = PossiblePath.class,
            paramLabel = "PATH",
            description = "Your project: a folder, an archive, or git:DIR@REF (default: the current folder).")
    private String second;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Seed for the search (default: ${DEFAULT-VALUE}). A different seed produces different runs.")
    private long seed = StressSearch.DEFAULT_SEED;

    @Option(
            names = "--runs",
            paramLabel = "N",
            description =
                    "Number of runs. Each run executes all stress tests with new random choices. By default, the"
                            + " search ends after ${DEFAULT-VALUE} runs or a fixed amount of counted work, whichever comes first.")
    private int runs = StressSearch.DEFAULT_RUNS;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            defaultValue = "assay-out",
            description = "Folder for traces/ and stress.html (default: ${DEFAULT-VALUE}).")
    private Path out;

    @Mixin
    private SelectionOptions selection;

    @Mixin
    private ProjectLab project;

    @Override
    public Integer call() throws IOException {
        if (runs < 1 || runs > MAX_RUNS) {
            throw usage("--runs is %d; it must be from 1 to %d".formatted(runs, MAX_RUNS));
        }
        Installation installed = program();
        Installation program = project.addTo(installed, first, second);
        LabAndPath named = LabAndPath.named(first, second, program, spec);
        CopyNotice notice = CopyNotice.of(installed, named.lab());
        notice.beforeRun(terminal);
        int exitCode = search(program, named);
        notice.besideVerdict(terminal);
        return exitCode;
    }

    private int search(Installation program, LabAndPath named) throws IOException {
        ContractEdits.warning(named.path()).ifPresent(terminal::say);
        if (!named.lab().manifest().has(Capability.SEEDED_SCHEDULES)) {
            named.requireSimulation(spec);
        }
        Lab lab = named.lab().withStressTests();
        if (lab.manifest().tests().isEmpty()) {
            if (!lab.manifest().guidance().omitted().isEmpty()) {
                terminal.out().println("This assignment has no stress tests, so none were run.");
                return ExitCode.HOLDS;
            }
            throw usage("this copy of %s has no stress tests; `%s check` runs its public tests"
                    .formatted(lab.manifest().id(), Terminal.program()));
        }
        LabManifest selected = selected(lab.manifest());
        FailurePage page = new FailurePage(terminal, OutputFolder.asked(spec, out), out, "stress.html");
        ProgressLine line = new ProgressLine(terminal, false);
        AotCaches caches = AotCaches.postponedIn(program.cache(), line::announce);
        Examiner examiner = runs < MIN_RUNS_TO_OPTIMIZE
                ? Examiner.on(program, caches, line::announce).keepingChildren()
                : Examiner.forLongRuns(program, line::announce);
        try (Compiler compiler = compilers.compiler(caches)) {
            line.show("compiling");
            SubmissionBuild build = new SubmissionBuilder(program, compiler).build(lab, named.path());
            if (build instanceof SubmissionBuild.Ready(var sources, var classes, var fit)) {
                UnwrittenCode unwritten = UnwrittenCode.in(lab, classes, sources.files());
                WorkOrder order = new WorkOrder(selected, unwritten);
                WorkLimit limit = spec.commandLine().getParseResult().hasMatchedOption("--runs")
                        ? WorkLimit.none()
                        : WorkLimit.standard();
                line.show("starting up to %d runs".formatted(runs));
                Optional<StressSearch.Stop> stop = new StressSearch(
                                seed, runs, Runtime.getRuntime().availableProcessors())
                        .searchInOrder(
                                ExaminationRequest.of(lab, StubMarks.addedTo(fit.classes(), unwritten.stubs()))
                                        .withTests(selected.tests())
                                        .tracing(Tracing.SHRUNK_WORKLOADS),
                                order,
                                limit,
                                request -> examiner.examine(request, ExaminationProgress.NONE),
                                passed -> line.show("%d of up to %d runs have passed".formatted(passed, runs)),
                                bug -> line.announce(
                                        "%s failed: %s\nSearching the earlier steps, whose code may be the cause."
                                                .formatted(
                                                        bug.testId(),
                                                        PrintableText.lines(
                                                                Finished.withoutCalls(bug.message()),
                                                                MAX_MESSAGE_CHARS))));
                line.clear();
                return stop.isEmpty()
                        ? reportNothing(limit.allowed(runs), selected, named.path(), page)
                        : report(
                                stop.get(),
                                scorer(program, lab, selected),
                                order,
                                named.path(),
                                sources,
                                fit.trapped(),
                                unwritten,
                                page);
            }
            line.clear();
            return explainUnfit(program, named.lab(), (SubmissionBuild.Failed) build);
        } catch (Rejected rejected) {
            throw usage(rejected.getMessage());
        } finally {
            line.clear();
            examiner.endIdleChildren();
        }
    }

    /** The manifest with only the tests that the options select. */
    private LabManifest selected(LabManifest lab) {
        List<String> known = lab.tests().stream().map(LabManifest.Test::id).toList();
        List<String> ids = selection.testIds(lab);
        for (String id : ids) {
            if (!known.contains(id)) {
                throw usage(
                        "--test: there is no stress test %s; choose one of %s".formatted(id, String.join(", ", known)));
            }
        }
        return ids.isEmpty()
                ? lab
                : lab.withTests(lab.tests().stream()
                        .filter(test -> ids.contains(test.id()))
                        .map(LabManifest.Test::withoutNeeds)
                        .toList());
    }

    private int reportNothing(int runsMade, LabManifest lab, String path, FailurePage page) {
        page.clear(lab.tests().stream().map(LabManifest.Test::id).toList());
        terminal.out()
                .println(("No bug found in %d %s with seed %d. There may still be bugs: --seed %d tries different"
                                + " runs.")
                        .formatted(runsMade, runsMade == 1 ? "run" : "runs", seed, seed + 1));
        if (runsMade < runs) {
            terminal.out()
                    .println("The search ended after its default amount of work. --runs %d searches longer."
                            .formatted(runs));
        }
        new AfterPassing(lab, selection.step(lab), style().of(path, out.toString()))
                .nextStep()
                .ifPresent(terminal.out()::println);
        return ExitCode.HOLDS;
    }

    private int report(
            StressSearch.Stop stop,
            Scorer scorer,
            WorkOrder order,
            String path,
            SubmittedSources sources,
            List<Refusal> trapped,
            UnwrittenCode unwritten,
            FailurePage page) {
        if (!(stop.result() instanceof ExaminationResult.Outcomes outcomes)) {
            terminal.say("internal error in run %d (not a problem with your code): %s"
                    .formatted(stop.run(), ((ExaminationResult.Trouble) stop.result()).message()));
            return ExitCode.TROUBLE;
        }
        var card = scorer.graded(sources, List.of(), trapped, unwritten, outcomes);
        terminal.out()
                .print(TerminalCard.progress(
                        card,
                        style().of(path, out.toString()),
                        selection.detail(),
                        List.of(),
                        List.of(),
                        scorer.traces(outcomes)));
        card.tests().stream()
                .filter(Scorecard.TestScore::startHere)
                .forEach(test -> terminal.out()
                        .println(
                                "Run %d found this failure. `%s stress%s%s --seed %d --runs %d` repeats the search up to that run."
                                        .formatted(
                                                stop.run(),
                                                Terminal.program(),
                                                projectArguments(),
                                                card.steps().isEmpty()
                                                                && selection
                                                                        .namedTests()
                                                                        .isEmpty()
                                                        ? ""
                                                        : " --test " + test.id(),
                                                seed,
                                                stop.run())));
        if (!card.steps().isEmpty()
                && card.tests().stream().anyMatch(test -> test.startHere() && order.stepIndex(test.id()) > 0)) {
            terminal.out()
                    .println("Stress tests run the code of earlier steps too. If `%s` fails, fix that first."
                            .formatted(style().of(path, out.toString()).onProject("check", "")));
        }
        terminal.out().flush();
        page.write(card, sources.files(), scorer.traces(outcomes), style().of(path, out.toString()), List.of());
        return ExitCode.DOES_NOT_HOLD;
    }

    private int explainUnfit(Installation program, Lab lab, SubmissionBuild.Failed failed) {
        var card = scorer(program, lab, lab.manifest())
                .ungradable(failed.sources(), failed.diagnostics(), failed.refusals());
        terminal.out()
                .print(TerminalCard.render(
                        card,
                        style(),
                        failed.sources().map(SubmittedSources::files).orElse(List.of()),
                        Map.of()));
        return ExitCode.UNGRADABLE;
    }

    /** A trace carries its own seed, so it names the lab as every other run does. */
    private static Scorer scorer(Installation program, Lab lab, LabManifest selected) {
        ExaminationRequest standard =
                ExaminationRequest.of(lab, new TreeMap<>()).withSeed(ExaminationRequest.STANDARD_ROOT_SEED, 1);
        return new Scorer(selected, GradeInputs.of(GradeInputs.graderVersion(program), standard), 1);
    }

    /** The lab, the path and the packs as they were given, quoted for a shell. */
    private String projectArguments() {
        Stream<String> packs =
                spec.findOption("--labs").originalStringValues().stream().flatMap(pack -> Stream.of("--labs", pack));
        return Stream.concat(Stream.of(first, second).filter(Objects::nonNull), packs)
                .map(word -> " " + Shell.ofUser().quote(word))
                .collect(Collectors.joining());
    }
}
