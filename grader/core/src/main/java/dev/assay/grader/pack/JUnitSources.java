package dev.assay.grader.pack;

import dev.assay.grader.intake.SourceFile;
import dev.assay.grader.intake.SourceOutline;
import dev.assay.grader.io.Folders;
import dev.assay.grader.junit.TestJar;
import dev.assay.grader.lab.InvalidLab;
import dev.assay.grader.lab.TextFile;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Everything that a JUnit lab is built from, and where it is in a pack.
 *
 * @param reference the reference solution
 * @param starter what students start from; empty if that is made from the marks in the reference solution
 * @param libraries jars of the course that the tests use
 */
public record JUnitSources(
        List<Source> reference, List<Source> starter, Tests publicTests, Tests hiddenTests, List<Path> libraries) {
    /** The line that begins a part of the reference solution which students do not get. */
    public static final String SOLUTION_MARK = "// BEGIN SOLUTION";

    /** The folder of the libraries in a lab's folder. */
    public static final String LIBRARIES = "lib";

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
                jars(lab));
    }

    /**
     * Reads the text of a source in any common encoding, with line feeds.
     *
     * @throws InvalidLab if it is not text
     */
    public static String text(Path file, String place) throws IOException {
        try {
            return TextFile.read(file).text().replace("\r\n", "\n").replace('\r', '\n');
        } catch (CharacterCodingException e) {
            throw new InvalidLab(List.of(place + ": is not a text file; save it as UTF-8"));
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
        return new Tests(sources(pack, folder.resolve("java")), resources(folder.resolve("resources")));
    }

    /** The files below a folder, by path; none if it does not exist. */
    public static SortedMap<String, byte[]> resources(Path folder) throws IOException {
        SortedMap<String, byte[]> resources = new TreeMap<>();
        for (Path file : PackFiles.below(folder)) {
            resources.put(PackFiles.relative(folder, file), Files.readAllBytes(file));
        }
        return resources;
    }

    /** Writes the sources into a pack, in place of those that the lab has there. */
    public void write(Path pack, String id) throws IOException {
        Path lab = labFolder(pack, id);
        SortedMap<Path, byte[]> files = new TreeMap<>();
        add(files, referenceFolder(pack, id), reference);
        add(files, lab.resolve(STARTER).resolve("java"), starter);
        Map.of(PUBLIC, publicTests, HIDDEN, hiddenTests).forEach((folder, tests) -> {
            add(files, lab.resolve(folder).resolve("java"), tests.sources());
            tests.resources().forEach((path, bytes) -> files.put(lab.resolve(folder + "/resources/" + path), bytes));
        });
        for (Path jar : libraries) {
            files.put(lab.resolve(LIBRARIES).resolve(jar.getFileName()), Files.readAllBytes(jar));
        }
        for (Path folder : List.of(referenceFolder(pack, id), lab.resolve("src"), lab.resolve(LIBRARIES))) {
            if (Files.exists(folder)) {
                Folders.delete(folder);
            }
        }
        for (Map.Entry<Path, byte[]> file : files.entrySet()) {
            PackFiles.write(file.getKey(), file.getValue());
        }
    }

    private static void add(Map<Path, byte[]> files, Path root, List<Source> sources) {
        sources.forEach(
                source -> files.put(root.resolve(source.path()), source.text().getBytes(StandardCharsets.UTF_8)));
    }

    /** Those libraries in a lab's folder from which classes have become part of a jar of tests. */
    public static List<Path> librariesOf(TestJar tests, Path labFolder) throws IOException {
        try (CourseLibraries all = new CourseLibraries(jars(labFolder))) {
            return all.providing(tests.classes().keySet());
        }
    }

    private static List<Path> jars(Path labFolder) throws IOException {
        return PackFiles.below(labFolder.resolve(LIBRARIES)).stream()
                .filter(file -> file.toString().endsWith(".jar"))
                .toList();
    }

    /** The sources of the reference solution that students get complete, and therefore need not submit. */
    public List<Source> given() {
        return reference.stream()
                .filter(source -> starter.isEmpty()
                        ? !source.text().contains(SOLUTION_MARK)
                        : starter.stream().anyMatch(start -> start.text().equals(source.text())))
                .toList();
    }

    /** The fully qualified names of the top-level classes that students write, sorted. */
    public List<String> testedClasses() {
        List<Source> given = given();
        return reference.stream()
                .filter(source -> !given.contains(source))
                .flatMap(source -> SourceOutline.of(source.text()).qualifiedTypes().stream())
                .sorted()
                .toList();
    }

    private static Path labFolder(Path pack, String id) {
        return pack.resolve("labs").resolve(id);
    }

    private static Path referenceFolder(Path pack, String id) {
        return pack.resolve("solutions").resolve(id).resolve("reference/src/main/java");
    }
}
