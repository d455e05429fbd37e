package dev.assay.bench;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One thing that student code can do: an instruction, or a call of an admitted member of the JDK.
 *
 * @param owner the class whose member it is; empty for an instruction
 * @param name as a reader knows it, {@code Throwable.getSuppressed()}
 * @param inputs what it takes, a receiver first
 * @param output what it gives; void for nothing
 * @param code writes it, given what loads the inputs
 */
record Operation(String owner, String name, List<ClassDesc> inputs, ClassDesc output, Code code) {
    private static final String INPUT = "input";
    private static final String OUTPUT = "output";

    /** Writes the operation itself. */
    interface Code {
        void write(CodeBuilder code, Runnable loadInputs);
    }

    /** A call of a method or a constructor. */
    static Operation of(Executable member) {
        ClassDesc owner = desc(member.getDeclaringClass());
        List<ClassDesc> parameters = Stream.of(member.getParameterTypes()).map(Operation::desc).toList();
        String name = "%s.%s(%s)".formatted(
                member.getDeclaringClass().getName().replaceFirst("^java\\.(lang|util)\\.(?=[A-Z])", ""),
                member instanceof Method method ? method.getName() : "new",
                String.join(", ", Stream.of(member.getParameterTypes()).map(Class::getSimpleName).toList()));
        if (member instanceof Constructor<?>) {
            MethodTypeDesc type = MethodTypeDesc.of(ConstantDescs.CD_void, parameters);
            return new Operation(member.getDeclaringClass().getName(), name, parameters, owner, (code, loadInputs) -> {
                code.new_(owner).dup();
                loadInputs.run();
                code.invokespecial(owner, ConstantDescs.INIT_NAME, type);
            });
        }
        ClassDesc result = desc(((Method) member).getReturnType());
        MethodTypeDesc type = MethodTypeDesc.of(result, parameters);
        boolean isStatic = Modifier.isStatic(member.getModifiers());
        boolean isInterface = member.getDeclaringClass().isInterface();
        List<ClassDesc> inputs = new ArrayList<>(parameters);
        if (!isStatic) {
            inputs.addFirst(owner);
        }
        Opcode call = isStatic ? Opcode.INVOKESTATIC : isInterface ? Opcode.INVOKEINTERFACE : Opcode.INVOKEVIRTUAL;
        return new Operation(member.getDeclaringClass().getName(), name, inputs, result, (code, loadInputs) -> {
            loadInputs.run();
            code.invoke(call, owner, member.getName(), type, isInterface);
        });
    }

    private static ClassDesc desc(Class<?> type) {
        return ClassDesc.ofDescriptor(type.descriptorString());
    }

    /** Arithmetic and conversions, each a single instruction. */
    static List<Operation> instructions() {
        List<Operation> all = new ArrayList<>();
        for (Opcode opcode : Opcode.values()) {
            if (opcode.kind() == Opcode.Kind.OPERATOR && opcode != Opcode.ARRAYLENGTH) {
                OperatorInstruction instruction = OperatorInstruction.of(opcode);
                ClassDesc type = instruction.typeKind().upperBound();
                String name = opcode.name().toLowerCase();
                boolean isShift = name.contains("sh");
                boolean compares = name.contains("cmp");
                List<ClassDesc> inputs = name.endsWith("neg")
                        ? List.of(operand(opcode)) : List.of(operand(opcode), isShift ? ConstantDescs.CD_int : operand(opcode));
                all.add(new Operation("", "the instruction " + name, inputs, compares ? ConstantDescs.CD_int : type,
                        (code, loadInputs) -> {
                            loadInputs.run();
                            code.with(instruction);
                        }));
            } else if (opcode.kind() == Opcode.Kind.CONVERT) {
                ConvertInstruction instruction = ConvertInstruction.of(opcode);
                all.add(new Operation("", "the instruction " + opcode.name().toLowerCase(),
                        List.of(instruction.fromType().upperBound()), instruction.toType().upperBound(),
                        (code, loadInputs) -> {
                            loadInputs.run();
                            code.with(instruction);
                        }));
            }
        }
        return all;
    }

    private static ClassDesc operand(Opcode opcode) {
        return switch (opcode.name().charAt(0)) {
            case 'I' -> ConstantDescs.CD_int;
            case 'L' -> ConstantDescs.CD_long;
            case 'F' -> ConstantDescs.CD_float;
            default -> ConstantDescs.CD_double;
        };
    }

    /**
     * A class that does it: {@code run(int times)}, and {@code runCatching(int times)} where it throws. Inputs lie in
     * static volatile fields, so that no compiler can take the work out of the loop.
     */
    byte[] probe(ClassDesc name) {
        return ClassFile.of().build(name, type -> {
            type.withFlags(ClassFile.ACC_PUBLIC | ClassFile.ACC_FINAL | ClassFile.ACC_SUPER);
            int field = ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC | ClassFile.ACC_VOLATILE;
            for (int i = 0; i < inputs.size(); i++) {
                type.withField(INPUT + i, inputs.get(i), field);
            }
            if (!output.equals(ConstantDescs.CD_void)) {
                type.withField(OUTPUT, output, field & ~ClassFile.ACC_VOLATILE); // a fence would hide a short call
            }
            MethodTypeDesc times = MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_int);
            int method = ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC;
            type.withMethodBody("run", times, method, code -> loop(code, () -> once(code, name)));
            type.withMethodBody("runCatching", times, method, code -> loop(code, () -> code.trying(
                    body -> once(body, name),
                    handlers -> handlers.catchingAll(CodeBuilder::pop))));
        });
    }

    private static void loop(CodeBuilder code, Runnable body) {
        Label head = code.newLabel();
        Label end = code.newLabel();
        code.labelBinding(head).iload(0).ifle(end);
        body.run();
        code.iinc(0, -1).goto_(head).labelBinding(end).return_();
    }

    private void once(CodeBuilder code, ClassDesc self) {
        this.code.write(code, () -> {
            for (int i = 0; i < inputs.size(); i++) {
                code.getstatic(self, INPUT + i, inputs.get(i));
            }
        });
        if (!output.equals(ConstantDescs.CD_void)) {
            code.putstatic(self, OUTPUT, output);
        }
    }

    boolean hasOutput() {
        return TypeKind.from(output) == TypeKind.REFERENCE;
    }

    /** Whether it can only be there for what it does to its first input. */
    boolean changesReceiver() {
        return output.equals(ConstantDescs.CD_void) && inputs.size() > 1;
    }
}
