package dev.assay.grader.publish.site;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.lab.Guidance;
import dev.assay.grader.input.lab.JUnitSettings;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.publish.AssignedHandout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The site of a small checkout, written here. That of the real one is looked at in a browser. */
@DisplayName("The handouts' site")
class HandoutSiteTest {
    private static final LabManifest CLOCKS = lab("clocks", "Clocks");

    @TempDir
    private Path checkout;

    private static LabManifest lab(String id, String title) {
        return new LabManifest(
                id, title, "1", "dev.assay.labs." + id, id, id + ".Solution", "x.Solution", 0, 1,
                List.of(new LabManifest.Part("A", "Ticking", 100_00)), List.of(), List.of(), Guidance.NONE);
    }

    @BeforeEach
    void aCheckout() throws IOException {
        write("README.md", """
                | lab | what students build |
                |---|---|
                | [Clocks](handouts/clocks.md) | time that everybody agrees on |
                """);
        write("docs/how-to/reading-a-failure.md", "# Reading a failure\n## Steps\nRead.\n");
        write("docs/reference/what-you-may-use.md", "# What you may use\n");
        for (String guide : List.of("writing-tests", "explore", "run")) {
            write("docs/how-to/" + guide + ".md", "# Guide\n\n| Lab | Has |\n|---|---|\n| `drums` | Unreleased |\n");
        }
        write("labs/kit/src/main/java/dev/assay/kit/Node.java", """
                package dev.assay.kit;
                /** A server. See {@link #tick(long)}. */
                public interface Node {
                    /** Time has passed. @param millis how much */
                    void tick(long millis);
                }
                """);
        write("labs/clocks/src/main/java/dev/assay/labs/clocks/Stamp.java", """
                package dev.assay.labs.clocks;
                /** A moment, seen by a {@link dev.assay.kit.Node}; {@link Stamp#at()} says when. @param at when */
                public record Stamp(long at) {}
                """);
        write("labs/clocks/src/hidden/java/dev/assay/labs/clocks/Secret.java", "package dev.assay.labs.clocks;\npublic interface Secret {}\n");
        write("handouts/clocks.md", "# Clocks\nTick.\n");
    }

    @Test
    @DisplayName("turns links between texts, to headings and to contracts into links between pages")
    void links() throws IOException {
        write("handouts/clocks.md", """
                # Clocks
                [steps](../docs/how-to/reading-a-failure.md#steps), [below](#why),
                [kit](../labs/kit/src/main/java/dev/assay/kit),
                [type](../labs/clocks/src/main/java/dev/assay/labs/clocks/Stamp.java),
                [paper](https://example.org/a?b#c)

                ## Why
                """);
        assertEquals(
                List.of("reading-a-failure.html#steps", "#why", "dev.assay.kit.html",
                        "dev.assay.labs.clocks.html#Stamp", "https://example.org/a?b#c"),
                page(site(), "clocks.html").select(".text a").eachAttr("href"));
    }

    @Test
    @DisplayName("keeps the words of a link to what is not published, and drops the link")
    void unpublished() throws IOException {
        write("skeletons/clocks/pom.xml", "");
        write("handouts/clocks.md", "# Clocks\nOpen [the *skeleton*](../skeletons/clocks) now.\n");
        Element text = page(site(), "clocks.html").selectFirst(".text p");
        assertEquals("Open the <em>skeleton</em> now.", text.html());
    }

    @Test
    @DisplayName("is not made while a text has something that leads nowhere or is no Markdown; file and line are said")
    void problems() throws IOException {
        write("handouts/clocks.md", """
                # Clocks
                [gone](gone.md)

                [no heading](../docs/how-to/reading-a-failure.md#stops) and
                [a script](javascript:alert(1))
                ![](picture.svg)
                ![a counter](https://example.org/counter.png)

                <script>alert(1)</script>
                """);
        List<String> problems = site().problems();
        assertEquals(
                List.of("handouts/clocks.md:2: there is no handouts/gone.md in the repository",
                        "handouts/clocks.md:4: docs/how-to/reading-a-failure.md has no heading \"#stops\"; "
                                + "it has #steps",
                        "handouts/clocks.md:5: a link must start with https: or point to a file; "
                                + "\"javascript:alert(1)\" does neither",
                        "handouts/clocks.md:6: an image needs alternative text: ![description](...)",
                        "handouts/clocks.md:6: there is no image handouts/picture.svg in the repository",
                        "handouts/clocks.md:7: an image must be a .svg, .png, .jpg, .gif or .webp file in the "
                                + "repository; \"https://example.org/counter.png\" is not",
                        "handouts/clocks.md:9: HTML is not supported; use Markdown, and put code in "
                                + "`backticks`: <script>alert(1)</script>"),
                problems);
    }

