package dev.assay.grader.publish;

import dev.assay.grader.authoring.importer.assemble.TestList;
import dev.assay.grader.authoring.importer.libraries.TestHelperJar;
import dev.assay.grader.input.intake.SourceOutline;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.Jars;
import dev.assay.grader.input.io.JavaLexer;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.lab.Lab;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The classes of a course's jars that students do not get, such as a reference implementation for hidden tests. Student
 * code may not use them, and nothing that students get needs them.
 *
 * @param names the internal names of top-level classes
 */
public record ClosedClasses(Set<String> names) {
    /** For a lab without such jars. */
    public static final ClosedClasses NONE = new ClosedClasses(Set.of());

    /** Copies the set. */
    public ClosedClasses {
        names = Set.copyOf(names);
    }

    /** Those of a lab whose students get these tests. */
    public static ClosedClasses of(Lab lab, TestJar published) throws IOException {
        Path list = lab.folder().resolve(Lab.COURSE_CLASSES);
        if (Files.notExists(list)) {
            return NONE;
        }
        List<String> ofCourse = Files.readAllLines(list);
        Map<String, byte[]> libraries =
                Files.exists(lab.librariesJar()) ? Jars.read(lab.librariesJar(), _ -> true) : Map.of();
        TestJar whole = TestJar.read(lab.librariesJar());
        List<String> roots = new ArrayList<>(TestList.ownClasses(published));
        whole.classes().keySet().stream().filter(lab.manifest().setup()::allows).forEach(roots::add);
        roots.addAll(namedInTexts(ofCourse, lab, published));
        TestJar all = published.with(whole).with(TestJar.read(lab.hiddenJar()));
        Set<String> needed = TestHelperJar.reached(roots, all::classFile, libraries);
        Set<String> kept = Stream.concat(roots.stream(), needed.stream())
                .map(ClosedClasses::outermost)
                .collect(Collectors.toSet());
        return new ClosedClasses(ofCourse.stream()
                .map(ClosedClasses::outermost)
                .filter(name -> !kept.contains(name))
                .collect(Collectors.toSet()));
    }

    /** An unused import leaves no trace in a class file, the starter code has none, and a resource may name a class. */
    private static List<String> namedInTexts(List<String> classes, Lab lab, TestJar published) {
        Set<String> words = Stream.of(
                        published.sources(),
                        lab.skeleton(),
                        TestJar.read(lab.contractJar()).sources())
                .flatMap(sources -> sources.values().stream())
                .flatMap(JavaLexer::words)
                .collect(Collectors.toSet());
        String settings = Stream.concat(
                        published.resources().values().stream()
                                .map(bytes -> new String(bytes, StandardCharsets.ISO_8859_1)),
                        lab.manifest().setup().project().properties().values().stream())
                .collect(Collectors.joining("\n"));
        // A class of the students may have the same simple name as the course's, in another package.
        return classes.stream()
                .filter(name -> words.containsAll(List.of(name.split("/", -1)))
                        || (name.contains("/") && settings.contains(name.replace('/', '.'))))
                .toList();
    }

    /** A jar of tests without these classes. */
    public TestJar removedFrom(TestJar tests) {
        SortedMap<String, byte[]> classes = new TreeMap<>(tests.classes());
        classes.keySet().removeIf(name -> names.contains(outermost(name)));
        return new TestJar(classes, tests.sources(), tests.resources());
    }

    /** The files of a jar, without these classes, their sources and their Javadoc. */
    public SortedMap<String, byte[]> entriesOf(Path jar) throws IOException {
        SortedMap<String, byte[]> entries = Jars.read(jar, _ -> true);
        entries.entrySet().removeIf(entry -> isClosed(entry.getKey(), entry.getValue()));
        return entries;
    }

    /** The same as a jar. One that has none of these classes keeps its bytes. */
    public byte[] copyOf(Path jar) throws IOException {
        if (names.isEmpty()
                || entriesOf(jar).size() == Jars.read(jar, _ -> true).size()) {
            return Files.readAllBytes(jar);
        }
        Bundle copy = new Bundle();
        entriesOf(jar).forEach(copy::add);
        return copy.zipped();
    }

    private boolean isClosed(String path, byte[] contents) {
        if (path.endsWith(".java")) {
            return SourceOutline.of(new String(contents, StandardCharsets.UTF_8)).qualifiedTypes().stream()
                    .anyMatch(type -> names.contains(type.replace('.', '/')));
        }
        String name = path.replaceFirst("^META-INF/versions/\\d+/", "").replaceFirst("\\.[^/]*$", "");
        return path.matches(".*\\.(class|html)") && names.contains(outermost(name));
    }

    private static String outermost(String name) {
        return name.replaceFirst("(?<=[^/])\\$.*", "");
    }
}
