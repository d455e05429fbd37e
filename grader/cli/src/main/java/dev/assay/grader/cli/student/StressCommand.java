package dev.assay.grader.cli.student;

import dev.assay.grader.bytecode.aot.AotCaches;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.PossiblePath;
import dev.assay.grader.cli.terminal.ProgressLine;
import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.core.StressSearch;
import dev.assay.grader.core.SubmissionBuilder;
import dev.assay.grader.core.WorkLimit;
import dev.assay.grader.core.update.ContractEdits;
import dev.assay.grader.input.intake.Rejected;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.sandbox.examine.ExaminationProgress;
import dev.assay.grader.sandbox.examine.Examiner;
import java.io.IOException;
import java.nio.file.Path;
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
        ProgressLine line = new ProgressLine(terminal, false);
        AotCaches caches = AotCaches.postponedIn(program.cache(), line::announce);
        Examiner examiner = processes.examiner(
                runs < MIN_RUNS_TO_OPTIMIZE
                        ? Examiner.on(program, caches, line::announce).keepingChildren()
                        : Examiner.forLongRuns(program, line::announce));
        WorkLimit limit = spec.commandLine().getParseResult().hasMatchedOption("--runs")
                ? WorkLimit.none()
                : WorkLimit.standard();
        StressSearch search = new StressSearch(seed, runs, Runtime.getRuntime().availableProcessors());
        try (Compiler compiler = processes.compiler(caches)) {
            return new StressRun(terminal, spec, style().of(named.path(), out.toString()), selection, search, limit)
                    .run(
                            program,
                            named,
                            new SubmissionBuilder(program, compiler),
                            line,
                            request -> examiner.examine(request, ExaminationProgress.NONE))
                    .orElseThrow()
                    .exitCode();
        } catch (Rejected rejected) {
            throw usage(rejected.getMessage());
        } finally {
            line.clear();
            examiner.endIdleChildren();
        }
    }
}
