package dev.assay.grader.publish.site;

import dev.assay.grader.authoring.handout.JavaSources;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.publish.AssignedHandout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;

/** A handout as one HTML file with its pictures, guides and Javadoc. It has no script and loads nothing. */
public final class OfflineHandout {
    private OfflineHandout() {}

    /**
     * Makes the file. It goes in a folder beside {@code handouts/}, or in that one, and links to the
     * attachments there. Links to other local files, missing or remote images, and raw HTML become text.
     *
     * @param projects the folder with the lab's sources, and then Assay's checkout
     * @throws IOException if a source cannot be read
     */
    public static String of(List<Path> projects, LabManifest lab, AssignedHandout handout, Attachments.Labs labs)
            throws IOException {
        SourceTree tree = new SourceTree(projects);
        // The specification of a JUnit lab is the Javadoc of its starter code.
        boolean hasContract = lab.has(Capability.CONTRACT);
        Optional<Path> own = tree.find((hasContract ? "labs/" : "skeletons/") + lab.id() + "/src/main/java")
                .map(Path::toAbsolutePath);
        Optional<Path> kit = tree.find("labs/kit/src/main/java").filter(_ -> hasContract);
        JavaSources sources =
                new JavaSources(Stream.concat(own.stream(), kit.stream()).toList());
        JavadocAppendix appendix = new JavadocAppendix(sources);
        sources.types().stream()
                .filter(type -> own.filter(type.file()::startsWith).isPresent())
                .filter(type -> hasContract || type.text().contains("/**"))
                .forEach(appendix::include);

        Bundle pictures = new Bundle();
        handout.images().forEach(pictures::add);
        GuideAppendix guides = GuideAppendix.read(tree, lab.id());
        SiteMap map = new SiteMap(
                tree,
                guides.guides(),
                path -> sources.types().stream()
                        .filter(type -> type.file().endsWith(path))
                        .findFirst()
                        .map(appendix::include),
                pictures,
                new Attachments(projects, labs),
                "../");
        // The site reports a handout's problems. A project is published despite them, as its Markdown is.
        Page page = MarkdownDocument.of("handouts/%s.md".formatted(lab.id()), handout.markdown())
                .withTitle(lab.title())
                .page("Lab", map, new ArrayList<>());
        guides.appendTo(page.body(), map);
        appendix.appendTo(page.body());
        page.body().select("h2[id^=guide:], h2#_javadoc").forEach(OfflineHandout::collapse);
        return standalone(
                page, pictures, "Assay's guides for students are in your project's <code>docs</code> folder.");
    }

    /** A page as one file that contains its pictures, with a note in HTML below its title. */
    static String standalone(Page page, Bundle pictures, String note) {
        // Browsers refuse to follow a link to a data URL.
        page.body().select("figure a").unwrap();
        for (Element picture : page.body().select("img")) {
            String path = picture.attr("src");
            picture.attr("src", dataUrl(path, pictures.items().get(path).bytes()));
        }
        // Canvas and Moodle show the file in a frame, in which many sites refuse to open.
        page.body().select("a[href^=http]").attr("target", "_blank");
        // What may scroll sideways must be reachable with the keyboard.
        page.body().select("pre, .wide").attr("tabindex", "0");
        return new Layout(Optional.empty(), Set.of()).offline(page, note);
    }

    /** Folds an appendix under its heading. Browsers open it for a link whose target is in the folded part. */
    static void collapse(Element heading) {
        Element content = new Element("div").id(heading.id()).appendChildren(heading.nextElementSiblings());
        Element details = new Element("details").addClass("appendix");
        heading.replaceWith(details);
        details.appendElement("summary").appendChild(heading.removeAttr("id").attr(Layout.TARGET, content.id()));
        details.appendChild(content);
    }

    private static String dataUrl(String path, byte[] picture) {
        String extension = path.substring(path.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
        String type = extension.replace("svg", "svg+xml").replace("jpg", "jpeg");
        return "data:image/%s;base64,%s".formatted(type, Base64.getEncoder().encodeToString(picture));
    }
}
