package dev.assay.grader.publish.site;

import dev.assay.grader.reports.html.JavaStyles;
import org.jsoup.nodes.Element;

/** Colours Java code while a page is built, because the offline handout may not run scripts. */
final class JavaHighlighter {
    private JavaHighlighter() {}

    /** Puts the element's comments, literals and keywords into spans. Its text stays the same. */
    static void applyTo(Element code) {
        String text = code.wholeText();
        code.empty();
        JavaStyles.of(text).forEach(span -> {
            Element parent =
                    span.style().isEmpty() ? code : code.appendElement("span").addClass(span.style());
            parent.appendText(span.text());
        });
    }
}
