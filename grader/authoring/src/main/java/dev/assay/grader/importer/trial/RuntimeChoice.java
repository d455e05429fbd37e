package dev.assay.grader.importer.trial;

import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.exam.protocol.Measurement;
import dev.assay.grader.admit.AdmissionCheck;
import dev.assay.grader.compile.Compiler;
import dev.assay.grader.examine.ExaminationProgress;
import dev.assay.grader.examine.Examiner;
import dev.assay.grader.examine.Outcome;
import dev.assay.grader.importer.assemble.LibraryAccess;
import dev.assay.grader.importer.description.Field;
import dev.assay.grader.importer.description.ProjectDescription;
import dev.assay.grader.importer.files.JavaFile;
import dev.assay.grader.importer.files.Notes;
import dev.assay.grader.junit.TestLibraries;
import dev.assay.grader.lab.Capability;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.InvalidLab;
import dev.assay.grader.lab.JUnitRuntime;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.pack.JUnitBuild;
import dev.assay.grader.pack.JUnitSources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tries a project in the runtimes, and takes the first in which it behaves as in plain JUnit, or else the closest. */
public final class RuntimeChoice {
    private static final String TOO_MANY_INSTRUCTIONS =
            "The solution needs more than %d billion instructions for it, which is too slow to grade."
                    .formatted(ReferenceRun.MAX_FUEL / 1_000_000_000);

    private static final String NOT_MEASURED =
            "The tests assert efficiency, but the standard runtime counts no instructions.\n"
                    + "Use --runtime deterministic, and leave out or change the tests that need files or Mockito. Or move the"
                    + " efficiency assertions to classes of their own, and import those as another lab with --tests.";

    private final Installation program;
    private final Compiler compiler;
    private final Examiner examiner;
    private final ProjectDescription description;
    private final Consumer<String> progress;
    private final Notes notes;

    /** Ends the trial of a runtime that is too slow, where another one remains. */
    private static final class TooSlow extends RuntimeException {
        private static final long serialVersionUID = 1;

        TooSlow(String reason) {
            super(reason);
        }
    }

    /**
     * A project in one runtime.
     *
     * @param run empty if the solution cannot run in it at all
     * @param plain empty if the unchanged project was not run
     */
    public record Tried(Candidate candidate, Optional<ReferenceRun> run, Optional<PlainResults> plain) {
        /** How many tests another runtime might do better on. */
        long mismatches() {
            return run.map(done -> done.failures().entrySet().stream()
                                    .filter(this::isMismatch)
                                    .count()
                            + plain.map(results -> results.otherCases(done).size())
                                    .orElse(0))
                    .orElse(Long.MAX_VALUE);
        }

        /** No runtime can do better on a test that JUnit itself fails or skips, or on an efficiency assertion. */
        private boolean isMismatch(Map.Entry<LabManifest.Test, Outcome> failure) {
            return !failure.getValue().rule().equals(Measurement.RULE)
                    && plain.filter(results -> results.fails(failure.getKey()) || results.skips(failure.getKey()))
                            .isEmpty();
        }

        public boolean failsPlainly(LabManifest.Test test) {
            return plain.filter(results -> results.fails(test)).isPresent();
        }

        boolean isStoppedByAllowList() {
            return candidate.sources.setup().has(Capability.UNMODIFIED_LIBRARIES)
                    && run.stream()
                            .flatMap(done -> done.failures().values().stream())
                            .anyMatch(failure -> failure.rule().equals("FORBIDDEN"));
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

        public String explanation(Outcome failure) {
            if (failure.rule().equals("FUEL")) {
                return TOO_MANY_INSTRUCTIONS;
            }
            return candidate.obstacles.stream()
                    .filter(place -> failure.rule().equals("FORBIDDEN")
                            && place.contains(failure.file() + ":" + failure.line() + ":"))
                    .findFirst()
                    .or(() -> Optional.ofNullable(candidate.unsupported.get(failure.statement())))
                    .orElse(Notes.lines(failure.message().lines().toList())
                            .replace("Your code", "The solution")
                            .replace("\n", "\n    "));
        }
    }

    public RuntimeChoice(
            Installation program,
            Compiler compiler,
            Examiner examiner,
            ProjectDescription description,
            Consumer<String> progress,
            Notes notes) {
        this.progress = progress;
        this.program = program;
        this.compiler = compiler;
        this.examiner = examiner;
        this.description = description;
        this.notes = notes;
    }

    /** The runtimes for a new lab, in the order of preference. */
    public List<JUnitRuntime> worthTrying(JUnitSources sources, JUnitBuild build, Optional<PlainResults> plain) {
        if (!description.all(Field.ALLOW).isEmpty()) {
            return List.of(JUnitRuntime.STANDARD);
        }
        Predicate<String> isNeeded = needed(plain);
        Optional<String> need = Stream.concat(
                        Stream.of("its tests use Mockito")
                                .filter(_ ->
                                        LibraryAccess.testsUseMockito(build) && isNeeded.test("org.mockito.Mockito")),
                        Stream.of(sources.publicTests(), sources.hiddenTests())
                                .flatMap(tests -> tests.resources().keySet().stream())
                                .filter(path -> plain.isPresent() && path.startsWith(ExaminationOrder.WORKING_FILE))
                                .map(_ -> "its tests use files"))
                .findFirst();
        if (need.isPresent()) {
            notes.addCause("The project needs the standard runtime, because %s.".formatted(need.get()));
            return List.of(JUnitRuntime.STANDARD);
        }
        String code = Stream.of(
                        JavaFile.of(sources.reference()).stream()
                                .filter(file -> file.types().stream().anyMatch(isNeeded))
                                .map(JavaFile::source)
                                .toList(),
                        sources.publicTests().sources(),
                        sources.hiddenTests().sources())
                .flatMap(List::stream)
                .map(JUnitSources.Source::text)
                .collect(Collectors.joining("\n"));
        // Parallel streams would pass on a single thread, but their mistakes would not show, and students could not use
        // threads.
        if (code.contains(".parallelStream()") || code.contains(".parallel()")) {
            return possible(List.of(JUnitRuntime.THREADS, JUnitRuntime.DETERMINISTIC, JUnitRuntime.STANDARD), build);
        }
        return possible(
                Stream.of("Thread", "Timer", "java.util.concurrent").anyMatch(code::contains)
                        ? List.of(JUnitRuntime.values())
                        : List.of(JUnitRuntime.DETERMINISTIC, JUnitRuntime.STANDARD),
                build);
    }

