package dev.assay.grader.weave;

import dev.assay.grader.junit.ClassReferences;
import dev.assay.grader.weave.classes.Hierarchy;
import dev.assay.grader.weave.classes.Type;
import dev.assay.grader.weave.junit.DeclaredTimeouts;
import dev.assay.grader.weave.junit.GuardedEquals;
import dev.assay.grader.weave.junit.InheritedEquals;
import dev.assay.grader.weave.junit.JUnitRuntime;
import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodBuilder;
import java.lang.classfile.MethodElement;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.attribute.RuntimeVisibleAnnotationsAttribute;
import java.lang.classfile.attribute.SourceFileAttribute;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The few changes that the standard runtime makes. It guards the submission's {@code equals} methods, marks the frames of
 * tests, redirects their timeouts, seeds their properties, and gives each test its own loggers and console input.
 *
 * @param libraries the class file of a class of a library or of the JDK, or null if there is none
 */
public record StandardRewriting(Function<String, byte[]> libraries) implements JUnitRewriting {
    private static final String LOGGER = "java/util/logging/Logger";
    private static final ClassDesc TEST_LOGGERS = JUnitRuntime.named("TestLoggers");
    private static final ClassDesc STUDENT_SYSTEM = JUnitRuntime.named("StudentSystem");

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
                                type -> InheritedEquals.write(type, Type.of(model), name -> name))));
    }

    @Override
    public Map<String, byte[]> weaveTests(Map<String, byte[]> tests, Map<String, byte[]> others, Set<String> unlisted) {
        return rewrite(
                new DeclaredTimeouts(name -> find(name, tests, others)).redirect(tests),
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
        ClassFile files = Hierarchy.classFiles(name -> find(name, classes, others));
        Hierarchy hierarchy = new Hierarchy(name -> find(name, classes, others));
        Map<String, byte[]> rewritten = new HashMap<>(classes);
        rewritten.replaceAll((_, bytes) -> {
            ClassModel model = files.parse(bytes);
            byte[] changed = files.transformClass(model, change.apply(model));
            String text = new String(bytes, StandardCharsets.ISO_8859_1);
            return text.contains(LOGGER) || text.contains("readln")
                    ? files.transformClass(
                            files.parse(changed),
                            ClassTransform.transformingMethodBodies(
                                    (code, element) -> ownState(code, element, hierarchy)))
                    : changed;
        });
        return rewritten;
    }

    private byte[] find(String name, Map<String, byte[]> classes, Map<String, byte[]> others) {
        byte[] own = classes.getOrDefault(name, others.get(name));
        return own != null ? own : libraries.apply(name);
    }

    /** A static method can also be called through a subclass, or passed as a method reference. */
    private static void ownState(CodeBuilder code, CodeElement element, Hierarchy hierarchy) {
        switch (element) {
            case InvokeInstruction call
            when usesSharedState(hierarchy, call.owner().asSymbol(), call.name().stringValue(), call.typeSymbol()) ->
                code.invokestatic(
                        substitute(call.name().stringValue()), call.name().stringValue(), call.typeSymbol());
            case InvokeDynamicInstruction site ->
                code.invokedynamic(site.invokedynamic()
                        .asSymbol()
                        .withArgs(site.bootstrapArgs().stream()
                                .map(argument -> argument instanceof DirectMethodHandleDesc handle
                                                && usesSharedState(
                                                        hierarchy,
                                                        handle.owner(),
                                                        handle.methodName(),
                                                        handle.invocationType())
                                        ? MethodHandleDesc.ofMethod(
                                                handle.kind(),
                                                substitute(handle.methodName()),
                                                handle.methodName(),
                                                handle.invocationType())
                                        : argument)
                                .toArray(ConstantDesc[]::new)));
            default -> code.with(element);
        }
    }

    private static ClassDesc substitute(String method) {
        return method.equals("readln") ? STUDENT_SYSTEM : TEST_LOGGERS;
    }

    /** Whether a method finds a logger or the console's reader, which the JDK would keep from one test to the next. */
    private static boolean usesSharedState(Hierarchy hierarchy, ClassDesc owner, String name, MethodTypeDesc type) {
        if (owner.descriptorString().equals("Ljava/lang/IO;")) {
            return name.equals("readln");
        }
        if (!(type.parameterCount() == 0
                ? name.matches("get(Global|AnonymousLogger)")
                : name.equals("getLogger") && type.parameterCount() == 1)) {
            return false;
        }
        Type.Method called = hierarchy.inClass(
                ClassReferences.inDescriptor(owner.descriptorString()).getFirst(), name + type.descriptorString());
        return called != null && called.owner().equals(LOGGER);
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
            when body.elementStream().anyMatch(StandardRewriting::usesSystemLoader) ->
                method.transformCode(body, (code, element) -> {
                    if (element instanceof InvokeInstruction call && usesSystemLoader(call)) {
                        code.invokestatic(
                                JUnitRuntime.named("TestReflection"),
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
}
