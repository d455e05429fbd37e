package dev.assay.exam.child.junit;

import static java.lang.constant.ConstantDescs.CD_MethodHandle;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.INIT_NAME;

import dev.assay.exam.protocol.AnswerProbe;
import dev.assay.exam.protocol.ExaminationOrder;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DirectMethodHandleDesc.Kind;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.HashMap;
import java.util.Map;

/**
 * Connects the classes of one test to its {@link RunningProbe}. A watched method gets another name, and a new method of
 * the old name lets the probe decide what runs. No branch is added, so the stack maps remain valid.
 *
 * @param entries the classes and resources of an order
 */
record ProbeCalls(AnswerProbe probe, Map<String, byte[]> entries) {
    /** Follows the name of a watched method. */
    static final String RENAMED = "$probed";

    private static final ClassDesc PROBE = ClassDesc.of(RunningProbe.class.getName());
    private static final ClassFile FILES = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);
    private static final String HASH_CODE = "hashCode";
    private static final MethodTypeDesc HASH = MethodTypeDesc.of(CD_int);

    /** Whether the student has written the class with this binary name. */
    boolean isOfStudent(String name) {
        return entries.containsKey(name) && !entries.containsKey(ExaminationOrder.SUPPLIED_CLASS + name);
    }

    /** The class with this binary name, with the probe's calls. */
    byte[] addedTo(String name, byte[] classFile) {
        if (isOfStudent(name)) {
            return watching(FILES.parse(classFile));
        }
        return probe.records() && !entries.containsKey(name) ? reportingCalls(FILES.parse(classFile)) : classFile;
    }

    private byte[] reportingCalls(ClassModel test) {
        return FILES.transformClass(test, ClassTransform.transformingMethods((method, part) -> {
            if (!(part instanceof CodeAttribute body)) {
                method.with(part);
                return;
            }
            method.withCode(code -> {
                for (CodeElement step : body) {
                    if (step instanceof InvokeInstruction call
                            && !call.name().equalsString(INIT_NAME)
                            && entries.containsKey(call.owner().asInternalName().replace('/', '.'))) {
                        code.ldc(call.name().stringValue())
                                .invokestatic(PROBE, "calls", MethodTypeDesc.of(CD_void, CD_String));
                    }
                    code.with(step);
                }
                body.findAttribute(Attributes.stackMapTable()).ifPresent(code::with);
            });
        }));
    }

    private byte[] watching(ClassModel type) {
        ClassTransform declared = (builder, element) -> {
            if (element instanceof MethodModel method && isWatched(method)) {
                String name = method.methodName().stringValue();
                int flags = method.flags().flagsMask();
                builder.withMethod(
                        name + RENAMED,
                        method.methodTypeSymbol(),
                        (flags & (ClassFile.ACC_STATIC | ClassFile.ACC_SYNCHRONIZED)) | ClassFile.ACC_PRIVATE,
                        renamed -> renamed.with(method.code().orElseThrow()));
                delegate(builder, type, name, method.methodTypeSymbol(), flags & ~ClassFile.ACC_SYNCHRONIZED);
            } else {
                builder.with(element);
            }
        };
        return FILES.transformClass(
                type,
                declared.andThen(ClassTransform.endHandler(builder -> inherited(type)
                        .forEach((name, signature) -> {
                            builder.withMethodBody(name + RENAMED, signature, ClassFile.ACC_PRIVATE, code -> {
                                for (int slot = 0; slot <= signature.parameterCount(); slot++) {
                                    code.aload(slot);
                                }
                                code.invokespecial(CD_Object, name, signature).ireturn();
                            });
                            delegate(builder, type, name, signature, ClassFile.ACC_PUBLIC);
                        }))));
    }

    private boolean isWatched(MethodModel method) {
        MethodTypeDesc signature = method.methodTypeSymbol();
        boolean answers = method.methodName().equalsString(probe.method())
                && !signature.returnType().equals(CD_void);
        boolean hashes = probe.watchesEquals() && method.methodName().equalsString(HASH_CODE) && signature.equals(HASH);
        return method.code().isPresent() && (answers || hashes);
    }

    /** The watched methods that a class takes from Object. They are part of the test's conversation too. */
    private Map<String, MethodTypeDesc> inherited(ClassModel type) {
        if (!probe.watchesEquals()
                || type.flags().has(AccessFlag.INTERFACE)
                || !type.superclass().orElseThrow().asSymbol().equals(CD_Object)) {
            return Map.of();
        }
        Map<String, MethodTypeDesc> methods =
                new HashMap<>(Map.of(probe.method(), MethodTypeDesc.of(CD_boolean, CD_Object), HASH_CODE, HASH));
        type.methods().forEach(own -> methods.remove(own.methodName().stringValue(), own.methodTypeSymbol()));
        return Map.copyOf(methods);
    }

    /** Writes a method that calls whatever handle the probe returns for the renamed one. */
    private void delegate(ClassBuilder builder, ClassModel type, String name, MethodTypeDesc signature, int flags) {
        boolean isStatic = (flags & ClassFile.ACC_STATIC) != 0;
        Kind kind = Kind.valueOf(
                (isStatic ? Kind.STATIC : Kind.SPECIAL).refKind, type.flags().has(AccessFlag.INTERFACE));
        DirectMethodHandleDesc renamed =
                MethodHandleDesc.ofMethod(kind, type.thisClass().asSymbol(), name + RENAMED, signature);
        MethodTypeDesc call = renamed.invocationType();
        builder.withMethodBody(name, signature, flags, code -> {
            code.ldc(renamed);
            if (name.equals(probe.method())) {
                code.ldc(type.thisClass().asInternalName().replace('/', '.'))
                        .invokestatic(
                                PROBE, "answering", MethodTypeDesc.of(CD_MethodHandle, CD_MethodHandle, CD_String));
            } else {
                code.invokestatic(PROBE, "hashing", MethodTypeDesc.of(CD_MethodHandle, CD_MethodHandle));
            }
            int slot = 0;
            for (ClassDesc parameter : call.parameterList()) {
                code.loadLocal(TypeKind.from(parameter), slot);
                slot += TypeKind.from(parameter).slotSize();
            }
            code.invokevirtual(CD_MethodHandle, "invokeExact", call).return_(TypeKind.from(call.returnType()));
        });
    }
}