    /** Tells which classes the tests may need. Cases are not part of the plain run. */
    private Predicate<String> needed(Optional<PlainResults> plain) {
        return plain.filter(_ -> description.one(Field.CASES).isEmpty()).orElseGet(PlainResults::new)::mayNeed;
    }

    private static List<JUnitRuntime> possible(List<JUnitRuntime> runtimes, JUnitBuild build) {
        return runtimes.stream().filter(runtime -> canMeasure(runtime, build)).toList();
    }

    private static boolean canMeasure(JUnitRuntime runtime, JUnitBuild build) {
        return Capability.METERING.isOf(Optional.of(runtime)) || !TestLibraries.assertsEfficiency(build.contract());
    }

    /** Chooses among at least one runtime, in the order of preference. */
    public Tried choose(
            List<JUnitRuntime> runtimes,
            JUnitSources sources,
            Optional<PlainResults> plain,
            LabManifest start,
            Path scratch)
            throws IOException {
        List<Tried> tried = new ArrayList<>();
        for (JUnitRuntime runtime : runtimes) {
            if (tried.isEmpty() || tried.getLast().mismatches() > 0) {
                progress.accept("building the lab for the %s runtime".formatted(runtime.word()));
                Candidate candidate = new Candidate(
                        sources,
                        new LibraryAccess.Demand(runtime, description.all(Field.ALLOW), needed(plain)),
                        start,
                        scratch,
                        program,
                        compiler);
                if (!canMeasure(runtime, candidate.build)) {
                    throw new InvalidLab(List.of(NOT_MEASURED));
                }
                tried.add(new Tried(candidate, run(candidate, plain, runtimes.getLast() != runtime), plain));
            }
        }
        Tried best = Collections.min(tried, Comparator.comparingLong(Tried::mismatches));
        // A test that fails in the most permissive runtime too shows its true cause only there.
        Tried last = tried.getLast();
        last.run()
                .ifPresent(run -> run.failures()
                        .forEach((test, outcome) ->
                                best.candidate().explanations.put(test.method(), last.explanation(outcome))));
        if (best.run().filter(run -> run.failures().isEmpty()).isEmpty() && last.isStoppedByAllowList()) {
            progress.accept("looking for the JDK classes that the solution needs");
            new JdkAccess(last.candidate(), needed(plain), program, compiler)
                    .advice(last, request -> examiner.examine(request, ExaminationProgress.NONE))
                    .ifPresent(notes::addCause);
        }
        if (best.run().isEmpty()) {
            return tried.getLast();
        }
        if (tried.indexOf(best) > 0) {
            Tried before = tried.get(tried.indexOf(best) - 1);
            notes.addCause("The project needs the %s runtime. In the %s one:\n%s"
                    .formatted(
                            best.candidate().runtime().word(),
                            before.candidate().runtime().word(),
                            before.reason()));
        } else if (best.mismatches() > 0
                && !runtimes.contains(JUnitRuntime.STANDARD)
                && !sources.setup().has(Capability.CONSOLE_PROGRAM)) {
            notes.addCause("More of the tests may work with --runtime standard%s."
                    .formatted(
                            canMeasure(JUnitRuntime.STANDARD, best.candidate().build)
                                    ? ""
                                    : ", but only without the efficiency assertions"));
        }
        return best;
    }

    private Optional<ReferenceRun> run(Candidate candidate, Optional<PlainResults> plain, boolean hasAlternative) {
        ExaminationProgress watcher = new ExaminationProgress() {
            @Override
            public void started(LabManifest.Test test, int index, int count) {
                progress.accept("%s runtime, test %d of %d: %s"
                        .formatted(candidate.runtime().word(), index + 1, count, test.method()));
            }

            @Override
            public void finished(LabManifest.Test test, Outcome outcome) {
                if (hasAlternative && outcome.rule().equals("FUEL")) {
                    throw new TooSlow(test.method() + ": " + TOO_MANY_INSTRUCTIONS);
                }
            }
        };
        try {
            return candidate.run(
                    program,
                    compiler,
                    examiner,
                    plain.orElseGet(PlainResults::new),
                    description.is(Field.SKIP_FAILING),
                    watcher);
        } catch (TooSlow e) {
            candidate.obstacles.addFirst(e.getMessage());
            return Optional.empty();
        } catch (AdmissionCheck.Failure e) {
            if (!hasAlternative) {
                throw e;
            }
            candidate.obstacles.addFirst("The project's classes cannot be metered: " + e.getCause());
            return Optional.empty();
        }
    }
}
