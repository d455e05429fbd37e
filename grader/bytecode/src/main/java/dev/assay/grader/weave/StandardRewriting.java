package dev.assay.grader.weave;

import dev.assay.grader.junit.ClassReferences;
import java.io.ByteArrayInputStream;
import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodBuilder;
import java.lang.classfile.MethodElement;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.attribute.RuntimeVisibleAnnotationsAttribute;
import java.lang.classfile.attribute.SourceFileAttribute;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The few changes that the standard runtime makes. It guards the submission's {@code equals} methods, marks the frames of
 * tests, switches off their wall-clock timeouts, and seeds their properties.
 *
 * @param libraries the class file of a class of a library or of the JDK, or null if there is none
 */
public record StandardRewriting(Function<String, byte[]> libraries) implements JUnitRewriting {
    private static final ClassDesc DURATION = ClassDesc.of("java.time.Duration");

    @Override
    public Map<String, byte[]> weaveSubmission(
            Map<String, byte[]> classes, Map<String, byte[]> others, Set<String> unlisted) {
        return rewrite(
                classes,
                others,
                model -> ClassTransform.transformingMethods(
                                method -> !method.flags().has(AccessFlag.STATIC)
                                        && GuardedEquals.EQUALS.equals(
                                                method.methodName().stringValue() + method.methodType()),
                                StandardRewriting::guard)
                        .andThen(ClassTransform.endHandler(
                                type -> GuardedEquals.writeInherited(type, Type.of(model), name -> name))));
    }

    @Override
    public Map<String, byte[]> weaveTests(Map<String, byte[]> tests, Map<String, byte[]> others, Set<String> unlisted) {
        return rewrite(
                tests,
                others,
                model -> ClassTransform.transformingMethods(StandardRewriting::ofTest)
                        .andThen((type, part) ->
                                type.with(part instanceof RuntimeVisibleAnnotationsAttribute all ? enabled(all) : part))
                        .andThen(ClassTransform.endHandler(type -> type.with(SourceFileAttribute.of("tests/"
                                + model.findAttribute(Attributes.sourceFile())
                                        .map(file -> file.sourceFile().stringValue())
                                        .orElse(""))))));
    }

    private Map<String, byte[]> rewrite(
            Map<String, byte[]> classes, Map<String, byte[]> others, Function<ClassModel, ClassTransform> change) {
        ClassFile files = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(
                ClassHierarchyResolver.ofResourceParsing(type -> {
                    String name = ClassReferences.inDescriptor(type.descriptorString())
                            .getFirst();
                    return Optional.ofNullable(classes.getOrDefault(name, others.get(name)))
                            .or(() -> Optional.ofNullable(libraries.apply(name)))
                            .map(ByteArrayInputStream::new)
                            .orElse(null);
                })));
        Map<String, byte[]> rewritten = new HashMap<>(classes);
        rewritten.replaceAll((_, bytes) -> {
            ClassModel model = files.parse(bytes);
            return files.transformClass(model, change.apply(model));
        });
        return rewritten;
    }

    private static void guard(MethodBuilder method, MethodElement part) {
        if (!(part instanceof CodeAttribute body)) {
            method.with(part);
            return;
        }
        method.withCode(code -> {
            GuardedEquals.ask(code, body.maxLocals());
            for (CodeElement element : body) {
                if (element instanceof ReturnInstruction) {
                    GuardedEquals.confirm(code, body.maxLocals());
                }
                code.with(element);
            }
        });
    }

    private static void ofTest(MethodBuilder method, MethodElement part) {
        switch (part) {
            case RuntimeVisibleAnnotationsAttribute all -> method.with(enabled(all));
            case CodeAttribute body
            when body.elementStream().anyMatch(element -> setsTimeout(element) || usesSystemLoader(element)) ->
                method.transformCode(body, (code, element) -> {
                    if (setsTimeout(element)) {
                        replaceTimeout(code, ((InvokeInstruction) element).typeSymbol(), body.maxLocals());
                    }
                    if (element instanceof InvokeInstruction call && usesSystemLoader(call)) {
                        code.invokestatic(
                                ClassDesc.ofInternalName(JUnitMetering.RUNTIME + "TestReflection"),
                                call.name().stringValue(),
                                call.typeSymbol());
                    } else {
                        code.with(element);
                    }
                });
            default -> method.with(part);
        }
    }

    private static RuntimeVisibleAnnotationsAttribute enabled(RuntimeVisibleAnnotationsAttribute all) {
        return RuntimeVisibleAnnotationsAttribute.of(all.annotations().stream()
                .filter(one -> !one.className().stringValue().matches("Lorg/junit/Ignore;|Lnet/jqwik/api/Disabled;"))
                .map(StandardRewriting::repeatable)
                .toList());
    }

    private static Annotation repeatable(Annotation annotation) {
        List<AnnotationElement> elements = new ArrayList<>(annotation.elements());
        if (annotation.className().equalsString("Lorg/junit/Test;")) {
            elements.removeIf(element -> element.name().equalsString("timeout"));
        } else if (annotation.className().equalsString("Lnet/jqwik/api/Property;")
                && elements.stream().noneMatch(element -> element.name().equalsString("seed"))) {
            elements.add(AnnotationElement.ofString("seed", "1"));
        }
        return Annotation.of(annotation.className(), elements);
    }

    /** Under Maven, the system class loader has the project's classes and resources. Here the test's own loader has them. */
    private static boolean usesSystemLoader(CodeElement element) {
        return element instanceof InvokeInstruction call
                && call.owner().asInternalName().equals("java/lang/ClassLoader")
                && call.name().stringValue().matches("getSystem(ClassLoader|Resource|ResourceAsStream)");
    }

    private static boolean setsTimeout(CodeElement element) {
        return element instanceof InvokeInstruction call
                && (call.owner().asInternalName().startsWith("org/junit/rules/Timeout")
                        || (call.owner().asInternalName().startsWith("org/junit/")
                                && call.name().stringValue().startsWith("assertTimeout")));
    }

    private static void replaceTimeout(CodeBuilder code, MethodTypeDesc type, int freeSlot) {
        SavedArguments arguments = SavedArguments.save(code, type, freeSlot);
        for (int i = 0; i < type.parameterCount(); i++) {
            TypeKind kind = TypeKind.from(type.parameterType(i));
            if (type.parameterType(i).equals(DURATION)) {
                code.lconst_1().invokestatic(DURATION, "ofDays", MethodTypeDesc.of(DURATION, ConstantDescs.CD_long));
            } else if (kind == TypeKind.INT || kind == TypeKind.LONG) {
                code.iconst_0().conversion(TypeKind.INT, kind);
            } else {
                code.loadLocal(kind, arguments.slot(i));
            }
        }
    }
}
