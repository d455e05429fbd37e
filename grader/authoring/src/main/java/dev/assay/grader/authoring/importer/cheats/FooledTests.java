package dev.assay.grader.authoring.importer.cheats;

import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.authoring.solution.EmptySolution.Body;
import dev.assay.grader.authoring.solution.EmptySolution.Method;
import dev.assay.grader.authoring.solution.PreparedSolution;
import dev.assay.grader.authoring.solution.SolutionExaminer;
import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.LabManifest.Test;
import dev.assay.grader.input.lab.TrustedMethod;
import java.lang.constant.ConstantDescs;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a program that computes nothing from earning most points, for example through {@link TrustedMethods} that always
 * agree.
 *
 * <p>Suppose that three tests assert {@code isSorted(sort(input))}, and a fourth that {@code isSorted} rejects [2, 1].
 *
 * <ol>
 *   <li>The <em>cheat</em>, an empty program whose {@code isSorted} returns true, passes three of four tests.
 *   <li>Those three are <em>fooled</em> by {@code isSorted}: they fail if it returns false, and also if it is the
 *       solution's. In contrast, {@code assertTrue(isPrime(7))} passes with the solution's {@code isPrime}, so that method
 *       is the work itself, and no checker.
 *   <li>The fourth test <em>rejects</em> the trick: in it, the solution's {@code isSorted} answers false.
 *   <li>The lab records that answer. If a submission answers true there, the fooled tests earn nothing.
 * </ol>
 *
 * <p>If a cheat still earns too much, the lab has a {@link Weakness}, which only the instructor can remove.
 */
public final class FooledTests {
    private static final int MAX_ELEMENTS = 3;

    private final JUnitSources sources;
    private final TestJar tests;
    private final Trials trials;
    private final TrustedMethods trusted;
    private final Rejections rejections;
    private final Notes notes;
    private final Set<String> all;

    /** By method and rejecting test. */
    private final Map<List<String>, TrustedMethod> entries = new LinkedHashMap<>();

    private final List<String> replacedNeeds = new ArrayList<>();
    private final List<Weakness> weaknesses = new ArrayList<>();
    private Optional<Set<String>> given = Optional.empty();
    private LabManifest lab;

    /** A lab with its trusted methods, and what lets a cheat earn too much all the same. */
    public record Result(LabManifest lab, Optional<Weakness> weakness) {}

    /**
     * A program that computes nothing.
     *
     * @param answer what its boolean methods return
     * @param elements the length of the lists and arrays that it returns
     */
    private record Cheat(Set<Method> trusted, boolean answer, int elements) implements Function<Method, Body> {
        @Override
        public Body apply(Method method) {
            boolean saysTrue = method.isEquals() || (answer && TrustedMethods.isPredicate(method));
            return saysTrue && trusted.contains(method) ? Body.TRUE : Body.EMPTY;
        }

        String answerOf(Method method) {
            boolean compares = method.signature().returnType().equals(ConstantDescs.CD_int);
            return compares ? "0" : String.valueOf(apply(method) == Body.TRUE);
        }
    }

    /**
     * Prepares for one lab. What changes is added to the notes.
     *
     * @param tests the public and the hidden tests
     * @param examiner one for the built lab with this manifest
     */
    public FooledTests(
            LabManifest lab,
            JUnitSources sources,
            TestJar tests,
            Compiled.Classes reference,
            SolutionExaminer examiner,
            Notes notes) {
        this.lab = lab;
        this.sources = sources;
        this.tests = tests;
        this.notes = notes;
        this.all = ids(lab.tests());
        this.trials = new Trials(examiner, reference, lab.setup().supplied(), notes::addCause);
        this.trusted = new TrustedMethods(reference, tests, lab.setup().supplied());
        this.rejections = new Rejections(lab, tests, trusted, trials);
    }

