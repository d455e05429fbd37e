package dev.assay.grader.publish.site;

import dev.assay.grader.handout.StepLists;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import org.commonmark.node.BulletList;
import org.commonmark.node.CustomBlock;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.Node;
import org.commonmark.renderer.NodeRenderer;
import org.commonmark.renderer.html.HtmlNodeRendererContext;
import org.commonmark.renderer.html.HtmlWriter;

/** A step's generated list, which a page shows folded. */
final class StepFold extends CustomBlock {
    private final String stepId;

    private StepFold(String stepId) {
        this.stepId = stepId;
    }

    /** Folds the list after each step's comment. */
    static void applyTo(Node document) {
        for (Node block = document.getFirstChild(); block != null; block = block.getNext()) {
            if (block instanceof HtmlBlock comment && block.getNext() instanceof BulletList list) {
                Matcher step = StepLists.STEP.matcher(comment.getLiteral().strip());
                if (step.matches()) {
                    new StepFold(step.group(1)).takeItems(comment, list);
                }
            }
        }
    }

    /** The items after an empty line are the author's, although Markdown puts them in the same list. */
    private void takeItems(Node comment, BulletList list) {
        BulletList generated = new BulletList();
        generated.setTight(true);
        Node last = comment;
        while (list.getFirstChild() != null && isDirectlyBelow(list.getFirstChild(), last)) {
            last = list.getFirstChild();
            generated.appendChild(last);
        }
        if (generated.getFirstChild() != null) {
            appendChild(generated);
            comment.insertAfter(this);
        }
        if (list.getFirstChild() == null) {
            list.unlink();
        }
    }

    private static boolean isDirectlyBelow(Node lower, Node upper) {
        return lower.getSourceSpans().getFirst().getLineIndex()
                == upper.getSourceSpans().getLast().getLineIndex() + 1;
    }

    /** Writes a {@code details} element, which needs no script. */
    record Renderer(HtmlNodeRendererContext context) implements NodeRenderer {
        @Override
        public Set<Class<? extends Node>> getNodeTypes() {
            return Set.of(StepFold.class);
        }

        @Override
        public void render(Node node) {
            HtmlWriter html = context.getWriter();
            html.tag("details", Map.of("class", "step"));
            html.tag("summary");
            html.text(StepLists.title(((StepFold) node).stepId));
            html.tag("/summary");
            context.render(node.getFirstChild());
            html.tag("/details");
        }
    }
}
