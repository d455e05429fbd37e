package dev.assay.grader.sandbox.examine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.exam.protocol.FrameCodec;
import dev.assay.grader.bytecode.aot.CacheUse;
import dev.assay.grader.bytecode.aot.JvmStart;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.SampleLab;
import dev.assay.grader.sandbox.isolate.SandboxStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real processes, each playing a script: what the operating system does is not to be imagined. */
@DisplayName("A child JVM")
@Tag("slow")
class JvmChildProcessTest {
    private static final ExaminationRequest PAPER = ExaminationRequest.of(SampleLab.LAB, new TreeMap<>());
    private static final List<Path> CLASS_PATH = List.of(home(ScriptedChild.class), home(FrameCodec.class));
    private static final SandboxDetection WALLS = SandboxDetection.around(() -> CLASS_PATH);
    private static final Duration SHORT = Duration.ofMillis(2_500);
    private static final Duration LONG = Duration.ofSeconds(60);

    private static ExaminationResult examine(String script, Duration patience) {
        return examine(script, patience, ExaminationProgress.NONE);
    }

    private static ExaminationResult examine(String script, Duration patience, ExaminationProgress progress) {
        return new Examiner(new Scripted(WALLS, CLASS_PATH, script), patience).examine(PAPER, progress);
    }

    /** Children that play a script. */
    private record Scripted(SandboxDetection walls, List<Path> classPath, String script) implements ChildProcess.Source {
        @Override
        public JvmChildProcess start(Lab lab, boolean isPlain) throws IOException {
            List<String> flags = new ArrayList<>(JvmChildProcess.FLAGS);
            flags.add("-Dscript=" + script);
            return JvmChildProcess.start(
                    walls, new JvmStart(flags, classPath, ScriptedChild.class.getName()), cacheUse(lab));
        }

        @Override
        public CacheUse cacheUse(Lab lab) {
            return CacheUse.none("there is none");
        }

        @Override
        public SandboxStatus sandboxStatus() {
            return walls.sandboxStatus();
        }
    }

    private static Path home(Class<?> type) {
        try {
            return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    @DisplayName("answers an order through its standard input and output")
    void honest() {
        ExaminationResult.Outcomes outcomes = assertInstanceOf(ExaminationResult.Outcomes.class, examine("honest", LONG));
        assertEquals(5, outcomes.outcomes().stream().filter(Outcome::hasPassed).count());
        assertEquals(1, outcomes.facts().attempts());
        assertEquals(System.getProperty("java.runtime.version"), outcomes.facts().javaVersion());
    }

    @Test
    @DisplayName("runs without environment, in an empty folder, in English and UTC, and leaves nothing behind")
    void surroundings() throws Exception {
        long before = childFolders();
        ExaminationResult.Outcomes outcomes = assertInstanceOf(ExaminationResult.Outcomes.class, examine("surroundings", LONG));
        assertEquals("environment [], folder [], zone UTC, en_US", outcomes.printed());
        assertEquals(before, childFolders());
    }

    @Test
    @DisplayName("can do without a sandbox where the system has none, and says so; only then can it see its folder")
    void withoutWalls() throws Exception {
        long before = childFolders();
        SandboxDetection none = SandboxDetection.around(() -> {
            throw new UncheckedIOException("no luck", new IOException("none at all"));
        });
        ExaminationResult.Outcomes outcomes = assertInstanceOf(
                ExaminationResult.Outcomes.class,
                new Examiner(new Scripted(none, CLASS_PATH, "surroundings"), LONG).examine(PAPER, ExaminationProgress.NONE));
        assertEquals("environment [], folder [], zone UTC, en_US", outcomes.printed());
        assertEquals(before, childFolders());
        assertEquals(0, none.sandboxStatus().level());
        assertTrue(none.sandboxStatus().summary().contains("no luck: none at all"), none.sandboxStatus()::summary);
    }

    @Test
    @DisplayName("finds its classes in a folder whose name is not ASCII, in the sandbox too")
    void notAscii(@TempDir Path folder) throws Exception {
        assumeTrue("UTF-8".equals(System.getProperty("sun.jnu.encoding")), "a locale that has such names");
        List<Path> classPath = new ArrayList<>();
        for (Path home : CLASS_PATH) {
            Path copy = folder.resolve("straße " + classPath.size());
            try (Stream<Path> all = Files.walk(home)) {
                for (Path file : all.toList()) {
                    Files.copy(file, copy.resolve(home.relativize(file)));
                }
            }
            classPath.add(copy);
        }
        Scripted source = new Scripted(SandboxDetection.around(() -> classPath), classPath, "honest");
        ExaminationResult examined = new Examiner(source, LONG).examine(PAPER, ExaminationProgress.NONE);
        assertInstanceOf(ExaminationResult.Outcomes.class, examined, examined.toString());
    }

    private static long childFolders() throws Exception {
        try (Stream<Path> all = Files.list(Path.of(System.getProperty("java.io.tmpdir")))) {
            return all.filter(path -> path.getFileName().toString().startsWith(JvmChildProcess.folderPrefix())).count();
        }
    }

    @Test
    @DisplayName("that dies is replaced once; then it is our trouble, with its exit code")
    void dies() {
        List<String> again = new ArrayList<>();
        ExaminationResult.Trouble trouble = assertInstanceOf(ExaminationResult.Trouble.class, examine("dies", LONG, new ExaminationProgress() {
            @Override
            public void again(String why) {
                again.add(why);
            }
        }));
        assertTrue(trouble.message().contains("exited with code 42 before test P1 (Says hello). This happened twice"), trouble.message());
        assertEquals(2, trouble.facts().attempts());
        assertEquals(1, again.size());
    }

    @Test
    @DisplayName("that falls silent is ended, and so is one that drips bytes")
    void silent() {
        // At once: all that they do is let time pass.
        List.of("hangs", "drips").parallelStream().forEach(script -> {
            ExaminationResult.Trouble trouble = assertInstanceOf(ExaminationResult.Trouble.class, examine(script, SHORT));
            assertTrue(trouble.message().contains("stopped responding"), trouble.message());
            assertTrue(trouble.message().contains("assay.child.silence"), trouble.message());
        });
    }

    @Test
    @DisplayName("that floods its output with noise is our trouble at once")
    void floods() {
        ExaminationResult.Trouble trouble = assertInstanceOf(ExaminationResult.Trouble.class, examine("floods", LONG));
        assertTrue(trouble.message().contains("sent a malformed message"), trouble.message());
    }

    @Test
    @DisplayName("can shout four megabytes at standard error; the end is kept")
    void shouts() {
        ExaminationResult.Outcomes outcomes = assertInstanceOf(ExaminationResult.Outcomes.class, examine("shouts", LONG));
        String errors = outcomes.facts().errors();
        assertTrue(errors.endsWith("the last words"), errors);
        assertTrue(errors.length() <= OutputTail.MOST_BYTES);
    }

    @Test
    @DisplayName("that is killed from another thread ends, and closing it twice does no harm")
    void kill() throws Exception {
        JvmChildProcess child = new Scripted(WALLS, CLASS_PATH, "hangs").start(SampleLab.LAB, false);
        Thread.ofPlatform().start(child::kill).join();
        assertThrows(IOException.class, () -> FrameCodec.read(child.answers()));
        assertFalse(child.fate().isEmpty());
        child.close();
        child.close();
    }
}
