package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.course.serving.Worker;
import dev.assay.grader.input.io.UserFacingException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An {@code assay worker} that belongs to a server. The first line of its standard input is the course file, and it ends
 * when that input closes. So it never outlives its server, even after {@code kill -9}.
 */
final class WorkerProcess implements Worker {
    /** The compiler is not sandboxed, so the worker gets nothing that signs anybody in. */
    private static final Set<String> SECRETS = Set.of("ASSAY_OIDC_SECRET", "ASSAY_TOKEN");

    private static final Duration MAX_STOPPING = Duration.ofSeconds(5);

    private final Process process;

    private WorkerProcess(Process process) {
        this.process = process;
    }

    /**
     * Starts a worker with this program's JVM and flags, at a low priority where the system has {@code nice}.
     *
     * @param place of the grade database; it may have a password, so it is passed in the environment
     */
    static Worker start(List<String> options, String place, String courseText) throws IOException {
        Process process = builder(options, place, System.getenv()).start();
        try {
            process.getOutputStream().write(Base64.getEncoder().encode(courseText.getBytes(StandardCharsets.UTF_8)));
            process.getOutputStream().write('\n');
            process.getOutputStream().flush();
        } catch (IOException e) {
            process.destroyForcibly();
            throw e;
        }
        return new WorkerProcess(process);
    }

    static ProcessBuilder builder(List<String> options, String place, Map<String, String> environment) {
        List<String> command = new ArrayList<>();
        Stream.of("/usr/bin/nice", "/bin/nice")
                .filter(path -> Files.isExecutable(Path.of(path)))
                .findFirst()
                .ifPresent(nice -> command.addAll(List.of(nice, "-n", "10")));
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // An agent may listen on a port, which only one process can have.
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(flag -> !flag.matches("-(agent|javaagent|Dcom\\.sun\\.management).*"))
                .forEach(command::add);
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(List.of("dev.assay.grader.cli.Assay", "worker", "--supervised"));
        command.addAll(options);
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().clear();
        builder.environment().putAll(environment);
        builder.environment().keySet().removeAll(SECRETS);
        builder.environment().put(StoreOption.VARIABLE, place);
        return builder;
    }

    /** In the worker: returns the text of the course file, and ends this process once the server is gone. */
    static String attach() throws IOException {
        BufferedReader server = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
        String line = server.readLine();
        if (line == null) {
            throw new UserFacingException("the server has ended before its worker started", null);
        }
        Thread.ofPlatform().daemon().start(() -> {
            int exitCode = ExitCode.HOLDS;
            try {
                server.transferTo(Writer.nullWriter());
            } catch (IOException brokenPipe) {
                exitCode = ExitCode.TROUBLE;
            }
            System.exit(exitCode);
        });
        return new String(Base64.getDecoder().decode(line), StandardCharsets.UTF_8);
    }

    @Override
    public boolean isAlive() {
        return process.isAlive();
    }

    @Override
    public void stop() {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroy();
        try {
            if (!process.waitFor(MAX_STOPPING)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
        children.forEach(ProcessHandle::destroyForcibly);
    }
}
