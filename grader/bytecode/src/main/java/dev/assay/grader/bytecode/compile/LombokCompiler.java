package dev.assay.grader.bytecode.compile;

import dev.assay.grader.bytecode.aot.AotCaches;
import dev.assay.grader.bytecode.aot.CacheUse;
import dev.assay.grader.bytecode.aot.JvmStart;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.io.Folders;
import dev.assay.grader.input.io.Jars;
import dev.assay.grader.input.junit.LabTools;
import dev.assay.grader.input.junit.PinnedTools;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The confined compiler process for labs with Lombok. The sandbox's rules are fixed when the process starts, so each jar
 * that an order names is copied into the one folder that it may read.
 */
final class LombokCompiler implements AutoCloseable {
    private static final List<String> OPENED_PACKAGES =
            List.of("api", "code", "comp", "file", "jvm", "main", "model", "parser", "processing", "tree", "util");

    /** Lombok hides its implementation from class loaders with this prefix and suffix. */
    private static final String HIDDEN = "SCL.lombok";

    /** The handler of {@code @PrintAST(outfile = ...)}. It is the only one that opens a file. */
    private static final String WRITES_FILES = "HandlePrintAST";

    private static final String REHEARSAL = """
            import lombok.*;
            @Data @Builder @AllArgsConstructor @NoArgsConstructor class Account { @NonNull String name; int cents; }
            @Value @With class Point { int x; @SneakyThrows int twice() { val sum = x + x; return sum; } }
            @Getter @Setter @ToString @EqualsAndHashCode @RequiredArgsConstructor class Item { final long id; }
            """;

    final Compiler.Worker worker;
    private final Path folder;
    private final Optional<Path> ownCache;
    private final Map<String, Path> copies = new HashMap<>();

    /**
     * Starts the process.
     *
     * @param usesCache false for a second attempt
     */
    LombokCompiler(
            Path lombok, JvmStart plain, CompilerProcess.Confinement sandbox, AotCaches caches, boolean usesCache)
            throws IOException {
        Optional<Path> shared = sharedJar(lombok, caches);
        ownCache = shared.isPresent() ? Optional.empty() : Optional.of(Files.createTempDirectory("assay-lombok-"));
        try {
            var _ = ownCache.map(temporary -> temporary.toFile().setExecutable(true, false));
            JvmStart start = start(
                    plain,
                    shared.isPresent()
                            ? shared.get()
                            : PinnedTools.shared(lombok, ownCache.get(), LombokCompiler::unpack));
            CompilerProcess.Confined started = sandbox.start(
                    start, usesCache && shared.isPresent() ? cacheUse(start, caches) : CacheUse.none("not usable"));
            worker = new Compiler.Worker(started.process());
            folder = started.folder();
        } catch (IOException | RuntimeException e) {
            ownCache.ifPresent(Folders::delete);
            throw e;
        }
    }

    /** Builds the start-up cache, unless it exists or is postponed. */
    static void prepare(Path lombok, JvmStart plain, AotCaches caches) {
        sharedJar(lombok, caches).ifPresent(jar -> cacheUse(start(plain, jar), caches));
    }

    /** Empty if the folder of the caches cannot be written. */
    private static Optional<Path> sharedJar(Path lombok, AotCaches caches) {
        try {
            return caches.folder().isEmpty()
                    ? Optional.empty()
                    : Optional.of(PinnedTools.shared(lombok, caches.folder().get(), LombokCompiler::unpack));
        } catch (IOException unwritable) {
            return Optional.empty();
        }
    }

    private static JvmStart start(JvmStart plain, Path jar) {
        List<String> flags = new ArrayList<>(plain.flags());
        OPENED_PACKAGES.forEach(
                name -> flags.add("--add-opens=jdk.compiler/com.sun.tools.javac." + name + "=ALL-UNNAMED"));
        return new JvmStart(
                flags, Stream.concat(plain.classPath().stream(), Stream.of(jar)).toList(), plain.main());
    }

    private static CacheUse cacheUse(JvmStart start, AotCaches caches) {
        List<SourceFile> sources = List.of(SourceFile.of("Account.java", REHEARSAL), CompilerTraining.source());
        List<String> classPath = List.of(start.classPath().getLast().toString());
        var order = new CompilerProtocol.Order(classPath, "", "", "", sources, Map.of(), false, List.of("Account"), 0);
        return caches.use("lombok", start, process -> CompilerTraining.with(process, order.withLombok(classPath, "")));
    }

    /** Writes Lombok as an ordinary jar, whose classes a start-up cache can hold, and without {@link #WRITES_FILES}. */
    private static void unpack(Path lombok, Path target) throws IOException {
        SortedMap<String, byte[]> entries = new TreeMap<>();
        Jars.read(lombok, name -> !name.contains(WRITES_FILES)).forEach((name, bytes) -> {
            if (name.startsWith(HIDDEN + "/")) {
                entries.put(name.substring(HIDDEN.length() + 1).replace("." + HIDDEN, ".class"), bytes);
            } else if (name.startsWith("META-INF/services/lombok.")) {
                String providers = new String(bytes, StandardCharsets.UTF_8).replaceAll(".*" + WRITES_FILES + ".*", "");
                entries.put(name, providers.getBytes(StandardCharsets.UTF_8));
            } else if (name.startsWith("lombok/")) {
                entries.put(name, bytes);
            }
        });
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(target))) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue());
            }
        }
    }

    /** The order as the process gets it: with readable copies of its jars, and with the settings beside this Lombok. */
    CompilerProtocol.Order prepared(CompilerProtocol.Order order, Path lombok) throws IOException {
        List<String> classPath = new ArrayList<>();
        for (String jar : order.classPath()) {
            classPath.add(copyOf(Path.of(jar)).toString());
        }
        return order.withLombok(classPath, Files.readString(lombok.resolveSibling(LabTools.LOMBOK_CONFIG)));
    }

    private Path copyOf(Path jar) throws IOException {
        BasicFileAttributes facts = Files.readAttributes(jar, BasicFileAttributes.class);
        String key = jar + " " + facts.size() + " " + facts.lastModifiedTime();
        if (!copies.containsKey(key)) {
            Path place = Files.createDirectory(folder.resolve(String.valueOf(copies.size())));
            Path copy = Files.copy(jar, place.resolve(jar.getFileName().toString()));
            // The process may run as another user. The folders around these keep everyone else out.
            var _ = place.toFile().setExecutable(true, false) && copy.toFile().setReadable(true, false);
            copies.put(key, copy);
        }
        return copies.get(key);
    }

    @Override
    public void close() {
        worker.close();
        ownCache.ifPresent(Folders::delete);
    }
}
