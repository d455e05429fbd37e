package dev.assay.grader.core.pack;

import dev.assay.exam.protocol.EmbeddedDatabase;
import dev.assay.grader.bytecode.admit.SizeFactor;
import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.core.pack.JUnitSources.Source;
import dev.assay.grader.core.score.SensitiveUses;
import dev.assay.grader.core.stub.SkeletonStubs;
import dev.assay.grader.input.intake.Diagnostic;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.io.JavaLexer;
import dev.assay.grader.input.junit.ClassReferences;
import dev.assay.grader.input.junit.LabTools;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.junit.TestLibraries;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.JUnitSetup;
import dev.assay.grader.input.lab.Lab;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.FieldModel;
import java.lang.classfile.FieldTransform;
import java.lang.classfile.attribute.ConstantValueAttribute;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The jars of a JUnit lab. Its tests are compiled once, against the reference solution.
 *
 * @param usedLibraries those of the course's libraries that the lab needs, and its tools
 * @param libraries the entries of the jar of libraries that everyone gets whole; empty if there are none
 * @param reference the classes of the reference solution, by binary name
 */
public record JUnitBuild(
        TestJar contract,
        TestJar publicTests,
        TestJar hiddenTests,
        List<Path> usedLibraries,
        SortedMap<String, byte[]> libraries,
        Map<String, byte[]> reference) {
    private static final Pattern IMPORT = Pattern.compile("(?m)(?<=^|;)\\s*import\\s+(?:static\\s+)?([\\w.*]+);");

    /** Resources are sent to the test process with each submission. */
    public static final int MAX_RESOURCE_BYTES = 8 << 20;

    /** The limit on all resources, including input and output cases. */
    public static final int MAX_CASE_BYTES = 64 << 20;

    /**
     * Compiles a lab.
     *
     * @throws InvalidLab if the reference solution or the tests do not compile, or students have nothing to write
     */
    public static JUnitBuild of(JUnitSources sources, Installation installation, Compiler compiler) throws IOException {
        if (sources.reference().isEmpty()) {
            throw InvalidLab.withoutSolution();
        }
        int release = sources.setup().release();
        List<Path> forSolution = sources.solutionClassPath(installation);
        Map<String, byte[]> reference = classes(
                compiler.compileLab(files(sources.reference()), forSolution, Map.of(), release),
                "The solution does not compile.");
        if (reference.isEmpty()) {
            throw new InvalidLab(List.of("the solution declares no class; name its folder with --solution"));
        }
        if (sources.testedClasses().isEmpty()) {
            throw new InvalidLab(List.of("the skeleton would contain the whole reference solution; write starter code"
                    + " that lacks the students' part, or enclose that part in // BEGIN SOLUTION and // END SOLUTION"));
        }
        int sizeFactor =
                SizeFactor.of(sources.reference().stream().map(Source::text).toList(), reference.values());
        TestLibraries bundled = new TestLibraries(installation, sources.tools());
        List<Path> classPath = new TestLibraries(installation, sources.libraries()).classPath();
        try (CourseLibraries libraries = new CourseLibraries(sources.libraries())) {
            Compilation compilation = new Compilation(compiler, classPath, reference, release);
            TestJar open = compilation.jar(sources.publicTests(), Map.of());
            TestJar hidden = compilation.jar(sources.hiddenTests(), open.classes());
            TestJar forOpen = libraries.neededBy(open.classes(), reference.keySet(), bundled);
            TestJar forAll = libraries.neededBy(open.with(hidden).classes(), reference.keySet(), bundled);
            Set<Path> whole = wholeLibraries(sources, reference, forOpen, libraries);
            SortedMap<String, byte[]> merged = libraries.merged(whole, bundled);
            whole.addAll(libraries.providing(forAll.classes().keySet()));
            List<byte[]> code =
                    new ArrayList<>(open.with(hidden).with(forAll).classes().values());
            List<String> imported = List.of();
            if (sources.setup().project().usesTestLibraries()) {
                code.addAll(reference.values());
                imported = imports(sources).map(name -> name.replace('.', '/')).toList();
            }
            String list = bundled.listFor(code, imported);
            String needed = neededClasses(open.with(hidden), reference);
            if (sources.setup().has(Capability.UNMODIFIED_LIBRARIES)) {
                TestJar linked = linkedTo(reference, merged, libraries, bundled);
                forOpen = without(forOpen, merged.keySet()).with(linked);
                forAll = without(forAll, merged.keySet()).with(linked);
            }
            SortedMap<String, byte[]> forHiddenOnly = new TreeMap<>(forAll.classes());
            forHiddenOnly.keySet().removeAll(forOpen.classes().keySet());
            open = open.with(forOpen);
            hidden = hidden.with(new TestJar(forHiddenOnly, forAll.sources(), forAll.resources()));
            TestJar all = open.with(hidden);
            Map<String, byte[]> withoutCases = new TreeMap<>(all.resources());
            withoutCases.keySet().removeIf(path -> path.startsWith(JUnitSources.CASES));
            requireSmall(withoutCases, MAX_RESOURCE_BYTES);
            requireSmall(all.resources(), MAX_CASE_BYTES);
            SortedMap<String, byte[]> facts = new TreeMap<>(Map.of(
                    TestLibraries.LIST,
                    list.getBytes(StandardCharsets.UTF_8),
                    SkeletonStubs.STARTER,
                    starterStubs(sources, forSolution, reference, compiler).getBytes(StandardCharsets.UTF_8),
                    TestJar.NEEDED,
                    needed.getBytes(StandardCharsets.UTF_8)));
            if (sizeFactor > 1) {
                facts.put(TestJar.SIZE_FACTOR, String.valueOf(sizeFactor).getBytes(StandardCharsets.UTF_8));
            }
            if (whole.addAll(sources.tools())) {
                facts.put(LabTools.LIST, LabTools.list(sources.tools()).getBytes(StandardCharsets.UTF_8));
            }
            TestJar contract = new TestJar(new TreeMap<>(), byPath(sources.given()), facts);
            return new JUnitBuild(contract, open, hidden, List.copyOf(whole), merged, reference);
        }
    }

    /** Starter code need not compile. Its stubs are then recognized only if they look like those that Assay writes. */
    private static String starterStubs(
            JUnitSources sources, List<Path> classPath, Map<String, byte[]> reference, Compiler compiler) {
        return !sources.starter().isEmpty()
                        && compiler.compileLab(
                                        files(sources.starter()),
                                        classPath,
                                        reference,
                                        sources.setup().release())
                                instanceof Compiled.Classes starter
                ? SkeletonStubs.listOf(starter.bytes(), reference)
                : "";
    }

    /** Writes the jars and the tools into the folder of a built lab, and returns their paths in it. */
    public Set<String> write(Path folder, JUnitSetup setup) throws IOException {
        SortedMap<String, byte[]> hidden = hiddenTests.entries();
        if (setup.allowsAll()) {
            hidden.put(Lab.SOLUTION_USES, SensitiveUses.listOf(reference.values()));
        }
        Map<String, SortedMap<String, byte[]>> jars = new TreeMap<>(
                Map.of("contract.jar", contract.entries(), "public.jar", publicTests.entries(), "hidden.jar", hidden));
        if (!libraries.isEmpty()) {
            jars.put(Lab.LIBRARIES, libraries);
        }
        for (var jar : jars.entrySet()) {
            PackFiles.write(folder.resolve(jar.getKey()), PackFiles.jar(jar.getValue()));
        }
        Set<String> written = new TreeSet<>(jars.keySet());
        for (var tool : LabTools.files(usedLibraries).entrySet()) {
            String path = LabTools.FOLDER + "/" + tool.getKey();
            PackFiles.write(folder.resolve(path), Files.readAllBytes(tool.getValue()));
            written.add(path);
        }
        return written;
    }

    /** The jars that the solution uses or may use. The standard runtime adds published libraries, but none that only hidden tests use. */
    private static Set<Path> wholeLibraries(
            JUnitSources sources, Map<String, byte[]> reference, TestJar forPublicTests, CourseLibraries libraries) {
        List<String> named = reference.values().stream()
                .flatMap(bytes -> ClassReferences.of(bytes).stream())
                .toList();
        Set<Path> whole = new LinkedHashSet<>(libraries.providing(ClassReferences.closure(
                        named, name -> reference.containsKey(name.replace('/', '.')) ? null : libraries.classFile(name))
                .keySet()));
        // Annotations that the compiler discards leave no trace in class files.
        whole.addAll(libraries.providing(imports(sources)
                .filter(name -> !reference.containsKey(name))
                .map(name -> name.replace('.', '/'))
                .collect(Collectors.toSet())));
        for (String name : sources.setup().project().mainLibraries()) {
            whole.add(sources.libraries().stream()
                    .filter(jar -> jar.getFileName().toString().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new InvalidLab(
                            List.of("lab.json: mainLibraries names %s, which is not in the lab's folder lib"
                                    .formatted(name)))));
        }
        if (sources.setup().has(Capability.UNMODIFIED_LIBRARIES)) {
            sources.libraries().stream().filter(JUnitSources::isDependency).forEach(whole::add);
            libraries.providing(forPublicTests.classes().keySet()).stream()
                    .filter(libraries::isPublished)
                    .forEach(whole::add);
        }
        if (sources.setup().usesDatabase()) {
            whole.addAll(libraries.providing(Stream.of(EmbeddedDatabase.values())
                    .map(EmbeddedDatabase::driver)
                    .collect(Collectors.toSet())));
        }
        List<Path> leaking = new ArrayList<>(libraries.providing(sources.testedClasses().stream()
                .map(name -> name.replace('.', '/'))
                .collect(Collectors.toSet())));
        leaking.retainAll(whole);
        if (!leaking.isEmpty()) {
            throw new InvalidLab(List.of(
                    "%s has a class that students must write, and they would get this jar. Remove the class from it, or mark its source with --supplied."
                            .formatted(leaking.getFirst())));
        }
        return whole;
    }

    private static Stream<String> imports(JUnitSources sources) {
        return sources.reference().stream()
                .flatMap(source -> IMPORT.matcher(source.text()).results())
                .map(found -> found.group(1));
    }

    /** The classes of the jars that name a class of the solution or share its package. They need the submission's loader. */
    private static TestJar linkedTo(
            Map<String, byte[]> reference,
            Map<String, byte[]> merged,
            CourseLibraries libraries,
            TestLibraries bundled) {
        Set<String> packages = reference.keySet().stream()
                .map(name -> CourseLibraries.folder(name.replace('.', '/')))
                .collect(Collectors.toSet());
        Set<String> linking = merged.keySet().stream()
                .filter(path -> path.endsWith(".class") && !path.startsWith("META-INF/"))
                .filter(path -> packages.contains(CourseLibraries.folder(path))
                        || ClassReferences.of(merged.get(path)).stream()
                                .anyMatch(name -> reference.containsKey(name.replace('/', '.'))))
                .map(path -> path.replace(".class", ""))
                .collect(Collectors.toSet());
        SortedMap<String, byte[]> classes = new TreeMap<>();
        libraries.merged(libraries.providing(linking), bundled).keySet().stream()
                .filter(path -> path.endsWith(".class") && merged.containsKey(path))
                .forEach(path -> classes.put(path.replace(".class", ""), merged.get(path)));
        return new TestJar(classes, new TreeMap<>(), new TreeMap<>());
    }

    private static TestJar without(TestJar jar, Set<String> entries) {
        SortedMap<String, byte[]> classes = new TreeMap<>(jar.classes());
        classes.keySet().removeIf(name -> entries.contains(name + ".class"));
        SortedMap<String, byte[]> resources = new TreeMap<>(jar.resources());
        resources.keySet().removeAll(entries);
        return new TestJar(classes, jar.sources(), resources);
    }

    /** The solution's top-level classes whose names are in the tests, in code or in strings, one per line. */
    private static String neededClasses(TestJar tests, Map<String, byte[]> reference) {
        Set<String> words = new HashSet<>();
        for (String text : tests.sources().values()) {
            JavaLexer.words(text).forEach(words::add);
            reference.keySet().stream()
                    .filter(name -> text.contains('"' + name + '"'))
                    .forEach(name -> words.add(name.replaceFirst(".*\\.", "")));
        }
        return reference.keySet().stream()
                .filter(name -> words.contains(name.replaceFirst(".*\\.", "")))
                .map(name -> name + "\n")
                .collect(Collectors.joining());
    }

    /** Compiles tests against the classes of the reference solution, given by binary name. */
    private record Compilation(Compiler compiler, List<Path> classPath, Map<String, byte[]> reference, int release) {
        TestJar jar(JUnitSources.Tests tests, Map<String, byte[]> otherTests) {
            SortedMap<String, byte[]> classes = new TreeMap<>();
            if (!tests.sources().isEmpty()) {
                classes(compile(tests.sources(), otherTests), "The tests do not compile.")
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
            return compiler.compileLab(files(sources), classPath, visible, release);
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
                // A missing package causes many other errors.
                List<String> missing = errors.stream()
                        .filter(JUnitBuild::isMissingPackage)
                        .map(LabBuild::text)
                        .toList();
                throw new InvalidLab(
                        missing.isEmpty()
                                ? Stream.concat(errors.stream().map(LabBuild::text), Stream.of(advice))
                                        .toList()
                                : List.of(
                                        missing.getFirst(),
                                        advice
                                                + " Add what is missing with --lib JAR, --dependency GROUP:ARTIFACT:VERSION or --shared DIR, or choose other tests with --tests."));
            }
        };
    }

    /** Whether a compile error is about a package that is not on the class path. */
    public static boolean isMissingPackage(Diagnostic error) {
        return error.message().matches("package .* does not exist");
    }

    /** Whether a compile error is about a class, member or package that this version of JUnit lacks. */
    public static boolean isMissingFromJUnit(Diagnostic error) {
        return error.message().matches("(?s)(cannot find symbol.*location: \\S+|package) org\\.junit\\.jupiter\\..*");
    }

    private static void requireSmall(Map<String, byte[]> resources, int maxBytes) {
        long bytes = resources.values().stream().mapToLong(one -> one.length).sum();
        if (bytes > maxBytes) {
            throw new InvalidLab(List.of(
                    "the resources of the tests take %d KB, but the limit is %d KB; remove large files, such as %s"
                            .formatted(
                                    bytes >> 10,
                                    maxBytes >> 10,
                                    Collections.max(
                                            resources.keySet(),
                                            Comparator.comparingInt(path -> resources.get(path).length)))));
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
