package dev.assay.grader.authoring.importer.libraries;

import dev.assay.grader.authoring.importer.description.Coordinates;
import dev.assay.grader.authoring.importer.description.Field;
import dev.assay.grader.authoring.importer.description.ProjectDescription;
import dev.assay.grader.authoring.importer.files.FileTree;
import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.input.io.JavaLexer;
import dev.assay.grader.input.junit.CourseJar;
import dev.assay.grader.input.junit.LabTools;
import dev.assay.grader.input.lab.InvalidLab;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds out whether a project uses Lombok, and with which settings. */
public final class LombokProject {
    private static final Pattern USE =
            Pattern.compile("(\\bimport\\s+(static\\s+)?|@)lombok\\.|\\blombok\\.(Lombok|val)\\b");
    private static final Pattern STOP = Pattern.compile("(?i)config\\.stopBubbling\\s*=\\s*true");

    private LombokProject() {}

    /** Whether a source's code names Lombok. */
    public static boolean isUsedIn(String source) {
        return source.contains("lombok")
                && USE.matcher(JavaLexer.replace(source, _ -> " ", _ -> " ")).find();
    }

    /** Whether a dependency is Lombok, which the pinned release replaces. */
    public static boolean isLombok(Coordinates library) {
        return library.library().equals("org.projectlombok:lombok");
    }

    /** Whether a jar is some release of Lombok. */
    public static boolean isLombok(Path jar) {
        try (CourseJar classes = new CourseJar(jar)) {
            return classes.has("lombok/Getter");
        }
    }

    /** Whether the build declares Lombok. A plugin or an IDE can supply it too, which shows only in the sources. */
    public static boolean isNeeded(ProjectDescription description, JUnitSources lab) {
        return description.all(Field.DEPENDENCIES).stream().anyMatch(LombokProject::isLombok)
                || description.all(Field.PROCESSORS).stream()
                        .anyMatch(name -> name.startsWith("org.projectlombok:lombok"))
                || lab.libraries().stream().anyMatch(LombokProject::isLombok)
                || Stream.of(
                                lab.reference(),
                                lab.starter(),
                                lab.publicTests().sources(),
                                lab.hiddenTests().sources())
                        .flatMap(List::stream)
                        .anyMatch(source -> isUsedIn(source.text()));
    }

    /**
     * The text of one lombok.config with the effect that the project's files have on its sources.
     *
     * @throws InvalidLab if one file cannot have that effect
     */
    public static String config(ProjectDescription description) throws IOException {
        List<Path> roots = Stream.of(Field.MAIN_SOURCES, Field.TEST_SOURCES, Field.SHARED)
                .flatMap(field -> description.all(field).stream())
                .filter(Files::isDirectory)
                .toList();
        Map<String, Path> foldersBySettings = new LinkedHashMap<>();
        for (Path root : roots.isEmpty() ? List.of(description.root()) : roots) {
            for (Path file : FileTree.files(root)) {
                if (file.toString().endsWith(".java")
                        && isUsedIn(Files.readString(file, StandardCharsets.ISO_8859_1))) {
                    foldersBySettings.putIfAbsent(settingsFor(file.getParent()), file.getParent());
                }
            }
        }
        if (foldersBySettings.size() > 1) {
            throw new InvalidLab(List.of(
                    "A lab has one lombok.config, but these folders have different settings: %s\nMerge the settings into one file at the top of the project."
                            .formatted(Notes.list(foldersBySettings.values().stream()
                                    .map(Path::toString)
                                    .toList()))));
        }
        String settings = foldersBySettings.isEmpty()
                ? settingsFor(roots.isEmpty() ? description.root() : roots.getFirst())
                : foldersBySettings.keySet().iterator().next();
        return "# The course's settings. Grading ignores any change to this file.\nconfig.stopBubbling = true\n"
                + settings;
    }

    /** Lombok reads the files from a source's folder upwards, and the nearest wins, as a later line does. */
    private static String settingsFor(Path start) throws IOException {
        List<String> settings = new ArrayList<>();
        for (Path folder = start; folder != null; folder = folder.getParent()) {
            Path file = folder.resolve(LabTools.LOMBOK_CONFIG);
            List<String> lines = new ArrayList<>();
            if (Files.isRegularFile(file)) {
                JUnitSources.text(file, file.toString())
                        .lines()
                        .map(String::strip)
                        .forEach(lines::add);
            }
            if (lines.stream().anyMatch(line -> line.matches("import\\s.*"))) {
                throw new InvalidLab(
                        List.of(file + " imports another file. Copy that file's settings into it instead."));
            }
            lines.removeIf(line -> line.isEmpty() || line.startsWith("#"));
            boolean isLast = lines.removeIf(STOP.asMatchPredicate());
            settings.addAll(0, lines);
            if (isLast) {
                break;
            }
        }
        return settings.stream().map(line -> line + "\n").collect(Collectors.joining());
    }
}
