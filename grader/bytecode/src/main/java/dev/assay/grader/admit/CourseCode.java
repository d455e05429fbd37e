package dev.assay.grader.admit;

import dev.assay.grader.compile.Compiled;
import dev.assay.grader.intake.SourceOutline;
import dev.assay.grader.junit.ClassReferences;
import dev.assay.grader.junit.TestJar;
import dev.assay.grader.junit.TestLibraries;
import dev.assay.grader.lab.Capability;
import dev.assay.grader.lab.JUnitSetup;
import dev.assay.grader.lab.Lab;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The code that a JUnit lab gives to students: its libraries and supplied sources. Names are internal names. */
final class CourseCode {
    private final JUnitSetup setup;
    private final Map<String, byte[]> library;
    private final List<String> studentClasses;
    private final Map<String, String> givenSources;
    private final TestLibraries bundled;

    CourseCode(Lab lab, TestLibraries bundled) {
        this.setup = lab.manifest().setup();
        this.library = TestJar.read(lab.librariesJar()).classes();
        this.studentClasses = lab.manifest().junit().orElseThrow().classes();
        this.givenSources = TestJar.read(lab.contractJar()).sources();
        this.bundled = bundled;
    }

    boolean has(String name) {
        return library.containsKey(name);
    }

    /** Whether student code may use a library class. One that comes with Assay cannot be metered. */
    boolean allows(String name) {
        return has(name)
                && setup.allows(name)
                && !TestLibraries.FRAMEWORK_CLASS.matcher(name).matches()
                && (setup.has(Capability.UNMODIFIED_LIBRARIES) || bundled.classFile(name) == null);
    }

    /** The allowed classes that a submission names, and their supertypes. */
    Map<String, byte[]> allowedFor(Collection<byte[]> submission) {
        Map<String, byte[]> allowed = new TreeMap<>();
        Deque<String> next =
                new ArrayDeque<>(named(submission).stream().filter(this::allows).toList());
        while (!next.isEmpty()) {
            String name = next.pop();
            if (has(name) && allowed.put(name, library.get(name)) == null) {
                ClassModel type = ClassFile.of().parse(library.get(name));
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
        return library.isEmpty()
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
            Set<String> words = new HashSet<>();
            SourceOutline.tokens(givenSources.get(path), words::add);
            ClassReferences.of(bytes).stream()
                    .map(ClassNameForms::binary)
                    .filter(used -> compiled.bytes().containsKey(used)
                            && !studentClasses.contains(used)
                            && !compiled.isGiven(used))
                    .filter(used -> words.contains(used.replaceFirst(".*\\.", "")))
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
