package dev.assay.grader.bytecode.admit;

import dev.assay.grader.input.junit.ClassReferences;
import dev.assay.grader.input.junit.TestLibraries;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MethodRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.ConstantInstruction;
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
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Resolves what the tests of a JUnit lab use, as the JVM would, and explains what it cannot resolve in one submission.
 * All names are internal names.
 */
final class TestLinkage {
    private final Map<String, byte[]> submission;
    private final Map<String, byte[]> tests;
    private final TestLibraries libraries;
    private final UnsupportedCalls unsupported;
    private final Map<String, Optional<ClassModel>> models = new HashMap<>();
    private final Map<String, Optional<Obstacle>> absences = new HashMap<>();
    private final Map<String, List<Place>> places = new HashMap<>();
    private final Map<Member, Optional<Obstacle>> members = new HashMap<>();

    /**
     * Why an instruction of a test cannot run.
     *
     * @param reason a message for the student, which depends on none of the test's values
     * @param isRepairable whether the test might compile against this submission all the same
     */
    record Obstacle(Cause cause, String reason, boolean isRepairable) {
        /** An obstacle in the submission's declarations. */
        Obstacle(String reason, boolean isRepairable) {
            this(Cause.MISMATCH, reason, isRepairable);
        }
    }

    /** The kinds of obstacles. */
    enum Cause {
        MISSING_CLASS,
        MISMATCH,
        UNSUPPORTED_BY_RUNTIME
    }

    /** An obstacle and the method and line of the test's source in which it is. */
    record Place(String method, int line, Obstacle obstacle) {}

    TestLinkage(
            Map<String, byte[]> submission,
            Map<String, byte[]> tests,
            TestLibraries libraries,
            UnsupportedCalls unsupported) {
        this.submission = submission;
        this.tests = tests;
        this.libraries = libraries;
        this.unsupported = unsupported;
    }

    /** The class file of any class that there is, or null. */
    byte[] classFile(String name) {
        byte[] own = submission.getOrDefault(name, tests.get(name));
        return own != null ? own : libraries.classFile(name);
    }

    Optional<ClassModel> model(String name) {
        return models.computeIfAbsent(
                name, _ -> Optional.ofNullable(classFile(name)).map(ClassFile.of()::parse));
    }

    /** Whether a class can be loaded and means what the tests take it for. */
    boolean isUsable(String name) {
        return absence(name).isEmpty();
    }

    /** Whether all classes in a descriptor are usable. */
    boolean areUsable(String descriptor) {
        return ofTypes(descriptor).isEmpty();
    }

    /** Why a test class, or some of its methods as {@code Type#method}, cannot be given to JUnit. */
    Map<String, String> unusableParts(String name) {
        Map<String, String> reasons = new TreeMap<>();
        absence(name).ifPresent(obstacle -> reasons.put(name, obstacle.reason()));
        if (reasons.isEmpty()) {
            for (MethodModel method : model(name).orElseThrow().methods()) {
                ofTypes(method.methodType().stringValue())
                        .ifPresent(obstacle -> reasons.put(name + "#" + method.methodName(), obstacle.reason()));
            }
        }
        return reasons;
    }

    boolean mayFitAfterCompiling(String testClass) {
        return obstacles(testClass).stream().anyMatch(place -> place.obstacle().isRepairable())
                || (isUsable(testClass) && missesOverloadOfEquals(testClass));
    }

