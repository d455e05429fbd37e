package dev.assay.grader.authoring.importer.cheats;

import dev.assay.grader.authoring.solution.EmptySolution.Body;
import dev.assay.grader.authoring.solution.EmptySolution.Method;
import dev.assay.grader.bytecode.compile.Compiled;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Tells the methods that the starter code has complete from those that students write. */
final class GivenCode {
    private GivenCode() {}

    /**
     * The bodies of a solution that passes only the tests that need none of the students' work.
     *
     * @param starter the class files of the starter code; none if it does not compile
     */
    static Function<Method, Body> alone(Compiled.Classes reference, Map<String, byte[]> starter) {
        Map<Method, List<String>> solved = instructions(reference.bytes());
        Map<Method, List<String>> given = instructions(starter);
        // A lambda's name depends on the others in its class. It runs only if the method around it does.
        return method -> method.name().startsWith("lambda$")
                        || !solved.containsKey(method)
                        || solved.get(method).equals(given.get(method))
                ? Body.KEPT
                : Body.THROWS;
    }

    private static Map<Method, List<String>> instructions(Map<String, byte[]> classes) {
        Map<Method, List<String>> found = new HashMap<>();
        for (byte[] bytes : classes.values()) {
            ClassModel type = ClassFile.of().parse(bytes);
            type.methods()
                    .forEach(method -> found.put(
                            Method.of(type, method),
                            method.code().stream()
                                    .flatMap(CodeModel::elementStream)
                                    .filter(Instruction.class::isInstance)
                                    // The wide form depends only on the size of the constant pool.
                                    .map(step -> step.toString().replace("LDC_W", "LDC"))
                                    .toList()));
        }
        return found;
    }
}
