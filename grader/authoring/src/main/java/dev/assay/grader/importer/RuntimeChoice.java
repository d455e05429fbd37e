package dev.assay.grader.importer;

import dev.assay.grader.admit.AdmissionCheck;
import dev.assay.grader.compile.Compiler;
import dev.assay.grader.examine.DiscoveryFailed;
import dev.assay.grader.examine.Examiner;
import dev.assay.grader.examine.Outcome;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.JUnitRuntime;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.pack.JUnitSources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tries a project in the runtimes, and takes the first in which it behaves as in plain JUnit, or else the closest. */
final class RuntimeChoice {
    private final Installation program;
    private final Compiler compiler;
    private final Examiner examiner;
    private final List<String> notes;

    /**
     * A project in one runtime.
     *
     * @param run empty if the solution cannot run in it at all
     * @param plain empty if there was no unrewritten run
     */
    record Tried(Candidate candidate, Optional<ReferenceRun> run, Optional<PlainResults> plain) {
        /** How many tests another runtime might do better on. */
        long mismatches() {
            return run.map(done -> done.failures().entrySet().stream()
                                    .filter(this::isMismatch)
                                    .count()
                            + plain.map(results -> results.otherCases(done).size())
                                    .orElse(0))
                    .orElse(Long.MAX_VALUE);
        }

        /** A test that reaches a trap has not shown why it fails in plain JUnit. */
        private boolean isMismatch(Map.Entry<LabManifest.Test, Outcome> failure) {
            return !failsPlainly(failure.getKey())
                    || failure.getValue().rule().equals("FORBIDDEN")
                    || failure.getValue().message().startsWith("The test uses ");
        }

        boolean failsPlainly(LabManifest.Test test) {
            return plain.filter(results -> results.fails(test)).isPresent();
        }

        /** The first of the mismatches. */
        String reason() {
            return run.flatMap(done -> done.failures().entrySet().stream()
                            .filter(this::isMismatch)
                            .map(failure -> failure.getKey().method() + ": " + explanation(failure.getValue()))
                            .findFirst()
                            .or(() -> plain.map(
                                    results -> results.otherCases(done).getFirst())))
                    .orElseGet(candidate.obstacles::getFirst);
        }

        String explanation(Outcome failure) {
            if (failure.message().matches("(?s).*(HeadlessException|Fontconfig|sun\\.(awt|font)\\.).*")) {
                return "The test opens a window or draws text, which no runtime supports.";
            }
            if (failure.rule().equals("FUEL")) {
                return "The solution needs more than %d billion instructions for it, which is too slow to grade."
                        .formatted(ReferenceRun.MAX_FUEL / 1_000_000_000);
            }
            return candidate.obstacles.stream()
                    .filter(place -> failure.rule().equals("FORBIDDEN")
                            && place.contains(failure.file() + ":" + failure.line() + ":"))
                    .findFirst()
                    .orElse(failure.message()
                            .replace("Your code", "The solution")
                            .replace("\n", "\n    "));
        }
    }

    RuntimeChoice(Installation program, Compiler compiler, Examiner examiner, List<String> notes) {
        this.program = program;
        this.compiler = compiler;
        this.examiner = examiner;
        this.notes = notes;
    }

    /** The runtimes for a new lab, in the order of preference. */
    static List<JUnitRuntime> worthTrying(JUnitSources sources) {
        String code = Stream.of(
                        sources.reference(),
                        sources.publicTests().sources(),
                        sources.hiddenTests().sources())
                .flatMap(List::stream)
                .map(JUnitSources.Source::text)
                .collect(Collectors.joining("\n"));
        // Parallel streams would pass on a single thread, but their mistakes would not show, and students could not use
        // threads.
        if (code.contains(".parallelStream()") || code.contains(".parallel()")) {
            return List.of(JUnitRuntime.THREADS, JUnitRuntime.DETERMINISTIC, JUnitRuntime.STANDARD);
        }
        return Stream.of("Thread", "Timer", "java.util.concurrent").anyMatch(code::contains)
                ? List.of(JUnitRuntime.values())
                : List.of(JUnitRuntime.DETERMINISTIC, JUnitRuntime.STANDARD);
    }

    /** Chooses among at least one runtime, in the order of preference. */
    Tried choose(List<JUnitRuntime> runtimes, JUnitSources sources, LabManifest start, Path scratch)
            throws IOException {
        Candidate standard = new Candidate(sources, JUnitRuntime.STANDARD, start, scratch, program, compiler);
        Optional<PlainResults> plain = runPlainly(standard);
        List<Tried> tried = new ArrayList<>();
        for (JUnitRuntime runtime : runtimes) {
            if (tried.isEmpty() || tried.getLast().mismatches() > 0) {
                Candidate candidate = runtime == JUnitRuntime.STANDARD
                        ? standard
                        : new Candidate(sources, runtime, start, scratch, program, compiler);
                tried.add(new Tried(candidate, run(candidate, runtimes.getLast() != runtime), plain));
            }
        }
        Tried best = Collections.min(tried, Comparator.comparingLong(Tried::mismatches));
        if (best.run().isEmpty()) {
            return tried.getLast();
        }
        if (tried.indexOf(best) > 0) {
            Tried before = tried.get(tried.indexOf(best) - 1);
            notes.add("The project needs the %s runtime. In the %s one:\n%s"
                    .formatted(
                            best.candidate().runtime().word(),
                            before.candidate().runtime().word(),
                            before.reason()));
        } else if (best.mismatches() > 0 && !runtimes.contains(JUnitRuntime.STANDARD)) {
            notes.add("More of the tests may work with --runtime standard.");
        }
        return best;
    }

    private Optional<ReferenceRun> run(Candidate candidate, boolean hasAlternative) {
        try {
            return candidate.run(program, compiler, examiner);
        } catch (AdmissionCheck.Failure e) {
            if (!hasAlternative) {
                throw e;
            }
            candidate.obstacles.addFirst("The project's classes cannot be metered: " + e.getCause());
            return Optional.empty();
        }
    }

    private Optional<PlainResults> runPlainly(Candidate standard) {
        String onlyDeclared = " Only the declared tests were checked, and not their cases.";
        if (!examiner.confinesStandardRuntime()) {
            notes.add("This machine has no sandbox, so the tests were not compared with an unrewritten run."
                    + onlyDeclared);
            return Optional.empty();
        }
        try {
            return Optional.of(PlainResults.of(standard.lab, standard.build, examiner));
        } catch (DiscoveryFailed e) {
            notes.add("The unrewritten run of the tests did not finish.%s\n%s"
                    .formatted(onlyDeclared, e.getMessage().strip()));
            return Optional.empty();
        }
    }
}
