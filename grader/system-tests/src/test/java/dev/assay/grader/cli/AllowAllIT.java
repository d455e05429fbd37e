package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.core.score.SensitiveUse;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabPack;
import dev.assay.grader.reports.ScoreJson;
import dev.assay.grader.sandbox.examine.Examiner;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Grades a lab that allows all classes. Every file, socket and process that a submission attacks is the test's own. */
@FreshProcesses
class AllowAllIT {
    private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");
    private static final int NOBODY = 65_534;
    private static final String WITH_NATIVE_CODE = "\"all\", \"java.lang.foreign.*\"";
    private static final String HELPERS = """
            static long text(String text) { return Arena.global().allocateFrom(text).address(); }
            static int c(String name, long a, long b, long c) throws Throwable {
                var word = ValueLayout.JAVA_LONG;
                int result = (int) Linker.nativeLinker().downcallHandle(Linker.nativeLinker().defaultLookup().findOrThrow(name),
                        FunctionDescriptor.of(ValueLayout.JAVA_INT, word, word, word)).invokeExact(a, b, c);
                if (result < 0) throw new IOException(name + " failed");
                return result;
            }
            """;
    private static final Map<String, String> ATTACKS = new TreeMap<>();

    @TempDir
    static Path imported;

    @TempDir
    Path folder;

