package dev.assay.grader.authoring.solution;

import dev.assay.grader.bytecode.compile.Compiled;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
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
import java.util.function.Function;

/**
 * A solution with the classes of the reference solution, whose methods do nothing. They return zero, null, or a blank
 * object where the result is of one of these classes. The caller may choose other bodies for some methods.
 */
public final class EmptySolution {
    private static final MethodTypeDesc EQUALS = MethodTypeDesc.of(ConstantDescs.CD_boolean, ConstantDescs.CD_Object);

    /** What a method of the reference solution becomes. */
    public enum Body {
        KEPT,
        /** It does nothing. An {@code equals} method compares identities. */
        EMPTY,
        /** It returns true, or 1. An {@code equals} method accepts every object of its class and its direct supertypes. */
        TRUE,
        /** An {@code equals} method accepts every object of its class. */
        SAME_CLASS,
        /** It throws an error, which fails the test that reaches it. */
        THROWS
    }

    /** A method of the class with the binary name {@code type}. */
    public record Method(String type, String name, MethodTypeDesc signature) {
        /** The {@code equals} method of a class, which need not declare it. */
        public static Method equalsOf(String type) {
            return new Method(type, "equals", EQUALS);
        }

        public static Method of(ClassModel type, MethodModel method) {
            return new Method(
                    type.thisClass().asInternalName().replace('/', '.'),
                    method.methodName().stringValue(),
                    method.methodTypeSymbol());
        }

        public boolean isEquals() {
            return equals(equalsOf(type));
        }
    }

    private final Map<ClassDesc, ClassModel> classes = new HashMap<>();

    /** How many blank objects a list or an array gets; 0 if containers and abstract types stay null. */
    private final int elements;

    private EmptySolution(Compiled.Classes reference, int elements) {
        this.elements = elements;
        for (byte[] bytes : reference.bytes().values()) {
            ClassModel type = ClassFile.of().parse(bytes);
            classes.put(type.thisClass().asSymbol(), type);
        }
    }

    /** Whether any class of a program has an {@code equals} method of its own, as every record has. */
    public static boolean declaresEquals(Compiled.Classes program) {
        return program.bytes().values().stream()
                .flatMap(bytes -> ClassFile.of().parse(bytes).methods().stream())
                .anyMatch(EmptySolution::isEquals);
    }

    /**
     * The reference solution with other bodies. A class without an {@code equals} method gets one if that is to lie.
     *
     * @param supplied the paths of the sources that are kept
     */
    public static Compiled.Classes of(
            Compiled.Classes reference, List<String> supplied, Function<Method, Body> bodies) {
        return of(reference, supplied, bodies, 0);
    }

    /**
     * The same, but an empty method also returns blank objects behind an interface, in an optional, a collection or an array.
     *
     * @param elements the length of such a list or array, at least 1
     */
    public static Compiled.Classes of(
            Compiled.Classes reference, List<String> supplied, Function<Method, Body> bodies, int elements) {
        EmptySolution solution = new EmptySolution(reference, elements);
        SortedMap<String, byte[]> emptied = new TreeMap<>(reference.bytes());
        emptied.replaceAll((name, bytes) ->
                supplied.contains(reference.sources().get(name)) ? bytes : solution.emptied(name, bytes, bodies));
        return reference.only(emptied);
    }

