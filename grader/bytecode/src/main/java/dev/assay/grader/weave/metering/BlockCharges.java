package dev.assay.grader.weave.metering;

import dev.assay.grader.weave.engine.MethodHook;
import dev.assay.grader.weave.engine.MethodPlan;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.instruction.LabelTarget;
import java.util.List;

/** Charges for each block but the first. It counts the method's elements, so it must be the first hook. */
public final class BlockCharges implements MethodHook {
    private final MethodPlan plan;
    private final int paidAtEntry;
    private int index;

    public BlockCharges(MethodPlan plan) {
        this.plan = plan;
        paidAtEntry = firstInstruction(plan);
    }

    @Override
    public void write(CodeBuilder code, CodeElement element, Next next) {
        if (plan.pays() && index != paidAtEntry) {
            Counter.charge(code, plan.blocks().steps()[index], plan.blocks().bytes()[index]);
        }
        index++;
        next.write(code, element);
    }

    /** Index of the first instruction, or -1 when something jumps there. */
    static int firstInstruction(MethodPlan plan) {
        List<CodeElement> elements = plan.elements();
        for (int i = 0; i < elements.size(); i++) {
            CodeElement element = elements.get(i);
            if (element instanceof LabelTarget target && plan.blocks().targets().contains(target.label())) {
                return -1;
            }
            if (element instanceof Instruction) {
                return i;
            }
        }
        return -1;
    }
}