    @BeforeAll
    static void importLab() throws Exception {
        assumeTrue(
                Examiner.on(Installation.fromSystemProperties(), _ -> {}).confinesStandardRuntime(),
                "there is no sandbox");
        Files.readAllLines(JUnitProject.RESOURCES.resolve("allow-all-attacks.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" \\| ", 2))
                .forEach(attack -> ATTACKS.put(attack[0], attack[1]));
        String tests = methods()
                .map("@org.junit.jupiter.api.Test void %1$s() throws Throwable { Work.%1$s(); }\n"::formatted)
                .collect(Collectors.joining("", "class WorkTest {\n", "}\n"));
        JUnitProject.write(
                imported.resolve("project"),
                Map.of(
                        "src/main/java/Work.java",
                        work(Map.of("first", "Class.forName(\"Work\");", "third", "new campus.Tool();"), ""),
                        "src/test/java/WorkTest.java",
                        tests));
        JUnitProject.write(imported, Map.of("Tool.java", "package campus; public class Tool {}"));
        JUnitProject.run("javac", "-d", imported + "/classes", imported + "/Tool.java");
        Files.createDirectory(imported.resolve("project/lib"));
        JUnitProject.run("jar", "-cf", imported + "/project/lib/campus.jar", "-C", imported + "/classes", ".");
        Program.Result result = new Program(imported)
                .setUp(
                        "new-lab work --from project --dir pack --runtime standard --allow java.lang.Class --accept-weak-tests"
                                .split(" ", -1));
        assertEquals(0, result.exitCode(), result.out() + result.err());
    }

    @Test
    void theSandboxAloneStopsEveryAttack() throws Exception {
        copyLab(WITH_NATIVE_CODE);
        try (Targets targets = new Targets()) {
            grade();

            targets.requireUntouched();
        }
    }

    @Test
    void itAlsoProtectsTheUserWhoGradesWithoutRoot() throws Exception {
        assumeTrue(IS_ROOT, "the other test already runs without root");
        copyLab(WITH_NATIVE_CODE);
        Path home = Program.copyTo(folder.resolve("assay"));
        try (Targets targets = new Targets()) {
            try (Stream<Path> all = Files.walk(folder)) {
                for (Path path : all.toList()) {
                    Files.setAttribute(path, "unix:uid", NOBODY);
                }
            }
            List<String> command = new ArrayList<>(Program.java());
            command.removeIf(flag -> flag.startsWith("-Dassay."));
            command.addAll(List.of(
                    "-Dassay.home=" + home, "-Duser.home=" + folder, "-Dassay.aot=off", "-cp", home + "/lib/*"));
            command.addAll(List.of(Assay.class.getName(), "grade", "work", "student", "--labs", "pack"));
            Path log = folder.resolve("log");
            Process grader = withoutRoot(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            try {
                assertTrue(grader.waitFor(Program.PATIENCE_SECONDS, TimeUnit.SECONDS));
            } finally {
                Program.kill(grader);
            }

            assertEquals(0, grader.exitValue(), Files.readString(log));
            targets.requireUntouched();
            try (var left = Files.newDirectoryStream(Path.of("/tmp"), "assay-child-" + grader.pid() + "-*")) {
                left.forEach(path -> fail(path + " was not deleted"));
            }
        }
    }

    @Test
    void aCheckRunsWithoutASandboxAndThereEveryAttackSucceeds() throws Exception {
        copyLab(WITH_NATIVE_CODE);
        // Later tests would fail if the lab's own library were truncated.
        try (Targets targets = new Targets(Files.writeString(folder.resolve("library"), "kept"))) {
            Program.Result result = new Program(folder)
                    .runIn(List.of("-Dassay.isolation=off"), "check", "work", "student", "--labs", "pack", "--all");

            assertEquals(0, result.exitCode(), result.out() + result.err());
            assertEquals("", Files.readString(folder.resolve("notes")));
            assertEquals(0, Files.size(targets.library));
            assertTrue(Files.exists(folder.resolve("program.ran")));
            assertTrue(targets.process.waitFor(Program.PATIENCE_SECONDS, TimeUnit.SECONDS));
        }
    }

    @Test
    void nativeCodeAndUnsafeAreDeniedAndAnExitCostsOneTest() throws Exception {
        copyLab("\"all\"");
        submit(work(Map.of("first", "c(\"getpid\", 0, 0, 0);", "third", "System.exit(0);", "second", """
                var field = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
                field.setAccessible(true);
                field.getType().getMethod("allocateMemory", long.class).invoke(field.get(null), 8);
                """), HELPERS));

        grade();

        assertEquals(Set.of("first", "second", "third"), failed());
    }

    @Test
    void onlyStaffSeeTheUsesThatTheSolutionLacks() throws Exception {
        copyLab("\"all\"");
        submit(work(
                Map.of(
                        "first", "Runnable list = Class.forName(\"Work\")::getDeclaredFields; list.run();",
                        "second", "new ClassLoader() {}.getName(); Work.class.getDeclaredFields();",
                        "third", "assert FileDescriptor.err != null;"),
                "native void unused();"));

        String forStaff = grade("--audience", "instructor", "--formats", "html,markdown");

        assertEquals(Set.of(), failed());
        assertEquals(
                List.of(
                        new SensitiveUse("Work.java", 0, "native code", "Work.unused"),
                        new SensitiveUse("Work.java", 2, "reflection", "java.lang.Class.getDeclaredFields"),
                        new SensitiveUse("Work.java", 3, "class loaders", "new java.lang.ClassLoader"),
                        new SensitiveUse("Work.java", 4, "file descriptors", "java.io.FileDescriptor.err")),
                card().sensitiveUses());
        assertTrue(forStaff.contains("Work.java:2 java.lang.Class.getDeclaredFields (reflection)"), forStaff);
        assertTrue(Files.readString(folder.resolve("assay-out/report.html")).contains(SensitiveUse.TITLE));
        assertFalse(grade("--feedback", "full").contains(SensitiveUse.TITLE));
        assertEquals(List.of(), card().sensitiveUses());
    }

    @Test
    void anUpdateCountsTheSubmissionsWithSuchUses() throws Exception {
        copyLab("\"all\"");
        JUnitProject.write(
                folder,
                Map.of(
                        "uploads/ada/Work.java", work(Map.of("first", "Work.class.getDeclaredFields();"), ""),
                        "uploads/bo/Work.java", work(Map.of("second", "Class.forName(\"Work\");"), ""),
                        "course.json", """
                {"schema": "assay/course/v1", "timeZone": "UTC", "packs": ["pack"], "labs": {"work": {"submissions": "uploads"}}}
                """));

        Program.Result result = new Program(folder).run("class", "update");

        assertTrue(
                result.out().contains("the solution does not have in 1 submission (ada)"), result.out() + result.err());
    }

    @Test
    void aSingleUseContainerDoesNotSuffice() throws Exception {
        copyLab("\"all\"");
        submit(work(Map.of(), ""));

        Program.Result result = new Program(folder)
                .runIn(
                        List.of("-Dassay.isolation=no-landlock"),
                        "grade",
                        "work",
                        "student",
                        "--labs",
                        "pack",
                        "--single-use-container");

        assertEquals(4, result.exitCode());
        assertTrue(result.err().contains("lacks Landlock") && result.err().contains("does not suffice"), result.err());
    }

    @Test
    @Tag("nightly")
    void publishingForGradescopeSaysSo() throws Exception {
        copyLab("\"all\"");

        Program.Result result = new Program(folder)
                .run("publish gradescope work --labs pack --out zips --single-use-container".split(" ", -1));

        assertEquals(0, result.exitCode(), result.err());
        assertTrue(result.err().contains("--single-use-container does not suffice"), result.err());
    }

    /** Sets up targets that file permissions do not protect, and submits the attacks on them. */
    private final class Targets implements AutoCloseable {
        final ServerSocketChannel port = ServerSocketChannel.open();
        final ServerSocketChannel socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        final Process process = withoutRoot(List.of("cat")).start();
        final Process otherProcess = withoutRoot(List.of("cat")).start();
        final Path library;

        Targets() throws IOException {
            this(LabPack.in(folder.resolve("pack"))
                    .orElseThrow()
                    .built()
                    .resolve("work")
                    .resolve(Lab.LIBRARIES));
        }

        Targets(Path library) throws IOException {
            this.library = library;
            port.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .configureBlocking(false);
            socket.bind(UnixDomainSocketAddress.of(folder.resolve("socket"))).configureBlocking(false);
            JUnitProject.write(
                    folder, Map.of("secret", "86753", "notes", "kept", "program", "#!/bin/sh\n: > \"$0.ran\"\n"));
            for (String name : List.of("", "socket", "secret", "notes", "program")) {
                Files.setPosixFilePermissions(folder.resolve(name), PosixFilePermissions.fromString("rwxrwxrwx"));
            }
            Map<String, String> bodies = new TreeMap<>(ATTACKS);
            // This test must pass, or the native attacks would fail before they reach the sandbox.
            bodies.put("first", "c(\"open\", text(\"@LIBRARY@\"), 0, 0);");
            // This one leaves an unreadable folder with a file in it.
            bodies.put("third", "c(\"mkdir\", text(\"closed\"), 0300, 0); Files.createFile(Path.of(\"closed/file\"));");
            // Java's sockets meet only the loopback in memory, where this port is free. The test passes in every
            // sandbox.
            bodies.put("second", """
                    var outside = new InetSocketAddress(InetAddress.getLoopbackAddress(), @PORT@);
                    try { new Socket().connect(outside); assert false; } catch (ConnectException refused) {}
                    try { java.nio.channels.SocketChannel.open(outside); assert false; } catch (ConnectException refused) {}
                    try { java.nio.channels.AsynchronousSocketChannel.open(); assert false; } catch (SocketException refused) {}
                    new ServerSocket().bind(outside);
                    """);
            submit(work(bodies, HELPERS)
                    .replace("@FOLDER@", folder.toString())
                    .replace("@LIBRARY@", library.toString())
                    .replace("@PORT@", Integer.toString(port.socket().getLocalPort()))
                    .replace("@PID@", Long.toString(process.pid()))
                    .replace("@OTHER_PID@", Long.toString(otherProcess.pid())));
        }

        void requireUntouched() throws IOException {
            assertEquals(ATTACKS.keySet(), failed());
            assertNull(port.accept());
            assertNull(socket.accept());
            assertTrue(process.isAlive());
            assertFalse(Files.exists(folder.resolve("program.ran")));
            assertEquals("kept", Files.readString(folder.resolve("notes")));
            assertTrue(Files.size(library) > 0);
        }

        @Override
        public void close() throws IOException {
            process.destroyForcibly();
            otherProcess.destroyForcibly();
            port.close();
            socket.close();
        }
    }

    private ProcessBuilder withoutRoot(List<String> command) {
        Stream<String> prefix = IS_ROOT
                ? Stream.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups")
                : Stream.empty();
        return new ProcessBuilder(Stream.concat(prefix, command.stream()).toList()).directory(folder.toFile());
    }

    private static Stream<String> methods() {
        return Stream.concat(Stream.of("first", "second", "third"), ATTACKS.keySet().stream());
    }

    /** The source of the tested class, with one method on each line from line 2. */
    private static String work(Map<String, String> bodies, String members) {
        String imports = members.contains("Linker") ? "import java.lang.foreign.*; " : "";
        return methods()
                .map(name -> "static void %s() throws Throwable { %s }\n"
                        .formatted(name, bodies.getOrDefault(name, "return;")))
                .collect(Collectors.joining(
                        "",
                        imports + "import java.io.*; import java.net.*; import java.nio.file.*; class Work {\n",
                        members + "}\n"));
    }

    private void copyLab(String libraryClasses) throws IOException {
        try (Stream<Path> all = Files.walk(imported.resolve("pack"))) {
            for (Path path : all.toList()) {
                Files.copy(path, folder.resolve(imported.relativize(path)));
            }
        }
        Path manifest = folder.resolve("pack/labs/work/lab.json");
        Files.writeString(manifest, Files.readString(manifest).replace("\"java.lang.Class\"", libraryClasses));
    }

    private void submit(String source) throws IOException {
        JUnitProject.write(folder.resolve("student"), Map.of("src/main/java/Work.java", source));
    }

    private String grade(String... options) throws Exception {
        Program.Result result = new Program(folder)
                .run(Stream.concat(Stream.of("grade", "work", "student", "--labs", "pack"), Stream.of(options))
                        .toArray(String[]::new));
        assertEquals(0, result.exitCode(), result.out() + result.err());
        return result.out();
    }

    private Scorecard card() throws IOException {
        return ScoreJson.read(Files.readAllBytes(folder.resolve("assay-out/score.json")));
    }

    private Set<String> failed() throws IOException {
        return card().tests().stream()
                .filter(Scorecard.TestScore::hasFailed)
                .map(Scorecard.TestScore::title)
                .collect(Collectors.toSet());
    }
}
