package dev.assay.grader.admit;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Refuses state that two nodes, or two lives of one node, could share. A node's world is its own object and what its
 * context keeps for it; anything that hangs on a class is seen by all nodes of the simulation and survives every crash,
 * which on real servers it would not.
 *
 * <p>So nothing may change what a static field holds once it is initialised. That is certain
 * <ul>
 * <li>by its type: primitives, text, numbers, durations, enums, and records and other final-field classes of those;
 * <li>or by how it is made: lambdas, {@code List.of(...)}, comparators and objects with final fields, written in place
 *     from things that cannot change (see {@link ConstantAnalysis});
 * <li>or because the submission only reads it (see {@link SharedValues}).
 * </ul>
 *
 * <p>Enum constants are static, so the same holds for the fields of an enum; and for those of the entry class and of
 * what it inherits from, for one object of it makes all nodes.
 */
final class StaticState {
    private static final String INSTEAD = "a field of the object that needs it; a constant is fine if your code only"
            + " reads it, and hands out copies: List.copyOf, clone()";

    private static final Set<String> UNCHANGEABLE = Set.of(
            "java.lang.String",
            "java.lang.Boolean",
            "java.lang.Byte",
            "java.lang.Short",
            "java.lang.Integer",
            "java.lang.Long",
            "java.lang.Float",
            "java.lang.Double",
            "java.lang.Character",
            "java.lang.Class",
            "java.lang.Void",
            "java.util.OptionalInt",
            "java.util.OptionalLong",
            "java.util.OptionalDouble",
            "java.nio.charset.Charset",
            "java.util.Locale",
            "java.util.UUID",
            "java.util.HexFormat",
            "java.util.Base64$Encoder",
            "java.util.Base64$Decoder",
            "java.util.regex.Pattern",
            "java.math.BigInteger",
            "java.math.BigDecimal",
            "java.math.MathContext",
            "java.math.RoundingMode",
            "java.util.concurrent.TimeUnit",
            "java.time.Duration",
            "java.time.Period",
            "java.time.Instant",
            "java.time.LocalDate",
            "java.time.LocalTime",
            "java.time.LocalDateTime",
            "java.time.OffsetDateTime",
            "java.time.ZonedDateTime",
            "java.time.YearMonth",
            "java.time.Year",
            "java.time.DayOfWeek",
            "java.time.Month",
            "java.time.ZoneOffset",
            "java.time.temporal.ChronoUnit",
            "java.time.format.DateTimeFormatter",
            "java.util.Currency",
            // Nothing that is admitted changes one.
            "java.text.DecimalFormat",
            "java.time.temporal.ChronoField");

    private static final Set<String> WITHOUT_STATE =
            Set.of("java.lang.Object", "java.lang.Record", "java.lang.Enum");

    private final VisibleClasses world;
    private final String entry;
    private final RefusalCollector findings;
    private final Map<String, ClassModel> models;
    private final Map<String, Set<String>> subtypes = new HashMap<>();
    private final Map<String, Boolean> known = new HashMap<>();
    private final Map<String, Boolean> keeping = new HashMap<>();

    StaticState(VisibleClasses world, Map<String, ClassModel> models, String entry, RefusalCollector findings) {
        this.world = world;
        this.models = models;
        this.entry = entry;
        this.findings = findings;
        for (ClassOutline shape : world.studentsAndContract()) {
            shape.superclass().ifPresent(parent -> addSubtype(parent, shape));
            shape.interfaces().forEach(parent -> addSubtype(parent, shape));
        }
    }

    private void addSubtype(String parent, ClassOutline child) {
        subtypes.computeIfAbsent(parent, unused -> new HashSet<>()).add(child.name());
    }

    void examine() {
        SharedValues shared = new SharedValues(world, this, models);
        Map<String, Suspect> suspects = new TreeMap<>();
        for (ClassModel model : models.values()) {
            for (Suspect suspect : suspects(model)) {
                suspects.put(suspect.key(), suspect);
                shared.add(suspect.className(), suspect.field(), suspect.isFlat());
            }
        }
        shared.changes().forEach((key, change) -> refuse(suspects.get(key), change));
    }

