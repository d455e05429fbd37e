package dev.assay.grader.publish.site;

import dev.assay.grader.publish.LabRows;
import dev.assay.grader.publish.TestExample;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;
import org.jsoup.select.Elements;

/**
 * The guides that an {@link OfflineHandout} links to, as sections at its end.
 *
 * @param guides all that a handout may link to
 */
record GuideAppendix(List<MarkdownDocument> guides) {
    /** Reads the site's guides, with the lab's example and without rows about other labs. */
    static GuideAppendix read(SourceTree tree, String labId) throws IOException {
        Optional<TestExample> example = TestExample.of(tree.projects().getFirst(), labId);
        List<MarkdownDocument> guides = new ArrayList<>();
        for (String path : Stream.concat(HandoutSite.GUIDES.stream(), HandoutSite.CONTRACT_GUIDES.stream())
                .toList()) {
            if (tree.find(path).isPresent()) {
                guides.add(MarkdownDocument.read(
                        tree,
                        path,
                        text -> LabRows.only(
                                labId, example.map(own -> own.insertInto(text)).orElse(text))));
            }
        }
        return new GuideAppendix(guides);
    }

    /** Appends the linked guides. Their own links to further guides become paths in the student's project. */
    void appendTo(Element body, SiteMap map) {
        List<MarkdownDocument> linked =
                guides.stream().filter(guide -> !linksTo(guide, body).isEmpty()).toList();
        linked.forEach(guide -> body.appendChild(section(guide.page("Guide", map, new ArrayList<>()))));
        for (MarkdownDocument guide : guides) {
            for (Element link : linksTo(guide, body)) {
                if (linked.contains(guide)) {
                    link.attr("href", "#" + id(link.attr("href")));
                } else {
                    link.appendText(" (%s)".formatted(guide.path())).unwrap();
                }
            }
        }
    }

    private static Element section(Page guide) {
        Element section = guide.body();
        section.select("[id]").forEach(heading -> heading.id(id(guide.file() + "#" + heading.id())));
        section.select("a[href^=#]").forEach(link -> link.attr("href", guide.file() + link.attr("href")));
        for (int level = 5; level >= 2; level--) {
            section.select("h" + level).tagName("h" + (level + 1));
        }
        section.prependElement("h2").id(id(guide.file())).text("Guide: " + guide.title());
        return section;
    }

    private static Elements linksTo(MarkdownDocument guide, Element body) {
        return body.getElementsByAttributeValueStarting("href", guide.file());
    }

    /** No id that Markdown makes from a heading has a colon, so these cannot collide with the handout's. */
    private static String id(String siteLink) {
        return "guide:" + siteLink.replace(".html", "").replace('#', ':');
    }
}
