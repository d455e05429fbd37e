package dev.assay.grader.sandbox.examine;

import dev.assay.exam.protocol.DebuggerStop;
import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.exam.protocol.Frame;
import dev.assay.exam.protocol.FrameCodec;
import dev.assay.exam.protocol.Ready;
import dev.assay.exam.protocol.ReplayOrder;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.trace.FailedRun;
import java.io.BufferedInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run of one test in a plain JVM that waits for a debugger: no sandbox, no metering, no limit of time. It is for
 * developers at work on code that they trust, and never gives a grade.
 */
public final class DebugSession {
    private static final String MAIN = "dev.assay.exam.child.ChildMain";

    private final Installation installation;
    private final Optional<DebuggerStop> stop;
    private final IntConsumer waiting;

    /**
     * @param installation where the jars of the child lie
     * @param stop where the run waits; if empty, it waits at its start
     * @param waiting is told the port of the loopback address at which the JVM waits for a debugger
     */
    public DebugSession(Installation installation, Optional<DebuggerStop> stop, IntConsumer waiting) {
        this.stop = stop;
        this.installation = installation;
        this.waiting = waiting;
    }

    /**
     * Lets one run happen again; returns when the JVM has ended.
     *
     * @param request has the test whose run it is, and no other; its classes are not to be metered
     * @param run the run
     */
    public ExaminationResult replay(ExaminationRequest request, FailedRun.Replay run) {
        ExaminationResult.Facts facts = new ExaminationResult.Facts("", 1, 0, "");
        ExaminationTranscript transcript = new ExaminationTranscript(request.tests(),
                ExaminationTranscript.Recorded.EVERYTHING, ExaminationProgress.NONE);
        Process process = null;
        try {
            int port = freePort();
            process = start(request.lab(), port);
            OutputTail errors = OutputTail.of(process.getErrorStream());
            if (stop.isEmpty()) {
                waiting.accept(port);
            }
            ExaminationOrder order = request.order().repeating(new ReplayOrder(run.seed(), run.acts(), run.edits()));
            InputStream answers = new BufferedInputStream(process.getInputStream());
            try {
                FrameCodec.write(process.getOutputStream(), order);
                int readyFrames = 0;
                while (!transcript.isDone()) {
                    Frame frame = FrameCodec.read(answers);
                    if (frame instanceof Ready && readyFrames++ > 0) {
                        waiting.accept(port);
                    } else {
                        transcript.take(frame);
                    }
                }
            } catch (IOException e) {
                return new ExaminationResult.Trouble(
                        "the debugged JVM exited %s; its output was: %s".formatted(
                                transcript.where(), PrintableText.lines(errors.text(), OutputTail.MOST_BYTES).strip()),
                        facts);
            }
            return transcript.brokenTests().isEmpty()
                    ? new ExaminationResult.Outcomes(
                            transcript.outcomes(), transcript.printed(), transcript.printedDroppedChars(), facts)
                    : new ExaminationResult.Trouble(String.join("\n", transcript.brokenTests()), facts);
        } catch (IOException e) {
            return new ExaminationResult.Trouble("the JVM for debugging cannot be started: " + e.getMessage(), facts);
        } catch (ExaminationTranscript.Nonsense | ExaminationTranscript.GivenUp e) {
            return new ExaminationResult.Trouble("the debugged JVM " + e.getMessage(), facts);
        } finally {
            if (process != null) {
                process.destroyForcibly();
            }
        }
    }

    private Process start(Lab lab, int port) throws IOException {
        List<Path> classPath = new ArrayList<>(installation.childJars());
        Stream.of(lab.contractJar(), lab.publicJar(), lab.hiddenJar()).filter(Files::exists).forEach(classPath::add);
        // Quiet: standard output belongs to the protocol.
        String agent = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,quiet=y,address=127.0.0.1:" + port;
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        if (stop.isPresent()) {
            // With onthrow, the agent insists on launching a program, so it gets one that does nothing.
            agent += ",onthrow=%s,launch=%s"
                    .formatted(DebuggerStop.Reached.class.getName(), File.separatorChar == '/' ? "true" : "cmd /c rem");
            command.addAll(stop.get().jvmOptions());
        }
        command.addAll(List.of(
                agent,
                "-cp",
                classPath.stream()
                        .map(jar -> jar.toAbsolutePath().toString())
                        .collect(Collectors.joining(File.pathSeparator)),
                MAIN));
        return new ProcessBuilder(command).start();
    }

    /** A port that nobody uses now; that the JVM takes it a moment later, nobody can promise. */
    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
