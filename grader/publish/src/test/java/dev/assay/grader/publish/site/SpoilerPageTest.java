package dev.assay.grader.publish.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The spoiler page of a small lab. */
class SpoilerPageTest {
    @TempDir
    Path checkout;

    @BeforeEach
    void reference() throws IOException {
        write("reference/src/main/java/shop/Till.java", """
                class Till {
                    String total() {
                        // BEGIN SOLUTION
                        // STUB: return null;
                        return "</pre><script>";
                        // END SOLUTION
                    }
                }
                """);
    }

    private void write(String path, String text) throws IOException {
        Path file = checkout.resolve("solutions/shop/" + path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private Document page() throws IOException {
        return Jsoup.parse(SpoilerPage.render(checkout, "shop", "Shop"));
    }

    @Test
    void aLabWithoutADesignHasOnlyItsSolutionWithoutMarks() throws IOException {
        Document page = page();

        assertEquals("Spoilers: Shop", page.title());
        assertEquals(List.of("Reference solution"), page.select("h2").eachText());
        assertEquals(
                "class Till { String total() { return \"</pre><script>\"; } }",
                page.select("details details pre").text().replaceAll("\\s+", " "));
    }

    @Test
    void eachQuestionIsFoldedUnderItsHeading() throws IOException {
        write("design/estimates.md", """
                # Shop: estimates
                Round at the end.
                ## Sales per `day`
                About 300.
                ## Tills
                | busy | idle |
                |---|---|
                | 2 | 1 |

                So three. See the [contract](../reference/src/main/java/shop/Till.java).
                """);
        Document page = page();

        assertEquals(
                List.of("Sales per day About 300.", "Tills busy idle 2 1 So three. See the contract."),
                page.select("#_estimates details").eachText());
        assertTrue(page.select("#_estimates").text().startsWith("Round at the end."));
        assertEquals(List.of(), page.select(".text details[open], .text a"));
    }

    @Test
    void theGuideBecomesAChecklistWithoutItsNoteForStaff() throws IOException {
        write("design/guide.md", """
                # Shop: guide for markers
                Use the rubric.

                | Item | A strong answer | A common weakness |
                |---|---|---|
                | Interface | Has an `id`. | Has none. |

                Other designs work too.
                """);
        Document page = page();

        assertEquals(
                List.of("A strong answer: Has an id.", "It avoids this weakness: Has none."),
                page.select("label:has(input[type=checkbox])").eachText());
        assertTrue(page.text().contains("Other designs work too."));
        assertFalse(page.text().contains("rubric"));
    }

    @Test
    void aFlowchartBecomesATableUnlessPartOfItWouldBeLost() throws IOException {
        write("design/model-answer.md", """
                # Shop
                ```mermaid
                flowchart LR
                  guest -->|1 pay| till --> db[(the books)]
                  db -.->|2 changes| till[the till]
                ```
                ```mermaid
                flowchart LR
                  guest --> till & db
                ```
                """);
        Document page = page();

        assertEquals(
                List.of("guest the till 1 pay", "the till the books", "the books the till 2 changes"),
                page.select("tbody tr").eachText());
        assertTrue(page.select("#_design pre").text().endsWith("till & db"));
    }
}
