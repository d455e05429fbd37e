package dev.assay.grader.publish.site;

import dev.assay.grader.lab.Capability;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.lab.RuleText;
import dev.assay.grader.publish.Bundle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;

/**
 * The site that students read: all labs, a page a lab, two guides, and the API reference of the kit and of the labs'
 * contracts. The same sources give the same bytes.
 *
 * @param files the site's files; not to be published while there are problems
 * @param problems what has to be mended in the sources first, a sentence each, with file and line; empty if all is well
 * @param warnings what an imported handout has that its page shows only as text, with file and line
 * @param withoutHandout ids of labs that have no handout; they are left out unless the site is for a course
 */
public record HandoutSite(Bundle files, List<String> problems, List<String> warnings, List<String> withoutHandout) {
    /** Guides beside the labs' handouts, in the order in which the site names them. */
    private static final List<String> GUIDES = List.of("docs/how-to/reading-a-failure.md", "docs/reference/what-you-may-use.md");

    /** Copies the lists. */
    public HandoutSite {
        problems = List.copyOf(problems);
        warnings = List.copyOf(warnings);
        withoutHandout = List.copyOf(withoutHandout);
    }

    /**
     * Makes the site without a course.
     *
     * @param projects folders with labs/ and handouts/; the last is Assay's checkout, with docs/ and the README
     * @param known the labs that it may be about; those whose sources lie elsewhere are left out
     * @param beneath further labs whose contracts are part of these labs' contracts; they get API pages only
     * @param progress hears what is being done
     * @throws IOException if a source cannot be read
     */
    public static HandoutSite of(
            List<Path> projects, List<LabManifest> known, List<LabManifest> beneath, Consumer<String> progress)
            throws IOException {
        return of(new SourceTree(projects), known, beneath, Optional.empty(), progress);
    }

    /**
     * Makes the site of a course. It reads no source of a lab that is not yet released. The caller adds each released
     * lab's {@linkplain Course.Assignment#download() download}.
     *
     * @see #of(List, List, List, Consumer)
     */
    public static HandoutSite of(
            List<Path> projects, Course course, List<LabManifest> beneath, Consumer<String> progress)
            throws IOException {
        List<LabManifest> released = course.released().stream().map(Course.Assignment::lab).toList();
        return of(new SourceTree(projects), released, beneath, Optional.of(course), progress);
    }

    private static HandoutSite of(
            SourceTree tree, List<LabManifest> known, List<LabManifest> beneath, Optional<Course> course,
            Consumer<String> progress) throws IOException {
        Path checkout = tree.projects().getLast();
        List<LabManifest> labs = known.stream().filter(lab -> tree.find("labs/" + lab.id()).isPresent()).toList();
        List<String> problems = new ArrayList<>();
        progress.accept("reading handouts");
        LabTable table = LabTable.of(MarkdownDocument.read(new SourceTree(List.of(checkout)), LabTable.FILE));
        // In a course, a lab without a handout still needs a page for its deadline and its download.
        List<LabManifest> shown = labs.stream()
                .filter(lab -> course.isPresent() || tree.find(handout(lab)).isPresent())
                .sorted(Comparator.comparingInt((LabManifest lab) -> table.place(lab.id()))
                        .thenComparing(LabManifest::id))
                .toList();
        Map<String, MarkdownDocument> handouts = new HashMap<>();
        for (LabManifest lab : shown) {
            if (tree.find(handout(lab)).isPresent()) {
                handouts.put(lab.id(), MarkdownDocument.read(tree, handout(lab), text -> RuleText.addedTo(text, lab)));
            }
        }
        List<MarkdownDocument> guides = new ArrayList<>();
        for (String guide : GUIDES) {
            guides.add(MarkdownDocument.read(tree, guide));
        }

        progress.accept("writing the API reference");
        ApiReference api = ApiReference.of(
                tree, Stream.concat(shown.stream(), beneath.stream()).filter(lab -> lab.has(Capability.CONTRACT)).toList(), problems);

        progress.accept("writing the pages");
        Bundle files = new Bundle();
        List<MarkdownDocument> texts = new ArrayList<>(handouts.values());
        texts.addAll(guides);
        SiteMap map = new SiteMap(tree, texts, api, files);
        Layout layout = new Layout(course.map(Course::title));
        Map<String, Page> labPages = new LinkedHashMap<>();
        // A JUnit lab's handout was a README, in which badges, HTML and links to the project's files are normal.
        List<String> warnings = new ArrayList<>();
        for (LabManifest lab : shown) {
            Page page = handouts.containsKey(lab.id())
                    ? handouts.get(lab.id()).page("Lab", map, lab.has(Capability.IMPORTED_MATERIALS) ? warnings : problems)
                    : new Page(lab.id() + ".html", "Lab", lab.title(), new Element("div"));
            labPages.put(lab.id(), lab.has(Capability.CONTRACT) ? page.with("contract", ApiReference.fileOf(lab.contract())) : page);
        }
        List<Page> pages = new ArrayList<>(labPages.values());
        for (MarkdownDocument guide : guides) {
            pages.add(guide.page("Guide", map, problems));
        }
        pages.addAll(api.pages());
        if (course.isPresent()) {
            course.get().released()
                    .forEach(one -> CoursePages.complete(labPages.get(one.lab().id()), course.get(), one, layout));
            Optional<String> calendar = CourseCalendar.of(course.get());
            calendar.ifPresent(text -> files.add(CourseCalendar.FILE, text));
            pages.add(CoursePages.home(course.get(), table, layout, calendar.isPresent()));
        } else {
            files.add(Layout.INDEX, layout.index(shown.stream()
                    .map(lab -> Map.<String, Object>of(
                            "file", lab.id() + ".html",
                            "title", lab.title(),
                            "builds", table.builds(lab.id()),
                            "parts", lab.parts().stream().filter(part -> part.points() > 0).toList()))
                    .toList()));
        }
        for (Page page : pages) {
            files.add(page.file(), layout.page(page));
        }
        layout.addAssets(files);
        files.add("assets/search-index.js", SearchIndex.script(pages));
        List<String> missing = labs.stream().map(LabManifest::id).filter(id -> !handouts.containsKey(id)).toList();
        return new HandoutSite(files, problems, warnings, missing);
    }

    private static String handout(LabManifest lab) {
        return "handouts/%s.md".formatted(lab.id());
    }
}
