package dev.assay.grader.bytecode.aot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.testing.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A cache for starts of a JVM")
@Tag("slow")
class AotCachesTest {
    private static final List<String> FLAGS = List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx64m");
    private static final String MADE = "building a start-up cache (once per machine): echo";

    private static final FileTime BUILT = FileTime.fromMillis(1_750_000_000_000L);

    /** Has the jar, and a cache for its starts that several tests begin with. */
    @TempDir
    private static Path shared;

    private static Path jar;

    @TempDir
    private Path folder;

    private final List<String> said = new ArrayList<>();

    @BeforeAll
    static void aJarAndACache() throws IOException {
        jar = shared.resolve("echo.jar");
        String name = Echo.class.getName().replace('.', '/') + ".class";
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
                InputStream in = Echo.class.getClassLoader().getResourceAsStream(name)) {
            out.putNextEntry(new JarEntry(name));
            in.transferTo(out);
            out.closeEntry();
        }
        Files.setLastModifiedTime(jar, BUILT);
        AotCaches.in(shared.resolve("cache"), text -> {}).use("echo", start(), AotCachesTest::rehearse);
    }

    /** The cache as an earlier grader has left it. */
    private Path madeBefore() throws IOException {
        Path cache = Files.createDirectory(folder.resolve("cache"));
        try (Stream<Path> all = Files.list(shared.resolve("cache"))) {
            for (Path file : all.toList()) {
                Files.copy(file, cache.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        Path file = use(start()).file().orElseThrow();
        assertEquals(List.of(), said);
        return file;
    }

    private static JvmStart start() {
        return new JvmStart(FLAGS, List.of(jar), Echo.class.getName());
    }

    /** As a grader that has just been started would look for it. */
    private CacheUse use(JvmStart start) {
        said.clear();
        return AotCaches.in(folder.resolve("cache"), said::add).use("echo", start, AotCachesTest::rehearse);
    }

    private static void rehearse(Process process) throws IOException {
        process.getOutputStream().write("hello\n".getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().close();
        int first = process.getInputStream().read();
        if (first != 'h') {
            throw new IOException("it says " + first);
        }
    }

    private List<String> files() throws IOException {
        try (Stream<Path> all = Files.walk(folder.resolve("cache"))) {
            return all.filter(Files::isRegularFile).map(file -> file.getFileName().toString())
                    .filter(name -> !name.endsWith(".lock")).sorted().toList();
        }
    }

    @Test
    @DisplayName("can wait until somebody has time")
    void postponed() throws Exception {
        AotCaches later = AotCaches.postponedIn(folder.resolve("cache"), said::add);
        assertEquals("not built yet", later.use("echo", start(), AotCachesTest::rehearse).reason());
        assertEquals(List.of(), said);
        assertTrue(later.hasMissing());
        CacheUse made = use(start());
        assertEquals(List.of(MADE), said);
        AotCaches next = AotCaches.postponedIn(folder.resolve("cache"), said::add);
        assertEquals(made, next.use("echo", start(), AotCachesTest::rehearse));
        assertFalse(next.hasMissing());
    }

    @Test
    @DisplayName("can be looked for without being built or missed")
    void existing() throws Exception {
        AotCaches caches = AotCaches.in(folder.resolve("cache"), said::add);
        assertEquals(Optional.empty(), caches.existing("echo", start()));
        assertEquals(List.of(), said);
        assertFalse(caches.hasMissing());
        CacheUse made = use(start());
        assertEquals(Optional.of(made), caches.existing("echo", start()));
        assertEquals(Optional.empty(), AotCaches.none().existing("echo", start()));
    }

    @Test
    @DisplayName("is made once, said to be, and found by whoever comes later")
    void once() throws Exception {
        CacheUse made = use(start());
        assertEquals(List.of(MADE), said);
        assertEquals("", made.reason());
        Path file = made.file().orElseThrow();
        assertTrue(file.getFileName().toString().matches("echo-[0-9a-f]{16}-[0-9a-f]{8}\\.aot"), file::toString);
        assertEquals(List.of(file.getFileName().toString()), files());

        assertEquals(made, use(start()));
        assertEquals(List.of(), said);

        List<String> strict = new ArrayList<>(List.of("-XX:AOTMode=on"));
        strict.addAll(made.flags());
        Process process = new ProcessBuilder(start().command(strict)).redirectErrorStream(true).start();
        process.getOutputStream().close();
        assertEquals("", new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        assertEquals(0, Await.exit(process));
    }

    @Test
    @DisplayName("can be read by children that have another user")
    void readable() throws IOException {
        Path file = madeBefore();
        if (Files.getFileStore(file).supportsFileAttributeView("posix")) {
            assertTrue(Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ));
        }
    }

    @Test
    @DisplayName("is thrown away and made again when a single bit of it has changed, or half of it is missing")
    void damaged() throws IOException {
        Path file = madeBefore();
        flip(file, Files.size(file) / 2);
        Path second = use(start()).file().orElseThrow();
        assertEquals(List.of(file + " is damaged and will be rebuilt", MADE), said);

        truncate(second);
        assertTrue(use(start()).file().isPresent());
        assertEquals(List.of(second + " is damaged and will be rebuilt", MADE), said);
        assertEquals(1, files().size());
    }

    @Test
    @DisplayName("belongs to these very jars and flags: for others, another one takes its place")
    void outdated() throws IOException {
        Path file = madeBefore();
        Files.setLastModifiedTime(jar, FileTime.fromMillis(BUILT.toMillis() + 5_000));
        Path second = use(start()).file().orElseThrow();
        assertEquals(List.of(MADE), said);
        assertNotEquals(file, second);

        List<String> flags = new ArrayList<>(FLAGS);
        flags.add("-Dmore=yes");
        Path third = use(new JvmStart(flags, List.of(jar), Echo.class.getName())).file().orElseThrow();
        assertEquals(List.of(MADE), said);
        assertEquals(List.of(third.getFileName().toString()), files());
    }

    @Test
    void isNotUsedForAReplacedJarOfTheSameSizeAndTime() throws IOException {
        JvmStart start = new JvmStart(FLAGS, List.of(jar, labJar('8')), Echo.class.getName());
        CacheUse first = use(start);
        assertEquals(Files.size(labJar('8')), Files.size(labJar('9')));
        AotCaches existing = AotCaches.postponedIn(folder.resolve("cache"), said::add);
        assertEquals("not built yet", existing.use("echo", start, AotCachesTest::rehearse).reason());
        labJar('8');
        assertEquals(first, existing.use("echo", start, AotCachesTest::rehearse));
    }

    @Test
    void isDiscardedIfAJarIsReplacedDuringTraining() throws IOException {
        JvmStart start = new JvmStart(FLAGS, List.of(jar, labJar('8')), Echo.class.getName());
        CacheUse made = AotCaches.in(folder.resolve("cache"), said::add).use("echo", start, process -> {
            labJar('9');
            rehearse(process);
        });
        assertEquals("a jar was replaced during the training run", made.reason());
        assertEquals(List.of(), files());
    }

    private Path labJar(char digit) throws IOException {
        Path draft = folder.resolve("draft.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(draft))) {
            JarEntry entry = new JarEntry("bound");
            entry.setTime(BUILT.toMillis());
            out.putNextEntry(entry);
            out.write(digit);
        }
        return Files.move(Files.setLastModifiedTime(draft, BUILT), folder.resolve("lab.jar"), StandardCopyOption.ATOMIC_MOVE);
    }

    @Test
    @DisplayName("survives an archive that keeps only the seconds of file times, and holds no machine code")
    void portable() throws IOException, InterruptedException {
        Path file = madeBefore();
        Files.setLastModifiedTime(jar, FileTime.fromMillis(BUILT.toMillis() / 1_000 * 1_000 + 321));
        assertEquals(file, use(start()).file().orElseThrow());
        assertEquals(List.of(), said);

        Process java = new ProcessBuilder(
                start().idle(List.of("-XX:AOTMode=on", "-XX:AOTCache=" + file, "-Xlog:aot+codecache*=debug")))
                .redirectErrorStream(true).start();
        String log = new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, Await.exit(java), log);
        assertFalse(log.contains("AOT code entries"), log);
    }

    @AfterEach
    void sameJarAgain() throws IOException {
        Files.setLastModifiedTime(jar, BUILT);
    }

    @Test
    @DisplayName("is done without when it cannot be made, for a reason that is kept, and given up after three attempts")
    void impossible() throws IOException {
        Path place = Files.createDirectory(folder.resolve("classes"));
        JvmStart classes = new JvmStart(FLAGS, List.of(place), Echo.class.getName());
        CacheUse none = use(classes);
        assertEquals(Optional.empty(), none.file());
        assertEquals(List.of(), none.flags());
        assertEquals(place + " is not a jar", none.reason());
        assertEquals(List.of(MADE, "continuing without a start-up cache (echo): " + place + " is not a jar"), said);

        for (int attempt = 2; attempt <= AotCaches.MAX_ATTEMPTS; attempt++) {
            assertEquals(none, use(classes));
        }
        String reason = use(classes).reason();
        assertEquals(List.of(), said);
        assertTrue(reason.startsWith(place + " is not a jar (delete "), reason);
    }

    @Test
    @DisplayName("is done without when the rehearsal goes wrong, and nothing of it stays")
    void rehearsalFails() throws IOException {
        JvmStart missing = new JvmStart(FLAGS, List.of(jar), "no.such.Main");
        String reason = use(missing).reason();
        assertTrue(reason.startsWith("the training run failed"), reason);
        assertTrue(reason.contains("no.such.Main"), reason);
        assertEquals(1, files().size(), () -> "only the reason is left");
    }

    @Test
    @DisplayName("is built by the next command if its training was killed, and unfinished files are deleted")
    void killed() throws IOException {
        Path cache = folder.resolve("cache");
        assertEquals(Optional.empty(),
                AotCaches.in(cache, said::add).use("echo", start(), Process::destroyForcibly).file());
        Files.writeString(cache.resolve("drafts/echo/unfinished.draft"), "half a cache");

        Path file = use(start()).file().orElseThrow();

        assertEquals(List.of(file.getFileName().toString()), files());
    }

    @Test
    @DisplayName("is built once if two commands need it at the same time")
    void concurrent() throws Exception {
        List<String> messages = Collections.synchronizedList(new ArrayList<>());
        Callable<CacheUse> command = () ->
                AotCaches.in(folder.resolve("cache"), messages::add).use("echo", start(), AotCachesTest::rehearse);
        try (var threads = Executors.newFixedThreadPool(2)) {
            var both = threads.invokeAll(List.of(command, command));

            assertEquals(both.get(0).get().file().orElseThrow(), both.get(1).get().file().orElseThrow());
        }
        assertEquals(1, Collections.frequency(messages, MADE));
    }

    @Test
    @DisplayName("can be done without altogether")
    void none() {
        CacheUse use = AotCaches.none().use("echo", start(), process -> {
            throw new AssertionError("nothing is rehearsed");
        });
        assertEquals(CacheUse.none("switched off"), use);
    }

    private static void flip(Path file, long place) throws IOException {
        file.toFile().setWritable(true);
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(place);
            int old = bytes.read();
            bytes.seek(place);
            bytes.write(old ^ 1);
        }
    }

    private static void truncate(Path file) throws IOException {
        file.toFile().setWritable(true);
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.setLength(bytes.length() / 2);
        }
    }
}
