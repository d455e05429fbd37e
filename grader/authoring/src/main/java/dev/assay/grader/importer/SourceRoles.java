package dev.assay.grader.importer;

import dev.assay.grader.lab.InvalidLab;
import dev.assay.grader.pack.JUnitSources;
import dev.assay.grader.pack.JUnitSources.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Decides which files of a project are the solution, the starter code, the public tests and the hidden tests. */
final class SourceRoles {
    /** Where Exercism keeps a solution. */
    private static final String EXERCISM_SOLUTION = ".meta/src/reference/java";

    /** These hold the solution if they declare a class that the project declares too. */
    private static final List<String> SOLUTION_FOLDERS = List.of("solution", "solutions", "src/solution");

    private final ImportOptions options;
    private final ProjectFiles project;
    private final List<String> notes;

    /** What an instructor should know about the decisions is added to {@code notes}. */
    SourceRoles(ImportOptions options, ProjectFiles project, List<String> notes) {
        this.options = options;
        this.project = project;
        this.notes = notes;
    }

    /**
     * The sources of the lab.
     *
     * @throws InvalidLab if the project has no tests or no solution, or the options do not fit it
     */
    JUnitSources sources() throws IOException {
        Optional<Path> solutionFolder = options.solution().isPresent() ? options.solution() : findSolution();
        List<Path> apart = Stream.of(solutionFolder, options.starter())
                .flatMap(Optional::stream)
                .filter(folder -> !project.root().startsWith(folder))
                .toList();
        List<JavaFile> all = project.sources(apart);
        List<JavaFile> forTesting = all.stream()
                .filter(file -> project.isInTestFolder(file) || file.importsTestLibrary())
                .toList();
        List<JavaFile> main = JavaFile.without(all, forTesting);
        List<JavaFile> tests = selectedTests(forTesting);
        List<JavaFile> solution = main;
        List<JavaFile> starter = List.of();
        if (solutionFolder.isPresent()) {
            List<JavaFile> own = project.programIn(solutionFolder.get());
            List<JavaFile> others = notDeclaredIn(own, main);
            List<JavaFile> needed = JavaFile.usedBy(own, others);
            if (tests.stream().noneMatch(project::isInTestFolder)) {
                // Without a folder for tests, a class that only the tests use is their helper, not starter code.
                forTesting = concat(forTesting, JavaFile.without(others, needed));
                starter = JavaFile.without(main, forTesting);
            } else {
                needed = JavaFile.usedBy(concat(own, concat(tests, JavaFile.usedBy(tests, forTesting))), others);
                starter = main;
            }
            solution = concat(own, needed);
        }
        if (options.starter().isPresent()) {
            starter = project.programIn(options.starter().get());
        }
        List<JavaFile> helpers = JavaFile.usedBy(tests, JavaFile.without(forTesting, tests));
        if (options.tests().isEmpty()) {
            List<JavaFile> unused = JavaFile.without(forTesting, concat(tests, helpers));
            if (!unused.isEmpty()) {
                notes.add("Left out, because no test uses them: " + Notes.places(unused));
            }
        } else {
            List<JavaFile> used = JavaFile.usedBy(concat(tests, helpers), solution);
            starter = notDeclaredIn(JavaFile.without(solution, used), starter);
            solution = used;
        }
        if (solution.isEmpty()) {
            throw new InvalidLab(List.of(
                    "%s has tests, but no solution; name its folder with --solution".formatted(options.project())));
        }
        requireDistinct(concat(solution, concat(tests, helpers)));
        return split(JavaFile.sources(solution), starter(solution, starter), tests, helpers);
    }

    private Optional<Path> findSolution() throws IOException {
        Path exercism = project.root().resolve(EXERCISM_SOLUTION);
        if (Files.isDirectory(exercism)) {
            return Optional.of(exercism);
        }
        for (String name : SOLUTION_FOLDERS) {
            Path folder = project.root().resolve(name);
            if (Files.isDirectory(folder)) {
                List<JavaFile> rest = project.sources(List.of(folder));
                if (notDeclaredIn(project.programIn(folder), rest).size() < rest.size()) {
                    return Optional.of(folder);
                }
            }
        }
        return Optional.empty();
    }

    /** The files that declare or inherit tests, as far as {@code --tests} selects them. */
    private List<JavaFile> selectedTests(List<JavaFile> candidates) {
        List<JavaFile> found = new ArrayList<>(
                candidates.stream().filter(JavaFile::declaresTests).toList());
        for (int i = 0; i < found.size(); i++) {
            JavaFile parent = found.get(i);
            found.addAll(JavaFile.without(candidates, found).stream()
                    .filter(file -> file.inheritsFrom(parent))
                    .toList());
        }
        if (found.isEmpty()) {
            throw new InvalidLab(
                    List.of(("%s has no JUnit tests. Assay looks for methods with @Test in src/test/java, or"
                                    + " in all sources if the project has no src/main/java")
                            .formatted(options.project())));
        }
        Globs wanted = new Globs("--tests", options.tests());
        wanted.requireEachToSelect(found, List.of());
        return found.stream()
                .filter(file -> wanted.isEmpty() || wanted.select(file))
                .toList();
    }