    /** If a student writes {@code equals(Point)} in place of {@code equals(Object)}, the compiler makes tests call that. */
    private boolean missesOverloadOfEquals(String testClass) {
        for (PoolEntry entry : model(testClass).orElseThrow().constantPool()) {
            if (entry instanceof MethodRefEntry call
                    && call.name().equalsString("equals")
                    && submission.containsKey(call.owner().asInternalName())) {
                String descriptor = call.type().stringValue();
                Member member =
                        new Member(testClass, call.owner().asInternalName(), "equals", descriptor, false, false);
                List<String> own = namesakes(member).stream()
                        .filter(one -> submission.containsKey(one.owner()))
                        .map(Declared::descriptor)
                        .toList();
                if (!own.isEmpty() && !own.contains(descriptor)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The instructions of a test class that cannot run. */
    List<Place> obstacles(String testClass) {
        if (!isUsable(testClass)) {
            return List.of();
        }
        return places.computeIfAbsent(testClass, _ -> {
            List<Place> found = new ArrayList<>();
            for (MethodModel method : model(testClass).orElseThrow().methods()) {
                int line = 0;
                for (CodeElement element :
                        method.code().map(code -> code.elementList()).orElse(List.of())) {
                    if (element instanceof LineNumber number) {
                        line = number.line();
                    }
                    int at = line;
                    obstacle(testClass, element)
                            .ifPresent(obstacle ->
                                    found.add(new Place(method.methodName().stringValue(), at, obstacle)));
                }
            }
            return found;
        });
    }

    /** Why an element of a method of a test class cannot run; empty if it can. */
    Optional<Obstacle> obstacle(String testClass, CodeElement element) {
        return switch (element) {
            case InvokeInstruction call when Traps.isInStudentClass(call) || TestTraps.isTrap(call) -> Optional.empty();
            case InvokeInstruction call ->
                ofMember(new Member(
                        testClass,
                        call.owner().asInternalName(),
                        call.name().stringValue(),
                        call.type().stringValue(),
                        call.opcode() == Opcode.INVOKESTATIC,
                        call.isInterface()));
            case FieldInstruction field ->
                ofMember(new Member(
                        testClass,
                        field.owner().asInternalName(),
                        field.name().stringValue(),
                        field.type().stringValue(),
                        field.opcode() == Opcode.GETSTATIC || field.opcode() == Opcode.PUTSTATIC,
                        false));
            case InvokeDynamicInstruction site ->
                ofTypes(site.type().stringValue())
                        .or(() -> site.bootstrapArgs().stream()
                                .flatMap(argument -> ofConstant(testClass, argument).stream())
                                .findFirst());
            case ConstantInstruction.LoadConstantInstruction constant ->
                ofConstant(testClass, constant.constantValue());
            case NewObjectInstruction made -> ofClass(made.className());
            case NewReferenceArrayInstruction made -> ofClass(made.componentType());
            case NewMultiArrayInstruction made -> ofClass(made.arrayType());
            case TypeCheckInstruction check -> ofClass(check.type());
            default -> Optional.empty();
        };
    }

    private Optional<Obstacle> ofConstant(String testClass, ConstantDesc constant) {
        return switch (constant) {
            case ClassDesc type -> ofTypes(type.descriptorString());
            case MethodTypeDesc type -> ofTypes(type.descriptorString());
            case DirectMethodHandleDesc handle ->
                ofMember(new Member(
                        testClass,
                        ClassReferences.inDescriptor(handle.owner().descriptorString()).stream()
                                .findFirst()
                                .filter(_ -> !handle.owner().isArray())
                                .orElse(handle.owner().descriptorString()),
                        handle.methodName(),
                        handle.lookupDescriptor(),
                        handle.kind().name().contains("STATIC"),
                        handle.isOwnerInterface()));
            default -> Optional.empty();
        };
    }

    private Optional<Obstacle> ofClass(ClassEntry type) {
        return ofTypes(type.asSymbol().descriptorString());
    }

    private Optional<Obstacle> ofTypes(String descriptor) {
        return ClassReferences.inDescriptor(descriptor).stream()
                .flatMap(name -> absence(name).stream())
                .findFirst();
    }

    // ------------------------------------------------------------------ classes

    private Optional<Obstacle> absence(String name) {
        if (!absences.containsKey(name)) {
            absences.put(name, Optional.empty()); // a class may name itself
            absences.put(name, findAbsence(name));
        }
        return absences.get(name);
    }

    private Optional<Obstacle> findAbsence(String name) {
        String outermost = outermost(name);
        // A nested class X.Y has the same binary name as a top-level class X$Y.
        Optional<String> shared = Stream.of(outermost, name)
                .filter(one -> tests.containsKey(one) && submission.containsKey(one))
                .findFirst();
        if (tests.containsKey(name) && shared.isPresent()) {
            return Optional.of(new Obstacle(
                    "Your class %s has the same name as a class of the tests. Rename it."
                            .formatted(shown(shared.get())),
                    false));
        }
        if (classFile(name) == null) {
            String simpleName = name.substring(name.lastIndexOf('/') + 1);
            String found = submission.keySet().stream()
                    .filter(own -> own.substring(own.lastIndexOf('/') + 1).equalsIgnoreCase(simpleName))
                    .findFirst()
                    .map(own -> " You have %s; check its package and spelling.".formatted(shown(own)))
                    .orElse("");
            return Optional.of(new Obstacle(
                    Cause.MISSING_CLASS,
                    "The tests expect the class %s, which your submission does not have.%s"
                            .formatted(shown(name), found),
                    !name.equals(outermost) && submission.containsKey(outermost)));
        }
        if (!tests.containsKey(name)) {
            return Optional.empty();
        }
        ClassModel type = model(name).orElseThrow();
        boolean isRecord = type.superclass().orElseThrow().asInternalName().equals("java/lang/Record");
        return Stream.concat(
                        supertypes(type).map(this::absence),
                        type.fields().stream()
                                .filter(_ -> isRecord)
                                .map(field -> ofTypes(field.fieldType().stringValue())))
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** The top-level class that a class is in, or the class itself. */
    static String outermost(String name) {
        return name.replaceFirst("(?<=[^/])\\$.*", "");
    }

    private static Stream<String> supertypes(ClassModel type) {
        return Stream.concat(type.superclass().stream(), type.interfaces().stream())
                .map(ClassEntry::asInternalName);
    }

    /** A class, its superclasses, and then their interfaces. */
    private List<ClassModel> ancestry(String name) {
        List<ClassModel> all = new ArrayList<>();
        for (Optional<ClassModel> next = model(name);
                next.isPresent();
                next = next.get().superclass().flatMap(parent -> model(parent.asInternalName()))) {
            all.add(next.get());
        }
        for (int i = 0; i < all.size(); i++) {
            for (ClassEntry each : all.get(i).interfaces()) {
                model(each.asInternalName()).filter(type -> !all.contains(type)).ifPresent(all::add);
            }
        }
        return all;
    }

    // ------------------------------------------------------------------ members

    /** A field or method as the class {@code user} refers to it. */
    private record Member(
            String user, String owner, String name, String descriptor, boolean isStatic, boolean isOfInterface) {
        boolean isMethod() {
            return descriptor.startsWith("(");
        }
    }

    /** A field or method as a class declares it. */
    private record Declared(String owner, String descriptor, int flags) {
        boolean has(AccessFlag flag) {
            return (flags & flag.mask()) != 0;
        }
    }

    private Optional<Obstacle> ofMember(Member member) {
        return members.computeIfAbsent(member, this::resolve);
    }

    private Optional<Obstacle> resolve(Member member) {
        if (member.owner().startsWith("[")) {
            return ofTypes(member.owner());
        }
        if (!isUsable(member.owner())) {
            return absence(member.owner());
        }
        List<Declared> namesakes = namesakes(member);
        Optional<Declared> exact = namesakes.stream()
                .filter(one -> one.descriptor().equals(member.descriptor()))
                .findFirst();
        if (submission.containsKey(member.owner())) {
            Optional<Obstacle> mismatch = mismatch(member, exact, namesakes);
            if (mismatch.isPresent()) {
                return mismatch;
            }
        }
        return ofTypes(member.descriptor())
                .or(() -> exact.filter(one -> member.isMethod())
                        .map(Declared::owner)
                        .filter(owner -> !submission.containsKey(owner) && !tests.containsKey(owner))
                        .flatMap(owner -> unsupported.reason(
                                member.user(), owner, member.name(), MethodTypeDesc.ofDescriptor(member.descriptor())))
                        .map(reason -> new Obstacle(Cause.UNSUPPORTED_BY_RUNTIME, reason, false)));
    }

    private List<Declared> namesakes(Member member) {
        List<Declared> found = new ArrayList<>();
        List<ClassModel> owners = ancestry(member.owner());
        for (ClassModel type : member.name().equals("<init>") ? owners.subList(0, 1) : owners) {
            // StringBuilder and others have public methods that a hidden superclass declares.
            String owner = type.flags().has(AccessFlag.PUBLIC) || libraries.classFile(member.owner()) == null
                    ? type.thisClass().asInternalName()
                    : member.owner();
            if (member.isMethod()) {
                type.methods().stream()
                        .filter(method -> method.methodName().equalsString(member.name()))
                        .forEach(method -> found.add(new Declared(
                                owner,
                                method.methodType().stringValue(),
                                method.flags().flagsMask())));
            } else {
                type.fields().stream()
                        .filter(field -> field.fieldName().equalsString(member.name()))
                        .forEach(field -> found.add(new Declared(
                                owner,
                                field.fieldType().stringValue(),
                                field.flags().flagsMask())));
            }
        }
        return found;
    }

    private Optional<Obstacle> mismatch(Member member, Optional<Declared> exact, List<Declared> namesakes) {
        ClassModel owner = model(member.owner()).orElseThrow();
        String name = shown(member.owner());
        if (member.isMethod() && owner.flags().has(AccessFlag.INTERFACE) != member.isOfInterface()) {
            return Optional.of(new Obstacle(
                    "The tests expect %s to be %s."
                            .formatted(name, member.isOfInterface() ? "an interface" : "a class"),
                    true));
        }
        if (!owner.flags().has(AccessFlag.PUBLIC) && !inOnePackage(member.owner(), member.user())) {
            return Optional.of(new Obstacle("The tests expect the class %s to be public.".formatted(name), false));
        }
        String kind = !member.isMethod() ? "field" : member.name().equals("<init>") ? "constructor" : "method";
        String expected = "The tests expect the %s `%s` in %s"
                .formatted(kind, signature(member, member.descriptor(), member.isStatic()), name);
        if (exact.isPresent() && exact.get().has(AccessFlag.STATIC) == member.isStatic()) {
            Declared found = exact.get();
            boolean isAccessible = found.has(AccessFlag.PUBLIC)
                    || inOnePackage(found.owner(), member.user())
                    || (found.has(AccessFlag.PROTECTED) && inherits(member.user(), found.owner()));
            return isAccessible && !found.has(AccessFlag.PRIVATE)
                    ? Optional.empty()
                    : Optional.of(new Obstacle(expected + ", but cannot access yours. Make it public.", false));
        }
        String own = namesakes.stream()
                .filter(one -> submission.containsKey(one.owner()) && !one.has(AccessFlag.SYNTHETIC))
                .limit(3)
                .map(one -> "`" + signature(member, one.descriptor(), one.has(AccessFlag.STATIC)) + "`")
                .collect(Collectors.joining(" and "));
        boolean looksTheSame = own.contains("`" + signature(member, member.descriptor(), member.isStatic()) + "`");
        String advice = looksTheSame ? " One of its types is in another package than the tests expect." : "";
        return Optional.of(new Obstacle(
                expected + (own.isEmpty() ? ", which does not have it." : ", but yours is " + own + "." + advice),
                !namesakes.isEmpty()));
    }

    private boolean inherits(String name, String ancestor) {
        return ancestry(name).stream()
                .anyMatch(type -> type.thisClass().asInternalName().equals(ancestor));
    }

    private static boolean inOnePackage(String one, String other) {
        return one.substring(0, one.lastIndexOf('/') + 1).equals(other.substring(0, other.lastIndexOf('/') + 1));
    }

    private static String signature(Member member, String descriptor, boolean isStatic) {
        String modifier = isStatic ? "static " : "";
        if (!member.isMethod()) {
            return modifier + shown(ClassDesc.ofDescriptor(descriptor)) + " " + member.name();
        }
        MethodTypeDesc type = MethodTypeDesc.ofDescriptor(descriptor);
        String parameters =
                type.parameterList().stream().map(TestLinkage::shown).collect(Collectors.joining(", ", "(", ")"));
        return member.name().equals("<init>")
                ? member.owner().replaceFirst(".*[/$]", "") + parameters
                : modifier + shown(type.returnType()) + " " + member.name() + parameters;
    }

    private static String shown(ClassDesc type) {
        return ClassNameForms.shown(type.displayName());
    }

    private static String shown(String name) {
        return ClassNameForms.shown(ClassNameForms.binary(name));
    }
}
