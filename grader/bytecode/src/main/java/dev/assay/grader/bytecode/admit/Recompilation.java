package dev.assay.grader.bytecode.admit;

import dev.assay.grader.input.io.JavaLexer;
import dev.assay.grader.input.junit.ClassReferences;
import java.lang.classfile.ClassFile;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One source of a test, compiled against the reference solution and against a submission. A hostile submission can
 * declare classes and methods that capture the names in a test, such as its own {@code assertEquals} or {@code List}.
 *
 * @param before the class files for the reference solution, by internal name
 * @param after those for the submission
 * @param hasTraps whether {@link SourceTraps} have replaced some of the source
 */
record Recompilation(String source, Map<String, byte[]> before, Map<String, byte[]> after, boolean hasTraps) {
    /** Whether no name in the source has come to mean something of the submission, whose classes are given. */
    boolean meansTheSame(Set<String> submission) {
        Set<String> words = new HashSet<>(JavaLexer.words(source).toList());
        Set<String> newlyNamed = named(after);
        newlyNamed.removeAll(named(before));
        newlyNamed.retainAll(submission);
        return newlyNamed.stream().noneMatch(name -> words.contains(name.replaceFirst(".*[/$]", "")))
                && (hasTraps
                        ? keepsOwners(submission)
                        : staticCalls(before, submission).equals(staticCalls(after, submission)));
    }

    /** Calls have disappeared, so they cannot be counted. But no other class may have come to receive one. */
    private boolean keepsOwners(Set<String> submission) {
        Set<String> names = staticCalls(before, submission).stream()
                .map(call -> call.substring(call.lastIndexOf('.') + 1))
                .collect(Collectors.toSet());
        Set<String> known = calls(before).map(Recompilation::target).collect(Collectors.toSet());
        return calls(after)
                .filter(call -> names.contains(call.name().stringValue()) && !TestTraps.isTrap(call))
                .map(Recompilation::target)
                .allMatch(known::contains);
    }

    private static Set<String> named(Map<String, byte[]> classes) {
        Set<String> names = new HashSet<>();
        classes.values().forEach(bytes -> names.addAll(ClassReferences.of(bytes)));
        return names;
    }

    /** The static methods outside the submission that are called, sorted. Boxing depends on types, so it is left out. */
    private static List<String> staticCalls(Map<String, byte[]> classes, Set<String> submission) {
        return calls(classes)
                .filter(call ->
                        call.opcode() == Opcode.INVOKESTATIC && !call.name().equalsString("valueOf"))
                .filter(call -> !submission.contains(call.owner().asInternalName()))
                .map(Recompilation::target)
                .sorted()
                .toList();
    }

    private static Stream<InvokeInstruction> calls(Map<String, byte[]> classes) {
        return classes.values().stream()
                .flatMap(bytes -> ClassFile.of().parse(bytes).methods().stream())
                .flatMap(method -> method.code().stream())
                .flatMap(code -> code.elementStream())
                .filter(InvokeInstruction.class::isInstance)
                .map(InvokeInstruction.class::cast);
    }

    private static String target(InvokeInstruction call) {
        return call.owner().asInternalName() + "." + call.name();
    }
}
