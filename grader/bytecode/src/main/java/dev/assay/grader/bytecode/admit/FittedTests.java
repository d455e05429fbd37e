package dev.assay.grader.bytecode.admit;

import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.input.intake.Diagnostic;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.junit.TestJar;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Compiles those sources of a JUnit lab's tests again that may fit a submission then, as with long in place of int. All
 * names are internal names.
 *
 * @param release the project's Java release, or 0
 */
record FittedTests(TestJar tests, Compiler compiler, List<Path> classPath, int release) {
    /** The compiler reports ten errors at a time. */
    private static final int MAX_ROUNDS = 40;

    /** The classes of all tests for a submission. The linkage is that of the unchanged tests. */
    Map<String, byte[]> to(Map<String, byte[]> submission, TestLinkage linkage) {
        Set<String> unfit = tests.classes().keySet().stream()
                .filter(linkage::mayFitAfterCompiling)
                .map(tests::sourceOf)
                .filter(path -> tests.sources().containsKey(path))
                .collect(Collectors.toCollection(TreeSet::new));
        Map<String, byte[]> fitted = new TreeMap<>(tests.classes());
        for (String path : unfit) {
            Map<String, byte[]> before = new TreeMap<>(tests.classes());
            before.keySet().removeIf(name -> !tests.sourceOf(name).equals(path));
            if (Collections.disjoint(before.keySet(), submission.keySet())) {
                compile(path, before, submission, linkage)
                        .filter(result -> result.meansTheSame(submission.keySet()))
                        .ifPresent(result -> {
                            fitted.keySet().removeAll(before.keySet());
                            fitted.putAll(result.after());
                        });
            }
        }
        return fitted;
    }

    /** Code that cannot fit, such as the call of a missing method, becomes a trap. */
    private Optional<Recompilation> compile(
            String path, Map<String, byte[]> before, Map<String, byte[]> submission, TestLinkage linkage) {
        Map<String, byte[]> others = new HashMap<>(tests.classes());
        others.keySet().removeAll(before.keySet());
        others.putAll(submission);
        Map<String, byte[]> visible = AdmissionCheck.byBinaryName(others);
        visible.putAll(SourceTraps.CLASSES);
        List<TestLinkage.Place> obstacles = before.keySet().stream()
                .flatMap(name -> linkage.obstacles(name).stream())
                .toList();
        Optional<String> text = Optional.of(tests.sources().get(path));
        for (int round = 0; round < MAX_ROUNDS && text.isPresent(); round++) {
            SourceFile source = SourceFile.of(path, text.get());
            switch (compiler.compileLab(List.of(source), classPath, visible, release)) {
                case Compiled.Classes made -> {
                    return Optional.of(new Recompilation(
                            source.text(), before, JUnitLinker.byInternalName(made.bytes()), round > 0));
                }
                case Compiled.Diagnostics(List<Diagnostic> errors) ->
                    text = SourceTraps.replacing(source.text(), errors, obstacles);
            }
        }
        return Optional.empty();
    }
}
