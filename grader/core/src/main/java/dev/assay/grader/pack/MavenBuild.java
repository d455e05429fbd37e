package dev.assay.grader.pack;

import dev.assay.grader.io.SearchPath;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.InvalidLab;
import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Runs Maven for a lab whose poms are customized. The pack's pom puts the jars into {@code target/labs}. */
public final class MavenBuild {
    private static final boolean WINDOWS = File.separatorChar == '\\';

    private MavenBuild() {}

    /**
     * Builds one lab and the modules that it depends on.
     *
     * @throws InvalidLab if Maven is missing or fails
     */
    static void run(Installation program, Path project, String id) throws IOException {
        Path log = project.resolve("target/build.log");
        ProcessBuilder maven = new ProcessBuilder(
                        executable(program, id),
                        "-q",
                        "-B",
                        "-Dstyle.color=never",
                        "-Dassay.home=" + program.home(),
                        "-pl",
                        "labs/" + id,
                        "-am",
                        "package")
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        maven.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = maven.start();
        process.getOutputStream().close();
        if (exitCode(process) != 0) {
            // Lines that start like this are the JVM's warnings about Maven's own libraries.
            String output = new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("WARNING: "))
                    .collect(Collectors.joining("\n"));
            throw new InvalidLab(List.of(output.strip(), "labs/%s: Maven failed; see its output above".formatted(id)));
        }
    }

    /** Waits for Maven to end. */
    public static int exitCode(Process process) throws InterruptedIOException {
        try {
            return process.waitFor();
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while Maven was running");
        }
    }

    /** Maven from the search path, or else the wrapper in Assay's checkout. */
    public static Optional<String> find(Installation program) {
        return SearchPath.find(WINDOWS ? "mvn.cmd" : "mvn")
                .or(() -> program.root()
                        .map(root -> root.resolve(WINDOWS ? "mvnw.cmd" : "mvnw"))
                        .filter(Files::exists))
                .map(Path::toString);
    }

    private static String executable(Installation program, String id) {
        return find(program)
                .orElseThrow(() -> new InvalidLab(List.of(("labs/%s: needs Maven, because its pom.xml or the pack's is"
                                + " customized. Install Maven, or delete the lab's pom.xml so that Assay compiles it")
                        .formatted(id))));
    }
}
