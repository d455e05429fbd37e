package dev.assay.grader.importer;

import dev.assay.grader.lab.InvalidLab;
import dev.assay.grader.pack.JUnitSources;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the files of a Maven, Gradle or plain project by their folders, without running its build. */
final class ProjectFiles {
    private static final String MAIN = "src/main/java";
    private static final String TEST = "src/test/java";
    private static final Set<String> BUILD_OUTPUT = Set.of("target", "build", "out", "bin", "node_modules");
    private static final Pattern TEST_FOLDER = Pattern.compile("(?i)((src/)?tests?|src/[^/]*test[^/]*/java)/.*");

    /** Includes editors' backups of sources, which could be those of hidden tests. */
    private static final Pattern NO_RESOURCE = Pattern.compile("resources/.*|.*\\.(java(\\W.*)?|class|jar|iml|ctxt)");

    private static final int MAX_SHOWN = 3;

    /** The folder as the instructor has named it. */
    private final Path named;

    private final Path root;

    /**
     * Looks at a folder. If it is not a project itself but contains exactly one, that one is meant.
     *
     * @throws InvalidLab if it contains several projects
     */
    ProjectFiles(Path folder) throws IOException {
        named = folder.toRealPath();
        List<Path> projects = isStandard(named)
                ? List.of(named)
                : files(named).stream()
                        .map(file -> relative(named, file))
                        .filter(path -> path.contains("/" + TEST + "/"))
                        .map(path -> named.resolve(path.substring(0, path.indexOf("/" + TEST + "/"))))
                        .distinct()
                        .toList();
        if (projects.size() > 1) {
            throw new InvalidLab(List.of("%s contains %d projects, such as %s; import one at a time"
                    .formatted(
                            folder,
                            projects.size(),
                            String.join(
                                    ", ",
                                    projects.stream()
                                            .limit(MAX_SHOWN)
                                            .map(project -> relative(named, project))
                                            .toList()))));
        }
        root = projects.isEmpty() ? named : projects.getFirst();
    }

    Path root() {
        return root;
    }

    private static boolean isStandard(Path folder) {
        return Files.isDirectory(folder.resolve(MAIN)) || Files.isDirectory(folder.resolve(TEST));
    }

    /** All sources of the project, except those in the given folders. */
    List<JavaFile> sources(List<Path> excluded) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path folder : Files.isDirectory(root.resolve(MAIN))
                ? List.of(root.resolve(MAIN), root.resolve(TEST))
                : List.of(root)) {
            files.addAll(files(folder));
        }
        files.removeIf(file -> excluded.stream().anyMatch(file::startsWith));
        return read(files);
    }

    /** The sources in further source sets, such as {@code src/integration-test/java}. */
    List<JavaFile> otherSourceSets() throws IOException {
        return read(files(root.resolve("src")).stream()
                .filter(file -> Files.isDirectory(root.resolve(MAIN))
                        && !file.startsWith(root.resolve(MAIN))
                        && !file.startsWith(root.resolve(TEST)))
                .filter(file -> relative(root, file).matches("(?i)src/[^/]*test[^/]*/(?!resources/).*"))
                .toList());
    }

    /** The sources of a solution or of starter code, which may be a whole project. Its tests are left out. */
    List<JavaFile> programIn(Path folder) throws IOException {
        Path sources = Files.isDirectory(folder.resolve(MAIN)) ? folder.resolve(MAIN) : folder;
        List<Path> files = files(sources).stream()
                .filter(file -> Files.isDirectory(folder.resolve(MAIN))
                        || !TEST_FOLDER.matcher(relative(folder, file)).matches())
                .toList();
        return read(files).stream().filter(file -> !file.importsTestLibrary()).toList();
    }

    /** Whether a source of the project is in a folder for tests. */
    boolean isInTestFolder(JavaFile file) {
        String place = file.source().place();
        return TEST_FOLDER.matcher(relative(root, named.resolve(place))).matches();
    }

    /**
     * The resources that the tests have on their class path.
     *
     * @param isRead whether a test may read the resource with this path; other files beside the solution are left out
     */
    SortedMap<String, byte[]> resources(Predicate<String> isRead) throws IOException {
        SortedMap<String, byte[]> resources = new TreeMap<>();
        for (String folder :
                List.of("resources", "src/main/resources", "test/resources", "tests/resources", "src/test/resources")) {
            resources.putAll(JUnitSources.resources(root.resolve(folder)));
        }
        if (!isStandard(root)) {
            // An IDE copies the other files in a source folder to the class path.
            for (String folder : List.of("src", "test", "tests")) {
                JUnitSources.resources(root.resolve(folder)).forEach((path, bytes) -> {
                    if (!NO_RESOURCE.matcher(path).matches() && (!folder.equals("src") || isRead.test(path))) {
                        resources.put(path, bytes);
                    }
                });
            }
        }
        return resources;
    }

    /** The sources of the named modules, and those of the root module if the project is part of a Gradle build. */
    List<JavaFile> shared(List<Path> modules) throws IOException {
        List<Path> folders = new ArrayList<>(modules);
        if (Stream.of("settings.gradle", "settings.gradle.kts")
                .map(root::resolveSibling)
                .anyMatch(Files::exists)) {
            folders.add(root.resolveSibling("src"));
        }
        List<Path> files = new ArrayList<>();
        for (Path folder : folders) {
            files.addAll(files(folder));
        }
        return read(
                files.stream().filter(file -> !file.startsWith(root)).distinct().toList());
    }

    /** The paths, from the project's root, of the files that are neither code nor in one of these folders. */
    List<String> dataFiles(List<Path> excluded) throws IOException {
        return files(root).stream()
                .filter(file -> excluded.stream().noneMatch(file::startsWith))
                .map(file -> relative(root, file))
                .filter(path -> !NO_RESOURCE.matcher("./" + path).matches())
                .toList();
    }

    /** The jars that the instructor has named, those in folders that the instructor has named, and the project's own. */
    List<Path> libraries(List<Path> places) throws IOException {
        List<Path> jars = new ArrayList<>();
        for (Path place : Stream.concat(
                        places.stream(), Stream.of("lib", "libs").map(root::resolve))
                .toList()) {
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
                boolean isPack = Files.isDirectory(at.resolve("labs")) && Files.isDirectory(at.resolve("solutions"));
                return !at.equals(folder) && (name.startsWith(".") || isOutput || isPack)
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
