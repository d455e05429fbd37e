package dev.assay.grader.verify;

import dev.assay.grader.compile.Compiled;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A solution with the classes of the reference solution, whose methods do nothing. They return zero, null, or a blank
 * object where the result is of one of these classes. Enums, exceptions and interfaces stay as they are.
 */
final class EmptySolution {
    private static final MethodTypeDesc EQUALS = MethodTypeDesc.of(ConstantDescs.CD_boolean, ConstantDescs.CD_Object);

    private final Map<ClassDesc, ClassModel> classes = new HashMap<>();

    private EmptySolution(Compiled.Classes reference) {
        for (byte[] bytes : reference.bytes().values()) {
            ClassModel type = ClassFile.of().parse(bytes);
            classes.put(type.thisClass().asSymbol(), type);
        }
    }

    /** Whether any class of a program has an {@code equals} method of its own, as every record has. */
    static boolean declaresEquals(Compiled.Classes program) {
        return program.bytes().values().stream()
                .flatMap(bytes -> ClassFile.of().parse(bytes).methods().stream())
                .anyMatch(EmptySolution::isEquals);
    }

    /** The empty solution. Each of its {@code equals} methods always returns {@code isEqual}. Supplied sources are kept. */
    static Compiled.Classes of(Compiled.Classes reference, List<String> supplied, boolean isEqual) {
        EmptySolution solution = new EmptySolution(reference);
        SortedMap<String, byte[]> emptied = new TreeMap<>(reference.bytes());
        emptied.replaceAll((name, bytes) ->
                supplied.contains(reference.sources().get(name)) ? bytes : solution.emptied(bytes, isEqual));
        return reference.only(emptied);
    }

    private byte[] emptied(byte[] bytes, boolean isEqual) {
        ClassModel type = ClassFile.of().parse(bytes);
        if (!isPlain(type)) {
            return bytes;
        }
        return ClassFile.of().transformClass(type, (builder, element) -> {
            if (element instanceof MethodModel method
                    && method.code().isPresent()
                    && !method.flags().has(AccessFlag.BRIDGE)) {
                builder.withMethodBody(
                        method.methodName(),
                        method.methodType(),
                        method.flags().flagsMask(),
                        code -> body(code, type, method, isEqual));
            } else {
                builder.with(element);
            }
        });
    }

    private void body(CodeBuilder code, ClassModel type, MethodModel method, boolean isEqual) {
        ClassDesc result = method.methodTypeSymbol().returnType();
        if (isEquals(method)) {
            code.loadConstant(isEqual ? 1 : 0);
        } else if (method.methodName().equalsString(ConstantDescs.INIT_NAME)) {
            ClassDesc parent = type.superclass().orElseThrow().asSymbol();
            construct(code.aload(0), parent, constructor(parent, type).orElse(ConstantDescs.MTD_void));
        } else if (classes.containsKey(result)
                && isPlain(classes.get(result))
                && !classes.get(result).flags().has(AccessFlag.ABSTRACT)
                && constructor(result, type).isPresent()) {
            construct(code.new_(result).dup(), result, constructor(result, type).orElseThrow());
        } else {
            zero(code, result);
        }
        code.return_(TypeKind.from(result));
    }

    /** A constructor of one of the classes that {@code user} can call. */
    private Optional<MethodTypeDesc> constructor(ClassDesc owner, ClassModel user) {
        return Optional.ofNullable(classes.get(owner)).stream()
                .flatMap(type -> type.methods().stream())
                .filter(method -> method.methodName().equalsString(ConstantDescs.INIT_NAME))
                .filter(method -> !method.flags().has(AccessFlag.PRIVATE)
                        || user.thisClass().asSymbol().equals(owner))
                .map(MethodModel::methodTypeSymbol)
                .findFirst();
    }

    private static void construct(CodeBuilder code, ClassDesc owner, MethodTypeDesc constructor) {
        constructor.parameterList().forEach(parameter -> zero(code, parameter));
        code.invokespecial(owner, ConstantDescs.INIT_NAME, constructor);
    }

    static void zero(CodeBuilder code, ClassDesc type) {
        switch (TypeKind.from(type)) {
            case VOID -> {}
            case REFERENCE -> code.aconst_null();
            case LONG -> code.lconst_0();
            case FLOAT -> code.fconst_0();
            case DOUBLE -> code.dconst_0();
            default -> code.iconst_0();
        }
    }

    /** Whether it is a class that inherits nothing from the JDK but Object or Record. */
    private boolean isPlain(ClassModel type) {
        ClassDesc parent = type.superclass().orElseThrow().asSymbol();
        return !type.flags().has(AccessFlag.INTERFACE)
                && (classes.containsKey(parent)
                        ? isPlain(classes.get(parent))
                        : parent.equals(ConstantDescs.CD_Object) || parent.equals(ClassDesc.of("java.lang.Record")));
    }

    private static boolean isEquals(MethodModel method) {
        return method.methodName().equalsString("equals")
                && method.methodTypeSymbol().equals(EQUALS);
    }
}
