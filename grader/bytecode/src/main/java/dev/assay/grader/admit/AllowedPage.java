package dev.assay.grader.admit;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What students read: what there is of the JDK, topic by topic, and what is missing on purpose. */
public final class AllowedPage {
    private AllowedPage() {}

    /** The page, in Markdown, as the two tables of this package state it. */
    public static String markdown() {
        return markdown(AllowList.standard(), Replacements.standard());
    }

    static String markdown(AllowList allowed, Replacements refused) {
        StringBuilder page = new StringBuilder(
                """
                # What you may use
                Write ordinary Java. Your code runs in a deterministic simulation, so it may not use the real clock, threads or files.
                The report lists each forbidden use with its file, line, reason and replacement. Only the tests that reach a forbidden use
                fail. However, no test can run if a class has a forbidden supertype or a native method.

                ## Differences from a normal JVM
                - **Each simulated process has its own static fields**, as if it ran on its own machine, and loses them in a crash. This
                  also applies to the fields of enums and of `Solution`. In your IDE, all processes share them.
                - **Assay counts instructions, not seconds.** Each test allows many times the instructions and memory that a good solution
                  needs. Calls may nest 9,000 deep. A run may allocate 256 MB in total, garbage included. If your code exceeds a budget,
                  the test fails and reports the line.
                - **Simulated time does not advance while your code runs**, except while it waits for something that your lab provides.
                - **Names that contain a dollar sign** are reserved for the compiler.

                ## Allowed
                | Topic | What you may use |
                |---|---|
                """);
        allowed.topics().forEach(topic -> page.append(row(topic.title(), String.join(" ", topic.words()))));
        page.append("\n## Not allowed\n| Topic | What to avoid, and its replacement |\n|---|---|\n");
        refused.topics().forEach(topic ->
                page.append(row(topic.title(), LabAlternatives.ALL.in(String.join(" ", topic.words())))));
        return page.append("\nThis is version %d of the allow-list.\n".formatted(allowed.version())).toString();
    }

    /** The page for JUnit labs. A topic of their allow-list replaces the standard topic of the same title. */
    public static String markdownForJUnitLabs() {
        Map<String, String> topics = new LinkedHashMap<>();
        for (AllowList list : List.of(AllowList.standard(), AllowList.forJUnitLabs())) {
            list.topics().forEach(topic -> topics.put(topic.title(), String.join(" ", topic.words())));
        }
        StringBuilder page = new StringBuilder(
                """
                # What you may use in a JUnit lab
                Write ordinary Java. So that every run gives the same result, your code may not use threads, files, the network,
                windows, reflection, `System.exit` or libraries that the lab does not supply. The report lists each forbidden use with its file, line, reason
                and replacement. Only the tests that reach a forbidden use fail. However, no test can run if a class that the tests
                need has a forbidden supertype, such as `JFrame`, or uses a class that has one.

                Assay counts instructions, not seconds. Each test allows many times the instructions and memory that a good solution
                needs. Calls may nest 25,000 deep. If your code exceeds a budget, the test fails and reports the line.

                | Topic | What you may use |
                |---|---|
                """);
        topics.forEach((title, words) -> page.append(row(title, words)));
        page.append("""

                ## In a lab with simulated threads
                You may also use what the row **Threads** below lists. A data race fails the test, unless your lab says otherwise.

                ## In the standard runtime
                If your report names the standard runtime, your code runs on an ordinary JVM with real time and randomness. Each test
                gets about 10 seconds of CPU time, 512 MB of memory and a folder of 256 MB. You may also use:

                | Topic | What you may use |
                |---|---|
                """);
        for (String additions : List.of("allow-list-threads.txt", "allow-list-standard.txt")) {
            new AllowList(AdmissionTexts.lines(additions)).topics()
                    .forEach(topic -> page.append(row(topic.title(), String.join(" ", topic.words()))));
        }
        return page.toString();
    }

    private static String row(String title, String words) {
        return "| **%s** | %s |\n".formatted(title, words);
    }
}
