package dev.assay.grader.sandbox.examine;

import dev.assay.exam.protocol.Done;
import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.exam.protocol.Finished;
import dev.assay.exam.protocol.Frame;
import dev.assay.exam.protocol.FrameCodec;
import dev.assay.exam.protocol.Leftover;
import dev.assay.exam.protocol.MalformedFrame;
import dev.assay.exam.protocol.Printed;
import dev.assay.exam.protocol.Ready;
import dev.assay.exam.protocol.Started;
import dev.assay.grader.input.intake.PrintableText;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * One examination in the standard runtime. A process that stops a test at a limit ends, and a new process runs the
 * remaining tests. If a process ends without a verdict, the test runs once more. It fails if the process then ends
 * itself again. If that process is killed from outside, there is no grade. A test that runs out of memory
 * after other tests also runs once more, because the JDK may have kept their objects alive.
 */
final class StandardExamination {
    /** A test's CPU time in nanoseconds is this many times the lab's budget of instructions. */
    private static final int NANOS_PER_INSTRUCTION = 10;

    /** After this many timeouts, the remaining tests get a third of that, which bounds the total time. */
    private static final int FULL_TIMEOUTS = 3;

    /** The exit code of {@code -XX:+ExitOnOutOfMemoryError}. */
    private static final int OUT_OF_MEMORY = 3;

    /** The exit codes after SIGHUP, SIGINT, SIGKILL, SIGTERM and SIGXCPU. */
    private static final Set<Integer> KILLED = Set.of(129, 130, 137, 143, 152);

    private final ExaminationRequest request;
    private final ExaminationProgress progress;
    private final ExaminationTranscript transcript;
    private final StringBuilder printed = new StringBuilder();
    private long droppedChars;
    private Optional<String> running = Optional.empty();
    private String errors = "";
    private String fate = "ended";

    StandardExamination(ExaminationRequest request, ExaminationProgress progress) {
        this.request = request;
        this.progress = progress;
        transcript = new ExaminationTranscript(request.tests(), ExaminationTranscript.Recorded.NOTHING, progress);
    }

    ExaminationResult run(ChildProcess.Source children, Duration patience) {
        long start = System.nanoTime();
        boolean isRetry = false;
        try {
            while (transcript.outcomes().size() < request.tests().size()) {
                int before = transcript.outcomes().size();
                try (ChildProcess child = children.start(request.lab(), isRetry);
                        SilenceTimeout silence = new SilenceTimeout(patience, Duration.ofHours(1), child::kill);
                        var _ = new Cancellation(progress, child, Duration.ZERO)) {
                    converse(child, silence);
                }
                requireEnoughMemory(transcript.outcomes().stream().skip(before).toList());
                if (!transcript.brokenTests().isEmpty()) {
                    return new ExaminationResult.Trouble(
                            Examiner.brokenTests(request.lab(), transcript.brokenTests()), facts(start));
                }
                if (isRetry && transcript.outcomes().size() == before) {
                    throw new IOException(
                            "it ended twice %s, and last %s. %s".formatted(transcript.where(), fate, errors));
                }
                isRetry = transcript.outcomes().size() == before || running.isPresent();
            }
            return new ExaminationResult.Outcomes(
                    transcript.outcomes(),
                    PrintableText.lines(printed.toString(), Printed.MOST_CHARS),
                    droppedChars,
                    facts(start));
        } catch (IOException | ExaminationTranscript.Nonsense | ExaminationTranscript.GivenUp e) {
            return new ExaminationResult.Trouble(
                    "the test process failed, so the submission was not graded: " + e.getMessage(), facts(start));
        }
    }

    /** A test that exceeds its own limit on threads can reach the sandbox's too, which is no fault of the machine. */
    private void requireEnoughMemory(List<Outcome> outcomes) throws IOException {
        Optional<String> shortage = MemoryShortage.in(errors);
        if (shortage.isPresent()
                && !outcomes.stream().allMatch(Outcome::hasPassed)
                && outcomes.stream().noneMatch(one -> one.rule().equals("THREADS"))) {
            throw new IOException(shortage.get());
        }
    }

    private void converse(ChildProcess child, SilenceTimeout silence)
            throws MalformedFrame, ExaminationTranscript.Nonsense, ExaminationTranscript.GivenUp {
        Optional<String> repeated = running;
        running = Optional.empty();
        int finishedBefore = transcript.outcomes().size();
        boolean hasLeftover = false;
        try {
            FrameCodec.write(child.orders(), remaining());
            for (Frame frame = FrameCodec.read(child.answers());
                    !(frame instanceof Done);
                    frame = FrameCodec.read(child.answers())) {
                silence.sign();
                hasLeftover |= frame instanceof Leftover;
                if (frame instanceof Started again && repeated.equals(Optional.of(again.testId()))) {
                    running = repeated;
                } else {
                    take(frame);
                }
                transcript.measure(frame, child);
            }
            boolean isComplete = transcript.outcomes().size() == request.tests().size();
            if (isComplete && !hasLeftover && transcript.brokenTests().isEmpty()) {
                child.done();
            } else {
                child.spent();
            }
            errors = PrintableText.lines(child.errors(), OutputTail.MOST_BYTES);
        } catch (MalformedFrame e) {
            throw e;
        } catch (IOException ended) {
            fate = child.fate();
            errors = PrintableText.lines(child.errors(), OutputTail.MOST_BYTES);
            OptionalInt code = child.exitCode();
            if (running.isEmpty() || code.isEmpty() || KILLED.contains(code.getAsInt())) {
                return;
            }
            if (code.getAsInt() == OUT_OF_MEMORY) {
                if (transcript.outcomes().size() == finishedBefore) {
                    String text =
                            "Your code needed more than this lab's limit of %d MB of memory. Look for a collection or string that keeps growing."
                                    .formatted(request.lab()
                                            .manifest()
                                            .setup()
                                            .project()
                                            .heapMegabytes());
                    take(Finished.stopped(running.get(), "MEMORY", text, "", 0));
                }
            } else if (running.equals(repeated)) {
                take(Finished.exited(running.get(), "", 0));
            }
        }
    }

    private void take(Frame frame) throws ExaminationTranscript.Nonsense, ExaminationTranscript.GivenUp {
        if (frame instanceof Printed text) {
            printed.append(text.text());
            droppedChars += text.droppedChars();
        } else if (!(frame instanceof Ready) || transcript.javaVersion().isEmpty()) {
            transcript.take(frame);
        }
        if (frame instanceof Started started) {
            running = Optional.of(started.testId());
        } else if (frame instanceof Finished) {
            running = Optional.empty();
        }
    }

    private ExaminationOrder remaining() {
        List<Outcome> done = transcript.outcomes();
        long timeouts =
                done.stream().filter(one -> one.rule().equals(Outcome.CPU_TIME)).count();
        return request.after(done)
                .order(request.lab().manifest().fuelPerTest()
                        * NANOS_PER_INSTRUCTION
                        / (timeouts < FULL_TIMEOUTS ? 1 : 3));
    }

    private ExaminationResult.Facts facts(long start) {
        return new ExaminationResult.Facts(
                transcript.javaVersion(), 1, (System.nanoTime() - start) / 1_000_000, errors, transcript.cpuTimes());
    }
}
