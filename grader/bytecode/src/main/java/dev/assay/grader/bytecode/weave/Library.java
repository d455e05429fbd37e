package dev.assay.grader.bytecode.weave;

import dev.assay.grader.bytecode.weave.classes.ClassPath;
import dev.assay.grader.input.io.CacheFiles;
import dev.assay.grader.input.io.JarDigest;
import dev.assay.grader.input.io.JarLocation;
import dev.assay.grader.input.io.Sha256;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;

/**
 * The metered copies of the JDK's library, as a jar for the class path of the child. It is made from the local JDK on
 * first use, which takes a few seconds, and belongs to this machine: it holds what is not ours to publish.
 *
 * @param jar for the child's class path, after the jar with the fuel counter
 * @param exports packages of java.base that the copies use and that the child must export to the unnamed module
 */
public record Library(Path jar, List<String> exports) {
    private static final String EXPORTS = "META-INF/assay/exports";

    /**
     * Finds the copies, or makes them.
     *
     * @param cache a folder for generated files, created when it is missing
     * @param runtime the jar or class folder that holds {@code dev.assay.simulator.fuel}
     * @param hasThreads for a lab with threads, whose copies have the same names, but report to the scheduler
     * @param announce told, in a sentence, when they have to be made
     * @throws IOException if the folder cannot be written
     */
    public static Library in(Path cache, Path runtime, boolean hasThreads, Consumer<String> announce) throws IOException {
        Optional<Library> existing = find(cache, runtime, hasThreads, announce);
        if (existing.isPresent()) {
            return existing.get();
        }
        announce.accept("preparing the JDK's classes for the sandbox (needed only once)");
        return open(write(Files.createDirectories(cache), stem(runtime, hasThreads),
                new LibraryRelocator(ClassPath.of(List.of(runtime)), hasThreads).relocate(), announce));
    }

    /** Like {@link #in}, but empty if the jar is missing or damaged. */
    public static Optional<Library> find(Path cache, Path runtime, boolean hasThreads, Consumer<String> announce)
            throws IOException {
        Optional<Path> jar = CacheFiles.find(cache, stem(runtime, hasThreads), ".jar", announce);
        return jar.isPresent() ? Optional.of(open(jar.get())) : Optional.empty();
    }

    private static String stem(Path runtime, boolean hasThreads) throws IOException {
        return (hasThreads ? "threads-" : "library-") + key(runtime);
    }

    private static Library open(Path jar) throws IOException {
        try (JarFile file = new JarFile(jar.toFile());
                InputStream in = file.getInputStream(file.getEntry(EXPORTS))) {
            return new Library(jar, new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList());
        }
    }

    /** Options for the child's command line. */
    public List<String> flags() {
        return flags(exports);
    }

    static List<String> flags(List<String> exports) {
        return exports.stream().map(name -> "--add-exports=java.base/" + name + "=ALL-UNNAMED").toList();
    }

    /** Written beside and then moved, for others may be looking. */
    private static Path write(Path cache, String stem, Map<String, byte[]> classes, Consumer<String> announce)
            throws IOException {
        Path draft = Files.createTempFile(cache, stem, ".draft");
        try {
            try (JarOutputStream out = new JarOutputStream(new BufferedOutputStream(Files.newOutputStream(draft)))) {
                out.setLevel(1);
                Map<String, byte[]> entries = new TreeMap<>();
                classes.forEach((name, bytes) -> entries.put(name + ".class", bytes));
                entries.put(EXPORTS, String.join("\n", LibraryRelocator.hiddenPackages(classes.values()))
                        .getBytes(StandardCharsets.UTF_8));
                for (Map.Entry<String, byte[]> each : entries.entrySet()) {
                    JarEntry entry = new JarEntry(each.getKey());
                    entry.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0));
                    out.putNextEntry(entry);
                    out.write(each.getValue());
                    out.closeEntry();
                }
            }
            // A fixed time keeps the start-up caches valid if another process writes the same jar.
            Files.setLastModifiedTime(draft, FileTime.from(Instant.parse("2000-01-01T00:00:00Z")));
            return CacheFiles.publish(draft, cache, stem, ".jar", announce);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** Digest of all that the copies depend on: the JDK's build, this module and the simulator. */
    private static String key(Path runtime) throws IOException {
        MessageDigest digest = Sha256.newDigest();
        Path modules = Path.of(System.getProperty("java.home"), "lib", "modules");
        String jdk = System.getProperty("java.runtime.version") + System.getProperty("java.vendor")
                + System.getProperty("os.arch") + (Files.exists(modules) ? Files.size(modules) : 0);
        digest.update(jdk.getBytes(StandardCharsets.UTF_8));
        JarDigest.update(digest, JarLocation.of(Library.class), "dev/assay/");
        JarDigest.update(digest, runtime, "dev/assay/");
        return HexFormat.of().formatHex(digest.digest(), 0, 8);
    }
}
