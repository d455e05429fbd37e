package dev.assay.grader.importer;

import dev.assay.grader.lab.InvalidLab;
import dev.assay.grader.pack.JUnitSources;
import dev.assay.grader.pack.PackFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the files of a Maven, Gradle or plain project by their folders and its build files, without running its build. */
final class ProjectFiles {
    private static final String MAIN = "src/main/java";
    private static final String TEST = "src/test/java";
    private static final Set<String> BUILD_OUTPUT = Set.of("target", "build", "out", "bin", "node_modules");
    private static final Pattern TEST_FOLDER = Pattern.compile("(?i)((src/)?tests?|src/[^/]*test[^/]*/java)/.*");

    private static final Pattern NO_RESOURCE = Pattern.compile("resources/.*|.*\\.(java|jar|iml|ctxt)");

    /** Classes of an earlier build, and editors' backups of sources, which could be those of the solution or hidden tests. */
    private static final Pattern STALE = Pattern.compile(".*\\.(java\\W[^/]*|class)");

    /** Eight times what a lab can hold. */
    private static final long MAX_FILE_BYTES = 64 << 20;

    private static final int MAX_SHOWN = 3;

    /** The folder as the instructor has named it. */
    private final Path named;

    private final Path root;
    private final BuildFiles build;
    private final List<Path> mainFolders;
    private final List<Path> testFolders;
    private final NavigableMap<String, Path> contents = new TreeMap<>();
    private final List<String> casePaths = new ArrayList<>();

    /**
     * Looks at a folder. If it is not a project itself but contains exactly one, that one is meant.
     *
     * @throws InvalidLab if it contains several projects
     */
    ProjectFiles(Path folder) throws IOException {
        named = folder.toRealPath();
        List<Path> projects = Files.isDirectory(named.resolve(TEST)) ? List.of(named) : projectsWithTests(named);
        if (projects.size() > 1) {
            throw new InvalidLab(List.of(
                    "%s contains %d projects, such as %s; import one at a time, for example with --from %s"
                            .formatted(
                                    folder,
                                    projects.size(),
                                    String.join(
                                            ", ",
                                            projects.stream()
                                                    .limit(MAX_SHOWN)
                                                    .map(project -> relative(named, project))
                                                    .toList()),
                                    folder.resolve(relative(named, projects.getFirst())))));
        }
        root = projects.isEmpty() ? named : projects.getFirst();
        build = new BuildFiles(root);
        testFolders = build.existing("test/java").isEmpty()
                ? Stream.of("src/test", "test", "tests")
                        .map(root::resolve)
                        .filter(Files::isDirectory)
                        .toList()
                : build.existing("test/java");
        List<Path> own = build.existing("main/java");
        // The tests may have a module of their own.
        mainFolders = own.isEmpty()
                ? build.moduleSources.stream().filter(Files::isDirectory).toList()
                : own;
        list(root);
        // A build would have created these, and tests write into them.
        Map.of("pom.xml", "target/", "build.gradle", "build/", "build.gradle.kts", "build/")
                .forEach((file, output) -> {
                    if (contents.containsKey(file)) {
                        contents.put(output, root.resolve(output));
                    }
                });
    }

    /** A test belongs to the nearest folder that has a build file or the standard layout, or that the build includes. */
    private static List<Path> projectsWithTests(Path top) throws IOException {
        Set<Path> known =
                new HashSet<>(Files.exists(top.resolve("pom.xml")) ? Set.of() : new BuildFiles(top).subprojects);
        List<Path> files = files(top);
        files.stream()
                .filter(file -> file.getFileName().toString().matches("pom\\.xml|build\\.gradle(\\.kts)?|.*\\.iml"))
                .forEach(file -> known.add(file.getParent()));
        Set<Path> projects = new TreeSet<>();
        for (Path file : files) {
            if (file.toString().endsWith(".java")
                    && (relative(top, file).contains("/" + TEST + "/")
                            || new JavaFile("", Files.readString(file, StandardCharsets.ISO_8859_1)).isTestCode())) {
                projects.add(Stream.iterate(file.getParent(), at -> !at.equals(top), Path::getParent)
                        .filter(at -> known.contains(at) || file.startsWith(at.resolve(TEST)))
                        .findFirst()
                        .orElse(top));
            }
        }
        if (projects.contains(top)) {
            projects.removeIf(project -> isStandard(top) || !Files.isDirectory(project.resolve(TEST)));
        }
        return List.copyOf(projects);
    }

    BuildFiles build() {
        return build;
    }

