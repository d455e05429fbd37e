package dev.assay.grader.questions.recording;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.CD_void;

import dev.assay.grader.questions.recording.Site.Kind;
import java.lang.classfile.Attributes;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.attribute.LocalVariableInfo;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Writes the code of one method with a call of {@link CallProbe} at each {@link Site}. */
final class MethodInstrumenter {
    /** Methods of any class whose results are impractical to work out by hand. */
    private static final Set<String> GIVEN_RESULTS = Set.of("hashCode", "random", "now", "toEpochDay");

    private static final Set<String> ITERATING = Set.of("iterator", "forEach", "stream", "toArray");
    /** JDK methods that compare all components of the records that they get. */
    private static final Set<String> COMPARING = Set.of("equals", "contains", "indexOf", "distinct");
    /** Calls that the compiler adds for try-with-resources and method references. */
    private static final Set<String> IMPLICIT = Set.of("<init>", "close", "addSuppressed", "requireNonNull");

    private final InstrumentedProgram program;
    private final String file;
    private final MethodModel model;
    private final CodeAttribute body;
    private final List<CodeElement> elements;
    private final Method method;
    private CodeBuilder code;
    private Line line;

    MethodInstrumenter(InstrumentedProgram program, String owner, String file, MethodModel model) {
        this.program = program;
        this.file = file;
        this.model = model;
        this.body = (CodeAttribute) model.code().orElseThrow();
        this.elements = body.elementList();
        boolean isStatic = model.flags().has(AccessFlag.STATIC);
        List<String> parameters = new ArrayList<>();
        int slot = isStatic ? 0 : 1;
        for (ClassDesc type : model.methodTypeSymbol().parameterList()) {
            parameters.add(
                    variable(slot, 0).map(one -> one.name().stringValue()).orElse("_"));
            slot += TypeKind.from(type).slotSize();
        }
        List<Line> statements = elements.stream()
                .filter(LineNumber.class::isInstance)
                .map(number -> statement((LineNumber) number))
                .distinct()
                .toList();
        this.method = new Method(owner, model.methodName().stringValue(), isStatic, parameters, statements);
    }

    void write(CodeBuilder builder) {
        code = builder;
        line = method.statements().isEmpty()
                ? new Line(file, 0)
                : method.statements().getFirst();
        int begin = method.isConstructor() ? afterSuperCall() : 0;
        int offset = 0;
        for (CodeElement element : elements.subList(0, begin)) {
            code.with(element);
            offset += element instanceof Instruction instruction ? instruction.sizeInBytes() : 0;
        }
        enter();
        Label start = code.newBoundLabel();
        writeFrom(begin, offset);
        // This handler comes last, so it gets only the exceptions that leave the method.
        Label end = code.newBoundLabel();
        code.exceptionCatchAll(start, end, end);
        logTop(CD_Object);
        probe("exit", Kind.THROW, "", "", "");
        code.athrow();
    }

    private void writeFrom(int begin, int firstOffset) {
        Set<Integer> handlers = new HashSet<>();
        for (ExceptionCatch handler : body.exceptionHandlers()) {
            handlers.add(body.labelToBci(handler.handler()));
        }
        int offset = firstOffset;
        int skipUntil = -1;
        Label afterStatement = null;
        for (int i = begin; i < elements.size(); i++) {
            switch (elements.get(i)) {
                case LineNumber number -> {
                    code.with(number);
                    boolean isNew = i <= firstLineNumber() || !statement(number).equals(line);
                    line = statement(number);
                    if (isNew && skippableUntil(i) >= 0) {
                        skipUntil = skippableUntil(i);
                        afterStatement = code.newLabel();
                        code.loadConstant(program.addSite(Kind.STATEMENT, method, line, "", "", ""))
                                .invokestatic(ProbeClasses.PROBE, "keeps", MethodTypeDesc.of(CD_boolean, CD_int))
                                .ifeq(afterStatement);
                    } else if (!handlers.contains(offset) && i > skipUntil) {
                        // A step can throw, and the handler of a finally block covers its own first instruction.
                        probe("step", Kind.LINE, "", "", "");
                    }
                }
                case Instruction instruction -> {
                    if (handlers.contains(offset)) {
                        logTop(CD_Object);
                        probe("event", Kind.CATCH, "", "", "");
                    }
                    if (i > skipUntil && isEffect(i) && !(instruction instanceof ArrayStoreInstruction)) {
                        program.addUnskippableEffect(line);
                    }
                    offset += instruction.sizeInBytes();
                    write(instruction, i, offset);
                    if (i == skipUntil) {
                        code.labelBinding(afterStatement);
                    }
                }
                default -> code.with(elements.get(i));
            }
        }
    }

