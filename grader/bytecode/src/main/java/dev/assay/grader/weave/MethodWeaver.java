package dev.assay.grader.weave;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.PseudoInstruction;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LocalVariable;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.util.List;
import java.util.Optional;

/**
 * Rewrites the code of one method. What it writes at run time keeps three promises: no block runs unpaid; a handler
 * that could see exhaustion asks first, at a place that no handler covers; and nothing is called whose cost is
 * hidden.
 */
final class MethodWeaver {
    private final MethodPlan plan;
    private final ClassOwnership ownership;
    private final MethodEntryExit frame;
    private final MonitorCalls monitors;
    private final Allocations allocations;
    private final CallSites calls;
    private final LabBorder border;
    private final GuardedEquals equality;

    MethodWeaver(MethodPlan plan) {
        this.plan = plan;
        ownership = plan.ownership();
        frame = new MethodEntryExit(plan);
        monitors = new MonitorCalls(plan);
        allocations = new Allocations(ownership);
        calls = new CallSites(plan);
        border = new LabBorder(ownership);
        equality = new GuardedEquals(plan);
    }

    /** Writes the method's code. Can be asked twice, for long jumps may turn out to be needed. */
    void write(CodeBuilder code) {
        Handlers handlers = new Handlers(plan);
        List<CodeElement> elements = plan.elements();
        Optional<ThreadHooks> hooks = ownership.hasThreads() ? Optional.of(new ThreadHooks(plan)) : Optional.empty();
        hooks.ifPresent(present -> present.enter(code));
        Label start = code.newBoundLabel();
        Optional<MeasurementHooks> measuring = ownership.isMeasured() ? Optional.of(new MeasurementHooks(plan)) : Optional.empty();
        measuring.ifPresent(present -> present.enter(code));
        int paid = frame.enter(code);
        monitors.enter(code);
        border.receive(code, plan);
        equality.enter(code);
        for (int i = 0; i < elements.size(); i++) {
            if (i != paid && elements.get(i) instanceof Instruction) {
                charge(code, i);
            }
            if (measuring.isPresent() && elements.get(i) instanceof ReturnInstruction) {
                measuring.get().leave(code);
            }
            if (hooks.isPresent() && hooks.get().write(code, elements.get(i))) {
                continue;
            }
            switch (elements.get(i)) {
                case ExceptionCatch handler -> handlers.write(code, handler);
                case Instruction instruction -> write(code, instruction);
                case LabelTarget target -> code.labelBinding(target.label());
                case LineNumber line when plan.keepsLines() -> code.with(line);
                // The JVM names the variable in the message of a NullPointerException.
                case LocalVariable variable when ownership.isStudent() -> code.with(variable);
                case PseudoInstruction debug -> {}
                default -> {}
            }
            if (measuring.isPresent()) {
                measuring.get().after(code, elements.get(i));
            }
        }
        Label end = code.newBoundLabel();
        handlers.writeGuards(code);
        monitors.releaseOnThrow(code, start, end);
        hooks.ifPresent(present -> present.leaveOnThrow(code, start, end));
    }

    private void charge(CodeBuilder code, int index) {
        if (plan.pays()) {
            Counter.charge(code, plan.blocks().steps()[index], plan.blocks().bytes()[index]);
        }
    }

    private void write(CodeBuilder code, Instruction instruction) {
        switch (instruction) {
            case InvokeInstruction call -> calls.write(code, call);
            case InvokeDynamicInstruction site -> calls.write(code, site);
            case FieldInstruction field -> field(code, field);
            case NewObjectInstruction made -> code.new_(ownership.desc(made.className().asInternalName()));
            case NewPrimitiveArrayInstruction made -> allocations.write(code, made);
            case NewReferenceArrayInstruction made -> allocations.write(code, made);
            case NewMultiArrayInstruction made -> allocations.write(code, made, plan.scratchSlot());
            case TypeCheckInstruction check when check.opcode() == Opcode.CHECKCAST ->
                code.checkcast(ownership.desc(check.type().asInternalName()));
            case TypeCheckInstruction check -> code.instanceOf(ownership.desc(check.type().asInternalName()));
            case MonitorInstruction monitor -> monitors.write(code, monitor);
            case ThrowInstruction _ when !ownership.isStudent() -> Counter.throwFromLibrary(code);
            case ReturnInstruction back -> {
                equality.leave(code);
                monitors.leave(code);
                frame.leave(code);
                code.with(back);
            }
            case OperatorInstruction remainder when remainder.opcode() == Opcode.DREM ->
                Counter.remainder(code, ConstantDescs.CD_double);
            case OperatorInstruction remainder when remainder.opcode() == Opcode.FREM ->
                Counter.remainder(code, ConstantDescs.CD_float);
            case ConstantInstruction.LoadConstantInstruction constant
                    when constant.constantEntry() instanceof ClassEntry type ->
                code.loadConstant(ownership.desc(type.asInternalName()));
            default -> code.with(instruction);
        }
    }

    private void field(CodeBuilder code, FieldInstruction field) {
        String owner = field.owner().asInternalName();
        ClassDesc type = ownership.mappedType(owner, field.typeSymbol());
        if (field.opcode() == Opcode.GETSTATIC && calls.substituted(code, field)) {
            return;
        }
        code.fieldAccess(field.opcode(), ownership.desc(owner), field.name().stringValue(), type);
        border.read(code, field, type);
    }
}
