package dev.assay.grader.input.intake;

import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.grader.input.io.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Identifies one version of a file in {@code src/main/resources} by its path and contents, whatever its line endings
 * are. A student who still has a version that the course published earlier has not edited it. The digests are stored.
 */
public final class ResourceVersions {
    /** The file beside {@code lab.json} with the versions that imports have replaced, a line each. */
    private static final String REPLACED = "earlier-resources.txt";

    private static final String WORKING_FILES = ExaminationOrder.WORKING_FILE + "src/main/resources/";

    private ResourceVersions() {}

    /** The sorted versions of a lab's public resources and working files, which are given by their paths in its jar. */
    public static Set<String> of(Map<String, byte[]> resources) {
        return resources.entrySet().stream()
                .map(file -> of(file.getKey().replace(WORKING_FILES, ""), file.getValue()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The sorted versions that imports have replaced, for a lab's folder in its pack. */
    public static Set<String> replacedIn(Path labFolder) throws IOException {
        Path file = labFolder.resolve(REPLACED);
        return new TreeSet<>(Files.exists(file) ? Files.readAllLines(file) : List.of());
    }

    /** Records the versions that a lab has before an import, and lacks afterwards. */
    public static void recordReplaced(Path labFolder, Map<String, byte[]> before, Map<String, byte[]> after)
            throws IOException {
        Set<String> replaced = of(before);
        replaced.removeAll(of(after));
        if (!replaced.isEmpty()) {
            replaced.addAll(replacedIn(labFolder));
            Files.write(labFolder.resolve(REPLACED), replaced);
        }
    }

    static String of(String path, byte[] bytes) {
        String lines = new String(bytes, StandardCharsets.ISO_8859_1).lines().collect(Collectors.joining("\n"));
        return Sha256.hex((path + "\0" + lines).getBytes(StandardCharsets.UTF_8));
    }
}
