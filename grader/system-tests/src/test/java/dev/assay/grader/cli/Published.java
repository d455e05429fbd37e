package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;

/**
 * What {@code assay publish} makes of the built-in labs without options. The first test of a build that needs a package
 * publishes it, whichever fork it runs in. Each test gets a copy, so that none sees another's changes.
 */
final class Published {
    private Published() {}

    /** Copies the handout site to a folder that does not exist yet. */
    static Path site(Path copy) throws IOException, InterruptedException {
        return copy(published("handouts"), copy);
    }

    /** Copies the student projects of all labs to a folder that does not exist yet. */
    static Path projects(Path copy) throws IOException, InterruptedException {
        return copy(published("students"), copy);
    }

    /** Puts a lab's student project and its zip into a folder, as {@code --out} does, and returns the project. */
    static Path project(String lab, Path out) throws IOException, InterruptedException {
        Path all = published("students");
        copy(all.resolve(lab + ".zip"), Files.createDirectories(out).resolve(lab + ".zip"));
        return copy(all.resolve(lab), out.resolve(lab));
    }

    /** Copies a file or a folder, with its permissions and times, to a path that does not exist yet. */
    static Path copy(Path original, Path copy) throws IOException {
        try (Stream<Path> files = Files.walk(original)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(original.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        return copy;
    }

    private static synchronized Path published(String what) throws IOException, InterruptedException {
        // Every build empties this folder.
        Path shared = Files.createDirectories(Checkout.root().resolve("grader/system-tests/target/published"));
        Path result = shared.resolve(what);
        try (FileChannel lock =
                FileChannel.open(shared.resolve(what + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            if (Files.notExists(result)) {
                // Only a complete result gets the shared name.
                Path scratch = Files.createTempDirectory(shared, "attempt");
                Path out = scratch.resolve(what);
                Program.Result run = new Program(scratch).run("publish", what, "--out", out.toString());
                assertEquals(0, run.exitCode(), run.out() + run.err());
                Files.move(out, result);
            }
        }
        return result;
    }
}
