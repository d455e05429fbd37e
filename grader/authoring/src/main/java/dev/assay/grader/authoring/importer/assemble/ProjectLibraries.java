package dev.assay.grader.authoring.importer.assemble;

import dev.assay.grader.authoring.importer.description.Coordinates;
import dev.assay.grader.authoring.importer.description.Field;
import dev.assay.grader.authoring.importer.description.Jar;
import dev.assay.grader.authoring.importer.description.ProjectDescription;
import dev.assay.grader.authoring.importer.files.FileTree;
import dev.assay.grader.authoring.importer.files.JavaFile;
import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.authoring.importer.libraries.LombokProject;
import dev.assay.grader.authoring.importer.libraries.ProjectTools;
import dev.assay.grader.authoring.importer.libraries.ReplacedLibraries;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.core.pack.JUnitBuild;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.input.intake.Diagnostic;
import dev.assay.grader.input.junit.CourseJar;
import dev.assay.grader.input.junit.LabTools;
import dev.assay.grader.input.junit.PinnedTools;
import dev.assay.grader.input.junit.TestLibraries;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.ProjectSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** Gives a lab the libraries and system properties that its project's build declares. */
public final class ProjectLibraries {
    private static final String TEST_FRAMEWORK = "a test framework";
    private static final String ONLY_FOR_HIDDEN_TESTS = "only hidden tests may use it";

    private final Installation program;
    private final ProjectDescription description;

    /** The file names of the jars that the main code is compiled against. */
    private final Set<Path> forMain = new HashSet<>();

    /** The jars that no build file assigns to the main code or to the tests, each with the classes that may be secret. */
    private final Map<String, List<String>> undeclared = new TreeMap<>();

    /** The jars that students may not use, each with the reason. */
    private final Map<String, String> excluded = new TreeMap<>();

    public ProjectLibraries(Installation program, ProjectDescription description) {
        this.program = program;
        this.description = description;
    }

