package dev.assay.grader.authoring.solution;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Signature;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A result that has a program's own objects behind an abstract type, in an optional, a collection or an array. */
public final class WrappedResult {
    private static final ClassDesc OPTIONAL = ClassDesc.of("java.util.Optional");

    /** For each type of collection, a class that implements it. */
    private static final Map<String, String> COLLECTIONS = Map.ofEntries(
            Map.entry("java.lang.Iterable", "ArrayList"),
            Map.entry("java.util.Collection", "ArrayList"),
            Map.entry("java.util.List", "ArrayList"),
            Map.entry("java.util.ArrayList", "ArrayList"),
            Map.entry("java.util.LinkedList", "LinkedList"),
            Map.entry("java.util.Set", "LinkedHashSet"),
            Map.entry("java.util.SequencedSet", "LinkedHashSet"),
            Map.entry("java.util.HashSet", "LinkedHashSet"),
            Map.entry("java.util.LinkedHashSet", "LinkedHashSet"),
            Map.entry("java.util.SortedSet", "TreeSet"),
            Map.entry("java.util.NavigableSet", "TreeSet"),
            Map.entry("java.util.TreeSet", "TreeSet"));

    private WrappedResult() {}

    /** The concrete classes of a program whose objects a method can return in that way, by name. */
    public static Stream<ClassDesc> candidates(MethodModel method, Map<ClassDesc, ClassModel> program) {
        return wanted(method, program)
                .filter(program::containsKey)
                .flatMap(type -> program.keySet().stream()
                        .filter(one -> !isAbstract(program.get(one)) && isSubtype(one, type, program)))
                .sorted(Comparator.comparing(ClassDesc::descriptorString));
    }

    private static Stream<ClassDesc> wanted(MethodModel method, Map<ClassDesc, ClassModel> program) {
        ClassDesc result = method.methodTypeSymbol().returnType();
        if (result.isArray()) {
            return Stream.of(ClassDesc.ofDescriptor(result.descriptorString().replace("[", "")));
        }
        return result.equals(OPTIONAL) || collection(result).isPresent()
                ? typeArguments(method)
                : Stream.of(result).filter(type -> program.containsKey(type) && isAbstract(program.get(type)));
    }

    /** Whether a result of this type can have any number of equal elements, unlike a set. */
    public static boolean isSequence(ClassDesc result) {
        return result.isArray()
                || collection(result)
                        .filter(type -> type.displayName().endsWith("List"))
                        .isPresent();
    }

    private static Optional<ClassDesc> collection(ClassDesc result) {
        return Optional.ofNullable(COLLECTIONS.get(result.packageName() + "." + result.displayName()))
                .map(name -> ClassDesc.of("java.util", name));
    }

    /** Returns such a result. {@code push} leaves one object on the stack. */
    static void write(CodeBuilder code, ClassDesc result, int elements, Runnable push) {
        wrap(code, result, elements, push);
        code.areturn();
    }

    private static void wrap(CodeBuilder code, ClassDesc result, int elements, Runnable push) {
        Optional<ClassDesc> collection = collection(result);
        if (result.isArray()) {
            code.loadConstant(elements).anewarray(result.componentType());
            for (int i = 0; i < elements; i++) {
                wrap(code.dup().loadConstant(i), result.componentType(), elements, push);
                code.aastore();
            }
        } else if (collection.isPresent()) {
            code.new_(collection.get()).dup().loadConstant(elements);
            push.run();
            code.invokestatic(
                            ClassDesc.of("java.util.Collections"),
                            "nCopies",
                            MethodTypeDesc.of(ConstantDescs.CD_List, ConstantDescs.CD_int, ConstantDescs.CD_Object))
                    .invokespecial(
                            collection.get(),
                            ConstantDescs.INIT_NAME,
                            MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Collection));
        } else {
            push.run();
            if (result.equals(OPTIONAL)) {
                code.invokestatic(OPTIONAL, "of", MethodTypeDesc.of(OPTIONAL, ConstantDescs.CD_Object));
            }
        }
    }

    private static Stream<ClassDesc> typeArguments(MethodModel method) {
        return method.findAttribute(Attributes.signature()).stream()
                .map(attribute -> attribute.asMethodSignature().result())
                .flatMap(result ->
                        result instanceof Signature.ClassTypeSig type ? type.typeArgs().stream() : Stream.empty())
                .flatMap(argument -> argument instanceof Signature.TypeArg.Bounded bounded
                                && bounded.boundType() instanceof Signature.ClassTypeSig type
                        ? Stream.of(type.classDesc())
                        : Stream.empty());
    }

    private static boolean isAbstract(ClassModel type) {
        return type.flags().has(AccessFlag.ABSTRACT);
    }

    private static boolean isSubtype(ClassDesc type, ClassDesc other, Map<ClassDesc, ClassModel> program) {
        return type.equals(other)
                || (program.containsKey(type)
                        && Stream.concat(
                                        program.get(type).superclass().stream(),
                                        program.get(type).interfaces().stream())
                                .map(ClassEntry::asSymbol)
                                .anyMatch(parent -> isSubtype(parent, other, program)));
    }
}
