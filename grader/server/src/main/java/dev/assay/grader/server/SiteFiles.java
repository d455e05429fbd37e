package dev.assay.grader.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.assay.grader.course.serving.CourseView;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.publish.site.Course;
import dev.assay.grader.publish.site.HandoutSite;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;

/**
 * The course's site in memory, as {@code assay publish handouts --course} would write it.
 *
 * @param byPath the files' contents
 * @param problems why the pages are missing; students then still get the projects
 */
record SiteFiles(Map<String, byte[]> byPath, List<String> problems) {
    /** Builds the site with the assignments that the view has released at a time. This takes seconds. */
    static SiteFiles of(Installation installed, CourseView view, Instant now, URI server) throws IOException {
        Installation program = installed.with(view.program().packs());
        CourseSite source = new CourseSite(program, view.course(), now);
        Course course = asServed(source.course(List.copyOf(view.labs().keySet()), _ -> {}), view, server);
        List<String> problems = course.released().stream()
                .map(one -> one.lab().id())
                .distinct()
                .filter(id -> program.sources(id)
                        .filter(root -> Files.isDirectory(root.resolve("labs/" + id)))
                        .isEmpty())
                .map("the sources of %s are missing; name the pack's project folder in the course file"::formatted)
                .toList();
        Map<String, byte[]> files = new HashMap<>();
        if (problems.isEmpty()) {
            HandoutSite site = source.site(course, _ -> {});
            problems = site.problems();
            if (problems.isEmpty()) {
                site.files().items().forEach((path, item) -> files.put(path, withWayBack(path, item)));
                return new SiteFiles(files, problems);
            }
        }
        for (Course.Assignment one : course.released()) {
            files.put(one.download(), source.project(one, course.labIds()));
        }
        return new SiteFiles(files, problems);
    }

    /** The view knows more reasons to hold an assignment back than the course file does, and the address may be a default. */
    private static Course asServed(Course course, CourseView view, URI server) {
        Set<String> held = new HashSet<>(course.heldBack());
        course.released().stream()
                .map(Course.Assignment::name)
                .filter(name -> !view.isReleased(name, course.now()))
                .forEach(held::add);
        List<Course.Assignment> labs = course.labs().stream()
                .map(one -> view.course().uploads(one.name()).isPresent() ? one.uploadedTo(server) : one)
                .toList();
        return new Course(course.title(), course.rules(), labs, held, course.now());
    }

    /** Whether a path is one of the site's own pages, and not a download or a handout's attachment. */
    static boolean isPage(String path) {
        return path.endsWith(".html") && !path.contains("/");
    }

    private static byte[] withWayBack(String path, Bundle.Item item) {
        if (!isPage(path)) {
            return item.bytes();
        }
        Document page = Jsoup.parse(new String(item.bytes(), UTF_8));
        page.outputSettings().prettyPrint(false);
        page.select(".title > .kicker").append(" · <a href=\"/\">Your assignments and uploads</a>");
        return page.outerHtml().getBytes(UTF_8);
    }
}
