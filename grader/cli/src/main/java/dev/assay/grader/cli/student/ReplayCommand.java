package dev.assay.grader.cli.student;

import dev.assay.grader.bytecode.aot.AotCaches;
import dev.assay.grader.cli.support.CourseChoices;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.PossiblePath;
import dev.assay.grader.cli.terminal.ProgressLine;
import dev.assay.grader.core.Grader;
import dev.assay.grader.core.OwnTests;
import dev.assay.grader.core.ReplayResult;
import dev.assay.grader.core.Replayer;
import dev.assay.grader.core.update.ContractEdits;
import dev.assay.grader.explore.PlayFile;
import dev.assay.grader.input.intake.Rejected;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.TextFile;
import dev.assay.grader.input.trace.FailingCall;
import dev.assay.grader.input.trace.MalformedTrace;
import dev.assay.grader.input.trace.TraceFile;
import dev.assay.grader.input.trace.TraceJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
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
            "  assay replay assay-out/traces/P5.json my-raft --debug",
            "  assay replay assay-out/traces/P5.json my-raft --debug --at-failure"
        })
public final class ReplayCommand extends LabCommand {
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

    @Option(
            names = "--at-failure",
            description = "Like --debug, but run up to the step of your code in which the test failed, and wait for the"
                    + " debugger just before it. In a service, wait before the request that this step is part of.")
    private boolean atFailure;

    @Mixin
    private ProjectLab project;

    @Override
    public Integer call() throws IOException, InterruptedException {
        debug |= atFailure;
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
            output().recording(trace);
            return ExitCode.HOLDS;
        }
        Installation installed = program();
        Installation program = programFor(installed, trace);
        Lab lab = course.on(program.labFolders().lab(trace.lab().id()));
        if (debug && !lab.manifest().has(Capability.SIMULATED_SERVERS)) {
            throw usage("--debug is not available for simulated threads; use --all-steps to see what each thread did");
        }
        if (atFailure && FailingCall.startIn(trace.run()).isEmpty()) {
            throw usage("%s has no failing step of your code; use --debug without --at-failure".formatted(file));
        }
        CopyNotice notice = CopyNotice.of(installed, lab);
        notice.beforeRun(terminal);
        int exitCode = output().answer(trace, replay(program, lab, trace), file, spec);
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
            return TextFile.bytes(file);
        } catch (TextFile.Refused e) {
            throw usage(e.getMessage());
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
        try (Grader grader = grader(program, AotCaches.postponedIn(program.cache(), line::announce), line::announce)) {
            Replayer replayer = new Replayer(grader, on.of(lab, program.labFolders()));
            LabManifest.Test test = OwnTests.isOwn(trace.test().id())
                    ? replayer.ownTest(project.ownTests(code, program, lab), trace)
                    : test(lab, trace);
            if (!Replayer.isOfThisBuild(lab, trace)) {
                line.announce(("the trace was recorded with a different build of %s, or with a course key or"
                        + " overrides that are not given now; that alone can make the run differ")
                        .formatted(trace.lab().id()));
            }
            if (!debug) {
                return replayer.replay(lab, test, trace, code);
            }
            AtomicBoolean hasWaited = new AtomicBoolean();
            ReplayResult result = replayer.debug(
                    lab, test, trace, code, atFailure ? FailingCall.startIn(trace.run()) : Optional.empty(), port -> {
                        hasWaited.set(true);
                        line.announce("%swaiting for a debugger at 127.0.0.1:%d, without sandbox or instruction budget"
                                .formatted(atFailure ? "stopped before the failing step; " : "", port));
                    });
            if (result instanceof ReplayResult.Answer && !hasWaited.get()) {
                line.announce("this run does not reach the recorded failing step, so it did not wait for a debugger;"
                        + " record a new trace, or use --debug without --at-failure");
            }
            return result;
        } catch (Rejected rejected) {
            throw usage(rejected.getMessage());
        } finally {
            line.clear();
        }
    }

    private ReplayOutput output() {
        String command = spec.commandLine().getParseResult().originalArgs().stream()
                .filter(word -> !List.of("--steps", "--debug", "--at-failure").contains(word))
                .map(word -> word.matches("[\\w./\\\\:=@-]+") ? word : '"' + word + '"')
                .collect(Collectors.joining(" ", style().program() + " ", ""));
        return new ReplayOutput(terminal, style(), command, steps, allSteps, debug);
    }
}
