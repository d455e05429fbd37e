package dev.assay.grader.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.assay.grader.course.serving.CourseView;
import dev.assay.grader.course.serving.ServedFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The server on {@link ServedFixture}'s course, with a small stand-in for the site that the test updates. */
final class TestServer implements AutoCloseable {
    final ServedFixture course;
    final ServedSite site;
    final CourseServer server;
    boolean isSiteBroken;
    int siteBuilds;

    TestServer(Path folder) throws Exception {
        this(folder, "", "");
    }

    TestServer(Path folder, String courseFields, String labFields) throws Exception {
        course = new ServedFixture(folder, courseFields, labFields);
        site = new ServedSite(course.course(), (view, now, _) -> site(view, now), course.log::add);
        server = CourseServer.start(course.course(), site, 0, course.log::add);
        updateSite();
    }

    private SiteFiles site(CourseView view, Instant now) throws IOException {
        siteBuilds++;
        if (isSiteBroken) {
            throw new IOException("/secret/place cannot be read");
        }
        Map<String, byte[]> files = new HashMap<>(Map.of("index.html", new byte[1], "figure.svg", new byte[1]));
        view.labs().keySet().stream().filter(name -> view.isReleased(name, now)).forEach(name -> {
            files.put(name + ".html", name.getBytes(UTF_8));
            files.put("downloads/%s.zip".formatted(name), name.getBytes(UTF_8));
        });
        return new SiteFiles(files, List.of());
    }

    void updateSite() {
        site.update(server.url());
    }

    TestClient stranger() {
        return new TestClient(server);
    }

    /** A browser in which a member has signed in. */
    TestClient browser(String id) {
        return stranger()
                .withSession(
                        course.course().signIns().openSession(course.member(id).key()));
    }

    /** A script with a member's token. */
    TestClient script(String id) {
        return stranger()
                .withToken(
                        course.course().signIns().createToken(course.member(id).key(), "test"));
    }

    /** How many uploads for {@link ServedFixture#LAB} the database has. */
    int uploads() {
        return course.course()
                .gradebook()
                .store()
                .uploads()
                .of(ServedFixture.LAB)
                .size();
    }

    @Override
    public void close() {
        server.close();
        course.close();
    }
}
