package dev.assay.grader.mutate;

import dev.assay.grader.compile.Compiled;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.LineNumberInfo;
import java.lang.classfile.attribute.StackMapTableAttribute;
import java.lang.classfile.constantpool.ConstantPoolBuilder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Puts one method, and the lambdas in it, from a changed version of a program into the classes of the original. Both
 * have the same numbers for the same lines. Safe for use by several threads.
 */
final class MethodReplacement {
    /** Stack maps are copied with the code; making them anew would need every superclass. */
    private static final ClassFile FILES = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);

    private final Compiled.Classes original;
    /** Local and anonymous classes, and those that the compiler adds for switches. They are numbered through a file. */
    private final List<String> numbered = new ArrayList<>();
    /** By the path of a source the lines of its local and anonymous classes. */
    private final Map<String, BitSet> localLines = new HashMap<>();

    MethodReplacement(Compiled.Classes original) {
        this.original = original;
        original.bytes().forEach((name, bytes) -> {
            ClassModel type = FILES.parse(bytes);
            BitSet lines = localLines.computeIfAbsent(original.sources().get(name), _ -> new BitSet());
            if (type.findAttribute(Attributes.enclosingMethod()).isPresent()) {
                numbered.add(name);
                if ((type.flags().flagsMask() & ClassFile.ACC_SYNTHETIC) == 0) {
                    type.methods().forEach(method -> lines(method).forEach(lines::set));
                }
            }
        });
    }

    /** Whether a change is in a method that declares no class. */
    boolean isPossibleFor(Mutant change) {
        BitSet local = localLines.getOrDefault(change.file(), new BitSet());
        return change.method().filter(method -> local.get(method.first(), method.last() + 1).isEmpty()).isPresent();
    }

    /**
     * The original with the method of a change as it is in another version.
     *
     * @return empty if that version numbers classes, cases of switches or lambdas otherwise
     */
    Optional<Compiled.Classes> with(Mutant change, Compiled.Classes version) {
        if (!version.bytes().keySet().equals(original.bytes().keySet())
                || !numbered.stream().allMatch(name -> isSame(name, version))) {
            return Optional.empty();
        }
        SortedMap<String, byte[]> classes = new TreeMap<>(original.bytes());
        for (String name : original.bytes().keySet()) {
            if (original.sources().get(name).equals(change.file()) && !isSame(name, version)) {
                Optional<byte[]> replaced = replaced(
                        original.bytes().get(name), version.bytes().get(name), change.method().orElseThrow());
                if (replaced.isEmpty()) {
                    return Optional.empty();
                }
                classes.put(name, replaced.get());
            }
        }
        return Optional.of(new Compiled.Classes(classes, original.sources(), original.warnings()));
    }

    private boolean isSame(String name, Compiled.Classes version) {
        return Arrays.equals(original.bytes().get(name), version.bytes().get(name));
    }

    /** A class with those methods of another version that stand in some lines; empty if a name is taken. */
    private static Optional<byte[]> replaced(byte[] ofOriginal, byte[] ofVersion, Mutant.Lines lines) {
        ClassModel type = FILES.parse(ofOriginal);
        Map<String, MethodModel> taken = new LinkedHashMap<>();
        FILES.parse(ofVersion).methods().stream()
                .filter(method -> isIn(lines, method))
                .forEach(method -> taken.put(signature(method), method));
        if (taken.isEmpty()) {
            return Optional.of(ofOriginal);
        }
        if (type.methods().stream().anyMatch(kept -> !isIn(lines, kept) && taken.containsKey(signature(kept)))) {
            return Optional.empty();
        }
        return Optional.of(FILES.build(type.thisClass(), ConstantPoolBuilder.of(type), builder -> {
            type.forEach(element -> {
                if (element instanceof MethodModel method && isIn(lines, method)) {
                    Optional.ofNullable(taken.remove(signature(method))).ifPresent(other -> copy(other, builder));
                } else {
                    builder.with(element);
                }
            });
            taken.values().forEach(method -> copy(method, builder));
        }));
    }

    private static void copy(MethodModel method, ClassBuilder to) {
        to.transformMethod(method, (made, element) -> {
            if (element instanceof CodeModel body) {
                made.withCode(code -> {
                    body.forEach(code);
                    body.findAttribute(Attributes.stackMapTable())
                            .ifPresent(table -> code.with(StackMapTableAttribute.of(table.entries())));
                });
            } else {
                made.with(element);
            }
        });
    }

    private static boolean isIn(Mutant.Lines lines, MethodModel method) {
        return lines(method).stream().anyMatch(lines::contain);
    }

    private static List<Integer> lines(MethodModel method) {
        return method.code().flatMap(code -> code.findAttribute(Attributes.lineNumberTable())).stream()
                .flatMap(table -> table.lineNumbers().stream())
                .map(LineNumberInfo::lineNumber)
                .toList();
    }

    private static String signature(MethodModel method) {
        return method.methodName().stringValue() + method.methodType().stringValue();
    }
}
