package dev.assay.grader.sandbox.examine;

import dev.assay.exam.protocol.AnswerProbe;
import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.exam.protocol.HiddenParts;
import dev.assay.exam.protocol.Tracing;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.JUnitSettings;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.ThreadOptions;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What is examined: a submission, by which tests, under which chance.
 *
 * @param lab the lab
 * @param tests the tests to run, in this order
 * @param submission the admitted classes by binary name
 * @param reference the reference solution's classes, admitted as a submission would be; empty if no test asks for it
 * @param rootSeed what all randomness is derived from, except that of hidden tests where the lab has a course key
 * @param seedFactor how many times as many schedules are run as the tests state, at least 1
 * @param traces which results come with a trace
 */
public record ExaminationRequest(
        Lab lab,
        List<LabManifest.Test> tests,
        SortedMap<String, byte[]> submission,
        SortedMap<String, byte[]> reference,
        long rootSeed,
        int seedFactor,
        Tracing traces) {

    /** The root seed of every examination for which nobody states another. */
    public static final long STANDARD_ROOT_SEED = ExaminationOrder.STANDARD_ROOT_SEED;

    /** Copies the collections, not the class files. */
    public ExaminationRequest {
        if (seedFactor < 1) {
            throw new IllegalArgumentException("the seed factor is %d; it must be at least 1".formatted(seedFactor));
        }
        tests = List.copyOf(tests);
        submission = Collections.unmodifiableSortedMap(new TreeMap<>(submission));
        reference = Collections.unmodifiableSortedMap(new TreeMap<>(reference));
    }

    /** All tests of a lab, with the standard seed. */
    public static ExaminationRequest of(Lab lab, SortedMap<String, byte[]> submission) {
        return new ExaminationRequest(
                lab, lab.manifest().tests(), submission, new TreeMap<>(), STANDARD_ROOT_SEED, 1, Tracing.NONE);
    }

    /** The same request with only some of its tests. */
    public ExaminationRequest withTests(List<LabManifest.Test> fewer) {
        return new ExaminationRequest(lab, fewer, submission, reference, rootSeed, seedFactor, traces);
    }

    /** The request for a new process that continues after the outcomes of the first tests. */
    ExaminationRequest after(List<Outcome> done) {
        List<String> passed = done.stream().filter(Outcome::hasPassed).map(Outcome::testId).toList();
        return withTests(tests.stream()
                .skip(done.size())
                .map(test -> test.withNeeds(test.needs().stream().filter(need -> !passed.contains(need)).toList()))
                .toList());
    }

    /** The same request for other admitted classes. */
    public ExaminationRequest withSubmission(SortedMap<String, byte[]> classes) {
        return new ExaminationRequest(lab, tests, classes, reference, rootSeed, seedFactor, traces);
    }

    /** The same request with a reference solution for the tests that ask for one. */
    public ExaminationRequest withReference(SortedMap<String, byte[]> classes) {
        if (lab.manifest().has(Capability.LINKED_TESTS)) {
            // Its tests never call the reference solution, which would bring a second copy of all data files.
            return this;
        }
        return new ExaminationRequest(lab, tests, submission, classes, rootSeed, seedFactor, traces);
    }

    /**
     * The same request for a program that does nothing. Tests often loop forever on such a program, so the standard runtime
     * gives it a third of the usual time. That is still more than the reference needs for a test without a budget of its own.
     */
    public ExaminationRequest forEmptyProgram() {
        if (!lab.manifest().has(Capability.PRIVATE_FOLDER)) {
            return this;
        }
        LabManifest brief = lab.manifest().withFuelPerTest(Math.ceilDiv(lab.manifest().fuelPerTest(), 3));
        return new ExaminationRequest(new Lab(brief, lab.folder(), lab.overrides(), lab.courseKey()),
                tests, submission, reference, rootSeed, seedFactor, traces);
    }

    /** A request that runs only the tests of these ids, whatever they need, each under its probe. */
    public ExaminationRequest probing(Map<String, AnswerProbe> probes) {
        SortedMap<String, byte[]> entries = new TreeMap<>(submission);
        probes.forEach((id, probe) -> probe.addTo(entries, id));
        return withSubmission(entries).withTests(tests.stream()
                .filter(test -> probes.containsKey(test.id()))
                .map(LabManifest.Test::withoutNeeds)
                .toList());
    }

    /** The same request with other schedules: another root seed, and so many times as many. */
    public ExaminationRequest withSeed(long otherRootSeed, int otherFactor) {
        return new ExaminationRequest(lab, tests, submission, reference, otherRootSeed, otherFactor, traces);
    }

    /** The same request with traces of these results. */
    public ExaminationRequest tracing(Tracing wanted) {
        return new ExaminationRequest(lab, tests, submission, reference, rootSeed, seedFactor, wanted);
    }

    /** Selects the hidden tests, and those that have been opened but are still among the hidden classes. */
    Predicate<LabManifest.Test> needsHiddenParts() {
        Set<String> hidden = HiddenParts.ENTRIES.in(submission);
        return test -> test.isHidden() || test.isOpen() || Stream.of(test.type().split("/", -1)).anyMatch(type ->
                hidden.contains(ExaminationOrder.TEST_CLASS + type) || hidden.contains(ExaminationOrder.UNUSABLE_CLASS + type));
    }

    ExaminationOrder order() {
        return order(Math.multiplyExact(lab.manifest().fuelPerTest(), (long) seedFactor)); // as many times the work
    }

    ExaminationOrder order(long budgetPerTest) {
        LabManifest manifest = lab.manifest();
        boolean hasHidden = tests.stream().anyMatch(needsHiddenParts());
        SortedMap<String, byte[]> entries = new TreeMap<>(submission);
        if (!hasHidden) {
            HiddenParts.removeFrom(entries);
        }
        if (manifest.junit().filter(JUnitSettings::hasSeedPerTest).isPresent()) {
            entries.put(ExaminationOrder.SEED_PER_TEST, new byte[0]);
        }
        ExaminationOrder order = new ExaminationOrder(
                ExaminationOrder.Mode.EXAMINE,
                manifest.id(),
                manifest.solution(),
                manifest.entry(),
                rootSeed,
                seedFactor,
                budgetPerTest,
                tests.stream().map(this::orderOf).toList(),
                "",
                "",
                entries,
                reference)
                .withHiddenSeed(lab.courseKey().filter(_ -> hasHidden).map(key -> key.rootSeed(manifest.id())).orElse(rootSeed));
        return order.tracing(traces);
    }

    private ExaminationOrder.Test orderOf(LabManifest.Test test) {
        Optional<JUnitSettings> junit = lab.manifest().junit();
        return new ExaminationOrder.Test(
                test.id(),
                test.part(),
                test.title(),
                test.method(),
                test.visibility() == LabManifest.Visibility.HIDDEN,
                test.needs(),
                junit.map(settings -> settings.fuel().get(test.id())).orElse(0L),
                junit.filter(settings -> settings.runWithClass().contains(test.id())).isPresent(),
                junit.map(settings -> settings.timeoutFactors().get(test.id())).orElse(0),
                junit.map(settings -> settings.waitSeconds().get(test.id())).orElse(0),
                junit.map(JUnitSettings::setup).filter(setup -> setup.has(Capability.SIMULATED_THREADS))
                        .map(setup -> threadsOf(test, setup.threads())));
    }

    private static ExaminationOrder.Threads threadsOf(LabManifest.Test test, ThreadOptions options) {
        ExaminationOrder.Races races =
                options.racyTests().contains(test.id()) ? ExaminationOrder.Races.IN_SUBMISSION : ExaminationOrder.Races.ALL;
        return new ExaminationOrder.Threads(
                options.schedules(), options.racesAreAdvice() ? ExaminationOrder.Races.NONE : races, options.faults().of(test.id()));
    }
}