    @Test
    @DisplayName("says where a Javadoc comment links to nothing")
    void brokenJavadoc() throws IOException {
        write("labs/kit/src/main/java/dev/assay/kit/Lost.java",
                "package dev.assay.kit;\n/** See {@link Nobody}. */\npublic interface Lost {}\n");
        assertEquals(
                List.of("labs/kit/src/main/java/dev/assay/kit/Lost.java:2: error: reference not found"),
                site().problems());
    }

    @Test
    @DisplayName("shows no comments, and takes pictures along")
    void commentsAndPictures() throws IOException {
        write("handouts/figures/clocks/drift.svg", "<svg xmlns='http://www.w3.org/2000/svg'/>");
        write("handouts/clocks.md", """
                # Clocks
                <!-- run: assay check
                     twice -->
                ![Two clocks](figures/clocks/drift.svg "They drift")

                Words <!-- figure: x --> go on.
                """);
        HandoutSite site = site();
        Document page = page(site, "clocks.html");
        assertFalse(page.html().contains("assay check") || page.html().contains("figure: x"), page.html());
        assertEquals("Two clocks", page.selectFirst("figure > .wide > a[href$=drift.svg] > img").attr("alt"));
        assertEquals("They drift", page.selectFirst("figcaption").text());
        assertTrue(site.files().items().containsKey(page.selectFirst("img").attr("src")));
    }

    @Test
    @DisplayName("explains types on the page of their package, without what every record has")
    void api() throws IOException {
        Document page = page(site(), "dev.assay.labs.clocks.html");
        assertEquals("Stamp record", page.selectFirst("h2").text());
        assertEquals(List.of("dev.assay.kit.html#Node", "#Stamp"), page.select(".block a").eachAttr("href"));
        assertEquals(0, page.select(".member").size());
        assertEquals("Node.tick", page(site(), "dev.assay.kit.html").getElementById("Node.tick-long").text());
    }

    @Test
    @DisplayName("says what an interface extends apart from its name, and of a record or an enum nothing of the kind")
    void parents() throws IOException {
        write("labs/clocks/src/main/java/dev/assay/labs/clocks/Clock.java", """
                package dev.assay.labs.clocks;
                /** Ticks. */
                public interface Clock extends dev.assay.kit.Node {
                    /** What it shows. */
                    enum Hand { HOUR }
                }
                """);
        Document page = page(site(), "dev.assay.labs.clocks.html");
        assertEquals(
                List.of("public static enum Clock.Hand", "public interface Clock extends Node"),
                page.select(".type-signature").eachText().stream().filter(text -> text.contains("Clock")).toList());
    }

    @Test
    @DisplayName("has the same bytes whenever it is made, and nothing that is hidden")
    void purity() throws IOException {
        Bundle one = site().files();
        Bundle two = site().files();
        assertEquals(one.items().keySet(), two.items().keySet());
        one.items().forEach((name, item) -> {
            assertArrayEquals(item.bytes(), two.items().get(name).bytes(), name);
            assertFalse(new String(item.bytes(), StandardCharsets.UTF_8).contains("Secret"), name);
        });
    }

    @Test
    @DisplayName("leaves out a lab without a handout, and says so")
    void noHandout() throws IOException {
        write("labs/aaa/src/main/java/dev/assay/labs/aaa/A.java",
                "package dev.assay.labs.aaa;\npublic interface A {}\n");
        HandoutSite site = HandoutSite.of(List.of(checkout), List.of(lab("aaa", "Nothing yet"), CLOCKS), List.of(), step -> {});
        assertEquals(List.of("aaa"), site.withoutHandout());
        assertEquals("Clocks Time that everybody agrees on. Ticking", page(site, "index.html").select(".labs").text());
    }

    @Test
    @DisplayName("takes no folder for a picture, whatever its name")
    void folderForPicture() throws IOException {
        write("handouts/clock.svg/hand.txt", "");
        write("handouts/clocks.md", "# Clocks\n![A clock](clock.svg)\n");
        assertEquals(
                List.of("handouts/clocks.md:2: there is no image handouts/clock.svg in the repository"),
                site().problems());
    }

