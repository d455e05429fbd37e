package dev.assay.grader.server;

import static dev.assay.grader.course.serving.ServedFixture.zip;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import dev.assay.grader.course.serving.UploadDesk;
import dev.assay.grader.input.io.Bundle;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Oversized, malformed, too frequent and insecure requests get a clear refusal, and store nothing. */
class RequestLimitsTest {
    private static final String API = "/api/v1/labs/kv/uploads";
    private static final String PAGE = "/labs/kv/uploads";

    private TestServer web;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        web = new TestServer(folder);
    }

    @AfterEach
    void stop() {
        web.close();
    }

    @Test
    void anOversizedBodyIsRefusedWithOrWithoutALength() throws IOException {
        byte[] large = new byte[UploadDesk.MAX_BYTES + 1];
        TestClient script = web.script("ada");
        assertError(413, "too-large", script.postZip(API, large));
        assertError(
                413,
                "too-large",
                script.post(
                        API, "application/zip", BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(large))));
        assertEquals(
                413,
                web.browser("ada").post(PAGE, Map.of(), Map.of("a.zip", large)).statusCode());
        assertEquals(
                413,
                web.browser("ada")
                        .post(PAGE, Map.of(), Map.of("a.zip", large, "b.zip", large))
                        .statusCode());
        assertEquals(
                401, web.stranger().post(PAGE, Map.of(), Map.of("a.zip", large)).statusCode());
        String unsent = "POST %s HTTP/1.1\r\nHost: localhost\r\nAuthorization: %s\r\nContent-Length: 9000000000\r\n\r\n"
                .formatted(API, script.headers.get("Authorization"));
        assertEquals("413", status(unsent));
        assertEquals(0, web.uploads());
    }

    @Test
    void malformedRequestsAreRefused() {
        TestClient script = web.script("ada");
        assertError(400, "malformed", script.postZip(API, new byte[0]));
        assertError(400, "malformed", script.postZip(API, "text".getBytes(UTF_8)));
        assertError(400, "malformed", script.postZip(API + "?late=perhaps", zip(1)));
        assertError(400, "malformed", script.get("/api/v1/uploads/x?wait=-1"));
        assertError(404, "not-found", script.get("/api/v2/anything"));
        assertError(
                400,
                "malformed",
                script.with("Idempotency-Key", "k".repeat(201)).postZip(API, zip(1)));
        TestClient browser = web.browser("ada");
        Map.of(
                        "multipart/form-data", "x",
                        "multipart/form-data; boundary=b",
                                "--b\r\nContent-Disposition: form-data; name=\"a\"\r\n\r\ncut",
                        "multipart/form-data; boundary=c", "",
                        "application/x-www-form-urlencoded", "a=%zz")
                .forEach((type, body) -> assertEquals(
                        400,
                        browser.post(PAGE, type, BodyPublishers.ofString(body)).statusCode(),
                        type));
        assertEquals(0, web.uploads());
    }

    @Test
    void anArchiveBombIsNeverGraded() {
        byte[] bomb = new Bundle()
                .add("src/main/java/kv/Solution.java", " ".repeat(30 << 20))
                .zipped();
        HttpResponse<String> response = web.script("ada").postZip(API, bomb);
        assertTrue(response.statusCode() == 400 || response.body().contains("\"files\":[]"), response.body());
    }

    @Test
    void aFailingDatabaseGives503WithoutItsDetails() {
        TestClient script = web.script("ada");
        web.course.course().gradebook().store().close();
        HttpResponse<String> response = script.postZip(API, zip(1));
        assertError(503, "unavailable", response);
        assertFalse(response.body().matches("(?is).*(sql|exception|/tmp|\\.db).*"), response.body());
        assertTrue(web.course.log.stream().anyMatch(line -> line.startsWith("POST /api/v1/labs/{lab}/uploads failed")));
    }

    @Test
    void oneAccountsFloodLeavesTheOthersAlone() {
        TestClient ada = web.browser("ada");
        IntStream.range(0, RateLimits.BURST)
                .forEach(_ -> assertEquals(303, ada.get("/site").statusCode()));
        HttpResponse<String> refused = web.script("ada").postZip(API, zip(1));
        assertError(429, "too-many", refused);
        assertTrue(refused.headers().firstValue("Retry-After").isPresent());
        assertEquals(202, web.script("bo").postZip(API, zip(1)).statusCode());
    }

    @Test
    void limitsRecoverWithTimeAndWhenRequestsEnd() {
        AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2020-01-01T00:00:00Z"));
        RateLimits limits = new RateLimits(now::get);
        assertEquals(
                RateLimits.MAX_UPLOADS_IN_FLIGHT,
                IntStream.range(0, 99).filter(_ -> limits.enter("a", true)).count());
        assertEquals(
                RateLimits.MAX_IN_FLIGHT,
                IntStream.range(0, 99).filter(_ -> limits.enter("b", false)).count());
        limits.leave("a", true);
        assertTrue(limits.enter("a", true));
        while (limits.enter("c", false)) {
            limits.leave("c", false);
        }
        now.set(now.get().plusSeconds(1));
        assertEquals(
                RateLimits.PER_SECOND,
                IntStream.range(0, 99).filter(_ -> limits.enter("c", false)).count());
    }

    @Test
    void plainHttpIsRefusedExceptOnLoopback() throws Exception {
        assertEquals("303", status("GET / HTTP/1.1\r\nHost: localhost:1234\r\n\r\n"));
        assertEquals("403", status("GET / HTTP/1.1\r\nHost: labs.example.org\r\n\r\n"));
        assertEquals(
                403,
                web.browser("ada")
                        .with("X-Forwarded-Host", "labs.example.org")
                        .get("/")
                        .statusCode());

        web.course.configure("'server': {'url': 'https://labs.example.org'},", "");
        assertEquals(
                403,
                web.browser("ada").with("X-Forwarded-Proto", "http").get("/").statusCode());
        TestClient ada = web.browser("ada").with("X-Forwarded-Proto", "https");
        assertTrue(ada.cookies.containsKey("__Host-assay-session"));
        assertTrue(
                ada.get("/").headers().firstValue("Strict-Transport-Security").isPresent());
        assertEquals(303, ada.post(PAGE, Map.of(), Map.of("a.zip", zip(1))).statusCode());
        ada.with("Origin", "http://127.0.0.1:" + web.server.port());
        assertEquals(403, ada.post(PAGE, Map.of(), Map.of("a.zip", zip(2))).statusCode());
    }

    @Test
    void aPortThatIsTakenIsReported() {
        assertThrows(
                IOException.class, () -> CourseServer.start(web.course.course(), web.site, web.server.port(), _ -> {}));
    }

    /** The status for a request that an HTTP client would not send. */
    private String status(String request) throws IOException {
        try (Socket socket = new Socket(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), web.server.port())) {
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return new String(socket.getInputStream().readNBytes(12), UTF_8).substring(9);
        }
    }

    private static void assertError(int status, String code, HttpResponse<String> response) {
        assertEquals(status, response.statusCode(), response.body());
        assertEquals(
                code,
                JsonParser.parseString(response.body())
                        .getAsJsonObject()
                        .get("error")
                        .getAsString());
    }

    @Test
    void aSessionThatEndsWhileItsFormArrivesCreatesNoToken() throws IOException {
        TestClient ada = web.browser("ada");
        String session = ada.cookies.get("assay-session");
        String body = "_token=" + ada.formToken();
        String head = "POST /tokens HTTP/1.1\r\nHost: localhost\r\nOrigin: http://localhost\r\n"
                + "Cookie: assay-session=" + session + "\r\nExpect: 100-continue\r\n"
                + "Content-Length: " + body.length() + "\r\nContent-Type: application/x-www-form-urlencoded\r\n\r\n";
        try (Socket socket = new Socket(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), web.server.port())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(head.getBytes(UTF_8));
            String proceed = "HTTP/1.1 100 Continue\r\n\r\n";
            assertEquals(proceed, new String(socket.getInputStream().readNBytes(proceed.length()), UTF_8));
            web.course.course().signIns().closeSession(session);
            socket.getOutputStream().write(body.getBytes(UTF_8));
            assertEquals("HTTP/1.1 401", new String(socket.getInputStream().readNBytes(12), UTF_8));
        }
    }
}
