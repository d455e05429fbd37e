package dev.assay.grader.weave;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.function.UnaryOperator;

/** In a JUnit lab, passes the result of each of the submission's {@code equals} methods through a guard. */
record GuardedEquals(MethodPlan plan) {
    static final String EQUALS = "equals(Ljava/lang/Object;)Z";

    private static final ClassDesc GUARD = ClassDesc.ofInternalName(JUnitMetering.RUNTIME + "EqualsGuard");
    private static final MethodTypeDesc ASK =
            MethodTypeDesc.of(ConstantDescs.CD_Object, ConstantDescs.CD_Object, ConstantDescs.CD_Object);
    private static final MethodTypeDesc CONFIRM = MethodTypeDesc.of(
            ConstantDescs.CD_boolean, ConstantDescs.CD_boolean, ConstantDescs.CD_Object, ConstantDescs.CD_Object);

    /** Asks the argument before the student's code can look at it, and saves the answer. */
    void enter(CodeBuilder code) {
        if (applies()) {
            ask(code, plan.equalsArgumentSlot());
        }
    }

    /** The result is on the stack, and the method is about to return. */
    void leave(CodeBuilder code) {
        if (applies()) {
            confirm(code, plan.equalsArgumentSlot());
        }
    }

    /** The {@code equals} that a collection inherits from the JDK believes the student's other methods, so it is guarded too. */
    static void writeInherited(ClassBuilder builder, Type type, UnaryOperator<String> relocation) {
        if (!type.parent().matches("java/util/.*(?:Set|Map|List|Entry|Vector|Stack)")
                || type.methods().containsKey(EQUALS)) {
            return;
        }
        MethodTypeDesc equals = MethodTypeDesc.of(ConstantDescs.CD_boolean, ConstantDescs.CD_Object);
        builder.withMethodBody("equals", equals, ClassFile.ACC_PUBLIC | ClassFile.ACC_SYNTHETIC, code -> {
            ask(code, 2);
            code.aload(0)
                    .aload(1)
                    .invokespecial(ClassDesc.ofInternalName(relocation.apply(type.parent())), "equals", equals);
            confirm(code, 2);
            code.ireturn();
        });
    }

    static void ask(CodeBuilder code, int slot) {
        code.aload(0).aload(1).invokestatic(GUARD, "ask", ASK).astore(slot);
    }

    static void confirm(CodeBuilder code, int slot) {
        code.aload(0).aload(slot).invokestatic(GUARD, "confirm", CONFIRM);
    }

    private boolean applies() {
        return plan.ownership().role() == CodeOwner.JUNIT_STUDENT
                && plan.method().isVirtual()
                && plan.method().key().equals(EQUALS);
    }
}
