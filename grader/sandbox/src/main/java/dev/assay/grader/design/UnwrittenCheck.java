package dev.assay.grader.design;

import dev.assay.grader.design.Assignment.Method;
import dev.assay.grader.intake.SourceFile;
import dev.assay.grader.lab.CodeName;
import dev.assay.grader.lab.CodeRule;
import java.lang.classfile.MethodModel;
import java.lang.reflect.AccessFlag;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether enough is written for a rule to earn points, because empty code follows most rules. It looks only at
 * the code, so the result does not depend on hidden tests. A majority of the methods suffices, so that a method which
 * is rightly trivial in one solution costs nothing.
 *
 * @param sources the student's own sources
 */
record UnwrittenCheck(Assignment assignment, SubmittedCode code, List<SourceFile> sources) {
    private static final int MAX_NAMES = 5;

    /** Why a rule cannot earn its points yet; empty if it can. */
    Optional<String> reason(CodeRule rule) {
        List<Method> all = assignment.toWrite();
        List<Method> named = all.stream()
                .filter(method -> rule.in().stream().anyMatch(name -> includes(name, method)))
                .toList();
        List<Method> covered = named.isEmpty()
                        && rule.in().stream().allMatch(name -> name.member().isEmpty())
                ? all
                : named;
        List<Method> unwritten =
                covered.stream().filter(method -> !isWritten(method)).toList();

        List<String> required = Stream.concat(
                        rule.in().stream()
                                .filter(name -> !exists(name))
                                .map(name -> name.toString().replace('#', '.')),
                        unwritten.stream()
                                .filter(method -> rule.in().stream()
                                        .anyMatch(name -> name.member().isPresent() && includes(name, method)))
                                .map(UnwrittenCheck::label))
                .distinct()
                .toList();
        if (!required.isEmpty()) {
            return Optional.of("This rule earns its points after you have written %s.".formatted(list(required)));
        }
        if (!covered.isEmpty() && 2 * unwritten.size() >= covered.size()) {
            return Optional.of("This rule earns its points after you have written most of the methods. Not written: %s."
                    .formatted(
                            list(unwritten.stream().map(UnwrittenCheck::label).toList())));
        }
        return sources.stream().allMatch(assignment::isStarter)
                ? Optional.of("This rule earns its points after you have changed the starter code.")
                : Optional.empty();
    }

    private static boolean includes(CodeName name, Method method) {
        return name.isOf(method.owner()) && (name.member().isEmpty() || name.isMember(method.name()));
    }

    private boolean exists(CodeName name) {
        return code.index.program().stream()
                .anyMatch(type -> name.isOf(ClassIndex.name(type)) && RuleNames.declares(type, name));
    }

    /** The nearest class that declares the method decides, so an inherited implementation counts. */
    private boolean isWritten(Method wanted) {
        List<MethodModel> declared = code.index
                .methods(wanted.owner(), wanted.name())
                .filter(method -> method.code().isPresent() && !method.flags().has(AccessFlag.SYNTHETIC))
                .filter(method -> !ClassIndex.owner(method).equals(ClassIndex.OBJECT))
                .toList();
        return declared.stream()
                .filter(method -> ClassIndex.owner(method).equals(ClassIndex.owner(declared.getFirst())))
                .anyMatch(method -> !assignment.isUnwritten(method));
    }

    private static String label(Method method) {
        return CodeName.dotted(method.owner().replaceFirst(".*/", "")) + "." + method.name();
    }

    private static String list(List<String> names) {
        return names.stream().limit(MAX_NAMES).collect(Collectors.joining(", "))
                + (names.size() > MAX_NAMES ? " and %d more".formatted(names.size() - MAX_NAMES) : "");
    }
}