    private void write(Instruction instruction, int index, int nextOffset) {
        switch (instruction) {
            // A switch over strings calls hashCode, which the source does not show.
            case InvokeInstruction call
            when call.name().equalsString("hashCode") && isSwitch(index + 1) -> code.with(call);
            case InvokeInstruction call -> call(call, isIgnored(index));
            case FieldInstruction field -> field(field);
            case StoreInstruction store -> {
                variable(store.slot(), nextOffset).ifPresent(variable -> {
                    logTop(variable.typeSymbol());
                    probe("event", Kind.STORE, "", variable.name().stringValue(), "");
                });
                code.with(store);
            }
            case ReturnInstruction exit -> {
                if (exit.typeKind() != TypeKind.VOID) {
                    logTop(model.methodTypeSymbol().returnType());
                }
                probe("exit", Kind.RETURN, "", "", "");
                code.with(exit);
            }
            case InvokeDynamicInstruction site -> {
                for (Object argument : site.bootstrapArgs()) {
                    if (argument instanceof DirectMethodHandleDesc target) {
                        mention(InstrumentedProgram.name(target.owner()), target.methodName());
                    }
                }
                code.with(site);
            }
            default -> {
                if (instruction.opcode() == Opcode.IXOR || instruction.opcode() == Opcode.LXOR) {
                    program.addName(line, InstrumentedProgram.XOR);
                }
                code.with(instruction);
            }
        }
    }

    private void enter() {
        if (!method.isStatic()) {
            code.aload(0);
            logReceiver();
        }
        List<ClassDesc> types = model.methodTypeSymbol().parameterList();
        for (int i = 0; i < types.size(); i++) {
            code.loadLocal(TypeKind.from(types.get(i)), code.parameterSlot(i));
            logValue(types.get(i));
        }
        probe("step", Kind.ENTER, "", "", "");
    }

    private void call(InvokeInstruction call, boolean isIgnored) {
        String owner = InstrumentedProgram.name(call.owner().asSymbol());
        String name = call.name().stringValue();
        ClassDesc result = call.typeSymbol().returnType();
        boolean isStatic = call.opcode() == Opcode.INVOKESTATIC;
        boolean hasResult = !isIgnored && !result.equals(CD_void);
        mention(owner, name);
        if (!program.isOwn(owner) && (isStatic || program.isRecord(owner)) && !name.equals("<init>")) {
            // The reader has to follow the lab's helper methods too, and does not know here what they use.
            call.typeSymbol().parameterList().forEach(type -> program.addName(line, InstrumentedProgram.name(type)));
        }
        if (name.equals("<init>") || program.isComponent(owner, name)) {
            code.with(call);
        } else if (program.isOwn(owner)) {
            probe("event", Kind.OWN_CALL, owner, name, "");
            code.with(call);
        } else if (InstrumentedProgram.isLibrary(owner)) {
            if (InstrumentedProgram.isStatefulLibrary(owner) ? hasResult : GIVEN_RESULTS.contains(name)) {
                logCall(call, Kind.LIBRARY_CALL, hasResult);
            } else if (ITERATING.contains(name) && !isStatic) {
                logCall(call, Kind.ITERATION, false);
            } else {
                code.with(call);
            }
        } else if (!isStatic && !program.isRecord(owner)) {
            logCall(call, Kind.LAB_CALL, hasResult);
        } else if (hasResult && result.isPrimitive() && !name.equals("equals")) {
            logCall(call, Kind.LIBRARY_CALL, true);
        } else {
            code.with(call);
        }
    }

