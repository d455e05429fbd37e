package dev.assay.grader.importer.files;

import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.pack.JUnitSources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The decisions that {@code --update} keeps.
 *
 * @param isHidden by test class or by the path of a resource
 * @param supplied paths of the course's own sources
 */
public record EarlierImport(Map<String, Boolean> isHidden, List<String> supplied) {
    public static final EarlierImport NONE = new EarlierImport(Map.of(), List.of());

    public static EarlierImport in(Path pack, LabManifest manifest) throws IOException {
        if (manifest.tests().isEmpty()) {
            return NONE;
        }
        JUnitSources sources = JUnitSources.read(pack, manifest.id());
        Map<String, Boolean> isHidden = new HashMap<>();
        sources.publicTests().resources().keySet().forEach(path -> isHidden.put(path, false));
        sources.hiddenTests().resources().keySet().forEach(path -> isHidden.put(path, true));
        manifest.tests()
                .forEach(test ->
                        isHidden.merge(test.type().replaceFirst("[$/].*", ""), test.isHidden(), Boolean::logicalOr));
        return new EarlierImport(isHidden, manifest.setup().supplied());
    }

    /** Whether a file's tests were hidden; empty if they are new. */
    public Optional<Boolean> hid(JavaFile file) {
        return file.types().stream()
                .filter(isHidden::containsKey)
                .map(isHidden::get)
                .reduce(Boolean::logicalOr);
    }
}
