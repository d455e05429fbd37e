package dev.assay.grader.core.stub;

import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A method body that has the form of a stub. Whether it is one depends on the skeleton. */
sealed interface Placeholder {
    /** The line of its statement. */
    int line();

    /** What it does, on one line, without its place. */
    String text();

    /** The last statement of the method throws a new exception with a constant message or none. */
    record Throws(String exception, String message, int line) implements Placeholder {
        @Override
        public String text() {
            return ("throw " + exception + " " + message).replaceAll("\\R", " ").strip();
        }
    }

    /** The method is empty, or only returns a constant. */
    record Returns(boolean hasValue, String constant, int line) implements Placeholder {
        @Override
        public String text() {
            return ("return " + constant).replaceAll("\\R", " ").strip();
        }
    }

    static Optional<Placeholder> of(CodeModel code) {
        List<Instruction> all = new ArrayList<>();
        int line = 0;
        int lineOfNew = 0;
        int lastNew = -1;
        for (CodeElement element : code) {
            if (element instanceof LineNumber number) {
                line = number.line();
            } else if (element instanceof Instruction instruction) {
                if (instruction instanceof NewObjectInstruction) {
                    lastNew = all.size();
                    lineOfNew = line;
                }
                all.add(instruction);
            }
        }
        if (all.getLast() instanceof ReturnInstruction) {
            boolean isTrivial = all.size() == 1 || (all.size() == 2 && all.getFirst() instanceof ConstantInstruction);
            return isTrivial
                    ? Optional.of(new Returns(all.size() == 2, constant(all.getFirst()), line))
                    : Optional.empty();
        }
        return lastNew < 0 ? Optional.empty() : thrown(all.subList(lastNew, all.size()), lineOfNew);
    }

    /** Matches {@code new, dup, an optional constant, invokespecial, athrow}. */
    private static Optional<Placeholder> thrown(List<Instruction> tail, int line) {
        boolean isThrow = (tail.size() == 4 || (tail.size() == 5 && tail.get(2) instanceof ConstantInstruction))
                && tail.get(1) instanceof StackInstruction
                && tail.get(tail.size() - 2) instanceof InvokeInstruction
                && tail.getLast() instanceof ThrowInstruction;
        String type = ((NewObjectInstruction) tail.getFirst()).className().asInternalName();
        return isThrow ? Optional.of(new Throws(type, constant(tail.get(2)), line)) : Optional.empty();
    }

    private static String constant(Instruction instruction) {
        return instruction instanceof ConstantInstruction constant ? String.valueOf(constant.constantValue()) : "";
    }
}
