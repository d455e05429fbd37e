package dev.assay.grader.pack;

import dev.assay.grader.compile.Compiled;
import dev.assay.grader.compile.Compiler;
import dev.assay.grader.intake.Diagnostic;
import dev.assay.grader.intake.SourceFile;
import dev.assay.grader.junit.TestJar;
import dev.assay.grader.junit.TestLibraries;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.InvalidLab;
import dev.assay.grader.pack.JUnitSources.Source;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.FieldModel;
import java.lang.classfile.FieldTransform;
import java.lang.classfile.attribute.ConstantValueAttribute;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The jars of a JUnit lab. Its tests are compiled once, against the reference solution.
 *
 * @param usedLibraries those of the course's libraries that the tests use
 */
public record JUnitBuild(TestJar contract, TestJar publicTests, TestJar hiddenTests, List<Path> usedLibraries) {
    /** Resources are sent to the test process with each submission. */
    private static final int MAX_RESOURCE_BYTES = 8 << 20;

    /**
     * Compiles a lab.
     *
     * @throws InvalidLab if the reference solution or the tests do not compile, or students have nothing to write
     */
    public static JUnitBuild of(JUnitSources sources, Installation installation, Compiler compiler) throws IOException {
        Map<String, byte[]> reference = classes(
                compiler.compileLab(files(sources.reference()), List.of()),
                "The solution does not compile. It can use the JDK, but no other library.");
        if (sources.testedClasses().isEmpty()) {
            throw new InvalidLab(List.of("the skeleton would contain the whole reference solution; write starter code"
                    + " that lacks the students' part, or enclose that part in // BEGIN SOLUTION and // END SOLUTION"));
        }
        TestLibraries bundled = new TestLibraries(installation);
        List<Path> classPath = Stream.concat(bundled.classPath().stream(), sources.libraries().stream())
                .toList();
        try (CourseLibraries libraries = new CourseLibraries(sources.libraries())) {
            Compilation compilation = new Compilation(compiler, classPath, reference);
            TestJar open = compilation.jar(sources.publicTests(), Map.of());
            TestJar hidden = compilation.jar(sources.hiddenTests(), open.classes());
            TestJar forOpen = libraries.neededBy(open.classes(), bundled);
            TestJar forAll = libraries.neededBy(open.with(hidden).classes(), bundled);
            SortedMap<String, byte[]> forHiddenOnly = new TreeMap<>(forAll.classes());
            forHiddenOnly.keySet().removeAll(forOpen.classes().keySet());
            open = open.with(forOpen);
            hidden = hidden.with(new TestJar(forHiddenOnly, forAll.sources(), forAll.resources()));
            TestJar all = open.with(hidden);
            requireSmall(all.resources());
            byte[] list = bundled.listFor(all.classes().values()).getBytes(StandardCharsets.UTF_8);
            TestJar contract = new TestJar(
                    new TreeMap<>(), byPath(sources.given()), new TreeMap<>(Map.of(TestLibraries.LIST, list)));
            return new JUnitBuild(
                    contract, open, hidden, libraries.providing(forAll.classes().keySet()));
        }
    }

    /** Compiles tests against the classes of the reference solution, given by binary name. */
    private record Compilation(Compiler compiler, List<Path> classPath, Map<String, byte[]> reference) {
        TestJar jar(JUnitSources.Tests tests, Map<String, byte[]> otherTests) {
            SortedMap<String, byte[]> classes = new TreeMap<>();
            if (!tests.sources().isEmpty()) {
                classes(
                                compile(tests.sources(), otherTests),
                                "The tests do not compile. They can use JUnit 4 and 5, AssertJ, Hamcrest, Truth, and"
                                        + " the jars of your course that you add with --lib.")
                        .forEach((name, bytes) -> classes.put(name.replace('.', '/'), bytes));
            }
            return new TestJar(classes, byPath(tests.sources()), tests.resources());
        }

        /**
         * javac copies the value of a constant into the code that uses it, so a test would check the reference's value
         * instead of the student's. Constants are therefore hidden, except where Java needs them, as in annotations.
         */
        private Compiled compile(List<Source> sources, Map<String, byte[]> otherTests) {
            Compiled compiled = compile(sources, otherTests, _ -> false);
            if (compiled instanceof Compiled.Diagnostics(List<Diagnostic> errors)) {
                String lines = errors.stream()
                        .flatMap(error -> sources.stream()
                                .filter(source -> source.place().equals(error.file()))
                                .flatMap(source -> source.text()
                                        .lines()
                                        .skip(Math.max(0, error.line() - 1))
                                        .limit(1)))
                        .collect(Collectors.joining("\n"));
                compiled = compile(sources, otherTests, lines::contains);
            }
            return compiled instanceof Compiled.Classes ? compiled : compile(sources, otherTests, _ -> true);
        }

        private Compiled compile(
                List<Source> sources, Map<String, byte[]> otherTests, Predicate<String> staysConstant) {
            Map<String, byte[]> visible = new TreeMap<>();
            otherTests.forEach((name, bytes) -> visible.put(name.replace('/', '.'), bytes));
            reference.forEach((name, bytes) -> visible.put(name, withoutConstants(bytes, staysConstant)));
            return compiler.compileLab(files(sources), classPath, visible);
        }
    }

    private static byte[] withoutConstants(byte[] classFile, Predicate<String> stays) {
        return ClassFile.of().transformClass(ClassFile.of().parse(classFile), (builder, element) -> {
            if (element instanceof FieldModel field
                    && !stays.test(field.fieldName().stringValue())) {
                builder.transformField(field, FieldTransform.dropping(ConstantValueAttribute.class::isInstance));
            } else {
                builder.with(element);
            }
        });
    }

    private static Map<String, byte[]> classes(Compiled compiled, String advice) {
        return switch (compiled) {
            case Compiled.Classes classes -> classes.bytes();
            case Compiled.Diagnostics(List<Diagnostic> errors) -> {
                List<String> problems =
                        new ArrayList<>(errors.stream().map(LabBuild::text).toList());
                problems.add(advice);
                throw new InvalidLab(problems);
            }
        };
    }

    private static void requireSmall(Map<String, byte[]> resources) {
        long bytes = resources.values().stream().mapToLong(one -> one.length).sum();
        if (bytes > MAX_RESOURCE_BYTES) {
            throw new InvalidLab(
                    List.of("the resources of the tests take %d KB, but the limit is %d KB; remove large files"
                            .formatted(bytes >> 10, MAX_RESOURCE_BYTES >> 10)));
        }
    }

    private static List<SourceFile> files(List<Source> sources) {
        return sources.stream()
                .map(source -> SourceFile.of(source.place(), source.text()))
                .toList();
    }

    private static SortedMap<String, String> byPath(List<Source> sources) {
        SortedMap<String, String> texts = new TreeMap<>();
        sources.forEach(source -> texts.put(source.path(), source.text()));
        return texts;
    }
}