    private void mention(String owner, String name) {
        if (program.isComponent(owner, name)) {
            program.addName(line, owner + "." + name);
        } else if (program.isInterface(owner)) {
            program.addName(line, name);
        } else if (program.isRecord(owner)
                && (program.isOwn(owner) ? name.equals("equals") || name.equals("toString") : !name.equals("<init>"))) {
            program.addName(line, owner);
        }
        if (COMPARING.contains(name) && InstrumentedProgram.isLibrary(owner) && !owner.equals("java.lang.String")) {
            program.addName(line, InstrumentedProgram.ANY_COMPONENT);
        }
    }

    /** Moves the arguments to unused local variables, to get at the receiver below them. */
    private void logCall(InvokeInstruction call, Kind kind, boolean hasResult) {
        List<ClassDesc> types = call.typeSymbol().parameterList();
        int[] slots = new int[types.size()];
        int free = body.maxLocals();
        for (int i = types.size() - 1; i >= 0; i--) {
            slots[i] = free;
            code.storeLocal(TypeKind.from(types.get(i)), free);
            free += TypeKind.from(types.get(i)).slotSize();
        }
        if (call.opcode() == Opcode.INVOKESTATIC) {
            code.aconst_null();
        } else {
            code.dup();
        }
        logReceiver();
        for (int i = 0; i < types.size(); i++) {
            code.loadLocal(TypeKind.from(types.get(i)), slots[i]);
            if (kind != Kind.ITERATION) {
                logTop(types.get(i));
            }
        }
        String owner = InstrumentedProgram.name(call.owner().asSymbol());
        probe("event", kind, owner, call.name().stringValue(), "");
        code.with(call);
        if (kind != Kind.ITERATION) {
            if (hasResult) {
                logTop(call.typeSymbol().returnType());
            }
            probe("event", Kind.RESULT, owner, call.name().stringValue(), "");
        }
    }

    private void field(FieldInstruction field) {
        String owner = InstrumentedProgram.name(field.owner().asSymbol());
        String name = field.name().stringValue().replaceFirst("^val\\$", "");
        ClassDesc type = field.typeSymbol();
        boolean isStatic = field.opcode() == Opcode.GETSTATIC || field.opcode() == Opcode.PUTSTATIC;
        boolean isRead = field.opcode() == Opcode.GETSTATIC || field.opcode() == Opcode.GETFIELD;
        // A reader finds constants in the source. Collections and the student's own objects can change.
        String typeName = InstrumentedProgram.name(type);
        boolean isConstant = isStatic
                && (!program.isOwn(owner) || program.hasField(owner, name, true))
                && !(program.isOwn(owner) && (type.isArray() || typeName.startsWith("java.util.")));
        mention(owner, name);
        if (isConstant || name.contains("$") || program.isComponent(owner, name)) {
            code.with(field);
            return;
        }
        TypeKind kind = TypeKind.from(type);
        if (!isRead) {
            code.storeLocal(kind, body.maxLocals());
        }
        if (!isStatic) {
            code.dup();
        }
        if (isRead) {
            code.with(field).storeLocal(kind, body.maxLocals());
        } else {
            code.loadLocal(kind, body.maxLocals()).with(field);
        }
        if (!isStatic) {
            logReceiver();
        }
        code.loadLocal(kind, body.maxLocals());
        if (isRead) {
            logTop(type);
        } else {
            logValue(type);
        }
        probe("event", isRead ? Kind.READ : Kind.WRITE, owner, name, typeName);
    }

    /** Logs the value on top of the stack, and leaves it there. */
    private void logTop(ClassDesc type) {
        if (TypeKind.from(type).slotSize() == 2) {
            code.dup2();
        } else {
            code.dup();
        }
        logValue(type);
    }

