package dev.assay.grader.publish.site;

import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.Resources;
import dev.assay.grader.reports.html.HtmlReport;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/** How every page looks: one frame, one style, one script. */
final class Layout {
    /** An attribute of a heading: the id to which the table of contents links in place of the heading's own. */
    static final String TARGET = "data-target";

    /** The page that lists the labs. */
    static final String INDEX = "index.html";

    /** The page of the site's only allow-list, or else of the simulator's. A page's fact of this name replaces it in the bar. */
    static final String ALLOW_LIST = "what-you-may-use.html";

    private static final String LUNR_PROPERTIES = "/META-INF/maven/org.webjars.npm/lunr/pom.properties";

    /** With fewer headings than this a page needs no list of them. */
    private static final int FEW = 3;

    /** The bar above each page. */
    private static final List<Stop> NAVIGATION = List.of(
            new Stop(INDEX, "Labs", "Labs", false),
            new Stop("reading-a-failure.html", "Reading a failure", "Failures", false),
            new Stop(ALLOW_LIST, "What you may use", "Allowed", false),
            new Stop(ApiReference.INDEX, "API reference", "API", false));

    private final Mustache.Compiler compiler = Mustache.compiler().escapeHTML(true).emptyStringIsFalse(true);
    private final Optional<String> courseTitle;
    private final Set<String> pages;
    private final Template frame;
    private final Template index;

    /** @param pages the file names of the site's guides and reference pages; the bar links to no others */
    Layout(Optional<String> courseTitle, Set<String> pages) {
        this.pages = pages;
        this.courseTitle = courseTitle;
        frame = compiler.compile(Resources.text(Layout.class, "page.mustache"));
        index = compiler.compile(Resources.text(Layout.class, "index.mustache"));
    }

    /** A link of the bar above each page, with a shorter label for phones. */
    private record Stop(String file, String words, String brief, boolean current) {}

    /** A line of the list of what is on a page. */
    private record Entry(String id, String words, boolean isInner) {}

    /** Whether every site has a page with this file name. */
    static boolean isReserved(String file) {
        return NAVIGATION.stream().anyMatch(stop -> stop.file().equals(file));
    }

    /** A page with everything around it. */
    String page(Page page) {
        Map<String, Object> values = new TreeMap<>(page.facts());
        values.put("file", page.file());
        values.put("title", page.title());
        values.put("kind", page.file().equals(INDEX) ? page.kind() : courseTitle.orElse(page.kind()));
        values.put("body", html(page.body()));
        values.put("contents", contents(page, "h2, h3:not(.member h3)"));
        return frame(values);
    }

    /** A page that needs no other file, with a note in HTML below its title. */
    String offline(Page page, String note) {
        return compiler.compile(Resources.text(Layout.class, "offline.mustache")).execute(Map.of(
                "title", page.title(), "note", note, "style", style(), "body", html(page.body()), "contents", contents(page, "h2")));
    }

    private static List<Map<String, List<Entry>>> contents(Page page, String headings) {
        List<Entry> entries = page.body().select(headings).stream()
                .map(heading -> new Entry(target(heading), words(heading), heading.normalName().equals("h3")))
                .toList();
        return entries.size() < FEW ? List.of() : List.of(Map.of("entries", entries));
    }

    private static String target(Element heading) {
        return heading.hasAttr(TARGET) ? heading.attr(TARGET) : heading.id();
    }

    static String style() {
        return Resources.text(HtmlReport.class, "colours.css") + Resources.text(Layout.class, "site.css");
    }

    /** The page that lists the labs. */
    String index(List<Map<String, Object>> labs, List<Page> guides) {
        return frame(new TreeMap<>(Map.of(
                "file", INDEX,
                "title", "Labs",
                "kind", "Assay",
                "body", index.execute(Map.of("labs", labs, "guides", guides)),
                "contents", List.of())));
    }

    /** Fills in a template for a part of a page. */
    Element fragment(String template, Map<String, Object> values) {
        String html = compiler.compile(Resources.text(Layout.class, template)).execute(values);
        return Jsoup.parseBodyFragment(html).body().tagName("div");
    }

    /** Adds what all pages share. */
    void addAssets(Bundle files) {
        files.add("assets/site.css", style());
        files.add("assets/site.js", Resources.text(Layout.class, "site.js"));
        String lunr = "/META-INF/resources/webjars/lunr/%s/".formatted(lunrVersion());
        files.add("assets/lunr.js", Resources.text(Layout.class, lunr + "lunr.min.js"));
        files.add("assets/lunr-license.txt", Resources.text(Layout.class, lunr + "LICENSE"));
    }

    private static String lunrVersion() {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(Resources.text(Layout.class, LUNR_PROPERTIES)));
        } catch (IOException e) {
            throw new UncheckedIOException(LUNR_PROPERTIES + " cannot be read; build again", e);
        }
        return properties.getProperty("version");
    }

    /** As it is: in code, a line end more would be seen. */
    private static String html(Element body) {
        Document document = new Document("");
        document.outputSettings().prettyPrint(false);
        return document.appendChild(body.clone()).html();
    }

    private String frame(Map<String, Object> values) {
        values.put("navigation", NAVIGATION.stream()
                .map(stop -> new Stop((String) values.getOrDefault(stop.file(), stop.file()), stop.words(), stop.brief(), false))
                .filter(stop -> stop.file().equals(INDEX) || pages.contains(stop.file()))
                .map(stop -> new Stop(stop.file(), stop.words(), stop.brief(), stop.file().equals(values.get("file"))))
                .toList());
        values.put("site", courseTitle.filter(_ -> !INDEX.equals(values.get("file"))).orElse("Assay"));
        return frame.execute(values);
    }

    /** A heading's own words, without what is said in small print beside them. */
    private static String words(Element heading) {
        Element copy = heading.clone();
        copy.select("small").remove();
        return copy.text();
    }
}
