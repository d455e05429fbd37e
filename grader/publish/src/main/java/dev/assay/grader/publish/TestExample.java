package dev.assay.grader.publish;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A lab's example for the guide on writing tests. It is part of a page, so it runs only after a student copies it.
 *
 * @param markdown the test, and an explanation of its calls
 */
public record TestExample(String markdown) {
    private static final Pattern SECTION = Pattern.compile("(?ms)^## An example test$.*?(?=^## )");

    /** Reads the example from the repository or pack that has the lab; empty if the lab has none. */
    public static Optional<TestExample> of(Path project, String labId) throws IOException {
        Path file = project.resolve("handouts/examples/" + labId + ".md");
        return Files.exists(file) ? Optional.of(new TestExample(Files.readString(file))) : Optional.empty();
    }

    /** Replaces a guide's general example with this one. Other guides are returned unchanged. */
    public String insertInto(String guide) {
        String section = "## An example test\n\n" + markdown.strip() + "\n\n";
        return SECTION.matcher(guide).replaceFirst(Matcher.quoteReplacement(section));
    }
}
