package dev.assay.grader.publish;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.Node;
import org.commonmark.node.SourceSpan;
import org.commonmark.parser.IncludeSourceSpans;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.jsoup.Jsoup;

/** Edits Markdown by its syntax tree, and keeps the rest of the text as it was written. */
final class MarkdownSource {
    private static final Parser PARSER = Parser.builder()
            .extensions(List.of(TablesExtension.create()))
            .includeSourceSpans(IncludeSourceSpans.BLOCKS_AND_INLINES)
            .build();

    private final String text;
    private final Node document;
    private final List<Edit> edits = new ArrayList<>();

    private record Edit(int start, int end, String replacement) {}

    MarkdownSource(String text) {
        this.text = text.replaceAll("\r\n?", "\n");
        this.document = PARSER.parse(this.text);
    }

    List<Node> blocks() {
        return children(document);
    }

    <T extends Node> List<T> all(Class<T> type) {
        return descendants(document).filter(type::isInstance).map(type::cast).toList();
    }

    static List<Node> children(Node node) {
        return Stream.iterate(node.getFirstChild(), child -> child != null, Node::getNext)
                .toList();
    }

    private static Stream<Node> descendants(Node node) {
        return children(node).stream().flatMap(child -> Stream.concat(Stream.of(child), descendants(child)));
    }

    /** The fragments that lead to headings. */
    List<String> anchors() {
        HtmlRenderer renderer = HtmlRenderer.builder()
                .extensions(List.of(HeadingAnchorExtension.create()))
                .build();
        return Jsoup.parse(renderer.render(document)).select("[id]").eachAttr("id");
    }

    String text(Node node) {
        return text.substring(start(node), end(node));
    }

    /** The Markdown inside a link, an image, a heading or a cell. */
    String content(Node node) {
        return node.getFirstChild() == null
                ? ""
                : text.substring(start(node.getFirstChild()), end(node.getLastChild()));
    }

    boolean followsEmptyLine(Node block) {
        return text.startsWith("\n\n", start(block) - 2);
    }

    void replace(Node node, String replacement) {
        edits.add(new Edit(start(node), end(node), replacement));
    }

    /** Removes a block and the empty lines after it. */
    void remove(Node block) {
        edits.add(new Edit(start(block), block.getNext() == null ? text.length() : start(block.getNext()), ""));
    }

    void removeRow(Node row) {
        edits.add(new Edit(text.lastIndexOf('\n', start(row)), end(row), ""));
    }

    /** The text with all edits. Of two that overlap, the one that starts first applies, or else the one made first. */
    String edited() {
        StringBuilder result = new StringBuilder();
        int at = 0;
        for (Edit edit :
                edits.stream().sorted(Comparator.comparingInt(Edit::start)).toList()) {
            if (edit.start() >= at) {
                result.append(text, at, edit.start()).append(edit.replacement());
                at = edit.end();
            }
        }
        return result.append(text, at, text.length()).toString();
    }

    private static int start(Node node) {
        return node.getSourceSpans().isEmpty()
                ? end(node)
                : node.getSourceSpans().getFirst().getInputIndex();
    }

    private static int end(Node node) {
        if (node.getSourceSpans().isEmpty()) {
            // Line breaks and empty cells have no position of their own.
            return node.getPrevious() == null ? start(node.getParent()) + 1 : end(node.getPrevious());
        }
        SourceSpan last = node.getSourceSpans().getLast();
        return last.getInputIndex() + last.getLength();
    }
}
