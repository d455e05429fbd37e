package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.core.pack.SolutionDigests;
import dev.assay.grader.input.lab.Installation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.lang.classfile.ClassFile;
import java.lang.classfile.attribute.ConstantValueAttribute;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.tools.JavaCompiler;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * What leaves the house is searched for what must stay in it. Every {@code assay publish ...} whose output people other
 * than instructors get has a line in {@link #published(Path)}.
 */
@Tag("slow")
@DisplayName("What leaves the house")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.CONCURRENT)
class PublishedIT {
    private static final long MOST_STUDENT_BYTES = 17_200_000;

    /** What the labs that support {@code assay run} may add. */
    private static final long MAX_RUNNER_BYTES = 3_000_000;

    private Secrets secrets;
    private Path published;

    @BeforeAll
    void published(@TempDir Path out) throws Exception {
        secrets = Secrets.ofTheHouse();
        published = out;
        Published.projects(out.resolve("students"));
        Published.site(out.resolve("handouts"));
        publish("classroom50", out.resolve("classroom50"));
    }

    private static Path publish(String what, Path out, String... labs) throws Exception {
        // PackageSelfTestIT covers the self-test, which would grade every lab twice here.
        Stream<String> options = what.equals("classroom50") ? Stream.of("--no-self-test") : Stream.empty();
        String[] words = Stream.of(Stream.of("publish", what, "--out", out.toString()), options, Stream.of(labs))
                .flatMap(part -> part)
                .toArray(String[]::new);
        Program.Result result = new Program(out.getParent()).run(words);
        assertEquals(0, result.exitCode(), result.out() + result.err());
        return out;
    }

    @Test
    @DisplayName("holds no hidden test, no seed, no solution, no cache and nothing of the JDK, for any lab")
    void nothingHidden() throws Exception {
        assertEquals(List.of(), Leaks.in(published, secrets));
        assertEquals(List.of(), below(published, "spoilers.html"));
    }

    @Test
    @DisplayName("would be reported if it had a model answer, a marker's guide or a link to one")
    void designMaterial(@TempDir Path folder) throws Exception {
        for (Path page : DesignExerciseTest.staffPages()) {
            Files.writeString(folder.resolve("page.txt"), Files.readString(page));
            assertFalse(Leaks.in(folder, secrets).isEmpty(), page.toString());
        }
        Files.writeString(folder.resolve("page.txt"), "[Answer](../solutions/chat/design/model-answer.md)");
        assertFalse(Leaks.in(folder, secrets).isEmpty());
    }

    @Test
    @DisplayName("compiles at a student's as it is, tests included, and is small")
    void projects(@TempDir Path scratch) throws Exception {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (Stream<Path> zips = Files.list(published.resolve("students"))) {
            for (Path zip : zips.filter(file -> file.toString().endsWith(".zip")).toList()) {
                String lab = zip.getFileName().toString().replace(".zip", "");
                Path project = zip.resolveSibling(lab);
                long maxBytes = MOST_STUDENT_BYTES + (Files.exists(project.resolve(".assay/run")) ? MAX_RUNNER_BYTES : 0);
                assertTrue(Files.size(zip) <= maxBytes, zip + " has " + Files.size(zip) + " bytes");
                StringWriter said = new StringWriter();
                try (var files = compiler.getStandardFileManager(null, null, null)) {
                    files.setLocationFromPaths(StandardLocation.CLASS_PATH, below(project.resolve(".assay"), ".jar"));
                    boolean compiles = compiler.getTask(
                                    said,
                                    files,
                                    null,
                                    List.of("-proc:none", "-implicit:none", "-d", scratch.toString()),
                                    null,
                                    files.getJavaFileObjectsFromPaths(below(project.resolve("src"), ".java")))
                            .call();
                    assertTrue(compiles, () -> lab + ": " + said);
                }
            }
        }
    }

