package dev.assay.grader.bytecode.admit;

import dev.assay.grader.input.intake.PrintableText;
import java.lang.classfile.Annotation;
import java.lang.classfile.Attribute;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.attribute.InnerClassInfo;
import java.lang.classfile.attribute.LineNumberInfo;
import java.lang.classfile.attribute.UnknownAttribute;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicConstantDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Looks at every instruction, type and flag of one class. It reads instructions and not the constant pool, for javac
 * leaves names there (of the class that links lambdas, for one) that no instruction uses.
 *
 * <p>A forbidden instruction gets a trap, and so do the constructors of a class that inherits forbidden code. A forbidden
 * type in a declaration, a cast or a lambda's signature is only reported, because nothing can be done with its values
 * without such an instruction. Everything else that is found keeps the submission from running.
 */
final class ClassScan {
    /** What the compiler links by, each for one purpose. */
    private static final Set<String> BOOTSTRAPS = Set.of(
            "java.lang.invoke.LambdaMetafactory#metafactory",
            "java.lang.invoke.LambdaMetafactory#altMetafactory",
            "java.lang.invoke.StringConcatFactory#makeConcat",
            "java.lang.invoke.StringConcatFactory#makeConcatWithConstants",
            "java.lang.runtime.ObjectMethods#bootstrap",
            "java.lang.runtime.SwitchBootstraps#typeSwitch",
            "java.lang.runtime.SwitchBootstraps#enumSwitch");

    /** How the compiler names an enum constant in a switch over several types, and nothing else. */
    private static final Set<String> CONSTANT_MAKERS =
            Set.of("java.lang.Enum$EnumDesc#of", "java.lang.constant.ClassDesc#of");

    /** The names of members that compilers, JaCoCo and rewriting add, and that tools therefore treat specially. */
    private static final Pattern RESERVED_MEMBERS = Pattern.compile("(?s).*\\$\\$.*|(identity|shadow|init|clinit)\\$"
            + "|(paid|lambda|access|this|val)\\$.+|\\$(VALUES|values|assertionsDisabled|(jacoco|Switch|SWITCH|deserialize).*)");

    private static final String RESERVED_NAME = "the name %s may not be used: with its dollar sign, it looks like generated code";

    private static final String PRINT_STREAM = "java.io.PrintStream";

    private final ClassModel model;
    private final String className;
    private final VisibleClasses world;
    private final AllowList allowed;
    private final Replacements replacements;
    private final ClassLimits limits;
    private final RefusalCollector findings;
    private final ForbiddenSupertypes supertypes;
    private final Traps traps;
    /** What the class inherits that it may not use, if anything. It then never has an instance. */
    private Optional<Refusal> inherited = Optional.empty();

    private boolean keepsDeserializer;
    private boolean mayLookNested;

    private int line;
    /** Whether something forbidden has been found since this was last cleared. */
    private boolean isForbidden;

    ClassScan(ClassModel model, VisibleClasses world, AllowList allowed, Replacements replacements, ClassLimits limits,
            ForbiddenSupertypes supertypes, RefusalCollector findings) {
        this.model = model;
        this.className = ClassNameForms.binary(model.thisClass().asInternalName());
        this.world = world;
        this.allowed = allowed;
        this.replacements = replacements;
        this.limits = limits;
        this.supertypes = supertypes;
        this.findings = findings;
        this.traps = new Traps(model);
    }

    /** Applies only the limits that bound the grader's own work, and sets no trap. */
    Traps checkSizesOnly() {
        model.methods().forEach(method -> method.findAttribute(Attributes.code())
                .ifPresent(code -> checkSize(method.methodName().stringValue(), code)));
        return traps;
    }

    /** Sets whether serializable lambdas can be read back, which is possible only where lambdas are not rewritten. */
    ClassScan keepingDeserializer(boolean keeps) {
        keepsDeserializer = keeps;
        return this;
    }

    /** Sets whether a top-level class may have a name such as {@code Parser$Actions}. */
    ClassScan acceptingNestedLook(boolean accepts) {
        mayLookNested = accepts;
        return this;
    }

