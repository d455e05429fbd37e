package dev.assay.grader.authoring.importer.files;

import dev.assay.grader.authoring.importer.description.Field;
import dev.assay.grader.authoring.importer.description.Jar;
import dev.assay.grader.authoring.importer.description.ProjectDescription;
import dev.assay.grader.authoring.importer.description.ResourceRule;
import dev.assay.grader.authoring.importer.description.Setting;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.core.pack.PackFiles;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.TextFile;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.UnsupportedCharsetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files in the folders that the description of a project names. */
public final class ProjectFiles {
    private static final Pattern TEST_FOLDER = Pattern.compile("(?i)((src/)?tests?|src/[^/]*test[^/]*/java)/.*");

    private static final Pattern NO_RESOURCE = Pattern.compile("resources/.*|.*\\.(java|jar|iml|ctxt)");

    /** Classes of an earlier build, and editors' backups of sources, which could be those of the solution or hidden tests. */
    private static final Pattern STALE = Pattern.compile(".*\\.(java\\W[^/]*|class)");

    /** Eight times what a lab can hold. */
    private static final long MAX_FILE_BYTES = 64 << 20;

    /** How the paths of the resources start that register classes with JUnit. */
    public static final String JUNIT_SERVICES = "META-INF/services/org.junit.";

    /** The usual places of resources. */
    public static final List<String> RESOURCE_FOLDERS =
            List.of("resources", "src/main/resources", "test/resources", "tests/resources", "src/test/resources");

    /** The folder as the instructor has named it. */
    private final Path named;

    private final Path root;
    private final ProjectDescription description;
    private final List<Path> mainFolders;
    private final List<Path> testFolders;
    private final NavigableMap<String, Path> contents = new TreeMap<>();
    private final List<String> casePaths = new ArrayList<>();

    /** The files in the resource folders outside the project, such as those of its modules. */
    private final Map<Path, List<Path>> outerResources = new HashMap<>();

    /** Lists the project's folder. */
    public ProjectFiles(ProjectDescription description) throws IOException {
        this.description = description;
        named = description.named().toRealPath();
        root = description.root();
        mainFolders = description.all(Field.MAIN_SOURCES);
        testFolders = description.all(Field.TEST_SOURCES);
        list(root);
        for (Path folder : description.all(Field.RESOURCES)) {
            if (!folder.startsWith(root) && !root.startsWith(folder)) {
                outerResources.put(
                        folder,
                        FileTree.files(folder).stream()
                                .filter(file ->
                                        isUsable(file) && !file.toString().endsWith(".java"))
                                .toList());
            }
        }
        // A build would have created these, and tests write into them.
        Map.of("pom.xml", "target/", "build.gradle", "build/", "build.gradle.kts", "build/")
                .forEach((file, output) -> {
                    if (contents.containsKey(file)) {
                        contents.put(output, root.resolve(output));
                    }
                });
    }

