package dev.assay.grader.bytecode.aot;

import dev.assay.grader.input.io.CacheFiles;
import dev.assay.grader.input.io.QuickChecksum;
import dev.assay.grader.input.io.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The caches of one folder. The name of each says what it is for ({@code javac}), a digest of all that it depends on,
 * and a checksum of its bytes: {@code javac-0123456789abcdef-89abcdef.aot}. One that is not what its name says is
 * thrown away and made again. If several processes need the same one, one builds it and the others wait. Safe
 * for use by several threads.
 *
 * <p>The system property {@code assay.aot=off} does without, for control runs.
 */
public final class AotCaches {
    private static final String SWITCH = "assay.aot";
    private static final String OFF = "off";
    private static final String SUFFIX = ".aot";
    private static final int MOST_REASON_CHARS = 500;

    /** A training run may fail only because it was killed or its input was deleted, so later commands retry it. */
    static final int MAX_ATTEMPTS = 3;

    private final Optional<Path> folder;
    private final Consumer<String> announce;
    private final Map<String, CacheUse> known = new HashMap<>();
    private volatile boolean postpones;
    private boolean hasMissing;

    private AotCaches(Optional<Path> folder, Consumer<String> announce, boolean postpones) {
        this.folder = folder;
        this.announce = announce;
        this.postpones = postpones;
    }

    /** What is needed to build a cache. */
    private record Missing(Path folder, String name, JvmStart start, TrainingRun rehearsal) {}

    /**
     * @param folder where they lie; created when it is missing
     * @param announce told, in a sentence, when one has to be made, and when one cannot be used
     */
    public static AotCaches in(Path folder, Consumer<String> announce) {
        return new AotCaches(Optional.of(folder.toAbsolutePath()), announce, false);
    }

    /** Uses the existing caches and builds none. {@link #hasMissing} tells whether one was missing. */
    public static AotCaches postponedIn(Path folder, Consumer<String> announce) {
        return new AotCaches(Optional.of(folder.toAbsolutePath()), announce, true);
    }

    /** Always without. */
    public static AotCaches none() {
        return new AotCaches(Optional.empty(), text -> {}, false);
    }

    /**
     * The cache for JVMs that are started like this. Finds it, or makes it, which takes some seconds; the answer is
     * kept for this process, so that nothing is tried twice.
     *
     * @param name what it is for, in small letters, digits and hyphens
     * @param rehearsal the work by which it is made
     */
    public synchronized CacheUse use(String name, JvmStart start, TrainingRun rehearsal) {
        if (isOff()) {
            return CacheUse.none("switched off");
        }
        try {
            return known.computeIfAbsent(name + "-" + key(start), stem -> {
                try {
                    return find(folder.get(), name, stem, start, rehearsal);
                } catch (IOException e) {
                    return unusable(e);
                }
            });
        } catch (IOException e) {
            return unusable(e);
        }
    }

    /** The cache for JVMs that are started like this, if it exists. It is neither built nor recorded as missing. */
    public synchronized Optional<CacheUse> existing(String name, JvmStart start) throws IOException {
        if (isOff()) {
            return Optional.empty();
        }
        String stem = name + "-" + key(start);
        if (!known.containsKey(stem)) {
            Path place = Files.createDirectories(folder.get());
            CacheFiles.find(place, stem, SUFFIX, announce).ifPresent(file -> known.put(stem, CacheUse.of(file)));
        }
        return Optional.ofNullable(known.get(stem)).filter(cache -> cache.file().isPresent());
    }

    private CacheUse unusable(IOException cause) {
        return CacheUse.none("%s: %s".formatted(folder.orElseThrow(), cause));
    }

    private CacheUse find(Path folder, String name, String stem, JvmStart start, TrainingRun rehearsal)
            throws IOException {
        Files.createDirectories(folder);
        Optional<CacheUse> earlier = earlierResult(folder, stem);
        if (earlier.isPresent()) {
            return earlier.get();
        }
        Missing cache = new Missing(folder, name, start, rehearsal);
        return postpones ? postponed() : make(stem, cache);
    }

    /** The finished cache, or the recorded reason why it cannot be built. Empty if there is neither. */
    private Optional<CacheUse> earlierResult(Path folder, String stem) throws IOException {
        Optional<Path> file = CacheFiles.find(folder, stem, SUFFIX, announce);
        if (file.isPresent()) {
            return file.map(CacheUse::of);
        }
        Path failure = failureOf(folder, stem);
        List<String> reasons = Files.exists(failure) ? Files.readAllLines(failure) : List.of();
        return reasons.size() >= MAX_ATTEMPTS
                ? Optional.of(CacheUse.none("%s (delete %s to retry)".formatted(reasons.getLast(), failure)))
                : Optional.empty();
    }

    /** Where the caches are; empty if there never are any. */
    public Optional<Path> folder() {
        return folder;
    }