    private void list(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.filter(one -> !PackFiles.isClutter(one) && Files.isReadable(one))
                    .toList()) {
                String path = relative(root, entry);
                boolean isLoop = Files.isSymbolicLink(entry)
                        && (root.startsWith(entry.toRealPath())
                                || folder.toRealPath().startsWith(entry.toRealPath()));
                if (Files.isDirectory(entry) && !isLoop && !isPack(entry) && !entry.endsWith("node_modules")) {
                    contents.put(path + "/", entry);
                    list(entry);
                } else if (Files.isRegularFile(entry)
                        && !STALE.matcher(path).matches()
                        && Files.size(entry) <= MAX_FILE_BYTES) {
                    contents.put(path, entry);
                }
            }
        }
    }

    static boolean isPack(Path folder) {
        return Files.isDirectory(folder.resolve("labs")) && Files.isDirectory(folder.resolve("solutions"));
    }

    /** Forgets the files of the cases, so that none becomes a resource of the project's own tests. */
    void leaveOut(CaseFiles cases) throws IOException {
        for (Map.Entry<String, Path> entry : Map.copyOf(contents).entrySet()) {
            if (!entry.getKey().endsWith("/") && cases.owns(entry.getValue())) {
                contents.remove(entry.getKey());
            }
        }
        cases.cases().forEach(one -> casePaths.addAll(cases.globTargets(one)));
    }

    /** The names and files of the cases, which globs may select. */
    List<String> casePaths() {
        return List.copyOf(casePaths);
    }

    /** The project's files and folders, by their paths from its root. Those of folders end with a slash. */
    NavigableMap<String, Path> contents() {
        return Collections.unmodifiableNavigableMap(contents);
    }

    /** Whether a path from the root is that of a source in a folder for tests. */
    boolean isTestSource(String path) {
        return isSource(path) && isInTestFolder(root.resolve(path));
    }

    /** One source folder may be inside another. The inner one counts. */
    private boolean isInTestFolder(Path file) {
        return depth(testFolders, file) > depth(mainFolders, file)
                || TEST_FOLDER.matcher(relative(root, file)).matches();
    }

    private static int depth(List<Path> folders, Path file) {
        return folders.stream()
                .filter(file::startsWith)
                .mapToInt(Path::getNameCount)
                .max()
                .orElse(0);
    }

    String pathOf(Path file) {
        return relative(root, file);
    }

    /** Whether a path from the root is that of one of the {@link #sources}. */
    boolean isSource(String path) {
        return path.endsWith(".java")
                && (path.matches("src/[^/]+/java/.*") || depth(sourceFolders(), root.resolve(path)) > 0);
    }

    /** Without known folders for both the main code and the tests, sources may be anywhere. */
    private List<Path> sourceFolders() {
        boolean isKnown = !mainFolders.isEmpty() && (!testFolders.isEmpty() || isStandard(root));
        return Stream.of(isKnown ? List.<Path>of() : List.of(root), mainFolders, testFolders)
                .flatMap(List::stream)
                .toList();
    }

    Path root() {
        return root;
    }

    private static boolean isStandard(Path folder) {
        return Files.isDirectory(folder.resolve(MAIN)) || Files.isDirectory(folder.resolve(TEST));
    }

    /** All sources of the project, except those in the given folders. */
    List<JavaFile> sources(List<Path> excluded) throws IOException {
        List<Path> files = files(sourceFolders());
        files.removeIf(file -> excluded.stream().anyMatch(file::startsWith));
        return read(files);
    }

    /** The sources in further source sets, such as {@code src/integration-test/java}. */
    List<JavaFile> otherSourceSets() throws IOException {
        List<Path> files = files(build.folders.keySet().stream()
                .filter(kind -> kind.endsWith("/java"))
                .flatMap(kind -> build.existing(kind).stream())
                .toList());
        files(root.resolve("src")).stream()
                .filter(file -> relative(root, file).matches("(?i)src/[^/]*test[^/]*/(?!resources/).*"))
                .forEach(files::add);
        return read(files.stream()
                .filter(file -> depth(sourceFolders(), file) == 0)
                .distinct()
                .toList());
    }

    /** The sources of a solution or of starter code, which may be a whole project. Its tests are left out. */
    List<JavaFile> programIn(Path folder) throws IOException {
        Path sources = Files.isDirectory(folder.resolve(MAIN)) ? folder.resolve(MAIN) : folder;
        List<Path> files = files(sources).stream()
                .filter(file -> Files.isDirectory(folder.resolve(MAIN))
                        || !TEST_FOLDER.matcher(relative(folder, file)).matches())
                .toList();
        return read(files).stream()
                .filter(file -> !(file.isTestCode() && file.isNamedLikeTest()))
                .toList();
    }

    /** Whether a source of the project is in a folder for tests. */
    boolean isInTestFolder(JavaFile file) {
        Path path = named.resolve(file.source().place());
        return isInTestFolder(path)
                || (depth(sourceFolders(), path) == 0
                        && build.folders.values().stream().anyMatch(folders -> depth(folders, path) > 0));
    }

    /**
     * The resources that the tests have on their class path.
     *
     * @param isRead whether a test may read the resource with this path; other files beside the solution are left out
     */
    SortedMap<String, Path> resources(Predicate<String> isRead) {
        SortedMap<String, Path> resources = new TreeMap<>();
        for (String folder : List.of(
                "resources/", "src/main/resources/", "test/resources/", "tests/resources/", "src/test/resources/")) {
            resources.putAll(below(folder));
        }
        for (String kind : List.of("main/resources", "test/resources")) {
            for (Path folder : build.existing(kind)) {
                // A source folder may be a resource folder too.
                below(relative(root, folder) + "/").forEach((path, file) -> {
                    if (!path.endsWith(".java")) {
                        resources.put(path, file);
                    }
                });
            }
        }
        if (!isStandard(root)) {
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

    private Map<String, Path> below(String folder) {
        return contents.keySet().stream()
                .filter(path -> path.startsWith(folder) && !path.endsWith("/"))
                .collect(Collectors.toMap(path -> path.substring(folder.length()), contents::get));
    }

    /** The sources of the named modules, of those that the build names, and of the root module of a Gradle build. */
    List<JavaFile> shared(List<Path> modules) throws IOException {
        List<Path> folders = new ArrayList<>(modules);
        folders.addAll(build.moduleSources);
        if (Stream.of("settings.gradle", "settings.gradle.kts")
                .map(root::resolveSibling)
                .anyMatch(Files::exists)) {
            folders.add(root.resolveSibling("src"));
        }
        return read(files(folders).stream()
                .filter(file ->
                        !file.startsWith(root) || (depth(build.moduleSources, file) > 0 && !isSource(pathOf(file))))
                .toList());
    }

    /** The jars that the instructor has named, those in folders that the instructor has named, and the project's own. */
    List<Path> libraries(List<Path> places) throws IOException {
        return jars(Stream.concat(places.stream(), Stream.of("lib", "libs").map(root::resolve))
                .toList());
    }

    /** The jars among these places, and those in the folders among them. */
    static List<Path> jars(Collection<Path> places) throws IOException {
        List<Path> jars = new ArrayList<>();
        for (Path place : places) {
            if (Files.isRegularFile(place)) {
                jars.add(place);
            } else {
                files(place).stream()
                        .filter(file -> file.toString().endsWith(".jar"))
                        .forEach(jars::add);
            }
        }
        return jars;
    }

    /** The path and text of the project's description of the assignment, if it has one. */
    Optional<Description> description() throws IOException {
        List<String> paths = Stream.of("introduction.md", "instructions.md", "instructions.append.md")
                .map(name -> ".docs/" + name)
                .filter(path -> Files.isRegularFile(root.resolve(path)))
                .toList();
        if (paths.isEmpty() && Files.isRegularFile(root.resolve("README.md"))) {
            paths = List.of("README.md");
        }
        List<String> texts = new ArrayList<>();
        for (String path : paths) {
            texts.add(JUnitSources.text(root.resolve(path), path).strip());
        }
        return paths.isEmpty()
                ? Optional.empty()
                : Optional.of(new Description(String.join(", ", paths), String.join("\n\n", texts)));
    }

    /** Markdown that describes the assignment, and the files that it comes from. */
    record Description(String origin, String text) {}

    private List<JavaFile> read(List<Path> files) throws IOException {
        List<JavaFile> sources = new ArrayList<>();
        for (Path file : files) {
            String name = file.getFileName().toString();
            if (name.endsWith(".java") && !name.endsWith("-info.java")) {
                String place = file.startsWith(named)
                        ? relative(named, file)
                        : file.toString().replace('\\', '/');
                sources.add(new JavaFile(place, JUnitSources.text(file, place)));
            }
        }
        return sources;
    }

    private static List<Path> files(List<Path> folders) throws IOException {
        Set<Path> files = new LinkedHashSet<>();
        for (Path folder : folders) {
            files.addAll(files(folder));
        }
        return new ArrayList<>(files);
    }

    /** The files below a folder, sorted, without hidden ones and the output of builds. */
    private static List<Path> files(Path folder) throws IOException {
        List<Path> files = new ArrayList<>();
        if (!Files.isDirectory(folder)) {
            return files;
        }
        boolean isSourceRoot = folder.endsWith("java");
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path at, BasicFileAttributes attributes) {
                String name = String.valueOf(at.getFileName());
                boolean isOutput = !isSourceRoot && folder.equals(at.getParent()) && BUILD_OUTPUT.contains(name);
                return !at.equals(folder) && (name.startsWith(".") || isOutput || isPack(at))
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (Files.isRegularFile(file) && !file.getFileName().toString().startsWith(".")) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        files.sort(null);
        return files;
    }

    private static String relative(Path folder, Path file) {
        return folder.relativize(file).toString().replace('\\', '/');
    }
}
