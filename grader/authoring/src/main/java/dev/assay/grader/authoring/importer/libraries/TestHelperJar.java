package dev.assay.grader.authoring.importer.libraries;

import dev.assay.grader.core.pack.JUnitBuild;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.input.junit.ClassReferences;
import dev.assay.grader.input.junit.CourseJar;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.junit.TestLibraries;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.reflect.AccessFlag;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A jar with test helpers. Students get its other classes, except those that only the tests reach, which may hold the
 * answers. A helper is a class that uses a test framework. In a course's own jar, so is a class that only the tests
 * reach, if it {@linkplain #mayJudge may judge a result}.
 *
 * <p>Suppose that a test calls {@code Expect}, which calls JUnit and {@code Answers}, and that the solution calls
 * {@code Halves}. Then {@code Expect}, {@code Answers} and any class that calls one of them are closed. {@code Halves}
 * is open, and so is a class that nothing calls.
 *
 * @param open internal names
 * @param closed internal names
 */
public record TestHelperJar(NavigableSet<String> open, NavigableSet<String> closed) {
    private static final Pattern NAMED_LIKE_ANSWERS =
            Pattern.compile("(?i).*(answer|expected|oracle|reference|solution)[^/]*");
    private static final Set<String> COMMON_METHODS = Set.of("equals", "hashCode", "toString", "main");

    /**
     * Divides a jar's classes; empty if none of them is a helper.
     *
     * @param jar the file that has the classes
     * @param ofSolution the library classes that the solution reaches
     * @param isSuspect further classes to close unless the solution reaches them
     */
    public static Optional<TestHelperJar> of(
            Path jar, List<String> classes, JUnitBuild build, Set<String> ofSolution, Predicate<String> isSuspect) {
        Function<String, byte[]> library = name -> build.libraries().get(name + ".class");
        Map<String, Set<String>> references = new HashMap<>();
        classes.forEach(name -> references.put(name, ClassReferences.of(library.apply(name))));
        NavigableSet<String> closed = new TreeSet<>(classes);
        closed.removeIf(
                name -> references.get(name).stream().noneMatch(TestLibraries.FRAMEWORK_CLASS.asMatchPredicate()));
        boolean isOfCourse = !JUnitSources.isDependency(jar) && CourseJar.isSmall(classes);
        if (closed.isEmpty() && !isOfCourse) {
            return Optional.empty();
        }
        TestJar tests = build.publicTests().with(build.hiddenTests());
        List<String> roots = new ArrayList<>(tests.classes().keySet());
        roots.removeIf(name -> !tests.sources().containsKey(tests.sourceOf(name)));
        Set<String> ofTests =
                reached(roots, name -> tests.classes().getOrDefault(name, library.apply(name)), build.libraries());
        List<String> onlyOfTests = classes.stream()
                .filter(name -> !ofSolution.contains(name) && (ofTests.contains(name) || isSuspect.test(name)))
                .toList();
        if (closed.isEmpty() && onlyOfTests.stream().noneMatch(name -> mayJudge(name, references.get(name), build))) {
            return Optional.empty();
        }
        closed.addAll(onlyOfTests);
        NavigableSet<String> open = new TreeSet<>(classes);
        do {
            open.removeAll(closed);
        } while (closed.addAll(open.stream()
                .filter(name -> !Collections.disjoint(references.get(name), closed))
                .toList()));
        return Optional.of(new TestHelperJar(open, closed));
    }

    /** Whether a class can fail a test, is named like a model answer, or has the shape of a class of the solution. */
    private static boolean mayJudge(String name, Set<String> references, JUnitBuild build) {
        ClassModel type = ClassFile.of().parse(build.libraries().get(name + ".class"));
        // A data structure that asserts its own invariants refers to the error too.
        boolean asserts =
                type.fields().stream().anyMatch(field -> field.fieldName().equalsString("$assertionsDisabled"));
        if ((references.contains("java/lang/AssertionError") && !asserts)
                || NAMED_LIKE_ANSWERS.matcher(name).matches()) {
            return true;
        }
        Set<String> own = methods(type);
        return !own.isEmpty()
                && build.reference().values().stream()
                        .map(bytes -> methods(ClassFile.of().parse(bytes)))
                        .anyMatch(theirs -> !theirs.isEmpty() && (theirs.containsAll(own) || own.containsAll(theirs)));
    }

    /** The names and descriptors of a top-level class's particular methods. Nested classes, such as iterators, have none. */
    private static Set<String> methods(ClassModel type) {
        if (type.thisClass().asInternalName().contains("$")) {
            return Set.of();
        }
        return type.methods().stream()
                .filter(method -> !method.flags().has(AccessFlag.PRIVATE))
                .filter(method -> !method.methodName().stringValue().startsWith("<"))
                .filter(method -> !COMMON_METHODS.contains(method.methodName().stringValue()))
                .map(method -> method.methodName().stringValue() + method.methodType())
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * The classes that some classes name, also in strings or through a service that they load, to any depth.
     *
     * @param classFiles returns a class file by internal name, or null
     * @param libraries the entries of the libraries' jar
     */
    public static Set<String> reached(
            List<String> roots, Function<String, byte[]> classFiles, Map<String, byte[]> libraries) {
        Set<String> names = new HashSet<>(roots);
        while (true) {
            SortedMap<String, byte[]> found = ClassReferences.closure(names, classFiles);
            Stream<String> providers = found.keySet().stream()
                    .flatMap(name -> Stream.ofNullable(libraries.get("META-INF/services/" + name.replace('/', '.'))))
                    .flatMap(file -> Stream.of(new String(file, StandardCharsets.UTF_8).split("[\\s#]+", -1)));
            Stream<String> literals = new TestJar(found, new TreeMap<>(), new TreeMap<>()).literals();
            if (!names.addAll(Stream.concat(providers, literals)
                    .map(text -> text.replace('.', '/'))
                    .toList())) {
                return found.keySet();
            }
        }
    }
}
