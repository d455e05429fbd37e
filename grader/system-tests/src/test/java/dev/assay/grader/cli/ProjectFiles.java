package dev.assay.grader.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Lists a checkout's own files, without build output, hidden folders and student projects that were created in it. */
final class ProjectFiles {
    private static final Set<String> GENERATED = Set.of("target", "assay-out", "node_modules");

    private ProjectFiles() {}

    /** All such files in a folder and below it, sorted by path. */
    static List<Path> in(Path folder) throws IOException {
        List<Path> files = new ArrayList<>();
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.sorted().toList()) {
                String name = entry.getFileName().toString();
                if (!Files.isDirectory(entry)) {
                    files.add(entry);
                } else if (!name.startsWith(".")
                        && !GENERATED.contains(name)
                        && !Files.exists(entry.resolve(".assay"))) {
                    files.addAll(in(entry));
                }
            }
        }
        return files;
    }
}
