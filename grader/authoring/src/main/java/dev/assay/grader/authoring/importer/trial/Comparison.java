package dev.assay.grader.authoring.importer.trial;

import dev.assay.exam.protocol.PlainEvent;
import dev.assay.exam.protocol.PlainOrder;
import dev.assay.grader.authoring.importer.assemble.LibraryAccess;
import dev.assay.grader.authoring.importer.assemble.TestList;
import dev.assay.grader.authoring.importer.assemble.UnselectedTests;
import dev.assay.grader.authoring.importer.assemble.UsedFiles;
import dev.assay.grader.authoring.importer.description.Surefire;
import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.authoring.importer.trial.PlainResults.FileUse;
import dev.assay.grader.input.junit.LabTools;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.junit.TestMethod;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.ProjectSettings;
import dev.assay.grader.sandbox.examine.Examiner;
import dev.assay.grader.sandbox.examine.PlainExamination;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs the unchanged project with JUnit's launcher in the sandbox, to learn which tests it has and which files they need. */
public record Comparison(
        Examiner examiner,
        ProjectCopy copy,
        Surefire surefire,
        boolean skipsFailing,
        Consumer<String> progress,
        Notes notes) {
    /** Runs all selected classes. Throws {@link InvalidLab} at a test that is too slow, unless it may be skipped. */
    public PlainResults run() throws IOException {
        return run(Set.of(), classes());
    }

    /** The files that a lab needs. If some may be old output, the tests that used them run again without them. */
    public UsedFiles files(PlainResults first) throws IOException {
        Map<String, FileUse> doubtful = copy.doubtful(first);
        Map<Path, Set<String>> databases = copy.databases(first);
        databases.values().forEach(doubtful.keySet()::removeAll);
        Set<String> needless = new TreeSet<>(doubtful.keySet());
        if (!doubtful.isEmpty()) {
            List<String> users = doubtful.values().stream()
                    .flatMap(use -> use.dependents.stream())
                    .map(UnselectedTests::outermost)
                    .toList();
            PlainResults second = run(
                    doubtful.keySet(),
                    classes().stream()
                            .filter(type -> users.contains(UnselectedTests.outermost(type)))
                            .toList());
            List<String> broken = first.cases.keySet().stream()
                    .filter(method -> first.passes(method) && !second.passes(method))
                    .filter(method -> users.contains(UnselectedTests.outermost(method)))
                    .toList();
            // A test may also depend on what its class, or a static field, has read earlier.
            boolean areExplained = broken.stream()
                    .allMatch(method -> doubtful.values().stream().anyMatch(use -> use.dependents.contains(method)));
            needless.removeIf(
                    path -> !areExplained || broken.stream().anyMatch(doubtful.get(path).dependents::contains));
        }
        List<String> changed = doubtful.keySet().stream()
                .filter(path -> doubtful.get(path).isChanged && !needless.contains(path))
                .map(path -> path.substring(PlainOrder.PROJECT.length()))
                .toList();
        if (!changed.isEmpty()) {
            notes.addCause("Warning: tests need these files, but also change them. Each test starts with their present"
                    + " contents, so check that these are not the solution's output: " + Notes.list(changed));
        }
        Set<String> onlyForHidden = new TreeSet<>();
        // A test may open a database without needing its data, or use one that an earlier test has opened.
        for (Set<String> files : databases.values()) {
            PlainResults without = run(files, classes());
            List<String> broken = first.cases.keySet().stream()
                    .filter(method -> first.passes(method) && !without.passes(method))
                    .map(UnselectedTests::outermost)
                    .toList();
            if (broken.isEmpty()) {
                needless.addAll(files);
            } else if (broken.stream().allMatch(this::isHidden)) {
                onlyForHidden.addAll(files);
            }
        }
        return copy.used(first, needless, onlyForHidden, this::isHidden);
    }

    private boolean isHidden(String type) {
        return copy.build().hiddenTests().classes().containsKey(type.replace('.', '/'));
    }

    /** Public classes come first, so that a file which is read only once is not taken for a hidden one. Suites come last. */
    private List<String> classes() {
        TestJar tests = copy.build().publicTests().with(copy.build().hiddenTests());
        List<String> declaring = TestList.of(copy.build()).methods().stream()
                .map(test -> test.testClass())
                .toList();
        return TestList.ownClasses(tests).stream()
                .map(name -> name.replace('/', '.'))
                .filter(type -> surefire.selects(type) && (!type.contains("$") || declaring.contains(type)))
                .sorted(Comparator.comparing(this::isHidden)
                        .thenComparing(type -> !declaring.contains(type))
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    /** If a test ends the process, or a class leaves a socket open, another process runs the remaining tests. */
    private PlainResults run(Set<String> omitted, List<String> classes) throws IOException {
        PlainResults results = new PlainResults();
        boolean usesMockito = LibraryAccess.testsUseMockito(copy.build())
                || copy.sources().setup().project().usesTestLibraries();
        String phase = omitted.isEmpty() ? "running the unchanged project: " : "checking which files are old output: ";
        Consumer<PlainEvent> events = event -> {
            results.take(event);
            if (Set.of(PlainEvent.Kind.CLASS, PlainEvent.Kind.STARTED, PlainEvent.Kind.WORKING)
                    .contains(event.kind())) {
                progress.accept(phase + results.running);
            }
        };
        Map<String, List<String>> stoppedTests = new LinkedHashMap<>();
        List<String> excluded = TestList.of(copy.build()).methods().stream()
                .filter(test -> !surefire.admits(test))
                .map(TestMethod::method)
                .toList();
        for (List<String> left = new ArrayList<>(classes); !left.isEmpty(); ) {
            PlainOrder order = new PlainOrder(
                    left,
                    Stream.concat(results.cases.keySet().stream(), excluded.stream())
                            .toList(),
                    copy.sources().setup().project().properties(),
                    copy.writtenClasses());
            results.take(new PlainEvent(PlainEvent.Kind.CLASS, left.getFirst()));
            List<Path> junit =
                    copy.sources().tools().stream().filter(LabTools::isJUnit).toList();
            Optional<String> end = examiner.runPlainly(
                    new PlainExamination(order, junit, zip -> copy.addTo(zip, omitted), events),
                    usesMockito,
                    heapMegabytes());
            if (end.isEmpty()) {
                left.subList(0, left.indexOf(results.type) + 1).clear();
                continue;
            }
            if (!results.slow.isEmpty() && !skipsFailing) {
                throw new InvalidLab(
                        List.of(("%s needs more than %d seconds of CPU time with your solution, which is too"
                                        + " slow to grade.\nMake its input smaller, or add --runtime standard --skip-failing to import the faster tests.")
                                .formatted(results.running, PlainOrder.MAX_CPU_SECONDS)));
            }
            boolean canResume = results.unfinished.add(results.running) && !results.running.equals(results.type);
            left.subList(0, left.indexOf(results.type) + (canResume ? 0 : 1)).clear();
            if (omitted.isEmpty() && !results.slow.contains(results.running)) {
                String cause = results.idle.containsKey(results.running)
                        ? "Assay stopped it after %s of waiting, and tried it in the lab, which waits longer."
                                .formatted(results.idle.get(results.running))
                        : "Its process " + end.get();
                stoppedTests.computeIfAbsent(cause, _ -> new ArrayList<>()).add(results.running);
            }
        }
        stoppedTests.forEach(this::noteStop);
        return results;
    }

    private void noteStop(String cause, List<String> tests) {
        String advice = cause.contains("OutOfMemoryError: Java heap space")
                ? "\nThe lab gives tests %d MB of memory, even if the build asks for more with -Xmx. %s"
                        .formatted(heapMegabytes(), heapAdvice())
                : "";
        notes.addCause("JUnit's run of the unchanged project did not get past %s. %s%s"
                .formatted(String.join(", ", tests), cause, advice));
    }

    private int heapMegabytes() {
        return copy.sources().setup().project().heapMegabytes();
    }

    private String heapAdvice() {
        int max = ProjectSettings.MAX_HEAP_MEGABYTES;
        return heapMegabytes() == max
                ? "Make their data smaller."
                : "To raise that limit, add --runtime standard --heap %d (at most %d)."
                        .formatted(Math.min(4 * heapMegabytes(), max), max);
    }
}
