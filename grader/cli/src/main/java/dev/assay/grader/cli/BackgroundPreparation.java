package dev.assay.grader.cli;

import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.io.Folders;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the start-up caches after {@code check} has returned, in a process that repeats the check and outlives this
 * one.
 */
public final class BackgroundPreparation {
    private static final String SETTING = "ASSAY_CACHES";
    private static final String WAIT = "wait";
    private static final Set<ProcessHandle> STARTED = ConcurrentHashMap.newKeySet();

    private BackgroundPreparation() {}

    /** Whether caches are to be made in the background: by default when a launcher has started this process. */
    public static boolean isWanted() {
        return System.getProperty(OwnStart.LAUNCHED) != null && !WAIT.equals(System.getenv(SETTING));
    }

    /** Starts the process; it ends at once if another one is preparing the same cache folder. */
    public static void start(Path cache, String labId, Path project) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(OwnStart.FLAGS);
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.startsWith("assay."))
                .forEach(name -> command.add("-D%s=%s".formatted(name, System.getProperty(name))));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), BackgroundPreparation.class.getName()));
        command.addAll(List.of(cache.toString(), labId, project.toAbsolutePath().toString()));
        Files.createDirectories(cache);
        ProcessBuilder java = new ProcessBuilder(command)
                .directory(cache.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        cache.resolve("prepare.log").toFile()));
        java.environment().put(SETTING, WAIT);
        Process process = java.start();
        STARTED.add(process.toHandle());
        process.getOutputStream().close();
    }

    /** Keeps a process and its descendants from being killed when this one ends, because it ends by itself. */
    public static void spare(Process process) {
        STARTED.add(process.toHandle());
    }

    /** The processes that this one has started and that have to end with it. */
    static Stream<ProcessHandle> otherDescendants() {
        Set<ProcessHandle> spared = STARTED.stream()
                .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
                .collect(Collectors.toSet());
        return ProcessHandle.current().descendants().filter(process -> !spared.contains(process));
    }

    /** Takes the cache folder, the lab's id and the project. */
    public static void main(String[] arguments) throws IOException {
        FixedDefaults.set();
        Path cache = Path.of(arguments[0]);
        try (FileChannel file = FileChannel.open(
                        cache.resolve("prepare.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = file.tryLock()) {
            if (lock != null) {
                Path out = Files.createTempDirectory("assay-prepare");
                try {
                    Assay.ofThisProcess(Terminal.ofThisProcess(), "check")
                            .execute("check", arguments[1], arguments[2], "--no-own-tests", "--out", out.toString());
                } finally {
                    Folders.delete(out);
                }
            }
        }
        System.exit(0);
    }
}
