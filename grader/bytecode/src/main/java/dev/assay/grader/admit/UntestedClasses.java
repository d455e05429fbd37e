package dev.assay.grader.admit;

import dev.assay.grader.compile.Compiled;
import dev.assay.grader.junit.ClassReferences;
import dev.assay.grader.junit.TestJar;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A class with a forbidden supertype keeps a whole submission from running. Assignments often have such a class beside
 * the tested ones, for example a window. It is left out, with the classes that use it, if the tests name none of them.
 */
final class UntestedClasses {
    private UntestedClasses() {}

    /** The submission without those classes, which are reported; or all of it, if the tests name one of them. */
    static Compiled.Classes leaveOut(
            Compiled.Classes submission,
            TestJar tests,
            Predicate<String> allowed,
            Predicate<String> trusted,
            RefusalCollector findings) {
        SortedMap<String, String> forbidden = forbiddenSupertypes(submission.bytes(), allowed);
        forbidden.keySet().removeIf(trusted);
        if (forbidden.isEmpty()) {
            return submission;
        }
        Map<String, List<String>> users = new HashMap<>();
        submission
                .bytes()
                .forEach((name, bytes) -> needed(bytes, submission)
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
                .flatMap(bytes -> needed(bytes, submission))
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
        for (String name : all) {
            if (!kept.containsKey(name)
                    && name.indexOf('$') < 0
                    && !constants(submission, name).isEmpty()) {
                kept.put(
                        name,
                        ClassFile.of()
                                .build(
                                        ClassDesc.of(name),
                                        type -> constants(submission, name).forEach(type::with)));
            }
        }
        return submission.only(kept);
    }

    /** For each class that has one, its first direct supertype that is not allowed. All names are binary names. */
    private static SortedMap<String, String> forbiddenSupertypes(
            Map<String, byte[]> classes, Predicate<String> allowed) {
        SortedMap<String, String> found = new TreeMap<>();
        classes.forEach((name, bytes) -> {
            ClassModel type = ClassFile.of().parse(bytes);
            Stream.concat(type.superclass().stream(), type.interfaces().stream())
                    .map(parent -> ClassNameForms.binary(parent.asInternalName()))
                    .filter(parent -> !classes.containsKey(parent) && !allowed.test(parent))
                    .findFirst()
                    .ifPresent(parent -> found.put(name, parent));
        });
        return found;
    }

    private static List<FieldModel> constants(Compiled.Classes submission, String name) {
        return Stream.ofNullable(submission.bytes().get(name))
                .flatMap(bytes -> ClassFile.of().parse(bytes).fields().stream())
                .filter(field -> field.findAttribute(Attributes.constantValue()).isPresent())
                .toList();
    }

    /** The classes that a class needs for more than their constants, which remain when a class is left out. */
    private static Stream<String> needed(byte[] classFile, Compiled.Classes submission) {
        ClassFile files =
                ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL, ClassFile.StackMapsOption.DROP_STACK_MAPS);
        byte[] reduced = files.transformClass(
                files.parse(classFile), ClassTransform.transformingMethodBodies((code, element) -> {
                    if (element instanceof FieldInstruction read
                            && read.opcode() == Opcode.GETSTATIC
                            && constants(
                                            submission,
                                            ClassNameForms.binary(read.owner().asInternalName()))
                                    .stream()
                                    .anyMatch(field -> field.fieldName()
                                            .equalsString(read.name().stringValue()))) {
                        code.getstatic(ConstantDescs.CD_Object, "constant", read.typeSymbol());
                    } else {
                        code.with(element);
                    }
                }));
        return ClassReferences.of(reduced).stream().map(ClassNameForms::binary);
    }
}
