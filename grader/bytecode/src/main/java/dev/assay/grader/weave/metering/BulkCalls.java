package dev.assay.grader.weave.metering;

import dev.assay.grader.weave.classes.SavedArguments;
import dev.assay.grader.weave.costs.CallPrices;
import dev.assay.grader.weave.costs.CallPrices.Price;
import dev.assay.grader.weave.engine.CallHook;
import dev.assay.grader.weave.engine.MethodPlan;
import dev.assay.grader.weave.relocation.ClassOwnership;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Calls of the JDK that pay by the length of what goes in and comes out. They go through a small method of the calling
 * class; constructors, calls to {@code super} and inherited methods pay in place.
 */
public record BulkCalls(MethodPlan plan, boolean hasActualCosts) implements CallHook {
    private static final ClassDesc BULK = ClassDesc.of("dev.assay.simulator.fuel.Bulk");
    private static final ClassDesc OBJECT = ConstantDescs.CD_Object;
    private static final ClassDesc VOID = ConstantDescs.CD_void;

    /** An array is about to be cloned; it lies on the stack, and stays there. */
    static void payForClone(CodeBuilder code) {
        code.dup().invokestatic(BULK, "cloning", MethodTypeDesc.of(VOID, OBJECT));
    }

    @Override
    public boolean replace(CodeBuilder code, InvokeInstruction call) {
        ClassOwnership ownership = plan.ownership();
        String owner = CallPrices.pricedClass(ownership, call);
        if (owner == null || call.isInterface()) {
            return false;
        }
        boolean ofSuper = call.opcode() == Opcode.INVOKESPECIAL && !call.name().equalsString(ConstantDescs.INIT_NAME);
        Price price = ofSuper && !ownership.isStudent() ? null : CallPrices.of(owner, call.name().stringValue(),
                call.typeSymbol(), ownership.hierarchy().isSubtype(owner, "java/lang/Throwable"));
        if (price == null) {
            return false;
        }
        write(code, call, price);
        return true;
    }

    private void write(CodeBuilder code, InvokeInstruction call, Price price) {
        String owner = call.owner().asInternalName();
        if (call.opcode() == Opcode.INVOKESPECIAL || !plan.ownership().isPlainJdk(owner)) {
            payInPlace(code, call, price);
            return;
        }
        NullReceivers.check(code, call, plan);
        callWrapper(code, call, body -> {
            ActualCostCall.find(plan.ownership(), call, true)
                    .or(() -> ActualCostCall.find(plan.ownership(), call, false))
                    .filter(_ -> hasActualCosts)
                    .ifPresent(actual -> actual.write(body));
            wrap(body, call, withReceiver(call), price);
        });
    }

    /** Writes a call of a substitute. Inside an efficiency assertion, a search calls the JDK, which copies no builder. */
    public void writeSubstitute(CodeBuilder code, InvokeInstruction call, Consumer<CodeBuilder> substitute) {
        NullReceivers.check(code, call, plan);
        Optional<ActualCostCall> actual = CallPrices.TEXTS.contains(call.owner().asInternalName()) && hasActualCosts
                ? ActualCostCall.find(plan.ownership(), call, true) : Optional.empty();
        actual.ifPresentOrElse(search -> callWrapper(code, call, body -> {
            search.write(body);
            load(body, withReceiver(call), withReceiver(call).parameterCount());
            substitute.accept(body);
            body.return_(TypeKind.from(call.typeSymbol().returnType()));
        }), () -> substitute.accept(code));
    }

    private void callWrapper(CodeBuilder code, InvokeInstruction call, Consumer<CodeBuilder> body) {
        String key = call.opcode() + call.owner().asInternalName() + "." + call.name() + call.type().stringValue();
        MethodTypeDesc wrapped = withReceiver(call);
        code.invokestatic(plan.type().self(), plan.type().wrapper(key, wrapped, body), wrapped, plan.type().isInterface());
    }

    /** The type of a static method that takes the call's receiver, if any, and its arguments. */
    static MethodTypeDesc withReceiver(InvokeInstruction call) {
        return call.opcode() == Opcode.INVOKESTATIC
                ? call.typeSymbol() : call.typeSymbol().insertParameterTypes(0, call.owner().asSymbol());
    }

    /** Pushes the first parameters of a wrapper. */
    static void load(CodeBuilder body, MethodTypeDesc wrapped, int count) {
        for (int i = 0; i < count; i++) {
            body.loadLocal(TypeKind.from(wrapped.parameterType(i)), body.parameterSlot(i));
        }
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
        load(body, wrapped, wrapped.parameterCount());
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
        plan.ownership().invoke(code, call);
        payForResult(code, type.returnType(), price);
    }
}
