package dev.assay.grader.authoring.importer.trial;

import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.exam.protocol.Measurement;
import dev.assay.grader.authoring.importer.assemble.LibraryAccess;
import dev.assay.grader.authoring.importer.assemble.ProjectLibraries.MainClassPath;
import dev.assay.grader.authoring.importer.description.Field;
import dev.assay.grader.authoring.importer.description.ProjectDescription;
import dev.assay.grader.authoring.importer.files.JavaFile;
import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.authoring.importer.stack.StackChoice;
import dev.assay.grader.bytecode.admit.AdmissionCheck;
import dev.assay.grader.bytecode.admit.JUnitLinker;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.core.pack.JUnitBuild;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.input.junit.TestLibraries;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.JUnitRuntime;
import dev.assay.grader.input.lab.JUnitSetup;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.NetworkFaults;
import dev.assay.grader.input.lab.ProjectSettings;
import dev.assay.grader.sandbox.examine.ExaminationProgress;
import dev.assay.grader.sandbox.examine.Examiner;
import dev.assay.grader.sandbox.examine.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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

    private static final int MAX_EARLY_FAILURES = 5;

    private final Installation program;
    private final Compiler compiler;
    private final Examiner examiner;
    private final ProjectDescription description;
    private final Consumer<String> progress;
    private final Consumer<String> failures;
    private final Notes notes;

    /** For each runtime that was given up, the test that it failed. */
    private final Map<JUnitRuntime, LabManifest.Test> defeats = new EnumMap<>(JUnitRuntime.class);

    /** Ends the trial of a runtime that cannot win. */
    private static final class GivenUp extends RuntimeException {
        private static final long serialVersionUID = 1;

        GivenUp(String reason) {
            super(reason);
        }
    }

    /** The runtime for the lab, and the most permissive one that was tried. */
    public record Choice(Tried best, Tried last) {}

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

        /** Whether the project's own build would not fail because of this test. */
        public boolean isOptional(LabManifest.Test test) {
            return plain.filter(results -> results.isOptional(test, candidate.tests))
                    .isPresent();
        }

        /** The tests that the solution does not pass, which are all if it cannot run. */
        List<LabManifest.Test> failing() {
            return run.map(done -> List.copyOf(done.failures().keySet()))
                    .orElse(candidate.lab.manifest().tests());
        }

        /** The tests that {@code --allow} might help. */
        public List<LabManifest.Test> stoppedByAllowList() {
            JUnitSetup setup = candidate.sources.setup();
            if (!setup.has(Capability.UNMODIFIED_LIBRARIES) || setup.allowsAll()) {
                return List.of();
            }
            return failing().stream()
                    .filter(test -> plain.stream().noneMatch(results -> results.failsSlowly(test)))
                    .filter(test -> run.map(done ->
                                    ReferenceRun.isForbidden(done.failures().get(test)))
                            .orElse(candidate.isRefused))
                    .toList();
        }

        /** Whether a test needs {@code --allow} or {@code --heap}, which only the standard runtime has. */
        boolean needsOptions() {
            Stream<LabManifest.Test> withoutMemory = run.stream()
                    .flatMap(done -> done.failures().entrySet().stream())
                    .filter(failure ->
                            failure.getValue().rule().equals("MEMORY") && candidate.runtime() == JUnitRuntime.STANDARD)
                    .map(Map.Entry::getKey);
            return Stream.concat(stoppedByAllowList().stream(), withoutMemory).anyMatch(test -> !isOptional(test));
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
            Consumer<String> failures,
            Notes notes) {
        this.failures = failures;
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
        boolean mayBeStandard = canMeasure(JUnitRuntime.STANDARD, build)
                && description.one(Field.CASES).isEmpty();
        Optional<String> need = Stream.concat(
                        Stream.of("its tests use Mockito")
                                .filter(_ ->
                                        LibraryAccess.testsUseMockito(build) && isNeeded.test("org.mockito.Mockito")),
                        Stream.of(sources.publicTests(), sources.hiddenTests())
                                .flatMap(tests -> tests.resources().keySet().stream())
                                .filter(path -> plain.isPresent() && path.startsWith(ExaminationOrder.WORKING_FILE))
                                .map(_ -> "its tests use files"))
                .findFirst()
                .or(() -> plain.filter(_ -> mayBeStandard).flatMap(PlainResults::needForStandardRuntime));
        if (need.isPresent()) {
            notes.addCause("The project needs the standard runtime, because %s.".formatted(need.get()));
            return List.of(JUnitRuntime.STANDARD);
        }
        if (sockets(build, plain).isInTests()) {
            return possible(List.of(JUnitRuntime.DETERMINISTIC, JUnitRuntime.STANDARD), build);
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

    /** The runtimes that remain with this heap. Only the standard runtime can have another than the default. */
    public List<JUnitRuntime> withHeap(List<JUnitRuntime> runtimes, int megabytes, LabManifest start) {
        if (megabytes == ProjectSettings.DEFAULT_HEAP_MEGABYTES) {
            return runtimes;
        }
        if (isDecided(start) && !runtimes.contains(JUnitRuntime.STANDARD)) {
            throw new InvalidLab(List.of("--heap needs the standard runtime; add --runtime standard"));
        }
        return List.of(JUnitRuntime.STANDARD);
    }

    /** Tells which classes the tests may need. Cases are not part of the plain run. */
    private Predicate<String> needed(Optional<PlainResults> plain) {
        return plain.filter(_ -> description.one(Field.CASES).isEmpty()).orElseGet(PlainResults::new)::mayNeed;
    }

    private static Predicate<String> loaded(Optional<PlainResults> plain) {
        return plain.orElseGet(PlainResults::new)::hasLoaded;
    }

    private SocketUse sockets(JUnitBuild build, Optional<PlainResults> plain) {
        return new SocketUse(
                build, plain.filter(_ -> description.one(Field.CASES).isEmpty()));
    }

    /** Whether Assay has chosen the runtime for tests with sockets, and no option or library rules out the threads runtime. */
    private boolean mayOfferThreads(Tried last, LabManifest start) {
        SocketUse sockets = sockets(last.candidate().build, last.plain());
        boolean hasStandardOptions = !description.all(Field.ALLOW).isEmpty()
                || description.one(Field.HEAP).isPresent();
        return !isDecided(start) && !hasStandardOptions && sockets.isInTests() && !sockets.needsStandardRuntime();
    }

    /** Whether the threads runtime supports every line of the project that the standard one does. Nothing is run. */
    private boolean fitsThreads(Candidate threads, Candidate last) {
        List<String> unsupportedAnyway = last.runtime() == JUnitRuntime.STANDARD ? last.unsupportedPlaces() : List.of();
        return threads.admit(threads.compile(program, compiler), JUnitLinker.of(threads.lab, program, compiler))
                        .isPresent()
                && unsupportedAnyway.containsAll(threads.unsupportedPlaces());
    }

    /** Whether neither an option nor an earlier import rules out the standard runtime. */
    public static boolean mayBeStandard(ProjectDescription description, LabManifest start) {
        boolean keepsRuntime = !start.tests().isEmpty()
                || (description.is(Field.SKIP_FAILING)
                        && description.all(Field.ALLOW).isEmpty());
        JUnitRuntime otherwise = keepsRuntime ? start.setup().runtime() : JUnitRuntime.STANDARD;
        return description.one(Field.RUNTIME).orElse(otherwise) == JUnitRuntime.STANDARD;
    }

    private boolean isDecided(LabManifest start) {
        return description.one(Field.RUNTIME).isPresent() || !start.tests().isEmpty();
    }

    private static List<JUnitRuntime> possible(List<JUnitRuntime> runtimes, JUnitBuild build) {
        return runtimes.stream().filter(runtime -> canMeasure(runtime, build)).toList();
    }

    private static boolean canMeasure(JUnitRuntime runtime, JUnitBuild build) {
        return Capability.METERING.isOf(Optional.of(runtime)) || !TestLibraries.assertsEfficiency(build.contract());
    }

    /** Chooses among at least one runtime, in the order of preference. */
    public Choice choose(
            List<JUnitRuntime> runtimes,
            JUnitSources sources,
            MainClassPath main,
            Optional<PlainResults> plain,
            LabManifest start,
            Path scratch)
            throws IOException {
        if (!start.setup().threads().faults().equals(NetworkFaults.NONE) && !runtimes.contains(JUnitRuntime.THREADS)) {
            throw new InvalidLab(List.of(
                    "labs/%s/lab.json has networkFaults, which need the threads runtime. Remove them first, or leave out --runtime."
                            .formatted(start.id())));
        }
        List<Tried> tried = new ArrayList<>();
        for (JUnitRuntime runtime : runtimes) {
            if (tried.isEmpty() || tried.getLast().mismatches() > 0) {
                progress.accept("building the lab for the %s runtime".formatted(runtime.word()));
                Candidate candidate = new Candidate(
                        sources,
                        new LibraryAccess.Demand(
                                runtime, description.all(Field.ALLOW), needed(plain), loaded(plain), main),
                        start,
                        scratch,
                        program,
                        compiler);
                if (!canMeasure(runtime, candidate.build)) {
                    throw new InvalidLab(List.of(NOT_MEASURED));
                }
                tried.add(run(candidate, plain, runtimes.getLast() != runtime, List.of()));
            }
        }
        Tried last = tried.getLast();
        if (mayOfferThreads(last, start)) {
            progress.accept("checking whether the sockets also fit the threads runtime");
            var demand = new LibraryAccess.Demand(JUnitRuntime.THREADS, List.of(), needed(plain), loaded(plain), main);
            try {
                if (fitsThreads(new Candidate(sources, demand, start, scratch, program, compiler), last.candidate())) {
                    notes.addCause(SocketUse.ALTERNATIVE);
                }
            } catch (InvalidLab | AdmissionCheck.Failure unfit) {
                // Nobody has asked for that runtime, so this must not end the import.
                progress.accept("the project cannot be built for the threads runtime");
            }
        }
        // A runtime can still win if the last one fails the same test, unless the next try needs the last one anyway.
        tried.replaceAll(one -> !last.needsOptions()
                        && last.failing().stream()
                                .anyMatch(test ->
                                        test.equals(defeats.get(one.candidate().runtime())))
                ? run(one.candidate(), plain, true, last.failing())
                : one);
        Tried best = Collections.min(tried, Comparator.comparingLong(Tried::mismatches));
        // A test that fails in the most permissive runtime too shows its true cause only there.
        last.run()
                .ifPresent(run -> run.failures()
                        .forEach((test, outcome) ->
                                best.candidate().explanations.put(test.method(), last.explanation(outcome))));
        if (best.run().isEmpty()) {
            return new Choice(last, last);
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
        return new Choice(best, last);
    }

    /** If there is an alternative, the trial ends at the first conclusive mismatch that is not tolerated. */
    private Tried run(
            Candidate candidate,
            Optional<PlainResults> plain,
            boolean hasAlternative,
            List<LabManifest.Test> tolerated) {
        Tried without = new Tried(candidate, Optional.empty(), plain);
        ExaminationProgress watcher = new TestProgress(candidate.runtime().word() + " runtime", progress) {
            private final Set<LabManifest.Test> failed = new HashSet<>();

            @Override
            public void needsNewProcess(LabManifest.Test test, String reason) {
                candidate.restarts.computeIfAbsent(reason, _ -> new TreeSet<>()).add(test.method());
            }

            @Override
            public void finished(LabManifest.Test test, Outcome outcome) {
                if (hasAlternative && outcome.rule().equals("FUEL")) {
                    throw new GivenUp(test.method() + ": " + TOO_MANY_INSTRUCTIONS);
                }
                boolean isDefeat = ReferenceRun.isConclusive(outcome) && without.isMismatch(Map.entry(test, outcome));
                if (hasAlternative && isDefeat && !tolerated.contains(test)) {
                    defeats.put(candidate.runtime(), test);
                    throw new GivenUp(test.method() + ": " + without.explanation(outcome));
                }
                // The standard runtime repeats the tests, so its full report can be minutes away.
                boolean isNews = !candidate.sources.setup().has(Capability.METERING)
                        && !outcome.hasPassed()
                        && !StackChoice.isOverflow(outcome)
                        && !without.isOptional(test);
                if (isNews && failed.add(test) && failed.size() <= MAX_EARLY_FAILURES) {
                    failures.accept("%s failed in a trial run: %s%s"
                            .formatted(
                                    test.method(),
                                    without.explanation(outcome)
                                            .lines()
                                            .findFirst()
                                            .orElse(outcome.rule()),
                                    failed.size() == MAX_EARLY_FAILURES
                                            ? "\nAny further failures are listed after the last run."
                                            : ""));
                }
            }
        };
        try {
            Optional<ReferenceRun> run = candidate.run(
                    program,
                    compiler,
                    examiner,
                    plain.orElseGet(PlainResults::new),
                    description.is(Field.SKIP_FAILING),
                    List.copyOf(defeats.values()),
                    watcher);
            return new Tried(candidate, run, plain);
        } catch (GivenUp e) {
            candidate.obstacles.addFirst(e.getMessage());
        } catch (AdmissionCheck.Failure e) {
            if (!hasAlternative) {
                throw e;
            }
            candidate.obstacles.addFirst("The project's classes cannot be metered: " + e.getCause());
        }
        return without;
    }
}
