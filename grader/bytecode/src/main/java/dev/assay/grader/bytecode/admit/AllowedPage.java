package dev.assay.grader.bytecode.admit;

import dev.assay.grader.input.lab.JUnitRuntime;
import dev.assay.grader.input.lab.JUnitSetup;
import dev.assay.grader.input.lab.LabManifest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What students read: what there is of the JDK, topic by topic, and what is missing on purpose. */
public final class AllowedPage {
    private static final String DATABASES = """

            ## Databases
            This lab also allows `java.sql`, `javax.sql`, and `Class.forName` for its driver. Each test starts with the original data.
            """;

    private static final String BUDGETS = """
            Assay counts instructions, not seconds. Each test allows many times the instructions and memory that a good solution
            needs. Calls may nest 25,000 deep. If your code exceeds a budget, the test fails and reports the line.
            """;

    private static final String LIBRARY = """
            - **Library results are reproducible.** Identity hash codes, thread ids, unspecified orders, exception messages and the
              last bit of `Math` functions may differ. `printStackTrace` prints only the exception and its causes. Date patterns
              may have 200 characters, and number formats pad to at most 340 digits.
            """;
    private static final String NO_THREADS = """
            - **`Thread.interrupt` has no effect**, and `wait` and `notify` may not check that you hold the monitor.
            """;

    private static final String EXCLUSIONS = """

            ## Excluded classes and members
            Where this page allows a class or a package, you may use all of it except what is listed here, and except members
            that take or return an excluded class. A class whose constructor is excluded cannot be extended.

            """;

    private AllowedPage() {}

    /** The page, in Markdown, as the two tables of this package state it. */
    public static String markdown() {
        return markdown(AllowList.forContractLabs(), Replacements.forContractLabs());
    }

    static String markdown(AllowList allowed, Replacements refused) {
        StringBuilder page = new StringBuilder(
                """
                # What you may use
                Write ordinary Java. In a simulation lab, your code may not use the real clock, threads or files. For other labs, run `./assay allowed`.
                `./assay check --all` lists each forbidden use with its file, line, reason and replacement. Only the tests that reach a forbidden use
                fail. However, no test can run if a class has a native method.

                ## Differences from a normal JVM
                - **Each simulated process has its own static fields**, as if it ran on its own machine, and loses them in a crash. This
                  also applies to the fields of enums and of `Solution`. In your IDE, all processes share them.
                - **Assay counts instructions, not seconds.** Each test allows many times the instructions and memory that a good solution
                  needs. Calls may nest 9,000 deep. A run may allocate 256 MB in total, garbage included. If your code exceeds a budget,
                  the test fails and reports the line.
                - **Simulated time does not advance while your code runs**, except while it waits for something that your lab provides.
                - **Class names with a dollar sign** are reserved for the compiler. A nested class may have single ones inside its name.
                """ + LIBRARY + NO_THREADS + """

                ## Allowed
                | Topic | What you may use |
                |---|---|
                """);
        allowed.topics().forEach(topic -> page.append(row(topic.title(), String.join(" ", topic.words()))));
        page.append("\n## Not allowed\n| Topic | What to avoid, and its replacement |\n|---|---|\n");
        refused.topics().forEach(topic ->
                page.append(row(topic.title(), LabAlternatives.ALL.in(String.join(" ", topic.words())))));
        page.append(EXCLUSIONS).append(exclusions(allowed.exclusions(), refused));
        return page.append("\nThis is version %d of the allow-list.\n".formatted(allowed.version())).toString();
    }

    /** The manual's page for JUnit labs: the default runtime, and then what the other two add. */
    public static String markdownForJUnitLabs() {
        List<AllowList.Exclusion> further = new ArrayList<>(AllowList.of(JUnitRuntime.STANDARD).exclusions());
        further.removeAll(AllowList.forJUnitLabs().exclusions());
        return markdown(JUnitRuntime.DETERMINISTIC) + """

                ## In the other runtimes
                The rules above are those of the default runtime. A lab with simulated threads also allows the rows **Threads** and **Sockets**.
                The standard runtime allows all of these rows, without the limits of **Sockets**, and has real time and randomness. What these rows allow is not excluded
                there, apart from the exclusions in the last table. In a student project, this page
                and `./assay allowed` show only the rules of that lab.

                """ + table(topics(List.of(threads(), sockets(), standardRuntime())))
                + "\n" + exclusions(further, Replacements.of(JUnitRuntime.STANDARD));
    }

    /** The page for one JUnit lab. */
    public static String markdown(LabManifest lab) {
        JUnitSetup setup = lab.setup();
        String page = !setup.allowsAll() ? markdown(setup.runtime()) : """
                # What you may use in a JUnit lab
                Write ordinary Java. This lab allows all classes of the JDK and of the libraries that it supplies.

                Your code is graded in a sandbox, where it cannot reach other hosts, open windows, start programs, create links, change
                permissions, or open files outside its own folder. Do not use native code or `Unsafe`. A test fails if it reaches
                `System.exit`. Each test gets about 10 seconds of CPU time, 512 MB of memory and a folder of 256 MB.

                Staff can see where your code uses reflection, class loaders, native code or file descriptors.
                """;
        return page.replace("512 MB of memory", setup.project().heapMegabytes() + " MB of memory")
                + (setup.usesDatabase() ? DATABASES : "") + FaultSection.of(lab);
    }

