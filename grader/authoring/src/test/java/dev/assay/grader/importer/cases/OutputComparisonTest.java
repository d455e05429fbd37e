package dev.assay.grader.importer.cases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the helpers that labs with cases get, compiled as Java 8. */
class OutputComparisonTest {
    @TempDir
    private static Path folder;

    private static URLClassLoader helpers;

    @BeforeAll
    static void compile() throws IOException {
        List<String> arguments = new ArrayList<>(List.of("--release", "8", "-Xlint:-options", "-d", folder.toString()));
        for (String name : List.of("ConsoleCase", "OutputComparison", "CaseProcess")) {
            try (InputStream in = CaseTests.class.getResourceAsStream(name + ".java.template")) {
                arguments.add(Files.write(folder.resolve(name + ".java"), in.readAllBytes())
                        .toString());
            }
        }
        arguments.add(Files.writeString(folder.resolve("Echo.java"), """
                        class Echo {
                            void main(String[] args) {
                                System.out.print(new java.util.Scanner(System.in).nextLine() + args[0]);
                                System.exit(3);
                            }
                        }
                        """).toString());
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)));
        helpers = new URLClassLoader(new URL[] {folder.toUri().toURL()});
    }

    @AfterAll
    static void close() throws IOException {
        helpers.close();
    }

    @ParameterizedTest
    @CsvSource({
        "lines, 'a\\nb\\n', 'a \\t\\r\\nb\\n\\n', true",
        "lines, 'a\\n', a, true",
        "lines, '', ' \\n', true",
        "lines, a, ' a', false",
        "lines, 'a\\nb', 'a\\n\\nb', false",
        "lines, a, A, false",
        "exact, 'a\\nb\\n', 'a\\r\\nb\\r', true",
        "exact, 'a\\n', a, false",
        "exact, 'a\\n', 'a\\n\\n', false",
        "exact, 'a\\n', 'a \\n', false",
        "tokens, 'a b\\n', '\\n a\\t\\nb', true",
        "tokens, a b, ab, false",
        "tokens, a b, a, false",
        "tokens, a, a b, false",
        "tokens, 1.0, 1.00, false"
    })
    void eachModeIgnoresOnlyWhatItStates(String mode, String expected, String printed, boolean matches)
            throws Exception {
        assertEquals(
                matches,
                difference(mode, false, null, expected.translateEscapes(), printed.translateEscapes()) == null);
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0.0009, true",
        "0, -0.002, false",
        "5000, 5004, true",
        "5000, 5006, false",
        "200, 2.0E2, true",
        "1, NaN, false",
        "1, 1f, false",
        "1, 0x1p0, false",
        "1e999, 2e999, false",
        "yes, YES, true",
        "1, -, false"
    })
    void aToleranceAppliesToFiniteDecimalNumbers(String expected, String printed, boolean matches) throws Exception {
        assertEquals(matches, difference("tokens", true, 1e-3, expected, printed) == null);
    }

    @Test
    void caseIsIgnoredOnRequest() throws Exception {
        assertNull(difference("exact", true, null, "Äb\n", "äB\n"));
        assertNotNull(difference("exact", true, null, "Äb\n", "aB\n"));
    }

    @Test
    void theMessageShowsTheFirstDifferenceAndInvisibleCharacters() throws Exception {
        assertEquals("""
                Line 4 of the output differs.
                  line 2:   "b"
                  line 3:   "c"
                  expected: "x y z"
                  printed:  "x\\ty\\u00a0z\\u200b\"""", difference("lines", false, null, "a\nb\nc\nx y z\nd", "a\nb\nc\nx\ty\u00a0z\u200b\ne"));
    }

    @ParameterizedTest
    @CsvSource({
        "lines, a, '', The program printed nothing.",
        "lines, 'a\\nb', a, 'The output ends too early, after line 1.'",
        "tokens, a b, a, 'The output ends too early, after line 1.'",
        "lines, a, 'a\\nb', Line 2 goes beyond the end of the expected output.",
        "exact, 'a\\n', a, Line 1 of the output differs. It must end with a line break.",
        "tokens, a b, 'a\\nc', Line 2 of the output differs. It has \"c\" instead of \"b\"."
    })
    void theFirstLineSaysWhatIsWrong(String mode, String expected, String printed, String first) throws Exception {
        String message = difference(mode, false, null, expected.translateEscapes(), printed.translateEscapes());
        assertEquals(first, message.lines().findFirst().orElseThrow());
    }

    @Test
    void longLinesAreCutAroundTheDifference() throws Exception {
        String filler = "\u200b".repeat(5_000);
        String start = filler + "\n" + filler + "\n" + filler;
        String message = difference("tokens", false, null, start + "right" + filler, start + "wrong" + filler);
        assertTrue(message.contains("right") && message.contains("wrong") && message.length() < 1_000, message);
    }

    @Test
    void outsideAssayAProgramMayExitButNotThrow() throws Exception {
        Method run = helpers.loadClass("cases.CaseProcess")
                .getDeclaredMethod("run", String.class, byte[].class, String[].class);
        run.setAccessible(true);
        String classPath = System.setProperty("java.class.path", folder.toString());
        try {
            Object printed = run.invoke(null, "Echo", "é".getBytes(UTF_8), new String[] {" ü *"});
            assertEquals("é ü *", new String((byte[]) printed, UTF_8));
            Throwable failure = assertThrows(
                    InvocationTargetException.class, () -> run.invoke(null, "Echo", new byte[0], new String[0]));
            assertTrue(failure.getCause().getMessage().contains("NoSuchElementException"));
        } finally {
            System.setProperty("java.class.path", classPath);
        }
    }

    private static String difference(
            String mode, boolean ignoresCase, Double tolerance, String expected, String printed) throws Exception {
        Class<?> type = helpers.loadClass("cases.OutputComparison");
        Constructor<?> constructor = type.getDeclaredConstructor(String.class, boolean.class, Double.class);
        Method difference = type.getDeclaredMethod("difference", String.class, String.class);
        constructor.setAccessible(true);
        difference.setAccessible(true);
        return (String) difference.invoke(constructor.newInstance(mode, ignoresCase, tolerance), expected, printed);
    }
}
