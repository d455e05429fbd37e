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
                Write ordinary Java. Your code runs inside a simulation, so that every run can be repeated exactly; only what reaches
                out of it is missing. The report lists each forbidden use with file, line, reason and replacement, so there is no need to
                learn this page. Only tests that reach such a place fail; with a forbidden supertype or a native method, none can run.

                ## What works differently here
                - **Each simulated process has its own static fields**, as on separate machines, and loses them in a crash. So it is with
                  fields of enums and of `Solution`. In your IDE all processes share them.
                - **Work is counted, not timed.** Each test gives your code many times the computation and memory that a good
                  solution needs, and calls may nest 9,000 deep. Of memory, all counts that you make in one run, 256 MB, also what
                  you have dropped again. When a budget is spent, the test fails and names the line.
                - **Time stands still while your code runs**, unless it waits for something that your lab offers.
                - **Names with a dollar** belong to the compiler.

                ## What there is
                | topic | what |
                |---|---|
                """);
        allowed.topics().forEach(topic -> page.append(row(topic.title(), String.join(" ", topic.words()))));
        page.append("\n## What is missing on purpose\n| topic | what, and what to use instead |\n|---|---|\n");
        refused.topics().forEach(topic ->
                page.append(row(topic.title(), LabAlternatives.ALL.in(String.join(" ", topic.words())))));
        return page.append("\nThis is version %d of the list.\n".formatted(allowed.version())).toString();
    }

    private static String row(String title, String words) {
        return "| **%s** | %s |\n".formatted(title, words);
    }
}
