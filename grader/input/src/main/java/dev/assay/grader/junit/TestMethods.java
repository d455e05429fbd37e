package dev.assay.grader.junit;

import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.InnerClassInfo;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the tests of JUnit 5, 4 and 3 in class files, without loading them. */
public final class TestMethods {
    private static final String JUPITER = "Lorg/junit/jupiter/api/";
    private static final Set<String> TESTS = Set.of(
            JUPITER + "Test;",
            JUPITER + "RepeatedTest;",
            JUPITER + "TestFactory;",
            JUPITER + "TestTemplate;",
            "Lorg/junit/jupiter/params/ParameterizedTest;",
            "Lnet/jqwik/api/Property;",
            "Lnet/jqwik/api/Example;",
            "Lorg/junit/Test;",
            "Lorg/junit/experimental/theories/Theory;");

    /** Courses copy this annotation of Gradescope's into packages of their own. */
    private static final String GRADED = "GradedTest";

    private final Map<String, ClassModel> classes = new TreeMap<>();
    private final List<TestMethod> found = new ArrayList<>();

    private final boolean separatesOverloads;

    private TestMethods(Map<String, byte[]> classFiles, boolean separatesOverloads) {
        this.separatesOverloads = separatesOverloads;
        classFiles.forEach((name, bytes) -> classes.put(name, ClassFile.of().parse(bytes)));
    }

    /**
     * Returns the tests by class name, then by {@code @Order}, then in the order of the source.
     *
     * @param searched the internal names of the classes whose tests are wanted
     * @param classFiles those classes and their superclasses and annotations, by internal name
     */
    public static List<TestMethod> in(Collection<String> searched, Map<String, byte[]> classFiles) {
        return new TestMethods(classFiles, false).search(searched);
    }

    /** The tests in all of these classes, in the same order, but with a test for each overload of a method. */
    public static List<TestMethod> withEachOverload(Map<String, byte[]> classFiles) {
        return new TestMethods(classFiles, true).search(classFiles.keySet());
    }

    private List<TestMethod> search(Collection<String> searched) {
        classes.forEach((name, type) -> {
            if (searched.contains(name) && isConcrete(type) && !isInner(type)) {
                add(type, type, binary(name), false);
            }
        });
        return List.copyOf(found);
    }

    private void add(ClassModel top, ClassModel type, String path, boolean isInDisabled) {
        List<ClassModel> ancestry = ancestry(type);
        boolean isDisabled = isInDisabled || isDisabled(type);
        boolean isJUnit3 = ancestry.stream()
                .flatMap(each -> each.superclass().stream())
                .anyMatch(parent -> parent.asInternalName().equals("junit/framework/TestCase"));
        Map<String, MethodModel> tests = new LinkedHashMap<>();
        Set<String> seen = new HashSet<>();
        for (ClassModel each : ancestry) {
            for (MethodModel method : each.methods()) {
                // JUnit 5 drops an overridden test, but JUnit 4 runs the overriding method in its place.
                boolean isOverridden = !seen.add(method.methodName() + " " + method.methodType());
                boolean counts =
                        !isOverridden || annotation(method, "Lorg/junit/Test;").isPresent();
                if (counts && isTest(method, isJUnit3)) {
                    tests.putIfAbsent(method.methodName() + (separatesOverloads ? parameters(method) : ""), method);
                }
            }
        }
        Map<String, Long> overloads = tests.values().stream()
                .collect(Collectors.groupingBy(method -> method.methodName().stringValue(), Collectors.counting()));
        tests.values().stream().sorted(Comparator.comparingInt(this::order)).forEach(method -> {
            String name = method.methodName().stringValue();
            String selector = path + "#" + name + (overloads.get(name) > 1 ? parameters(method) : "");
            found.add(test(top, type, selector, method, isDisabled));
        });
        for (ClassModel each : ancestry) {
            for (ClassModel nested : nestedIn(each)) {
                String name = binary(name(nested));
                if (!path.contains(name + "/") && !path.endsWith(name)) {
                    boolean isPlain = each.equals(type) && !path.contains("/");
                    add(top, nested, isPlain ? name : path + "/" + name, isDisabled);
                }
            }
        }
    }

    private static String parameters(MethodModel method) {
        return method.methodTypeSymbol().parameterList().stream()
                .map(ClassDesc::displayName)
                .collect(Collectors.joining(",", "(", ")"));
    }

    private TestMethod test(ClassModel top, ClassModel type, String selector, MethodModel method, boolean isDisabled) {
        Optional<Annotation> graded = annotations(method)
                .filter(one -> one.classSymbol().displayName().equals(GRADED))
                .findFirst();
        String title = graded.flatMap(one -> text(one, "name"))
                .or(() -> displayName(method))
                .orElse(method.methodName().stringValue());
        OptionalDouble points = graded.stream()
                .mapToDouble(one -> value(one, "max_score")
                        .or(() -> value(one, "points"))
                        .filter(Number.class::isInstance)
                        .map(value -> ((Number) value).doubleValue())
                        .orElse(1.0))
                .findFirst();
        return new TestMethod(
                selector,
                type.equals(top) ? title : title(type) + ": " + title,
                binary(name(top)),
                title(top),
                isDisabled || isDisabled(method),
                points,
                graded.stream()
                        .flatMap(one -> one.elements().stream())
                        .anyMatch(one -> one.name().equalsString("visibility")));
    }

