package dev.assay.grader.score;

import dev.assay.grader.compile.Compiled;
import dev.assay.grader.examine.Outcome;
import dev.assay.grader.intake.SourceFile;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.stub.SkeletonStubs;
import dev.assay.grader.stub.Stub;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The stubs that are left in a submission.
 *
 * @param stubs as {@link SkeletonStubs#leftIn} returns them
 * @param isInHandoutOrder whether the lab has declared their order
 */
public record UnwrittenCode(List<Stub> stubs, boolean isInHandoutOrder) {
    /** For a submission without stubs. */
    public static final UnwrittenCode NONE = new UnwrittenCode(List.of(), false);

    /** The stubs that a compiled submission has left of a lab's skeleton. */
    public static UnwrittenCode in(Lab lab, Compiled.Classes classes, List<SourceFile> sources) {
        SkeletonStubs skeleton = SkeletonStubs.of(lab);
        return new UnwrittenCode(
                skeleton.leftIn(classes, sources), !skeleton.methods().isEmpty());
    }

    /** The first stub that a failed test has reached, preferring one that throws. */
    Optional<Stub> reachedBy(Outcome outcome) {
        return outcome.observations().stubs().stream()
                .flatMap(id -> stubs.stream().filter(stub -> stub.id().equals(id)))
                .min(Comparator.comparing(stub -> !stub.stopsTests()));
    }

    boolean hasStopped(Outcome outcome) {
        return reachedBy(outcome).filter(Stub::stopsTests).isPresent();
    }

    /**
     * The methods to write. Without a declared order, they follow the public tests. Hidden tests have no influence,
     * because a submission could choose the stub that it calls in order to reveal their inputs.
     */
    List<Scorecard.UnwrittenMethod> methods(List<Outcome> ofPublicTests) {
        List<Stub> reached = isInHandoutOrder
                ? List.of()
                : ofPublicTests.stream()
                        .flatMap(outcome -> reachedBy(outcome).stream())
                        .toList();
        List<String> files = reached.stream().map(Stub::file).toList();
        return stubs.stream()
                .filter(Stub::stopsTests)
                .sorted(Comparator.comparingInt((Stub stub) -> rank(files, stub.file()))
                        .thenComparingInt(stub -> rank(reached, stub)))
                .map(UnwrittenCode::method)
                .toList();
    }

    static Scorecard.UnwrittenMethod method(Stub stub) {
        return new Scorecard.UnwrittenMethod(stub.name(), stub.file(), stub.line());
    }

    private static <T> int rank(List<T> order, T value) {
        return order.contains(value) ? order.indexOf(value) : order.size();
    }
}
