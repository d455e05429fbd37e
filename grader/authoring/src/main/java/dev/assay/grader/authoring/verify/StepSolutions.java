package dev.assay.grader.authoring.verify;

import dev.assay.grader.core.pack.Overlay;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.lab.Guidance;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Derives what a student has written after each step of a lab, from the reference solution and the skeleton. */
public final class StepSolutions {
    private final Path checkout;
    private final LabManifest lab;
    private final SubmittedSources reference;
    private final SubmittedSources skeleton;
    private final List<SourceMethod> stubs;
    private final Map<SourceFile, List<SourceMethod>> methods = new ConcurrentHashMap<>();

    /** @param checkout the folder that contains solutions/ */
    public StepSolutions(Path checkout, LabManifest lab, SubmittedSources reference, SubmittedSources skeleton) {
        this.checkout = checkout;
        this.lab = lab;
        this.reference = reference;
        this.skeleton = skeleton;
        this.stubs = SourceMethod.in(skeleton.files());
    }

    SubmittedSources skeleton() {
        return skeleton;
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
        return withStubs(edited, later);
    }

    /**
     * The solution of a step with that step's main mistake, if the lab has one.
     *
     * @throws Overlay.Invalid if the mistake does not apply to the step's solution
     */
    Optional<Overlay> withMistake(Step step) throws IOException, Overlay.Invalid {
        String place = "solutions/%s/mistakes/%s.edit".formatted(lab.id(), step.id());
        return Files.exists(checkout.resolve(place))
                ? Optional.of(Overlay.read(
                        checkout.resolve(place),
                        place,
                        Overlay.Kind.MISTAKE,
                        after(lab.guidance().steps().indexOf(step) + 1)))
                : Optional.empty();
    }

    /** The files in the folder of mistakes that are not named after a step, as paths from the checkout. */
    List<String> strayMistakes() {
        String folder = "solutions/%s/mistakes/".formatted(lab.id());
        List<String> expected =
                lab.guidance().steps().stream().map(step -> step.id() + ".edit").toList();
        return Stream.ofNullable(checkout.resolve(folder).toFile().list())
                .flatMap(Stream::of)
                .filter(name -> !name.startsWith(".") && !expected.contains(name))
                .sorted()
                .map(folder::concat)
                .toList();
    }

    /** The sources with the skeleton's body in these methods, which are named as in a step. */
    public SubmittedSources withStubs(SubmittedSources sources, List<String> names) {
        return withBodies(sources, names, stubs);
    }

    /**
     * The solution of a student who has written only these steps and those that they need. Each method of a skipped
     * step has the body that it had before that step.
     *
     * @param stepIds at least one id of a step
     * @throws Overlay.Invalid if a step's edit does not apply
     */
    public SubmittedSources only(Collection<String> stepIds) throws IOException, Overlay.Invalid {
        List<Step> steps = lab.guidance().steps();
        List<Step> written = lab.guidance().withNeeded(stepIds);
        int last = steps.indexOf(written.getLast());
        SubmittedSources sources = after(last + 1);
        for (int index = last - 1; index >= 0; index--) {
            Step step = steps.get(index);
            if (!written.contains(step)) {
                boolean isAllNew = lab.guidance().newMethods(step).equals(step.methods());
                sources = withBodies(
                        sources,
                        step.methods(),
                        isAllNew ? stubs : SourceMethod.in(after(index).files()));
            }
        }
        return sources;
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

    private SubmittedSources withBodies(SubmittedSources sources, List<String> names, List<SourceMethod> from) {
        List<SourceMethod> bodies =
                from.stream().filter(method -> names.contains(method.name())).toList();
        return SubmittedSources.of(
                sources.files().stream().map(file -> withBodies(file, bodies)).toList(), List.of());
    }

    private SourceFile withBodies(SourceFile file, List<SourceMethod> bodies) {
        StringBuilder text = new StringBuilder(file.text());
        for (SourceMethod method : methods.computeIfAbsent(file, _ -> SourceMethod.in(List.of(file)))
                .reversed()) {
            bodies.stream()
                    .filter(method::hasSameSignature)
                    .findFirst()
                    .ifPresent(other -> text.replace(method.bodyStart(), method.bodyEnd(), other.body()));
        }
        return SourceFile.of(file.path(), text.toString());
    }
}
