package dev.assay.grader.core.score;

import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.core.stub.SkeletonCode;
import dev.assay.grader.core.stub.SkeletonStubs;
import dev.assay.grader.core.stub.Stub;
import dev.assay.grader.core.stub.StubMarks;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Guidance;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.sandbox.examine.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The stubs that are left in a submission.
 *
 * @param stubs as {@link SkeletonStubs#leftIn} returns them
 * @param isInHandoutOrder whether the lab has declared their order
 * @param unassigned the stubs of the steps that an instructor has left out
 */
public record UnwrittenCode(List<Stub> stubs, boolean isInHandoutOrder, List<Stub> unassigned) {
    /** In a lab with all its steps. */
    public UnwrittenCode(List<Stub> stubs, boolean isInHandoutOrder) {
        this(stubs, isInHandoutOrder, List.of());
    }

    /** For a submission without stubs. */
    public static final UnwrittenCode NONE = new UnwrittenCode(List.of(), false);

    /** The stubs that a compiled submission has left of a lab's skeleton. */
    public static UnwrittenCode in(Lab lab, Compiled.Classes classes, List<SourceFile> sources) {
        return in(lab, classes, sources, SkeletonCode.of(lab));
    }

    /** The same for a skeleton that may be newer than the built lab's. */
    public static UnwrittenCode in(Lab lab, Compiled.Classes classes, List<SourceFile> sources, SkeletonCode code) {
        SkeletonStubs skeleton = SkeletonStubs.of(lab);
        List<Stub> unassigned = lab.manifest().guidance().omitted().isEmpty()
                ? List.of()
                : new SkeletonStubs(List.of(), skeleton.starter())
                        .leftIn(classes, sources, code).stream()
                                .filter(stub -> !skeleton.methods().contains(stub.name()))
                                .toList();
        return new UnwrittenCode(
                skeleton.leftIn(classes, sources, code), !skeleton.methods().isEmpty(), unassigned);
    }

    /** The rewritten classes with marks at the stubs, and with the copy that a lab's open tests use as the reference. */
    public SortedMap<String, byte[]> markedIn(SortedMap<String, byte[]> classes, LabManifest lab) {
        SortedMap<String, byte[]> marked = StubMarks.addedTo(classes, stubs);
        Guidance guidance = lab.guidance();
        if (lab.has(Capability.CONTRACT) && lab.tests().stream().anyMatch(LabManifest.Test::isOpen)) {
            List<String> methods = new ArrayList<>(
                    guidance.methodsOfFirstSteps(guidance.steps().size()));
            // A project does not list the methods of unassigned steps, so this reports any use of the copy.
            methods.add(Stub.name(lab.entry(), "<init>"));
            marked.putAll(StubMarks.borrowedCopy(classes, all(), methods));
        }
        return marked;
    }

    List<Stub> all() {
        return Stream.concat(stubs.stream(), unassigned.stream()).toList();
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
