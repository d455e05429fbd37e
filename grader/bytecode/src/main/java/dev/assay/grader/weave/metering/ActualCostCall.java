package dev.assay.grader.weave.metering;

import dev.assay.grader.weave.classes.Type;
import dev.assay.grader.weave.costs.CallPrices;
import dev.assay.grader.weave.relocation.ClassOwnership;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A JDK call that {@code ActualCosts} charges for inside an efficiency assertion.
 *
 * @param isBefore whether the charge precedes the call
 * @param operands how many of the receiver and the arguments the charging method takes
 */
public record ActualCostCall(InvokeInstruction call, boolean isBefore, MethodTypeDesc charge, int operands) {
    public static final String COSTS = "dev/assay/simulator/fuel/ActualCosts";
    private static final ClassDesc CHARACTERS = ClassDesc.of("java.lang.CharSequence");

    /** Finds the charging method that takes the most operands. The library's copies are shared by all labs. */
    static Optional<ActualCostCall> find(ClassOwnership ownership, InvokeInstruction call, boolean isBefore) {
        Type costs = ownership.hierarchy().type(owner(isBefore));
        List<ClassDesc> all = BulkCalls.withReceiver(call).parameterList();
        for (int count = all.size(); count > 0; count--) {
            List<ClassDesc> parameters = new ArrayList<>();
            if (!isBefore && passesResult(call)) {
                parameters.add(call.typeSymbol().returnType());
            }
            for (ClassDesc type : all.subList(0, count)) {
                parameters.add(
                        type.isPrimitive() ? type : CallPrices.isText(type) ? CHARACTERS : ConstantDescs.CD_Object);
            }
            MethodTypeDesc charge = MethodTypeDesc.of(ConstantDescs.CD_void, parameters);
            if (costs.methods().containsKey(call.name().stringValue() + charge.descriptorString())) {
                return Optional.of(new ActualCostCall(call, isBefore, charge, count));
            }
        }
        return Optional.empty();
    }

    private static String owner(boolean isBefore) {
        return isBefore ? COSTS + "$Before" : COSTS;
    }

    private static boolean passesResult(InvokeInstruction call) {
        return List.of(ConstantDescs.CD_int, ConstantDescs.CD_String)
                .contains(call.typeSymbol().returnType());
    }

    /** Begins a wrapper with the branch that makes the call and returns if an assertion is running. */
    public void write(CodeBuilder body) {
        MethodTypeDesc wrapped = BulkCalls.withReceiver(call);
        Label usual = body.newLabel();
        body.getstatic(ClassDesc.ofInternalName(COSTS), "isOn", ConstantDescs.CD_boolean)
                .ifeq(usual);
        // Character reads a text only through its methods, and regular expressions call it for every character.
        for (int i = 0;
                i < wrapped.parameterCount() && !call.owner().asSymbol().equals(ConstantDescs.CD_Character);
                i++) {
            FuelCharge.makePlain(body, wrapped.parameterType(i), body.parameterSlot(i));
        }
        if (isBefore) {
            writeCharge(body, wrapped);
        }
        BulkCalls.load(body, wrapped, wrapped.parameterCount());
        body.invoke(call.opcode(), call.owner().asSymbol(), call.name().stringValue(), call.typeSymbol(), false);
        if (!isBefore) {
            writeCharge(passesResult(call) ? body.dup() : body, wrapped);
        }
        body.return_(TypeKind.from(wrapped.returnType())).labelBinding(usual);
    }

    private void writeCharge(CodeBuilder body, MethodTypeDesc wrapped) {
        BulkCalls.load(body, wrapped, operands);
        body.invokestatic(ClassDesc.ofInternalName(owner(isBefore)), call.name().stringValue(), charge);
    }
}
