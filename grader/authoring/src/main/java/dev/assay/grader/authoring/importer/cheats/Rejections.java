package dev.assay.grader.authoring.importer.cheats;

import static dev.assay.grader.sandbox.examine.ExaminationRequest.STANDARD_ROOT_SEED;

import dev.assay.exam.protocol.AnswerProbe;
import dev.assay.grader.authoring.solution.EmptySolution.Method;
import dev.assay.grader.authoring.solution.PreparedSolution;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.LabManifest.Test;
import dev.assay.grader.input.lab.TrustedMethod;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the tests in which grading can observe that a trusted method lies, by watching the solution in them. */
final class Rejections {
    private final LabManifest lab;
    private final TestJar tests;
    private final TrustedMethods trusted;
    private final Trials trials;
    private final Map<String, List<String>> calls = new HashMap<>();
    private Optional<PreparedSolution> solution = Optional.empty();

    Rejections(LabManifest lab, TestJar tests, TrustedMethods trusted, Trials trials) {
        this.lab = lab;
        this.tests = tests;
        this.trusted = trusted;
        this.trials = trials;
    }

    /**
     * The entries for lab.json that keep a cheat from fooling some tests. A rejecting test guards only those that call its
     * helpers too, so a mistake in a helper costs no other test. A submission can single out a public test, so hidden tests
     * also get a hidden one, if there is one.
     *
     * @param agreement what the cheat's method answers
     * @param failed the tests that the cheat fails
     */
    List<TrustedMethod> guarding(
            Set<String> fooled, Method method, String agreement, PreparedSolution cheat, Set<String> failed) {
        Map<String, Rejection> usable = repeatable(method, agreement, failed);
        Map<String, AnswerProbe> probes = new HashMap<>();
        usable.forEach((id, one) -> probes.put(id, new AnswerProbe(method.type(), method.name(), one.answers())));
        usable.keySet().retainAll(trials.accepting(cheat, probes));
        List<TrustedMethod> entries = new ArrayList<>();
        best(usable, fooled, method).ifPresent(entries::add);
        if (!entries.isEmpty() && !isHidden(entries.getFirst().rejectingTest())) {
            usable.keySet().removeIf(id -> !isHidden(id));
            best(usable, fooled.stream().filter(this::isHidden).collect(Collectors.toSet()), method)
                    .ifPresent(entries::add);
        }
        return entries;
    }

    /** The names of the methods that some tests call on the solution. */
    Set<String> calledBy(Set<String> ids) {
        Set<String> unknown = new HashSet<>(ids);
        unknown.removeAll(calls.keySet());
        calls.putAll(trials.recorded(solution(), unknown, AnswerProbe.CALLS, STANDARD_ROOT_SEED));
        return ids.stream()
                .flatMap(id -> calls.getOrDefault(id, List.of()).stream())
                .collect(Collectors.toSet());
    }

    /** By test, the rejections that depend neither on random numbers nor on earlier tests. */
    private Map<String, Rejection> repeatable(Method method, String agreement, Set<String> ids) {
        Set<String> alone = new HashSet<>(ids);
        alone.removeAll(lab.junit().orElseThrow().runWithClass());
        Map<String, Rejection> found = recorded(method, agreement, alone, STANDARD_ROOT_SEED);
        found.entrySet()
                .retainAll(recorded(method, agreement, found.keySet(), STANDARD_ROOT_SEED + 1)
                        .entrySet());
        return found;
    }

    private Map<String, Rejection> recorded(Method method, String agreement, Set<String> ids, long seed) {
        Map<String, Rejection> found = new HashMap<>();
        trials.recorded(solution(), ids, new AnswerProbe(method.type(), method.name(), List.of()), seed)
                .forEach((id, events) -> Rejection.in(events, agreement, name -> isHelper(name, method))
                        .ifPresent(rejection -> found.put(id, rejection)));
        return found;
    }

    /** While equals is probed, tests get the same hash code for every object. */
    private boolean isHelper(String name, Method method) {
        boolean isProbed = name.equals(method.name()) || (method.isEquals() && name.equals("hashCode"));
        return !isProbed && !trusted.named(Set.of(name)).isEmpty();
    }

    /** Prefers the test that guards most, then the one with fewer helpers, and then a public one. */
    private Optional<TrustedMethod> best(Map<String, Rejection> usable, Set<String> fooled, Method method) {
        if (usable.values().stream().anyMatch(one -> !one.helpers().isEmpty())) {
            // One run answers for all of them.
            calledBy(fooled);
        }
        return lab.tests().stream()
                .filter(test -> usable.containsKey(test.id()))
                .map(test -> new TrustedMethod(
                        method.type() + "#" + method.name(),
                        calling(usable.get(test.id()).helpers(), fooled),
                        test.id(),
                        usable.get(test.id()).answers(),
                        tests.sourceDigest(test)))
                .filter(entry -> !entry.tests().isEmpty())
                .min(Comparator.comparingInt(
                                (TrustedMethod entry) -> -entry.tests().size())
                        .thenComparingInt(entry ->
                                usable.get(entry.rejectingTest()).helpers().size())
                        .thenComparing(entry -> isHidden(entry.rejectingTest())));
    }

    private List<String> calling(Set<String> helpers, Set<String> ids) {
        return lab.tests().stream()
                .map(Test::id)
                .filter(id ->
                        ids.contains(id) && calls.getOrDefault(id, List.of()).containsAll(helpers))
                .toList();
    }

    private boolean isHidden(String id) {
        return lab.test(id).orElseThrow().isHidden();
    }

    private PreparedSolution solution() {
        if (solution.isEmpty()) {
            solution = Optional.of(trials.examiner().prepare(trials.reference()));
        }
        return solution.orElseThrow();
    }
}
