package dev.assay.grader.authoring.importer.cheats;

import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.LabManifest.Test;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * How much of a lab some passed tests are worth. A test earns nothing unless those that it needs are among them.
 *
 * @param given the tests that the starter's given code passes without any of the students' work
 */
record Shares(LabManifest lab, Set<String> given) {
    /** Whether they have more than half of the tests' points. */
    boolean isMost(Set<String> passed) {
        return 2 * points(counted(passed)) > points(lab.tests());
    }

    /** Whether they have more than two thirds of the points for the students' work. */
    boolean isTooMuch(Set<String> passed) {
        // Each test's share is rounded to a hundredth of a point, so two of three tests may have 66.67.
        return 3 * (points(earning(passed)) - lab.tests().size()) > 2 * pointsForWork();
    }

    /** Their share of the points for the students' work, rounded. */
    long percent(Set<String> passed) {
        return Math.round(100.0 * points(earning(passed)) / pointsForWork());
    }

    /** Those that earn points for the students' work, in their order. */
    List<Test> earning(Set<String> passed) {
        return counted(passed).stream()
                .filter(test -> test.points() > 0 && !given.contains(test.id()))
                .toList();
    }

    private int pointsForWork() {
        return points(lab.entries().stream()
                .filter(entry -> !given.contains(entry.id()))
                .toList());
    }

    private List<Test> counted(Set<String> passed) {
        Set<String> ids = new HashSet<>();
        for (Test test : lab.tests()) {
            if (passed.contains(test.id()) && ids.containsAll(test.needs())) {
                ids.add(test.id());
            }
        }
        return lab.tests().stream().filter(test -> ids.contains(test.id())).toList();
    }

    private static int points(List<Test> tests) {
        return tests.stream().mapToInt(Test::points).sum();
    }
}
