package dev.assay.exam.protocol;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a child is to do, and all that it gets to know. The lab's and the exam's own classes are on its class path; the
 * submission comes as bytes in here.
 *
 * @param mode what to do
 * @param labId the lab, for messages
 * @param solutionType fully qualified name of the lab's solution interface
 * @param entry fully qualified name of the class through which tests reach a solution
 * @param rootSeed what all randomness of public tests is derived from, the same as at home
 * @param hiddenRootSeed what all randomness of hidden tests is derived from; a course can have its own
 * @param seedFactor how many times as many schedules are run as the tests ask for, at least 1
 * @param fuelPerTest how much fuel student code may spend in one test, at least 1
 * @param tests the tests to run, in this order
 * @param publicJar path of the jar with the lab's public tests, for discovery; empty if there is none
 * @param hiddenJar path of the jar with the lab's hidden tests, for discovery; empty if there is none
 * @param submission the submission's classes by binary name ({@code raft.RaftServer$Vote})
 * @param reference the reference solution's classes, by the same names; empty if no test asks for it
 * @param traces which results come with a trace
 * @param replay the run that the tests make instead of their own schedules; for {@link Mode#REPLAY} only
 */
public record ExaminationOrder(
        Mode mode,
        String labId,
        String solutionType,
        String entry,
        long rootSeed,
        long hiddenRootSeed,
        int seedFactor,
        long fuelPerTest,
        List<Test> tests,
        String publicJar,
        String hiddenJar,
        SortedMap<String, byte[]> submission,
        SortedMap<String, byte[]> reference,
        Tracing traces,
        Optional<ReplayOrder> replay)
        implements Frame {

    /** The root seed when nobody states another, in a child and in an IDE alike. */
    public static final long STANDARD_ROOT_SEED = 0x0A55A5EEDL;

    /** What the ids of a student's own tests begin with. */
    public static final String OWN_PREFIX = "own.";

    /** Marks the classes of a student's own tests among those of the submission; no class name has a colon. */
    public static final String OWN_CLASS = "own:";

    /** Marks the classes that differ in the copy of a submission that open tests use in place of the reference solution. */
    public static final String BORROWED_CLASS = "borrowed:";

    /** The class that the grader adds to a submission to measure coverage. It must be loaded again for each test. */
    public static final String COVERAGE_PROBE = "dev.assay.grader.authoring.coverage.BlockProbe";

    /** In a JUnit lab, marks the rewritten classes of the lab's tests among those of the submission. */
    public static final String TEST_CLASS = "test:";

    /** In a JUnit lab, marks a resource of the tests, by its path. */
    public static final String RESOURCE = "resource:";

    /** In the standard runtime, marks a resource that only hidden tests get. */
    public static final String HIDDEN_RESOURCE = "hidden-resource:";

    /** The path of a resource starts with this if it is a file of the tests' working folder. */
    public static final String WORKING_FILE = "ASSAY-FILES/";

    /** An empty working file of this name only stands for its folder. */
    public static final String FOLDER_MARK = ".keep";

    /** In a JUnit lab, marks a system property of the tests, by its name. Its bytes are the value, in UTF-8. */
    public static final String PROPERTY = "property:";

    /** In the standard runtime, the system property of the test process that names the jar with the lab's libraries. */
    public static final String LIBRARIES_PROPERTY = "assay.libraries";

    /** In a JUnit lab, an empty entry that says that the submission is the reference solution of an import. */
    public static final String IS_REFERENCE = "reference:";

    /** In a JUnit lab, an empty entry that asks for the coverage of the passing cases of each test that fails. */
    public static final String MEASURES_COVERAGE = "coverage:";

    /** In a JUnit lab, an empty entry that gives each test its own random numbers. */
    public static final String SEED_PER_TEST = "seed-per-test:";

    /** In a JUnit lab, marks an empty entry with the name of a class that the course supplies. */
    public static final String SUPPLIED_CLASS = "supplied:";

    /** The prefix of an empty entry for each class that the course wrote, and not the student. */
    public static final String GIVEN_CLASS = "given:";

    /** In a JUnit lab, marks a test class that cannot be used with this submission. Its bytes say why, in UTF-8. */
    public static final String UNUSABLE_CLASS = "unusable:";

    /** Marks a test class with methods that its other tests run without. Its bytes are their names, joined by slashes, in UTF-8. */
    public static final String STANDALONE_TESTS = "standalone:";

    /** Copies the collections, not the class files. */
    public ExaminationOrder {
        tests = List.copyOf(tests);
        submission = Collections.unmodifiableSortedMap(new TreeMap<>(submission));
        reference = Collections.unmodifiableSortedMap(new TreeMap<>(reference));
        if (replay.isPresent() != (mode == Mode.REPLAY)) {
            throw new IllegalArgumentException("a run to repeat belongs to the mode REPLAY, and only to it");
        }
    }

    /** An order without traces and repetitions, with one seed for all tests. */
    public ExaminationOrder(
            Mode mode,
            String labId,
            String solutionType,
            String entry,
            long rootSeed,
            int seedFactor,
            long fuelPerTest,
            List<Test> tests,
            String publicJar,
            String hiddenJar,
            SortedMap<String, byte[]> submission,
            SortedMap<String, byte[]> reference) {
        this(
                mode, labId, solutionType, entry, rootSeed, rootSeed, seedFactor, fuelPerTest, tests, publicJar,
                hiddenJar, submission, reference, Tracing.NONE, Optional.empty());
    }

    /** The same order with another seed for hidden tests. */
    public ExaminationOrder withHiddenSeed(long seed) {
        return new ExaminationOrder(
                mode, labId, solutionType, entry, rootSeed, seed, seedFactor, fuelPerTest, tests, publicJar, hiddenJar,
                submission, reference, traces, replay);
    }

    /** The classes that a test runs on: the submission's, and for a student's own test those of such tests too. */
    public SortedMap<String, byte[]> classesFor(Test test) {
        SortedMap<String, byte[]> classes = new TreeMap<>();
        submission.forEach((name, bytes) -> {
            if (!name.startsWith(GIVEN_CLASS) && !name.startsWith(BORROWED_CLASS) && (test.isOwn() || !name.startsWith(OWN_CLASS))) {
                classes.putIfAbsent(name.substring(name.indexOf(':') + 1), bytes);
            }
        });
        return classes;
    }

    /** The classes of that copy for a test of the lab; empty if the order has no such copy. */
    public SortedMap<String, byte[]> borrowedClasses(Test test) {
        SortedMap<String, byte[]> marked = submission.subMap(BORROWED_CLASS, BORROWED_CLASS + Character.MAX_VALUE);
        SortedMap<String, byte[]> classes = marked.isEmpty() || test.isOwn() ? new TreeMap<>() : classesFor(test);
        classes.replaceAll((name, bytes) -> marked.getOrDefault(BORROWED_CLASS + name, bytes));
        return classes;
    }

    /** Whether the course wrote a class of the submission. A lambda counts as part of its class. */
    public boolean isGiven(Class<?> type) {
        return submission.containsKey(GIVEN_CLASS + type.getName().replaceFirst("\\$\\$.*", ""));
    }

    /** Whether the tests are ordinary JUnit tests, which call the submission directly and travel with it. */
    public boolean isJUnit() {
        return solutionType.isEmpty();
    }

    /** What all randomness of a test is derived from. */
    public long rootSeedOf(Test test) {
        return test.isHidden() ? hiddenRootSeed : rootSeed;
    }

    /** The same order, and failures are to be made small and recorded. */
    public ExaminationOrder tracing() {
        return tracing(Tracing.FAILURES);
    }

    /** The same order with traces of these results. */
    public ExaminationOrder tracing(Tracing wanted) {
        return new ExaminationOrder(
                mode, labId, solutionType, entry, rootSeed, hiddenRootSeed, seedFactor, fuelPerTest, tests, publicJar,
                hiddenJar, submission, reference, wanted, replay);
    }

    /** Whether failures are shrunk and recorded. */
    public boolean withTraces() {
        return traces != Tracing.NONE;
    }

    /** The same for one test. Traces share a budget, so none is left out before the last public test. */
    public boolean withTraceOf(String testId) {
        return traces == Tracing.PUBLIC_FAILURES
                ? !tests.stream().dropWhile(test -> !test.id().equals(testId)).allMatch(Test::isHidden)
                : withTraces();
    }

    /** An order for the same tests to make this one run only. */
    public ExaminationOrder repeating(ReplayOrder run) {
        return new ExaminationOrder(
                Mode.REPLAY, labId, solutionType, entry, rootSeed, hiddenRootSeed, seedFactor, fuelPerTest, tests,
                publicJar, hiddenJar, submission, reference, traces, Optional.of(run));
    }

    /** Which data races fail a test. */
    public enum Races {
        /** Every race. */
        ALL,
        /** All but those between two test lines. */
        IN_SUBMISSION,
        /** None; the first is reported as advice. */
        NONE
    }

    /** What the simulated network may do to the data of sockets. */
    public enum NetworkFault {
        /** TCP data is divided at any byte. */
        SPLIT,
        /** A datagram does not arrive. */
        LOSE,
        /** A datagram arrives twice. */
        DUPLICATE,
        /** A datagram arrives after a later one. */
        REORDER;

        /** As written in lab.json. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** How a test runs with simulated threads: under at most this many schedules, and at least one. */
    public record Threads(int schedules, Races failingRaces, Set<NetworkFault> faults) {
        /** The rule of a data race. */
        public static final String DATA_RACE = "DATA_RACE";

        /** Copies the faults into a set that iterates in the order of their declaration. */
        public Threads {
            faults = faults.isEmpty() ? Set.of() : Collections.unmodifiableSet(EnumSet.copyOf(faults));
        }
    }

    /** What a child can be asked for. */
    public enum Mode {
        /** Run tests on a submission. */
        EXAMINE,
        /** Say which tests a lab has. */
        DISCOVER,
        /** Let one run of a test happen again on a submission. */
        REPLAY
    }

    /**
     * A test to run.
     *
     * @param id the test's id
     * @param part the id of its part
     * @param title what it shows: all that may be said of a hidden test's own assertions
     * @param method where it is: {@code fully.qualified.Type#method}
     * @param isHidden whether students do not have its source
     * @param needs ids of tests that must have passed, or this one is skipped
     * @param minFuel in a JUnit lab, the instructions that this test may spend whatever earlier tests have spent
     * @param runsWithClass in a JUnit lab, whether it relies on the tests that JUnit runs before it in its class
     * @param timeoutFactor in a JUnit lab, by what the test's declared timeouts are multiplied; 0 if they do not apply
     * @param waitSeconds in the standard runtime, how long the test may be idle; 0 if that follows from {@code minFuel}
     * @param threads present in a lab with simulated threads
     */
    public record Test(
            String id, String part, String title, String method, boolean isHidden, List<String> needs, long minFuel,
            boolean runsWithClass, int timeoutFactor, int waitSeconds,
            Optional<Threads> threads) {
        /** A test without a part that is not one of a JUnit lab. */
        public Test(String id, String title, String method, boolean isHidden, List<String> needs) {
            this(id, "", title, method, isHidden, needs, 0, false, 0, 0, Optional.empty());
        }

        /** Copies the list. */
        public Test {
            needs = List.copyOf(needs);
        }

        /** Whether a student has written it. Its class then comes with those of the submission. */
        public boolean isOwn() {
            return id.startsWith(OWN_PREFIX);
        }
    }
}