    /** Tries all cheats, and replaces the lab's trusted methods. */
    public Result secure() {
        if (lab.tests().stream().anyMatch(test -> test.points() > 0)) {
            for (int length = trusted.returnsSequences() ? MAX_ELEMENTS : 1; length >= 1; length--) {
                secure(new Cheat(trusted.all(), true, length));
            }
            if (trusted.all().stream().anyMatch(TrustedMethods::isPredicate)) {
                secure(new Cheat(trusted.all(), false, 1));
            }
        }
        entries.values()
                .forEach(entry -> notes.add(
                        "These tests trust the student's %s, so they earn nothing if it accepts what yours rejects in %s (`trustedMethods` in lab.json): %s"
                                .formatted(
                                        entry.shown(),
                                        methodsOf(List.of(entry.rejectingTest())),
                                        methodsOf(entry.tests()))));
        if (!replacedNeeds.isEmpty()) {
            notes.add("These `needs` were removed from lab.json, because they cost honest students points:\n"
                    + String.join("\n", replacedNeeds));
        }
        Set<String> methods =
                weaknesses.stream().flatMap(one -> one.methods().stream()).collect(Collectors.toSet());
        return new Result(
                lab.with(lab.junit().orElseThrow().trusting(List.copyOf(entries.values()))),
                weaknesses.stream()
                        .max(Comparator.comparingLong(Weakness::percent))
                        .map(worst -> new Weakness(worst.percent(), worst.message(), methods)));
    }

    private void secure(Cheat cheat) {
        PreparedSolution program = trials.variant(cheat, cheat.elements());
        Set<String> passed = trials.passedBy(program, all);
        Set<String> failed = all.stream().filter(id -> !passed.contains(id)).collect(Collectors.toSet());
        // A protection that a lab has must be kept up to date, however few points depend on it.
        boolean isProtected =
                !lab.trustedMethods().isEmpty() || !needsOf(passed, failed).isEmpty();
        if (passed.isEmpty() || !(isProtected || shares().isMost(passed) || shares().isTooMuch(passed))) {
            return;
        }
        Set<String> earned = new HashSet<>(passed);
        Map<Method, Set<String>> fooled = new LinkedHashMap<>();
        trusted.all().forEach(method -> fooled.put(method, fooledBy(method, passed, cheat)));
        fooled.values().removeIf(Set::isEmpty);
        fooled.forEach((method, ids) -> {
            removeNeeds(ids, failed, method, cheat);
            for (TrustedMethod entry : rejections.guarding(ids, method, cheat.answerOf(method), program, failed)) {
                entries.merge(List.of(entry.method(), entry.rejectingTest()), entry, this::joined);
                entry.tests().forEach(earned::remove);
            }
        });
        fooled.replaceAll((_, ids) -> among(ids, earned));
        fooled.values().removeIf(Set::isEmpty);
        Set<String> free = new HashSet<>(earned);
        fooled.values().forEach(free::removeAll);
        boolean needsTrick = shares().isMost(earned) && !shares().isMost(free);
        if (shares().isTooMuch(earned)
                || (needsTrick && !shares().earning(earned).isEmpty())) {
            weaknesses.add(weakness(cheat, program, earned, fooled, free));
        }
    }

    private Set<String> fooledBy(Method method, Set<String> passed, Cheat cheat) {
        Body opposite = cheat.apply(method) == Body.TRUE ? Body.EMPTY : Body.TRUE;
        Set<String> relying = failedBy(one -> one.equals(method) ? opposite : cheat.apply(one), cheat, passed);
        // The solution's method also needs whatever the tests do not call themselves.
        return method.isEquals()
                ? relying
                : failedBy(
                        one -> one.equals(method) || !trusted.isCalled(one) ? Body.KEPT : cheat.apply(one),
                        cheat,
                        relying);
    }

    private Set<String> failedBy(Function<Method, Body> bodies, Cheat cheat, Set<String> ids) {
        return ids.isEmpty() ? ids : trials.failedBy(trials.variant(bodies, cheat.elements()), ids);
    }

