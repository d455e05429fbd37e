package dev.assay.grader.cli;

import dev.assay.grader.aot.JvmStart;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The built program, run as a user runs it: a process of its own, judged by its exit code and by what it prints. */
final class Program {
    private static final long PATIENCE_SECONDS = 240;

    private final Path scratch;
    private final Map<String, String> environment;

    /** @param scratch where it is started, and where its output is kept while it runs */
    Program(Path scratch) {
        this(scratch, Map.of());
    }

    /** @param environment what is set besides what is set for the tests */
    Program(Path scratch, Map<String, String> environment) {
        this.scratch = scratch;
        this.environment = environment;
    }

    /**
     * What came of one run.
     *
     * @param exitCode see {@link ExitCode}
     * @param out standard output
     * @param err standard error
     */
    record Result(int exitCode, String out, String err) {}

    /** Runs {@code assay} with these arguments. */
    Result run(String... arguments) throws IOException, InterruptedException {
        return runIn(List.of(), arguments);
    }

    /** Runs {@code assay} in a JVM with further options. */
    Result runIn(List<String> options, String... arguments) throws IOException, InterruptedException {
        Process process = start(options, arguments);
        if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            throw new AssertionError("assay %s runs for more than %d s".formatted(
                    String.join(" ", arguments), PATIENCE_SECONDS));
        }
        String name = "." + process.pid();
        return new Result(process.exitValue(), text("out" + name), text("err" + name));
    }

    /** Starts {@code assay} and leaves it running. */
    Process start(List<String> options, String... arguments) throws IOException {
        Path home = Path.of(System.getProperty("assay.home")).toRealPath();
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED",
                "-Dassay.home=" + home,
                "-Dassay.root=" + Checkout.root(),
                "-Dassay.terminals="));
        command.addAll(JvmStart.LATE_JIT); // as the launcher does
        command.addAll(JvmStart.PAGE_FLAGS);
        if (options.stream().allMatch(option -> option.startsWith("-Dassay."))) {
            command.addAll(cacheFlags(home));
        }
        command.addAll(options);
        command.addAll(List.of("-cp", home.resolve("lib") + "/*", "dev.assay.grader.cli.Assay"));
        command.addAll(List.of(arguments));
        Path out = Files.createTempFile(scratch, "out", null);
        Path err = Files.createTempFile(scratch, "err", null);
        ProcessBuilder java = new ProcessBuilder(command)
                .directory(scratch.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        java.environment().putAll(environment);
        Process process = java.start();
        process.getOutputStream().close();
        Files.move(out, scratch.resolve("out." + process.pid()));
        Files.move(err, scratch.resolve("err." + process.pid()));
        return process;
    }

    /** Like the launcher, uses the grader's start-up cache if there is one. CI builds it before these tests. */
    private static List<String> cacheFlags(Path home) throws IOException {
        try (Stream<Path> files = Files.list(Files.createDirectories(home.resolve("cache")))) {
            return files.filter(file -> file.getFileName().toString().matches("grader-.*\\.aot"))
                    .findFirst()
                    .map(cache -> List.of("-XX:AOTCache=" + cache, "-Xlog:disable"))
                    .orElse(List.of());
        }
    }

    /**
     * Copies the built program with its metered libraries, but without the start-up caches, which other tests may be
     * writing.
     */
    static Path copyTo(Path copy) throws IOException {
        Path home = Path.of(System.getProperty("assay.home"));
        Path cache = Files.createDirectories(home.resolve("cache"));
        Files.createDirectories(copy.resolve("cache"));
        try (Stream<Path> parts = Files.list(home); Stream<Path> cached = Files.list(cache)) {
            for (Path part : Stream.concat(
                    parts.filter(path -> !path.equals(cache)),
                    cached.filter(path -> path.toString().endsWith(".jar"))).toList()) {
                try (Stream<Path> files = Files.walk(part)) {
                    for (Path file : files.toList()) {
                        Files.copy(file, copy.resolve(home.relativize(file)));
                    }
                }
            }
        }
        return copy;
    }

    /** What a running process has printed so far. */
    String outSoFar(Process process) throws IOException {
        return text("out." + process.pid());
    }

    /** What a running process has said on standard error so far. */
    String errSoFar(Process process) throws IOException {
        return text("err." + process.pid());
    }

    private String text(String name) throws IOException {
        return Files.readString(scratch.resolve(name), StandardCharsets.UTF_8);
    }
}
