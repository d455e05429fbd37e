package dev.assay.grader.cli.student;

import dev.assay.grader.OwnTests;
import dev.assay.grader.ReplayResult;
import dev.assay.grader.Replayer;
import dev.assay.grader.cli.support.CourseChoices;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.PossiblePath;
import dev.assay.grader.cli.terminal.ProgressLine;
import dev.assay.grader.explore.PlayFile;
import dev.assay.grader.intake.Rejected;
import dev.assay.grader.lab.Capability;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.report.OutputText;
import dev.assay.grader.report.TraceText;
import dev.assay.grader.report.WorkflowCommands;
import dev.assay.grader.trace.FailedRun;
import dev.assay.grader.trace.MalformedTrace;
import dev.assay.grader.trace.ReplayAnswer;
import dev.assay.grader.trace.RunFingerprint;
import dev.assay.grader.trace.TraceFile;
import dev.assay.grader.trace.TraceJson;
import dev.assay.grader.update.ContractEdits;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay replay}: lets a recorded failure happen again. */
@Command(
        name = "replay",
        description = {
            "Rerun a recorded failure, on the same code or on a newer version.",
            "FIXED means that this run no longer violates any rule. REPRODUCED means that it"
                    + " fails in the same way. DIVERGED means that it departs from the recording at some step but still"
                    + " fails. If the recorded run passed and still passes, the result is HOLDS.",
            "FIXED applies to this one run only, so run `assay check` or `assay grade` afterwards."
        },
        exitCodeList = {
            "0:The result is FIXED or HOLDS, or Assay only printed the steps. HOLDS means that a run or a saved explore"
                    + " session passed when it was recorded and still passes.",
            "1:The result is REPRODUCED or DIVERGED.",
            "2:The trace or path does not exist, or the trace belongs to a lab that is not installed or to a test that"
                    + " has changed.",
            "3:The code does not compile, or uses something that is not allowed.",
            "4:Internal error. This is not a problem with the code."
        },
        footer = {
            "  assay replay assay-out/traces/P5.json",
            "  assay replay assay-out/traces/P5.json my-raft --steps",
            "  assay replay assay-out/traces/P5.json --steps   # print the trace without running any code",
            "  assay replay assay-out/traces/P5.json my-raft --debug"
        })
public final class ReplayCommand extends LabCommand {
    private static final int MOST_DIAGNOSTICS = 20;

    @Mixin
    private CourseChoices course;

    @Mixin
    private EarlierSolutionOption on;

    @Parameters(
            index = "0",
            paramLabel = "TRACE",
            description = "A trace that `assay check` or `assay grade` wrote to traces/, or a session that `assay"
                    + " explore` saved in plays/.")
    private Path file;

    @Parameters(
            index = "1",
            arity = "0..1",
            converter = PossiblePath.class,
            paramLabel = "PATH",
            description = "The code to run: a folder, an archive, or git:DIR@REF (default: the current folder).")
    private String path;

    @Option(
            names = "--steps",
            description = "Print the run step by step, even if it passes. If you omit PATH, Assay prints the recorded steps without"
                    + " running any code.")
    private boolean steps;

    @Option(
            names = "--all-steps",
            description = "Run the code, and print every step that the failure depends on, including those that"
                    + " --steps omits, and every step that printed something. The final state of the services or nodes"
                    + " follows.")
    private boolean allSteps;

    @Option(
            names = "--debug",
            description = "Run in a plain JVM that waits for a debugger. There is no sandbox and no instruction"
                    + " budget, so use this only for code that you trust.")
    private boolean debug;

