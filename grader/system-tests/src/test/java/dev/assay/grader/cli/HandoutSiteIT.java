package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The handouts' site of this checkout, opened from its folder. Needs a Chromium on the path; is skipped without. */
@DisplayName("In a browser, the handouts' site")
class HandoutSiteIT {
    @TempDir
    static Path folder;

    private static Browser browser;
    private static List<URI> pages;

    @BeforeAll
    static void aSiteToLookAt() throws Exception {
        Path program = Browser.find().orElse(null);
        if (program == null) {
            System.err.println("HandoutSiteIT: there is no Chromium on the path, so nobody has looked at the handouts");
        }
        Assumptions.assumeTrue(program != null, "there is no Chromium on the path");
        Path site = Published.site(folder.resolve("site"));
        try (Stream<Path> files = Stream.concat(Files.list(site), Stream.of(site.resolve("downloads/chat.html")))) {
            pages = files.filter(file -> file.toString().endsWith(".html")).sorted().map(Path::toUri).toList();
        }
        browser = new Browser(program);
    }

    @AfterAll
    static void noMoreBrowser() throws Exception {
        if (browser != null) {
            browser.close();
        }
    }

    /** Opens a page, which must fit the screen, log no error and request nothing from outside the site. */
    private static void assertOpens(URI page, int width) throws Exception {
        browser.open(page);
        String name = page.toString();
        assertEquals(Integer.toString(width), browser.value("document.documentElement.scrollWidth"), name);
        assertEquals(List.of(), browser.told("Log.entryAdded"), name);
        assertEquals(List.of(), browser.told("Runtime.exceptionThrown"), name);
        assertEquals(List.of(), browser.told("Runtime.consoleAPICalled"), name);
        assertEquals(List.of(), requestsOutside(), name);
    }

    @Test
    @DisplayName("opens on a phone, page by page")
    void phone() throws Exception {
        browser.screen(360, 900, "dark", "screen");
        for (URI page : pages) {
            assertOpens(page, 360);
            assertEquals(List.of(), strings("[...document.images]"
                    + ".filter(image => (image.closest('.wide') ?? image).getBoundingClientRect().right > 360)"
                    + ".map(image => image.src)"));
        }
    }

    @ParameterizedTest
    @DisplayName("keeps diagrams legible on a phone, wraps Java, and marks exactly what scrolls sideways")
    @CsvSource({"transactions.html", "downloads/transactions.html"})
    void wideContent(String page) throws Exception {
        browser.screen(390, 844, "light", "screen");
        browser.open(page(page));
        promised("new Promise(done => requestAnimationFrame(() => requestAnimationFrame(() => done(''))))");
        String boxes = "[...document.querySelectorAll('pre, .wide')].filter(box => box.checkVisibility())";
        String scrolls = "(box.scrollWidth > box.clientWidth)";

        assertEquals(List.of(), strings("[...document.images].filter(image => image.checkVisibility()"
                + " && image.getBoundingClientRect().width < 0.79 * image.naturalWidth).map(image => image.alt)"));
        List<String> scrolling = strings("%s.filter(box => %s).map(box => box.outerHTML.slice(0, 80))".formatted(boxes, scrolls));
        assertTrue(scrolling.size() >= 2 && !scrolling.toString().contains("language-java"), scrolling.toString());
        assertEquals(scrolling, strings(boxes + ".filter(box => getComputedStyle(box, '::before').display !== 'none')"
                + ".map(box => box.outerHTML.slice(0, 80))"));
    }

