package dev.assay.grader.admit;

import dev.assay.grader.compile.Compiled;
import dev.assay.grader.junit.ClassReferences;
import dev.assay.grader.junit.TestJar;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A class with a forbidden supertype keeps a whole submission from running. Assignments often have such a class beside
 * the tested ones, for example a window. It is left out, with the classes that use it, if the tests name none of them.
 */
final class UntestedClasses {
    private UntestedClasses() {}

    /** The submission without those classes, which are reported; or all of it, if the tests name one of them. */
    static Compiled.Classes leaveOut(
            Compiled.Classes submission, TestJar tests, AllowList allowed, RefusalCollector findings) {
        SortedMap<String, String> forbidden = forbiddenSupertypes(submission.bytes(), allowed);
        if (forbidden.isEmpty()) {
            return submission;
        }
        Map<String, List<String>> users = new HashMap<>();
        submission
                .bytes()
                .forEach((name, bytes) -> named(bytes)
                        .forEach(used -> users.computeIfAbsent(used, _ -> new ArrayList<>())
                                .add(name)));
        SortedMap<String, byte[]> kept = new TreeMap<>(submission.bytes());
        List<String> next = new ArrayList<>(forbidden.keySet());
        while (!next.isEmpty()) {
            String name = next.removeLast();
            if (kept.remove(name) != null) {
                next.addAll(users.getOrDefault(name, List.of()));
            }
        }
        Set<String> all = submission.bytes().keySet();
        if (tests.classes().values().stream()
                .flatMap(UntestedClasses::named)
                .anyMatch(name -> all.contains(name) && !kept.containsKey(name))) {
            return submission;
        }
        forbidden.forEach((name, supertype) -> findings.addTrapped(
                name,
                0,
                Refusal.Rule.UNLISTED,
                "%s and the classes that use it were left out, because it inherits from %s, which may not be used"
                        .formatted(ClassNameForms.shown(name), ClassNameForms.shown(supertype)),
                "nothing else, as long as no test needs these classes"));
        return new Compiled.Classes(kept, submission.sources(), submission.warnings());
    }

    /** For each class that has one, its first direct supertype that is not allowed. All names are binary names. */
    private static SortedMap<String, String> forbiddenSupertypes(Map<String, byte[]> classes, AllowList allowed) {
        SortedMap<String, String> found = new TreeMap<>();
        classes.forEach((name, bytes) -> {
            ClassModel type = ClassFile.of().parse(bytes);
            Stream.concat(type.superclass().stream(), type.interfaces().stream())
                    .map(parent -> ClassNameForms.binary(parent.asInternalName()))
                    .filter(parent -> !classes.containsKey(parent) && !allowed.admits(parent))
                    .findFirst()
                    .ifPresent(parent -> found.put(name, parent));
        });
        return found;
    }

    private static Stream<String> named(byte[] classFile) {
        return ClassReferences.of(classFile).stream().map(ClassNameForms::binary);
    }
}
