package dev.assay.grader.sandbox.examine;

import dev.assay.grader.bytecode.aot.CacheUse;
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

/** A running child, as its examiner sees it. */
interface ChildProcess extends AutoCloseable {
    /** Where the order goes. */
    OutputStream orders();

    /** Where the answers come from. */
    InputStream answers();

    /** All is said: nobody waits for more answers. */
    void done();

    /** The same for a child that is unfit for another examination. */
    default void spent() {
        done();
    }

    /** Ends the child at once; reads and writes that wait for it fail. May be called from any thread. */
    void kill();

    /** Waits a little for the child's end and says how it ended: {@code has ended with exit code 134}. */
    String fate();

    /** The exit code of a child that has ended, after {@link #fate} has waited for that. */
    default OptionalInt exitCode() {
        return OptionalInt.empty();
    }

    /** The CPU time that the child has used so far; empty if it has ended or the system does not report it. */
    default Optional<Duration> cpuTime() {
        return Optional.empty();
    }

    /** The end of what the child has said on standard error. */
    String errors();

    /** Ends the child and removes what it leaves behind. */
    @Override
    void close();

    /** Where children come from. */
    interface Source {
        /**
         * Starts a child for a lab.
         *
         * @param isPlain whether it does without everything that only makes its start cheaper
         * @throws IOException if the system does not let us
         */
        ChildProcess start(Lab lab, boolean isPlain) throws IOException;

        /** How {@link #start} launches the child of a first attempt; empty if that child must never be reused. */
        default Optional<Launch> launch(Lab lab) throws IOException {
            return Optional.empty();
        }

        /** A source that reuses its children, as long as they are launched in the same way. */
        default Source keeping() {
            return new ReusedChildren(this, new TestProcessPool(1), true);
        }

        /** A source that reuses the children of a pool which outlives it. */
        default Source sharing(TestProcessPool pool) {
            return new ReusedChildren(sharingProbes(pool), pool, false);
        }

        /** A source that takes the sandbox's probe from a pool, but starts its own children. */
        default Source sharingProbes(TestProcessPool pool) {
            return this;
        }

        /** Whether children for a lab are started with a cache; makes it when there is none, which takes seconds. */
        CacheUse cacheUse(Lab lab);

        /** How they are confined; may take the time of a start the first time. */
        SandboxStatus sandboxStatus();

        /** Whether children of the standard runtime are confined to their folders. */
        default boolean confinesWriting() {
            return false;
        }

        /** Whether only a separate user and file permissions confine them. */
        default boolean reliesOnPermissions() {
            return false;
        }

        /** Why they are not confined, in full sentences; empty if they are. */
        default Optional<String> whyUnconfined() {
            return whyNotFullyConfined();
        }

        /** Like {@link #whyUnconfined}, but a single-use container does not count as confinement. */
        default Optional<String> whyNotFullyConfined() {
            return Optional.of("The standard runtime has no sandbox here.");
        }

        /** Starts a child that uses its private folder, and says what went wrong; empty if nothing did. */
        default Optional<String> tryPrivateFolder() {
            return Optional.of("there is no such child");
        }

        /** Starts a confined child for the comparison run of an import. */
        default ChildProcess startPlainRun(boolean usesMockito, int heapMegabytes, List<Path> junit) throws IOException {
            throw new IOException("there is no such child");
        }

        /** Confines other tools as these children are confined. */
        default ToolSandbox tools() {
            return ToolSandbox.around(List.of());
        }

        /** Starts a new child for a student's tests on one of the lab's solutions. It is never reused. */
        default ChildProcess startOnSolution(Lab lab, boolean isPlain) throws IOException {
            throw new IOException("there is no such child");
        }

        /** Ends the children that wait for another submission, if any are kept. */
        default void endIdle() {}
    }
}
