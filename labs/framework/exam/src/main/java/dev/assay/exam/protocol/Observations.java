package dev.assay.exam.protocol;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * What was noticed while a test ran, apart from its verdict.
 *
 * @param elapsedNanos how long the test took on this machine; 0 where instructions are counted instead
 * @param waitedNanos for how much of that time none of its threads could run
 * @param origin where a failure belongs
 * @param toleratedRace the description of a data race that does not fail the test
 * @param stubs the {@linkplain Finished#stubId stubs} that a failed test has reached, in that order; never to be shown
 * @param passedCases how many cases of a JUnit test have passed; 0 for a failed test, unless coverage is measured
 * @param timeoutPercent the largest part of a declared timeout that the test has used; it may exceed 100
 * @param measurement the counts with which an efficiency assertion has failed
 * @param output what the reported run has printed; for a test that has passed, only on request
 * @param probes the coverage probes that those cases have reached, if the program has probes
 * @param reach how much a test of a lab with a contract has explored
 * @param series what a public test has measured for its plots, if the order asks for them
 * @param unsupportedCalls the calls that the test has made although the loopback network cannot imitate them
 * @param borrowed the student's code that ran in place of the reference solution
 * @param probed what the test's {@link AnswerProbe} has recorded
 */
public record Observations(
        long elapsedNanos,
        long waitedNanos,
        Origin origin,
        Optional<String> toleratedRace,
        List<String> stubs,
        int passedCases,
        OptionalInt timeoutPercent,
        Optional<Measurement> measurement,
        TestOutput output,
        BitSet probes,
        Reach reach,
        List<Series> series,
        List<String> unsupportedCalls,
        Borrowed borrowed,
        List<String> probed) {
    /** Nothing was noticed. */
    public static final Observations NONE = new Observations(
            0,
            0,
            new Origin("", ""),
            Optional.empty(),
            List.of(),
            0,
            OptionalInt.empty(),
            Optional.empty(),
            TestOutput.NONE,
            new BitSet(),
            Reach.NONE,
            List.of(),
            List.of(),
            new Borrowed(List.of(), List.of()),
            List.of());

    /**
     * What an open test ran of the copy of a submission that replaces the reference solution.
     *
     * @param methods the steps' methods, as {@code Class.method}, except for stubs that throw
     * @param stubs those of {@link Observations#stubs} that only the copy has reached
     */
    public record Borrowed(List<String> methods, List<String> stubs) {}

    /**
     * Where a failure belongs.
     *
     * @param workload the id of the stress test whose workload a graded test was running; empty if there is none
     * @param part the id of the part, step or graded test to which a stress test assigns the failure; empty if there is none
     * @param writers the student's methods that were running when the wrong value was written; empty if not known
     */
    public record Origin(String workload, String part, List<String> writers) {
        /** The origin of a failure without a known wrong write. */
        public Origin(String workload, String part) {
            this(workload, part, List.of());
        }

        /** The same origin with these writers. */
        public Origin writtenBy(List<String> methods) {
            return new Origin(workload, part, List.copyOf(methods));
        }
    }

    /** Copies the collections. */
    public Observations {
        stubs = List.copyOf(stubs);
        series = List.copyOf(series);
        unsupportedCalls = List.copyOf(unsupportedCalls);
        probed = List.copyOf(probed);
        probes = (BitSet) probes.clone();
    }

    public Observations lasting(long nanos) {
        return with(copy -> copy.elapsedNanos = nanos);
    }

    public Observations waiting(long nanos) {
        return with(copy -> copy.waitedNanos = nanos);
    }

    public Observations from(Origin other) {
        return with(copy -> copy.origin = other);
    }

    public Observations tolerating(Optional<String> race) {
        return with(copy -> copy.toleratedRace = race);
    }

    public Observations reaching(List<String> reached) {
        return with(copy -> copy.stubs = reached);
    }

    public Observations passing(int cases) {
        return with(copy -> copy.passedCases = cases);
    }

    public Observations usingOfTimeout(OptionalInt percent) {
        return with(copy -> copy.timeoutPercent = percent);
    }

    public Observations printing(TestOutput printed) {
        return with(copy -> copy.output = printed);
    }

    public Observations measuring(Optional<Measurement> counts) {
        return with(copy -> copy.measurement = counts);
    }

    public Observations covering(BitSet reached) {
        return with(copy -> copy.probes = reached);
    }

    public Observations exploring(Reach explored) {
        return with(copy -> copy.reach = explored);
    }

    public Observations plotting(List<Series> measured) {
        return with(copy -> copy.series = measured);
    }

    public Observations borrowing(Borrowed code) {
        return with(copy -> copy.borrowed = code);
    }

    public Observations probing(List<String> events) {
        return with(copy -> copy.probed = events);
    }

    public Observations afterUnsupported(List<String> calls) {
        return with(copy -> copy.unsupportedCalls = calls);
    }

    /** Whether the failure happened in the workload of a stress test that this test also runs. */
    public boolean isInWorkload() {
        return !origin.workload().isEmpty();
    }

    private final class Copy {
        private long elapsedNanos = Observations.this.elapsedNanos;
        private long waitedNanos = Observations.this.waitedNanos;
        private Origin origin = Observations.this.origin;
        private Optional<String> toleratedRace = Observations.this.toleratedRace;
        private List<String> stubs = Observations.this.stubs;
        private int passedCases = Observations.this.passedCases;
        private OptionalInt timeoutPercent = Observations.this.timeoutPercent;
        private Optional<Measurement> measurement = Observations.this.measurement;
        private TestOutput output = Observations.this.output;
        private BitSet probes = Observations.this.probes;
        private Reach reach = Observations.this.reach;
        private List<Series> series = Observations.this.series;
        private List<String> unsupportedCalls = Observations.this.unsupportedCalls;
        private Borrowed borrowed = Observations.this.borrowed;
        private List<String> probed = Observations.this.probed;
    }

    private Observations with(Consumer<Copy> change) {
        Copy copy = new Copy();
        change.accept(copy);
        return new Observations(
                copy.elapsedNanos,
                copy.waitedNanos,
                copy.origin,
                copy.toleratedRace,
                copy.stubs,
                copy.passedCases,
                copy.timeoutPercent,
                copy.measurement,
                copy.output,
                copy.probes,
                copy.reach,
                copy.series,
                copy.unsupportedCalls,
                copy.borrowed,
                copy.probed);
    }
}
