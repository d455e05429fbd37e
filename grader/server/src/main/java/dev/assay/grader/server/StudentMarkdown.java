package dev.assay.grader.server;

import dev.assay.grader.input.intake.PrintableText;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/**
 * Renders the Markdown of a design answer for a marker's page. HTML in it stays text. Pictures come only from the same
 * answer, and links lead only to its files or to the web.
 */
final class StudentMarkdown {
    private static final List<Extension> EXTENSIONS = List.of(TablesExtension.create());
    private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();
    private static final HtmlRenderer RENDERER = HtmlRenderer.builder()
            .extensions(EXTENSIONS)
            .escapeHtml(true)
            .sanitizeUrls(true)
            .build();

    /** The page has two levels of headings above an answer. */
    private static final int HEADING_SHIFT = 2;

    private final Map<String, String> links;
    private final Predicate<String> isPicture;
    private final Set<String> shown = new HashSet<>();

    /** @param links the address of each of the answer's files, by its path */
    StudentMarkdown(Map<String, String> links, Predicate<String> isPicture) {
        this.links = links;
        this.isPicture = isPicture;
    }

    /** Whether a rendered text has this picture. */
    boolean hasShown(String path) {
        return shown.contains(path);
    }

    /** Empty if the text is nested too deeply to be rendered. */
    Optional<String> html(String path, String text) {
        try {
            Node document = PARSER.parse(text);
            document.accept(new Targets(path));
            return Optional.of(RENDERER.render(document));
        } catch (StackOverflowError _) {
            shown.clear();
            return Optional.empty();
        }
    }

    private final class Targets extends AbstractVisitor {
        private final String path;

        Targets(String path) {
            this.path = path;
        }

        @Override
        public void visit(Heading heading) {
            heading.setLevel(Math.min(heading.getLevel() + HEADING_SHIFT, 6));
            visitChildren(heading);
        }

        @Override
        public void visit(Image image) {
            Optional<String> file = file(image.getDestination()).filter(isPicture);
            if (file.isPresent()) {
                shown.add(file.get());
                image.setDestination(links.get(file.get()));
            } else {
                visitChildren(image);
                replace(image, "a picture that is not in this answer: " + image.getDestination());
            }
        }

        @Override
        public void visit(Link link) {
            visitChildren(link);
            Optional<String> file = file(link.getDestination());
            if (file.isPresent()) {
                link.setDestination(links.get(file.get()));
            } else if (!link.getDestination().matches("(?is)https?://.*")) {
                replace(link, link.getDestination());
            }
        }

        /** Keeps the node's words, followed by its target as text. */
        private void replace(Node node, String target) {
            while (node.getFirstChild() != null) {
                node.insertBefore(node.getFirstChild());
            }
            node.insertBefore(new Text(" [%s]".formatted(PrintableText.line(target, 200))));
            node.unlink();
        }

        /** The file of this answer that a relative target means. */
        private Optional<String> file(String target) {
            Deque<String> segments = new ArrayDeque<>(List.of(path.split("/", -1)));
            segments.removeLast();
            for (String segment : target.split("/", -1)) {
                if (segment.equals("..")) {
                    segments.pollLast();
                } else if (!segment.equals(".")) {
                    segments.add(segment);
                }
            }
            String wanted = String.join("/", segments);
            return links.keySet().stream()
                    .filter(one -> List.of(
                                    one,
                                    one.replace(" ", "%20"),
                                    Visit.encoded(one).replace("%2F", "/"))
                            .contains(wanted))
                    .findFirst();
        }
    }
}