    Traps run() {
        line = firstLine();
        inherited = supertypes.ofInstances(className).map(parent -> inheriting(className, parent))
                .or(this::inheritedImplementation).or(this::inheritedPrinting);
        inherited.ifPresent(this::forbid);
        model.superclass().ifPresent(type -> declared(type.asSymbol()));
        model.interfaces().forEach(type -> declared(type.asSymbol()));
        annotations(model.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
                .flatMap(attribute -> attribute.annotations().stream()));
        attributes(model.attributes().stream());
        reservedName(model, mayLookNested).ifPresent(this::refuseName);
        for (FieldModel field : model.fields()) {
            line = 0;
            if (!isOfBuilder(field.fieldName().stringValue()) && forbidsName(field.fieldName().stringValue(), field.flags().flagsMask())) {
                traps.remove(field);
            }
            declared(field.fieldTypeSymbol());
            annotations(field.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
                    .flatMap(attribute -> attribute.annotations().stream()));
            attributes(field.attributes().stream());
        }
        model.methods().forEach(this::method);
        return traps;
    }

    /**
     * A call through one of the submission's interfaces could reach a forbidden method that this class inherits from the
     * JDK. No instruction names that method, so there is no place for a trap.
     */
    private Optional<Refusal> inheritedImplementation() {
        for (String key : world.methodsOfOwnInterfaces(className)) {
            String name = key.substring(0, key.indexOf('('));
            MethodTypeDesc type = MethodTypeDesc.ofDescriptor(key.substring(name.length()));
            Optional<Refusal> refusal = world.method(className, name, type.descriptorString())
                    .filter(found -> found.origin() == VisibleClasses.Origin.JDK
                            && (found.flags() & (AccessFlag.PUBLIC.mask() | AccessFlag.ABSTRACT.mask()))
                                    == AccessFlag.PUBLIC.mask())
                    .filter(found -> !allowed.admits(found.className(), name, type)
                            || !typesOf(type).flatMap(one -> ClassNameForms.classOf(one).stream())
                                    .allMatch(this::isListed))
                    .map(found -> {
                        findings.addRefusedUse(className, line, found.className(), name);
                        return new Refusal("", 0, Refusal.Rule.UNLISTED,
                                "%s.%s may not be used, not even to implement an interface"
                                        .formatted(ClassNameForms.shown(found.className()), name),
                                "a different name for the method of your interface");
                    });
            if (refusal.isPresent()) {
                return refusal;
            }
        }
        return Optional.empty();
    }

    /** A subclass could reach unmetered formatting. Only the standard runtime and students' tests may have one. */
    private Optional<Refusal> inheritedPrinting() {
        return model.superclass()
                .filter(parent -> ClassNameForms.binary(parent.asInternalName()).equals(PRINT_STREAM))
                .filter(_ -> !allowed.admits(PRINT_STREAM, "setError") && !allowed.admits("org.junit.jupiter.api.Test"))
                .map(_ -> new Refusal("", 0, Refusal.Rule.UNLISTED,
                        "a subclass of java.io.PrintStream may not be used: Assay cannot count its instructions",
                        "a plain PrintStream around your own subclass of OutputStream"));
    }

    private static Stream<ClassDesc> typesOf(MethodTypeDesc method) {
        return Stream.concat(Stream.of(method.returnType()), method.parameterList().stream());
    }

    private Refusal inheriting(String name, String parent) {
        Replacements.Advice advice = replacements.insteadOf(parent);
        findings.addRefusedUse(className, line, parent, "");
        return new Refusal("", 0, Refusal.Rule.UNLISTED,
                "%s inherits from %s, which may not be used: %s"
                        .formatted(ClassNameForms.shown(name), ClassNameForms.shown(parent), advice.why()),
                LabAlternatives.of(world).in(advice.instead()));
    }

    /** Forbids the use of one of the submission's own classes, if it has such a supertype. */
    private void inherits(String name, Function<String, Optional<String>> supertype) {
        if (world.origin(name) == VisibleClasses.Origin.STUDENT) {
            supertype.apply(name).ifPresent(parent -> {
                findings.addUnlistedType(name);
                forbid(inheriting(name, parent));
            });
        }
    }

    /** A class without instances is reported as a whole, so its declarations need no reports of their own. */
    private void declared(ClassDesc type) {
        if (inherited.isEmpty()) {
            type(type);
        } else {
            ClassNameForms.classOf(type).filter(name -> !isListed(name)).ifPresent(findings::addUnlistedType);
            findings.addUnlistedType(className);
        }
    }

    /** Reports a forbidden type that an instruction only names. It needs a trap only if the JVM could not load it. */
    private void mentioned(ClassDesc type) {
        boolean wasForbidden = isForbidden;
        type(type);
        isForbidden = wasForbidden || ClassNameForms.classOf(type).filter(name -> world.shape(name).isEmpty()).isPresent();
    }

