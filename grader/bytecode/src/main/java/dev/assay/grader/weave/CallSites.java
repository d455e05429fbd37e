package dev.assay.grader.weave;

import dev.assay.grader.weave.CallPrices.Price;
import dev.assay.grader.weave.Lambdas.Lambda;
import dev.assay.grader.weave.Substitutes.Substitute;
import dev.assay.grader.weave.Type.Method;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.List;

/** What is called in place of what was called, so that no call's cost is hidden. */
final class CallSites {
    private final ClassDraft type;
    private final ClassOwnership ownership;
    private final BulkCalls bulk;
    private final LabCalls labCalls;
    private final LibraryCalls libraryCalls;
    private final LabBorder border;

    CallSites(MethodPlan plan) {
        type = plan.type();
        ownership = plan.ownership();
        bulk = new BulkCalls(plan);
        labCalls = new LabCalls(plan);
        libraryCalls = new LibraryCalls(plan);
        border = new LabBorder(ownership);
    }

    // ------------------------------------------------------------------ ordinary calls

    /** In this order: what stands in for the method, its metered copy, itself by its length, itself. */
    void write(CodeBuilder code, InvokeInstruction call) {
        if (call.owner().asInternalName().startsWith("[")) {
            ofArray(code, call);
        } else if (!ownership.isStudent() && silenced(code, call)) {
            return;
        } else if (call.opcode() == Opcode.INVOKESPECIAL && call.name().equalsString("clone")
                && call.owner().asInternalName().equals("java/lang/Object")) {
            BulkCalls.payForClone(code);
            writePlain(code, call, ownership);
        } else if (ownership.isOfJUnitLab() && ImplicitArguments.write(code, call)) {
            return;
        } else if (!substituted(code, call) && !copied(code, call) && !libraryCalls.write(code, call)
                && !priced(code, call)) {
            labCalls.write(code, call);
            border.returned(code, call);
        }
    }

    static void writePlain(CodeBuilder code, InvokeInstruction call, ClassOwnership ownership) {
        String owner = call.owner().asInternalName();
        code.invoke(call.opcode(), ownership.desc(owner), call.name().stringValue(),
                MethodTypeDesc.ofDescriptor(ownership.mappedDescriptor(owner, call.type().stringValue())),
                call.isInterface());
    }

    private void ofArray(CodeBuilder code, InvokeInstruction call) {
        if (call.name().equalsString("clone")) {
            BulkCalls.payForClone(code);
        }
        code.invoke(call.opcode(), ownership.desc(call.owner().asInternalName()), call.name().stringValue(),
                call.typeSymbol(), false);
    }

    /** What a copy of the library must not do: read the machine's clocks, or register itself with the JDK. */
    private static boolean silenced(CodeBuilder code, InvokeInstruction call) {
        String owner = call.owner().asInternalName();
        String name = call.name().stringValue();
        if (owner.equals("java/lang/System") && name.equals("nanoTime")) {
            code.invokestatic(ClassDesc.of("dev.assay.simulator.fuel.Monitors"), name, call.typeSymbol());
            return true;
        }
        boolean clock = owner.equals("java/lang/System") && name.equals("currentTimeMillis")
                || owner.equals("jdk/internal/misc/CDS") && name.equals("getRandomSeedForDumping");
        if (clock) {
            code.lconst_1();
            return true;
        }
        MethodTypeDesc called = call.typeSymbol();
        if (owner.equals("java/util/concurrent/CancellationException") && called.parameterCount() == 2) {
            // The JDK keeps the constructor with a cause to itself.
            code.pop().invokespecial(call.owner().asSymbol(), name, called.dropParameterTypes(1, 2));
            return true;
        }
        boolean registration = owner.equals("jdk/internal/access/SharedSecrets") && name.startsWith("set")
                || owner.equals("jdk/internal/misc/CDS") && called.returnType().equals(ConstantDescs.CD_void);
        if (registration) {
            called.parameterList().forEach(unused -> code.pop());
        }
        return registration;
    }

    // ------------------------------------------------------------------ substitutes

