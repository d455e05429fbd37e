package dev.assay.grader.server;

import static dev.assay.grader.server.TestClient.location;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.oauth2.sdk.util.URLUtils;
import dev.assay.grader.course.serving.ServedFixture;
import dev.assay.grader.course.serving.SignIns;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Signing in and out, and tokens, as a browser does it. */
class SignInTest {
    private static final Map<String, Object> ADA = Map.of("email", "ada@example.org", "email_verified", true);

    private final List<String> log = new CopyOnWriteArrayList<>();
    private ServedFixture course;
    private CourseServer server;
    private SignIns signIns;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        course = new ServedFixture(folder);
        server = CourseServer.start(course.course(), course.program(), 0, log::add);
        signIns = course.course().signIns();
    }

    @AfterEach
    void stop() {
        server.close();
        course.close();
    }

    private TestClient browserOf(String key) {
        return new TestClient(server).withSession(signIns.openSession(key));
    }

    private static String visitor(TestClient browser) {
        return browser.page("/sign-in").select(".kicker bdi").text();
    }

    private TestProvider provider() throws Exception {
        TestProvider provider = new TestProvider();
        String oidc = "{'issuer': '%s', 'clientId': 'assay', 'claim': 'email'}".formatted(provider.issuer());
        course.configure("'server': {'oidc': %s},".formatted(oidc), "");
        return provider;
    }

    /** Signs in at the provider, and returns the path to which it would send the browser back. */
    private static String authorize(TestProvider provider, TestClient browser, Map<String, ?> claims) {
        String start = browser.page("/sign-in?next=/tokens").select("#open-id").attr("href");
        URI page = URI.create(location(browser.get(start)));
        String state = URLUtils.parseParameters(page.getRawQuery()).get("state").getFirst();
        return "/oidc/return?state=%s&code=%s".formatted(state, provider.authorize(page, claims));
    }

    @Test
    void onlyPostingALinkSpendsItAndSigningOutEndsTheSession() {
        String secret = signIns.shortLink("staff:prof");
        Map<String, String> form = Map.of("link", SignIns.linkUrl(server.url(), secret), "next", "//id.invalid/");
        TestClient browser = new TestClient(server);
        browser.get("/sign-in?link=" + secret);
        assertEquals(
                403,
                new TestClient(server)
                        .with("Origin", "null")
                        .post("/sign-in", form)
                        .statusCode());
        assertEquals("", visitor(browser));

        assertEquals("/", location(browser.post("/sign-in", form)));
        assertEquals("prof", visitor(browser));
        HttpResponse<String> again = new TestClient(server).post("/sign-in", form);
        assertEquals(403, again.statusCode());
        assertFalse(again.body().contains(secret));

        String session = browser.cookies.get("assay-session");
        assertEquals("/sign-in", location(browser.post("/sign-out", Map.of())));
        assertEquals("", visitor(new TestClient(server).withSession(session)));
        assertEquals(404, browser.get("/oidc/start").statusCode());
    }

    @Test
    void aStudentWhoLeavesOrIsDroppedLosesSessionsAndTokens() throws Exception {
        Map<TestClient, TestClient> scripts = Map.of(
                browserOf("ada"), new TestClient(server).withToken(signIns.createToken("ada", "CI")),
                browserOf("bo"), new TestClient(server).withToken(signIns.createToken("bo", "CI")));
        scripts.forEach((browser, script) -> {
            assertEquals(200, browser.get("/tokens").statusCode());
            assertEquals(404, script.get("/api/v1/uploads/none").statusCode());
        });

        course.write("class.csv", "id,name\nbo,Bo\ncy,Cy\ndee,Dee\n");
        course.configure("'students': {'bo': {'dropped': 'Left.'}},", "");
        scripts.forEach((browser, script) -> {
            assertEquals("/sign-in?next=%2Ftokens", location(browser.get("/tokens")));
            assertEquals(401, script.get("/api/v1/uploads/none").statusCode());
        });
    }

    @Test
    void aTokenIsShownOnceAndOnlyItsOwnerRevokesIt() {
        TestClient ada = browserOf("ada");
        String label = "<img src=x>\"";
        String token = Jsoup.parse(ada.post("/tokens", Map.of("label", label)).body())
                .select("#token")
                .text();
        Document list = ada.page("/tokens");
        assertEquals(label, list.select("#tokens bdi").text());
        assertFalse(list.html().contains(token));

        String revoke = list.select("#tokens form").attr("action");
        assertEquals(404, browserOf("bo").post(revoke, Map.of()).statusCode());
        assertEquals(Optional.of("ada"), signIns.keyOfToken(token));
        assertEquals("/tokens", location(ada.post(revoke, Map.of())));
        assertEquals(Optional.empty(), signIns.keyOfToken(token));

        assertEquals(400, ada.post("/tokens", Map.of("label", "a\0b")).statusCode());
        String tooLong = "a".repeat(TokenRoutes.MAX_LABEL_CHARS + 1);
        assertEquals(400, ada.post("/tokens", Map.of("label", tooLong)).statusCode());
        for (int i = 0; i < TokenRoutes.MAX_TOKENS; i++) {
            signIns.createToken("ada", "CI");
        }
        assertEquals(409, ada.post("/tokens", Map.of()).statusCode());
    }

    @Test
    void theProviderSignsInOnlyMembersAndOnlyInTheBrowserThatAsked() throws Exception {
        try (TestProvider provider = provider()) {
            TestClient ada = new TestClient(server);
            TestClient other = new TestClient(server);
            String back = authorize(provider, ada, ADA);
            assertEquals(400, other.get(back).statusCode());
            String othersBack = authorize(provider, other, ADA);
            assertEquals(400, other.get(back).statusCode());

            // With its own state and Ada's code, the other browser lacks her PKCE verifier.
            assertEquals(
                    502,
                    other.get(othersBack.split("&", -1)[0] + "&" + back.split("&", -1)[1])
                            .statusCode());
            assertTrue(log.stream().anyMatch(line -> line.contains("invalid_grant")), log::toString);

            back = authorize(provider, ada, ADA);
            assertEquals("/tokens", location(ada.get(back)));
            assertEquals("Ada", visitor(ada));
            assertEquals(400, ada.get(back).statusCode());

            for (String address : List.of("ada@example.org", "stranger@example.org")) {
                Map<String, ?> claims = Map.of("sub", "2", "email", address, "email_verified", true, "name", "Bo");
                assertEquals(403, other.get(authorize(provider, other, claims)).statusCode());
            }
            HttpResponse<String> cancelled =
                    other.get(authorize(provider, other, ADA).replaceFirst("code=.*", "error=access_denied"));
            assertTrue(cancelled.body().contains("has not signed you in (access_denied)"));
            assertEquals("", visitor(other));
        }
    }

    @Test
    void linksWorkWhileTheProviderDoesNot() throws Exception {
        try (TestProvider provider = provider()) {
            provider.metadata.clear();
            TestClient browser = new TestClient(server);
            assertEquals(502, browser.get("/oidc/start").statusCode());
            assertTrue(log.stream().anyMatch(line -> line.contains("cannot read the configuration")), log::toString);

            browser.post("/sign-in", Map.of("link", signIns.shortLink("ada")));
            assertEquals("Ada", visitor(browser));
        }
    }
}