    /**
     * The name in the source, if it is reserved. Any class could pose as a generated one, whose binary name has two dollar
     * signs in a row. A top-level class with a dollar sign could also pose as a nested class.
     *
     * @param mayLookNested whether that would give this class nothing that a nested class of the student's own has not
     */
    static Optional<String> reservedName(ClassModel model, boolean mayLookNested) {
        Optional<InnerClassInfo> inner = model.findAttribute(Attributes.innerClasses()).stream()
                .flatMap(attribute -> attribute.classes().stream())
                .filter(one -> one.innerClass().equals(model.thisClass()))
                .findFirst();
        return inner.isPresent()
                ? inner.get().innerName().map(name -> name.stringValue()).filter(ClassNameForms::looksGenerated)
                : Optional.of(model.thisClass().asSymbol().displayName())
                        .filter(name -> mayLookNested ? ClassNameForms.looksGenerated(name) : name.contains("$"));
    }

    /** A member with a reserved name is removed, and each use gets a trap, so that none reaches a generated member. */
    private boolean forbidsName(String member, int flags) {
        boolean isReserved = (flags & AccessFlag.SYNTHETIC.mask()) == 0 && RESERVED_MEMBERS.matcher(member).matches();
        if (isReserved) {
            forbid(Refusal.Rule.UNLISTED, RESERVED_NAME.formatted(member), "a name without a dollar sign");
        }
        return isReserved;
    }

    /** Lombok's builders add such fields. Only generated methods have these prefixes, so a field cannot pose as one. */
    private static boolean isOfBuilder(String field) {
        return field.indexOf('$') > 0 && field.matches("(paid|lambda|access)\\$(key|value|set)");
    }

    private void refuseName(String name) {
        refuse(Refusal.Rule.UNLISTED, RESERVED_NAME.formatted(name), "a name without a dollar sign");
    }

    /** The line where the first method of the class begins: near enough for what has no line of its own. */
    private int firstLine() {
        return model.methods().stream()
                .flatMap(method -> method.findAttribute(Attributes.code()).stream())
                .flatMap(code -> code.findAttribute(Attributes.lineNumberTable()).stream())
                .flatMap(table -> table.lineNumbers().stream())
                .mapToInt(number -> number.lineNumber())
                .min()
                .orElse(0);
    }

    private void method(MethodModel method) {
        Optional<CodeAttribute> code = method.findAttribute(Attributes.code());
        line = code.flatMap(one -> one.findAttribute(Attributes.lineNumberTable()))
                .map(table -> table.lineNumbers().getFirst().lineNumber())
                .orElse(0);
        String name = method.methodName().stringValue();
        if (isDeserializer(method)) {
            if (keepsDeserializer && code.isPresent()) {
                checkSize(name, code.get());
                code(method, code.get());
            } else {
                traps.remove(method);
            }
            return;
        }
        if (forbidsName(name, method.flags().flagsMask())) {
            traps.remove(method);
        }
        if (method.flags().has(AccessFlag.NATIVE)) {
            refuse(Refusal.Rule.NATIVE, name + " is a native method, which is not allowed", "a method written in Java");
        }
        if (isFinalizer(name, method.methodTypeSymbol())) {
            forbidFinalizer();
            traps.remove(method);
        }
        typesOf(method.methodTypeSymbol()).forEach(this::declared);
        annotations(method.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
                .flatMap(attribute -> attribute.annotations().stream()));
        annotations(method.findAttribute(Attributes.runtimeVisibleParameterAnnotations()).stream()
                .flatMap(attribute -> attribute.parameterAnnotations().stream())
                .flatMap(List::stream));
        attributes(method.attributes().stream());
        if (code.isPresent()) {
            attributes(code.get().attributes().stream());
            checkSize(name, code.get());
        }
        if (code.isPresent() && inherited.isPresent() && !method.flags().has(AccessFlag.STATIC)) {
            traps.replace(method, line);
            if (name.equals("<init>")) {
                forbid(inherited.get());
            }
        } else {
            code.ifPresent(elements -> code(method, elements));
        }
    }

    /** Whether this is the method that the compiler adds to a class with serializable lambdas. */
    private static boolean isDeserializer(MethodModel method) {
        return method.methodName().equalsString("$deserializeLambda$") && method.flags().has(AccessFlag.SYNTHETIC);
    }

