package dev.assay.grader.core.pack;

import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.grader.core.stub.Stripper;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.SourceOutline;
import dev.assay.grader.input.junit.LabTools;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.junit.TestLibraries;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.JUnitRuntime;
import dev.assay.grader.input.lab.JUnitSetup;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Everything that a JUnit lab is built from, and where it is in a pack.
 *
 * @param reference the reference solution
 * @param starter what students start from; empty if that is made from the marks in the reference solution
 * @param libraries jars that the solution or the tests use
 */
public record JUnitSources(
        List<Source> reference,
        List<Source> starter,
        Tests publicTests,
        Tests hiddenTests,
        List<Path> libraries,
        JUnitSetup setup) {
    /** The line that begins a part of the reference solution which students do not get. */
    public static final String SOLUTION_MARK = "// BEGIN SOLUTION";

    /** The folder of the libraries in a lab's folder. */
    public static final String LIBRARIES = "lib";

    /** The folder, within {@link #LIBRARIES}, of the jars that Maven has resolved. */
    public static final String DEPENDENCIES = "dependencies";

    /** The folder of the input and output cases among the resources, and of their generated tests. */
    public static final String CASES = JUnitSetup.CASES;

    private static final String STARTER = "src/starter";
    private static final String PUBLIC = "src/test";
    private static final String HIDDEN = "src/hidden";

    /**
     * A Java source.
     *
     * @param path below the source root, with slashes
     * @param place where the instructor finds it, for messages
     */
    public record Source(String path, String place, String text) {
        /** The source for the compiler, named by its path. */
        public SourceFile file() {
            return SourceFile.of(path, text);
        }
    }

    /** Test sources, and their resources by path. */
    public record Tests(List<Source> sources, SortedMap<String, byte[]> resources) {}

    /**
     * Reads a lab of a pack.
     *
     * @throws InvalidLab if a source is not text
     */
    public static JUnitSources read(Path pack, String id) throws IOException {
        Path lab = labFolder(pack, id);
        return new JUnitSources(
                sources(pack, referenceFolder(pack, id)),
                sources(pack, lab.resolve(STARTER).resolve("java")),
                tests(pack, lab.resolve(PUBLIC)),
                tests(pack, lab.resolve(HIDDEN)),
                jars(lab),
                LabManifest.readHead(lab.resolve(Lab.MANIFEST)).setup());
    }

    /** The same sources and resources with other libraries and another setup. */
    public JUnitSources with(List<Path> otherLibraries, JUnitSetup other) {
        return new JUnitSources(reference, starter, publicTests, hiddenTests, otherLibraries, other);
    }

    /** The same lab in a runtime. Only the standard runtime keeps the working folder's files. */
    public JUnitSources in(JUnitRuntime runtime) {
        JUnitSetup other = setup.in(runtime);
        UnaryOperator<Tests> fitted = tests -> {
            SortedMap<String, byte[]> resources = new TreeMap<>(tests.resources());
            resources
                    .keySet()
                    .removeIf(path ->
                            !other.has(Capability.PRIVATE_FOLDER) && path.startsWith(ExaminationOrder.WORKING_FILE));
            return new Tests(tests.sources(), resources);
        };
        return new JUnitSources(
                reference, starter, fitted.apply(publicTests), fitted.apply(hiddenTests), libraries, other);
    }

    /** The same lab with other tests. */
    public JUnitSources with(Tests otherPublic, Tests otherHidden) {
        return new JUnitSources(reference, starter, otherPublic, otherHidden, libraries, setup);
    }

    /** The jars that the solution is compiled against. */
    public List<Path> solutionClassPath(Installation installation) {
        return setup.project().usesTestLibraries()
                ? new TestLibraries(installation, libraries).classPath()
                : libraries.stream().filter(jar -> !LabTools.isJUnit(jar)).toList();
    }

    /** Those of the libraries that are {@link LabTools}. */
    public List<Path> tools() {
        return libraries.stream().filter(LabTools::isTool).toList();
    }

    /** Whether Maven has resolved this jar. */
    public static boolean isDependency(Path jar) {
        return jar.toAbsolutePath().getParent().endsWith(DEPENDENCIES);
    }

    /** A jar's path within {@link #LIBRARIES}. */
    public static String libraryPath(Path jar) {
        boolean hasFolder = isDependency(jar) || LabTools.isTool(jar);
        return (hasFolder ? jar.toAbsolutePath().getParent().getFileName() + "/" : "") + jar.getFileName();
    }

    /**
     * Reads the text of a source in any common encoding, with line feeds.
     *
     * @throws InvalidLab if it is not text
     */
    public static String text(Path file, String place) throws IOException {
        try {
            return TextFile.decode(TextFile.bytes(file))
                    .checked(place)
                    .text()
                    .replace("\r\n", "\n")
                    .replace('\r', '\n');
        } catch (TextFile.Refused e) {
            throw new InvalidLab(List.of(e.getMessage()));
        }
    }

    private static List<Source> sources(Path pack, Path root) throws IOException {
        List<Source> sources = new ArrayList<>();
        for (Path file : PackFiles.below(root)) {
            String place = PackFiles.relative(pack, file);
            if (place.endsWith(".java")) {
                sources.add(new Source(PackFiles.relative(root, file), place, text(file, place)));
            }
        }
        return sources;
    }

    private static Tests tests(Path pack, Path folder) throws IOException {
        return new Tests(sources(pack, folder.resolve("java")), resourcesAndFiles(folder));
    }

    /** The resources and working files of the public tests that a pack has for a lab; none if it lacks the lab. */
    public static SortedMap<String, byte[]> publicResources(Path pack, String id) throws IOException {
        return resourcesAndFiles(labFolder(pack, id).resolve(PUBLIC));
    }

    private static SortedMap<String, byte[]> resourcesAndFiles(Path folder) throws IOException {
        SortedMap<String, byte[]> resources = resources(folder.resolve("resources"));
        resources(folder.resolve("files"))
                .forEach((path, bytes) -> resources.put(ExaminationOrder.WORKING_FILE + path, bytes));
        return resources;
    }

    /** The files below a folder, by path; none if it does not exist. */
    public static SortedMap<String, byte[]> resources(Path folder) throws IOException {
        SortedMap<String, byte[]> resources = new TreeMap<>();
        for (Path file : PackFiles.below(folder)) {
            resources.put(PackFiles.relative(folder, file), Files.readAllBytes(file));
        }
        return resources;
    }

    /** The lab's files by their paths in a pack. */
    public SortedMap<Path, byte[]> files(String id) throws IOException {
        Path pack = Path.of("");
        Path lab = labFolder(pack, id);
        SortedMap<Path, byte[]> files = new TreeMap<>();
        add(files, referenceFolder(pack, id), reference);
        add(files, lab.resolve(STARTER).resolve("java"), starter);
        Map.of(PUBLIC, publicTests, HIDDEN, hiddenTests).forEach((folder, tests) -> {
            add(files, lab.resolve(folder).resolve("java"), tests.sources());
            tests.resources()
                    .forEach((path, bytes) -> files.put(
                            lab.resolve(folder
                                    + ("/resources/" + path)
                                            .replace("/resources/" + ExaminationOrder.WORKING_FILE, "/files/")),
                            bytes));
        });
        for (Path jar : libraries) {
            files.put(lab.resolve(LIBRARIES).resolve(libraryPath(jar)), Files.readAllBytes(jar));
        }
        for (Path file : LabTools.files(libraries).values()) {
            files.put(lab.resolve(LIBRARIES).resolve(libraryPath(file)), Files.readAllBytes(file));
        }
        return files;
    }

    private static void add(Map<Path, byte[]> files, Path root, List<Source> sources) {
        sources.forEach(
                source -> files.put(root.resolve(source.path()), source.text().getBytes(StandardCharsets.UTF_8)));
    }

    /** Those libraries in a lab's folder from which classes have become part of a jar of tests, or that everyone gets. */
    public static List<Path> librariesOf(TestJar tests, Lab lab, Path labFolder) throws IOException {
        try (CourseLibraries all = new CourseLibraries(jars(labFolder))) {
            return all.providing(
                    tests.with(TestJar.read(lab.librariesJar())).classes().keySet());
        }
    }

    private static List<Path> jars(Path labFolder) throws IOException {
        return PackFiles.below(labFolder.resolve(LIBRARIES)).stream()
                .filter(file -> file.toString().endsWith(".jar"))
                .toList();
    }

    /** What students start from: the starter code, or else the reference solution without its marked parts. */
    public List<Source> skeleton() {
        return !starter.isEmpty()
                ? starter
                : reference.stream()
                        .flatMap(source -> Stripper.strip(source.place(), source.text()).stream()
                                .map(text -> new Source(source.path(), source.place(), text)))
                        .toList();
    }

    /** The sources of the reference solution that students get complete, and therefore need not submit. */
    public List<Source> given() {
        return reference.stream()
                .filter(source -> setup.supplied().contains(source.path())
                        || (starter.isEmpty()
                                ? !source.text().contains(SOLUTION_MARK)
                                : starter.stream()
                                        .anyMatch(start -> start.text().equals(source.text()))))
                .toList();
    }

    /** Whether the course supplies the whole program, so that students write only tests. */
    public boolean isAllSupplied() {
        return reference.stream().map(Source::path).allMatch(setup.supplied()::contains);
    }

    /** The fully qualified names of the top-level classes that students write, or else that they only test, sorted. */
    public List<String> testedClasses() {
        List<Source> given = isAllSupplied() ? List.of() : given();
        return reference.stream()
                .filter(source -> !given.contains(source))
                .flatMap(source -> SourceOutline.of(source.path(), source.text()).qualifiedTypes().stream())
                .sorted()
                .toList();
    }

    public static Path labFolder(Path pack, String id) {
        return pack.resolve("labs").resolve(id);
    }

    static Path referenceFolder(Path pack, String id) {
        return pack.resolve("solutions").resolve(id).resolve("reference/src/main/java");
    }
}
