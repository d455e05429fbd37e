package dev.assay.grader.server;

import static dev.assay.grader.course.serving.ServedFixture.zip;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.serving.ServedFixture;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServedSiteTest {
    @Test
    void theSiteFollowsReleasesAndNeverServesWhatIsNoLongerReleased(@TempDir Path folder) throws Exception {
        try (TestServer web = new TestServer(folder)) {
            assertEquals(404, web.browser("ada").get("/site/kv-2.html").statusCode());
            var figure = web.browser("ada").get("/site/figure.svg");
            assertTrue(figure.headers()
                    .firstValue("Content-Security-Policy")
                    .orElseThrow()
                    .startsWith("sandbox;"));
            web.course.upload("ada", zip(5));
            web.course.settle();
            web.updateSite();
            assertEquals(1, web.siteBuilds);

            web.course.setTime(ServedFixture.DUE.plus(Duration.ofDays(7)));
            TestClient ada = web.browser("ada");
            assertEquals("kv", ada.get("/site/kv.html").body());
            web.updateSite();
            assertEquals("kv-2", ada.get("/site/downloads/kv-2.zip").body());

            web.course.configure("", ", 'release': '2020-12-01 00:00'");
            assertEquals(503, ada.get("/site/downloads/kv.zip").statusCode());
            web.updateSite();
            assertEquals(404, ada.get("/site/downloads/kv.zip").statusCode());
        }
    }

    @Test
    void aSiteThatCannotBeBuiltStopsNoUploadAndIsTriedAgain(@TempDir Path folder) throws Exception {
        try (TestServer web = new TestServer(folder)) {
            web.isSiteBroken = true;
            web.course.configure("", ", 'howToSubmit': 'Upload it.'");
            web.updateSite();
            web.updateSite();
            assertEquals(2, web.siteBuilds);
            assertEquals(
                    1,
                    web.course.log.stream()
                            .filter(line -> line.contains("/secret/place"))
                            .count());

            TestClient ada = web.browser("ada");
            assertEquals(503, ada.get("/site/index.html").statusCode());
            assertFalse((ada.get("/site/index.html").body() + ada.get("/").body()).contains("secret"));
            assertTrue(web.browser("prof").get("/").body().contains("/secret/place"));
            assertEquals(
                    303,
                    ada.post("/labs/kv/uploads", Map.of(), Map.of("a.zip", zip(1)))
                            .statusCode());

            web.isSiteBroken = false;
            web.course.advance(ServedSite.RETRY_PAUSE);
            web.updateSite();
            assertEquals(200, ada.get("/site/index.html").statusCode());
        }
    }
}
