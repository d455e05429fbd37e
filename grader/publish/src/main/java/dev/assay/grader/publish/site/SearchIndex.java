package dev.assay.grader.publish.site;

import com.google.gson.Gson;
import java.util.ArrayList;
import java.util.List;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;

/** What can be found: every section of every page. */
final class SearchIndex {
    /**
     * A section.
     *
     * @param href where it begins
     * @param kind the kind of its page, by which results are grouped
     * @param page the title of its page
     * @param title its heading; the page's title where the page has not come to a heading yet
     * @param type the name of the class or interface that it documents; null for any other section
     * @param text all of it, in plain words
     */
    private record Section(String href, String kind, String page, String title, String type, String text) {}

    private SearchIndex() {}

    /**
     * A script that hands all sections to the search. A page that was opened from a folder may load scripts, but no
     * other data.
     */
    static String script(List<Page> pages) {
        List<Section> sections = new ArrayList<>();
        for (Page page : pages) {
            Reader reader = new Reader(page, sections);
            reader.read(page.body());
            reader.close();
        }
        return "assaySections(%s);\n".formatted(new Gson().toJson(sections));
    }

    /** Reads a page from top to bottom and cuts it at its headings. */
    private static final class Reader {
        private final Page page;
        private final List<Section> sections;
        private final StringBuilder text = new StringBuilder();
        private String href;
        private String title;
        private String type;

        Reader(Page page, List<Section> sections) {
            this.page = page;
            this.sections = sections;
            this.href = page.file();
            this.title = page.title();
        }

        void read(Node node) {
            switch (node) {
                case TextNode words -> text.append(words.getWholeText());
                case Element notice when notice.hasAttr("hidden") -> { }
                case Element heading when heading.normalName().matches("h[2-6]") -> {
                    close();
                    href = page.file() + "#" + heading.id();
                    title = heading.text();
                    type = heading.is("section.type > h2") ? heading.id() : null;
                }
                default -> {
                    node.childNodes().forEach(this::read);
                    text.append(node instanceof Element element && element.isBlock() ? " " : "");
                }
            }
        }

        void close() {
            sections.add(new Section(href, page.kind(), page.title(), title, type, text.toString().strip().replaceAll("\\s+", " ")));
            text.setLength(0);
        }
    }
}