    @Mixin
    private ProjectLab project;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (allSteps) {
            steps = true;
            path = LabAndPath.path(null, path, installation.get());
        }
        byte[] bytes = bytes();
        if (PlayFile.isOne(bytes)) {
            return replayPlay();
        }
        TraceFile trace = trace(bytes);
        boolean hasReplay = trace.run().replay().isPresent();
        if (debug && !hasReplay || path != null && !hasReplay && !steps) {
            throw usage("%s cannot be rerun, because %s is a hidden test; use --steps to print the recorded steps"
                    .formatted(
                    file, trace.test().id()));
        }
        if (!hasReplay || path == null && steps && !debug) {
            head(trace);
            print(trace.run());
            if (hasReplay && !allSteps && !trace.run().hasPassed()) {
                offerAllSteps();
            }
            return ExitCode.HOLDS;
        }
        Installation installed = program();
        Installation program = programFor(installed, trace);
        Lab lab = course.on(program.labFolders().lab(trace.lab().id()));
        if (debug && !lab.manifest().has(Capability.SIMULATED_SERVERS)) {
            throw usage("--debug is not available for simulated threads; use --all-steps to see what each thread did");
        }
        CopyNotice notice = CopyNotice.of(installed, lab);
        notice.beforeRun(terminal);
        int exitCode = answer(trace, replay(program, lab, trace));
        notice.besideVerdict(terminal);
        return exitCode;
    }

    /** Uses the project's copy of the lab only for a trace that it recorded, and so never for the trace of a grade. */
    private Installation programFor(Installation installed, TraceFile trace) throws IOException {
        Predicate<Installation> hasRecorded = program -> program.labFolders().validLabs().stream()
                .anyMatch(lab -> lab.manifest().id().equals(trace.lab().id()) && Replayer.isOfThisBuild(lab, trace));
        Installation withCopy = project.addTo(installed, null, path);
        return !withCopy.equals(installed) && hasRecorded.test(withCopy) && !hasRecorded.test(installed) ? withCopy : installed;
    }

    private int replayPlay() throws IOException, InterruptedException {
        if (spec.commandLine().getParseResult().hasMatchedOption("--on")) {
            throw usage("%s is an explore session, which always uses the supplied solution; remove --on"
                    .formatted(file));
        }
        if (debug) {
            throw usage(
                    "%s is an explore session; to debug it, run the test that was saved next to it in your IDE"
                            .formatted(file));
        }
        Installation installed = program();
        Installation program = project.addTo(installed, null, path);
        PlaySource.Saved saved = (PlaySource.Saved) PlaySource.read(file, program.labFolders(), spec);
        PlayReplay replay = new PlayReplay(terminal, saved);
        String code = LabAndPath.path(null, path, program);
        if (path == null && steps) {
            return replay.list();
        }
        CopyNotice notice = CopyNotice.of(installed, saved.lab());
        notice.beforeRun(terminal);
        return PlayErrors.explaining(terminal, spec, () -> {
            saved.requireSameLab(code, program.labFolders(), spec);
            int exitCode = replay.run(program, code, steps);
            notice.besideVerdict(terminal);
            return exitCode;
        });
    }

    private byte[] bytes() {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw usage("%s cannot be read; give a trace written by `assay check` or `assay grade`".formatted(file));
        }
    }

    private TraceFile trace(byte[] bytes) {
        try {
            return TraceJson.read(bytes);
        } catch (MalformedTrace e) {
            throw usage("%s is not a valid trace: %s".formatted(file, e.getMessage()));
        }
    }

    private LabManifest.Test test(Lab lab, TraceFile trace) {
        LabManifest manifest = lab.manifest();
        if (!manifest.version().equals(trace.lab().version())) {
            throw usage("%s was recorded with version %s of %s, but version %s is installed; record it again".formatted(
                    file, trace.lab().version(), manifest.id(), manifest.version()));
        }
        if (lab.lacksHiddenTests() && manifest.test(trace.test().id()).filter(LabManifest.Test::isHidden).isPresent()) {
            throw usage(("%s was recorded in the hidden test %s, which is not installed; use --steps to print the"
                    + " recorded steps")
                    .formatted(file, trace.test().id()));
        }
        return manifest.test(trace.test().id())
                .orElseThrow(() -> usage("%s was recorded in test %s, which the installed version of %s does not have"
                        .formatted(
                        file, trace.test().id(), manifest.id())));
    }

    private ReplayResult replay(Installation program, Lab lab, TraceFile trace) throws IOException {
        ProgressLine line = new ProgressLine(terminal, false);
        String code = LabAndPath.path(null, path, program);
        ContractEdits.warning(code).ifPresent(terminal::say);
        try (Replayer replayer = new Replayer(program, compilers, on.of(lab, program.labFolders()), line::announce)) {
            LabManifest.Test test = OwnTests.isOwn(trace.test().id())
                    ? replayer.ownTest(project.ownTests(code, program, lab), trace)
                    : test(lab, trace);
            if (!Replayer.isOfThisBuild(lab, trace)) {
                line.announce(("the trace was recorded with a different build of %s, or with a course key or"
                        + " overrides that are not given now; that alone can make the run differ")
                        .formatted(trace.lab().id()));
            }
            return debug
                    ? replayer.debug(lab, test, trace, code, port -> line.announce(
                            "waiting for a debugger at 127.0.0.1:%d, without sandbox or instruction budget"
                                    .formatted(port)))
                    : replayer.replay(lab, test, trace, code);
        } catch (Rejected rejected) {
            throw usage(rejected.getMessage());
        } finally {
            line.clear();
        }
    }

    // ------------------------------------------------------------------------------------------------------ printing

    private int answer(TraceFile trace, ReplayResult replayed) {
        return switch (replayed) {
            case ReplayResult.Trouble(String message) -> {
                terminal.err().println("assay: internal error (not a problem with the code): " + message);
                yield ExitCode.TROUBLE;
            }
            case ReplayResult.TestChanged _ -> throw usage(
                    "test %s has changed since %s was recorded; run the test again to get a new trace"
                            .formatted(trace.test().id(), file));
            case ReplayResult.Ungradable ungradable -> {
                ungradable(ungradable);
                yield ExitCode.UNGRADABLE;
            }
            case ReplayResult.Answer answer -> {
                head(trace);
                terminal.out().println(inWords(answer.answer(), trace.run().hasPassed()));
                if (!answer.answer().message().isEmpty() && answer.answer().kind() == ReplayAnswer.Kind.DIVERGED) {
                    terminal.out().println(WorkflowCommands.inert(answer.answer().message()));
                }
                if (steps || !answer.answer().rule().isEmpty()) {
                    terminal.out().println();
                    answer.run().ifPresentOrElse(this::print, () -> terminal.out().println(
                            "There is no trace, because this run ended before its first step or is too large to record."));
                }
                if (!answer.output().isEmpty() && (!steps || debug || answer.run().isEmpty())) {
                    terminal.out().println();
                    terminal.out().println("Output of this run:");
                    OutputText.all(answer.output()).forEach(line -> terminal.out().println(WorkflowCommands.inert("  " + line)));
                }
                if (!allSteps && !answer.answer().rule().isEmpty() && answer.run().isPresent()) {
                    offerAllSteps();
                }
                yield answer.answer().rule().isEmpty() ? ExitCode.HOLDS : ExitCode.DOES_NOT_HOLD;
            }
        };
    }

    private void offerAllSteps() {
        String command = spec.commandLine().getParseResult().originalArgs().stream()
                .filter(word -> !word.equals("--steps") && !word.equals("--debug"))
                .map(word -> word.matches("[\\w./\\\\:=@-]+") ? word : '"' + word + '"')
                .collect(Collectors.joining(" ", style().program() + " ", " --all-steps"));
        terminal.out().println(WorkflowCommands.inert("\nMore detail: " + command));
    }

    private void head(TraceFile trace) {
        terminal.out().println(TraceText.head(trace));
    }

    private void print(FailedRun run) {
        terminal.out().print(TraceText.opening(run, style()) + TraceText.render(run, style(), allSteps) + (steps ? TraceText.finalState(run) : ""));
    }

    private static String inWords(ReplayAnswer answer, boolean hadPassed) {
        return switch (answer.kind()) {
            case REPRODUCED -> "REPRODUCED: it fails in the same way.";
            case FIXED -> answer.parting().isEmpty()
                    ? "FIXED: no rule is violated in this run."
                    : "FIXED: no rule is violated in this run. It differs from the recording from %s on."
                            .formatted(step(answer));
            case HOLDS -> answer.parting().isEmpty()
                    ? "HOLDS: it still passes."
                    : "HOLDS: it still passes. It differs from the recording from %s on.".formatted(step(answer));
            case DIVERGED -> answer.parting().isEmpty()
                    ? (hadPassed ? "DIVERGED: it fails now." : "DIVERGED: it fails in a different way.")
                    : "DIVERGED at %s: the run differs from the recording from there on, and it fails."
                            .formatted(step(answer));
        };
    }

    private static String step(ReplayAnswer answer) {
        int step = answer.parting().getAsInt();
        return step > RunFingerprint.MARKED_STEPS ? "a step after " + RunFingerprint.MARKED_STEPS : "step " + step;
    }

    private void ungradable(ReplayResult.Ungradable ungradable) {
        PrintStream err = terminal.err();
        ungradable.diagnostics().stream().limit(MOST_DIAGNOSTICS).forEach(one -> err.println(
                one.file().isEmpty() ? one.message() : "%s:%d: %s".formatted(one.file(), one.line(), one.message())));
        ungradable.refusals().stream().limit(MOST_DIAGNOSTICS).forEach(one -> err.println(
                "%s:%d: %s; %s".formatted(one.file(), one.line(), one.message(), one.instead())));
        err.println("assay: the code cannot run; fix the errors above first");
    }
}
