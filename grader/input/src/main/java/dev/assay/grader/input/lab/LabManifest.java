package dev.assay.grader.input.lab;

import java.nio.file.Path;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A lab as its {@code lab.json} (schema {@code assay/lab/v1}) states it: its parts, its tests, and how a solution is
 * reached. The list of tests and their points come from here and from nowhere else, so whatever a child process claims
 * can neither add a test nor change what one is worth.
 *
 * <p>All points are in hundredths here; the file states points.
 *
 * @param id the lab's name on the command line and of its folder, for example {@code raft-election}
 * @param title what people call the lab
 * @param version the lab's version
 * @param contract the package that student code may use besides the kit
 * @param studentPackage the package that student code lives in, sub-packages included
 * @param entry fully qualified name of the class through which tests reach a solution
 * @param solution fully qualified name of the interface that the entry class implements
 * @param skeletonFloor what the untouched skeleton scores, in hundredths
 * @param fuelPerTest how much fuel a test may spend in student code, at least 1
 * @param parts the parts in their order, at least one
 * @param tests the tests in the order in which they run
 * @param design rules about how a submission is built, in their order
 * @param guidance hints by rule, closed parts, stress tests and steps
 * @param junit present in a JUnit lab, whose contract, studentPackage, entry and solution are empty
 * @param rules the code rules of a JUnit lab, in their order
 * @param goals the goals for the tests that students write, in their order
 */
