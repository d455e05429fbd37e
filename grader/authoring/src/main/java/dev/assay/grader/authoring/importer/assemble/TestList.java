package dev.assay.grader.authoring.importer.assemble;

import dev.assay.grader.authoring.importer.cases.CaseTests;
import dev.assay.grader.authoring.importer.files.ImportRecord.Declared;
import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.core.pack.JUnitBuild;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.junit.TestMethod;
import dev.assay.grader.input.junit.TestMethods;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.JUnitSettings;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.LabManifest.Part;
import dev.assay.grader.input.lab.LabManifest.Test;
import dev.assay.grader.input.lab.LabManifest.Visibility;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The tests that the jars of a JUnit lab contain, and how a manifest lists them. A part is a test class. */
public final class TestList {
    static final int ONE_POINT = 100;

    /** The public tests, then the hidden ones. */
    private final Map<TestMethod, Visibility> tests = new LinkedHashMap<>();

    private final Function<String, byte[]> classFiles;

    /** The function returns a class file of the libraries by internal name, or null. */
    public TestList(TestJar publicTests, TestJar hiddenTests, Function<String, byte[]> libraries) {
        Map<String, byte[]> own = publicTests.with(hiddenTests).classes();
        classFiles = name -> own.containsKey(name) ? own.get(name) : libraries.apply(name);
        TestMethods.in(ownClasses(publicTests), classFiles).forEach(test -> tests.put(test, Visibility.PUBLIC));
        TestMethods.in(ownClasses(hiddenTests), classFiles).forEach(test -> tests.put(test, Visibility.HIDDEN));
    }

    /** The tests of a built lab. */
    public static TestList of(Lab lab) {
        return new TestList(
                TestJar.read(lab.publicJar()),
                TestJar.read(lab.hiddenJar()),
                TestJar.read(lab.librariesJar())::classFile);
    }

    public static TestList of(JUnitBuild build) {
        return new TestList(
                build.publicTests(),
                build.hiddenTests(),
                name -> build.libraries().get(name + ".class"));
    }

    /** The tests, with one for each overload of a method. */
    public List<TestMethod> overloads() {
        return TestMethods.withEachOverload(
                tests.keySet().stream()
                        .map(test -> test.testClass().replace('.', '/'))
                        .distinct()
                        .toList(),
                classFiles);
    }

    /** Tests in a course's library are not tests of the lab. */
    public static Set<String> ownClasses(TestJar jar) {
        return jar.classes().keySet().stream()
                .filter(name -> jar.sources().containsKey(jar.sourceOf(name)))
                .collect(Collectors.toSet());
    }

    public List<TestMethod> methods() {
        return List.copyOf(tests.keySet());
    }

    /** Whether a manifest lists exactly these tests, or skips them. */
    public boolean isListedIn(LabManifest manifest) {
        LabManifest updated = updated(manifest, manifest.junit().orElseThrow().classes());
        return listing(updated).equals(listing(manifest));
    }

    private static List<String> listing(LabManifest manifest) {
        return manifest.declaredTests().stream()
                .map(test -> test.method() + " " + test.visibility())
                .toList();
    }

    /**
     * A manifest with these tests. Those that it lists already keep their ids, order, titles, points and hints. New ones
     * get the average of those points, or else equal shares, until a {@link PointUpdate} sets them.
     */
    public LabManifest updated(LabManifest old, List<String> testedClasses) {
        JUnitSettings settings = old.junit().orElseThrow();
        Map<String, TestMethod> byMethod = new LinkedHashMap<>();
        tests.keySet().forEach(test -> byMethod.put(test.method(), test));
        List<String> skipped =
                settings.skipped().stream().filter(byMethod::containsKey).toList();
        skipped.forEach(byMethod::remove);
        List<Test> stress = old.guidance().stress().stream()
                .filter(test -> tests.get(byMethod.get(test.method())) == Visibility.PUBLIC)
                .toList();
        List<Test> listed = new ArrayList<>();
        Map<String, String> partByClass = new HashMap<>();
        for (Test test : old.tests()) {
            TestMethod method = byMethod.remove(test.method());
            if (method != null) {
                // A hidden test may share the public method of a stress test.
                listed.add(old.guidance().stressTestOf(test).isPresent() ? test : with(test, tests.get(method)));
                partByClass.putIfAbsent(partKey(method), test.part());
            }
        }
        stress.forEach(test -> byMethod.remove(test.method()));
        int average = (int) listed.stream().mapToInt(Test::points).average().orElse(ONE_POINT);
        List<Part> parts = new ArrayList<>(old.parts());
        Set<String> takenIds =
                old.declaredTests().stream().map(Test::id).collect(Collectors.toCollection(HashSet::new));
        old.rules().forEach(rule -> takenIds.add(rule.id()));
        old.goals().forEach(goal -> takenIds.add(goal.id()));
        for (TestMethod method : byMethod.values()) {
            String part = partByClass.computeIfAbsent(partKey(method), _ -> addPart(parts, method.classTitle()));
            String id = IntStream.iterate(1, number -> number + 1)
                    .mapToObj(number -> part + number)
                    .filter(takenIds::add)
                    .findFirst()
                    .orElseThrow();
            listed.add(
                    afterLastOf(part, listed),
                    new Test(
                            id,
                            part,
                            method.title(),
                            tests.get(method),
                            average,
                            1,
                            "",
                            LabManifest.Feedback.HINT,
                            List.of(),
                            method.method()));
        }
        Set<String> ids = listed.stream().map(Test::id).collect(Collectors.toSet());
        listed.replaceAll(test ->
                test.withNeeds(test.needs().stream().filter(ids::contains).toList()));
        parts.removeIf(part -> listed.stream().noneMatch(test -> test.part().equals(part.id()))
                && old.rules().stream().noneMatch(rule -> rule.part().equals(part.id()))
                && old.goals().stream().noneMatch(goal -> goal.part().equals(part.id())));
        LabManifest updated = LabManifest.ofJUnit(
                old.id(),
                old.title(),
                old.version(),
                old.fuelPerTest(),
                parts,
                listed,
                old.rules(),
                old.goals(),
                old.guidance().closed().stream()
                        .filter(id -> parts.stream().anyMatch(part -> part.id().equals(id)))
                        .toList(),
                settings.testing(testedClasses).skipping(skipped));
        return updated.offeringStressTests(stress)
                .withRulesAndSteps(
                        old.guidance().rules(), StepUpdate.of(old.guidance().steps(), updated));
    }

