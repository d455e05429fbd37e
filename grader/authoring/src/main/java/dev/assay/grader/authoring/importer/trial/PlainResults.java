package dev.assay.grader.authoring.importer.trial;

import dev.assay.exam.protocol.PlainEvent;
import dev.assay.grader.authoring.importer.assemble.TestList;
import dev.assay.grader.authoring.importer.assemble.UnselectedTests;
import dev.assay.grader.authoring.importer.cases.CaseTests;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.junit.TestMethod;
import dev.assay.grader.input.lab.LabManifest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What JUnit did with the unchanged project in the sandbox. Methods are named as in a manifest. */
public final class PlainResults {
    /** About ten seconds, in the signs of life that a run sends twice a second. */
    private static final int LONG_TICKS = 20;

    /** Tests that compute for less than this end before the JVM's optimizing compiler has paid for its work. */
    private static final Duration LONG_COMPUTATION = Duration.ofSeconds(20);

    /** For each method that began, how many cases ended. */
    final Map<String, Integer> cases = new TreeMap<>();

    /** For each method that failed, the class of its first exception. */
    public final Map<String, String> failed = new TreeMap<>();

    final Set<String> skipped = new TreeSet<>();

    /** The methods and classes that exceeded the limit on CPU time. */
    public final Set<String> slow = new TreeSet<>();

    /** The methods and classes in which the process ended. */
    final Set<String> unfinished = new TreeSet<>();

    /** For each method or class that was stopped because it only waited, how long it had waited. */
    final Map<String, String> idle = new TreeMap<>();

    /** By path in the private folder. */
    final Map<String, FileUse> files = new TreeMap<>();

    /** The paths of the events of the same names. */
    final Set<String> openedBySolution = new HashSet<>();

    final Set<String> namedByTests = new HashSet<>();

    private final Set<String> reloading = new HashSet<>();
    private final Set<String> loaded = new HashSet<>();

    /** By test or class, something that it has done and that only the standard runtime offers. */
    private final Map<String, String> standardUses = new TreeMap<>();

    /** The tests and classes that have opened a socket. */
    private final Set<String> socketUsers = new TreeSet<>();

    private final Map<String, Integer> ticks = new TreeMap<>();
    private final Map<String, Long> cpuNanos = new TreeMap<>();
    private String thrown = "";

    /** The class of the order that is running, and its method or else the class again. */
    public String type = "";

    String running = "";

    /** What has happened to a file until it was first overwritten. */
    static final class FileUse {
        /** The class of the order that opened it first, or else the one that inspected it first. */
        String firstClass;

        /** The methods and classes for which it matters what the file was at the start. */
        final Set<String> dependents = new HashSet<>();

        boolean isRead;
        boolean isChanged;
        private boolean isReplaced;
        private boolean isOpened;

        FileUse(String firstClass) {
            this.firstClass = firstClass;
        }
    }

    void take(PlainEvent event) {
        String subject = event.subject();
        switch (event.kind()) {
            case CLASS -> {
                type = subject;
                running = subject;
            }
            case STARTED -> {
                running = subject;
                cases.putIfAbsent(subject, 0);
            }
            case FINISHED -> running = type;
            case CASE -> cases.merge(subject, 1, Integer::sum);
            case THROWN -> thrown = subject;
            case FAILED -> failed.putIfAbsent(subject, thrown);
            case SKIPPED -> skipped.add(subject);
            case TOO_SLOW -> slow.add(running);
            case IDLE -> idle.put(running, subject);
            case LOADED -> loaded.add(subject);
            case OPENED_BY_PATH -> standardUses.put(running, "uses files");
            case OPENED_BY_SOLUTION -> openedBySolution.add(subject);
            case NAMED_BY_TEST -> namedByTests.add(subject);
            case OPENED_SOCKET -> socketUsers.add(running);
            case DEFINED -> standardUses.put(running, "uses a class loader of its own");
            case RELOADED -> reloading.add(running);
            case INSPECTED, READ, UPDATED, REPLACED -> {
                FileUse use = files.computeIfAbsent(subject, _ -> new FileUse(type));
                // Walking a folder inspects every file in it, which must not make the hidden tests' data public.
                if (!use.isOpened && event.kind() != PlainEvent.Kind.INSPECTED) {
                    use.isOpened = true;
                    use.firstClass = type;
                }
                use.isReplaced |= event.kind() == PlainEvent.Kind.REPLACED;
                use.isChanged |= use.isReplaced || event.kind() == PlainEvent.Kind.UPDATED;
                if (event.kind() == PlainEvent.Kind.REPLACED || event.kind() == PlainEvent.Kind.UPDATED) {
                    standardUses.put(running, "uses files");
                }
                use.isRead |= event.kind() == PlainEvent.Kind.READ;
                if (!use.isReplaced) {
                    use.dependents.add(running);
                }
            }
            case WORKING -> {
                ticks.merge(running, 1, Integer::sum);
                cpuNanos.merge(running, Long.parseLong(subject), Long::sum);
            }
            case DONE -> {}
        }
    }

    /**
     * Why a test or class that has not failed needs the standard runtime. With sockets, a failed one counts too, because it
     * may only have met a port that an earlier test left open.
     */
    Optional<String> needForStandardRuntime() {
        return useOfFilesOrLoaders().or(this::socketUse);
    }

