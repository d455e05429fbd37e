package dev.assay.grader.verify;

import dev.assay.grader.intake.SourceFile;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.lab.Guidance;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.pack.Overlay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Derives what a student has written after each step of a lab, from the reference solution and the skeleton. */
public final class StepSolutions {
    private final Path checkout;
    private final LabManifest lab;
    private final SubmittedSources reference;
    private final SubmittedSources skeleton;
    private final List<SourceMethod> stubs;

    /** @param checkout the folder that contains solutions/ */
    public StepSolutions(Path checkout, LabManifest lab, SubmittedSources reference, SubmittedSources skeleton) {
        this.checkout = checkout;
        this.lab = lab;
        this.reference = reference;
        this.skeleton = skeleton;
        this.stubs = SourceMethod.in(skeleton.files());
    }

    /**
     * The solution after the first {@code count} steps: the reference with the step's edit, if it has one, and with the
     * skeleton's body in each method that only later steps list.
     *
     * @param count from 0, for the skeleton, to the number of steps
     * @throws Overlay.Invalid if the step's edit does not apply
     */
    public SubmittedSources after(int count) throws IOException, Overlay.Invalid {
        Guidance guidance = lab.guidance();
        if (count == 0) {
            return skeleton;
        }
        String place = "solutions/%s/steps/%s.edit"
                .formatted(lab.id(), guidance.steps().get(count - 1).id());
        SubmittedSources edited = Files.exists(checkout.resolve(place))
                ? Overlay.read(checkout.resolve(place), place, Overlay.Kind.STEP, reference)
                        .submission()
                : reference;
        List<String> later =
                new ArrayList<>(guidance.methodsOfFirstSteps(guidance.steps().size()));
        later.removeAll(guidance.methodsOfFirstSteps(count));
        return SubmittedSources.of(
                edited.files().stream().map(file -> withStubs(file, later)).toList(), List.of());
    }

    SubmittedSources reference() {
        return reference;
    }

    /** The methods that the steps list and the skeleton does not have. */
    List<String> unknownMethods() {
        return lab.guidance().methodsOfFirstSteps(lab.guidance().steps().size()).stream()
                .filter(name -> stubs.stream().noneMatch(stub -> stub.name().equals(name)))
                .toList();
    }

    private SourceFile withStubs(SourceFile file, List<String> names) {
        StringBuilder text = new StringBuilder(file.text());
        for (SourceMethod method : SourceMethod.in(List.of(file)).reversed()) {
            stubs.stream()
                    .filter(stub -> names.contains(stub.name()) && stub.hasSameSignature(method))
                    .findFirst()
                    .ifPresent(stub -> text.replace(method.bodyStart(), method.bodyEnd(), stub.body()));
        }
        return SourceFile.of(file.path(), text.toString());
    }
}
