package dev.assay.grader.publish.site;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides which of the files in {@code handouts/} are published with a handout that links to them.
 *
 * @param projects the folders with {@code labs/} and {@code handouts/}
 */
public record Attachments(List<Path> projects, Labs labs) {
    /**
     * The ids of the labs that students are given.
     *
     * @param released those whose files they may have now
     * @param planned all those of their course, which may be in other projects than the files that are named after them
     */
    public record Labs(Set<String> released, Set<String> planned) {}

    /** The files that a handout links to, by their paths from the project. */
    public SortedMap<String, Path> of(String handout, String markdown) {
        SortedMap<String, Path> files = new TreeMap<>();
        for (String link : MarkdownDocument.of(handout, markdown).links()) {
            SiteMap.target(handout, link).ifPresent(path -> find(path).ifPresent(file -> files.put(path, file)));
        }
        return files;
    }

    /** The file with this normalized path, if it may be published. */
    Optional<Path> find(String path) {
        // A symbolic link could lead to a solution.
        return projects.stream()
                .filter(project -> path.startsWith("handouts/") && Files.exists(project.resolve(path)))
                .findFirst()
                .filter(project -> !isWithheld(project, path.toLowerCase(Locale.ROOT)))
                .map(project -> project.resolve(path))
                .filter(file -> Files.isRegularFile(file)
                        && !path.contains("/.")
                        && Stream.iterate(file, Path::getParent)
                                .limit(Path.of(path).getNameCount() - 1)
                                .noneMatch(Files::isSymbolicLink));
    }

    private boolean isWithheld(Path project, String path) {
        return Stream.of(path.split("/"))
                .skip(1)
                .flatMap(name -> owner(project, name).stream())
                .anyMatch(lab -> !labs.released().contains(lab) || path.equals("handouts/%s.md".formatted(lab)));
    }

    /** The longest id of a lab that is this name, or is followed in it by a dot, a hyphen or an underscore. */
    private Optional<String> owner(Path project, String name) {
        return Stream.iterate(name, id -> !id.isEmpty(), id -> id.replaceFirst("[._-]?[^._-]*$", ""))
                .filter(id -> labs.planned().contains(id)
                        || Files.isDirectory(project.resolve("labs").resolve(id)))
                .findFirst();
    }
}
