package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.assay.grader.input.io.Bundle;
import dev.assay.testing.Await;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A real {@code assay serve} for the tutorial's course, with one student's browser and script, and the instructor's browser. */
final class RunningServer {
    private static final Pattern URL = Pattern.compile("http://127\\.0\\.0\\.1:\\d+(?=\\D)");
    private static final Duration POLL = Duration.ofMillis(200);

    private final Path course;
    private final Program program;
    private final Process process;
    private final HttpClient browser =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private Optional<String> cookie = Optional.empty();
    private Optional<String> instructorCookie = Optional.empty();
    private String url;

    /** Starts one on a free port. */
    RunningServer(Path course) throws Exception {
        this.course = course;
        program = new Program(
                course,
                Map.of("XDG_CONFIG_HOME", course.resolveSibling("config").toString()));
        process = program.start(List.of("-Dassay.aot=off"), "serve", "--port", "0", "--allow-no-sandbox");
    }

    /** A new process, for which the browser keeps its cookies. */
    RunningServer successor() throws Exception {
        RunningServer next = new RunningServer(course);
        next.cookie = cookie;
        next.instructorCookie = instructorCookie;
        return next;
    }

    void awaitReady() throws Exception {
        url = until("an address", () -> URL.matcher(log()).results().findFirst())
                .group();
        pageWith("/health", "");
    }

    String url() {
        return url;
    }

    /** Follows a student's link in links.csv. */
    void signIn(String student) throws Exception {
        cookie = followLink(student);
    }

    /** A sign-in ends the browser's earlier session, so this one must not send the student's cookie. */
    void signInInstructor() throws Exception {
        Optional<String> studentCookie = cookie;
        cookie = Optional.empty();
        instructorCookie = followLink("instructor");
        cookie = studentCookie;
    }

    /** Types points for design into a student's marking page, once that page has a text. */
    void mark(String student, String awaitedText, int points) throws Exception {
        Optional<String> studentCookie = cookie;
        cookie = instructorCookie;
        String path = "/marking/fines/" + student;
        String page = pageWith(path, awaitedText);
        String form = "item=design&value=%d&_token=%s&work=%s&seen=%s"
                .formatted(
                        points,
                        attribute(page, "name=\"_token\" value"),
                        attribute(page, "data-work"),
                        attribute(page, "data-item=\"design\" data-seen"));
        HttpResponse<String> answer = post(path + "/points", form);
        assertEquals(200, answer.statusCode(), answer.body());
        cookie = studentCookie;
    }

    /** The first value of an attribute, encoded for a form. */
    private static String attribute(String page, String name) {
        Matcher value = Pattern.compile(name + "=\"([^\"]*)\"").matcher(page);
        assertTrue(value.find(), page);
        return URLEncoder.encode(value.group(1), StandardCharsets.UTF_8);
    }

    private Optional<String> followLink(String id) throws Exception {
        assertFalse(log().contains("/sign-in#"), "the server has printed a link although it has no terminal");
        String row = Files.readAllLines(course.resolve("links.csv")).stream()
                .filter(line -> line.startsWith(id + ","))
                .findFirst()
                .orElseThrow();
        assertTrue(row.contains(url + "/sign-in#"), "the link does not lead to this server");
        HttpResponse<String> answer = post("/sign-in", "link=" + row.substring(row.indexOf('#') + 1));
        assertEquals(303, answer.statusCode(), answer.body());
        return answer.headers().firstValue("Set-Cookie").map(header -> header.replaceFirst(";.*", ""));
    }

    private HttpResponse<String> post(String path, String form) throws Exception {
        return send(request(path)
                .header("Origin", url)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(form)));
    }

    void download(String path, Path file) throws Exception {
        Files.write(
                file,
                until(
                                path,
                                () -> Optional.of(browser.send(request(path).build(), BodyHandlers.ofByteArray()))
                                        .filter(answer -> answer.statusCode() == 200))
                        .body());
    }

    /** Reloads a page until it has a text. */
    String pageWith(String path, String text) throws Exception {
        return until(
                        text + " on " + path,
                        () -> Optional.of(send(request(path)))
                                .filter(answer -> answer.statusCode() == 200
                                        && answer.body().contains(text)))
                .body();
    }

    /** The uploads to which a page links. */
    static List<String> uploadsOn(String page) {
        return Pattern.compile("/uploads/[\\w-]+")
                .matcher(page)
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
    }

    /** Uploads a solution that returns this expression, and expects a status. */
    JsonObject upload(int status, String expression) throws Exception {
        String source = "public class Fines { public static int cents(int days) { return %s; } }".formatted(expression);
        byte[] zip = new Bundle().add("src/main/java/Fines.java", source).zipped();
        return api(status, request("/api/v1/labs/fines/uploads").POST(BodyPublishers.ofByteArray(zip)));
    }

    /** The upload, once it is graded. */
    JsonObject result(JsonObject receipt) throws Exception {
        String path = "/api/v1/uploads/%s?wait=5".formatted(receipt.get("id").getAsString());
        return until("a score", () -> Optional.of(api(200, request(path))).filter(upload -> upload.has("score")));
    }

    /** Java's own view of a command line ends after 4,096 bytes, which is within the class path. */
    ProcessHandle worker() throws Exception {
        for (ProcessHandle child : process.children().toList()) {
            if (Files.readString(Path.of("/proc/" + child.pid() + "/cmdline")).contains("--supervised")) {
                return child;
            }
        }
        throw new AssertionError("the server has no worker:\n" + log());
    }

    /** With a limit of 0, every write of the server fails, as on a full disk. */
    void limitFileSize(String bytes) throws Exception {
        new Shell(course).run(0, "prlimit --pid %d --fsize=%s:".formatted(process.pid(), bytes));
    }

    /** Like {@code kill -9}. The processes that the server has started must then end by themselves. */
    void kill() throws Exception {
        List<ProcessHandle> started = process.descendants().toList();
        try {
            Await.exit(process.destroyForcibly());
            for (ProcessHandle one : started) {
                one.onExit().get(Program.PATIENCE_SECONDS, TimeUnit.SECONDS);
            }
        } finally {
            started.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private JsonObject api(int status, HttpRequest.Builder request) throws Exception {
        String token = Files.readString(course.resolve("token.txt")).strip();
        HttpResponse<String> answer = send(request.header("Authorization", "Bearer " + token));
        assertEquals(status, answer.statusCode(), answer.body() + log());
        return JsonParser.parseString(answer.body()).getAsJsonObject();
    }

    private HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + path));
        cookie.ifPresent(session -> request.header("Cookie", session));
        return request.timeout(Duration.ofSeconds(Program.PATIENCE_SECONDS));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return browser.send(request.build(), BodyHandlers.ofString());
    }

    private <T> T until(String what, Callable<Optional<T>> attempt) throws Exception {
        Instant end = Instant.now().plusSeconds(Program.PATIENCE_SECONDS);
        while (process.isAlive() && Instant.now().isBefore(end)) {
            Optional<T> found = attempt.call();
            if (found.isPresent()) {
                return found.get();
            }
            Thread.sleep(POLL);
        }
        throw new AssertionError("waited in vain for %s; the server has printed:\n%s".formatted(what, log()));
    }

    private String log() throws Exception {
        return program.outSoFar(process) + program.errSoFar(process);
    }
}