    @Test
    @DisplayName("lists every result, handouts first and the API last, and finds a part of a name")
    void allResults() throws Exception {
        browser.screen(390, 844, "light", "screen");
        searchFor("timer");
        int total = Integer.parseInt(browser.value("parseInt(document.getElementById('_count').textContent)"));
        assertEquals("true", browser.value("document.getElementById('_more').checkVisibility()"));
        assertEquals("[]", Axe.violations(browser));
        for (int clicks = 0; clicks < total && browser.value("document.getElementById('_more').hidden").equals("false"); clicks++) {
            browser.value("document.getElementById('_more').click()");
        }
        List<String> results = strings("[...document.querySelectorAll('#_found a')].map(link => link.getAttribute('href'))");
        assertEquals(total, new HashSet<>(results).size());
        List<Integer> groups = results.stream().map(HandoutSiteIT::groupOf).toList();
        assertEquals(groups.stream().sorted().toList(), groups);
        assertEquals(Set.of(0, 1, 2), new HashSet<>(groups));

        searchFor("quorum");
        assertTrue(browser.value("document.querySelector('#_found ol').textContent").contains("CheckQuorum"));
    }

    @ParameterizedTest
    @DisplayName("puts a class's own section first")
    @CsvSource({"Store, Store", "store, Store", "dev.assay.kit.Node, Node"})
    void ownSectionFirst(String words, String type) throws Exception {
        searchFor(words);
        assertEquals("#" + type, browser.value("document.querySelector('#_found a').hash"));
    }

    @Test
    @DisplayName("puts an exact phrase before sections that only have its words")
    void phraseFirst() throws Exception {
        searchFor("end-to-end");
        String first = browser.value("document.querySelector('#_found a').innerText");
        assertTrue(first.matches("(?is).*end.to.end.*"), first);
    }

    @Test
    @DisplayName("says so if the search index does not load")
    void missingIndex() throws Exception {
        Path site = Files.createDirectories(folder.resolve("incomplete/assets")).getParent();
        for (String file : List.of("index.html", "assets/site.js", "assets/site.css", "assets/lunr.js")) {
            Files.copy(folder.resolve("site").resolve(file), site.resolve(file));
        }
        searchFor(site.resolve("index.html").toUri(), "timer");
        assertTrue(browser.value("document.getElementById('_found').innerText").contains("could not be loaded"));
    }

    /** 0 for a handout, 1 for a guide, and 2 for the API reference. */
    private static int groupOf(String href) {
        String file = href.replaceFirst("#.*", "");
        if (Files.exists(folder.resolve("site/downloads").resolve(file))) {
            return 0;
        }
        return file.startsWith("dev.assay.") || file.equals("api.html") ? 2 : 1;
    }

    private static void searchFor(String words) throws InterruptedException {
        searchFor(page("index.html"), words);
    }

    private static void searchFor(URI page, String words) throws InterruptedException {
        browser.open(page);
        browser.press("/", "Slash", 191, "/");
        browser.call("Input.insertText", Map.of("text", words));
        promised("new Promise(done => { const look = () => "
                + "document.getElementById('_count').textContent ? done('') : setTimeout(look, 20); look(); })");
    }

    @Test
    @DisplayName("opens on a laptop, page by page, and has only links that lead somewhere")
    void laptopAndLinks() throws Exception {
        browser.screen(1280, 900, "light", "screen");
        Map<String, Set<String>> places = new HashMap<>();
        Map<String, String> links = new HashMap<>();
        for (URI page : pages) {
            assertOpens(page, 1280);
            places.put(page.toString(),
                    new HashSet<>(strings("[...document.querySelectorAll('[id]')].map(place => place.id)")));
            for (String link : strings("[...document.links].map(link => link.href)")) {
                links.putIfAbsent(link, page.toString());
            }
        }
        List<String> broken = new ArrayList<>();
        links.forEach((link, from) -> {
            URI uri = URI.create(link);
            if (uri.getScheme().equals("file") && uri.getFragment() == null) {
                if (!Files.isRegularFile(Path.of(uri))) {
                    broken.add(from + " -> " + link);
                }
            } else if (uri.getScheme().equals("file")) {
                Set<String> ids = places.get(link.replaceFirst("#.*", ""));
                if (ids == null || !ids.contains(uri.getFragment())) {
                    broken.add(from + " -> " + link);
                }
            }
        });
        assertTrue(links.size() > 500, "there are links: " + links.size());
        assertEquals(List.of(), broken);
    }

