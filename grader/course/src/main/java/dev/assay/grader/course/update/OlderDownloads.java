package dev.assay.grader.course.update;

import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Source;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Recognizes a download that a colleague has superseded. Reading it again would make its attempts the latest ones. */
final class OlderDownloads {
    private OlderDownloads() {}

    /**
     * Whether a download was read before a different one, and has not been saved since. One that was saved again is new,
     * because a student may have gone back to earlier code.
     *
     * @param digest of its files
     * @param runs the lab's runs that count, oldest first
     */
    static boolean isSuperseded(Path download, String name, String digest, List<Run> runs) throws IOException {
        List<Run> readings = runs.stream()
                .filter(run ->
                        run.is(Source.Role.DOWNLOAD) && run.source().name().equals(name))
                .toList();
        boolean wasRead =
                readings.stream().anyMatch(run -> run.source().digests().files().equals(digest));
        if (!wasRead || readings.getLast().source().digests().files().equals(digest)) {
            return false;
        }
        long supersededMillis =
                readings.getLast().startedAt().orElse(Instant.EPOCH).toEpochMilli();
        try (Stream<Path> files = Files.walk(download.toRealPath())) {
            return files.allMatch(file -> file.toFile().lastModified() < supersededMillis);
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
    }
}
