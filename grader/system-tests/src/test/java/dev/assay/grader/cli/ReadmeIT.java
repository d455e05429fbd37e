package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the README's failing example, and compares their output with what it shows. */
class ReadmeIT {
    private static final String PROMPT = "$ ./assay ";
    private static final String OMISSION = "(?m)^\\.\\.\\.\\n";

    @TempDir
    Path folder;

    @Test
    void theCommandsPrintWhatTheReadmeShows() throws Exception {
        String readme = Files.readString(Checkout.root().resolve("README.md"));
        int start = readme.indexOf(PROMPT);
        String session = readme.substring(start + PROMPT.length(), readme.indexOf("```", start));
        List<String> commands = List.of(session.split("\\Q" + PROMPT + "\\E", -1));
        assertEquals(2, commands.size());

        for (String command : commands) {
            String[] lineAndOutput = command.split("\n", 2);
            String[] arguments = Stream.of(lineAndOutput[0].split(" ", -1))
                    .map(word -> word.startsWith("solutions/")
                            ? Checkout.root().resolve(word).toString()
                            : word)
                    .toArray(String[]::new);
            assertContainsInOrder(new Program(folder).run(arguments).out(), lineAndOutput[1].split(OMISSION, -1));
        }
    }

    private static void assertContainsInOrder(String output, String[] excerpts) {
        int from = 0;
        for (String excerpt : excerpts) {
            int at = output.indexOf(excerpt, from);
            assertTrue(at >= 0, "README.md shows:\n" + excerpt + "\nbut the command prints:\n" + output);
            from = at + excerpt.length();
        }
    }
}
