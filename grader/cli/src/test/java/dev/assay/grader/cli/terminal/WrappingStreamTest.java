package dev.assay.grader.cli.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Prints lines in a window of 40 columns. */
class WrappingStreamTest {
    /** A tilde is a space at which the line must break. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "These points are for practice: the real~grade uses different random schedules.",
                "Next, check the whole lab:~./assay check my-project --part B --labs my-pack",
                "Next, check the whole lab:~'/a b c d e f/assay' check",
                "Next, check the lab:~.\\assay.cmd check --part B",
                "Run 3 found this failure.~`assay stress --seed 1` repeats the~search.",
                "    \033[36mrerun \033[0m./assay replay 'my out/traces/P12.json' project",
                "assay: open /home/Ada King Lovelace/assay-out/check.html~to see it",
                "\033[1mColors take no room,   so this line fits\033[0m"
            })
    void breaksProseButNeitherCommandsNorPaths(String expected) {
        assertEquals(expected, String.join("~", printed(expected.replace('~', ' '))));
    }

    @Test
    void keepsAStudentsOutputBehindItsBar() {
        assertEquals(List.of("  │ " + "x".repeat(36), "  │ xxxx y"), printed("  │ " + "x".repeat(40) + " y"));
    }

    @Test
    void aBreakNeverStartsAWorkflowCommand() {
        assertEquals(
                List.of(false, false),
                printed("x".repeat(39) + " ::error::y").stream()
                        .map(line -> line.startsWith("::"))
                        .toList());
    }

    private static List<String> printed(String line) {
        ByteArrayOutputStream shown = new ByteArrayOutputStream();
        new WrappingStream(new PrintStream(shown, true, UTF_8), () -> 40).println(line);
        return shown.toString(UTF_8).lines().toList();
    }
}
