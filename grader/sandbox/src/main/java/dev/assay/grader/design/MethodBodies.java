package dev.assay.grader.design;

import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Recognizes loops and stubs in the instructions of a method. */
final class MethodBodies {
    private static final Set<Opcode.Kind> CHOICES =
            EnumSet.of(Opcode.Kind.BRANCH, Opcode.Kind.TABLE_SWITCH, Opcode.Kind.LOOKUP_SWITCH);
    private static final Set<Opcode.Kind> IDLE = EnumSet.of(
            Opcode.Kind.CONSTANT,
            Opcode.Kind.LOAD,
            Opcode.Kind.STACK,
            Opcode.Kind.RETURN,
            Opcode.Kind.NEW_REF_ARRAY,
            Opcode.Kind.NEW_PRIMITIVE_ARRAY);

    private MethodBodies() {}

    /** Whether a method only throws, returns a parameter, or uses nothing but constants and the JDK. */
    static boolean isStub(MethodModel method) {
        List<Opcode.Kind> kinds = elements(method).stream()
                .flatMap(element -> element instanceof Instruction instruction
                        ? Stream.of(instruction.opcode().kind())
                        : Stream.empty())
                .toList();
        if (kinds.stream().anyMatch(CHOICES::contains)) {
            return false;
        }
        return IDLE.containsAll(kinds)
                || (kinds.getLast() == Opcode.Kind.THROW_EXCEPTION && !kinds.contains(Opcode.Kind.RETURN))
                || (!kinds.contains(Opcode.Kind.LOAD)
                        && Use.in(method).stream().allMatch(use -> use.owner().startsWith("java/")));
    }

    /** The lines on which the loops of a method begin. */
    static SortedSet<Integer> loops(MethodModel method) {
        Map<Label, Integer> passed = new HashMap<>();
        List<Instruction> instructions = new ArrayList<>();
        List<Integer> lines = new ArrayList<>();
        SortedSet<Integer> loops = new TreeSet<>();
        int line = 0;
        for (CodeElement element : elements(method)) {
            if (element instanceof LineNumber number) {
                line = number.line();
            } else if (element instanceof LabelTarget target) {
                passed.put(target.label(), instructions.size());
            } else if (element instanceof Instruction instruction) {
                instructions.add(instruction);
                lines.add(line);
                if (instruction instanceof BranchInstruction jump
                        && passed.get(jump.target()) instanceof Integer start
                        && !restartsSwitch(instructions, start)) {
                    loops.add(Math.min(line, lines.get(start)));
                }
            }
        }
        return loops;
    }

    /** If a guard or a record pattern does not match, a pattern switch jumps back to try its next case. */
    private static boolean restartsSwitch(List<Instruction> instructions, int start) {
        return start + 2 < instructions.size()
                && instructions.get(start + 2) instanceof InvokeDynamicInstruction site
                && site.bootstrapMethod().owner().displayName().equals("SwitchBootstraps");
    }

    private static List<CodeElement> elements(MethodModel method) {
        return method.code().map(code -> code.elementList()).orElse(List.of());
    }
}
