package dev.assay.grader.cli.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Nothing that is printed to a log becomes a command to the build system. */
class LogStreamTest {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final LogStream log = new LogStream(bytes, true, StandardCharsets.UTF_8);

    private String printed() {
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    void noSequenceOfWritesFormsACommand() {
        List<String> pieces =
                List.of(":", "::", "#", "##", "[", "vso", " ", "\u00a0", "\n", "\r", "\033[1;31m", "\033[0m", "x");
        Random random = new Random(1);
        for (int i = 0; i < 50_000; i++) {
            log.print(pieces.get(random.nextInt(pieces.size())));
        }
        String plain = printed().replaceAll("\033\\[[0-9;]*m", "");
        assertFalse(Pattern.compile("(?mU)^\\s*::|##\\w*\\[").matcher(plain).find());
    }

    @Test
    void ordinaryTextIsUnchanged() {
        String text = "\033[1m✓\033[0m List::of a[0] ## Title [link] #1[2]\n: one colon\n";
        log.print(text);
        assertEquals(text, printed());
    }

    @Test
    void onlyAssaysOwnCommandsPass() {
        log.printCommands("::error::##[error]x\n");
        log.print("::error::y\n");
        assertEquals("::error::##(error]x\n:;error::y\n", printed());
    }
}
