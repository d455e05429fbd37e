package dev.assay.grader.bytecode.admit;

import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.bytecode.weave.classes.Hierarchy;
import dev.assay.grader.bytecode.weave.relocation.Relocation;
import dev.assay.grader.input.intake.SourceOutline;
import dev.assay.grader.input.io.JavaLexer;
import dev.assay.grader.input.junit.ClassReferences;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.junit.TestLibraries;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.JUnitSetup;
import dev.assay.grader.input.lab.Lab;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.MethodModel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The code that a JUnit lab gives to students: its libraries and supplied sources. Names are internal names. */
final class CourseCode {
    /** Methods of the test frameworks with which student code could change what a test's own calls do, or run a method by name. */
    private static final String INTERFERING =
            "mock(Static|Construction|Singleton|itoSession|ingDetails).*|framework|withSettings|run.*|setName";

    /** What a source or class file contains if it can reach a class, a member or a resource by its name. */
    private static final Pattern REFLECTS = Pattern.compile(
            "java.lang.reflect|java.beans|javax.script|sun.misc|ObjectInputStream|ServiceLoader|ClassLoader"
                    + "|forName|getDeclared|getField|getMethod|newInstance|findStatic|findConstructor|getResource");

    private final JUnitSetup setup;
    private final Map<String, byte[]> library;
    private final List<String> studentClasses;
    private final Map<String, String> givenSources;
    private final int sizeFactor;
    private final TestLibraries bundled;

    CourseCode(Lab lab, TestLibraries bundled) {
        this.setup = lab.manifest().setup();
        this.library = TestJar.read(lab.librariesJar()).classes();
        this.studentClasses = lab.manifest().junit().orElseThrow().classes();
        TestJar contract = TestJar.read(lab.contractJar());
        this.givenSources = contract.sources();
        this.sizeFactor = contract.sizeFactor();
        this.bundled = bundled;
    }

    private CourseCode(CourseCode other, JUnitSetup setup) {
        this.setup = setup;
        this.library = other.library;
        this.studentClasses = other.studentClasses;
        this.givenSources = other.givenSources;
        this.sizeFactor = other.sizeFactor;
        this.bundled = other.bundled;
    }

    /** The same lab with further entries in {@code libraryClasses}. */
    CourseCode allowing(Set<String> further) {
        return new CourseCode(this, setup.allowing(further));
    }

    boolean hasLibraries() {
        return !library.isEmpty();
    }

    int sizeFactor() {
        return sizeFactor;
    }

    boolean has(String name) {
        return library.containsKey(name);
    }

    /** The class file of a class of the lab's libraries or of those that come with Assay, or null. */
    byte[] anyClassFile(String name) {
        byte[] bytes = bundled.classFile(name);
        return bytes != null ? bytes : library.get(name);
    }

    /** The library classes that student code may use, and that are rewritten with it. */
    Map<String, byte[]> offered() {
        Map<String, byte[]> offered = new TreeMap<>(library);
        offered.keySet().removeIf(name -> setup.has(Capability.UNMODIFIED_LIBRARIES) || !allows(name));
        return offered;
    }

    /** Whether students have to write this top-level class. */
    boolean isForStudents(String name) {
        return studentClasses.contains(ClassNameForms.binary(name));
    }

    /** Whether student code may use a library class. One that comes with Assay cannot be metered. */
    boolean allows(String name) {
        boolean isUnmodified = setup.has(Capability.UNMODIFIED_LIBRARIES);
        if (TestLibraries.FRAMEWORK_CLASS.matcher(name).matches()) {
            return isUnmodified
                    && setup.project().usesTestLibraries()
                    && setup.libraryClasses().contains(ClassNameForms.binary(TestLinkage.outermost(name)))
                    && bundled.classFile(name) != null;
        }
        return has(name) && setup.allows(name) && (isUnmodified || bundled.classFile(name) == null);
    }

    /** A list with the JDK classes that the lab names, and the types that student code needs to call its libraries. */
    AllowList extend(AllowList list) {
        AllowList extended = allowsReflectivePackage(setup, library) ? list.and("allow-list-libraries.txt") : list;
        if (setup.usesDatabase()) {
            extended = extended.and("allow-list-jdbc.txt");
        }
        Map<String, Boolean> decided = new ConcurrentHashMap<>();
        return setup.has(Capability.UNMODIFIED_LIBRARIES)
                        && !setup.libraryClasses().isEmpty()
                ? extended.andClasses(name -> decided.computeIfAbsent(ClassNameForms.internal(name), this::allowsOfJdk))
                : extended;
    }

    /** An import lists the packages of a library by itself. Such an entry must not open the JDK's package of that name. */
    private boolean allowsOfJdk(String name) {
        return setup.allows(name)
                && Hierarchy.jdkBytes(name) != null
                && library.keySet().stream().map(Relocation::packageOf).noneMatch(Relocation.packageOf(name)::equals);
    }