    private static boolean readsSerializedLambda(MethodModel method, CodeElement element) {
        return element instanceof InvokeInstruction call
                && isDeserializer(method)
                && call.owner().name().equalsString("java/lang/invoke/SerializedLambda")
                && call.name().stringValue().startsWith("get");
    }

    private void checkSize(String name, CodeAttribute code) {
        if (code.codeLength() > limits.methodBytes() || code.maxLocals() > limits.methodVariables()) {
            refuse(Refusal.Rule.SIZE, "%s has more than %d KB of bytecode or more than %d local variables"
                    .formatted(
                    name, limits.methodBytes() >> 10, limits.methodVariables()), "several smaller methods");
        }
    }

    private static boolean isFinalizer(String name, MethodTypeDesc type) {
        return name.equals("finalize") && type.parameterCount() == 0;
    }

    private void forbidFinalizer() {
        forbid(Refusal.Rule.FINALIZER,
                "finalize() may not be used: the garbage collector would call it at unpredictable times",
                "a method with a different name that you call yourself");
    }

    private void code(MethodModel method, CodeAttribute code) {
        int index = 0;
        List<CodeElement> elements = code.elementList();
        for (CodeElement element : elements) {
            isForbidden = false;
            if (element instanceof ExceptionCatch handler) {
                handler(handler, code);
            } else if (!isAllowedExpression(elements, index) && !readsSerializedLambda(method, element)) {
                element(element);
            }
            if (isForbidden) {
                traps.add(method, index, line);
            }
            index++;
        }
    }

    private boolean isAllowedExpression(List<CodeElement> code, int index) {
        return LogFormatSetting.isAt(code, index)
                || (allowed.admitsExpression(OwnClassLookup.EXPRESSION) && OwnClassLookup.isAt(code, index));
    }

    private void handler(ExceptionCatch handler, CodeAttribute code) {
        handler.catchType()
                .map(type -> type.asSymbol())
                .filter(type -> !ClassNameForms.classOf(type).map(this::isListed).orElse(true))
                .ifPresent(type -> {
                    int start = code.labelToBci(handler.handler());
                    line = code.findAttribute(Attributes.lineNumberTable()).stream()
                            .flatMap(table -> table.lineNumbers().stream())
                            .filter(number -> number.startPc() <= start)
                            .max(Comparator.comparingInt(LineNumberInfo::startPc))
                            .map(LineNumberInfo::lineNumber)
                            .orElse(line);
                    type(type);
                });
    }

    private void element(CodeElement element) {
        switch (element) {
            case LineNumber number -> line = number.line();
            case InvokeInstruction call ->
                method(call.owner().asSymbol(), call.name().stringValue(), call.typeSymbol());
            case FieldInstruction use -> field(use.owner().asSymbol(), use.name().stringValue(), use.typeSymbol());
            case NewObjectInstruction created -> {
                type(created.className().asSymbol());
                inherits(ClassNameForms.binary(created.className().asInternalName()), supertypes::ofInitializer);
            }
            case NewReferenceArrayInstruction created -> mentioned(created.componentType().asSymbol());
            case NewMultiArrayInstruction created -> mentioned(created.arrayType().asSymbol());
            case TypeCheckInstruction check -> mentioned(check.type().asSymbol());
            case ConstantInstruction.LoadConstantInstruction constant -> constant(constant.constantValue());
            case InvokeDynamicInstruction link -> link(link);
            default -> {
                // Moves values about, computes or branches: touches nothing but the frame and its arrays.
            }
        }
    }

    private void constant(ConstantDesc constant) {
        switch (constant) {
            case ClassDesc type -> type(type);
            case String text -> {}
            case Integer number -> {}
            case Long number -> {}
            case Float number -> {}
            case Double number -> {}
            default -> bootstrap("the class file has an unsupported kind of constant");
        }
    }

