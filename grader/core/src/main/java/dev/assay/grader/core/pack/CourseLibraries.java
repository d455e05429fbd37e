package dev.assay.grader.core.pack;

import dev.assay.grader.input.junit.ClassReferences;
import dev.assay.grader.input.junit.CourseJar;
import dev.assay.grader.input.junit.LabTools;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.junit.TestLibraries;
import dev.assay.grader.input.lab.InvalidLab;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A course's own test libraries. They call student code and wrap the console, so the classes that the tests use become
 * part of the tests and are rewritten with them. Copies of the libraries that come with Assay are ignored.
 */
final class CourseLibraries implements AutoCloseable {
    private static final String CLASS = ".class";
    private static final int MAX_RESOURCE_BYTES = 256 << 10;

    /** Sources, Javadoc, signatures and module descriptors. */
    private static final Pattern UNUSED = Pattern.compile(
            ".*\\.(java|html)|(.*/)?module-info\\.class|META-INF/([^/]*\\.(MF|SF|RSA|DSA|EC|LIST)|maven/.*)");

    private final Map<Path, CourseJar> jars = new LinkedHashMap<>();

    /** Opens the files, except tools. Throws {@link InvalidLab} if one is not a jar. */
    CourseLibraries(List<Path> files) throws IOException {
        for (Path file : files.stream().filter(one -> !LabTools.isTool(one)).toList()) {
            try {
                jars.put(file, new CourseJar(file));
            } catch (InvalidLab e) {
                close();
                throw e;
            }
        }
    }

    /** The classes of these libraries that the tests need, and the small resources in their packages. A jar's copy of one of the solution's classes, given by binary name, must not take the place of the submitted one. */
    TestJar neededBy(Map<String, byte[]> tests, Set<String> solution, TestLibraries bundled) {
        SortedMap<String, byte[]> classes = ClassReferences.closure(
                tests.keySet(),
                name -> tests.containsKey(name) || solution.contains(name.replace('/', '.'))
                        ? tests.get(name)
                        : classFile(name, bundled));
        classes.keySet().removeAll(tests.keySet());
        Set<String> folders =
                classes.keySet().stream().map(CourseLibraries::folder).collect(Collectors.toSet());
        SortedMap<String, byte[]> resources = new TreeMap<>();
        for (Path used : providing(classes.keySet())) {
            for (String name : jars.get(used).paths()) {
                if (!name.endsWith(CLASS) && !UNUSED.matcher(name).matches() && folders.contains(folder(name))) {
                    byte[] bytes = jars.get(used).read(name);
                    if (bytes.length <= MAX_RESOURCE_BYTES) {
                        resources.putIfAbsent(name, bytes);
                    }
                }
            }
        }
        return new TestJar(classes, new TreeMap<>(), resources);
    }

    /**
     * The classes that may hold a course's answers: all those of its small jars, and those of its large ones that hidden
     * tests reach. The rest of a large jar is a library, which may load its classes by computed names.
     */
    List<String> courseClasses(TestJar hiddenTests) {
        Set<String> reached = ClassReferences.closure(
                        hiddenTests.classes().keySet(),
                        name -> hiddenTests.classes().containsKey(name) ? hiddenTests.classFile(name) : classFile(name))
                .keySet();
        return jars.keySet().stream()
                .filter(file -> !JUnitSources.isDependency(file))
                .map(file -> jars.get(file).classes())
                .flatMap(classes -> CourseJar.isSmall(classes)
                        ? classes.stream()
                        : classes.stream().filter(reached::contains))
                .sorted()
                .toList();
    }

    /** The jars that have any of these classes. */
    List<Path> providing(Set<String> classes) {
        return jars.keySet().stream()
                .filter(file -> classes.stream().anyMatch(jars.get(file)::has))
                .toList();
    }

    /** The class file with this internal name in the first jar that has one, or null. */
    byte[] classFile(String name) {
        return jars.values().stream()
                .filter(jar -> jar.has(name))
                .findFirst()
                .map(jar -> jar.classFile(name))
                .orElse(null);
    }

    /** Whether a jar looks like a published library, which may load its own classes by name. */
    boolean isPublished(Path file) {
        return jars.get(file).paths().stream().anyMatch(path -> path.matches("META-INF/(maven|services)/.+"));
    }

    /** The entries of one jar that takes the place of these. It has no class of the test frameworks that come with Assay. */
    SortedMap<String, byte[]> merged(Collection<Path> files, TestLibraries bundled) {
        SortedMap<String, byte[]> entries = new TreeMap<>();
        for (Path file : files) {
            for (String name : jars.get(file).paths()) {
                boolean isBundled = TestLibraries.FRAMEWORK_CLASS.matcher(name).matches()
                        && bundled.classFile(name.replace(CLASS, "")) != null;
                if (!isBundled && !UNUSED.matcher(name).matches()) {
                    entries.merge(
                            name,
                            jars.get(file).read(name),
                            (first, second) -> name.startsWith("META-INF/services/") ? lines(first, second) : first);
                }
            }
        }
        if (!entries.isEmpty()) {
            entries.put(
                    "META-INF/MANIFEST.MF",
                    "Manifest-Version: 1.0\nMulti-Release: true\n".getBytes(StandardCharsets.UTF_8));
        }
        return entries;
    }

    private static byte[] lines(byte[] first, byte[] second) {
        return ByteBuffer.allocate(first.length + 1 + second.length)
                .put(first)
                .put((byte) '\n')
                .put(second)
                .array();
    }

    private byte[] classFile(String name, TestLibraries bundled) {
        return jars.isEmpty() || bundled.classFile(name) != null ? null : classFile(name);
    }

    static String folder(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    @Override
    public void close() {
        jars.values().forEach(CourseJar::close);
    }
}