    /** Whether a package that uses reflection is allowed as a whole. An import does that only for a whole library. */
    static boolean allowsReflectivePackage(JUnitSetup setup, Map<String, byte[]> library) {
        return library.keySet().stream()
                .filter(name -> setup.allows(name.replaceFirst("[^/]*$", "*")))
                .flatMap(name -> ClassReferences.of(library.get(name)).stream())
                .anyMatch(name -> name.matches("java/lang/reflect/(Field|Method|Constructor)"));
    }

    /**
     * An entry of {@code libraryClasses}, a library class or a given source through which student code may reach
     * reflection. Whatever the lab allows of the JDK or of a test framework counts, because the allow-list left it out.
     */
    Optional<String> wayToReflection() {
        Set<String> ofLibraries = library.keySet().stream()
                .map(name -> ClassNameForms.binary(TestLinkage.outermost(name)))
                .flatMap(name -> Stream.of(name, name.substring(0, name.lastIndexOf('.') + 1) + "*"))
                .collect(Collectors.toSet());
        List<String> allowed = library.keySet().stream().filter(this::allows).toList();
        return setup.libraryClasses().stream()
                .filter(entry -> !ofLibraries.contains(entry))
                .findFirst()
                .or(() -> allowed.stream().filter(this::reflects).findFirst())
                .or(() -> ClassReferences.closure(allowed, library::get).keySet().stream()
                        .filter(this::reflects)
                        .findFirst())
                .or(() -> givenSources.keySet().stream()
                        .filter(_ -> setup.has(Capability.UNMODIFIED_LIBRARIES))
                        .filter(path -> REFLECTS.matcher(givenSources.get(path)).find()
                                || namesLibrary(givenSources.get(path), ofLibraries))
                        .findFirst());
    }

    private boolean reflects(String name) {
        return REFLECTS.matcher(new String(library.get(name), StandardCharsets.ISO_8859_1))
                .find();
    }

    /** Given code may call a library that students may not. */
    private static boolean namesLibrary(String source, Set<String> classesAndPackages) {
        return source.lines()
                .filter(line -> line.startsWith("import "))
                .anyMatch(line -> classesAndPackages.contains(line.replaceAll("import |;.*|\\s", "")));
    }

    /** A library class as student code sees it, or null. */
    private byte[] visible(String name) {
        byte[] framework = TestLibraries.FRAMEWORK_CLASS.matcher(name).matches() ? bundled.classFile(name) : null;
        return framework == null
                ? library.get(name)
                : ClassFile.of()
                        .transformClass(
                                ClassFile.of().parse(framework),
                                ClassTransform.dropping(part -> part instanceof MethodModel method
                                        && method.methodName().stringValue().matches(INTERFERING)));
    }

    /** The allowed classes that a submission names, and their supertypes. */
    Map<String, byte[]> allowedFor(Collection<byte[]> submission) {
        Map<String, byte[]> allowed = new TreeMap<>();
        Deque<String> next =
                new ArrayDeque<>(named(submission).stream().filter(this::allows).toList());
        while (!next.isEmpty()) {
            String name = next.pop();
            byte[] bytes = allowed.containsKey(name) ? null : visible(name);
            if (bytes != null) {
                allowed.put(name, bytes);
                ClassModel type = ClassFile.of().parse(bytes);
                Stream.concat(type.superclass().stream(), type.interfaces().stream())
                        .forEach(parent -> next.add(parent.asInternalName()));
            }
        }
        return allowed;
    }

    /** The library classes that have to be rewritten with some classes. The standard runtime loads them as they are. */
    Map<String, byte[]> rewrittenWith(Collection<byte[]> classes) {
        return setup.has(Capability.UNMODIFIED_LIBRARIES)
                ? Map.of()
                : ClassReferences.closure(
                        named(classes),
                        name -> has(name) && bundled.classFile(name) == null ? library.get(name) : null);
    }

    private List<String> named(Collection<byte[]> classes) {
        return library.isEmpty() && !setup.project().usesTestLibraries()
                ? List.of()
                : classes.stream()
                        .flatMap(bytes -> ClassReferences.of(bytes).stream())
                        .toList();
    }

    /** Refuses a class that changes what a name means in a supplied source, such as the student's own {@code Objects}. */
    void refuseCapturedNames(Compiled.Classes compiled, RefusalCollector findings) {
        compiled.bytes().forEach((name, bytes) -> {
            String path = compiled.sources().get(name);
            if (!compiled.isGiven(name) || !setup.supplied().contains(path)) {
                return;
            }
            ClassReferences.of(bytes).stream()
                    .map(ClassNameForms::binary)
                    .filter(used -> compiled.bytes().containsKey(used)
                            && !studentClasses.contains(used)
                            && !compiled.isGiven(used))
                    .filter(used ->
                            JavaLexer.words(givenSources.get(path)).anyMatch(used.replaceFirst(".*\\.", "")::equals))
                    .filter(used -> givenSources.values().stream()
                            .noneMatch(text ->
                                    SourceOutline.of(text).qualifiedTypes().contains(used)))
                    .forEach(used -> findings.add(
                            used,
                            0,
                            Refusal.Rule.UNLISTED,
                            "the class %s would replace a class that the course's %s uses".formatted(used, path),
                            "another name"));
        });
    }
}
