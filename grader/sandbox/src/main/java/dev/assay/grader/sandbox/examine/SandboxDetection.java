package dev.assay.grader.sandbox.examine;

import dev.assay.grader.sandbox.isolate.Sandbox;
import dev.assay.grader.sandbox.isolate.SandboxLayer;
import dev.assay.grader.sandbox.isolate.SandboxStatus;
import dev.assay.grader.sandbox.isolate.WriteConfinement;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The system's sandbox around children. Which of its layers work is tried once, when somebody first needs to know. The
 * system property {@code assay.isolation=off} does without them, for control runs, and {@code
 * assay.isolation=no-landlock} without Landlock. Safe for use by several threads.
 */
final class SandboxDetection {
    private static final String SWITCH = "assay.isolation";
    private static final String OFF = "off";

    private final Supplier<List<Path>> readable;
    private Optional<TestProcessPool> pool = Optional.empty();
    private Found found;

    private SandboxDetection(Supplier<List<Path>> readable) {
        this.readable = readable;
    }

    /** @param isolation what starts children, when there is a sandbox to put around them */
    record Found(SandboxStatus sandboxStatus, Optional<Sandbox> isolation) {}

    /**
     * What the result of a probe depends on, besides the machine.
     *
     * @param privateFiles the children's files that a separate user could not read
     */
    record Question(Set<SandboxLayer> wanted, List<Path> privateFiles) {}

    /** From now on, takes the result of an equal probe from this pool. */
    synchronized void shareProbes(TestProcessPool shared) {
        pool = Optional.of(shared);
    }

    /**
     * All layers that work on this machine.
     *
     * @param readable the files that children will be given, asked for once
     */
    static SandboxDetection around(Supplier<List<Path>> readable) {
        return new SandboxDetection(readable);
    }

    SandboxStatus sandboxStatus() {
        return found().sandboxStatus;
    }

    /** What starts children, or nothing where no layer works. */
    Optional<Sandbox> isolation() {
        return found().isolation;
    }

    /** What this machine lacks for a confinement, with the reasons; empty if it works here. */
    List<String> missingFor(WriteConfinement confinement) {
        return isolation().map(sandbox -> sandbox.missingFor(confinement))
                .orElseGet(() -> List.of("a sandbox (%s)".formatted(sandboxStatus().walls().stream()
                        .filter(wall -> wall.layer() == SandboxLayer.CALLS).findFirst().orElseThrow().reason())));
    }

    private synchronized Found found() {
        if (found == null) {
            found = OFF.equals(System.getProperty(SWITCH))
                    ? new Found(nothing("switched off by -D" + SWITCH + "=" + OFF), Optional.empty())
                    : look();
        }
        return found;
    }

    private Found look() {
        Set<SandboxLayer> wanted = "no-landlock".equals(System.getProperty(SWITCH))
                ? EnumSet.complementOf(EnumSet.of(SandboxLayer.FILES))
                : EnumSet.allOf(SandboxLayer.class);
        try {
            List<Path> files = readable.get();
            return pool.isPresent()
                    ? pool.get().sandbox(new Question(wanted, privateFiles(files)), () -> probe(files, wanted))
                    : probe(files, wanted);
        } catch (UncheckedIOException e) {
            return new Found(nothing("%s: %s".formatted(e.getMessage(), e.getCause().getMessage())), Optional.empty());
        } catch (RuntimeException e) {
            return new Found(nothing("the sandbox cannot be tested: " + e), Optional.empty());
        }
    }

    private static List<Path> privateFiles(List<Path> files) {
        List<Path> closed = new ArrayList<>();
        try {
            for (Path file : files) {
                if (!Sandbox.isReadableByOthers(file)) {
                    closed.add(file);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the sandbox cannot be tested", e);
        }
        return closed;
    }

    private static Found probe(List<Path> files, Set<SandboxLayer> wanted) {
        Sandbox isolation = Sandbox.probe(files, wanted);
        SandboxStatus sandboxStatus = isolation.sandboxStatus();
        if (sandboxStatus.layersOn().isEmpty()) {
            isolation.close();
            return new Found(sandboxStatus, Optional.empty());
        }
        // Its folder is there for as long as children may be started.
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().name("close sandbox").unstarted(isolation::close));
        return new Found(sandboxStatus, Optional.of(isolation));
    }

    private static SandboxStatus nothing(String reason) {
        return new SandboxStatus(
                0,
                Stream.of(SandboxLayer.values())
                        .map(layer -> new SandboxStatus.Wall(layer, SandboxStatus.State.OFF, reason))
                        .toList(),
                List.of());
    }
}
