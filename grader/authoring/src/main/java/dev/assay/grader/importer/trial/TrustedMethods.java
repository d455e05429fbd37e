package dev.assay.grader.importer.trial;

import dev.assay.grader.compile.Compiled;
import dev.assay.grader.junit.TestJar;
import dev.assay.grader.solution.EmptySolution.Method;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;

/**
 * The methods that students write, and whose answer a test may take for a verdict: {@code equals}, and the comparisons
 * and boolean methods that tests call. A student can also add {@code equals} to a class whose objects a method returns.
 */
final class TrustedMethods {
    private final Compiled.Classes reference;
    private final List<Method> declared = new ArrayList<>();
    private final Set<String> calledNames = new HashSet<>();
    private final Set<Method> trusted = new LinkedHashSet<>();

    TrustedMethods(Compiled.Classes reference, TestJar tests, List<String> supplied) {
        this.reference = reference;
        for (byte[] test : tests.classes().values()) {
            for (PoolEntry entry : ClassFile.of().parse(test).constantPool()) {
                if (entry instanceof MemberRefEntry member && !member.name().equalsString(ConstantDescs.INIT_NAME)) {
                    calledNames.add(member.name().stringValue());
                }
            }
        }
        List<String> written = reference.bytes().keySet().stream()
                .filter(name -> !supplied.contains(reference.sources().get(name)))
                .toList();
        for (String name : written) {
            ClassModel type = ClassFile.of().parse(reference.bytes().get(name));
            type.methods().stream()
                    .filter(method ->
                            method.code().isPresent() && (method.flags().flagsMask() & ClassFile.ACC_SYNTHETIC) == 0)
                    .forEach(method -> declared.add(Method.of(type, method)));
        }
        for (Method method : declared) {
            ClassDesc result = method.signature().returnType();
            boolean compares = method.name().matches("compare(To)?") && result.equals(ConstantDescs.CD_int);
            if (method.isEquals() || (isCalled(method) && (compares || isPredicate(method)))) {
                trusted.add(method);
            }
            written.stream()
                    .filter(name -> isCalled(method) && ClassDesc.of(name).equals(result))
                    .forEach(name -> trusted.add(Method.equalsOf(name)));
        }
    }

    Set<Method> all() {
        return trusted;
    }

    /** Whether a test calls a method of this name. Constructors do not count. */
    boolean isCalled(Method method) {
        return calledNames.contains(method.name());
    }

    static boolean isPredicate(Method method) {
        return !method.isEquals() && method.signature().returnType().equals(ConstantDescs.CD_boolean);
    }

    static String shown(Method method) {
        return simpleName(method.type()) + "." + method.name();
    }

    /** Tells the instructor how to make these tests safe from a method that always gives this answer. */
    String remedy(Method method, boolean answer, String tests) {
        String assertion;
        if (method.isEquals()) {
            assertion = "assertNotEquals(%s, %s);".formatted(sample(method.type(), 1), sample(method.type(), 11));
        } else {
            String start =
                    isPredicate(method) ? "assert%s(".formatted(answer ? "False" : "True") : "assertNotEquals(0, ";
            assertion = "%s%s(/* a wrong result */));".formatted(start, shown(method));
        }
        return """
                These tests pass if the student's %s always agrees: %s
                Add a hidden test that rejects this, and they will depend on it. Give students a public one with other values too:
                    @Test public void rejectsAWrongResult() { %s }
                Or, if that class has none of the students' work, add --supplied %s\
                """.formatted(
                        shown(method), tests, assertion, reference.sources().get(method.type()));
    }

    /** A call of a class's first constructor, with values that count up from {@code first}. */
    private String sample(String type, int first) {
        List<ClassDesc> parameters = declared.stream()
                .filter(method -> method.type().equals(type) && method.name().equals(ConstantDescs.INIT_NAME))
                .limit(1)
                .flatMap(constructor -> constructor.signature().parameterList().stream())
                .toList();
        StringJoiner call = new StringJoiner(", ", "new " + simpleName(type) + "(", ")");
        for (int i = 0; i < parameters.size(); i++) {
            call.add(
                    switch (parameters.get(i).displayName()) {
                        case "int", "long", "float", "double" -> String.valueOf(first + i);
                        case "String" -> "\"" + (first + i) + "\"";
                        default -> "/* " + parameters.get(i).displayName() + " */";
                    });
        }
        return call.toString();
    }

    private static String simpleName(String type) {
        return type.substring(type.lastIndexOf('.') + 1).replace('$', '.');
    }
}
