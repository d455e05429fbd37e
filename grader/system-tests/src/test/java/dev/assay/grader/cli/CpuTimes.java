package dev.assay.grader.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Records the CPU time of each system test class in {@code target/cpu-times}, for {@code .ci/run} to print. It includes
 * child processes, except those that outlive their parent. Linux only.
 */
public final class CpuTimes implements TestExecutionListener {
    private static final Path PROCESSES = Path.of("/proc");
    private static final Duration TICK = Duration.ofMillis(10);

    private final Map<String, Duration> atStart = new ConcurrentHashMap<>();

    @Override
    public void executionStarted(TestIdentifier test) {
        if (Files.exists(PROCESSES.resolve("self/stat")) && isSystemTestClass(test)) {
            atStart.put(test.getUniqueId(), usedSoFar());
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Duration before = atStart.remove(test.getUniqueId());
        if (before == null) {
            return;
        }
        String name =
                ((ClassSource) test.getSource().orElseThrow()).getJavaClass().getSimpleName();
        String line = usedSoFar().minus(before).toSeconds() + " " + name + "\n";
        try {
            Path folder = Files.createDirectories(Checkout.root().resolve("grader/system-tests/target/cpu-times"));
            Files.writeString(folder.resolve(name), line);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isSystemTestClass(TestIdentifier test) {
        return test.getSource().orElse(null) instanceof ClassSource source
                && source.getClassName().matches("dev\\.assay\\.grader\\.cli\\.\\w+");
    }

    /** Running processes count too, because warm graders and compilers outlive the class that started them. */
    private static Duration usedSoFar() {
        ProcessHandle self = ProcessHandle.current();
        return Stream.concat(Stream.of(self), self.descendants())
                .map(CpuTimes::usedBy)
                .reduce(Duration.ZERO, Duration::plus);
    }

    private static Duration usedBy(ProcessHandle process) {
        try {
            return parse(Files.readString(PROCESSES.resolve(process.pid() + "/stat"), StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            if (process.isAlive()) {
                throw new UncheckedIOException(e);
            }
            // It has just ended, and its time has passed to its parent.
            return Duration.ZERO;
        }
    }

    /** Adds fields 14 to 17 of proc_pid_stat(5): the user and system time of a process and of its ended children. */
    static Duration parse(String stat) {
        // The second field is the program's name, which may contain spaces and parentheses.
        String[] fromThirdField = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return TICK.multipliedBy(
                Arrays.stream(fromThirdField, 11, 15).mapToLong(Long::parseLong).sum());
    }
}
