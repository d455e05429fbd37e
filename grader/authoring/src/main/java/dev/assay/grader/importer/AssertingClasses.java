package dev.assay.grader.importer;

import dev.assay.grader.junit.TestJar;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the classes of a solution through which tests make their assertions. A student could empty such a class. */
public final class AssertingClasses {
    private static final String ASSERTION =
            "(junit|org/(junit|assertj|hamcrest|opentest4j)|com/google/common/truth)/.*(Assert|Truth|TestCase).*|org/mockito/Mockito#verify.*";
    private static final String ERROR = "java/lang/AssertionError#<init>";

    private final Map<String, ClassModel> classes = new HashMap<>();
    private final Map<String, List<String>> calls = new HashMap<>();
    private final Map<String, Boolean> checks = new HashMap<>();

    private AssertingClasses() {}

    /** The binary names of such top-level classes, given the solution's class files by binary name. */
    public static SortedSet<String> in(Map<String, byte[]> solution, TestJar tests) {
        AssertingClasses all = new AssertingClasses();
        Stream.concat(solution.values().stream(), tests.classes().values().stream())
                .map(ClassFile.of()::parse)
                .forEach(type -> all.classes.put(type.thisClass().asInternalName(), type));
        Predicate<String> isOfTests = call -> tests.classes().containsKey(owner(call));
        SortedSet<String> found = new TreeSet<>();
        for (String name : TestList.ownClasses(tests)) {
            for (MethodModel test : all.classes.get(name).methods()) {
                List<String> annotations = test.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
                        .flatMap(attribute -> attribute.annotations().stream())
                        .map(one -> one.className() + " "
                                + one.elements().stream()
                                        .map(element -> element.name().stringValue())
                                        .toList())
                        .toList();
                if (!test.methodName().stringValue().startsWith("test")
                        && annotations.stream().noneMatch(one -> one.matches(".*(Test|Property|Example).*"))) {
                    continue;
                }
                Set<String> own = all.reached(name + "#" + test.methodName(), isOfTests);
                // A test that expects a failed assertion tests the class that makes it.
                if (own.stream().noneMatch(call -> call.contains("#assertThrows"))
                        && annotations.stream().noneMatch(one -> one.contains("expected"))) {
                    boolean asserts = own.stream().anyMatch(call -> call.matches(ASSERTION) || call.equals(ERROR));
                    own.stream()
                            .filter(call -> !isOfTests.test(call)
                                    && all.checks.computeIfAbsent(call + asserts, _ -> all.isCheck(call, asserts)))
                            .forEach(call -> found.add(
                                    owner(call).replaceFirst("\\$.*", "").replace('/', '.')));
                }
            }
        }
        return found;
    }

    /** A solution may assert its own invariants. A check is static and returns nothing, or is all that a test asserts. */
    private boolean isCheck(String call, boolean testAsserts) {
        List<MethodModel> procedures = methods(call)
                .filter(method -> method.flags().has(AccessFlag.STATIC)
                        && method.methodTypeSymbol().returnType().equals(ConstantDescs.CD_void)
                        && !method.methodName().equalsString("main"))
                .toList();
        Set<String> reached = classes.containsKey(owner(call)) ? reached(call, _ -> true) : Set.of();
        return reached.stream().anyMatch(one -> one.matches(ASSERTION))
                ? !procedures.isEmpty() || !testAsserts
                : reached.contains(ERROR)
                        && !testAsserts
                        && procedures.stream()
                                .anyMatch(method -> method.methodTypeSymbol().parameterCount() > 0);
    }

    /** A method, as {@code class#name}, and what it calls, directly or through the methods that are followed. */
    private Set<String> reached(String start, Predicate<String> isFollowed) {
        Set<String> reached = new LinkedHashSet<>(List.of(start));
        for (List<String> next = new ArrayList<>(reached); !next.isEmpty(); ) {
            for (String call : calls.computeIfAbsent(next.removeLast(), this::calledBy)) {
                if (reached.add(call) && isFollowed.test(call)) {
                    next.add(call);
                }
            }
        }
        return reached;
    }

    private List<String> calledBy(String caller) {
        return methods(caller)
                .flatMap(method -> method.code().stream().flatMap(code -> code.elementStream()))
                .flatMap(element -> element instanceof InvokeInstruction call
                        ? Stream.of(declared(call.owner().asInternalName(), "#" + call.name()))
                        : Stream.empty())
                .toList();
    }

    private String declared(String type, String method) {
        return classes.containsKey(type) && methods(type + method).findAny().isEmpty()
                ? declared(classes.get(type).superclass().orElseThrow().asInternalName(), method)
                : type + method;
    }

    /** All overloads, and the lambdas in them. */
    private Stream<MethodModel> methods(String call) {
        String name = call.substring(call.indexOf('#') + 1);
        return Stream.ofNullable(classes.get(owner(call)))
                .flatMap(type -> type.methods().stream())
                .filter(method -> method.methodName().equalsString(name)
                        || method.methodName().stringValue().startsWith("lambda$" + name + "$"));
    }

    private static String owner(String call) {
        return call.substring(0, call.indexOf('#'));
    }
}
