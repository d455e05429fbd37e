package dev.assay.grader.weave;

import dev.assay.grader.weave.Lambdas.Lambda;
import dev.assay.grader.weave.Type.Method;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.FieldElement;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Rewrites a set of classes that belong together. Decisions are taken on the classes as compiled; only what is written
 * uses the names of the copies.
 */
final class Weaver {
    /** Methods that only serialisation calls. Students have none, and they reach deep into the JDK. */
    private static final Set<String> SERIAL = Set.of("readObject", "writeObject", "readObjectNoData", "readResolve",
            "writeReplace", "readExternal", "writeExternal");

    private final ClassOwnership ownership;
    private final Relocation relocation;
    private final IdentityNumbers numbers;
    private final InheritedDefaults defaults;
    private final ClassAttributes attributes;
    private final Declarations declarations;
    private final ClassFile classFile;

    Weaver(ClassOwnership ownership) {
        this.ownership = ownership;
        relocation = ownership.relocation();
        numbers = new IdentityNumbers(ownership);
        defaults = new InheritedDefaults(ownership);
        attributes = new ClassAttributes(ownership);
        declarations = new Declarations(ownership);
        classFile = ClassFile.of(
                ClassFile.ClassHierarchyResolverOption.of(ownership::ancestry),
                ClassFile.StackMapsOption.GENERATE_STACK_MAPS,
                ClassFile.DeadCodeOption.PATCH_DEAD_CODE);
    }

    // ------------------------------------------------------------------ a set of classes

    /**
     * Rewrites classes and what they are turned into.
     *
     * @return class bytes by the internal names that they now have, sorted as given, lambdas after their class
     */
    Map<String, byte[]> weave(List<ClassModel> models) {
        List<Source> sources = models.stream().map(this::read).toList();
        LeafMethods leaves = new LeafMethods();
        for (Source source : sources) {
            leaves.add(source.model(), source.code(), source.lambdas());
            source.lambdas().all().stream().map(this::read).forEach(
                    lambda -> leaves.add(lambda.model(), lambda.code(), lambda.lambdas()));
        }
        Map<String, List<String>> guests = new HashMap<>();
        for (Source source : sources) {
            guests.computeIfAbsent(ClassAttributes.nestHost(source.model()), unused -> new ArrayList<>())
                    .addAll(source.lambdas().all().stream().map(Lambda::name).toList());
        }
        Map<String, byte[]> woven = new LinkedHashMap<>();
        for (Source source : sources) {
            String name = source.model().thisClass().asInternalName();
            if (relocation.isShared(name)) {
                woven.put(Relocation.companion(name), companion(source, leaves));
            } else {
                woven.put(relocation.map(name), write(source, leaves, guests.getOrDefault(name, List.of())));
            }
            for (Lambda lambda : source.lambdas().all()) {
                woven.put(relocation.map(lambda.name()), lambda(lambda, source.model(), leaves));
            }
        }
        return woven;
    }

    /** The same for a submission that may name forbidden types, given by their internal names. */
    Map<String, byte[]> weave(List<ClassModel> models, Set<String> forbidden) {
        Map<String, byte[]> woven = weave(models);
        ForbiddenValues values = new ForbiddenValues(classFile, forbidden);
        woven.replaceAll((_, bytes) -> values.trapUnverifiable(bytes));
        return woven;
    }

    /** A class whose code has been read once. Elements are kept, for labels and lambdas go by identity. */
    private record Source(ClassModel model, Map<MethodModel, List<CodeElement>> code, Lambdas lambdas) {}

    private Source read(Lambda lambda) {
        ClassModel model = classFile.parse(lambda.bytes());
        return new Source(model, code(model), new Lambdas());
    }

    private static Map<MethodModel, List<CodeElement>> code(ClassModel model) {
        Checkpoint.pass();
        Map<MethodModel, List<CodeElement>> code = new LinkedHashMap<>();
        for (MethodModel method : model.methods()) {
            method.code().ifPresent(body -> code.put(method, body.elementList()));
        }
        return code;
    }

    private Source read(ClassModel compiled) {
        ClassModel model = Records.writeOut(compiled, classFile);
        Lambdas lambdas = new Lambdas();
        Map<MethodModel, List<CodeElement>> code = code(model);
        code.forEach((method, elements) -> {
            if (!isDropped(method)) {
                lambdas.scan(model, elements);
            }
        });
        lambdas.all().forEach(lambda -> ownership.hierarchy().add(Type.of(classFile.parse(lambda.bytes()))));
        return new Source(model, code, lambdas);
    }

    private boolean isDropped(MethodModel method) {
        return !ownership.isStudent() && SERIAL.contains(method.methodName().stringValue());
    }

    // ------------------------------------------------------------------ one class