    public JUnitSources addTo(JUnitSources sources, Compiler compiler, Path scratch, Notes notes) throws IOException {
        List<String> ignored = description.all(Field.IGNORED).stream().sorted().toList();
        if (!ignored.isEmpty()) {
            notes.addCause("These settings of the project's build were ignored: " + String.join(", ", ignored));
        }
        List<Path> jars = new ArrayList<>(sources.libraries());
        List<Coordinates> dependencies = new ArrayList<>(description.all(Field.DEPENDENCIES));
        forMain.addAll(jarsOf(Jar.Scope.MAIN));
        ProjectTools fetcher = new ProjectTools(program, scratch);
        Optional<Boolean> isJUnit6 = ProjectTools.declaresJUnit6(description, jars);
        List<Path> tools = new ArrayList<>(isJUnit6.orElse(false) ? fetcher.fetch(PinnedTools.JUNIT_6) : List.of());
        if (LombokProject.isNeeded(description, sources)) {
            String config = LombokProject.config(description);
            tools.addAll(fetcher.fetch(PinnedTools.LOMBOK));
            Files.writeString(tools.getLast().resolveSibling(LabTools.LOMBOK_CONFIG), config);
            dependencies.removeIf(LombokProject::isLombok);
            notes.add("The lab is compiled with Lombok %s. Submissions cannot change its settings."
                    .formatted(PinnedTools.LOMBOK.version()));
        }
        // The suite engine works only with its own release of JUnit.
        if (jars.removeIf(jar -> jar.getFileName().toString().matches("junit-platform-(suite|console)[a-z-]*6\\..*"))) {
            dependencies.add(new Coordinates("org.junit.platform", "junit-platform-suite", "6.0"));
        }
        BiConsumer<Path, Boolean> add = (jar, isMain) -> {
            jars.add(jar);
            forMain.addAll(isMain ? List.of(jar.getFileName()) : List.of());
        };
        MavenDependencies maven =
                new MavenDependencies(program, scratch, description.settings(Field.REPOSITORIES), tools, notes);
        maven.resolve(dependencies, description.all(Field.MANAGED), description.all(Field.PLATFORMS))
                .forEach(add);
        if (tools.stream().anyMatch(LabTools::isLombok)) {
            jars.removeIf(LombokProject::isLombok);
        }
        for (Path file : jars) {
            // This refuses a jar that is too new, which the compiler would only call a bad class file.
            try (CourseJar jar = new CourseJar(file)) {
                jar.classes().forEach(jar::classFile);
            }
        }
        ReplacedLibraries replaced = new ReplacedLibraries(program, compiler, description, sources);
        List<Diagnostic> errors = replaced.errors(with(jars, tools));
        if (isJUnit6.isEmpty() && errors.stream().anyMatch(JUnitBuild::isMissingFromJUnit)) {
            List<Path> junit = fetcher.fetch(PinnedTools.JUNIT_6);
            List<Diagnostic> remaining = replaced.errors(with(with(jars, tools), junit));
            if (remaining.stream().noneMatch(JUnitBuild::isMissingFromJUnit)) {
                tools.addAll(junit);
                errors = remaining;
            }
        }
        if (tools.stream().anyMatch(LabTools::isJUnit)) {
            notes.add("The lab runs on JUnit %s.".formatted(PinnedTools.JUNIT_6.version()));
        }
        if (errors.stream().anyMatch(JUnitBuild::isMissingPackage)) {
            maven.neededByBundled(dependencies, description.all(Field.MANAGED), description.all(Field.PLATFORMS), jars)
                    .forEach(add);
            errors = replaced.errors(with(jars, tools));
        }
        replaced.involvedIn(errors, tools).ifPresent(notes::addCause);
        if (!description.all(Field.ALLOW).isEmpty()) {
            // A typo is reported before the tests run. Which jars students get is known only afterwards.
            List<String> classes = new ArrayList<>();
            for (Path jar : jars) {
                classes.addAll(classes(jar));
            }
            LibraryAccess.requireKnown(description.all(Field.ALLOW), classes);
        }
        List<String> solution = JavaFile.of(sources.reference()).stream()
                .flatMap(file -> file.types().stream())
                .toList();
        return sources.with(
                with(SolutionInJars.removeFrom(jars.stream().distinct().toList(), solution, scratch, notes), tools),
                sources.setup()
                        .with(new ProjectSettings(
                                new TreeMap<>(description.settings(Field.PROPERTIES)),
                                List.of(),
                                sources.setup().project().usesTestLibraries(),
                                List.of())));
    }

    private static List<Path> with(List<Path> jars, List<Path> more) {
        return Stream.concat(jars.stream(), more.stream()).toList();
    }

