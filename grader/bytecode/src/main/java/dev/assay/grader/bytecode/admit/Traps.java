package dev.assay.grader.bytecode.admit;

import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LocalVariable;
import java.lang.classfile.instruction.LocalVariableType;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Removes what is forbidden from one class. Each forbidden instruction becomes a trap that fails the running test, like
 * an exhausted budget: student code cannot catch it.
 */
final class Traps {
    private static final ClassDesc FUEL = ClassDesc.of("dev.assay.simulator.fuel.Fuel");
    private static final MethodTypeDesc FORBIDDEN =
            MethodTypeDesc.of(ClassDesc.of("dev.assay.simulator.fuel.Exhausted"));

    private final ClassModel model;

    /** For each method, the source line by the index of a code element. */
    private final IdentityHashMap<MethodModel, Map<Integer, Integer>> places = new IdentityHashMap<>();

    private final Set<ClassElement> removed = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The source line of each method that becomes a trap as a whole. */
    private final IdentityHashMap<MethodModel, Integer> replaced = new IdentityHashMap<>();

    private final Set<LoadingCalls.Target> loadingCalls = new HashSet<>();

    /** Whether the course wrote this class, so that a report does not list its forbidden places. */
    private boolean isGiven;

    /** JUnit finds a student's tests by their annotations, and so do libraries with a student's other methods. */
    private boolean keepsDeclarations;

    Traps(ClassModel model) {
        this.model = model;
    }

    /** Marks an instruction or an exception handler, by its index among the elements of the method's code. */
    void add(MethodModel method, int index, int line) {
        places.computeIfAbsent(method, _ -> new TreeMap<>()).put(index, line);
    }

    /** Marks a method that only the JVM would call, or a member whose uses all have traps. */
    void remove(ClassElement member) {
        removed.add(member);
    }

    /** Marks a method of which nothing may run. */
    void replace(MethodModel method, int line) {
        replaced.put(method, line);
    }

    /** Marks the calls of {@code ResourceBundle.getBundle} that have this owner and type. */
    void redirect(ClassDesc owner, String name, MethodTypeDesc type) {
        loadingCalls.add(new LoadingCalls.Target(owner, name, type));
    }

    /** Keeps the annotations and the other attributes of the methods that get a trap. */
    Traps keepingDeclarations() {
        keepsDeclarations = true;
        return this;
    }

    boolean isEmpty() {
        return places.isEmpty() && removed.isEmpty() && replaced.isEmpty() && loadingCalls.isEmpty();
    }

    /** The class file with its traps. Those of a given class of a JUnit lab say that the student is not at fault. */
    byte[] write(ClassFile writer, boolean isGivenClass) {
        isGiven = isGivenClass;
        byte[] trapped = writer.transformClass(model, (builder, element) -> {
            if (element instanceof MethodModel method
                    && (places.containsKey(method) || replaced.containsKey(method))
                    && !removed.contains(method)) {
                builder.withMethod(
                        method.methodName(), method.methodType(), method.flags().flagsMask(), parts -> {
                            method.elementStream()
                                    .filter(part -> keepsDeclarations && !(part instanceof CodeModel))
                                    .forEach(parts);
                            parts.withCode(code -> write(code, method));
                        });
            } else if (!removed.contains(element)) {
                builder.with(element);
            }
        });
        return loadingCalls.isEmpty()
                ? trapped
                : writer.transformClass(
                        writer.parse(trapped), ClassTransform.transformingMethodBodies(new LoadingCalls(loadingCalls)));
    }

    private void write(CodeBuilder code, MethodModel method) {
        if (replaced.containsKey(method)) {
            trap(code.lineNumber(replaced.get(method)));
            return;
        }
        Map<Integer, Integer> lines = places.get(method);
        List<Runnable> handlers = new ArrayList<>();
        int index = 0;
        for (CodeElement element : method.code().orElseThrow()) {
            Integer line = lines.get(index++);
            if (element instanceof LocalVariable || element instanceof LocalVariableType) {
                // A trap can make all uses of a variable unreachable; the JVM then rejects a name for its slot.
                continue;
            }
            if (line == null) {
                code.with(element);
            } else if (element instanceof ExceptionCatch handler) {
                Label label = code.newLabel();
                code.exceptionCatch(handler.tryStart(), handler.tryEnd(), label, handler.catchType());
                handlers.add(() -> trap(code.labelBinding(label).lineNumber(line)));
            } else if (isSwitchTable(method)) {
                skipEnum(code, element);
            } else {
                trap(code);
            }
        }
        handlers.forEach(Runnable::run);
    }

    private boolean isSwitchTable(MethodModel method) {
        return model.flags().has(AccessFlag.SYNTHETIC) && method.methodName().equalsString("<clinit>");
    }

    /**
     * javac fills the tables of all enum switches of a class at once, so a trap here would fail tests that never reach
     * the forbidden switch. Its table gets one unused entry instead. The switch itself has its own trap.
     */
    private void skipEnum(CodeBuilder code, CodeElement element) {
        switch (element) {
            case InvokeInstruction call
            when call.name().equalsString("values") -> code.iconst_1().newarray(TypeKind.INT);
            case InvokeInstruction call
            when call.name().equalsString("ordinal") -> code.pop().iconst_0();
            case FieldInstruction constant when constant.opcode() == Opcode.GETSTATIC -> code.aconst_null();
            default -> trap(code);
        }
    }

    /** Whether an element is the trap that a student's class gets. */
    static boolean isInStudentClass(CodeElement element) {
        return element instanceof InvokeInstruction call
                && call.owner().asSymbol().equals(FUEL)
                && call.name().equalsString("forbidden");
    }

    /** Whether an element is the trap that a given class gets. */
    static boolean isInGivenClass(CodeElement element) {
        return element instanceof InvokeInstruction call
                && call.owner().asSymbol().equals(TestTraps.RUNNING_TEST)
                && call.name().equalsString("forbidden");
    }

    private void trap(CodeBuilder code) {
        if (isGiven) {
            code.loadConstant(UnsupportedCalls.inCourseCode(model.thisClass().asInternalName(), "a part of the JDK"))
                    .invokestatic(TestTraps.RUNNING_TEST, "forbidden", TestTraps.STOP);
        } else {
            code.invokestatic(FUEL, "forbidden", FORBIDDEN);
        }
        code.athrow();
    }
}
