package dev.assay.grader.rules.checkstyle;

import dev.assay.grader.bytecode.aot.AotCaches;
import dev.assay.grader.bytecode.aot.CacheUse;
import dev.assay.grader.bytecode.aot.JvmStart;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.io.JarLocation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.sandbox.examine.ToolSandbox;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Checks sources with a lab's Checkstyle, each time in a new process. Safe for use by several threads. */
public final class CheckstyleRun {
    /** The entry of {@link Lab#checkstyleConfigJar} with the configuration as Checkstyle gets it. */
    public static final String CONFIGURATION = "configuration.xml";

    /** The entry with the values of the configuration's properties. */
    public static final String PROPERTIES = "configuration.properties";

    /** The entry that lists the entries with the course's own checks, one on each line. It is absent without any. */
    public static final String JARS = "jars.txt";

    /** The remedy for a version that fails on newer syntax. */
    public static final String WORKING_VERSION = "Checkstyle 14.4.0 parses Java 25";

    /** The folder in that jar with the course's files, under their paths in the lab's folder. */
    public static final String FILES = "files";

    /** The property through which the configuration refers to {@link #FILES}. */
    public static final String FILES_PROPERTY = "assay.files";

    /** A source for trying a configuration and for training the start-up cache. */
    public static final SourceFile SAMPLE = SourceFile.of("sample/Sample.java", """
        package sample;

        import java.util.List;

        /** A {@code Sample}. <p>It has the usual statements. */
        public class Sample<T> {
            private int total = 0; // So far.

            /**
             * Adds the lengths.
             * @param words the words
             * @return the total
             */
            @Deprecated
            public int add(List<String> words) {
                for (int i = 0; i < words.size(); i++) {
                    if (words.get(i) == null) throw new IllegalStateException("word " + i);
                    words.forEach(word -> total += 3 * word.length());
                }
                return total;
            }
        }
        """);

    private static final Duration CPU_TIME = Duration.ofSeconds(60);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** Identity hash codes must not be constant, as in a test process: Checkstyle tells two uses of a check apart by them. */
    private static final List<String> FLAGS = List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Xmx512m",
            "-Xss32m",
            "-XX:-UsePerfData",
            "-XX:+DisableAttachMechanism",
            "-XX:+DisplayVMOutputToStderr",
            "-Xlog:disable",
            "-Duser.language=en",
            "-Duser.country=US",
            "-Duser.timezone=UTC",
            "-Dfile.encoding=UTF-8",
            "-Djavax.xml.accessExternalDTD=");

    private final ToolSandbox sandbox;
    private final AotCaches caches;

    /** Uses an existing sandbox, usually that of the examiner. */
    public CheckstyleRun(ToolSandbox sandbox, AotCaches caches) {
        this.sandbox = sandbox;
        this.caches = caches;
    }

    /** The result of one run. */
    public sealed interface Result {}

    /** Checkstyle checked all files. The findings are sorted by file, line, column, check and message. */
    public record Findings(List<Finding> findings) implements Result {}

    /** Checkstyle gave no complete result. The reason is printable and states the cause and the remedy. */
    public record Failed(String reason) implements Result {}

    /** Checkstyle's severity levels. Findings with the level {@code ignore} are left out. */
    public enum Severity {
        INFO,
        WARNING,
        ERROR
    }

    /**
     * A violation of the configuration.
     *
     * @param file the {@link SourceFile#path} of the source
     * @param line from 1; old versions use 0 for the whole file
     * @param column from 1, or 0 if the check names none
     * @param check the module's name, such as {@code LineLength}
     * @param message one printable line
     */
    public record Finding(String file, int line, int column, Severity severity, String check, String message) {}

    /**
     * Checks sources. The findings depend only on their paths and texts, and on the lab.
     *
     * @param lab a lab that was built with a Checkstyle rule
     * @param sources without the supplied files, which are exempt
     */
    public Result on(Lab lab, List<SourceFile> sources) {
        try (Audit audit = new Audit()) {
            try {
                audit.prepare(lab, sources);
                JvmStart usual = start(lab);
                List<String> flags = new ArrayList<>(usual.flags());
                // A process gets a UTF-8 locale, which such file names need, if its command line is not ASCII.
                audit.nonAsciiName().ifPresent(name -> flags.add("-Dassay.nonAsciiName=" + name));
                return sandbox.run(
                        new JvmStart(flags, usual.classPath(), usual.main()),
                        cacheUse(lab),
                        audit.folder(),
                        new ToolSandbox.Limits(CPU_TIME, TIMEOUT),
                        audit::converse);
            } catch (ToolSandbox.Stopped e) {
                return audit.failed(
                        "%s. It may use %d s of CPU time and 512 MB of memory"
                                .formatted(e.getMessage(), CPU_TIME.toSeconds()),
                        "Try again. If that does not help, simplify the code or tell the instructor.");
            }
        } catch (IOException | InvalidPathException e) {
            return new Failed(PrintableText.line(
                    "Checkstyle cannot be started (%s). Check that the lab is complete and that %s is writable."
                            .formatted(e, System.getProperty("java.io.tmpdir")),
                    1_000));
        }
    }

    /** The start-up cache of a lab's Checkstyle. Builds it if it is missing and not postponed, which takes seconds. */
    public CacheUse cacheUse(Lab lab) {
        String name = "checkstyle-%08x".formatted(lab.folder().toString().hashCode());
        return caches.use(name, start(lab), process -> {
            try (Audit audit = new Audit()) {
                audit.prepare(lab, List.of(SAMPLE));
                if (audit.converse(process.getOutputStream(), process.getInputStream()) instanceof Failed failed) {
                    throw new IOException(failed.reason());
                }
            }
        });
    }

    private static JvmStart start(Lab lab) {
        List<String> flags = new ArrayList<>(FLAGS);
        if (!System.lineSeparator().equals("\n")) {
            flags.add("-Dline.separator=\n");
        }
        Path own = JarLocation.of(CheckstyleMain.class);
        return new JvmStart(flags, List.of(own, lab.checkstyleJar()), CheckstyleMain.class.getName());
    }
}
