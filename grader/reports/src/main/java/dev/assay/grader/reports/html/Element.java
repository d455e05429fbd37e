package dev.assay.grader.reports.html;

import com.samskivert.mustache.Escapers;
import dev.assay.grader.input.intake.PrintableText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An element of a page, HTML or SVG. Text and attributes are made legible and escaped on their way in, and only
 * elements and attributes that can neither run nor fetch anything can be made at all. So a page is safe by how it is
 * built, whoever has written the texts in it.
 */
public final class Element {
    private static final Set<String> NAMES = Set.of(
            "a", "article", "bdi", "code", "dd", "details", "div", "dl", "dt", "figcaption", "figure", "footer", "h1",
            "h2", "h3", "header", "li", "main", "mark", "nav", "ol", "p", "pre", "section", "span", "strong", "summary",
            "table", "tbody", "td", "th", "thead", "tr", "ul",
            "circle", "desc", "g", "line", "path", "rect", "svg", "text", "title", "tspan");

    private static final Set<String> ATTRIBUTES = Set.of(
            "aria-hidden", "aria-label", "aria-labelledby", "class", "href", "id", "open", "role", "scope", "tabindex",
            "cx", "cy", "d", "height", "r", "rx", "text-anchor", "transform", "viewBox", "width", "x", "x1", "x2", "y",
            "y1", "y2");

    /** After these, a line end does no harm and makes the page's source readable. */
    private static final Set<String> BLOCKS = Set.of(
            "article", "details", "div", "dl", "figure", "footer", "g", "header", "li", "main", "nav", "ol", "p",
            "section", "svg", "table", "tr", "ul");

    private static final int MOST_CHARS = 2_000;
    private static final Pattern CODE = Pattern.compile("`([^`\\n]+)`");

    private final String name;
    private final StringBuilder attributes = new StringBuilder();
    private final List<Object> children = new ArrayList<>();

    private Element(String name) {
        if (!NAMES.contains(name)) {
            throw new IllegalArgumentException("pages have no element \"%s\"".formatted(name));
        }
        this.name = name;
    }

    /** An empty element. */
    public static Element of(String name) {
        return new Element(name);
    }

    /** An empty element with a class, or several with spaces between, or none. */
    public static Element of(String name, String classes) {
        return classes.isEmpty() ? of(name) : of(name).with("class", classes);
    }

    /**
     * Gives it an attribute.
     *
     * @throws IllegalArgumentException if the attribute could run or fetch something
     */
    public Element with(String attribute, String value) {
        if (!ATTRIBUTES.contains(attribute)) {
            throw new IllegalArgumentException("pages have no attribute \"%s\"".formatted(attribute));
        }
        if (attribute.equals("href") && !value.startsWith("#")) {
            throw new IllegalArgumentException("links stay on the page; this one does not: " + value);
        }
        attributes.append(' ').append(attribute).append("=\"");
        attributes.append(Escapers.HTML.escape(PrintableText.line(value, MOST_CHARS)));
        attributes.append('"');
        return this;
    }

    /** Gives it an attribute that is a whole number, as most of SVG's are. */
    public Element with(String attribute, int value) {
        return with(attribute, Integer.toString(value));
    }

    /** Adds a text of one line; at most 2,000 characters of it are kept. */
    public Element text(String content) {
        children.add(PrintableText.line(content, MOST_CHARS));
        return this;
    }

    /** Adds a text that may have several lines; at most 2,000 characters of it are kept. */
    public Element lines(String content) {
        return lines(content, MOST_CHARS);
    }

    /** Adds a text that may have several lines; at most {@code maxChars} characters of it are kept. */
    Element lines(String content, int maxChars) {
        children.add(PrintableText.lines(content, maxChars));
        return this;
    }

    /** Adds a text of several lines that course staff may have written, at its full length. */
    public Element remark(String content) {
        children.add(PrintableText.prose(content));
        return this;
    }

    /** Like {@link #lines}, for Assay's own sentences, in which backticks mark code. Never pass it a user's text. */
    Element prose(String content) {
        String legible = PrintableText.lines(content, MOST_CHARS);
        Matcher code = CODE.matcher(legible);
        int end = 0;
        while (code.find()) {
            children.add(legible.substring(end, code.start()));
            text("code", "", code.group(1));
            end = code.end();
        }
        children.add(legible.substring(end));
        return this;
    }

    /** Adds an element with a text of one line. */
    public Element text(String element, String classes, String content) {
        return add(of(element, classes).text(content));
    }

    /** Adds elements. */
    public Element add(Element... elements) {
        return add(List.of(elements));
    }

    /** Adds elements. */
    public Element add(Collection<Element> elements) {
        children.addAll(elements);
        return this;
    }

    /** The text of each innermost paragraph or list item. */
    List<String> paragraphs() {
        List<String> inner = children.stream()
                .flatMap(child -> child instanceof Element element ? element.paragraphs().stream() : Stream.empty())
                .toList();
        return inner.isEmpty() && BLOCKS.contains(name) ? List.of(plainText()) : inner;
    }

    private String plainText() {
        return children.stream().map(child -> child instanceof Element element ? element.plainText() : child.toString())
                .collect(Collectors.joining());
    }

    /** Writes it. */
    void appendTo(StringBuilder page) {
        page.append('<').append(name).append(attributes).append('>');
        for (Object child : children) {
            switch (child) {
                case Element element -> element.appendTo(page);
                case Object text -> page.append(Escapers.HTML.escape(text.toString()));
            }
        }
        page.append("</").append(name).append('>');
        if (BLOCKS.contains(name)) {
            page.append('\n');
        }
    }

    /** Its markup. */
    @Override
    public String toString() {
        StringBuilder page = new StringBuilder();
        appendTo(page);
        return page.toString();
    }
}