    @Test
    @DisplayName("has labs of other projects too, with their pictures and contracts")
    @Tag("slow")
    void otherProjects(@TempDir Path pack) throws IOException {
        Files.createDirectories(pack.resolve("handouts"));
        Files.writeString(pack.resolve("handouts/drums.md"), """
                # Drums
                ![Beats](drum.svg) for [each](../labs/drums/src/main/java/dev/assay/labs/drums/Drum.java).
                See [steps](../docs/how-to/reading-a-failure.md#steps).
                """);
        Files.writeString(pack.resolve("handouts/drum.svg"), "<svg xmlns='http://www.w3.org/2000/svg'/>");
        Path sources = Files.createDirectories(pack.resolve("labs/drums/src/main/java/dev/assay/labs/drums"));
        Files.writeString(sources.resolve("Drum.java"), """
                package dev.assay.labs.drums;
                /** Beats a {@link dev.assay.kit.Node}. */
                public interface Drum {}
                """);
        HandoutSite site = HandoutSite.of(List.of(pack, checkout), List.of(CLOCKS, lab("drums", "Drums")), List.of(), step -> {});
        assertEquals(List.of(), site.problems());
        assertEquals(
                List.of("dev.assay.labs.drums.html#Drum", "reading-a-failure.html#steps"),
                page(site, "drums.html").select(".text a").eachAttr("href"));
        assertTrue(site.files().items().containsKey("handouts/drum.svg"));
        assertTrue(site.files().items().containsKey("clocks.html"));
    }

    @Test
    @DisplayName("shows a course's dates, rules and weights, and only the title and date of a future lab")
    void course() throws IOException {
        write("handouts/clocks.md", "# Clocks\nThen [more](drums.md).\n\n| | points |\n|---|---|\n| A | 40 |\n");
        write("handouts/drums.md", "# Drums\nUnreleased text.\n");
        write("labs/drums/src/main/java/dev/assay/labs/drums/Unreleased.java",
                "package dev.assay.labs.drums;\npublic interface Unreleased {}\n");
        ZonedDateTime now = ZonedDateTime.parse("2026-10-01T09:00+02:00[Europe/Berlin]");
        Course course = new Course(
                "<b>Systems</b>",
                new Course.LateRules(true, Duration.ofMinutes(1), 3, 2, 10, Optional.of(5), 100, false, Map.of()),
                List.of(new Course.Assignment("clocks", Optional.empty(), List.of(), Optional.empty(), CLOCKS, text -> new AssignedHandout(text.replace("40", "100"), Map.of()), 15_50, 20_00, Optional.of(now),
                                Optional.of(now.plusDays(30)), Map.of(), Optional.of("<script>{{title}}</script>"), Optional.empty()),
                        new Course.Assignment("drums", Optional.empty(), List.of(), Optional.empty(), lab("drums", "Drums"), text -> new AssignedHandout(text, Map.of()), 1, 1, Optional.of(now.plusSeconds(1)),
                                Optional.of(now.plusYears(5)), Map.of(), Optional.of("Unreleased"), Optional.empty())),
                Set.of(),
                now.toInstant());
        HandoutSite site = HandoutSite.of(List.of(checkout), course, List.of(), step -> {});

        Document home = visible(site, "index.html");
        assertEquals("<b>Systems</b>", home.selectFirst("h1").text());
        assertEquals("Drums Opens Thu 1 Oct 2026, 09:00:01 Europe/Berlin (UTC+02:00)",
                home.select(".labs li").last().text());
        assertEquals(
                List.of("If you submit more than once, your best attempt counts, after any late penalty.",
                        "A submission is on time until 1 minute after the deadline.",
                        "You have 3 free late days for the whole course, and at most 2 for one lab. Free days are used"
                                + " automatically, earliest lab first.",
                        "Each further late day costs 10% of your points from the tests, but no manually graded points. Part of a day counts as a whole day.",
                        "A submission that is more than 5 days late does not count."),
                home.select("#late-rules + ul li").eachText());
        Document clocks = visible(site, "clocks.html");
        List<String> facts = clocks.select(".assignment dd").eachText();
        assertEquals("Sat 31 Oct 2026, 09:00 Europe/Berlin (UTC+01:00) · Late rules", facts.getFirst());
        assertEquals("20, of which the tests give up to 15.5", facts.get(2));
        assertEquals("<script>{{title}}</script>", facts.getLast());
        assertEquals("A 100", clocks.select("tbody").text());
        site.files().items().forEach((name, item) -> {
            String text = name + new String(item.bytes(), StandardCharsets.UTF_8);
            for (String leak : List.of("Unreleased", "drums.html", "drums.zip", "2031")) {
                assertFalse(text.contains(leak), name + " has " + leak);
            }
        });
    }