public record LabManifest(
        String id,
        String title,
        String version,
        String contract,
        String studentPackage,
        String entry,
        String solution,
        int skeletonFloor,
        long fuelPerTest,
        List<Part> parts,
        List<Test> tests,
        List<DesignRule> design,
        Guidance guidance,
        Optional<JUnitSettings> junit,
        List<CodeRule> rules,
        List<Goal> goals) {

    /** The {@code schema} of every lab.json that this grader reads. */
    public static final String SCHEMA = "assay/lab/v1";

    /** What all parts of a lab sum up to, in hundredths. */
    public static final int MAX_POINTS = 100_00;

    /** Copies the lists. */
    public LabManifest {
        parts = List.copyOf(parts);
        tests = List.copyOf(tests);
        design = List.copyOf(design);
        rules = List.copyOf(rules);
        goals = List.copyOf(goals);
    }

    /** A JUnit lab without goals, unchecked. */
    public static LabManifest ofJUnit(
            String id, String title, String version, long fuelPerTest, List<Part> parts, List<Test> tests,
            List<CodeRule> rules, List<String> closed, JUnitSettings settings) {
        return ofJUnit(id, title, version, fuelPerTest, parts, tests, rules, List.of(), closed, settings);
    }

    /**
     * A JUnit lab, unchecked.
     *
     * @param parts their points are ignored and become the sums of their tests, rules and goals
     * @param tests their points and those of the rules and goals are weights, which are scaled to {@link #MAX_POINTS}
     * @param closed the ids of the closed parts
     */
    public static LabManifest ofJUnit(
            String id, String title, String version, long fuelPerTest, List<Part> parts, List<Test> tests,
            List<CodeRule> rules, List<Goal> goals, List<String> closed, JUnitSettings settings) {
        List<Integer> weights = Stream.of(
                        tests.stream().map(Test::points), rules.stream().map(CodeRule::points), goals.stream().map(Goal::points))
                .flatMap(points -> points)
                .toList();
        Iterator<Integer> shares = Overrides.share(MAX_POINTS, weights).iterator();
        List<Test> scaledTests = tests.stream().map(test -> test.withPoints(shares.next())).toList();
        List<CodeRule> scaledRules = rules.stream().map(rule -> rule.withPoints(shares.next())).toList();
        List<Goal> scaledGoals = goals.stream().map(goal -> goal.withPoints(shares.next())).toList();
        LabManifest lab = new LabManifest(
                id, title, version, "", "", "", "", 0, fuelPerTest, parts, scaledTests, List.of(),
                new Guidance(List.of(), closed, List.of()), Optional.of(settings), scaledRules, scaledGoals);
        for (Part implied : List.of(CodeRule.DEFAULT_PART, Goal.DEFAULT_PART)) {
            if (!lab.testsOf(implied).isEmpty() && parts.stream().noneMatch(part -> part.id().equals(implied.id()))) {
                lab = lab.withPart(implied);
            }
        }
        return lab.withSummedParts();
    }

    /** This lab with other contents, unchecked. */
    LabManifest copy(
            List<Part> parts, List<Test> tests, List<DesignRule> design, Guidance guidance, Optional<JUnitSettings> junit,
            List<CodeRule> rules) {
        return new LabManifest(
                id, title, version, contract, studentPackage, entry, solution, skeletonFloor, fuelPerTest, parts, tests, design,
                guidance, junit, rules, goals);
    }

    /** This JUnit lab with its points divided in proportion to weights, which are given by the id of each test, rule and goal. */
    public LabManifest withWeights(Map<String, Double> weights) {
        double total = weights.values().stream().mapToDouble(Double::doubleValue).sum();
        // Whole weights, so fine that only the shares are rounded noticeably.
        ToIntFunction<String> weight = id -> (int) Math.round(weights.get(id) * 1e9 / total);
        LabManifest scaled = ofJUnit(id, title, version, fuelPerTest, parts,
                tests.stream().map(test -> test.withPoints(weight.applyAsInt(test.id()))).toList(),
                rules.stream().map(rule -> rule.withPoints(weight.applyAsInt(rule.id()))).toList(),
                goals.stream().map(goal -> goal.withPoints(weight.applyAsInt(goal.id()))).toList(), List.of(), junit.orElseThrow());
        return copy(scaled.parts, scaled.tests, design, guidance, junit, scaled.rules).withGoals(scaled.goals);
    }

    /** This manifest with other goals, unchecked. */
    public LabManifest withGoals(List<Goal> others) {
        return new LabManifest(
                id, title, version, contract, studentPackage, entry, solution, skeletonFloor, fuelPerTest, parts, tests, design,
                guidance, junit, rules, others);
    }

    /** The goal of this id, if there is one. */
    public Optional<Goal> goal(String goalId) {
        return goals.stream().filter(goal -> goal.id().equals(goalId)).findFirst();
    }

    /** The names of the buggy solutions that goals list, in their order and each once. */
    public List<String> bugs() {
        return goals.stream()
                .flatMap(goal -> goal.target() instanceof Goal.Bugs bugs ? bugs.names().stream() : Stream.empty())
                .distinct()
                .toList();
    }

    /** Whether a goal measures the coverage of students' tests. */
    public boolean measuresCoverage() {
        return goals.stream().anyMatch(goal -> goal.target() instanceof Goal.Coverage);
    }

    /** Whether students only write tests for supplied code: there are goals, and no test of the lab has points. */
    public boolean gradesOnlyStudentTests() {
        return !goals.isEmpty() && !setup().supplied().isEmpty() && tests.stream().allMatch(test -> test.points() == 0);
    }

    LabManifest withSummedParts() {
        return withParts(parts.stream()
                .map(part -> new Part(part.id(), part.title(), testsOf(part).stream().mapToInt(Test::points).sum()))
                .toList());
    }

    /** What a score lists: the tests, the code rules that are more than advice, and the goals. */
    public List<Test> entries() {
        return Stream.of(
                        tests.stream(),
                        rules.stream().filter(rule -> !rule.isAdvice()).map(CodeRule::entry),
                        goals.stream().map(Goal::entry))
                .flatMap(entries -> entries)
                .toList();
    }

    /** Whether failing an entry lowers the score: it has points, or is a rule that a part requires. */
    public boolean canCostPoints(Test entry) {
        return entry.points() > 0 || rule(entry.id()).isPresent();
    }

    /** Whether this is a public test that the full score needs. A test outside all steps is optional. */
    public boolean isRequired(Test test) {
        return guidance.requiresPublicTests() && test.visibility() == Visibility.PUBLIC
                && guidance.steps().stream().anyMatch(step -> step.tests().contains(test.id()));
    }

    /** The code rule of this id, if there is one. */
    public Optional<CodeRule> rule(String ruleId) {
        return rules.stream().filter(rule -> rule.id().equals(ruleId)).findFirst();
    }

    /** The settings of the lab's Checkstyle rule. A checked manifest has at most one. */
    public Optional<CodeRule.Checkstyle> checkstyle() {
        return rules.stream()
                .flatMap(rule -> rule.check() instanceof CodeRule.Checkstyle style ? Stream.of(style) : Stream.empty())
                .findFirst();
    }

    /** This manifest with only the code rules of these ids, unchecked. */
    public LabManifest withRulesOf(Collection<String> ids) {
        return copy(parts, tests, design, guidance, junit, rules.stream().filter(rule -> ids.contains(rule.id())).toList());
    }

    /** This JUnit lab with other settings. */
    public LabManifest with(JUnitSettings settings) {
        return copy(parts, tests, design, guidance, Optional.of(settings), rules);
    }

    public LabManifest withFuelPerTest(long fuel) {
        return new LabManifest(id, title, version, contract, studentPackage, entry, solution, skeletonFloor, fuel, parts, tests,
                design, guidance, junit, rules, goals);
    }

    /** This manifest with other hints by rule and other steps, unchecked. */
    public LabManifest withRulesAndSteps(List<Guidance.Rule> hints, List<Step> steps) {
        Guidance other = new Guidance(hints, guidance.closed(), guidance.stress(), steps, List.of(), guidance.requiresPublicTests(),
                guidance.givesHints());
        return copy(parts, tests, design, other, junit, rules);
    }

    LabManifest withStepSettings(List<String> omitted, boolean requiresPublicTests, boolean givesHints) {
        Guidance marked = new Guidance(guidance.rules(), guidance.closed(), guidance.stress(), guidance.steps(), omitted, requiresPublicTests, givesHints);
        return copy(parts, tests, design, marked, junit, rules);
    }

    /** Whether the lab's tests are ordinary JUnit tests, without a contract and without simulation. */
    public boolean isJUnit() {
        return junit.isPresent();
    }

    /** Whether labs of this one's kind and runtime have a capability. */
    public boolean has(Capability capability) {
        return junit.isPresent() ? setup().has(capability) : capability.isOf(Optional.empty());
    }

    /** The students' methods that the tests of a JUnit lab trust. They may name tests that this manifest has left out. */
    public List<TrustedMethod> trustedMethods() {
        return junit.map(JUnitSettings::trustedMethods).orElse(List.of());
    }

    /** How a JUnit lab is compiled and run; the default for other labs. */
    public JUnitSetup setup() {
        return junit.map(JUnitSettings::setup).orElse(JUnitSetup.DEFAULT);
    }

    /** A lab that is not a JUnit lab. */
    public LabManifest(
            String id, String title, String version, String contract, String studentPackage, String entry,
            String solution, int skeletonFloor, long fuelPerTest, List<Part> parts, List<Test> tests,
            List<DesignRule> design, Guidance guidance) {
        this(
                id, title, version, contract, studentPackage, entry, solution, skeletonFloor, fuelPerTest, parts, tests, design,
                guidance, Optional.empty(), List.of(), List.of());
    }

    /**
     * A rule about how a submission is built. What breaks it is advice, with file and line; or, if a test stands for
     * the rule, that test fails.
     *
     * @param kind what is asked
     * @param classes the simple names of the outermost classes that it is about; none: all. For {@link Kind#NAMES}
     *     those that there must be
     * @param says a sentence for who breaks it
     * @param test the id of the test that stands for it, if it is worth points: a test whose body does nothing
     */
    public record DesignRule(Kind kind, List<String> classes, String says, Optional<String> test) {
        /** Copies the list. */
        public DesignRule {
            classes = List.copyOf(classes);
        }

        /** What a rule can ask. */
        public enum Kind {
            /** The classes use no port: time, chance and stores come from outside. */
            NO_PORTS,
            /** No classes depend on each other in a circle. */
            NO_CYCLES,
            /** No static field can change. */
            NO_MUTABLE_STATICS,
            /** There are classes of these names. */
            NAMES;

            /** As written in lab.json. */
            public String word() {
                return name().toLowerCase(Locale.ROOT).replace('_', '-');
            }
        }
    }

    /**
     * A part of a lab.
     *
     * @param id short and unique in the lab, for example {@code A}
     * @param title what people call it
     * @param points what its tests sum up to, in hundredths, at least 0
     */
    public record Part(String id, String title, int points) {}

    /**
     * A test of a lab.
     *
     * @param id short and unique in the lab, for example {@code A2}
     * @param part the id of the part that it belongs to
     * @param title what it shows, as students read it
     * @param visibility whether students have its source
     * @param points what it is worth, in hundredths, at least 0; 0 for a public test, except in a JUnit lab
     * @param schedules how many simulated runs it makes, at least 1
     * @param hint help for whoever fails it, empty if there is none
     * @param feedback how much a student learns of its failure
     * @param needs ids of tests that must have passed; otherwise this one is skipped
     * @param method where it is: {@code fully.qualified.Type#method}
     * @param hintFor the rules whose violation the hint describes; empty if the lab does not say
     */
    public record Test(
            String id,
            String part,
            String title,
            Visibility visibility,
            int points,
            int schedules,
            String hint,
            Feedback feedback,
            List<String> needs,
            String method,
            List<String> hintFor) {

        /** Copies the lists. */
        public Test {
            needs = List.copyOf(needs);
            hintFor = List.copyOf(hintFor);
        }

        /** A test that does not say which rules its hint is for. */
        public Test(
                String id, String part, String title, Visibility visibility, int points, int schedules, String hint,
                Feedback feedback, List<String> needs, String method) {
            this(id, part, title, visibility, points, schedules, hint, feedback, needs, method, List.of());
        }

        /** Whether students do not have it. */
        public boolean isHidden() {
            return visibility == Visibility.HIDDEN;
        }

        /** Whether it has points and is in the students' project all the same. */
        public boolean isOpen() {
            return visibility == Visibility.OPEN;
        }

        private Test opened() {
            return new Test(id, part, title, Visibility.OPEN, points, schedules, hint, feedback, needs, method, hintFor);
        }

        /** The same test with other points, in hundredths. */
        public Test withPoints(int others) {
            return new Test(id, part, title, visibility, others, schedules, hint, feedback, needs, method, hintFor);
        }

        /** The same test with another title. */
        public Test withTitle(String other) {
            return new Test(id, part, other, visibility, points, schedules, hint, feedback, needs, method, hintFor);
        }

        /** The same test, which needs others. */
        public Test withNeeds(List<String> others) {
            return new Test(id, part, title, visibility, points, schedules, hint, feedback, others, method, hintFor);
        }

        /** The fully qualified name of the class that the test is in. */
        public String type() {
            return method.substring(0, method.indexOf('#'));
        }

        Test placeholder(String nowhere) {
            return new Test(id, part, title, visibility, points, 1, hint, feedback, needs, nowhere, hintFor);
        }

        /** The same test for whoever runs it alone. */
        public Test withoutNeeds() {
            return withNeeds(List.of());
        }
    }

    /** Whether students have the source of a test. */
    public enum Visibility {
        /** In the skeleton, runs in the student's IDE. */
        PUBLIC,
        /** Is published only where the instructor opens it. */
        HIDDEN,
        /** A test with points that the instructor has put into the students' project, for practice. */
        OPEN;

        /** As written in lab.json and score.json. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** How much a student learns of the failure of a hidden test; each step includes those before it. */
    public enum Feedback {
        /** That it failed. */
        SCORE,
        /** The rule that was broken, and what its sentence says in general. */
        RULE,
        /** The lab author's hint. */
        HINT,
        /**
         * The same. The recording is for instructors, since what student code does in a hidden test can tell of it; of
         * a public test everybody sees it, whatever its level.
         */
        TRACE;

        /** As written in lab.json. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Whether a text can be the id of a lab. */
    public static boolean isId(String text) {
        return ManifestRules.LAB_ID.matcher(text).matches();
    }

    /**
     * Reads a manifest and checks all that can be checked without the lab's classes.
     *
     * @param file the lab.json
     * @return the manifest
     * @throws InvalidLab if the file cannot be read, or anything in it is wrong; names all problems
     */
    public static LabManifest read(Path file) {
        return ManifestReader.read(file, true);
    }

    /**
     * Reads the part of a manifest that people write: everything but the tests, which are generated from the lab's
     * test classes.
     *
     * @param file the lab.json; its {@code tests} may be missing or wrong
     * @return the manifest without tests
     * @throws InvalidLab if the file cannot be read, or anything but its tests is wrong
     */
    public static LabManifest readHead(Path file) {
        return ManifestReader.read(file, false);
    }

    /** This manifest with other tests, unchecked; {@link #problems} checks it. */
    public LabManifest withTests(List<Test> others) {
        return copy(parts, others, design, guidance, junit, rules);
    }

    /** This manifest with the tests that a lab's classes declare, stress tests among them; unchecked. */
    public LabManifest withDeclaredTests(List<Test> declared) {
        Map<Boolean, List<Test>> byStress = declared.stream()
                .collect(Collectors.partitioningBy(test -> test.part().equals(Guidance.STRESS.id())));
        return copy(parts, byStress.get(false), design, guidance.withStressTests(byStress.get(true)), junit, rules);
    }

    /** This manifest with one more part, unchecked. */
    public LabManifest withPart(Part part) {
        return withParts(Stream.concat(parts.stream(), Stream.of(part)).toList());
    }

    /** This manifest with other parts, unchecked. */
    public LabManifest withParts(List<Part> others) {
        return copy(others, tests, design, guidance, junit, rules);
    }

    /** This manifest with other stress tests beside its tests, unchecked. */
    public LabManifest offeringStressTests(List<Test> others) {
        return copy(parts, tests, design, guidance.withStressTests(others), junit, rules);
    }

    /** This manifest without its stress tests. */
    public LabManifest withoutStressTests() {
        return copy(parts, tests, design, guidance.withoutStressTests(), junit, rules);
    }

    /** This manifest with its stress tests in place of all others. There are no points in it. */
    public LabManifest withStressTests() {
        return StudentManifests.stressTests(this);
    }

    /** This manifest with the tests that students have, and the parts that they are in. Only open tests have points. */
    public LabManifest withPublicTests() {
        return StudentManifests.publicTests(this);
    }

    /**
     * This manifest as it may be published. Of hidden tests it has what students are told anyway: ids, titles,
     * points, hints, and what they need. It holds as this one does, but there is nothing to run hidden tests by.
     */
    public LabManifest forStudents() {
        return StudentManifests.published(this);
    }

    /** This manifest with these hidden tests {@linkplain Visibility#OPEN opened}. */
    public LabManifest opening(Collection<Test> opened) {
        return withTests(tests.stream().map(test -> opened.contains(test) ? test.opened() : test).toList());
    }

    /**
     * What is wrong with this manifest: points that do not add up, names that nobody bears, needs that can never be
     * met.
     *
     * @param place what the sentences begin with, usually the path of the file
     * @return one sentence a problem; empty if all is well
     */
    public List<String> problems(String place) {
        return new ManifestRules(this, place).problems();
    }

    /** The tests and then the stress tests. */
    public List<Test> declaredTests() {
        return Stream.concat(tests.stream(), guidance.stress().stream()).distinct().toList();
    }

    /** The test, stress test or {@linkplain #entries entry} of a rule or goal of this id, if there is one. */
    public Optional<Test> test(String testId) {
        return Stream.concat(tests.stream(), guidance.stress().stream()).filter(test -> test.id().equals(testId)).findFirst()
                .or(() -> rule(testId).filter(rule -> !rule.isAdvice()).map(CodeRule::entry))
                .or(() -> goal(testId).map(Goal::entry));
    }

    /**
     * The part of this id.
     *
     * @throws IllegalArgumentException if there is none, which a checked manifest rules out for its tests' parts
     */
    public Part part(String partId) {
        return parts.stream()
                .filter(part -> Objects.equals(part.id(), partId))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("lab %s has no part \"%s\"".formatted(id, partId)));
    }

    /** The {@linkplain #entries entries} of a part, in their order. */
    public List<Test> testsOf(Part part) {
        return entries().stream().filter(test -> test.part().equals(part.id())).toList();
    }

    /** The text of the lab.json that states this manifest: UTF-8, LF, two spaces, fields in a fixed order. */
    public String json() {
        return ManifestWriter.json(this);
    }
}
