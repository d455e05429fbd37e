package dev.assay.grader.weave.library;

import dev.assay.grader.weave.classes.Hierarchy;
import dev.assay.grader.weave.classes.SavedArguments;
import dev.assay.grader.weave.classes.Type;
import dev.assay.grader.weave.engine.MethodHook;
import dev.assay.grader.weave.engine.MethodPlan;
import dev.assay.grader.weave.metering.NullReceivers;
import dev.assay.grader.weave.relocation.ClassOwnership;
import dev.assay.grader.weave.relocation.ReceiverKind;
import dev.assay.grader.weave.relocation.Relocation;
import dev.assay.grader.weave.relocation.Substitutes;
import dev.assay.grader.weave.relocation.Substitutes.Substitute;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.MethodTypeDesc;
import java.util.List;

/** Calls the {@link Substitutes} of the JDK's methods and static fields, except inside the substitute's own class. */
public record SubstitutedMembers(MethodPlan plan) implements MethodHook {
    @Override
    public void write(CodeBuilder code, CodeElement element, Next next) {
        boolean isReplaced = switch (element) {
            case InvokeInstruction call -> replace(code, call, call.owner().asInternalName());
            case FieldInstruction field when field.opcode() == Opcode.GETSTATIC -> replace(code, field);
            default -> false;
        };
        if (!isReplaced) {
            next.write(code, element);
        }
    }

    /** Writes the substitute for the called method of {@code owner} and returns true, or returns false if it has none. */
    public boolean replace(CodeBuilder code, InvokeInstruction call, String owner) {
        ClassOwnership ownership = plan.ownership();
        String name = call.name().stringValue();
        String descriptor = call.type().stringValue();
        Substitute substitute = call.opcode() == Opcode.INVOKESPECIAL
                ? ownership.substitutes().ofSuper(ownership.hierarchy(), owner, name, descriptor)
                : ownership
                        .substitutes()
                        .find(
                                ownership.hierarchy(),
                                owner,
                                name,
                                descriptor,
                                call.opcode() == Opcode.INVOKESTATIC,
                                ReceiverKind.of(ownership, owner));
        if (applies(substitute)) {
            NullReceivers.check(code, call, plan);
            List<String> overriding = overriding(call, substitute);
            if (overriding.isEmpty()) {
                invoke(code, substitute);
            } else {
                SavedArguments arguments = SavedArguments.save(code, call.typeSymbol(), plan.scratchSlot());
                code.iconst_0();
                overriding.forEach(type ->
                        code.swap().dup_x1().instanceOf(ownership.desc(type)).ior());
                code.ifThenElse(
                        own -> {
                            arguments.restore(own);
                            ownership.invoke(own, call);
                        },
                        inherited -> {
                            arguments.restore(inherited);
                            invoke(inherited, substitute);
                        });
            }
        }
        return applies(substitute);
    }

    /** The rewritten classes that override the called method and that the caller can name. Their instances keep it. */
    private List<String> overriding(InvokeInstruction call, Substitute substitute) {
        String descriptor = call.type().stringValue();
        if (call.opcode() == Opcode.INVOKESTATIC
                || call.opcode() == Opcode.INVOKESPECIAL
                || !substitute.owner().startsWith(Relocation.JOINING)
                || !plan.ownership().relocation().descriptor(descriptor).equals(descriptor)) {
            return List.of();
        }
        String key = call.name().stringValue() + descriptor;
        String owner = call.owner().asInternalName();
        Hierarchy hierarchy = plan.ownership().hierarchy();
        String here = Relocation.packageOf(plan.type().name());
        return plan.ownership().own().stream()
                .map(hierarchy::type)
                .filter(type -> !type.isInterface() && type.methods().containsKey(key))
                .filter(type -> type.methods().get(key).has(ClassFile.ACC_PUBLIC)
                        && !type.methods().get(key).has(ClassFile.ACC_STATIC))
                .filter(type ->
                        type.isPublic() || Relocation.packageOf(type.name()).equals(here))
                .map(Type::name)
                .filter(type -> hierarchy.isSubtype(type, owner) || hierarchy.isSubtype(owner, type))
                .sorted()
                .toList();
    }

    private boolean replace(CodeBuilder code, FieldInstruction field) {
        Substitute substitute = plan.ownership()
                .substitutes()
                .ofField(
                        field.owner().asInternalName(),
                        field.name().stringValue(),
                        field.type().stringValue());
        if (applies(substitute)) {
            invoke(code, substitute);
        }
        return applies(substitute);
    }

    private boolean applies(Substitute substitute) {
        return substitute != null && !substitute.owner().equals(plan.type().name());
    }

    private void invoke(CodeBuilder code, Substitute substitute) {
        String descriptor = plan.ownership().mappedDescriptor(substitute.owner(), substitute.descriptor());
        code.invokestatic(
                plan.ownership().desc(substitute.owner()), substitute.name(), MethodTypeDesc.ofDescriptor(descriptor));
    }
}