    private static List<Path> below(Path folder, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(suffix)).toList();
        }
    }

    @Test
    @DisplayName(
            "is made anew: what an earlier publication has left, or got since, is gone, and the bytes are the same")
    void again(@TempDir Path folder) throws Exception {
        Path out = publish("students", folder.resolve("out"), "chat");
        byte[] first = Files.readAllBytes(out.resolve("chat.zip"));
        Path lab = out.resolve("chat/.assay/labs/chat");
        Files.copy(Path.of(System.getProperty("assay.home"), "labs/chat/hidden.jar"), lab.resolve("hidden.jar"));
        assertFalse(Leaks.in(out, secrets).isEmpty());
        publish("students", out, "chat");
        assertFalse(Files.exists(lab.resolve("hidden.jar")));
        assertArrayEquals(first, Files.readAllBytes(out.resolve("chat.zip")));
    }

    @Test
    @DisplayName("never takes the place of something else")
    void inTheWay(@TempDir Path folder) throws Exception {
        Path work = Files.createDirectories(folder.resolve("chat")).resolve("work");
        Files.writeString(work, "of a year");
        Program.Result result = new Program(folder).run("publish", "students", "chat", "--out", folder.toString());
        assertEquals(2, result.exitCode(), result.out() + result.err());
        assertTrue(result.err().contains("has other files in it (work)"), result.err());
        assertEquals("of a year", Files.readString(work));
        Path zip = Files.writeString(folder.resolve("leaderboard.zip"), "somebody's");
        result = new Program(folder).run("publish", "students", "leaderboard", "--out", folder.toString());
        assertTrue(result.err().contains("leaderboard.zip already exists"), result.err());
        assertEquals("somebody's", Files.readString(zip));
        assertEquals(2, new Program(folder).run("publish", "students", "chatt", "--out", "out").exitCode());
        assertEquals(2, new Program(folder).run("publish", "students", "chat", "--out", work.toString()).exitCode());
    }

    @Test
    @DisplayName("is searched so that each kind of leak is found, however deep it lies")
    void theSearchBites(@TempDir Path folder) throws Exception {
        Path home = Path.of(System.getProperty("assay.home"));
        assertTrue(secrets.count() > 20_000, secrets.count() + " secrets");
        Path solution = Checkout.root().resolve("solutions/chat/reference/src/main/java/chat/ChatServer.java");
        long seed = Long.parseUnsignedLong(Secrets.hexadecimalSeed("D1", 7), 16);
        assertLeak(folder, "says", text("Test D1 runs under " + seed));
        assertLeak(folder, "has a seed", type("Plain", seed));
        assertLeak(folder, "says", Files.readAllBytes(solution));
        assertLeak(folder, "says", SolutionDigests.find(Installation.fromSystemProperties(), "chat").orElseThrow().json());
        assertLeak(folder, "is a compiled solution", Files.readAllBytes(home.resolve("labs/chat/reference.jar")));
        assertLeak(
                folder, "has among its constants", Files.readAllBytes(home.resolve("labs/raft-election/hidden.jar")));
        assertLeak(folder, "says", Files.readAllBytes(Checkout.root().resolve("labs/chat/lab.json")));
        assertLeak(folder, "is a class of the JDK", type("dev.assay.lib.java.util.ArrayList", 0));
        assertLeak(folder, "is a cache", new byte[] {(byte) 0xa2, (byte) 0xab, 0x0b, (byte) 0xf0, 0, 0});
        assertLeak(folder, "cannot open", new byte[] {(byte) 0xfd, '7', 'z', 'X', 'Z', 0});
    }

    /** A class with one constant. */
    private static byte[] type(String name, long number) {
        return ClassFile.of().build(ClassDesc.of(name), type -> type.withField(
                "NUMBER", ConstantDescs.CD_long, field -> field.with(ConstantValueAttribute.of(number))));
    }

    private static byte[] text(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Packs something into a zip in a zip. */
    private void assertLeak(Path folder, String how, byte[] bytes) throws IOException {
        Path place = Files.createTempDirectory(folder, "planted");
        Files.write(place.resolve("outer.zip"), zip("inner.jar", zip("file", bytes)));
        List<String> leaks = Leaks.in(place, secrets);
        assertTrue(leaks.stream().anyMatch(leak -> leak.contains(how)), () -> how + " is not among " + leaks);
    }

    private static byte[] zip(String name, byte[] bytes) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(out)) {
            zip.putNextEntry(new ZipEntry(name));
            zip.write(bytes);
            zip.closeEntry();
        }
        return out.toByteArray();
    }
}
