package dev.assay.grader.publish.site;

import dev.assay.grader.bytecode.admit.AllowedPage;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.RuleText;
import dev.assay.grader.input.lab.TextFile;
import dev.assay.grader.publish.AssignedHandout;
import dev.assay.grader.publish.LabRows;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The site that students read: all labs, a page a lab, the guides, and the API reference of the kit and of the labs'
 * contracts. The same sources give the same bytes.
 *
 * @param files the site's files; not to be published while there are problems
 * @param problems what has to be mended in the sources first, a sentence each, with file and line; empty if all is well
 * @param warnings what a handout has that its page shows only as text, with its place
 * @param withoutHandout ids of labs that have no handout; they are left out unless the site is for a course
 */
public record HandoutSite(Bundle files, List<String> problems, List<String> warnings, List<String> withoutHandout) {
    /** The guides to the simulator, in the order in which the site names them. */
    static final List<String> GUIDES = List.of("docs/how-to/reading-a-failure.md", "docs/reference/what-you-may-use.md");

    /** Guides to what only labs with a contract offer. */
    static final List<String> CONTRACT_GUIDES =
            List.of("docs/how-to/writing-tests.md", "docs/how-to/explore.md", "docs/how-to/run.md");

    /** A page with a handout: that of a lab, or of one of a course's assignments. */
    private record Entry(String name, LabManifest lab, Function<String, AssignedHandout> handout, String courseDetails) {
        String download() {
            return "downloads/%s.html".formatted(name);
        }
    }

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
        List<Entry> entries = known.stream()
                .map(lab -> new Entry(lab.id(), lab, text -> new AssignedHandout(RuleText.addedTo(text, lab), Map.of()), ""))
                .toList();
        return of(new SourceTree(projects), entries, beneath, Optional.empty(), progress);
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
        List<Entry> released = course.released().stream()
                .map(one -> new Entry(one.name(), one.lab(), one.handout(), SubmissionText.of(one)))
                .toList();
        return of(new SourceTree(projects), released, beneath, Optional.of(course), progress);
    }

    private static HandoutSite of(
            SourceTree tree, List<Entry> known, List<LabManifest> beneath, Optional<Course> course,
            Consumer<String> progress) throws IOException {
        Path checkout = tree.projects().getLast();
        List<Entry> labs = known.stream().filter(one -> tree.find("labs/" + one.lab().id()).isPresent()).toList();
        List<String> problems = new ArrayList<>();
        progress.accept("reading handouts");
        LabTable table = LabTable.of(MarkdownDocument.read(new SourceTree(List.of(checkout)), LabTable.FILE));
        // In a course, a lab without a handout still needs a page for its deadline and its download.
        List<Entry> entries = labs.stream()
                .filter(one -> course.isPresent() || tree.find(handout(one.lab())).isPresent())
                .sorted(Comparator.comparingInt((Entry one) -> table.place(one.lab().id()))
                        .thenComparing(one -> one.lab().id()))
                .toList();
        Attachments.Labs released = new Attachments.Labs(
                entries.stream().map(one -> one.lab().id()).collect(Collectors.toSet()), course.map(one -> one.labIds().planned()).orElse(Set.of()));
        Bundle files = new Bundle();
        Map<String, byte[]> images = new LinkedHashMap<>();
        Map<String, LabManifest> shown = new LinkedHashMap<>();
        Map<String, MarkdownDocument> handouts = new LinkedHashMap<>();
        for (Entry one : entries) {
            shown.putIfAbsent(one.lab().id(), one.lab());
            Optional<Path> source = tree.find(handout(one.lab()));
            AssignedHandout text = one.handout().apply(source.isPresent() ? TextFile.read(source.get()).text() : "");
            images.putAll(text.images());
            String complete = AssignedHandout.belowTitle(text.markdown(), one.courseDetails());
            files.add(one.download(), OfflineHandout.of(tree.projects(), one.lab(), new AssignedHandout(complete, text.images()), released));
            handouts.put(one.name(), MarkdownDocument.of(handout(one.lab()), text.markdown()).as(one.name() + ".html"));
        }
        List<MarkdownDocument> guides = new ArrayList<>();
        List<LabManifest> planned = course.map(one -> one.labs().stream().map(Course.Assignment::lab).toList())
                .orElse(List.copyOf(shown.values()));
        boolean usesSimulator = planned.stream().anyMatch(lab -> lab.has(Capability.CONTRACT));
        for (String guide : usesSimulator ? GUIDES : List.<String>of()) {
            guides.add(MarkdownDocument.read(tree, guide));
        }
        Map<String, MarkdownDocument> allowLists = allowLists(planned, usesSimulator);
        guides.addAll(allowLists.values());
        if (shown.values().stream().anyMatch(lab -> lab.has(Capability.CONTRACT))) {
            for (String path : CONTRACT_GUIDES) {
                MarkdownDocument guide = MarkdownDocument.read(tree, path, text -> LabRows.only(List.copyOf(shown.keySet()), text));
                boolean isTaken = entries.stream().anyMatch(one -> guide.file().equals(one.name() + ".html"));
                guides.add(isTaken ? guide.as("guide." + guide.file()) : guide);
            }
        }

        progress.accept("writing the API reference");
        ApiReference api = ApiReference.of(
                tree, Stream.concat(shown.values().stream(), beneath.stream()).filter(lab -> lab.has(Capability.CONTRACT)).toList(), problems);

        progress.accept("writing the pages");
        images.forEach(files::add);
        List<MarkdownDocument> texts = new ArrayList<>(handouts.values());
        texts.addAll(guides);
        SiteMap map = new SiteMap(tree, texts, path -> usesSimulator ? api.placeOf(path) : Optional.empty(), files,
                new Attachments(tree.projects(), released), "");
        List<Page> apiPages = usesSimulator ? api.pages() : List.of();
        Layout layout = new Layout(course.map(Course::title),
                Stream.concat(guides.stream().map(MarkdownDocument::file), apiPages.stream().map(Page::file)).collect(Collectors.toSet()));
        Map<String, Page> labPages = new LinkedHashMap<>();
        // A JUnit lab's handout was a README, in which badges, HTML and links to the project's files are normal.
        List<String> warnings = new ArrayList<>();
        for (Entry one : entries) {
            LabManifest lab = one.lab();
            boolean isImported = lab.has(Capability.IMPORTED_MATERIALS);
            Page page = handouts.get(one.name()).page("Lab", map, isImported ? warnings : problems, isImported)
                    .with("offline", one.download());
            handouts.get(one.name()).formulaWarning().ifPresent(warnings::add);
            labPages.put(one.name(), lab.has(Capability.CONTRACT) ? page.with("contract", ApiReference.fileOf(lab.contract()))
                    : page.with(Layout.ALLOW_LIST, allowLists.get(AllowedPage.markdown(lab)).file()));
        }
        course.ifPresent(all -> all.released()
                .forEach(one -> labPages.put(one.name(), CoursePages.complete(labPages.get(one.name()), all, one, layout))));
        List<Page> pages = new ArrayList<>(labPages.values());
        List<Page> guidePages = guides.stream().map(guide -> guide.page("Guide", map, problems)
                .with(Layout.ALLOW_LIST, allowLists.containsValue(guide) ? guide.file() : Layout.ALLOW_LIST)).toList();
        pages.addAll(guidePages);
        pages.addAll(apiPages);
        if (course.isPresent()) {
            Optional<String> calendar = CourseCalendar.of(course.get());
            calendar.ifPresent(text -> files.add(CourseCalendar.FILE, text));
            pages.add(CoursePages.home(course.get(), table, layout, calendar.isPresent(), guidePages));
        } else {
            files.add(Layout.INDEX, layout.index(shown.values().stream()
                    .map(lab -> Map.<String, Object>of(
                            "file", lab.id() + ".html",
                            "title", lab.title(),
                            "builds", table.builds(lab.id()),
                            "parts", lab.parts().stream().filter(part -> part.points() > 0).toList()))
                    .toList(), guidePages));
        }
        for (Page page : pages) {
            files.add(page.file(), layout.page(page));
        }
        layout.addAssets(files);
        files.add("assets/search-index.js", SearchIndex.script(pages));
        List<String> missing = labs.stream().map(Entry::lab)
                .filter(lab -> tree.find(handout(lab)).isEmpty()).map(LabManifest::id).distinct().toList();
        return new HandoutSite(files, problems, warnings, missing);
    }

    /** A page for each allow-list of the JUnit labs, by its text. If the site has several lists, their titles name the labs. */
    private static Map<String, MarkdownDocument> allowLists(List<LabManifest> labs, boolean usesSimulator) {
        Map<String, List<LabManifest>> byText = labs.stream().filter(lab -> !lab.has(Capability.CONTRACT))
                .collect(Collectors.groupingBy(AllowedPage::markdown, LinkedHashMap::new, Collectors.toList()));
        Map<String, MarkdownDocument> pages = new LinkedHashMap<>();
        byText.forEach((text, users) -> {
            boolean isOnly = byText.size() == 1 && !usesSimulator;
            String ids = users.stream().map(LabManifest::id).distinct().collect(Collectors.joining(", "));
            pages.put(text, MarkdownDocument
                    .of("docs/reference/what-you-may-use-junit.md", isOnly ? text : text.replaceFirst("(?m)^# .*", "# What you may use in " + ids))
                    .as(isOnly ? Layout.ALLOW_LIST : "what-you-may-use.%s.html".formatted(users.getFirst().id())));
        });
        return pages;
    }

    /** Copies an assignment's page and downloads to the addresses of its earlier names, so that links to them keep working. */
    public void keepFormerAddresses(Course.Assignment assignment) {
        for (String path : List.of("%s.html", "downloads/%s.html", "downloads/%s.zip")) {
            assignment.formerly().stream().filter(name -> name.matches("[\\w-]+")).map(path::formatted)
                    .filter(old -> !files.items().containsKey(old))
                    .forEach(old -> files.add(old, files.items().get(path.formatted(assignment.name())).bytes()));
        }
    }

    /** The site's style sheet, for other pages that should look like it. */
    public static String style() {
        return Layout.style();
    }

    /** A time as the site writes it, with its zone. */
    public static String date(ZonedDateTime time) {
        return CoursePages.date(time);
    }

    /** Whether the page of an assignment with this name would replace one of the site's own. */
    public static boolean isReserved(String name) {
        return Layout.isReserved(name + ".html");
    }

    private static String handout(LabManifest lab) {
        return "handouts/%s.md".formatted(lab.id());
    }
}