    private boolean substituted(CodeBuilder code, InvokeInstruction call) {
        String owner = call.owner().asInternalName();
        String name = call.name().stringValue();
        String descriptor = call.type().stringValue();
        if (ownership.isOfJUnitLab() && call.opcode() == Opcode.INVOKESTATIC && ownership.own().contains(owner)) {
            // Thread.sleep and Clock.systemUTC can also be called through a subclass.
            Method inherited = ownership.hierarchy().inClass(owner, name + descriptor);
            owner = inherited == null ? owner : inherited.owner();
        }
        Substitute substitute = call.opcode() == Opcode.INVOKESPECIAL
                ? Substitutes.ofSuper(ownership.hierarchy(), owner, name, descriptor)
                : ownership.substitutes().find(ownership.hierarchy(), owner, name, descriptor,
                        call.opcode() == Opcode.INVOKESTATIC, ReceiverKind.of(ownership, owner));
        if (substitute == null || substitute.owner().equals(type.name())) {
            return false;
        }
        bulk.writeSubstitute(code, call, out -> out.invokestatic(ownership.desc(substitute.owner()), substitute.name(),
                MethodTypeDesc.ofDescriptor(ownership.mappedDescriptor(substitute.owner(), substitute.descriptor()))));
        return true;
    }

    boolean substituted(CodeBuilder code, FieldInstruction field) {
        Substitute substitute = ownership.substitutes().ofField(
                field.owner().asInternalName(), field.name().stringValue(), field.type().stringValue());
        if (substitute == null || substitute.owner().equals(type.name())) {
            return false;
        }
        code.invokestatic(ownership.desc(substitute.owner()), substitute.name(), MethodTypeDesc.ofDescriptor(
                ownership.mappedDescriptor(substitute.owner(), substitute.descriptor())));
        return true;
    }

    // ------------------------------------------------------------------ copies beside staying interfaces

    private boolean copied(CodeBuilder code, InvokeInstruction call) {
        String owner = call.owner().asInternalName();
        if (!call.isInterface() || !ownership.relocation().isShared(owner) || !isCopied(call)) {
            return false;
        }
        MethodTypeDesc mapped =
                MethodTypeDesc.ofDescriptor(ownership.relocation().descriptor(call.type().stringValue()));
        code.invokestatic(ClassDesc.ofInternalName(Relocation.companion(owner)), call.name().stringValue(),
                call.opcode() == Opcode.INVOKESTATIC
                        ? mapped : mapped.insertParameterTypes(0, ClassDesc.ofInternalName(owner)));
        return true;
    }

    private boolean isCopied(InvokeInstruction call) {
        Method called = ownership.hierarchy().type(call.owner().asInternalName()).methods()
                .get(call.name().stringValue() + call.type().stringValue());
        if (called == null) {
            return false;
        }
        return called.has(ClassFile.ACC_STATIC) || called.has(ClassFile.ACC_PRIVATE)
                || call.opcode() == Opcode.INVOKESPECIAL && !called.has(ClassFile.ACC_ABSTRACT);
    }

    // ------------------------------------------------------------------ calls that pay by length

    private boolean priced(CodeBuilder code, InvokeInstruction call) {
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
        bulk.write(code, call, price);
        return true;
    }

    // ------------------------------------------------------------------ invokedynamic

    void write(CodeBuilder code, InvokeDynamicInstruction site) {
        Relocation relocation = ownership.relocation();
        Lambda lambda = type.lambdas().at(site);
        if (lambda != null) {
            Lambdas.produce(code, ownership.desc(lambda.name()),
                    MethodTypeDesc.ofDescriptor(relocation.descriptor(lambda.site().descriptorString())));
            return;
        }
        List<ConstantDesc> arguments = new ArrayList<>();
        for (ConstantDesc argument : site.bootstrapArgs()) {
            arguments.add(argument instanceof ClassDesc named && named.isClassOrInterface()
                    ? ClassDesc.ofDescriptor(relocation.descriptor(named.descriptorString())) : argument);
        }
        code.invokedynamic(DynamicCallSiteDesc.of(site.bootstrapMethod(), site.name().stringValue(),
                MethodTypeDesc.ofDescriptor(relocation.descriptor(site.type().stringValue())),
                arguments.toArray(ConstantDesc[]::new)));
    }
}
