package dev.assay.grader.input.lab;

import dev.assay.grader.input.lab.LabManifest.DesignRule;
import dev.assay.grader.input.lab.LabManifest.Test;
import java.util.List;

/** Derives the manifests that students run and receive, and so decides what they learn about hidden tests. */
final class StudentManifests {
    private StudentManifests() {}

    static LabManifest publicTests(LabManifest lab) {
        List<Test> open = lab.tests().stream()
                .filter(test -> !test.isHidden())
                .map(test -> test.withNeeds(test.needs().stream()
                        .filter(need -> !isHidden(lab, need))
                        .toList()))
                .toList();
        LabManifest theirs = lab.copy(lab.parts(), open, design(lab), lab.guidance(), lab.junit(), lab.rules())
                .withGoals(lab.goals().stream()
                        .filter(goal -> !goal.entry().isHidden())
                        .toList());
        return theirs.withParts(lab.parts().stream()
                        .filter(part -> !theirs.testsOf(part).isEmpty())
                        .toList())
                .withSummedParts();
    }

    static LabManifest stressTests(LabManifest lab) {
        Guidance guidance = lab.guidance();
        if (!lab.has(Capability.SIMULATED_THREADS)) {
            return lab.copy(List.of(Guidance.STRESS), guidance.stress(), List.of(), guidance, lab.junit(), List.of());
        }
        LabManifest open = publicTests(lab);
        if (!guidance.stress().isEmpty()) {
            open = open.withPart(Guidance.STRESS)
                    .withTests(open.declaredTests().stream()
                            .map(test -> test.withPoints(0))
                            .toList());
        }
        var junit =
                lab.junit().map(settings -> settings.with(lab.setup().threads().forStress()));
        return lab.copy(open.parts(), open.tests(), List.of(), guidance, junit, List.of())
                .withGoals(List.of())
                .withSummedParts();
    }

    static LabManifest published(LabManifest lab) {
        String nowhere = (lab.has(Capability.CONTRACT) ? lab.contract() + "." : "") + "NotHere#hidden";
        List<Test> told = lab.tests().stream()
                .map(test -> test.isHidden() ? test.placeholder(nowhere) : test)
                .toList();
        var junit = lab.junit().map(settings -> settings.forStudents(id -> isHidden(lab, id)));
        return lab.copy(lab.parts(), told, design(lab), lab.guidance(), junit, lab.rules())
                .withGoals(lab.goals().stream().map(Goal::forStudents).toList());
    }

    private static boolean isHidden(LabManifest lab, String testId) {
        return lab.test(testId).filter(Test::isHidden).isPresent();
    }

    private static List<DesignRule> design(LabManifest lab) {
        return lab.design().stream()
                .filter(rule -> rule.test().isEmpty()
                        || lab.test(rule.test().get()).filter(Test::isOpen).isPresent())
                .toList();
    }
}
