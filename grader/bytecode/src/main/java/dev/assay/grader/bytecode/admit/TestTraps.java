package dev.assay.grader.bytecode.admit;

import dev.assay.grader.bytecode.weave.junit.JUnitRuntime;
import dev.assay.grader.input.junit.ClassReferences;
import java.io.ByteArrayInputStream;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodBuilder;
import java.lang.classfile.MethodElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.ExceptionsAttribute;
import java.lang.classfile.attribute.InnerClassesAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LocalVariable;
import java.lang.classfile.instruction.LocalVariableType;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;

/**
 * Removes from a test class all that does not link. An instruction becomes a trap that fails the running test with an
 * explanation. A declaration that names a missing class is dropped, because JUnit could otherwise not read the class.
 */
record TestTraps(String testClass, TestLinkage linkage, boolean isOfLibrary) {
    static final ClassDesc RUNNING_TEST = JUnitRuntime.named("RunningTest");
    static final MethodTypeDesc STOP =
            MethodTypeDesc.of(ClassDesc.of("dev.assay.simulator.fuel.Exhausted"), ConstantDescs.CD_String);

    /** The class file of a usable test class, with its traps. */
    static byte[] write(String testClass, TestLinkage linkage, boolean isOfLibrary) {
        byte[] compiled = linkage.classFile(testClass);
        if (linkage.obstacles(testClass).isEmpty()
                && ClassReferences.of(compiled).stream().allMatch(linkage::isUsable)) {
            return compiled;
        }
        ClassHierarchyResolver hierarchy = ClassHierarchyResolver.ofResourceParsing(type -> {
            byte[] bytes = linkage.classFile(
                    ClassReferences.inDescriptor(type.descriptorString()).getFirst());
            return bytes == null ? null : new ByteArrayInputStream(bytes);
        });
        ClassModel model = linkage.model(testClass).orElseThrow();
        return ClassFile.of(
                        ClassFile.StackMapsOption.GENERATE_STACK_MAPS,
                        ClassFile.ClassHierarchyResolverOption.of(hierarchy.cached()))
                .transformClass(model, new TestTraps(testClass, linkage, isOfLibrary)::member);
    }

    /** Whether a call is one of the {@link SourceTraps}. */
    static boolean isTrap(InvokeInstruction call) {
        return call.owner().asSymbol().equals(RUNNING_TEST) && call.name().equalsString("stop");
    }

    private void member(ClassBuilder builder, ClassElement element) {
        switch (element) {
            case FieldModel field when !linkage.areUsable(field.fieldType().stringValue()) -> {}
            case MethodModel method when !linkage.areUsable(method.methodType().stringValue()) -> {}
            case MethodModel method -> builder.transformMethod(method, this::methodPart);
            case InnerClassesAttribute inner ->
                builder.with(InnerClassesAttribute.of(inner.classes().stream()
                        .filter(each -> isUsable(each.innerClass()))
                        .toList()));
            default -> builder.with(element);
        }
    }

    private void methodPart(MethodBuilder builder, MethodElement element) {
        switch (element) {
            case CodeModel code -> builder.transformCode(code, this::instruction);
            case ExceptionsAttribute declared ->
                builder.with(ExceptionsAttribute.of(
                        declared.exceptions().stream().filter(this::isUsable).toList()));
            default -> builder.with(element);
        }
    }

    private void instruction(CodeBuilder code, CodeElement element) {
        switch (element) {
            case LocalVariable _, LocalVariableType _ -> {}
            case ExceptionCatch handler
            when !handler.catchType().map(this::isUsable).orElse(true) -> {}
            default ->
                linkage.obstacle(testClass, element)
                        .ifPresentOrElse(obstacle -> trap(code, obstacle), () -> code.with(element));
        }
    }

    private void trap(CodeBuilder code, TestLinkage.Obstacle obstacle) {
        String reason = obstacle.reason();
        if (isOfLibrary && obstacle.cause() == TestLinkage.Cause.MISSING_CLASS) {
            // A library may catch this error to do without an optional dependency.
            ClassDesc error = ClassDesc.of("java.lang.NoClassDefFoundError");
            code.new_(error)
                    .dup()
                    .loadConstant(reason)
                    .invokespecial(
                            error,
                            ConstantDescs.INIT_NAME,
                            MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_String));
        } else {
            boolean isUnsupported = obstacle.cause() == TestLinkage.Cause.UNSUPPORTED_BY_RUNTIME;
            code.loadConstant(reason).invokestatic(RUNNING_TEST, isUnsupported ? "unsupported" : "stop", STOP);
        }
        code.athrow();
    }

    private boolean isUsable(ClassEntry type) {
        return linkage.isUsable(type.asInternalName());
    }
}
