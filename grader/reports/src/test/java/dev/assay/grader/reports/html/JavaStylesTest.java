package dev.assay.grader.reports.html;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.grader.reports.html.JavaStyles.Span;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class JavaStylesTest {
    private static final List<String> PIECES = List.of(
            "\n", "\r\n", "\r", " ", "\t", "int", "x", "1", "/*", "*/", "//", "\"", "\"\"\"", "'", "\\", "\\u000a",
            "é");

    @Test
    void aCommentKeepsItsStyleOnEachLine() {
        assertEquals(
                List.of(
                        List.of(new Span("keyword", "int"), new Span("", " x; "), new Span("comment", "/* a")),
                        List.of(new Span("comment", "b */"))),
                JavaStyles.byLine("int x; /* a\r\nb */\n"));
    }

    @Test
    void theSpansOfAnyTextAddUpToItsLines() {
        Random random = new Random(1);
        for (int round = 0; round < 2_000; round++) {
            String code = "x"
                    + random.ints(12, 0, PIECES.size()).mapToObj(PIECES::get).collect(Collectors.joining());
            List<String> lines = JavaStyles.byLine(code).stream()
                    .map(line -> line.stream().map(Span::text).collect(Collectors.joining()))
                    .toList();
            assertEquals(code.lines().toList(), lines, code);
        }
    }
}
