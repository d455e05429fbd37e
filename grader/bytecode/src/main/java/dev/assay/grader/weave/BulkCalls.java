package dev.assay.grader.weave;

import dev.assay.grader.weave.CallPrices.Price;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;

/**
 * Calls of the JDK that pay by the length of what goes in and comes out. They go through a small method of the calling
 * class; constructors, calls to {@code super} and inherited methods pay in place.
 */
record BulkCalls(MethodPlan plan) {
    private static final ClassDesc BULK = ClassDesc.of("dev.assay.simulator.fuel.Bulk");
    private static final ClassDesc OBJECT = ConstantDescs.CD_Object;
    private static final ClassDesc VOID = ConstantDescs.CD_void;

    /** An array is about to be cloned; it lies on the stack, and stays there. */
    static void payForClone(CodeBuilder code) {
        code.dup().invokestatic(BULK, "cloning", MethodTypeDesc.of(VOID, OBJECT));
    }

    void write(CodeBuilder code, InvokeInstruction call, Price price) {
        String owner = call.owner().asInternalName();
        if (call.opcode() == Opcode.INVOKESPECIAL || !plan.ownership().isPlainJdk(owner)) {
            payInPlace(code, call, price);
            return;
        }
        MethodTypeDesc type = call.typeSymbol();
        MethodTypeDesc wrapped = call.opcode() == Opcode.INVOKESTATIC
                ? type : type.insertParameterTypes(0, ClassDesc.ofInternalName(owner));
        String wrapper = plan.type().wrapper(
                call.opcode() + owner + "." + call.name() + type.descriptorString(), wrapped,
                body -> wrap(body, call, wrapped, price));
        code.invokestatic(plan.type().self(), wrapper, wrapped, plan.type().isInterface());
    }

    private static void wrap(CodeBuilder body, InvokeInstruction call, MethodTypeDesc wrapped, Price price) {
        boolean isStatic = call.opcode() == Opcode.INVOKESTATIC;
        int receivers = isStatic ? 0 : 1;
        for (int i = 0; i < wrapped.parameterCount(); i++) {
            boolean isReceiver = i < receivers;
            boolean pays = isReceiver ? price.receiver() : price.arguments();
            FuelCharge.write(body, wrapped.parameterType(i), body.parameterSlot(i), pays,
                    !isReceiver && price.room(i - receivers), isReceiver ? price.receiverRate() : price.rate());
        }
        for (int i = 0; i < wrapped.parameterCount(); i++) {
            body.loadLocal(TypeKind.from(wrapped.parameterType(i)), body.parameterSlot(i));
        }
        body.invoke(call.opcode(), ClassDesc.ofInternalName(call.owner().asInternalName()),
                call.name().stringValue(), call.typeSymbol(), call.isInterface());
        payForResult(body, wrapped.returnType(), price);
        body.return_(TypeKind.from(wrapped.returnType()));
    }

    private static void payForResult(CodeBuilder body, ClassDesc result, Price price) {
        if (price.result() && result.equals(ConstantDescs.CD_String)) {
            body.invokestatic(BULK, "made", MethodTypeDesc.of(ConstantDescs.CD_String, ConstantDescs.CD_String));
        } else if (price.result()) {
            body.dup().invokestatic(BULK, "madeArray", MethodTypeDesc.of(VOID, OBJECT));
        }
    }

    private void payInPlace(CodeBuilder code, InvokeInstruction call, Price price) {
        MethodTypeDesc type = call.typeSymbol();
        SavedArguments arguments = SavedArguments.save(code, type, plan.scratchSlot());
        for (int i = 0; i < type.parameterCount(); i++) {
            FuelCharge.write(
                    code, type.parameterType(i), arguments.slot(i), price.arguments(), price.room(i), price.rate());
        }
        arguments.restore(code);
        CallSites.writePlain(code, call, plan.ownership());
        payForResult(code, type.returnType(), price);
    }
}
