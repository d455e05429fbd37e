package dev.assay.grader.mutate;

import dev.assay.grader.compile.Compiled;
import dev.assay.grader.intake.Diagnostic;
import dev.assay.grader.intake.SubmittedSources;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Compiles many mutants of a program with few runs of the compiler. The code of a method does not depend on the bodies
 * of other methods. So changes in different methods are made at once and compiled together, and each mutant is the
 * original with one of those methods. Its code is what the compiler makes of it alone, but every line, and every lambda
 * of another method, keeps the number that it has in the original. Safe for use by several threads.
 */
public final class MutantCompiler {
    private final SubmittedSources sources;
    private final MethodReplacement original;
    private final Function<SubmittedSources, Compiled> compile;

    /**
     * @param classes what the sources compile to
     * @param compile compiles a changed version of them
     */
    public MutantCompiler(
            SubmittedSources sources, Compiled.Classes classes, Function<SubmittedSources, Compiled> compile) {
        this.sources = sources;
        this.original = new MethodReplacement(classes);
        this.compile = compile;
    }

    /** Divides mutants into groups that are compiled together; each goes into the first one that can take it. */
    public List<List<Mutant>> groups(List<Mutant> mutants) {
        List<List<Mutant>> groups = new ArrayList<>();
        for (Mutant mutant : mutants) {
            groups.stream()
                    .filter(group -> group.stream().allMatch(other -> areApart(mutant, other)))
                    .findFirst()
                    .ifPresentOrElse(group -> group.add(mutant), () -> groups.add(new ArrayList<>(List.of(mutant))));
        }
        return groups.stream().map(List::copyOf).toList();
    }

    private boolean areApart(Mutant one, Mutant other) {
        return original.isPossibleFor(one) && original.isPossibleFor(other)
                && !(one.file().equals(other.file())
                        && one.method().orElseThrow().overlap(other.method().orElseThrow()));
    }

    /**
     * The classes of those mutants that compile.
     *
     * @param group one of {@link #groups}, or a part of one
     */
    public Map<Mutant, Compiled.Classes> compile(List<Mutant> group) {
        if (group.size() == 1) {
            return alone(group.getFirst()).map(classes -> Map.of(group.getFirst(), classes)).orElse(Map.of());
        }
        Compiled together = compile.apply(with(group));
        if (together instanceof Compiled.Diagnostics(List<Diagnostic> said)) {
            List<Mutant> rest =
                    group.stream().filter(one -> said.stream().noneMatch(it -> isErrorOf(one, it))).toList();
            if (rest.size() < group.size()) {
                return compile(rest);
            }
        }
        Map<Mutant, Compiled.Classes> all = new HashMap<>();
        for (Mutant mutant : group) {
            (together instanceof Compiled.Classes classes
                            ? original.with(mutant, classes)
                            : Optional.<Compiled.Classes>empty())
                    .or(() -> alone(mutant))
                    .ifPresent(classes -> all.put(mutant, classes));
        }
        return all;
    }

    private static boolean isErrorOf(Mutant mutant, Diagnostic said) {
        return said.severity() == Diagnostic.Severity.ERROR
                && said.file().equals(mutant.file())
                && mutant.method().orElseThrow().contain(said.line());
    }

    private Optional<Compiled.Classes> alone(Mutant mutant) {
        return compile.apply(with(List.of(mutant))) instanceof Compiled.Classes classes
                ? Optional.of(classes)
                : Optional.empty();
    }

    /** The sources with these changes, made from the end, so that each finds its place. */
    private SubmittedSources with(List<Mutant> changes) {
        SubmittedSources changed = sources;
        for (Mutant one : changes.stream().sorted(Comparator.comparingInt(Mutant::start).reversed()).toList()) {
            String after = one.after() + "\n".repeat(lineEnds(one.before()) - lineEnds(one.after()));
            changed = new Mutant(one.file(), one.line(), one.kind(), one.start(), one.before(), after).in(changed);
        }
        return changed;
    }

    private static int lineEnds(String text) {
        return (int) text.chars().filter(c -> c == '\n').count();
    }
}
