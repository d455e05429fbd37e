package dev.assay.grader.admit;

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

    private static String row(String title, String words) {
        return "| **%s** | %s |\n".formatted(title, words);
    }
}