    private byte[] write(Source source, LeafMethods leaves, List<String> guests) {
        ClassModel model = source.model();
        Type type = Type.of(model);
        ClassDraft draft = ClassDraft.of(ownership, model, source.lambdas(), leaves);
        return classFile.build(draft.self(), builder -> {
            builder.withVersion(version(model), model.minorVersion()).withFlags(model.flags().flagsMask());
            model.superclass().ifPresent(parent -> builder.withSuperclass(ownership.desc(parent.asInternalName())));
            List<ClassDesc> interfaces = new ArrayList<>(interfaces(model));
            boolean numbered = numbers.appliesTo(type);
            if (numbered) {
                interfaces.add(IdentityNumbers.IDENTIFIED);
            }
            ShadowFields shadows = new ShadowFields(ownership);
            if (shadows.appliesTo(type)) {
                interfaces.add(ShadowFields.SHADOWED);
                shadows.write(builder, draft.self());
            }
            builder.withInterfaceSymbols(interfaces);
            model.fields().forEach(field -> field(builder, field));
            for (MethodModel method : model.methods()) {
                if (!isDropped(method)) {
                    method(builder, draft, method, source.code().get(method), false);
                }
            }
            if (numbered) {
                numbers.write(builder, type.name());
            }
            defaults.write(builder, type);
            if (ownership.role() == CodeOwner.JUNIT_STUDENT) {
                GuardedEquals.writeInherited(builder, type, relocation::map);
            }
            MeasurementHooks.addInitializer(builder, draft);
            draft.writeWrappers(builder);
            attributes.write(builder, model, guests);
            declarations.of(model).forEach(attribute -> builder.with((ClassElement) attribute));
        });
    }

    /** The default and static methods of an interface that stays, all static, with the receiver first. */
    private byte[] companion(Source source, LeafMethods leaves) {
        ClassModel model = source.model();
        ClassDraft draft = ClassDraft.of(ownership, model, source.lambdas(), leaves);
        return classFile.build(draft.self(), builder -> {
            builder.withVersion(model.majorVersion(), model.minorVersion())
                    .withFlags(ClassFile.ACC_PUBLIC | ClassFile.ACC_FINAL | ClassFile.ACC_SUPER);
            for (MethodModel method : model.methods()) {
                if (source.code().containsKey(method) && !method.methodName().equalsString("<clinit>")) {
                    method(builder, draft, method, source.code().get(method), true);
                }
            }
            draft.writeWrappers(builder);
        });
    }

    private byte[] lambda(Lambda lambda, ClassModel host, LeafMethods leaves) {
        ClassModel model = classFile.parse(lambda.bytes());
        ClassDraft draft = ClassDraft.of(ownership, model, lambda, leaves);
        return classFile.build(draft.self(), builder -> {
            builder.withVersion(version(host), host.minorVersion()).withFlags(model.flags().flagsMask());
            builder.withInterfaceSymbols(interfaces(model));
            model.fields().forEach(field -> field(builder, field));
            for (MethodModel method : model.methods()) {
                method(builder, draft, method, method.code().map(code -> code.elementList()).orElse(null), false);
            }
            defaults.write(builder, Type.of(model));
            draft.writeWrappers(builder);
            attributes.writeForLambda(builder, host);
        });
    }

    // ------------------------------------------------------------------ its parts

    /** A course's library may be older than nests, which the classes of lambdas need. */
    private static int version(ClassModel model) {
        return Math.max(model.majorVersion(), ClassFile.JAVA_11_VERSION);
    }

    private List<ClassDesc> interfaces(ClassModel model) {
        return model.interfaces().stream().map(each -> ownership.desc(each.asInternalName())).toList();
    }

    private void field(ClassBuilder builder, FieldModel field) {
        ClassDesc type = ClassDesc.ofDescriptor(relocation.descriptor(field.fieldType().stringValue()));
        builder.withField(field.fieldName().stringValue(), type, made -> {
            made.withFlags(field.flags().flagsMask());
            field.findAttribute(Attributes.constantValue()).ifPresent(made::with);
            declarations.of(field).forEach(attribute -> made.with((FieldElement) attribute));
        });
    }

    private void method(ClassBuilder builder, ClassDraft draft, MethodModel method, List<CodeElement> elements,
            boolean ofCompanion) {
        Checkpoint.pass();
        Method known = new Method(draft.name(), method.methodName().stringValue(), method.methodType().stringValue(),
                method.flags().flagsMask());
        MethodTypeDesc type = MethodTypeDesc.ofDescriptor(relocation.descriptor(known.descriptor()));
        // The flag does no harm in a JUnit lab with one thread, and tests may look for it.
        int dropped = ClassFile.ACC_NATIVE | (ownership.isOfJUnitLab() && !ownership.hasThreads() ? 0 : ClassFile.ACC_SYNCHRONIZED);
        int flags = known.flags() & ~dropped;
        if (ofCompanion) {
            type = known.has(ClassFile.ACC_STATIC)
                    ? type : type.insertParameterTypes(0, ClassDesc.ofInternalName(draft.name()));
            flags = ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC;
        }
        builder.withMethod(known.name(), type, flags, made -> {
            declarations.of(method).forEach(attribute -> made.with((MethodElement) attribute));
            if (elements != null) {
                CodeAttribute code = (CodeAttribute) method.code().orElseThrow();
                made.withCode(new MethodWeaver(MethodPlan.of(draft, known, code, elements))::write);
            }
        });
    }
}
