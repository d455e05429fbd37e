package dev.assay.grader.input.junit;

import dev.assay.grader.input.io.CacheFiles;
import dev.assay.grader.input.io.Folders;
import dev.assay.grader.input.io.Sha256;
import dev.assay.grader.input.lab.InvalidLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The releases that an import fetches for a lab. Assay runs their code outside the sandbox to build start-up caches, so
 * it accepts only jars with these digests. Stored labs keep their jars, so a new release must not replace an old digest.
 */
@SuppressWarnings("ImmutableEnumChecker") // The lists are never changed.
public enum PinnedTools {
    JUNIT_6(
            "6.1.3",
            new Artifact(
                    "org.junit.jupiter",
                    "junit-jupiter-api",
                    "555d6cf20fa1710884dd01b86cc5785397ba73e21ada2d4b784f5f1a14dcafc4"),
            new Artifact(
                    "org.junit.jupiter",
                    "junit-jupiter-engine",
                    "414559e78bbfa3bdb2eab009ac3ab1e22369ac31117c270a0bd666da115c5c6c"),
            new Artifact(
                    "org.junit.jupiter",
                    "junit-jupiter-params",
                    "05c51cedba2c06a9770707391e006cee825876937dea580b94a265ce145d4939"),
            new Artifact(
                    "org.junit.platform",
                    "junit-platform-commons",
                    "a4774ae923c109544034aeae7c762cf017fbcdd1342403ba90e0921984b608c3"),
            new Artifact(
                    "org.junit.platform",
                    "junit-platform-engine",
                    "21ad7ad3a35beda16387979317be1833a72a71d812f9a66ee4b9a7bafb56334c"),
            new Artifact(
                    "org.junit.platform",
                    "junit-platform-launcher",
                    "1dec64b1fc0b7c47a11302aa5b4d37d8160c041b396e27067709ce775601a7b6"),
            new Artifact(
                    "org.junit.vintage",
                    "junit-vintage-engine",
                    "37a1e6ade75c09c5385c2830b7cda21c4b1f24a5f36ed7cd7397bc40f7dc71bc")),
    LOMBOK(
            "1.18.48",
            new Artifact(
                    "org.projectlombok", "lombok", "85477a4655ebb2c074a9099cfb749be454449fee564d4282610df1b85f7c508b"));

    /**
     * One jar in Maven Central.
     *
     * @param sha256 its digest, as 64 hexadecimal digits
     */
    public record Artifact(String group, String name, String sha256) {}

    private final String version;
    private final List<Artifact> artifacts;

    PinnedTools(String version, Artifact... artifacts) {
        this.version = version;
        this.artifacts = List.of(artifacts);
    }

    public String version() {
        return version;
    }

    public List<Artifact> artifacts() {
        return artifacts;
    }

    /**
     * Checks that a jar is the published one of its name.
     *
     * @throws InvalidLab if it is not
     */
    public static void require(Path jar) throws IOException {
        String digest = Sha256.hex(Files.readAllBytes(jar));
        for (PinnedTools tool : values()) {
            for (Artifact one : tool.artifacts) {
                if (jar.endsWith(one.name() + "-" + tool.version + ".jar")
                        && one.sha256().equals(digest)) {
                    return;
                }
            }
        }
        throw new InvalidLab(List.of(
                "%s is damaged, or is not a release that this Assay knows. Get a new copy of the lab, or import it again with --update."
                        .formatted(jar)));
    }

    /** Makes the file that a process loads in place of a checked jar. */
    public interface Conversion {
        /** Writes a new file. */
        void write(Path jar, Path target) throws IOException;
    }

    /**
     * The copy of a jar that all labs share, because a start-up cache is valid for one path only.
     *
     * @param cache the folder of this machine's generated files
     * @throws InvalidLab if there is no copy yet, and the jar is not the published one
     * @throws IOException if the folder cannot be written
     */
    public static Path shared(Path jar, Path cache, Conversion conversion) throws IOException {
        Path folder = cache.toAbsolutePath().resolve(LabTools.FOLDER);
        String stem = jar.getFileName().toString().replaceFirst("\\.jar$", "");
        // A damaged copy is replaced within milliseconds, which nobody needs to be told.
        Optional<Path> present = CacheFiles.find(folder, stem, ".jar", _ -> {});
        if (present.isPresent()) {
            return present.get();
        }
        require(jar);
        Path drafts = Files.createTempDirectory(Files.createDirectories(folder), "draft");
        try {
            // The test process may run as another user. The sandbox's probe covers mounts with fixed permissions.
            var _ = folder.toFile().setExecutable(true, false);
            conversion.write(jar, drafts.resolve(stem));
            return CacheFiles.publish(drafts.resolve(stem), folder, stem, ".jar", _ -> {});
        } finally {
            Folders.delete(drafts);
        }
    }
}
