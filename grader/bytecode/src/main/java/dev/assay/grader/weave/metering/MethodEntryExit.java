package dev.assay.grader.weave.metering;

import dev.assay.grader.weave.engine.MethodHook;
import dev.assay.grader.weave.engine.MethodPlan;
import java.lang.classfile.CodeBuilder;

/** Charges for a method's first block, and counts the call in the depth until the method returns. */
public record MethodEntryExit(MethodPlan plan) implements MethodHook {
    @Override
    public void enter(CodeBuilder code) {
        int first = BlockCharges.firstInstruction(plan);
        int steps = first < 0 ? 1 : plan.blocks().steps()[first];
        int bytes = first < 0 ? 0 : plan.blocks().bytes()[first];
        if (plan.counted()) {
            Counter.enter(code, steps);
            code.istore(plan.depthSlot());
            Counter.charge(code, 0, bytes);
        } else if (plan.pays()) {
            Counter.charge(code, steps, bytes);
        }
    }

    @Override
    public void leave(CodeBuilder code) {
        if (plan.counted()) {
            code.iload(plan.depthSlot());
            Counter.leave(code);
        }
    }
}
