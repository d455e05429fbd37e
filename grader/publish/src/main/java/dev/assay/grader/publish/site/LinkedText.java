package dev.assay.grader.publish.site;

import java.util.Optional;
import org.jsoup.nodes.Element;
import org.nibor.autolink.LinkExtractor;
import org.nibor.autolink.LinkSpan;
import org.nibor.autolink.Span;

/** Shows an instructor's plain text, with its web and email addresses as links. */
final class LinkedText {
    private static final LinkExtractor ADDRESSES = LinkExtractor.builder().build();

    private LinkedText() {}

    /** Appends the text to an element. Nothing in it is read as HTML or Markdown. */
    static void append(Element parent, String text) {
        for (Span span : ADDRESSES.extractSpans(text)) {
            String words = text.substring(span.getBeginIndex(), span.getEndIndex());
            Optional<String> target = span instanceof LinkSpan link ? target(link, words, text) : Optional.empty();
            target.map(href -> parent.appendElement("a").attr("href", href))
                    .orElse(parent)
                    .appendText(words);
        }
    }

    private static Optional<String> target(LinkSpan link, String address, String text) {
        return switch (link.getType()) {
            case URL -> Optional.of(address).filter(url -> url.matches("(?is)https?://.*"));
            case WWW -> Optional.of("https://" + address);
            // A remote such as git@example.edu:course/lab is not an email address.
            case EMAIL ->
                text.substring(link.getEndIndex()).matches("(?s):\\S.*")
                        ? Optional.empty()
                        : Optional.of("mailto:" + address);
        };
    }
}