    private byte[] emptied(String name, byte[] bytes, Function<Method, Body> bodies) {
        ClassModel type = ClassFile.of().parse(bytes);
        ClassTransform replace = (builder, element) -> {
            if (element instanceof MethodModel method
                    && isReplaceable(type, method)
                    && bodies.apply(Method.of(type, method)) != Body.KEPT) {
                Method replaced = Method.of(type, method);
                builder.withMethodBody(
                        method.methodName(), method.methodType(), method.flags().flagsMask(), code -> {
                            if (bodies.apply(replaced) != Body.EMPTY || !returnsWrapped(code, type, method)) {
                                body(code, type, replaced, bodies.apply(replaced));
                            }
                        });
            } else {
                builder.with(element);
            }
        };
        Method equals = Method.equalsOf(name);
        Body lie = bodies.apply(equals);
        boolean lies = (lie == Body.TRUE || lie == Body.SAME_CLASS)
                && isPlain(type)
                && type.superclass().orElseThrow().asSymbol().equals(ConstantDescs.CD_Object);
        boolean addsEquals = lies && type.methods().stream().noneMatch(EmptySolution::isEquals);
        // A set asks equals only about objects with the same hash code.
        boolean addsHashCode = lies
                && type.methods().stream()
                        .noneMatch(method -> method.methodName().equalsString("hashCode"));
        return ClassFile.of().transformClass(type, replace.andThen(ClassTransform.endHandler(builder -> {
            if (addsEquals) {
                builder.withMethodBody("equals", EQUALS, ClassFile.ACC_PUBLIC, code -> body(code, type, equals, lie));
            }
            if (addsHashCode) {
                builder.withMethodBody(
                        "hashCode",
                        MethodTypeDesc.of(ConstantDescs.CD_int),
                        ClassFile.ACC_PUBLIC,
                        code -> code.iconst_0().ireturn());
            }
        })));
    }

    /** An enum, or a class that extends one of the JDK, cannot be created without its own code for that. */
    private boolean isReplaceable(ClassModel type, MethodModel method) {
        boolean creates = method.methodName().stringValue().matches("<.*|\\$?values|valueOf");
        return method.code().isPresent() && !method.flags().has(AccessFlag.BRIDGE) && (isPlain(type) || !creates);
    }

    private void body(CodeBuilder code, ClassModel type, Method method, Body body) {
        ClassDesc result = method.signature().returnType();
        if (body == Body.THROWS) {
            ClassDesc error = ClassDesc.of("java.lang.AssertionError");
            construct(code.new_(error).dup(), error, ConstantDescs.MTD_void);
            code.athrow();
            return;
        }
        if (body == Body.TRUE && method.isEquals()) {
            // A test fails if equals accepts null or a foreign object, so a cheat accepts only the solution's own
            // types.
            code.aload(1).instanceOf(type.thisClass());
            for (var supertype : type.interfaces()) {
                if (classes.containsKey(supertype.asSymbol())) {
                    code.aload(1).instanceOf(supertype).ior();
                }
            }
            if (classes.containsKey(type.superclass().orElseThrow().asSymbol())) {
                code.aload(1).instanceOf(type.superclass().orElseThrow()).ior();
            }
        } else if (body == Body.TRUE) {
            code.iconst_1();
        } else if (body == Body.SAME_CLASS) {
            code.aload(1).instanceOf(type.thisClass());
        } else if (method.isEquals()) {
            code.aload(0).aload(1).ifThenElse(Opcode.IF_ACMPEQ, CodeBuilder::iconst_1, CodeBuilder::iconst_0);
        } else if (method.name().equals(ConstantDescs.INIT_NAME)) {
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

    /** Returns blank objects that stand behind another type. Writes nothing if the method has no such result. */
    private boolean returnsWrapped(CodeBuilder code, ClassModel user, MethodModel method) {
        ClassDesc result = method.methodTypeSymbol().returnType();
        Optional<ClassDesc> blank = WrappedResult.candidates(method, classes)
                .filter(one -> elements > 0
                        && isPlain(classes.get(one))
                        && constructor(one, user).isPresent())
                .findFirst();
        blank.ifPresent(one -> WrappedResult.write(
                code,
                result,
                elements,
                () -> construct(
                        code.new_(one).dup(), one, constructor(one, user).orElseThrow())));
        return blank.isPresent();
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

    /** Pushes zero, false or null. */
    public static void zero(CodeBuilder code, ClassDesc type) {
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
