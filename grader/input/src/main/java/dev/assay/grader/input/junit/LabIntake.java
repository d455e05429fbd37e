package dev.assay.grader.input.junit;

import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.IntakeLimits;
import dev.assay.grader.input.intake.LabClasses;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Guidance;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Sets up the intake for a built lab, which knows more than its manifest about what a submission must contain. */
public final class LabIntake {
    private LabIntake() {}

    /**
     * The intake for a lab of any kind.
     *
     * @throws InvalidLab if its contract jar or its skeleton cannot be read
     */
    public static Intake of(Lab lab) {
        LabManifest manifest = lab.manifest();
        NavigableMap<String, SourceFile> skeleton = skeleton(lab);
        Guidance guidance = manifest.guidance();
        Set<String> ofSteps = guidance.methodsOfFirstSteps(guidance.steps().size()).stream()
                .map(method -> method.replaceFirst("\\..*", ""))
                .collect(Collectors.toSet());
        Set<String> tested = new HashSet<>();
        NavigableSet<String> all = new TreeSet<>();
        IntakeLimits limits = IntakeLimits.STANDARD;
        if (manifest.has(Capability.CONTRACT)) {
            all.addAll(skeleton.keySet());
            all.add(manifest.entry());
        } else {
            all.addAll(manifest.junit().orElseThrow().classes());
            TestJar contract = TestJar.read(lab.contractJar());
            int givenBytes = contract.sources().values().stream()
                    .mapToInt(IntakeLimits::sizeBytes)
                    .sum();
            limits = limits.scaled(contract.sizeFactor(), contract.sources().size(), givenBytes);
            byte[] needed = contract.resources().getOrDefault(TestJar.NEEDED, new byte[0]);
            new String(needed, StandardCharsets.UTF_8).lines().forEach(tested::add);
        }
        // A class that neither the tests nor the skeleton have is a private helper of the reference solution.
        all.removeIf(type -> !tested.isEmpty() && !tested.contains(type) && !skeleton.containsKey(type));
        NavigableSet<String> assigned = new TreeSet<>(all);
        if (manifest.has(Capability.CONTRACT) || !guidance.omitted().isEmpty()) {
            assigned.removeIf(type -> ofSteps.stream()
                    .noneMatch(name -> ("." + type).endsWith("." + name)
                            || (skeleton.containsKey(type)
                                    && LabClasses.hasDeclaration(
                                            skeleton.get(type).text(), name))));
        }
        if (assigned.isEmpty()) {
            assigned.addAll(all);
        }
        // A lab lists supplied classes only if it supplies all of them, and students write nothing but tests.
        if (all.stream().anyMatch(type -> manifest.setup().supplied().contains(type.replace('.', '/') + ".java"))) {
            assigned.clear();
        }
        Intake intake = new Intake(limits).forLab(manifest, tested).expecting(new LabClasses(all, assigned, skeleton));
        return manifest.has(Capability.CONTRACT)
                ? intake
                : intake.comparingResources(() -> TestJar.read(lab.publicJar()).resources());
    }

    /** The files of {@link Lab#skeleton}, by the qualified name of their class. */
    public static NavigableMap<String, SourceFile> skeleton(Lab lab) {
        NavigableMap<String, SourceFile> files = new TreeMap<>();
        lab.skeleton()
                .forEach((path, text) ->
                        files.put(path.replaceFirst("\\.java$", "").replace('/', '.'), SourceFile.of(path, text)));
        return files;
    }
}
