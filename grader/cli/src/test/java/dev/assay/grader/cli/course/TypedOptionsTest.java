package dev.assay.grader.cli.course;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** The guards find their arguments by type, whatever the help calls them. */
class TypedOptionsTest {
    @Command(name = "sample")
    static final class Sample implements Runnable {
        @Option(names = "--to", paramLabel = "TARGET")
        OutputFile target;

        @Option(names = "--from")
        Path source;

        @Option(names = "--of", paramLabel = "NAME", converter = AssignmentName.class)
        String assignment;

        @Option(names = "--other", paramLabel = "LAB")
        String other;

        @Override
        public void run() {}
    }

    @Test
    void anOutputOfAnyNameIsChecked(@TempDir Path folder) throws IOException {
        String input =
                Files.writeString(folder.resolve("list.csv"), "student\n").toString();
        StringWriter err = new StringWriter();
        CommandLine line = new CommandLine(new Sample()).setErr(new PrintWriter(err, true));
        OutputGuard.install(line);

        assertEquals(0, line.execute("--from", input, "--to", input + ".new"));
        assertEquals(2, line.execute("--from", input, "--to", input));
        assertTrue(err.toString().contains("an input of this command"), err::toString);
    }

    @Test
    void anAssignmentIsFoundByItsConverter() {
        CommandLine line = new CommandLine(new Sample());
        line.parseArgs("--of", "chat", "--other", "paxos");

        assertEquals(List.of("chat"), AssignmentName.in(line.getCommandSpec()).toList());
    }

    @Test
    void everyClassCommandDeclaresItsAssignmentAndItsOutputFile() {
        for (CommandLine command :
                new CommandLine(new ClassCommand()).getSubcommands().values()) {
            for (OptionSpec option : command.getCommandSpec().options()) {
                String place = command.getCommandName() + " " + option.longestName();
                boolean opensStore = command.getCommandSpec().findOption("--backed-up") != null;
                if (opensStore && option.longestName().equals("--lab")) {
                    assertTrue(Stream.of(option.converters()).anyMatch(AssignmentName.class::isInstance), place);
                }
                if (option.longestName().equals("--out") && option.paramLabel().equals("FILE")) {
                    assertEquals(OutputFile.class, option.type(), place);
                }
            }
        }
    }
}