    /** Lets submissions compile against the libraries of the main code that the solution does not use. */
    public JUnitSources withMainLibraries(JUnitSources sources, JUnitBuild built) throws IOException {
        List<String> unused = new ArrayList<>();
        description.all(Field.DEPENDENCIES).stream()
                .filter(one -> one.isForMain() && MavenDependencies.isBundled(one))
                .forEach(one -> excluded.put(one.artifact(), TEST_FRAMEWORK));
        Set<Path> forAny = jarsOf(Jar.Scope.ANY);
        forAny.removeAll(jarsOf(Jar.Scope.TEST));
        boolean declaresTestLibrary = !excluded.isEmpty();
        for (Path jar : sources.libraries()) {
            if (LabTools.isTool(jar)) {
                continue;
            }
            boolean isDeclared = forMain.contains(jar.getFileName());
            if (!isDeclared && !forAny.contains(jar.getFileName())) {
                excluded.put(jar.getFileName().toString(), "not on the class path of the main code");
                continue;
            }
            List<String> classes = classes(jar);
            // An IDE declares every jar for all code, even one that only hidden tests may see.
            boolean isSecret = !JUnitSources.isDependency(jar)
                    && !Collections.disjoint(built.hiddenTests().classes().keySet(), classes)
                    && Collections.disjoint(built.publicTests().classes().keySet(), classes);
            if (classes.stream().anyMatch(TestLibraries.FRAMEWORK_CLASS.asMatchPredicate())) {
                excluded.put(jar.getFileName().toString(), TEST_FRAMEWORK);
                declaresTestLibrary |= isDeclared;
            } else if (isSecret || (!isDeclared && mayServeHiddenTests(jar, classes, built))) {
                excluded.put(jar.getFileName().toString(), ONLY_FOR_HIDDEN_TESTS);
            } else if (!isDeclared) {
                boolean isPublic = built.hiddenTests().classes().isEmpty()
                        || !Collections.disjoint(built.publicTests().classes().keySet(), classes);
                undeclared.put(jar.getFileName().toString(), isPublic ? List.of() : classes);
            } else if (!classes.stream().allMatch(name -> built.libraries().containsKey(name + ".class"))) {
                unused.add(jar.getFileName().toString());
            }
        }
        boolean usesTestLibraries =
                declaresTestLibrary || sources.setup().project().usesTestLibraries();
        return sources.with(
                sources.libraries(),
                sources.setup()
                        .with(new ProjectSettings(
                                new TreeMap<>(description.settings(Field.PROPERTIES)),
                                List.of(),
                                usesTestLibraries,
                                unused)));
    }

    /** Whether a jar has only data, or a string in a hidden test names one of its classes or files. */
    private static boolean mayServeHiddenTests(Path jar, List<String> classes, JUnitBuild built) throws IOException {
        if (built.hiddenTests().classes().isEmpty()) {
            return false;
        }
        Set<String> named = built.hiddenTests()
                .literals()
                .map(text -> text.replaceFirst(".*/", ""))
                .collect(Collectors.toSet());
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return classes.isEmpty()
                    || classes.stream().anyMatch(name -> named.contains(name.replace('/', '.')))
                    || zip.stream()
                            .anyMatch(entry -> !entry.isDirectory()
                                    && named.contains(entry.getName().replaceFirst(".*/", "")));
        }
    }

    private Set<Path> jarsOf(Jar.Scope scope) throws IOException {
        List<Path> places = description.all(Field.JARS).stream()
                .filter(jar -> jar.scope() == scope)
                .map(Jar::path)
                .toList();
        return FileTree.jars(places).stream().map(Path::getFileName).collect(Collectors.toCollection(HashSet::new));
    }

    /**
     * What the main code is compiled against. Call it after {@link #withMainLibraries}.
     *
     * @param mayBeLoaded tells whether the tests may load a class, which they can do by a computed name
     */
    public MainClassPath mainClassPath(Predicate<String> mayBeLoaded) {
        List<String> given = new ArrayList<>();
        undeclared.forEach((jar, classes) -> {
            if (classes.stream().anyMatch(mayBeLoaded)) {
                excluded.put(jar, ONLY_FOR_HIDDEN_TESTS);
            } else {
                given.add(jar);
            }
        });
        return new MainClassPath(forMain.stream().map(Path::toString).collect(Collectors.toSet()), given, excluded);
    }

    /**
     * The libraries of the main code.
     *
     * @param jars the file names of those that the build declares
     * @param undeclared those of further jars, which students get only in the standard runtime
     * @param excluded those that students do not get, by file or artifact name, each with the reason
     */
    public record MainClassPath(Set<String> jars, List<String> undeclared, Map<String, String> excluded) {
        public static final MainClassPath NONE = new MainClassPath(Set.of(), List.of(), Map.of());
    }

    /** The internal names of the classes in a jar. */
    public static List<String> classes(Path file) {
        try (CourseJar jar = new CourseJar(file)) {
            return jar.classes();
        }
    }
}