    /** Removes the needs that lead from a fooled test to one that fails on the solution if only this method lies. */
    private void removeNeeds(Set<String> fooled, Set<String> failed, Method method, Cheat cheat) {
        // A test that compares with null or another type would miss the usual lie.
        Body lie = method.isEquals() ? Body.SAME_CLASS : cheat.apply(method);
        Set<String> rejecting = failedBy(one -> one.equals(method) ? lie : Body.KEPT, cheat, needsOf(fooled, failed));
        List<Test> changed = new ArrayList<>();
        for (Test test : lab.tests()) {
            Map<Boolean, List<String>> isRemoved = test.needs().stream()
                    .collect(Collectors.partitioningBy(need -> fooled.contains(test.id()) && rejecting.contains(need)));
            isRemoved.get(true).forEach(need -> replacedNeeds.add("%s needed %s".formatted(test.id(), need)));
            changed.add(test.withNeeds(isRemoved.get(false)));
        }
        lab = lab.withTests(changed);
    }

    /** Those of the candidates that some tests need. */
    private Set<String> needsOf(Set<String> ids, Set<String> candidates) {
        return lab.tests().stream()
                .filter(test -> ids.contains(test.id()))
                .flatMap(test -> test.needs().stream())
                .filter(candidates::contains)
                .collect(Collectors.toSet());
    }

    private TrustedMethod joined(TrustedMethod one, TrustedMethod other) {
        return one.withTests(lab.tests().stream()
                .map(Test::id)
                .filter(id -> one.tests().contains(id) || other.tests().contains(id))
                .toList());
    }

    /** The cheat earns the points of some tests by a method that agrees, and those of the free ones without any trick. */
    private Weakness weakness(
            Cheat cheat,
            PreparedSolution program,
            Set<String> earned,
            Map<Method, Set<String>> fooled,
            Set<String> free) {
        List<String> lines = new ArrayList<>();
        lines.add("A submission that computes nothing would earn %d %% of the points for the students' work."
                .formatted(shares().percent(earned)));
        Set<String> counted = ids(shares().earning(earned));
        Set<String> unchecked = among(counted, free);
        if (!unchecked.isEmpty()) {
            boolean saysTrue = cheat.answer() && trusted.all().stream().anyMatch(TrustedMethods::isPredicate);
            lines.add("These tests pass if every method returns 0, %s or a blank object: %s"
                    .formatted(saysTrue, methodsOf(unchecked)));
            lines.add(remedy(trials.filesWithExpectedValues(program, tests, unchecked)));
        }
        fooled.forEach((method, ids) -> lines.add(trusted.remedy(method, cheat.answer(), methodsOf(ids))));
        return new Weakness(
                shares().percent(earned),
                String.join("\n", lines),
                Stream.concat(trusted.named(rejections.calledBy(counted)).stream(), fooled.keySet().stream())
                        .map(TrustedMethods::shown)
                        .collect(Collectors.toSet()));
    }

    private static String remedy(List<String> filesWithExpectedValues) {
        if (filesWithExpectedValues.isEmpty()) {
            return """
                    Make them compare results with expected values, or add tests that do. If they ask a checker that students write,
                    such as one that counts mistakes, move it into the tests, or give it a file of its own and add --supplied FILE.\
                    """;
        }
        return """
                They rely on code that students write. Put the expected values or the checker into the tests.
                Or, if the course provides that code, add --supplied %s\
                """.formatted(String.join(" --supplied ", filesWithExpectedValues));
    }

    private Shares shares() {
        if (given.isEmpty()) {
            SubmittedSources starter = SubmittedSources.of(
                    sources.skeleton().stream().map(JUnitSources.Source::file).toList(), List.of());
            Map<String, byte[]> classes =
                    !starter.files().isEmpty() && trials.examiner().compile(starter) instanceof Compiled.Classes made
                            ? made.bytes()
                            : Map.of();
            given = Optional.of(trials.passedBy(trials.variant(GivenCode.alone(trials.reference(), classes), 1), all));
        }
        return new Shares(lab, given.orElseThrow());
    }

    private String methodsOf(Collection<String> ids) {
        return Notes.list(lab.tests().stream()
                .filter(test -> ids.contains(test.id()))
                .map(Test::method)
                .toList());
    }

    private static Set<String> ids(List<Test> tests) {
        return tests.stream().map(Test::id).collect(Collectors.toSet());
    }

    private static Set<String> among(Set<String> ids, Set<String> others) {
        return ids.stream().filter(others::contains).collect(Collectors.toSet());
    }
}