    private void link(InvokeDynamicInstruction link) {
        DirectMethodHandleDesc bootstrap = link.bootstrapMethod();
        String name = nameOf(bootstrap);
        if (!BOOTSTRAPS.contains(name)) {
            bootstrap(
                    "the class file has a call with the unsupported bootstrap method " + PrintableText.line(name, 200));
            return;
        }
        // A lambda inherits its interface's code. The other links may call the methods of their arguments.
        boolean isLambda = name.contains("LambdaMetafactory");
        if (isLambda) {
            // The lambda's class would declare a method of this name.
            forbidsName(link.name().stringValue(), 0);
        }
        Consumer<ClassDesc> named = isLambda ? this::mentioned : this::type;
        typesOf(link.typeSymbol()).forEach(named);
        isForbidden |= isLambda
                && ClassNameForms.classOf(link.typeSymbol().returnType()).flatMap(supertypes::ofInstances).isPresent();
        List<ConstantDesc> arguments = link.bootstrapArgs();
        for (ConstantDesc argument : arguments) {
            switch (argument) {
                case DirectMethodHandleDesc handle -> handle(handle);
                case MethodTypeDesc type -> typesOf(type).forEach(named);
                case DynamicConstantDesc<?> constant when name.contains("SwitchBootstraps") -> label(constant);
                default -> constant(argument);
            }
        }
    }

    private void handle(DirectMethodHandleDesc handle) {
        switch (handle.kind()) {
            case GETTER, STATIC_GETTER, SETTER, STATIC_SETTER ->
                field(handle.owner(), handle.methodName(), ClassDesc.ofDescriptor(handle.lookupDescriptor()));
            default -> method(handle.owner(), handle.methodName(),
                    MethodTypeDesc.ofDescriptor(handle.lookupDescriptor()));
        }
    }

    /** {@code ConstantBootstraps.invoke(EnumDesc::of, ClassDesc.of("Role"), "LEADER")}, and so the class in it. */
    private void label(DynamicConstantDesc<?> constant) {
        if (nameOf(constant.bootstrapMethod()).equals("java.lang.invoke.ConstantBootstraps#primitiveClass")
                && constant.bootstrapArgsList().isEmpty()) {
            return; // two cases of one record whose component is an int
        }
        boolean isInvoke = nameOf(constant.bootstrapMethod()).equals("java.lang.invoke.ConstantBootstraps#invoke");
        List<ConstantDesc> arguments = constant.bootstrapArgsList();
        if (!isInvoke
                || arguments.isEmpty()
                || !(arguments.getFirst() instanceof DirectMethodHandleDesc maker)
                || !CONSTANT_MAKERS.contains(nameOf(maker))) {
            bootstrap("the class file has a constant with the unsupported"
                    + " bootstrap method " + PrintableText.line(nameOf(constant.bootstrapMethod()), 200));
            return;
        }
        for (ConstantDesc argument : arguments.subList(1, arguments.size())) {
            if (argument instanceof DynamicConstantDesc<?> inner) {
                label(inner);
            } else if (!(argument instanceof String)) {
                bootstrap("the class file has an unsupported kind of constant");
            }
        }
    }

    private static String nameOf(DirectMethodHandleDesc handle) {
        return ClassNameForms.classOf(handle.owner()).orElse("") + "#" + handle.methodName();
    }

    private void method(ClassDesc owner, String name, MethodTypeDesc type) {
        if (owner.isArray()) {
            // Arrays have one method of their own, clone; the others are those of Object.
            type(owner);
            if (!name.equals("clone")) {
                member("java.lang.Object", name, world.method("java.lang.Object", name, type.descriptorString()),
                        Optional.of(type));
            }
            return;
        }
        String ownerName = ClassNameForms.classOf(owner).orElseThrow();
        if (isFinalizer(name, type) && world.origin(ownerName) == VisibleClasses.Origin.STUDENT) {
            forbidFinalizer();
        } else if (isListed(ownerName, name)) {
            Optional<VisibleClasses.Declared> declared = world.method(ownerName, name, type.descriptorString());
            member(ownerName, name, declared, Optional.of(type));
            signature(ownerName, name, declared, typesOf(type));
            if (declared.filter(one -> LoadingCalls.mustRedirect(one.className(), name, type, allowed)).isPresent()) {
                traps.redirect(owner, name, type);
            }
        }
    }

    private void field(ClassDesc owner, String name, ClassDesc type) {
        String ownerName = ClassNameForms.classOf(owner).orElseThrow();
        if (!allowed.admitsConstant(ownerName, name) && isListed(ownerName, name)) {
            Optional<VisibleClasses.Declared> declared = world.field(ownerName, name);
            member(ownerName, name, declared, Optional.empty());
            signature(ownerName, name, declared, Stream.of(type));
        }
    }

