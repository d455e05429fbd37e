package dev.assay.grader.weave;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.List;

/** In a lab with efficiency assertions, makes a submission report its lines and classes, and lets Assay disable its {@code assert}s. */
final class MeasurementHooks {
    private static final ClassDesc MEASURED = ClassDesc.ofInternalName(JUnitMetering.RUNTIME + "MeasuredCode");
    private static final MethodTypeDesc AT =
            MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_String, ConstantDescs.CD_int);

    /** A longer method reports only its first line, so that it stays within the JVM's limit on a method's size. */
    private static final int MAX_ELEMENTS = 3_000;

    private final MethodPlan plan;
    private final String file;
    private int line;

    MeasurementHooks(MethodPlan plan) {
        this.plan = plan;
        String name = plan.type().name();
        file = name.substring(0, name.lastIndexOf('/') + 1) + plan.type().sourceFile();
    }

    static boolean reportsAllLines(ClassOwnership ownership, List<CodeElement> elements) {
        return ownership.isMeasured() && !ownership.isTest() && elements.size() <= MAX_ELEMENTS;
    }

    /** Gives a class with static fields an initializer if it has none, so that it too reports itself. */
    static void addInitializer(ClassBuilder builder, ClassDraft type) {
        ClassModel model = type.model();
        if (type.ownership().isMeasured()
                && !type.ownership().isTest()
                && model.fields().stream().anyMatch(field -> field.flags().has(AccessFlag.STATIC))
                && model.methods().stream()
                        .noneMatch(method -> method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME))) {
            builder.withMethodBody(
                    ConstantDescs.CLASS_INIT_NAME,
                    ConstantDescs.MTD_void,
                    ClassFile.ACC_STATIC,
                    code -> reportClass(code, type).return_());
        }
    }

    private static CodeBuilder reportClass(CodeBuilder code, ClassDraft type) {
        return code.loadConstant(type.self())
                .invokestatic(
                        MEASURED, "initialized", MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Class));
    }

    /** Writes what precedes a return instruction. */
    void leave(CodeBuilder code) {
        if (!plan.ownership().isTest() && plan.method().name().equals(ConstantDescs.CLASS_INIT_NAME)) {
            reportClass(code, plan.type());
        }
        if (line != 0) {
            code.invokestatic(MEASURED, "leave", ConstantDescs.MTD_void);
        }
    }

    /** Comes before the method pays for its first block. */
    void enter(CodeBuilder code) {
        plan.elements().stream()
                .filter(LineNumber.class::isInstance)
                .findFirst()
                .filter(_ -> !plan.ownership().isTest())
                .ifPresent(first -> report(
                        code.invokestatic(MEASURED, "enter", ConstantDescs.MTD_void), ((LineNumber) first).line()));
    }

    /** Writes what follows an element. */
    void after(CodeBuilder code, CodeElement element) {
        boolean reportsAllLines = reportsAllLines(plan.ownership(), plan.elements());
        switch (element) {
            case LineNumber number when reportsAllLines -> report(code, number.line());
            case InvokeInstruction _ when reportsAllLines && line != 0 -> report(code, line);
            case FieldInstruction field
            when field.opcode() == Opcode.GETSTATIC
                    && field.name().equalsString("$assertionsDisabled")
                    && field.type().equalsString("Z") ->
                code.getstatic(
                                MEASURED,
                                plan.ownership().isTest() ? "isInOperation" : "isInAssertion",
                                ConstantDescs.CD_boolean)
                        .ior();
            default -> {}
        }
    }

    private void report(CodeBuilder code, int number) {
        if (!plan.ownership().isTest()) {
            line = number;
            code.loadConstant(file).loadConstant(line).invokestatic(MEASURED, "at", AT);
        }
    }
}
