package dev.assay.grader.authoring.importer.cheats;

import dev.assay.grader.authoring.solution.EmptySolution.Method;
import dev.assay.grader.authoring.solution.WrappedResult;
import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.input.junit.TestJar;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    private final Set<Method> privateMethods = new HashSet<>();
    private boolean returnsSequences;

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
        Map<ClassDesc, ClassModel> program = new LinkedHashMap<>();
        written.forEach(name -> program.put(
                ClassDesc.of(name), ClassFile.of().parse(reference.bytes().get(name))));
        for (ClassModel type : program.values()) {
            type.methods().stream()
                    .filter(method ->
                            method.code().isPresent() && (method.flags().flagsMask() & ClassFile.ACC_SYNTHETIC) == 0)
                    .forEach(method -> declare(type, method, program));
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

    private void declare(ClassModel type, MethodModel model, Map<ClassDesc, ClassModel> program) {
        Method method = Method.of(type, model);
        declared.add(method);
        if ((model.flags().flagsMask() & ClassFile.ACC_PRIVATE) != 0) {
            privateMethods.add(method);
        }
        WrappedResult.candidates(model, program).filter(_ -> isCalled(method)).forEach(returned -> {
            trusted.add(Method.equalsOf(
                    program.get(returned).thisClass().asInternalName().replace('/', '.')));
            returnsSequences |= WrappedResult.isSequence(method.signature().returnType());
        });
    }

    /** Whether a test calls a method that returns a list or an array of the students' objects. */
    boolean returnsSequences() {
        return returnsSequences;
    }

    /** The students' methods that have one of these names. */
    List<Method> named(Set<String> names) {
        return declared.stream().filter(method -> names.contains(method.name())).toList();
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
                Add a hidden test that rejects this before it needs other work. Give students a public one with other values too:
                    @Test public void rejectsAWrongResult() { %s }
                Or, if that class has none of the students' work, add --supplied %s\
                """.formatted(
                        shown(method), tests, assertion, reference.sources().get(method.type()));
    }

    /** A call of a class's first constructor that is not private, with values that count up from {@code first}. */
    private String sample(String type, int first) {
        Optional<Method> constructor = declared.stream()
                .filter(method -> method.type().equals(type) && method.name().equals(ConstantDescs.INIT_NAME))
                .filter(method -> !privateMethods.contains(method))
                .findFirst();
        if (constructor.isEmpty()) {
            return "/* %s %s */".formatted(first == 1 ? "one" : "another", simpleName(type));
        }
        List<ClassDesc> parameters = constructor.get().signature().parameterList();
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