    private boolean isTest(MethodModel method, boolean isJUnit3) {
        if (Stream.of(AccessFlag.STATIC, AccessFlag.PRIVATE, AccessFlag.SYNTHETIC)
                .anyMatch(method.flags()::has)) {
            return false;
        }
        boolean isNamedLikeOne = method.methodName().stringValue().startsWith("test")
                && method.methodType().equalsString("()V")
                && method.flags().has(AccessFlag.PUBLIC);
        return (isJUnit3 && isNamedLikeOne)
                || annotations(method)
                        .anyMatch(one -> TESTS.contains(one.className().stringValue()));
    }

    private int order(MethodModel method) {
        return annotation(method, JUPITER + "Order;")
                .flatMap(order -> value(order, "value"))
                .map(Integer.class::cast)
                .orElse(Integer.MAX_VALUE / 2);
    }

    private boolean isDisabled(AttributedElement element) {
        return annotation(element, JUPITER + "Disabled;").isPresent()
                || annotations(element)
                        .anyMatch(one -> one.className().stringValue().startsWith(JUPITER + "condition/"))
                || annotation(element, "Lorg/junit/Ignore;").isPresent();
    }

    private String title(ClassModel type) {
        return displayName(type).orElse(name(type).replaceFirst(".*[/$]", ""));
    }

    private Optional<String> displayName(AttributedElement element) {
        return annotation(element, JUPITER + "DisplayName;").flatMap(one -> text(one, "value"));
    }

    /** The class, then its superclasses and interfaces, as far as they are among the class files. */
    private List<ClassModel> ancestry(ClassModel type) {
        List<ClassModel> all = new ArrayList<>(List.of(type));
        for (int i = 0; i < all.size(); i++) {
            Stream.concat(all.get(i).superclass().stream(), all.get(i).interfaces().stream())
                    .map(ClassEntry::asInternalName)
                    .filter(classes::containsKey)
                    .map(classes::get)
                    .filter(parent -> !all.contains(parent))
                    .forEach(all::add);
        }
        return all;
    }

    private List<ClassModel> nestedIn(ClassModel outer) {
        return classes.values().stream()
                .filter(type -> name(type).startsWith(name(outer) + "$") && isConcrete(type) && isInner(type))
                .filter(type -> ownEntry(type)
                        .flatMap(InnerClassInfo::outerClass)
                        .filter(entry -> entry.asInternalName().equals(name(outer)))
                        .isPresent())
                .filter(type -> annotation(type, JUPITER + "Nested;")
                        .or(() -> annotation(type, "Lnet/jqwik/api/Group;"))
                        .isPresent())
                .toList();
    }

    private Optional<Annotation> annotation(AttributedElement element, String descriptor) {
        return annotations(element)
                .filter(one -> one.className().equalsString(descriptor))
                .findFirst();
    }

    /** The annotations of an element, and those on its annotations if the tests declare these themselves. */
    private Stream<Annotation> annotations(AttributedElement element) {
        return declared(element).flatMap(one -> {
            ClassModel composed = classes.get(
                    ClassReferences.inDescriptor(one.className().stringValue()).getFirst());
            return Stream.concat(Stream.of(one), composed == null ? Stream.empty() : declared(composed));
        });
    }

    private static Stream<Annotation> declared(AttributedElement element) {
        return element.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
                .flatMap(all -> all.annotations().stream());
    }

    private static Optional<String> text(Annotation annotation, String element) {
        return value(annotation, element)
                .map(value -> value.toString().strip().replaceAll("\\s+", " "))
                .filter(text -> !text.isEmpty());
    }

    private static Optional<Object> value(Annotation annotation, String element) {
        return annotation.elements().stream()
                .filter(one -> one.name().equalsString(element))
                .findFirst()
                .map(one ->
                        one.value() instanceof AnnotationValue.OfConstant constant ? constant.resolvedValue() : null);
    }

    private static boolean isConcrete(ClassModel type) {
        return !type.flags().has(AccessFlag.ABSTRACT);
    }

    private static boolean isInner(ClassModel type) {
        return ownEntry(type).filter(entry -> !entry.has(AccessFlag.STATIC)).isPresent();
    }

    private static Optional<InnerClassInfo> ownEntry(ClassModel type) {
        return type.findAttribute(Attributes.innerClasses()).stream()
                .flatMap(all -> all.classes().stream())
                .filter(entry -> entry.innerClass().asInternalName().equals(name(type)))
                .findFirst();
    }

    private static String name(ClassModel type) {
        return type.thisClass().asInternalName();
    }

    private static String binary(String internal) {
        return internal.replace('/', '.');
    }
}