    private List<Source> starter(List<JavaFile> solution, List<JavaFile> found) {
        List<Source> reference = JavaFile.sources(solution);
        List<Source> starter = JavaFile.sources(found);
        boolean isSolution = reference.stream()
                .allMatch(source ->
                        starter.stream().anyMatch(start -> start.text().equals(source.text())));
        if (!starter.isEmpty() && !isSolution) {
            requireDistinct(found);
            return starter;
        }
        List<JavaFile> unmarked = solution.stream()
                .filter(file -> !file.source().text().contains(JUnitSources.SOLUTION_MARK))
                .toList();
        if (unmarked.size() < solution.size()) {
            if (!unmarked.isEmpty()) {
                notes.add("Students get these files of the solution in full, because they have no %s: %s"
                        .formatted(JUnitSources.SOLUTION_MARK, Notes.places(unmarked)));
            }
            return List.of();
        }
        notes.add("The project has no starter code, so the skeleton is the solution without method bodies and private"
                + " members. Its comments are kept; review them.");
        return Stubs.of(reference);
    }

    private JUnitSources split(
            List<Source> reference, List<Source> starter, List<JavaFile> tests, List<JavaFile> helpers)
            throws IOException {
        Globs globs = new Globs("--hidden", options.hidden());
        List<JavaFile> all = concat(tests, helpers);
        ResourceNames inAll = new ResourceNames(all);
        SortedMap<String, byte[]> resources = project.resources(path -> inAll.match(path) > 0);
        globs.requireEachToSelect(all, List.copyOf(resources.keySet()));
        List<JavaFile> invisible = tests.stream()
                .filter(file -> file.hasInvisibleResult() && !globs.select(file))
                .toList();
        if (!invisible.isEmpty()) {
            notes.add("Hidden as a whole, because a @GradedTest in them is not visible: " + Notes.places(invisible));
        }
        List<JavaFile> secret =
                concat(invisible, all.stream().filter(globs::select).toList());
        List<JavaFile> openTests = JavaFile.without(tests, secret);
        List<JavaFile> openHelpers = JavaFile.usedBy(openTests, JavaFile.without(all, openTests));
        List<JavaFile> leaked = openHelpers.stream().filter(secret::contains).toList();
        if (!leaked.isEmpty()) {
            throw new InvalidLab(
                    List.of(("public tests use %s, which would be hidden; hide those tests too, or move what"
                                    + " they share into a public file")
                            .formatted(Notes.places(leaked))));
        }
        List<JavaFile> open = concat(openTests, openHelpers);
        List<JavaFile> hidden = JavaFile.without(all, open);
        SortedMap<String, byte[]> openResources = new TreeMap<>();
        SortedMap<String, byte[]> hiddenResources = new TreeMap<>();
        ResourceNames inOpen = new ResourceNames(open);
        ResourceNames inHidden = new ResourceNames(hidden);
        resources.forEach((path, bytes) -> {
            boolean isHidden = open.isEmpty() || globs.select(path) || inHidden.match(path) > inOpen.match(path);
            (isHidden ? hiddenResources : openResources).put(path, bytes);
        });
        List<String> extras = Stream.concat(
                        openHelpers.stream().map(file -> file.source().place()), openResources.keySet().stream())
                .toList();
        if (!extras.isEmpty()) {
            notes.add("Students get these files with the public tests: " + Notes.list(extras));
        }
        return new JUnitSources(
                reference,
                starter,
                new JUnitSources.Tests(JavaFile.sources(open), openResources),
                new JUnitSources.Tests(JavaFile.sources(hidden), hiddenResources),
                project.libraries(options.libraries()));
    }

    private static void requireDistinct(List<JavaFile> files) {
        Map<String, JavaFile> byPath = new HashMap<>();
        for (JavaFile file : files) {
            JavaFile other = byPath.putIfAbsent(file.source().path(), file);
            if (other != null) {
                throw new InvalidLab(List.of(("%s and %s are the same class. If they are the solution and the starter"
                                + " code, name their folders with --solution and --starter")
                        .formatted(other.source().place(), file.source().place())));
            }
        }
    }

    private static List<JavaFile> notDeclaredIn(List<JavaFile> program, List<JavaFile> files) {
        return files.stream()
                .filter(file -> program.stream().noneMatch(file::declaresSameTypeAs))
                .toList();
    }

    private static List<JavaFile> concat(List<JavaFile> first, List<JavaFile> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
