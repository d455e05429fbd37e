package dev.assay.grader.publish.site;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides which of the files in {@code handouts/} are published with a handout that links to them.
 *
 * @param projects the folders with {@code labs/} and {@code handouts/}
 * @param released the ids of the labs whose files students may have
 */
public record Attachments(List<Path> projects, Set<String> released) {
    /** A lab's own files are named after it, or are in a folder that is. */
    private static final Pattern OWNER = Pattern.compile("handouts/(?:figures/|examples/)?([^/.]+).*");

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
        SourceTree tree = new SourceTree(projects);
        Matcher owner = OWNER.matcher(path);
        if (!owner.matches()) {
            return Optional.empty();
        }
        String lab = owner.group(1).toLowerCase(Locale.ROOT);
        boolean isWithheld = !released.contains(lab) || path.equalsIgnoreCase("handouts/%s.md".formatted(lab));
        if (isWithheld && tree.find("labs/" + lab).isPresent()) {
            return Optional.empty();
        }
        // A symbolic link could lead to a solution.
        return tree.find(path)
                .filter(file -> Files.isRegularFile(file)
                        && !path.contains("/.")
                        && Stream.iterate(file, Path::getParent)
                                .limit(Path.of(path).getNameCount() - 1)
                                .noneMatch(Files::isSymbolicLink));
    }
}
