package dev.assay.grader.publish.site;

import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.publish.Bundle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The site that students read: all labs, a page a lab, two guides, and the API reference of the kit and of the labs'
 * contracts. The same sources give the same bytes.
 *
 * @param files the site's files; not to be published while there are problems
 * @param problems what has to be mended in the sources first, a sentence each, with file and line; empty if all is well
 * @param withoutHandout ids of labs that are left out, because nobody has written a handout for them
 */
public record HandoutSite(Bundle files, List<String> problems, List<String> withoutHandout) {
    /** Guides beside the labs' handouts, in the order in which the site names them. */
    private static final List<String> GUIDES = List.of("docs/how-to/reading-a-failure.md", "docs/reference/what-you-may-use.md");

    /** Copies the lists. */
    public HandoutSite {
        problems = List.copyOf(problems);
        withoutHandout = List.copyOf(withoutHandout);
    }

    /**
     * Makes the site.
     *
     * @param projects folders with labs/ and handouts/; the last is Assay's checkout, with docs/ and the README
     * @param known the labs that it may be about; those whose sources lie elsewhere are left out
     * @param progress hears what is being done
     * @throws IOException if a source cannot be read
     */
    public static HandoutSite of(List<Path> projects, List<LabManifest> known, Consumer<String> progress)
            throws IOException {
        SourceTree tree = new SourceTree(projects);
        Path checkout = projects.getLast();
        List<LabManifest> labs = known.stream().filter(lab -> tree.find("labs/" + lab.id()).isPresent()).toList();
        List<String> problems = new ArrayList<>();
        progress.accept("reading handouts");
        LabTable table = LabTable.of(MarkdownDocument.read(new SourceTree(List.of(checkout)), LabTable.FILE));
        List<LabManifest> shown = labs.stream()
                .filter(lab -> tree.find(handout(lab)).isPresent())
                .sorted(Comparator.comparingInt((LabManifest lab) -> table.place(lab.id()))
                        .thenComparing(LabManifest::id))
                .toList();
        List<MarkdownDocument> handouts = new ArrayList<>();
        for (LabManifest lab : shown) {
            handouts.add(MarkdownDocument.read(tree, handout(lab)));
        }
        List<MarkdownDocument> guides = new ArrayList<>();
        for (String guide : GUIDES) {
            guides.add(MarkdownDocument.read(tree, guide));
        }

        progress.accept("writing the API reference");
        ApiReference api = ApiReference.of(tree, shown.stream().filter(lab -> !lab.isJUnit()).toList(), problems);

        progress.accept("writing the pages");
        Bundle files = new Bundle();
        List<MarkdownDocument> texts = new ArrayList<>(handouts);
        texts.addAll(guides);
        SiteMap map = new SiteMap(tree, texts, api, files);
        Layout layout = new Layout();
        List<Page> pages = new ArrayList<>();
        for (int i = 0; i < shown.size(); i++) {
            String contract = ApiReference.fileOf(shown.get(i).contract());
            Page page = handouts.get(i).page("Lab", map, problems);
            pages.add(shown.get(i).isJUnit() ? page : page.with("contract", contract));
        }
        for (MarkdownDocument guide : guides) {
            pages.add(guide.page("Guide", map, problems));
        }
        pages.addAll(api.pages());
        for (Page page : pages) {
            files.add(page.file(), layout.page(page));
        }
        files.add(Layout.INDEX, layout.index(shown.stream()
                .map(lab -> Map.<String, Object>of(
                        "file", lab.id() + ".html",
                        "title", lab.title(),
                        "builds", table.builds(lab.id()),
                        "parts", lab.parts().stream().filter(part -> part.points() > 0).toList()))
                .toList()));
        layout.addAssets(files);
        files.add("assets/search-index.js", SearchIndex.script(pages));
        List<String> missing = labs.stream().filter(lab -> !shown.contains(lab)).map(LabManifest::id).toList();
        return new HandoutSite(files, problems, missing);
    }

    private static String handout(LabManifest lab) {
        return "handouts/%s.md".formatted(lab.id());
    }
}
