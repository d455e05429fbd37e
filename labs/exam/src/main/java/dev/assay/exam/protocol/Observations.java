package dev.assay.exam.protocol;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What was noticed while a test ran, apart from its verdict.
 *
 * @param elapsedNanos how long the test took on this machine; 0 where instructions are counted instead
 * @param isInWorkload whether the failure happened in the workload of a stress test that this test also runs
 * @param toleratedRace the description of a data race that does not fail the test
 * @param stubs the {@linkplain Finished#stubId stubs} that a failed test has reached, in that order; never to be shown
 * @param passedCases for a JUnit test that has passed, the number of its cases, such as sets of parameters; otherwise 0
 * @param timeoutPercent the largest part of a declared timeout that the test has used; it may exceed 100
 * @param measurement the counts with which an efficiency assertion has failed
 * @param output what the reported run has printed; for a test that has passed, only on request
 * @param probes the coverage probes that a test has reached, if it passed and the program has probes
 * @param reach how much a test of a lab with a contract has explored
 * @param series what a public test has measured for its plots, if the order asks for them
 */
public record Observations(
        long elapsedNanos,
        boolean isInWorkload,
        Optional<String> toleratedRace,
        List<String> stubs,
        int passedCases,
        OptionalInt timeoutPercent,
        Optional<Measurement> measurement,
        TestOutput output,
        BitSet probes,
        Reach reach,
        List<Series> series) {
    /** Nothing was noticed. */
    public static final Observations NONE = new Observations(
            0,
            false,
            Optional.empty(),
            List.of(),
            0,
            OptionalInt.empty(),
            Optional.empty(),
            TestOutput.NONE,
            new BitSet(),
            Reach.NONE,
            List.of());

    /** Copies the collections. */
    public Observations {
        stubs = List.copyOf(stubs);
        series = List.copyOf(series);
        probes = (BitSet) probes.clone();
    }

    public Observations lasting(long nanos) {
        return new Observations(
                nanos,
                isInWorkload,
                toleratedRace,
                stubs,
                passedCases,
                timeoutPercent,
                measurement,
                output,
                probes,
                reach,
                series);
    }

    public Observations inWorkload(boolean isIn) {
        return new Observations(
                elapsedNanos,
                isIn,
                toleratedRace,
                stubs,
                passedCases,
                timeoutPercent,
                measurement,
                output,
                probes,
                reach,
                series);
    }

    public Observations tolerating(Optional<String> race) {
        return new Observations(
                elapsedNanos,
                isInWorkload,
                race,
                stubs,
                passedCases,
                timeoutPercent,
                measurement,
                output,
                probes,
                reach,
                series);
    }

    public Observations reaching(List<String> reached) {
        return new Observations(
                elapsedNanos,
                isInWorkload,
                toleratedRace,
                reached,
                passedCases,
                timeoutPercent,
                measurement,
                output,
                probes,
                reach,
                series);
    }

    public Observations passing(int cases) {
        return new Observations(
                elapsedNanos,
                isInWorkload,
                toleratedRace,
                stubs,
                cases,
                timeoutPercent,
                measurement,
                output,
                probes,
                reach,
                series);
    }

    public Observations usingOfTimeout(OptionalInt percent) {
        return new Observations(
                elapsedNanos,
                isInWorkload,
                toleratedRace,
                stubs,
                passedCases,
                percent,
                measurement,
                output,
                probes,
                reach,
                series);
    }

    public Observations printing(TestOutput printed) {
        return new Observations(
                elapsedNanos,
                isInWorkload,
                toleratedRace,
                stubs,
                passedCases,
                timeoutPercent,
                measurement,
                printed,
                probes,
                reach,
                series);
    }

    public Observations measuring(Optional<Measurement> counts) {
        return new Observations(
                elapsedNanos,
                isInWorkload,
                toleratedRace,
                stubs,
                passedCases,
                timeoutPercent,
                counts,
                output,
                probes,
                reach,
                series);
    }

    public Observations covering(BitSet reached) {
        return new Observations(
                elapsedNanos,
                isInWorkload,
                toleratedRace,
                stubs,
                passedCases,
                timeoutPercent,
                measurement,
                output,
                reached,
                reach,
                series);
    }

    public Observations exploring(Reach explored) {
        return new Observations(
                elapsedNanos,
                isInWorkload,
                toleratedRace,
                stubs,
                passedCases,
                timeoutPercent,
                measurement,
                output,
                probes,
                explored,
                series);
    }

    public Observations plotting(List<Series> measured) {
        return new Observations(
                elapsedNanos,
                isInWorkload,
                toleratedRace,
                stubs,
                passedCases,
                timeoutPercent,
                measurement,
                output,
                probes,
                reach,
                measured);
    }
}
