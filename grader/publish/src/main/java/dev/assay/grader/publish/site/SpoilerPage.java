package dev.assay.grader.publish.site;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.assay.grader.core.stub.Stripper;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.LabManifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jsoup.nodes.Element;

/**
 * The solutions of a built-in lab as one HTML file, for a learner without a course. It has the model design, the marker's
 * guide, the worked estimates and the reference solution, as far as the lab has them, and each is folded.
 */
public final class SpoilerPage {
    private static final String NOTE =
            "This page gives away the lab's solutions. Write your own answer before you open a part.";

    private final SourceTree tree;
    private final String solutions;
    private final Bundle pictures = new Bundle();
    private final Element body = new Element("div");

    private SpoilerPage(Path checkout, String labId) {
        tree = new SourceTree(List.of(checkout));
        solutions = "solutions/%s/".formatted(labId);
    }

    /** Where an installed program, which has no folder of solutions, keeps a lab's page below its root. */
    public static String storedPath(String labId) {
        return "spoilers/%s.html".formatted(labId);
    }

    /**
     * The page of a built-in lab.
     *
     * @throws IOException if a source or the stored page cannot be read
     */
    public static String of(Installation installation, LabManifest lab) throws IOException {
        return installation.project().isPresent()
                ? render(installation.checkout(), lab.id(), lab.title())
                : Files.readString(installation.checkout().resolve(storedPath(lab.id())));
    }

    static String render(Path checkout, String labId, String title) throws IOException {
        SpoilerPage page = new SpoilerPage(checkout, labId);
        page.read("model-answer.md").ifPresent(page::addDesign);
        page.read("guide.md").ifPresent(page::addChecklist);
        page.read("estimates.md").ifPresent(page::addEstimates);
        page.addReference();
        return OfflineHandout.standalone(
                new Page(storedPath(labId), "Spoilers", "Spoilers: " + title, page.body), page.pictures, NOTE);
    }

    /** A text of the lab's design folder, one heading level lower. Its links to other files become text. */
    private Optional<Element> read(String name) throws IOException {
        String path = solutions + "design/" + name;
        if (tree.find(path).isEmpty()) {
            return Optional.empty();
        }
        Attachments none = new Attachments(List.of(), new Attachments.Labs(Set.of(), Set.of()));
        SiteMap map = new SiteMap(tree, List.of(), _ -> Optional.empty(), pictures, none, "");
        // As in a project's handout, whatever the page cannot show remains as text.
        Element text = MarkdownDocument.read(tree, path)
                .withTitle(name)
                .page("Spoilers", map, new ArrayList<>())
                .body();
        text.select("h3").tagName("h4");
        text.select("h2").tagName("h3");
        return Optional.of(text);
    }

    private void addDesign(Element design) {
        design.select("pre > code.language-mermaid").forEach(FlowchartTable::replace);
        addPart("_design", "Model design", design);
    }

    /** The guide's table has an item, a strong answer and a common weakness in each row. What precedes it is for staff. */
    private void addChecklist(Element guide) {
        Element table = guide.expectFirst(".wide");
        table.previousElementSiblings().remove();
        table.before(new Element("p")
                .text("Tick what is true of your design. It can differ from the model and still be good."));
        for (Element row : table.select("tbody > tr")) {
            table.before(new Element("h3").text(row.child(0).text()));
            table.before(checkbox("A strong answer", row.child(1)));
            table.before(checkbox("It avoids this weakness", row.child(2)));
        }
        table.remove();
        addPart("_checklist", "Checklist for your design", guide);
    }

    private static Element checkbox(String kind, Element cell) {
        Element label = new Element("label");
        label.appendElement("input").attr("type", "checkbox");
        label.appendText(" ").appendElement("strong").text(kind + ": ");
        return new Element("p").appendChild(label.appendChildren(cell.childNodes()));
    }

    /** Each question is folded too, so that one answer does not give away the next. */
    private void addEstimates(Element estimates) {
        Element folded = new Element("div");
        Element current = folded;
        for (Element block : estimates.children()) {
            if (block.nameIs("h3")) {
                current = folded.appendElement("details").addClass("spoiler");
                block.tagName("summary");
            }
            current.appendChild(block);
        }
        addPart("_estimates", "Worked estimates", folded);
    }

    private void addReference() {
        Element files = new Element("div");
        Path sources = tree.projects().getFirst().resolve(solutions + "reference/src/main/java");
        new Bundle().addAll("", sources).items().forEach((path, source) -> {
            if (path.endsWith(".java")) {
                Element file = files.appendElement("details").addClass("spoiler");
                file.appendElement("summary").appendElement("code").text(path);
                Element code = file.appendElement("pre").appendElement("code").addClass("language-java");
                JavaHighlighter.applyTo(code.text(Stripper.withoutMarks(new String(source.bytes(), UTF_8))));
            }
        });
        addPart("_reference", "Reference solution", files);
    }

    private void addPart(String id, String title, Element content) {
        Element heading = body.appendElement("h2").id(id).text(title);
        body.appendChild(content);
        OfflineHandout.collapse(heading);
    }
}
