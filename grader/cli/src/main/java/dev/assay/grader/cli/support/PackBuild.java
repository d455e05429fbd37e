package dev.assay.grader.cli.support;

import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.InvalidLab;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;

/** Builds a pack of labs as the launcher builds this program: when a source is newer than the last build. */
final class PackBuild {
    private static final boolean WINDOWS = File.separatorChar == '\\';

    private final Installation program;
    private final Path project;
    private final Path built;
    private final Terminal terminal;

    /**
     * @param program whose jars the labs are compiled against
     * @param project the folder with the pack's pom.xml
     */
    PackBuild(Installation program, Path project, Terminal terminal) {
        this.program = program;
        this.project = project;
        this.built = project.resolve("target").resolve("built");
        this.terminal = terminal;
    }

    /**
     * Builds it if it has to be.
     *
     * @throws InvalidLab if it cannot be built; says what Maven says
     */
    void ifStale() {
        try {
            if (!isStale()) {
                return;
            }
            Files.createDirectories(built.getParent());
            // Two at a time would take each other's classes away; who has waited finds it built.
            try (FileChannel file = FileChannel.open(
                            built.resolveSibling("building"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileLock lock = file.lock()) {
                if (lock.isValid() && isStale()) {
                    terminal.say("building the labs in %s ...".formatted(project));
                    build();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the labs in %s cannot be built".formatted(project), e);
        }
    }

    private boolean isStale() throws IOException {
        if (!Files.exists(built)) {
            return true;
        }
        FileTime last = Files.getLastModifiedTime(built);
        return isNewer(program.home().resolve("built"), last)
                || isNewer(project.resolve("pom.xml"), last)
                || anyNewer(project.resolve("labs"), last)
                || anyNewer(project.resolve("solutions"), last);
    }

    private static boolean isNewer(Path file, FileTime than) throws IOException {
        return Files.exists(file) && Files.getLastModifiedTime(file).compareTo(than) > 0;
    }

    /** Whether a source is newer, or a folder of sources, whose time tells of deleted files. */
    private static boolean anyNewer(Path folder, FileTime than) throws IOException {
        if (!Files.isDirectory(folder)) {
            return false;
        }
        boolean[] found = {false};
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path at, BasicFileAttributes attributes) {
                if (at.endsWith("target")) {
                    return FileVisitResult.SKIP_SUBTREE;
                }
                // Maven makes target/ in the folder of a lab, which is no change of its sources.
                return (File.separator + folder.relativize(at)).contains(File.separator + "src") ? visitFile(at, attributes)
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path at, BasicFileAttributes attributes) {
                found[0] |= attributes.lastModifiedTime().compareTo(than) > 0;
                return found[0] ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
            }
        });
        return found[0];
    }

    private void build() throws IOException {
        FileTime begin = FileTime.fromMillis(System.currentTimeMillis());
        Path log = built.resolveSibling("build.log");
        ProcessBuilder maven = new ProcessBuilder(
                        maven(), "-q", "-B", "-Dstyle.color=never", "-f", project.resolve("pom.xml").toString(),
                        "-Dassay.home=" + program.home(), "package")
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        maven.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = maven.start();
        process.getOutputStream().close();
        if (exitCode(process) != 0) {
            throw new InvalidLab(List.of(
                    // Maven writes as the machine does; what is no UTF-8 may look odd, and is not lost.
                    new String(Files.readAllBytes(log), StandardCharsets.UTF_8).strip(),
                    "%s: the build failed; see Maven's output above or in %s".formatted(project, log)));
        }
        Files.writeString(built, "");
        Files.setLastModifiedTime(built, begin);
    }

    private static int exitCode(Process process) {
        try {
            return process.waitFor();
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while labs were built", e);
        }
    }

    /** Maven from the path, or else the one that the checkout brings along. */
    private String maven() {
        String name = WINDOWS ? "mvn.cmd" : "mvn";
        return SearchPath.find(name)
                .or(() -> program.root().map(root -> root.resolve(WINDOWS ? "mvnw.cmd" : "mvnw")).filter(Files::exists))
                .map(Path::toString)
                .orElseThrow(() -> new InvalidLab(List.of(
                        ("%s: cannot be built without Maven; install Maven, or pass the folder with the built labs to"
                                + " --labs")
                                .formatted(project))));
    }
}