    private boolean isListed(String ownerName, String member) {
        if (isListed(ownerName)) {
            return true;
        }
        findings.addRefusedUse(className, line, ownerName, member);
        refuse(member.equals("<init>") ? ClassNameForms.shown(ownerName) : ClassNameForms.shown(ownerName) + "." + member,
                replacements.insteadOf(ownerName, member));
        return false;
    }

    private void member(String ownerName, String name, Optional<VisibleClasses.Declared> declared,
            Optional<MethodTypeDesc> type) {
        boolean isAdmitted = declared.isEmpty() ? world.isLinkedLater(ownerName) : switch (declared.get().origin()) {
            case STUDENT -> {
                if (type.isPresent() || !isOfBuilder(name)) {
                    forbidsName(name, declared.get().flags());
                }
                if (name.equals("<init>")) {
                    inherits(ownerName, supertypes::ofInstances);
                }
                if (name.equals("<init>") || (declared.get().flags() & AccessFlag.STATIC.mask()) != 0) {
                    inherits(declared.get().className(), supertypes::ofInitializer);
                }
                yield true;
            }
            case CONTRACT -> declared.get().isVisible();
            case JDK -> {
                String owner = declared.get().className();
                yield declared.get().isVisible()
                        && type.map(one -> allowed.admits(owner, name, one))
                                .orElseGet(() -> allowed.admits(owner, name));
            }
        };
        if (!isAdmitted) {
            String declaring = declared.map(VisibleClasses.Declared::className).orElse(ownerName);
            boolean isConstructor = name.equals("<init>");
            findings.addRefusedUse(className, line, declaring, name);
            refuse(isConstructor ? "new " + ClassNameForms.shown(declaring) : ClassNameForms.shown(declaring) + "." + name,
                    isListed(declaring)
                            ? replacements.insteadOfMember(declaring, name)
                            : replacements.insteadOf(declaring, name));
        }
    }

    /** A member is no better than the types that it takes and gives. The submission's own are scanned themselves. */
    private void signature(
            String ownerName, String name, Optional<VisibleClasses.Declared> declared, Stream<ClassDesc> types) {
        if (declared.filter(one -> one.origin() == VisibleClasses.Origin.STUDENT).isPresent()) {
            return;
        }
        types.flatMap(type -> ClassNameForms.classOf(type).stream())
                .filter(type -> !isListed(type))
                .findFirst()
                .ifPresent(type -> {
                    findings.addRefusedUse(className, line, type, "");
                    refuse("%s.%s with %s".formatted(
                                    ClassNameForms.shown(ownerName), name.equals("<init>") ? "new" : name, ClassNameForms.shown(type)),
                            replacements.insteadOf(type));
                });
    }

    private void type(ClassDesc type) {
        Optional<String> name = ClassNameForms.classOf(type);
        if (name.isPresent() && !isListed(name.get())) {
            findings.addUnlistedType(name.get());
            findings.addRefusedUse(className, line, name.get(), "");
            refuse(ClassNameForms.shown(name.get()), replacements.insteadOf(name.get()));
        }
    }

    private boolean isListed(String type) {
        return switch (world.origin(type)) {
            case STUDENT, CONTRACT -> true;
            case JDK -> allowed.admits(type);
        };
    }

    private void annotations(Stream<Annotation> annotations) {
        annotations.forEach(annotation -> type(annotation.classSymbol()));
    }

    private void attributes(Stream<Attribute<?>> attributes) {
        attributes.filter(UnknownAttribute.class::isInstance)
                .findFirst()
                .ifPresent(attribute -> bootstrap(
                        "the class file has an attribute that the Java compiler does not write"));
    }

    private void bootstrap(String what) {
        refuse(Refusal.Rule.BOOTSTRAP, what, "ordinary Java, compiled by the grader");
    }

    private void refuse(String what, Replacements.Advice advice) {
        forbid(Refusal.Rule.UNLISTED, "%s may not be used: %s".formatted(what, advice.why()),
                LabAlternatives.of(world).in(advice.instead()));
    }

    private void forbid(Refusal refusal) {
        forbid(refusal.rule(), refusal.message(), refusal.instead());
    }

    private void forbid(Refusal.Rule rule, String message, String instead) {
        isForbidden = true;
        findings.addTrapped(className, line, rule, PrintableText.line(message, 500), instead);
    }

    private void refuse(Refusal.Rule rule, String message, String instead) {
        findings.add(className, line, rule, PrintableText.line(message, 500), instead);
    }
}
