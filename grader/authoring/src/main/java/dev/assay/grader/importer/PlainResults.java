package dev.assay.grader.importer;

import dev.assay.exam.protocol.Discovered;
import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.grader.examine.DiscoveryFailed;
import dev.assay.grader.examine.Examiner;
import dev.assay.grader.junit.ClassReferences;
import dev.assay.grader.junit.TestJar;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.pack.JUnitBuild;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What JUnit does with a project's unrewritten classes, in the sandbox.
 *
 * @param cases by {@code Type#method}, how many cases ran
 * @param failed the methods that did not pass
 */
record PlainResults(Map<String, Integer> cases, Set<String> failed) {
    /** Runs all test classes of a lab that was built for the standard runtime. */
    static PlainResults of(Lab lab, JUnitBuild build, Examiner examiner) throws DiscoveryFailed {
        TestJar tests = build.publicTests().with(build.hiddenTests());
        SortedMap<String, byte[]> entries = new TreeMap<>(build.reference());
        tests.classes().forEach((name, bytes) -> entries.put(name.replace('/', '.'), bytes));
        tests.resources().forEach((path, bytes) -> entries.put(ExaminationOrder.RESOURCE + path, bytes));
        // A suite would run the other classes a second time.
        Set<String> classes = TestList.ownClasses(tests).stream()
                .filter(name -> !name.contains("$")
                        && !ClassReferences.of(tests.classes().get(name)).contains("org/junit/runners/Suite"))
                .map(name -> name.replace('/', '.'))
                .collect(Collectors.toCollection(TreeSet::new));
        lab.manifest().tests().stream()
                .map(test -> test.type().replaceFirst("/.*", ""))
                .filter(name -> !ClassReferences.of(entries.get(name.replaceFirst("\\$.*", "")))
                        .contains("org/junit/experimental/runners/Enclosed"))
                .forEach(classes::add);
        Discovered run = examiner.runPlainly(lab, List.copyOf(classes), entries);
        return new PlainResults(
                run.tests().stream().collect(Collectors.toMap(Discovered.Test::method, Discovered.Test::schedules)),
                Set.copyOf(run.problems()));
    }

    boolean fails(LabManifest.Test test) {
        return failed.contains(key(test.method()));
    }

    /** The tests that pass in both runs, but with another number of cases, a line each. */
    List<String> otherCases(ReferenceRun run) {
        Map<String, Integer> ours = new TreeMap<>();
        run.cases().forEach((method, count) -> ours.merge(key(method), count, Integer::sum));
        return ours.keySet().stream()
                .filter(method -> cases.containsKey(method)
                        && !failed.contains(method)
                        && !cases.get(method).equals(ours.get(method)))
                .map(method -> "%s runs %s, but %d in plain JUnit"
                        .formatted(method, Notes.count(ours.get(method), "case"), cases.get(method)))
                .toList();
    }

    /** The tests that JUnit ran and that Assay did not find. */
    List<String> missingIn(TestList tests) {
        Set<String> missing = new TreeSet<>(cases.keySet());
        tests.methods().forEach(test -> missing.remove(key(test.method())));
        return List.copyOf(missing);
    }

    /** Every difference between the runs, a line each. */
    List<String> differences(ReferenceRun run, TestList tests) {
        List<String> lines = new ArrayList<>(otherCases(run));
        missingIn(tests).forEach(method -> lines.add(method + " runs in plain JUnit, but is not a test of the lab"));
        for (LabManifest.Test test : run.manifest().tests()) {
            boolean passes = !run.failures().containsKey(test);
            if (!fails(test) && !cases.containsKey(key(test.method()))) {
                lines.add(test.method() + " does not run in plain JUnit");
            } else if (passes == fails(test)) {
                lines.add(test.method() + (passes ? " fails" : " passes") + " only in plain JUnit");
            }
        }
        return lines;
    }

    private static String key(String method) {
        return method.substring(method.lastIndexOf('/') + 1);
    }
}