    @Test
    @DisplayName("says that a deadline has passed, and links the address for submissions")
    void passedDeadline() throws IOException {
        ZonedDateTime due = ZonedDateTime.parse("2026-10-01T09:00+02:00[Europe/Berlin]");
        Course course = new Course(
                "Systems",
                new Course.LateRules(true, Duration.ZERO, 0, 0, 0, Optional.empty(), 100, false, Map.of()),
                List.of(new Course.Assignment("clocks", Optional.empty(), List.of(), Optional.empty(), CLOCKS, _ -> new AssignedHandout("# Clocks", Map.of()), 1, 1, Optional.empty(), Optional.of(due), Map.of(),
                        Optional.of("Upload it to https://example.edu/clocks."), Optional.empty())),
                Set.of(),
                due.plusSeconds(1).toInstant());
        HandoutSite site = HandoutSite.of(List.of(checkout), course, List.of(), step -> {});

        for (String name : List.of("index.html", "clocks.html")) {
            assertEquals("The deadline has passed.", visible(site, name).select(".past-due").text(), name);
        }
        assertEquals("https://example.edu/clocks", page(site, "clocks.html").select(".as-typed a").attr("href"));
    }

    @Test
    @DisplayName("gives each checkpoint of a lab its own page, download and deadlines")
    void checkpoints() throws IOException {
        write("handouts/clocks.md", "# Clocks\n");
        ZonedDateTime due = ZonedDateTime.parse("2026-10-01T09:00Z");
        List<Course.Assignment> both = Stream.of("walk", "run")
                .map(name -> new Course.Assignment(name, Optional.empty(), List.of("old-" + name), Optional.empty(), CLOCKS, text -> new AssignedHandout(text + "## %s\n[up](#%s)\n".formatted(name, name), Map.of()),
                        1, 1, Optional.empty(), Optional.of(due), Map.of("<B>", due.plusDays(1)), Optional.of("Zip\n*it*"), Optional.empty()))
                .toList();
        Course course = new Course(
                "Systems", new Course.LateRules(true, Duration.ZERO, 0, 0, 0, Optional.empty(), 100, false, Map.of()), both, Set.of(), due.plusHours(1).toInstant());
        HandoutSite site = HandoutSite.of(List.of(checkout), course, List.of(), step -> {});

        assertEquals(List.of(), site.problems());
        site.files().add("downloads/run.zip", "");
        site.keepFormerAddresses(both.getLast());
        Document second = visible(site, "run.html");
        assertEquals("Clocks (run)", second.select("h1").text());
        assertEquals(List.of("downloads/run.html", "downloads/run.zip"), second.select("a[download]").eachAttr("href"));
        assertTrue(page(site, "downloads/run.html").text().contains("Due in section <B>: Fri 2 Oct 2026"));
        assertTrue(second.text().contains("Section <B>: Fri 2 Oct 2026"), second.text());
        assertEquals("", second.select(".past-due").text());
        assertEquals("guide.run.html", page(site, "index.html").select("#guides + ul a").last().attr("href"));
        assertEquals(4, CourseCalendar.of(course).orElseThrow().lines().filter(line -> line.startsWith("UID")).distinct().count());
        assertEquals(page(site, "run.html").html(), page(site, "old-run.html").html());
        String project = SubmissionText.of(both.getLast());
        assertTrue(project.contains("section \\<B\\>: Fri 2 Oct") && project.contains("```\nZip\n*it*\n```"), project);
    }

    /** What a reader without JavaScript sees. */
    private static Document visible(HandoutSite site, String name) {
        Document page = page(site, name);
        page.select("[hidden]").remove();
        return page;
    }

    @Test
    @DisplayName("opens a JUnit lab's own allow-list from the tab on its handout")
    void allowListTab() throws IOException {
        write("labs/till/lab.json", "");
        write("handouts/till.md", "# Till\nCount.\n");
        LabManifest till = LabManifest.ofJUnit("till", "Till", "1", 1, CLOCKS.parts(), List.of(), List.of(), List.of(),
                new JUnitSettings(List.of("Till"), Map.of(), Set.of(), List.of()));

        HandoutSite site = HandoutSite.of(List.of(checkout), List.of(CLOCKS, till), List.of(), step -> {});

        Map.of("till.html", "what-you-may-use.till.html", "clocks.html", "what-you-may-use.html").forEach((handout, list) ->
                assertEquals(List.of(list), page(site, handout).select("a[href^=what-you-may-use]").eachAttr("href")));
    }

    private HandoutSite site() throws IOException {
        return HandoutSite.of(List.of(checkout), List.of(CLOCKS), List.of(), step -> {});
    }

    private static Document page(HandoutSite site, String name) {
        assertEquals(List.of(), site.problems());
        return Jsoup.parse(new String(site.files().items().get(name).bytes(), StandardCharsets.UTF_8));
    }

    private void write(String path, String text) throws IOException {
        Path file = checkout.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