    @ParameterizedTest(name = "{0}, {1} pixels wide, {2}")
    @DisplayName("can be read by everybody, as far as axe can judge")
    @CsvSource({
        "index.html, 360, light", "chat.html, 360, dark", "chat.html, 1280, light", "what-you-may-use.html, 360, light",
        "reading-a-failure.html, 1280, dark", "api.html, 1280, light", "dev.assay.kit.html, 1280, dark",
        "downloads/raft-election.html, 360, dark"
    })
    void accessibility(String page, int width, String scheme) throws Exception {
        browser.screen(width, 900, scheme, "screen");
        browser.open(page(page));
        assertEquals("[]", Axe.violations(browser));
    }

    @Test
    @DisplayName("finds a place with the keyboard alone, and goes there")
    void search() throws Exception {
        browser.screen(1280, 900, "light", "screen");
        searchFor("setTimer");
        assertTrue(browser.value("document.getElementById('_count').textContent").matches("\\d+ results?"));
        List<String> results = strings("[...document.querySelectorAll('#_found a')].map(link => link.href)");
        assertTrue(results.stream().anyMatch(href -> href.matches(".*/dev\\.assay\\..*Context\\.setTimer-.*")), results.toString());
        browser.press("ArrowDown", "ArrowDown", 40, "");
        assertEquals(results.getFirst(), browser.value("document.activeElement.href"));
        assertEquals(List.of(), requestsOutside());
        browser.press("Escape", "Escape", 27, "");
        assertEquals("false", browser.value("document.getElementById('_found').checkVisibility()"));
        // Common words, words that are still being typed, and other forms of a word.
        for (String words : List.of("what you may use", "electi", "idempoten", "elections")) {
            String count = browser.value("""
                    (() => {
                      const query = document.getElementById('_query');
                      query.value = '%s';
                      query.dispatchEvent(new Event('input'));
                      return document.getElementById('_count').textContent;
                    })()""".formatted(words));
            assertTrue(count.matches("\\d+ results?"), words + ": " + count);
        }
    }

    @Test
    @DisplayName("shows that a date has passed since the site was built")
    void passedDates() throws Exception {
        Files.writeString(folder.resolve("course.json"), """
                { "schema": "assay/course/v1", "timeZone": "UTC", "labs": {
                  "consistent-hashing": { "due": "2020-02-01 12:00" },
                  "raft-election": { "due": "2099-02-01 12:00" },
                  "chat": { "release": "2020-03-01 12:00" } } }
                """);
        Program.Result result = new Program(folder).run(
                "publish", "handouts", "--course", "course.json", "--now", "2020-01-01 12:00", "--out", "course");
        assertEquals(0, result.exitCode(), result.out() + result.err());
        browser.screen(360, 900, "light", "screen");

        browser.open(folder.resolve("course/index.html").toUri());

        assertEquals(
                List.of("true", "false", "true"),
                strings("[...document.querySelectorAll('.labs li')].map(lab => `${lab.innerText.includes('has passed')}`)"));
        assertEquals("[]", Axe.violations(browser));
    }

    private static URI page(String name) {
        return folder.resolve("site").resolve(name).toUri();
    }

    private static List<String> requestsOutside() {
        String site = folder.resolve("site").toUri().toString();
        return browser.told("Network.requestWillBeSent").stream()
                .map(event -> event.getAsJsonObject("params").getAsJsonObject("request").get("url").getAsString())
                .filter(url -> !url.startsWith("data:") && !url.startsWith(site))
                .toList();
    }

    private static List<String> strings(String expression) throws InterruptedException {
        return JsonParser.parseString(browser.value("JSON.stringify(%s)".formatted(expression)))
                .getAsJsonArray().asList().stream()
                .map(element -> element.getAsString())
                .toList();
    }

    private static String promised(String expression) throws InterruptedException {
        return browser.call("Runtime.evaluate", Map.of("expression", expression, "awaitPromise", true))
                .getAsJsonObject("result").get("value").getAsString();
    }
}