    private void list(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.filter(one -> !PackFiles.isClutter(one) && Files.isReadable(one))
                    .toList()) {
                String path = FileTree.relative(root, entry);
                boolean isLoop = Files.isSymbolicLink(entry)
                        && (root.startsWith(entry.toRealPath())
                                || folder.toRealPath().startsWith(entry.toRealPath()));
                if (Files.isDirectory(entry) && !isLoop && !FileTree.isPack(entry) && !entry.endsWith("node_modules")) {
                    contents.put(path + "/", entry);
                    list(entry);
                } else if (Files.isRegularFile(entry) && isUsable(entry)) {
                    contents.put(path, entry);
                }
            }
        }
    }

    private static boolean isUsable(Path file) {
        String name = file.getFileName().toString();
        return !STALE.matcher(name).matches()
                && !name.endsWith(FileTree.DESCRIPTION_SUFFIX)
                && file.toFile().length() <= MAX_FILE_BYTES;
    }

    /** The jars in the order of the class path. A jar that is named by itself cannot be excluded. */
    public List<Path> jars() throws IOException {
        List<Path> places = description.all(Field.JARS).stream().map(Jar::path).toList();
        return FileTree.jars(places).stream()
                .filter(jar -> places.contains(jar)
                        || !description.all(Field.EXCLUDED_JARS).contains(jar))
                .toList();
    }

    /** Forgets the files of the cases, so that none becomes a resource of the project's own tests. */
    public void leaveOut(Set<Path> realPaths, List<String> globTargets) throws IOException {
        for (Map.Entry<String, Path> entry : Map.copyOf(contents).entrySet()) {
            if (!entry.getKey().endsWith("/")
                    && realPaths.contains(entry.getValue().toRealPath())) {
                contents.remove(entry.getKey());
            }
        }
        outerResources.replaceAll((_, files) ->
                files.stream().filter(file -> !realPaths.contains(file)).toList());
        casePaths.addAll(globTargets);
    }

    /** The names and files of the cases, which globs may select. */
    public List<String> casePaths() {
        return List.copyOf(casePaths);
    }

    /** The project's files and folders, by their paths from its root. Those of folders end with a slash. */
    public NavigableMap<String, Path> contents() {
        return Collections.unmodifiableNavigableMap(contents);
    }

    /** Whether a path from the root is that of a source in a folder for tests. */
    public boolean isTestSource(String path) {
        return isSource(path) && isInTestFolder(root.resolve(path));
    }

    /** One source folder may be inside another. The inner one counts. */
    private boolean isInTestFolder(Path file) {
        return depth(testFolders, file) > depth(mainFolders, file)
                || TEST_FOLDER.matcher(FileTree.relative(root, file)).matches();
    }

    private static int depth(List<Path> folders, Path file) {
        return folders.stream()
                .filter(file::startsWith)
                .mapToInt(Path::getNameCount)
                .max()
                .orElse(0);
    }

    public String pathOf(Path file) {
        return FileTree.relative(root, file);
    }

    /** Whether a path from the root is that of one of the {@link #sources}. */
    public boolean isSource(String path) {
        return path.endsWith(".java")
                && (path.matches("src/[^/]+/java/.*") || depth(sourceFolders(), root.resolve(path)) > 0);
    }

    /** Without known folders for both the main code and the tests, sources may be anywhere. */
    private List<Path> sourceFolders() {
        boolean isKnown = !mainFolders.isEmpty() && (!testFolders.isEmpty() || FileTree.isStandard(root));
        return Stream.of(isKnown ? List.<Path>of() : List.of(root), mainFolders, testFolders)
                .flatMap(List::stream)
                .toList();
    }

    public Path root() {
        return root;
    }

    /** All sources of the project, except those in the given folders. */
    public List<JavaFile> sources(List<Path> excluded) throws IOException {
        List<Path> files = FileTree.files(sourceFolders());
        files.removeIf(file -> excluded.stream().anyMatch(file::startsWith));
        return read(files);
    }

    /** The sources in further source sets, such as {@code src/integration-test/java}. */
    public List<JavaFile> otherSourceSets() throws IOException {
        List<Path> files = FileTree.files(description.all(Field.OTHER_SOURCES));
        FileTree.files(root.resolve("src")).stream()
                .filter(file -> FileTree.relative(root, file).matches("(?i)src/[^/]*test[^/]*/(?!resources/).*"))
                .forEach(files::add);
        return read(files.stream()
                .filter(file -> depth(sourceFolders(), file) == 0)
                .distinct()
                .toList());
    }

    /** The sources of a solution or of starter code, which may be a whole project. Its tests are left out. */
    public List<JavaFile> programIn(Path folder) throws IOException {
        Path sources = Files.isDirectory(folder.resolve(FileTree.MAIN)) ? folder.resolve(FileTree.MAIN) : folder;
        List<Path> files = FileTree.files(sources).stream()
                .filter(file -> Files.isDirectory(folder.resolve(FileTree.MAIN))
                        || !TEST_FOLDER.matcher(FileTree.relative(folder, file)).matches())
                .toList();
        return read(files).stream()
                .filter(file -> !(file.isTestCode() && file.isNamedLikeTest()))
                .toList();
    }

    /** All sources below a folder, including tests. */
    public List<JavaFile> sourcesIn(Path folder) throws IOException {
        return read(FileTree.files(folder));
    }

    /** Whether a source of the project is in a folder for tests. */
    public boolean isInTestFolder(JavaFile file) {
        Path path = named.resolve(file.source().place());
        return isInTestFolder(path)
                || (depth(sourceFolders(), path) == 0 && depth(description.all(Field.OTHER_SOURCES), path) > 0);
    }

    /**
     * The resources that the tests have on their class path.
     *
     * @param isRead whether a test may read the resource with this path; other files beside the solution are left out
     */
    public SortedMap<String, Path> resources(Predicate<String> isRead) {
        SortedMap<String, Path> resources = withRegistrations(isRead);
        // A lab lacks the registered classes, so these files would break `mvn test` in a student's project.
        resources.keySet().removeIf(path -> path.startsWith(JUNIT_SERVICES));
        return resources;
    }

    /** The same, with the files that register extensions and listeners with JUnit. */
    public SortedMap<String, Path> withRegistrations(Predicate<String> isRead) {
        SortedMap<String, Path> resources = new TreeMap<>();
        // A part of the build that was not understood may put one of the usual folders on the class path.
        RESOURCE_FOLDERS.forEach(folder -> resources.putAll(resourcesIn(root.resolve(folder))));
        resources.keySet().removeIf(isRead.negate());
        for (Path folder : description.all(Field.RESOURCES)) {
            // Any other folder outside the project may have files that belong to other assignments.
            boolean isOwn = folder.startsWith(root) || folder.endsWith("src/main/resources");
            // A source folder may be a resource folder too.
            boolean hasOnlyResources = RESOURCE_FOLDERS.contains(FileTree.relative(root, folder));
            resourcesIn(folder).forEach((path, file) -> {
                if ((isOwn || isRead.test(path)) && (hasOnlyResources || !path.endsWith(".java"))) {
                    resources.put(path, file);
                }
            });
        }
        if (!FileTree.isStandard(root)) {
            // An IDE copies the other files in a source folder to the class path.
            for (String folder : List.of(contents.containsKey("src/") ? "src/" : "", "test/", "tests/")) {
                below(folder).forEach((path, file) -> {
                    if (!NO_RESOURCE.matcher(path).matches() && (folder.startsWith("test") || isRead.test(path))) {
                        resources.put(path, file);
                    }
                });
            }
        }
        return resources;
    }

    private Map<String, Path> resourcesIn(Path folder) {
        List<ResourceRule> rules = description.all(Field.RESOURCE_RULES).stream()
                .filter(rule -> rule.folder().equals(folder))
                .toList();
        Map<String, Path> resources = new HashMap<>();
        for (ResourceRule rule : rules.isEmpty() ? List.of(ResourceRule.copying(folder)) : rules) {
            // The project's own folder contributes only files that a rule selects.
            String prefix = folder.equals(root) && !rule.includes().isEmpty() ? "" : pathOf(folder) + "/";
            for (Path file : outerResources.getOrDefault(
                    folder, List.copyOf(below(prefix).values()))) {
                rule.nameOf(file).ifPresent(name -> resources.put(name, file));
            }
        }
        return resources;
    }

    private Map<String, Path> below(String folder) {
        return contents.keySet().stream()
                .filter(path -> path.startsWith(folder) && !path.endsWith("/"))
                .collect(Collectors.toMap(path -> path.substring(folder.length()), contents::get));
    }

    /** The sources of other modules. */
    public List<JavaFile> shared() throws IOException {
        List<Path> folders = description.all(Field.SHARED);
        return read(FileTree.files(folders).stream()
                .filter(file -> !file.startsWith(root)
                        || (depth(folders, file) > root.getNameCount() && !isSource(pathOf(file))))
                .toList());
    }

    /** The path and text of the project's description of the assignment, if it has one. */
    public Optional<Instructions> instructions() throws IOException {
        if (description.one(Field.STATEMENT).isPresent()) {
            return Optional.of(statement(description.one(Field.STATEMENT).get()));
        }
        List<String> paths = Stream.of("introduction.md", "instructions.md", "instructions.append.md")
                .map(name -> ".docs/" + name)
                .filter(path -> Files.isRegularFile(root.resolve(path)))
                .toList();
        Optional<Path> readme = readmeIn(root);
        if (readme.isEmpty() && !root.equals(named) && root.startsWith(named)) {
            readme = readmeAbove();
        }
        if (paths.isEmpty() && readme.isPresent()) {
            String origin = FileTree.relative(root, readme.get());
            return Optional.of(new Instructions(
                    origin,
                    JUnitSources.text(readme.get(), origin).strip(),
                    readme.get().getParent()));
        }
        List<String> texts = new ArrayList<>();
        for (String path : paths) {
            texts.add(JUnitSources.text(root.resolve(path), path).strip());
        }
        return paths.isEmpty()
                ? Optional.empty()
                : Optional.of(new Instructions(String.join(", ", paths), String.join("\n\n", texts), root));
    }

    /** The README beside the project's folder, which may be meant for staff. */
    public Optional<Path> readmeAbove() throws IOException {
        return root.getParent() != null && Files.isReadable(root.getParent())
                ? readmeIn(root.getParent())
                : Optional.empty();
    }

    private static Optional<Path> readmeIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file ->
                            file.getFileName().toString().equalsIgnoreCase("README.md") && Files.isRegularFile(file))
                    .min(Path::compareTo);
        }
    }

    private Instructions statement(Path file) throws IOException {
        String text = Setting.fill(JUnitSources.text(file, pathOf(file)), description.all(Field.CONSTANTS));
        String markdown = file.toString().endsWith(".tex") ? Statements.ofLatex(text) : Statements.ofMarkdown(text);
        return new Instructions(pathOf(file), markdown.strip(), file.getParent());
    }

    /** Markdown that describes the assignment, the files that it comes from, and the folder of its pictures. */
    public record Instructions(String origin, String text, Path folder) {}

    private List<JavaFile> read(List<Path> files) throws IOException {
        List<JavaFile> sources = new ArrayList<>();
        for (Path file : files) {
            String name = file.getFileName().toString();
            if (name.endsWith(".java") && !name.endsWith("-info.java")) {
                String place = file.startsWith(named)
                        ? FileTree.relative(named, file)
                        : file.toString().replace('\\', '/');
                sources.add(new JavaFile(place, LombokImports.withoutUnused(sourceText(file, place))));
            }
        }
        return sources;
    }

    /** A byte order mark decides the encoding, and otherwise the project's declaration does. */
    private String sourceText(Path file, String place) throws IOException {
        byte[] bytes = TextFile.bytes(file);
        Optional<String> ofTests = isInTestFolder(file) ? description.one(Field.TEST_ENCODING) : Optional.empty();
        String declared = ofTests.or(() -> description.one(Field.ENCODING)).orElse("UTF-8");
        try {
            return TextFile.decode(bytes, Charset.forName(declared))
                    .checked(place)
                    .text()
                    .replaceAll("\r\n?", "\n");
        } catch (TextFile.Refused e) {
            throw new InvalidLab(List.of(
                    e.getMessage(),
                    "If the project has another encoding, set \"encoding\" in the project description."));
        } catch (IllegalCharsetNameException | UnsupportedCharsetException e) {
            throw new InvalidLab(List.of(
                    "%s cannot be read as %s, which is unknown. Correct \"encoding\" in the project description."
                            .formatted(place, declared)));
        }
    }
}