    /**
     * A field whose value all nodes share, and that could change as far as its declaration says.
     *
     * @param isFlat whether nothing can change but its array or collection itself
     */
    private record Suspect(ClassModel model, String field, boolean isStatic, boolean isFinal, boolean isFlat) {
        String className() {
            return ClassNameForms.binary(model.thisClass().asInternalName());
        }

        String key() {
            return className() + "." + field;
        }
    }

    /** Whether all nodes have the same objects of a class: enum constants, and what makes the nodes. */
    boolean isShared(ClassModel model) {
        return model.flags().has(AccessFlag.ENUM)
                || isOrExtends(entry, ClassNameForms.binary(model.thisClass().asInternalName()));
    }

    private List<Suspect> suspects(ClassModel model) {
        String className = ClassNameForms.binary(model.thisClass().asInternalName());
        ConstantAnalysis.Made made = ConstantAnalysis.of(this, model);
        boolean isEnum = model.flags().has(AccessFlag.ENUM);
        List<Suspect> suspects = new ArrayList<>();
        for (FieldModel field : model.fields()) {
            String name = field.fieldName().stringValue();
            ClassDesc type = field.fieldTypeSymbol();
            boolean isFinal = field.flags().has(AccessFlag.FINAL);
            boolean isStatic = field.flags().has(AccessFlag.STATIC);
            // What javac adds (a table for a switch, an enum's list of values) it never changes or hands out.
            if (field.flags().has(AccessFlag.SYNTHETIC) && isFinal || !isStatic && !isShared(model)) {
                continue;
            }
            ConstantAnalysis.State state = made.fields().getOrDefault(name, ConstantAnalysis.State.CHANGEABLE);
            boolean isConstant = cannotChange(type)
                    || (isStatic ? state == ConstantAnalysis.State.UNCHANGEABLE
                            : isEnum && made.isOwnMadeOfConstants() && keepsWhatItIsGiven(className));
            if (!isFinal || !isConstant) {
                boolean isFlat = isConstant || isStatic && state == ConstantAnalysis.State.HOLDER
                        || type.isArray() && cannotChange(type.componentType());
                suspects.add(new Suspect(model, name, isStatic, isFinal, isFlat));
            }
        }
        return suspects;
    }

    private void refuse(Suspect suspect, SharedValues.Change change) {
        String who = suspect.isStatic() ? "static field " + suspect.field() : "field " + suspect.field();
        String what = suspect.isFinal() ? "is final, but what it refers to can change" : "is not final";
        String why = suspect.isStatic() ? "all nodes would share it" : "all nodes share its object";
        String where = change.line() == 0 ? "" : " (%s in line %d of %s)".formatted(
                change.isWrite() ? "it changes" : "it is handed on", change.line(),
                change.className().substring(change.className().lastIndexOf('.') + 1).replaceFirst("\\$.*", ""));
        refuse(suspect.model(), suspect.field(), "%s %s%s: %s".formatted(who, what, where, why));
    }

    private void refuse(ClassModel model, String field, String message) {
        findings.add(
                ClassNameForms.binary(model.thisClass().asInternalName()), lineOf(model, field), Refusal.Rule.STATIC_STATE,
                message, INSTEAD);
    }

    /** Where a field first gets a value, or else where it is first used. */
    private static int lineOf(ClassModel model, String field) {
        int used = 0;
        for (MethodModel method : model.methods()) {
            int line = 0;
            for (CodeElement element : method.code().map(code -> code.elementList()).orElse(List.of())) {
                if (element instanceof LineNumber number) {
                    line = number.line();
                } else if (element instanceof FieldInstruction use
                        && use.name().equalsString(field)
                        && use.owner().asInternalName().equals(model.thisClass().asInternalName())) {
                    boolean isWrite = use.opcode() == Opcode.PUTSTATIC || use.opcode() == Opcode.PUTFIELD;
                    boolean isInitializer = method.methodName().stringValue().startsWith("<");
                    if (isWrite && isInitializer) {
                        return line;
                    }
                    used = used == 0 ? line : used;
                }
            }
        }
        return used;
    }

