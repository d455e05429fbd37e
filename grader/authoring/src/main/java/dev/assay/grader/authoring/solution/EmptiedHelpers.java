package dev.assay.grader.authoring.solution;

import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.input.junit.ClassReferences;
import dev.assay.grader.input.junit.TestJar;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds emptied files from which the tests of a JUnit lab take their expected values. With the solution's copy of such
 * a file, tests start to reject a program that does nothing.
 *
 * @param empty the classes of {@code skeleton}, with methods that do nothing
 */
public record EmptiedHelpers(Compiled.Classes skeleton, Compiled.Classes empty, Compiled.Classes reference) {
    /** Each file costs up to two gradings. */
    private static final int MAX_FILES = 30;

    /**
     * The sorted paths of those files.
     *
     * @param isRejected tells whether a program fails an assertion in a test that {@link #empty} passes
     */
    public List<String> find(TestJar tests, Predicate<Compiled.Classes> isRejected) {
        List<List<String>> named = tests.classes().values().stream()
                .flatMap(bytes -> ClassReferences.of(bytes).stream())
                .map(name -> reference.sources().get(name.replace('/', '.')))
                .filter(Objects::nonNull)
                .distinct()
                .limit(MAX_FILES)
                .map(file -> classesIn(List.of(file)))
                .toList();
        Set<String> found = new TreeSet<>();
        // Each file is tried alone, and then with those that it uses, because a helper may have helpers of its own.
        List<List<String>> trials = Stream.concat(named.stream(), named.stream().map(this::withUsedClasses))
                .map(this::emptiedFiles)
                .distinct()
                .sorted(Comparator.comparingInt(List::size))
                .toList();
        for (List<String> files : trials) {
            if (!files.isEmpty() && Collections.disjoint(files, found) && isRejected.test(restoring(files))) {
                found.addAll(files);
            }
        }
        return List.copyOf(found);
    }

    private Set<String> withUsedClasses(List<String> classes) {
        return ClassReferences.closure(classes, name -> reference.bytes().get(name.replace('/', '.')))
                .keySet();
    }

    private List<String> emptiedFiles(Collection<String> classes) {
        return classes.stream()
                .map(name -> name.replace('/', '.'))
                .filter(name ->
                        !Arrays.equals(skeleton.bytes().get(name), empty.bytes().get(name)))
                .map(reference.sources()::get)
                .distinct()
                .toList();
    }

    private List<String> classesIn(List<String> files) {
        return reference.bytes().keySet().stream()
                .filter(name -> files.contains(reference.sources().get(name)))
                .toList();
    }

    private Compiled.Classes restoring(List<String> files) {
        SortedMap<String, byte[]> bytes = new TreeMap<>(empty.bytes());
        classesIn(files).forEach(name -> bytes.put(name, reference.bytes().get(name)));
        Map<String, String> sources = new TreeMap<>(reference.sources());
        sources.putAll(empty.sources());
        return new Compiled.Classes(bytes, sources, empty.warnings(), empty.given(), empty.files());
    }
}
