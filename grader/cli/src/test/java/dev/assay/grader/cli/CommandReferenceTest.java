package dev.assay.grader.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.bytecode.compile.CompilerPool;
import dev.assay.grader.cli.support.Processes;
import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.course.calculate.ProblemReference;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;

/** Every command and option is documented, in {@code --help} and in docs/reference/commands.md. */
final class CommandReferenceTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final PrintStream stream = new PrintStream(out, true, UTF_8);
    private final CommandLine assay = Assay.commandLine(
            new Terminal(stream, stream, false, 100, false),
            () -> {
                throw new AssertionError("help needs no installation");
            },
            new Processes(new CompilerPool()),
            true,
            "");

    private static Stream<CommandLine> withSubcommands(CommandLine command) {
        return Stream.concat(
                Stream.of(command),
                command.getSubcommands().values().stream().flatMap(CommandReferenceTest::withSubcommands));
    }

    @Test
    void thePageIsUpToDate() throws IOException {
        assertEquals(0, assay.execute("reference"));
        assertEquals(
                out.toString(UTF_8).lines().toList(),
                Files.readAllLines(Checkout.root().resolve("docs/reference/commands.md")),
                "run: ./assay reference > docs/reference/commands.md");
    }

    @Test
    void thePageOfProblemsIsUpToDate() throws IOException {
        assertEquals(0, assay.execute("reference", "--problems"));
        assertEquals(
                out.toString(UTF_8).lines().toList(),
                Files.readAllLines(Checkout.root().resolve("docs/reference/problems.md")),
                "run: ./assay reference --problems > docs/reference/problems.md");
    }

    @Test
    void remediesNameOnlyCommandsAndOptionsThatExist() {
        List<MatchResult> quoted = Pattern.compile("`assay class ([\\w-]+)([^`]*)`")
                .matcher(ProblemReference.markdown())
                .results()
                .toList();
        assertFalse(quoted.isEmpty());
        for (MatchResult one : quoted) {
            CommandLine command =
                    assay.getSubcommands().get("class").getSubcommands().get(one.group(1));
            assertNotNull(command, one.group());
            Stream.of(one.group(2).split(" "))
                    .filter(word -> word.startsWith("--"))
                    .forEach(option -> assertNotNull(command.getCommandSpec().findOption(option), one.group()));
        }
    }

    @Test
    void everyArgumentAndOptionHasADescription() {
        withSubcommands(assay).map(CommandLine::getCommandSpec).forEach(command -> {
            for (ArgSpec argument : command.args()) {
                assertFalse(String.join("", argument.description()).isBlank(), argument.toString());
            }
        });
    }

    @Test
    void everyHelpHasAnExampleAndFitsTheTerminal() {
        withSubcommands(assay).forEach(command -> {
            String help = command.getUsageMessage();
            assertTrue(help.contains("\n  " + command.getCommandSpec().qualifiedName()), help);
            assertEquals(
                    List.of(), help.lines().filter(line -> line.length() > 100).toList());
        });
    }

    @Test
    void descriptionsAreWrappedBetweenWords() {
        String sentence = assay.getCommandSpec().usageMessage().description()[0];
        assertTrue(sentence.length() > 100, "needs a paragraph that is wrapped");
        assertTrue(assay.getUsageMessage().replaceAll("\\s+", " ").contains(sentence), assay.getUsageMessage());
    }

    @Test
    void theHelpGroupsCommandsByWhoUsesThem() {
        String help = assay.getUsageMessage();
        assertTrue(
                help.matches("(?s).*for students:.*\n  check .*for instructors:.*\n  grade .*"
                        + "for lab authors:.*\n  verify .*"),
                help);
    }
}