    /** Whether no value of a type can ever change, whoever has made it. */
    boolean cannotChange(ClassDesc type) {
        return !type.isArray() && ClassNameForms.classOf(type).map(this::cannotChange).orElse(true);
    }

    /** As above, by binary name. */
    boolean cannotChange(String name) {
        // Some of them are not final, and a student's subclass can add what it likes.
        if (UNCHANGEABLE.contains(name)) {
            return !subtypes.containsKey(name);
        }
        Boolean before = known.get(name);
        if (before != null) {
            return before;
        }
        // Types that contain themselves: it holds unless something speaks against it.
        known.put(name, true);
        boolean is = world.origin(name) != VisibleClasses.Origin.JDK
                && world.shape(name).map(this::cannotChange).orElse(false);
        known.put(name, is);
        if (!is) {
            // What was assumed on the way may have rested on this one.
            known.values().removeIf(value -> value);
        }
        return is;
    }

    private boolean cannotChange(ClassOutline shape) {
        // An enum that could change is refused as such, so whoever refers to it need not be.
        if (isOrExtends(shape.name(), "java.lang.Enum")) {
            return true;
        }
        // An interface that is not sealed can be implemented by a lambda, and lambdas can hold anything.
        if (shape.isInterface() && !shape.isSealed()) {
            return false;
        }
        return ownFieldsCannotChange(shape)
                && subtypes.getOrDefault(shape.name(), Set.of()).stream().allMatch(this::cannotChange);
    }

    private boolean inheritsNoState(ClassOutline shape) {
        Optional<String> parent = shape.superclass();
        return parent.isEmpty()
                || WITHOUT_STATE.contains(parent.get())
                || world.origin(parent.get()) != VisibleClasses.Origin.JDK
                        && world.shape(parent.get()).filter(above -> ownFieldsCannotChange(above)).isPresent();
    }

    private boolean ownFieldsCannotChange(ClassOutline shape) {
        return inheritsNoState(shape) && shape.fields().entrySet().stream().allMatch(field -> {
            boolean isStatic = (field.getValue() & AccessFlag.STATIC.mask()) != 0;
            boolean isFinal = (field.getValue() & AccessFlag.FINAL.mask()) != 0;
            return isStatic
                    || isFinal && cannotChange(ClassDesc.ofDescriptor(shape.fieldTypes().get(field.getKey())));
        });
    }

    /** Whether an object of the submission or the contract cannot change if nothing that its constructor is given can. */
    boolean keepsWhatItIsGiven(String name) {
        ClassModel model = models.containsKey(name) ? models.get(name) : world.ofContract(name).orElse(null);
        if (model == null) {
            return WITHOUT_STATE.contains(name);
        }
        Boolean before = keeping.get(name);
        if (before != null) {
            return before;
        }
        keeping.put(name, true);
        boolean areFieldsFinal = model.fields().stream()
                .allMatch(field -> field.flags().has(AccessFlag.STATIC) || field.flags().has(AccessFlag.FINAL));
        boolean is = areFieldsFinal
                && keepsWhatItIsGiven(world.shape(name).flatMap(ClassOutline::superclass).orElse("java.lang.Object"))
                && ConstantAnalysis.keeps(this, model);
        keeping.put(name, is);
        if (!is) {
            keeping.values().removeIf(value -> value);
        }
        return is;
    }

    /** Whether a class is another one, or inherits from it. */
    boolean isOrExtends(String name, String ancestor) {
        Optional<String> at = Optional.of(name);
        while (at.isPresent()) {
            if (at.get().equals(ancestor)) {
                return true;
            }
            at = world.origin(at.get()) == VisibleClasses.Origin.JDK
                    ? Optional.empty()
                    : world.shape(at.get()).flatMap(ClassOutline::superclass);
        }
        return false;
    }
}