    Optional<String> useOfFilesOrLoaders() {
        return standardUses.keySet().stream()
                .filter(name -> !failed.containsKey(name))
                .map(name -> name + " " + standardUses.get(name))
                .findFirst();
    }

    Optional<String> socketUse() {
        return socketUsers.stream()
                // A suite opens sockets too, but it is no part of the lab.
                .min(Comparator.comparing(name -> !cases.containsKey(name)))
                .map(name -> name + " uses sockets");
    }

    /** Whether the tests that have passed needed much CPU time in all. */
    public boolean computesLong() {
        return cpuNanos.keySet().stream()
                        .filter(this::passes)
                        .mapToLong(cpuNanos::get)
                        .sum()
                >= LONG_COMPUTATION.toNanos();
    }

    /** False only if a complete run did without this class, which has a binary or an internal name. */
    public boolean mayNeed(String name) {
        return loaded.isEmpty() || !unfinished.isEmpty() || loaded.contains(name.replace('.', '/'));
    }

    /** Whether the run has loaded the class with this internal name. */
    boolean hasLoaded(String name) {
        return loaded.contains(name);
    }

    /** Whether the run asked for a connection to a database, and a test failed. */
    public boolean failsWithJdbc() {
        return !failed.isEmpty() && hasLoaded("java/sql/DriverManager");
    }

    public boolean fails(LabManifest.Test test) {
        return failed.containsKey(test.method());
    }

    /** JUnit 4's timeouts count elapsed time, so on a busy machine they say little about a test. */
    boolean timesOut(LabManifest.Test test) {
        return "org.junit.runners.model.TestTimedOutException".equals(failed.get(test.method()));
    }

    /** Whether the test ran for a long time and then failed, so that giving it more time could cost minutes. */
    boolean failsSlowly(LabManifest.Test test) {
        return fails(test) && ticks.getOrDefault(test.method(), 0) >= LONG_TICKS;
    }

    /** Whether the test or its class was stopped because it only waited, or the test has passed after polling for long. */
    public boolean waitsLong(LabManifest.Test test) {
        String method = test.method();
        boolean polls = passes(method)
                && ticks.getOrDefault(method, 0) >= 4 * LONG_TICKS
                && cpuNanos.get(method) < LONG_COMPUTATION.toNanos();
        return polls || idle.containsKey(method) || idle.containsKey(UnselectedTests.outermost(method));
    }

    /** Whether JUnit ignored the test, or gave it up because of an assumption. */
    public boolean skips(LabManifest.Test test) {
        return skipped.contains(test.method()) && !fails(test);
    }

    /** Whether a build would not fail because of this test. */
    public boolean isOptional(LabManifest.Test test, TestList tests) {
        return skips(test)
                || (fails(test)
                        && tests.methods().stream()
                                .filter(TestMethod::isDisabled)
                                .anyMatch(one -> one.method().equals(test.method())));
    }

    /** Whether at least one test has passed. */
    public boolean passesAny() {
        return cases.keySet().stream().anyMatch(this::passes);
    }

    public boolean passes(String method) {
        return cases.containsKey(method)
                && !failed.containsKey(method)
                && !skipped.contains(method)
                && !unfinished.contains(method);
    }

    /** Whether JUnit found the method in the classes that it was given. */
    public boolean found(String method) {
        return cases.containsKey(method) || failed.containsKey(method) || skipped.contains(method);
    }

    /** Whether the test read a class file that had already been loaded. */
    public boolean reloads(LabManifest.Test test) {
        return reloading.contains(test.method()) || reloading.contains(UnselectedTests.outermost(test.method()));
    }

    /** The tests that pass in both runs, but with another number of cases, a line each. */
    List<String> otherCases(ReferenceRun run) {
        Map<String, Integer> ours = new TreeMap<>(run.cases());
        return ours.keySet().stream()
                .filter(method -> passes(method) && !cases.get(method).equals(ours.get(method)))
                .map(method -> "%s runs %s, but %d in plain JUnit"
                        .formatted(method, Wording.count(ours.get(method), "case"), cases.get(method)))
                .toList();
    }

    /** The methods that JUnit has run, and that are not among these tests. */
    public List<String> missingFrom(TestList tests) {
        Set<String> missing = new TreeSet<>(cases.keySet());
        tests.methods().forEach(test -> missing.remove(test.method()));
        return List.copyOf(missing);
    }

    /** Every difference between the runs, a line each. */
    public List<String> differences(ReferenceRun run, TestList tests) {
        List<String> lines = new ArrayList<>(otherCases(run));
        missingFrom(tests).forEach(method -> lines.add(method + " runs in plain JUnit, but is not a test of the lab"));
        for (LabManifest.Test test : run.manifest().tests()) {
            boolean passes = !run.failures().containsKey(test);
            if (passes != passes(test.method()) && !CaseTests.isTestClass(test.type())) {
                String failure = timesOut(test) ? "times out only" : "fails only";
                String result = !passes ? "passes only" : fails(test) ? failure : "does not run to its end";
                lines.add("%s %s in JUnit's run of the unchanged project".formatted(test.method(), result));
            }
        }
        return lines;
    }
}
