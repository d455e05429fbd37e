package dev.assay.grader.cli.student;

import dev.assay.grader.OwnTests;
import dev.assay.grader.ReplayResult;
import dev.assay.grader.Replayer;
import dev.assay.grader.cli.support.CourseChoices;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.terminal.ProgressLine;
import dev.assay.grader.explore.PlayFile;
import dev.assay.grader.intake.Rejected;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.report.TraceText;
import dev.assay.grader.trace.FailedRun;
import dev.assay.grader.trace.MalformedTrace;
import dev.assay.grader.trace.ReplayAnswer;
import dev.assay.grader.trace.RunFingerprint;
import dev.assay.grader.trace.TraceFile;
import dev.assay.grader.trace.TraceJson;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay replay}: lets a recorded failure happen again. */
@Command(
        name = "replay",
        description = {
            "Repeats a recorded failure, on the code that failed or on a newer version of it.",
            "The answer is FIXED: no rule is broken any more in this run; REPRODUCED: it fails in the same way; or "
                    + "DIVERGED at step k: from there on the run goes another way, and it fails. Run `assay check` or "
                    + "`assay grade` after a FIXED: it speaks of one run."
        },
        exitCodeList = {
            "0:FIXED, HOLDS (a play that broke no rule still breaks none), or the steps were printed",
            "1:REPRODUCED or DIVERGED",
            "2:there is no such trace or path, or the trace is not of a lab that is here",
            "3:the code does not compile, or uses what a submission may not use",
            "4:Assay failed; that says nothing about the code"
        },
        footer = {
            "  assay replay assay-out/traces/P5.json",
            "  assay replay assay-out/traces/P5.json my-raft --steps",
            "  assay replay assay-out/traces/P5.json --steps      what the trace says, without running anything",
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
            description = "A file that grade or check has written into traces/, or explore into plays/.")
    private Path file;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "PATH",
            description = "The code: a folder, an archive, or git:DIR@REF (default: this folder).")
    private String path;

    @Option(names = "--steps", description = "Print the run step by step; without PATH, the one of the trace.")
    private boolean steps;

    @Option(
            names = "--debug",
            description = "Run in a plain JVM, without sandbox and metering, that waits for a debugger: only for code "
                    + "that you trust.")
    private boolean debug;

    @Override
    public Integer call() throws IOException, InterruptedException {
        byte[] bytes = bytes();
        if (PlayFile.isOne(bytes)) {
            return replayPlay();
        }
        TraceFile trace = trace(bytes);
        boolean hasReplay = trace.run().replay().isPresent();
        if (debug && !hasReplay || path != null && !hasReplay && !steps) {
            throw usage("%s cannot be run again, because %s is a hidden test; --steps prints what it shows".formatted(
                    file, trace.test().id()));
        }
        if (!hasReplay || path == null && steps && !debug) {
            head(trace);
            print(trace.run());
            return ExitCode.HOLDS;
        }
        Installation program = program();
        Lab lab = course.on(program.labFolders().lab(trace.lab().id()));
        return answer(trace, replay(program, lab, trace));
    }

    private int replayPlay() throws InterruptedException {
        if (spec.commandLine().getParseResult().hasMatchedOption("--on")) {
            throw usage("%s is a play, which runs on the given solution; leave out --on".formatted(file));
        }
        if (debug) {
            throw usage(
                    "%s is a play; to debug it, run the test that was saved beside it in your editor".formatted(file));
        }
        Installation program = program();
        PlayReplay replay =
                new PlayReplay(terminal, (PlaySource.Saved) PlaySource.read(file, program.labFolders(), spec));
        return path == null && steps
                ? replay.list()
                : PlayErrors.explaining(terminal, spec, () -> replay.run(program, path == null ? "." : path, steps));
    }

    private byte[] bytes() {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw usage("%s cannot be read; is it a file that grade or check has written?".formatted(file));
        }
    }

    private TraceFile trace(byte[] bytes) {
        try {
            return TraceJson.read(bytes);
        } catch (MalformedTrace e) {
            throw usage("%s is no trace: %s".formatted(file, e.getMessage()));
        }
    }

    private LabManifest.Test test(Lab lab, TraceFile trace) {
        LabManifest manifest = lab.manifest();
        if (!manifest.version().equals(trace.lab().version())) {
            throw usage("%s was made with version %s of %s; here is version %s".formatted(
                    file, trace.lab().version(), manifest.id(), manifest.version()));
        }
        if (lab.lacksHiddenTests() && manifest.test(trace.test().id()).filter(LabManifest.Test::isHidden).isPresent()) {
            throw usage("%s is of %s, a hidden test, which is not here to be run; --steps prints what it shows"
                    .formatted(file, trace.test().id()));
        }
        return manifest.test(trace.test().id())
                .orElseThrow(() -> usage("%s is of test %s, which %s does not have here".formatted(
                        file, trace.test().id(), manifest.id())));
    }

    private ReplayResult replay(Installation program, Lab lab, TraceFile trace) throws IOException {
        ProgressLine line = new ProgressLine(terminal, false);
        String code = path == null ? "." : path;
        try (Replayer replayer = new Replayer(program, on.of(lab, program.labFolders()), line::announce)) {
            LabManifest.Test test = OwnTests.isOwn(trace.test().id())
                    ? replayer.ownTest(OwnTests.in(code, program, lab), trace)
                    : test(lab, trace);
            if (!replayer.isOfThisBuild(lab, trace)) {
                line.announce(("the trace was made with another build of %s, or for a course whose key or overrides "
                        + "are not given here; the run may go another way for that alone").formatted(trace.lab().id()));
            }
            return debug
                    ? replayer.debug(lab, test, trace, code, port -> line.announce(
                            "waiting for a debugger at 127.0.0.1:%d, without sandbox and metering".formatted(port)))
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
                terminal.err().println("assay: Assay has failed, which says nothing about the code: " + message);
                yield ExitCode.TROUBLE;
            }
            case ReplayResult.Ungradable ungradable -> {
                ungradable(ungradable);
                yield ExitCode.UNGRADABLE;
            }
            case ReplayResult.Answer answer -> {
                head(trace);
                terminal.out().println(inWords(answer.answer()));
                if (!answer.answer().message().isEmpty() && answer.answer().kind() == ReplayAnswer.Kind.DIVERGED) {
                    terminal.out().println("%s  %s".formatted(answer.answer().rule(), answer.answer().message()));
                }
                if (steps) {
                    terminal.out().println();
                    answer.run().ifPresentOrElse(
                            this::print, () -> terminal.out().println("There is too much of this run to show it."));
                }
                if (debug && !answer.printed().isEmpty()) {
                    terminal.out().println();
                    terminal.out().print(answer.printed());
                }
                yield answer.answer().kind() == ReplayAnswer.Kind.FIXED ? ExitCode.HOLDS : ExitCode.DOES_NOT_HOLD;
            }
        };
    }

    private void head(TraceFile trace) {
        terminal.out().println(TraceText.head(trace));
    }

    private void print(FailedRun run) {
        terminal.out().print(TraceText.render(run, terminal.style()));
    }

    private static String inWords(ReplayAnswer answer) {
        return switch (answer.kind()) {
            case REPRODUCED -> "REPRODUCED: it fails in the same way.";
            case FIXED -> answer.parting().isEmpty()
                    ? "FIXED: no rule is broken in this run."
                    : "FIXED: no rule is broken in this run; it goes another way from %s on.".formatted(step(answer));
            case DIVERGED -> answer.parting().isEmpty()
                    ? "DIVERGED: it fails in another way."
                    : "DIVERGED at %s: from there on the run goes another way, and it fails.".formatted(step(answer));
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
        err.println("assay: the code cannot be run; mend this first");
    }
}
