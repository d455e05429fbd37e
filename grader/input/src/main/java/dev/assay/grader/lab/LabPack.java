package dev.assay.grader.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Labs that are not part of this build. A pack is a project of the same shape as the checkout ({@code labs/},
 * {@code solutions/}, {@code skeletons/}), whose build puts labs into {@code target/labs}; or only what such a build
 * has made, for who grades and does not write.
 *
 * @param built holds one folder a lab, named by its id, with lab.json and the lab's jars in it
 * @param sources the project; empty where there is none
 */
public record LabPack(Path built, Optional<Path> sources) {
    private static final String PROJECT_FILE = "pom.xml";

    /**
     * Looks at a folder.
     *
     * @return the pack; empty if it is none
     * @throws UncheckedIOException if the folder cannot be listed
     */
    public static Optional<LabPack> in(Path folder) {
        Path place = folder.toAbsolutePath().normalize();
        if (Files.isRegularFile(place.resolve(PROJECT_FILE)) && Files.isDirectory(place.resolve("labs"))) {
            return Optional.of(new LabPack(place.resolve("target").resolve("labs"), Optional.of(place)));
        }
        return holdsLabs(place) ? Optional.of(new LabPack(place, Optional.empty())) : Optional.empty();
    }

    private static boolean holdsLabs(Path folder) {
        if (!Files.isDirectory(folder)) {
            return false;
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.anyMatch(entry -> Files.isRegularFile(entry.resolve(Lab.MANIFEST)));
        } catch (IOException e) {
            throw new UncheckedIOException("labs cannot be listed in " + folder, e);
        }
    }
}
