package dev.assay.grader.weave;

import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;

/** In a JUnit lab, passes the result of each of the submission's {@code equals} methods through a guard. */
record GuardedEquals(MethodPlan plan) {
    private static final ClassDesc GUARD = ClassDesc.ofInternalName(JUnitMetering.RUNTIME + "EqualsGuard");
    private static final MethodTypeDesc ASK =
            MethodTypeDesc.of(ConstantDescs.CD_Object, ConstantDescs.CD_Object, ConstantDescs.CD_Object);
    private static final MethodTypeDesc CONFIRM = MethodTypeDesc.of(
            ConstantDescs.CD_boolean, ConstantDescs.CD_boolean, ConstantDescs.CD_Object, ConstantDescs.CD_Object);

    /** Asks the argument before the student's code can look at it, and saves the answer. */
    void enter(CodeBuilder code) {
        if (applies()) {
            code.aload(0).aload(1).invokestatic(GUARD, "ask", ASK).astore(plan.equalsArgumentSlot());
        }
    }

    /** The result is on the stack, and the method is about to return. */
    void leave(CodeBuilder code) {
        if (applies()) {
            code.aload(0).aload(plan.equalsArgumentSlot()).invokestatic(GUARD, "confirm", CONFIRM);
        }
    }

    private boolean applies() {
        return plan.ownership().role() == CodeOwner.JUNIT_STUDENT
                && plan.method().isVirtual()
                && plan.method().key().equals("equals(Ljava/lang/Object;)Z");
    }
}