    /** The page for a runtime's allow-list. A topic of a later allow-list replaces the earlier topic of the same title. */
    public static String markdown(JUnitRuntime runtime) {
        List<AllowList> lists = new ArrayList<>(List.of(AllowList.forContractLabs(), AllowList.forJUnitLabs()));
        lists.addAll(switch (runtime) {
            case DETERMINISTIC -> List.of();
            case THREADS -> List.of(threads(), sockets());
            case STANDARD -> List.of(threads(), standardRuntime());
        });
        Map<String, String> topics = topics(lists);
        if (runtime != JUnitRuntime.DETERMINISTIC) {
            topics.replace("Concurrency", "Locks, conditions, `wait` and `notify`, `volatile`, atomics and concurrent collections.");
            topics.replace("Functions and streams", "`java.util.function` and `java.util.stream`.");
        }
        if (runtime == JUnitRuntime.STANDARD) {
            topics.replace("Randomness", "`Random`, `Math.random()` and `UUID.randomUUID()`.");
            topics.replace("Dates and times", "`java.time`, `Date`, `Calendar`, `SimpleDateFormat`, the system clock and `Thread.sleep`.");
            topics.replace("The machine", "System properties, with those that the lab sets. `System.console()` is null, and the time zone is UTC.");
            topics.replace("Regular expressions", "`Pattern` and `Matcher`.");
        }
        String forbidden = switch (runtime) {
            case DETERMINISTIC -> "threads, files, the network";
            case THREADS -> "files, other hosts";
            case STANDARD -> "other hosts";
        };
        String limits = switch (runtime) {
            case DETERMINISTIC -> BUDGETS + "\n" + LIBRARY + NO_THREADS;
            case THREADS -> BUDGETS + """

                    Your threads are simulated: Assay runs one at a time, and repeats each test under many schedules. A deadlock
                    fails the test. So does a data race, unless your lab says otherwise.

                    """ + LIBRARY;
            case STANDARD -> """
                    Your code runs on an ordinary JVM with real time and randomness. Each test gets about 10 seconds of CPU time,
                    512 MB of memory and a folder of 256 MB. Your handout may allow further classes of the JDK.
                    """;
        };
        return """
                # What you may use in a JUnit lab
                Write ordinary Java. Your code may not use %s,
                windows, reflection, `System.exit` (unless the lab has input and output cases) or libraries that the lab does not supply. `./assay check --all` lists each forbidden use with its file, line, reason
                and replacement. Only the tests that reach a forbidden use fail. A class that extends a forbidden class, such as `JFrame`,
                fails only the tests that create an instance of it. A class name may not start or end with `$`, have two in a row, or begin with
                the name of a class of the course and `$`. A test fails if it reaches a field or method that is named like a generated one,
                such as `access$000`, `this$0` or `a$$b`.

                """.formatted(forbidden) + limits + "\n" + table(topics)
                + EXCLUSIONS + exclusions(AllowList.of(runtime).exclusions(), Replacements.of(runtime));
    }

    /** A table with one row for each reason. */
    private static String exclusions(List<AllowList.Exclusion> exclusions, Replacements refused) {
        Map<String, String> byReason = new LinkedHashMap<>();
        exclusions.forEach(one -> byReason.merge(refused.reason(one), "`" + shown(one) + "`", (names, next) -> names + ", " + next));
        StringBuilder table = new StringBuilder("| Excluded | Reason |\n|---|---|\n");
        byReason.forEach((reason, names) -> table.append("| %s | %s |\n".formatted(names, reason)));
        return table.toString();
    }

    private static String shown(AllowList.Exclusion excluded) {
        String type = ClassNameForms.shown(excluded.className().substring(excluded.className().lastIndexOf('.') + 1));
        if (excluded.memberName().equals("<init>")) {
            return excluded.member().replace("new", "new " + type);
        }
        return excluded.member().isEmpty() ? type : type + "." + excluded.member();
    }

    private static AllowList threads() {
        return new AllowList(AdmissionTexts.lines("allow-list-threads.txt"));
    }

    private static AllowList sockets() {
        return new AllowList(AdmissionTexts.lines("allow-list-sockets.txt"));
    }

    private static AllowList standardRuntime() {
        return new AllowList(AdmissionTexts.lines("allow-list-standard.txt"));
    }

    private static Map<String, String> topics(List<AllowList> lists) {
        Map<String, String> topics = new LinkedHashMap<>();
        for (AllowList list : lists) {
            list.topics().forEach(topic -> topics.put(topic.title(), String.join(" ", topic.words())));
        }
        return topics;
    }

    private static String table(Map<String, String> topics) {
        StringBuilder table = new StringBuilder("| Topic | What you may use |\n|---|---|\n");
        topics.forEach((title, words) -> table.append(row(title, words)));
        return table.toString();
    }

    private static String row(String title, String words) {
        return "| **%s** | %s |\n".formatted(title, words);
    }
}