    /**
     * Refuses an update that looks like a renamed closed test, which would return as a new test that is not closed.
     *
     * @throws InvalidLab if a closed test has disappeared and a test outside the closed parts is new
     */
    public static void requireClosedTestsKept(LabManifest old, LabManifest updated) {
        List<String> gone = old.tests().stream()
                .filter(test ->
                        old.guidance().isClosed(test) && updated.test(test.id()).isEmpty())
                .map(Test::method)
                .toList();
        boolean hasNewOpenTest = updated.tests().stream()
                .anyMatch(test ->
                        old.test(test.id()).isEmpty() && !updated.guidance().isClosed(test));
        if (!gone.isEmpty() && hasNewOpenTest) {
            throw new InvalidLab(List.of(("labs/%s/lab.json: these closed tests no longer exist: %s. If you renamed"
                            + " them, update their `method`. Otherwise, delete their entries.")
                    .formatted(old.id(), Notes.list(gone))));
        }
    }

    /** What the sources say about those tests of a manifest that they have, given the number of cases by method. */
    public List<Declared> declared(LabManifest lab, Map<String, Integer> cases) {
        Map<String, TestMethod> byMethod = new HashMap<>();
        tests.keySet().forEach(test -> byMethod.put(test.method(), test));
        return lab.tests().stream()
                .filter(test -> byMethod.containsKey(test.method()))
                .map(test -> {
                    TestMethod source = byMethod.get(test.method());
                    int count = cases.getOrDefault(test.method(), 1);
                    return new Declared(test.id(), test.method(), source.title(), weight(source, count), count);
                })
                .toList();
    }

    /** Whether any test states its points. */
    public boolean hasGradedTests() {
        return tests.keySet().stream().anyMatch(test -> test.points().orElse(0) > 0);
    }

    /** The public and the hidden cases of a folder are two classes with one title, and share a part. */
    private static String partKey(TestMethod method) {
        return CaseTests.isTestClass(method.testClass()) ? "/" + method.classTitle() : method.testClass();
    }

    private int weight(TestMethod method, int cases) {
        return hasGradedTests() && !CaseTests.isTestClass(method.testClass())
                ? Math.clamp(
                        Math.round(ONE_POINT * method.points().orElse(0) * cases),
                        0,
                        LabManifest.MAX_POINTS * ONE_POINT)
                : ONE_POINT;
    }

    private static int afterLastOf(String part, List<Test> listed) {
        int last = listed.stream().map(Test::part).toList().lastIndexOf(part);
        return last < 0 ? listed.size() : last + 1;
    }

    private static String addPart(List<Part> parts, String title) {
        String id = Stream.iterate(0, number -> number + 1)
                .map(TestList::letters)
                .filter(free -> parts.stream().noneMatch(part -> part.id().equals(free)))
                .findFirst()
                .orElseThrow();
        parts.add(new Part(id, title, 0));
        return id;
    }

    /** A, B, ..., Z, AA, AB and so on, from 0. */
    private static String letters(int number) {
        return (number < 26 ? "" : letters(number / 26 - 1)) + (char) ('A' + number % 26);
    }

    private static Test with(Test test, Visibility visibility) {
        return new Test(
                test.id(),
                test.part(),
                test.title(),
                visibility,
                test.points(),
                1,
                test.hint(),
                test.feedback(),
                test.needs(),
                test.method(),
                test.hintFor());
    }
}
