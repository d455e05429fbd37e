package dev.assay.grader.course.workflow;

import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Place;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.update.CoursePaths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a course's key, database, feedback, repairs and submissions out of git. Each pattern is anchored, so it never
 * matches a file of the same name elsewhere, such as the key in a platform's package.
 */
public final class GitIgnore {
    private static final String FILE = ".gitignore";

    private final Path folder;

    /** The patterns for each {@code .gitignore}. */
    private final Map<Path, Set<String>> patterns = new LinkedHashMap<>();

    private GitIgnore(Path folder) {
        this.folder = folder;
    }

    /**
     * Appends the patterns that are missing. One that staff have negated with {@code !} is not missing.
     *
     * @param place see {@link ClassStore#open}
     * @param otherKey a key that the environment names
     * @param say is told what was added, or that a file is not writable
     */
    public static void update(CourseFile course, String place, Optional<Path> otherKey, Consumer<String> say)
            throws IOException {
        GitIgnore ignore = new GitIgnore(absolute(course.file()).getParent());
        Stream.of(course.courseKey(), otherKey).flatMap(Optional::stream).forEach(key -> ignore.add(key, ""));
        ClassStore.fileOf(place).ifPresent(database -> ignore.add(database, "*"));
        ignore.add(ignore.folder.resolve(CourseDatabase.FILE), "*");
        ignore.add(ignore.folder.resolve("feedback"), "/");
        ignore.add(ignore.folder.resolve("repairs"), "/");
        CoursePaths paths = new CoursePaths(course);
        paths.submissions().forEach((roster, uploads) -> {
            List<Path> others = new ArrayList<>(List.of(roster, course.file()));
            others.addAll(paths.settings());
            others.addAll(course.packs());
            others.replaceAll(GitIgnore::absolute);
            uploads.stream()
                    .filter(one -> !isLabSource(one))
                    .map(one -> outermost(one, others))
                    .distinct()
                    .forEach(one -> ignore.add(one, ""));
        });
        ignore.write(say);
    }

    /** Like {@link #update}, for one further file with secrets. */
    public static void addFile(CourseFile course, Path file, Consumer<String> say) throws IOException {
        GitIgnore ignore = new GitIgnore(absolute(course.file()).getParent());
        ignore.add(file, "");
        ignore.write(say);
    }

    private void write(Consumer<String> say) throws IOException {
        for (Map.Entry<Path, Set<String>> entry : patterns.entrySet()) {
            append(entry.getKey(), entry.getValue(), say);
        }
    }

    /** Staff try out a course by submitting a lab's own solution or skeleton, which must stay in git. */
    private static boolean isLabSource(Path upload) {
        return Stream.iterate(absolute(upload), Objects::nonNull, Path::getParent)
                .filter(path -> path.endsWith("solutions") || path.endsWith("skeletons"))
                .anyMatch(path -> Files.isDirectory(path.resolveSibling("labs")));
    }

    /**
     * The largest folder with an upload and none of the course's other files, because a pattern for each upload would
     * list the students.
     */
    private static Path outermost(Path upload, List<Path> others) {
        Path path = absolute(upload);
        while (path.getParent() != null && !containsAny(path.getParent(), others)) {
            path = path.getParent();
        }
        return path;
    }

    private static boolean containsAny(Path folder, List<Path> files) {
        return files.stream().anyMatch(file -> file.startsWith(folder));
    }

    /** A path outside the course folder can only be named from the top of a repository that has both. */
    private void add(Path file, String suffix) {
        Path path = absolute(file);
        Stream.iterate(folder, Objects::nonNull, Path::getParent)
                .filter(base -> base.equals(folder) || Files.exists(base.resolve(".git")))
                .filter(base -> path.startsWith(base) && !folder.startsWith(path))
                .findFirst()
                .ifPresent(base -> patterns.computeIfAbsent(base.resolve(FILE), _ -> new LinkedHashSet<>())
                        .add("/" + escaped(Place.name(base, path)) + suffix));
    }

    /** Git has no way to write a line break, so a wildcard stands for it. */
    private static String escaped(String name) {
        return name.replaceAll("[\\\\*?\\[]| \\z", "\\\\$0").replaceAll("[\\r\\n]", "?");
    }

    private static void append(Path file, Set<String> wanted, Consumer<String> say) throws IOException {
        String text = Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
        Set<String> lines =
                text.lines().map(line -> line.replaceFirst("^!", "")).collect(Collectors.toSet());
        List<String> missing =
                wanted.stream().filter(one -> !lines.contains(one)).toList();
        if (missing.isEmpty()) {
            return;
        }
        if (!Files.isWritable(Files.exists(file) ? file : file.getParent())) {
            say.accept("%s cannot be written; add these lines to it: %s".formatted(file, String.join(", ", missing)));
            return;
        }
        String added = (text.isEmpty() || text.endsWith("\n") ? "" : "\n") + String.join("\n", missing) + "\n";
        Files.writeString(file, added, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        say.accept("added to %s: %s".formatted(Place.name(Path.of(""), file), String.join(", ", missing)));
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }
}
