package dev.assay.grader.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;

/** One browser or script that talks to a test's server. It keeps cookies, and follows no redirects. */
final class TestClient {
    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    /** Sent with each request, and updated by each answer. */
    final Map<String, String> cookies = new ConcurrentHashMap<>();

    /** Sent with each request. It starts with the server's origin. */
    final Map<String, String> headers = new LinkedHashMap<>();

    private final CourseServer server;

    TestClient(CourseServer server) {
        this.server = server;
        headers.put("Origin", server.url().toString());
    }

    TestClient withSession(String secret) {
        cookies.put(server.url().getScheme().equals("https") ? "__Host-assay-session" : "assay-session", secret);
        return this;
    }

    TestClient withToken(String secret) {
        return with("Authorization", "Bearer " + secret);
    }

    TestClient with(String header, String value) {
        headers.put(header, value);
        return this;
    }

    HttpResponse<String> get(String path) {
        return send(request(path));
    }

    Document page(String path) {
        return Jsoup.parse(get(path).body());
    }

    /** The token of this session's forms; empty text if it is not signed in. */
    String formToken() {
        return page("/no-such-page").select("[name=_token]").val();
    }

    /** Posts a form as a page would, with the session's token unless the fields have one. */
    HttpResponse<String> post(String path, Map<String, String> fields) {
        String body = withFormToken(fields).entrySet().stream()
                .map(field -> field.getKey() + "=" + Visit.encoded(field.getValue()))
                .collect(Collectors.joining("&"));
        return post(path, "application/x-www-form-urlencoded", BodyPublishers.ofString(body));
    }

    /** Posts a form with files, by their names. */
    HttpResponse<String> post(String path, Map<String, String> fields, Map<String, byte[]> files) {
        String start = "--part-boundary\r\nContent-Disposition: form-data; name=";
        var body = new ByteArrayOutputStream();
        withFormToken(fields)
                .forEach((name, value) -> body.writeBytes(
                        "%s\"%s\"\r\n\r\n%s\r\n".formatted(start, name, value).getBytes(UTF_8)));
        files.forEach((name, bytes) -> {
            body.writeBytes("%s\"files\"; filename=\"%s\"\r\n\r\n"
                    .formatted(start, name)
                    .getBytes(UTF_8));
            body.writeBytes(bytes);
            body.writeBytes("\r\n".getBytes(UTF_8));
        });
        body.writeBytes("--part-boundary--\r\n".getBytes(UTF_8));
        return post(
                path, "multipart/form-data; boundary=part-boundary", BodyPublishers.ofByteArray(body.toByteArray()));
    }

    HttpResponse<String> postZip(String path, byte[] zip) {
        return post(path, "application/zip", BodyPublishers.ofByteArray(zip));
    }

    HttpResponse<String> post(String path, String contentType, BodyPublisher body) {
        return send(request(path).header("Content-Type", contentType).POST(body));
    }

    static String location(HttpResponse<String> response) {
        return response.headers().firstValue("Location").orElseThrow(() -> new AssertionError(response.body()));
    }

    private Map<String, String> withFormToken(Map<String, String> fields) {
        Map<String, String> all = new LinkedHashMap<>(fields);
        all.computeIfAbsent(Visit.TOKEN_FIELD, _ -> formToken());
        return all;
    }

    private HttpRequest.Builder request(String path) {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path));
        headers.forEach(request::header);
        if (!cookies.isEmpty()) {
            request.header(
                    "Cookie", cookies.entrySet().stream().map(Object::toString).collect(Collectors.joining("; ")));
        }
        return request.timeout(Duration.ofMinutes(2));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            HttpResponse<String> response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
            for (String cookie : response.headers().allValues("Set-Cookie")) {
                String[] pair = cookie.split(";", 2)[0].split("=", 2);
                cookies.compute(pair[0], (_, _) -> cookie.contains("Max-Age=0") ? null : pair[1]);
            }
            return response;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }
}