    private void logValue(ClassDesc type) {
        boolean isWidened = Set.of(TypeKind.BYTE, TypeKind.SHORT, TypeKind.INT).contains(TypeKind.from(type));
        if (isWidened) {
            code.i2l();
        }
        ClassDesc parameter = isWidened ? CD_long : type.isPrimitive() ? type : CD_Object;
        code.invokestatic(ProbeClasses.PROBE, "value", MethodTypeDesc.of(CD_void, parameter));
    }

    private void logReceiver() {
        code.invokestatic(ProbeClasses.PROBE, "receiver", MethodTypeDesc.of(CD_void, CD_Object));
    }

    private void probe(String probeMethod, Kind kind, String owner, String name, String type) {
        code.loadConstant(program.addSite(kind, method, line, owner, name, type))
                .invokestatic(ProbeClasses.PROBE, probeMethod, MethodTypeDesc.of(CD_void, CD_int));
    }

    /** The index of the last instruction of the call or field assignment that starts at an element, or -1. */
    private int skippableUntil(int start) {
        SourceText.Statement statement = program.source().statement(line);
        // The body of a lambda has the line numbers of the statement around it.
        if (!statement.isSimple() || (method.isLambda() && statement.code().contains("->"))) {
            return -1;
        }
        int last = -1;
        for (int i = start + 1; i < elements.size(); i++) {
            if (elements.get(i) instanceof LineNumber next && !statement(next).equals(line)) {
                break;
            }
            if (elements.get(i) instanceof StoreInstruction) {
                return -1;
            }
            if (elements.get(i) instanceof Instruction instruction && instruction.opcode() != Opcode.GOTO) {
                last = i;
            }
        }
        return last >= 0
                        && isEffect(last)
                        && !method.isConstructor()
                        && !method.name().equals("<clinit>")
                ? last
                : -1;
    }

    /** Whether an instruction ends a call whose result is unused, or an assignment to a field or array element. */
    private boolean isEffect(int index) {
        Instruction instruction = (Instruction) elements.get(index);
        return switch (instruction.opcode()) {
            case PUTFIELD, PUTSTATIC -> true;
            case POP, POP2 ->
                elements.get(index - 1) instanceof InvokeInstruction call
                        && !IMPLICIT.contains(call.name().stringValue());
            default ->
                instruction instanceof ArrayStoreInstruction
                        || (instruction instanceof InvokeInstruction call
                                && call.typeSymbol().returnType().equals(CD_void)
                                && !IMPLICIT.contains(call.name().stringValue()));
        };
    }

    private boolean isSwitch(int index) {
        return elements.get(index) instanceof Instruction next
                && (next.opcode() == Opcode.LOOKUPSWITCH || next.opcode() == Opcode.TABLESWITCH);
    }

    private boolean isIgnored(int index) {
        return index + 1 < elements.size()
                && elements.get(index + 1) instanceof Instruction next
                && (next.opcode() == Opcode.POP || next.opcode() == Opcode.POP2);
    }

    /** Until it has called {@code super(...)} or {@code this(...)}, a constructor cannot pass its object on. */
    private int afterSuperCall() {
        int unfinished = 0;
        for (int i = 0; i < elements.size(); i++) {
            if (elements.get(i) instanceof NewObjectInstruction) {
                unfinished++;
            } else if (elements.get(i) instanceof InvokeInstruction call
                    && call.name().equalsString("<init>")
                    && unfinished-- == 0) {
                return i + 1;
            }
        }
        throw new IllegalStateException("a constructor of %s calls no other".formatted(method.owner()));
    }

    private int firstLineNumber() {
        int index = 0;
        while (!(elements.get(index) instanceof LineNumber)) {
            index++;
        }
        return index;
    }

    private Line statement(LineNumber number) {
        return program.source().statement(new Line(file, number.line())).first();
    }

    /** The named variable in a slot at a bytecode offset. The compiler's temporary variables have no name. */
    private Optional<LocalVariableInfo> variable(int slot, int offset) {
        return body.findAttribute(Attributes.localVariableTable()).stream()
                .flatMap(table -> table.localVariables().stream())
                .filter(one -> one.slot() == slot && one.startPc() <= offset && offset <= one.startPc() + one.length())
                .findFirst();
    }
}
