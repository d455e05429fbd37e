package dev.assay.grader.io;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Deletes temporary folders. */
public final class Folders {
    private Folders() {}

    /**
     * Deletes as much of a folder and its contents as possible. Symbolic links are deleted, not followed.
     *
     * @return whether the folder is gone; true if it did not exist
     */
    public static boolean delete(Path folder) {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.sorted(Comparator.reverseOrder())
                    .map(path -> path.toFile().delete())
                    .reduce(true, Boolean::logicalAnd);
        } catch (IOException | UncheckedIOException e) {
            return Files.notExists(folder);
        }
    }
}
