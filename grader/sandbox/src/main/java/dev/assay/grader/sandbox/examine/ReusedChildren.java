package dev.assay.grader.sandbox.examine;

import dev.assay.grader.bytecode.aot.CacheUse;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.sandbox.isolate.SandboxStatus;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Takes test processes from a {@link TestProcessPool}, and returns those that have finished their examination.
 *
 * @param ownsPool false if the pool also serves other examiners, so that only its creator may end its processes
 * @param includesStandard whether it also reuses the processes of the standard runtime. There, the JVM's warm-up counts
 *     as a test's CPU time, and each JVM has its own order for {@code Set.of}, so only Assay's own tests do that.
 */
record ReusedChildren(ChildProcess.Source source, TestProcessPool pool, boolean ownsPool, boolean includesStandard)
        implements ChildProcess.Source {
    ReusedChildren(ChildProcess.Source source, TestProcessPool pool, boolean ownsPool) {
        this(source, pool, ownsPool, false);
    }

    @Override
    public ChildProcess start(Lab lab, boolean isPlain) throws IOException {
        // The process of a second attempt lacks the start-up cache, so it never enters a shared pool.
        boolean isReusable = (ownsPool || !isPlain) && (includesStandard || !lab.manifest().has(Capability.PRIVATE_FOLDER));
        Optional<Launch> launch = isReusable ? source.launch(lab) : Optional.empty();
        if (launch.isEmpty()) {
            return source.start(lab, isPlain);
        }
        Optional<ChildProcess> idle = isPlain ? Optional.empty() : pool.take(launch.get());
        return new Kept(idle.isPresent() ? idle.get() : source.start(lab, isPlain), launch.get());
    }

    @Override
    public Optional<Launch> launch(Lab lab) throws IOException {
        return source.launch(lab);
    }

    @Override
    public ChildProcess.Source keeping() {
        return this;
    }

    /** An examiner that already keeps its processes does not grade, so it may also share those of the standard runtime. */
    @Override
    public ChildProcess.Source sharing(TestProcessPool shared) {
        return new ReusedChildren(source.sharingProbes(shared), shared, false, ownsPool || includesStandard);
    }

    @Override
    public ChildProcess startOnSolution(Lab lab, boolean isPlain) throws IOException {
        return source.startOnSolution(lab, isPlain);
    }

    @Override
    public void endIdle() {
        if (ownsPool) {
            pool.close();
        }
    }

    @Override
    public CacheUse cacheUse(Lab lab) {
        return source.cacheUse(lab);
    }

    @Override
    public SandboxStatus sandboxStatus() {
        return source.sandboxStatus();
    }

    @Override
    public ToolSandbox tools() {
        return source.tools();
    }

    @Override
    public boolean confinesWriting() {
        return source.confinesWriting();
    }

    @Override
    public boolean reliesOnPermissions() {
        return source.reliesOnPermissions();
    }

    @Override
    public ChildProcess startPlainRun(boolean usesMockito, int heapMegabytes, List<Path> junit) throws IOException {
        return source.startPlainRun(usesMockito, heapMegabytes, junit);
    }

    @Override
    public Optional<String> whyNotFullyConfined() {
        return source.whyNotFullyConfined();
    }

    @Override
    public Optional<String> whyUnconfined() {
        return source.whyUnconfined();
    }

    private final class Kept implements ChildProcess {
        private final ChildProcess child;
        private final Launch launch;
        private boolean isDone;
        private volatile boolean isKilled;

        Kept(ChildProcess child, Launch launch) {
            this.child = child;
            this.launch = launch;
        }

        @Override
        public OutputStream orders() {
            isDone = false;
            return child.orders();
        }

        @Override
        public InputStream answers() {
            return child.answers();
        }

        @Override
        public void done() {
            isDone = true;
        }

        @Override
        public void spent() {
            child.done();
        }

        @Override
        public void kill() {
            isKilled = true;
            child.kill();
        }

        @Override
        public String fate() {
            return child.fate();
        }

        @Override
        public OptionalInt exitCode() {
            return child.exitCode();
        }

        @Override
        public Optional<Duration> cpuTime() {
            return child.cpuTime();
        }

        /** Nothing of a child that lives on: the end of its errors is yet to come. */
        @Override
        public String errors() {
            return isDone ? "" : child.errors();
        }

        @Override
        public void close() {
            if (isDone && !isKilled) {
                pool.release(launch, child);
            } else {
                child.close();
            }
        }
    }
}
