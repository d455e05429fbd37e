package dev.assay.grader.bytecode.compile;

import dev.assay.grader.bytecode.aot.CacheUse;
import dev.assay.grader.bytecode.aot.JvmStart;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** A running process that compiles. Closing it ends it and waits for that. */
public interface CompilerProcess extends AutoCloseable {
    OutputStream orders();

    InputStream answers();

    /** What it has used so far; empty if the system does not tell. */
    Optional<Duration> cpuTime();

    boolean isAlive();

    /** Ends it without waiting. Any thread may call this. */
    void kill();

    @Override
    void close();

    /**
     * A process that can write no file, and can read only its own jars and one folder.
     *
     * @param folder is deleted when the process is closed
     */
    record Confined(CompilerProcess process, Path folder) {}

    /** Starts processes in the machine's sandbox, or without one on a machine that has none. */
    interface Confinement {
        Confined start(JvmStart start, CacheUse cache) throws IOException;
    }
}
