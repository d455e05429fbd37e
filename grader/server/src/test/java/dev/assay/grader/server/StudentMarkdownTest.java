package dev.assay.grader.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StudentMarkdownTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            <script>x()</script>             | <p>&lt;script&gt;x()&lt;/script&gt;</p>
            [a](javascript:x())              | <p>a [javascript:x()]</p>
            [a](/sign-out)                   | <p>a [/sign-out]</p>
            ![a](https://example.org/t.png)  | <p>a [a picture that is not in this answer: https://example.org/t.png]</p>
            ![a](../design/my%20ring.png)    | <p><img src="/1" alt="a" /></p>
            [a](./notes.pdf)                 | <p><a rel="nofollow" href="/2">a</a></p>
            """)
    void markdownLeadsOnlyToItsOwnFilesAndTheWeb(String text, String html) {
        Map<String, String> links = Map.of("src/design/my ring.png", "/1", "src/design/notes.pdf", "/2");
        assertEquals(
                Optional.of(html + "\n"),
                new StudentMarkdown(links, path -> path.endsWith(".png")).html("src/design/a.md", text));
    }
}