    /** Whether a missing cache is built when it is requested. */
    public boolean buildsMissing() {
        return folder.isPresent() && !postpones;
    }

    /** From now on, builds a missing cache when it is requested. */
    public synchronized void stopPostponing() {
        postpones = false;
        hasMissing = false;
        known.clear();
    }

    /** The answer for a cache whose creation is postponed. */
    public synchronized CacheUse postponed() {
        if (isOff()) {
            return CacheUse.none("switched off");
        }
        hasMissing = true;
        return CacheUse.none("not built yet");
    }

    private boolean isOff() {
        return folder.isEmpty() || OFF.equals(System.getProperty(SWITCH));
    }

    /** Whether a cache was requested whose creation is postponed. */
    public synchronized boolean hasMissing() {
        return hasMissing;
    }

    private CacheUse make(String stem, Missing cache) throws IOException {
        try (CacheLock lock = CacheLock.acquire(cache.folder(), cache.name(), announce)) {
            Optional<CacheUse> earlier = earlierResult(cache.folder(), stem);
            return earlier.isPresent() ? earlier.get() : train(stem, cache, lock.emptyDraftFolder());
        }
    }

    private CacheUse train(String stem, Missing cache, Path drafts) throws IOException {
        Path folder = cache.folder();
        String name = cache.name();
        announce.accept("building a start-up cache (once per machine): " + name);
        try {
            Path made = new CacheTraining(drafts, cache.start()).make(stem, cache.rehearsal());
            if (!stem.endsWith(key(cache.start()))) {
                Files.delete(made);
                return CacheUse.none("a jar was replaced during the training run");
            }
            Path file = CacheFiles.publish(made, folder, stem, SUFFIX, announce);
            Files.deleteIfExists(failureOf(folder, stem));
            deleteOutdated(folder, name, stem);
            return CacheUse.of(file);
        } catch (CacheTraining.Failed e) {
            String reason = e.getMessage();
            String cut = reason.substring(0, Math.min(reason.length(), MOST_REASON_CHARS));
            if (!isEnding()) {
                announce.accept("continuing without a start-up cache (%s): %s".formatted(name, cut));
                Files.writeString(failureOf(folder, stem), cut.replaceAll("\\R", " ") + "\n",
                        StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            }
            return CacheUse.none(cut);
        }
    }

    private static Path failureOf(Path folder, String stem) {
        return folder.resolve(stem + ".failed");
    }

    /** Whether somebody has told this process to end, which ends the processes that it has started, too. */
    private static boolean isEnding() {
        Thread nothing = Thread.ofPlatform().unstarted(() -> {});
        try {
            Runtime.getRuntime().addShutdownHook(nothing);
            Runtime.getRuntime().removeShutdownHook(nothing);
            return false;
        } catch (IllegalStateException ending) {
            return true;
        }
    }

    /**
     * What was made for jars, flags or a JDK that are no longer these. Who still runs with one does not need a name.
     */
    private static void deleteOutdated(Path folder, String name, String stem) throws IOException {
        String ours = name + "-[0-9a-f]*";
        try (DirectoryStream<Path> all = Files.newDirectoryStream(folder, ours)) {
            for (Path file : all) {
                String fileName = file.getFileName().toString();
                boolean isOurs = fileName.matches(name + "-[0-9a-f]{16}(-[0-9a-f]{8}\\.aot|\\.failed)");
                if (isOurs && !fileName.startsWith(stem)) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    /**
     * Digest of all that a cache depends on: the JDK's build and place, the options, and every jar's path, size, time
     * and contents. The JVM does not check the contents, and would run the classes of a replaced jar.
     */
    private static String key(JvmStart start) throws IOException {
        MessageDigest digest = Sha256.newDigest();
        add(digest, System.getProperty("java.runtime.version"));
        add(digest, System.getProperty("java.vm.vendor"));
        add(digest, System.getProperty("os.arch"));
        add(digest, CacheTraining.NO_MACHINE_CODE);
        // The JVM itself checks no more: not the time of its modules, and that of a jar in seconds, as tar keeps it.
        Path modules = Path.of(System.getProperty("java.home"), "lib", "modules").toAbsolutePath();
        add(digest, modules + " " + Files.size(modules));
        for (Path file : start.classPath()) {
            BasicFileAttributes facts = Files.readAttributes(file, BasicFileAttributes.class);
            add(digest, file.toString());
            add(digest, facts.size() + " " + facts.lastModifiedTime().toInstant().getEpochSecond());
            if (facts.isRegularFile()) {
                add(digest, Long.toString(QuickChecksum.of(file)));
            }
        }
        start.flags().forEach(flag -> add(digest, flag));
        add(digest, start.main());
        return HexFormat.of().formatHex(digest.digest(), 0, 8);
    }

    private static void add(MessageDigest digest, String text) {
        digest.update(text.getBytes(StandardCharsets.UTF_8));
        digest.update((byte) 0);
    }
}
