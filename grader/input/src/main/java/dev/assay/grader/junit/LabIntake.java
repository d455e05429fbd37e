package dev.assay.grader.junit;

import dev.assay.grader.intake.Intake;
import dev.assay.grader.lab.Lab;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.stream.Collectors;

/** Sets up the intake for a built lab, which knows more than its manifest about what a submission must contain. */
public final class LabIntake {
    private LabIntake() {}

    /**
     * The intake for a lab of any kind.
     *
     * @throws dev.assay.grader.lab.InvalidLab if the lab has goals and its contract jar cannot be read
     */
    public static Intake of(Lab lab) {
        if (lab.manifest().goals().isEmpty()) {
            return new Intake().forLab(lab.manifest());
        }
        byte[] needed = TestJar.read(lab.contractJar()).resources().getOrDefault(TestJar.NEEDED, new byte[0]);
        Set<String> classes = new String(needed, StandardCharsets.UTF_8).lines().collect(Collectors.toSet());
        return new Intake().forLab(lab.manifest(), classes);
    }
}
