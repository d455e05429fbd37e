package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;

/** The handout site of all labs. The first test of a build that needs it publishes it, whichever fork it runs in. */
final class PublishedSite {
    private PublishedSite() {}

    /** Copies the site to a folder that does not exist yet, so that no test sees another's changes. */
    static Path copyTo(Path copy) throws IOException, InterruptedException {
        Path site = published();
        try (Stream<Path> files = Files.walk(site)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(site.relativize(file)));
            }
        }
        return copy;
    }

    private static synchronized Path published() throws IOException, InterruptedException {
        // Every build empties this folder.
        Path shared = Files.createDirectories(Checkout.root().resolve("grader/system-tests/target/published"));
        Path site = shared.resolve("site");
        try (FileChannel lock =
                FileChannel.open(shared.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            if (Files.notExists(site)) {
                // Only a complete site gets the shared name.
                Path scratch = Files.createTempDirectory(shared, "attempt");
                Path out = scratch.resolve("site");
                Program.Result result = new Program(scratch).run("publish", "handouts", "--out", out.toString());
                assertEquals(0, result.exitCode(), result.out() + result.err());
                Files.move(out, site);
            }
        }
        return site;
    }
}
