package dev.assay.grader.publish.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.assay.grader.lab.Guidance;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.publish.AssignedHandout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The handout as one file, for a small pack. */
class OfflineHandoutTest {
    private static final LabManifest LAB = new LabManifest(
            "clocks",
            "Clocks",
            "1",
            "clocks",
            "mine",
            "mine.Solution",
            "x.Solution",
            0,
            1,
            List.of(new LabManifest.Part("A", "Ticking", 100_00)),
            List.of(),
            List.of(),
            Guidance.NONE);

    @TempDir
    Path pack;

    private void write(String path, String text) throws IOException {
        Files.createDirectories(pack.resolve(path).getParent());
        Files.writeString(pack.resolve(path), text);
    }

    private Document page(String markdown) throws IOException {
        AssignedHandout handout = new AssignedHandout(markdown, Map.of("handouts/notes/a.JPG", new byte[3]));
        return Jsoup.parse(OfflineHandout.of(List.of(pack), LAB, handout));
    }

    @Test
    void picturesAreInsideAndNothingElseIsLoaded() throws IOException {
        write("handouts/größe & co.svg", "<svg/>");
        Document page = page("""
                ![a](<größe & co.svg>)

                ![b](notes/a.JPG) ![badge](https://example.org/b.svg) ![lost](lost.png) [guide](../docs/a.md) <script>
                """);
        assertEquals("Clocks", page.title());
        assertEquals(
                List.of("data:image/svg+xml;base64,PHN2Zy8+", "data:image/jpeg;base64,AAAA"),
                page.select("[src]").eachAttr("src"));
        assertEquals("badge lost guide <script>", page.select(".text").text());
        assertEquals(List.of(), page.select("a, script"));
    }

    @Test
    void onlyTheGeneratedItemsOfAStepAreFolded() throws IOException {
        Document page = page("""
                # Clocks
                <!-- step: A, Clock -->
                - Tests
                  - P1
                - Points

                - A rule

                <!-- step: B, Clock; hours: 1-2 -->

                - Another rule
                """);
        assertEquals(
                List.of("Tests P1 Points"),
                page.select("details.step:not([open]) > ul").eachText());
        assertEquals(
                List.of("A rule", "Another rule"),
                page.select(".text > div > ul").eachText());
    }

    @Test
    void theJavadocCoversTheContractAndThePortsThatItUses() throws IOException {
        write(
                "labs/kit/src/main/java/kit/Time.java",
                "package kit;\n/// Is *virtual*.\npublic interface Time { long now(); }");
        write("labs/kit/src/main/java/kit/Queue.java", "package kit; public interface Queue {}");
        write("labs/clocks/src/main/java/clocks/package-info.java", "/** Never null. */ package clocks;");
        write("labs/clocks/src/main/java/clocks/Clock.java", """
                package clocks;
                import java.util.Queue;
                import kit.*;
                /** Reads {@link Time#now()} if {@code a<b} or é < 2.<script>secret</script> */
                public interface Clock {
                    enum Hand { /** Short. */ HOUR, MINUTE }
                    /** @param at in ms */
                    record Stamp(long at) {}
                    /** @throws IllegalStateException if {@link #inherited stopped} */
                    @SuppressWarnings({"a"})
                    default Queue<Stamp> ticks(
                            Time time) { return secret(); }
                    private Queue<Stamp> secret() { return syntax error; }
                }
                """);
        Document page = page("# Clocks\n[Clock](../labs/clocks/src/main/java/clocks/Clock.java)");
        assertEquals(
                List.of(
                        "Clock public interface Clock Reads Time.now() if a<b or é < 2. enum Hand HOUR Short. MINUTE"
                                + " record Stamp(long at) at: in ms default Queue<Stamp> ticks(Time time)"
                                + " Throws IllegalStateException if stopped",
                        "Time public interface Time Is virtual. long now()"),
                page.select(".type").eachText());
        assertEquals(
                List.of("#_kit.Time:now", "#_kit.Time", "#_clocks.Clock"),
                page.select(".api a").eachAttr("href"));
        assertEquals(
                "#" + page.expectFirst("h3").id(), page.expectFirst(".text a").attr("href"));
        assertEquals("Never null.", page.select("#_javadoc + .api").text());
        assertFalse(page.html().contains("secret"));
    }
}
