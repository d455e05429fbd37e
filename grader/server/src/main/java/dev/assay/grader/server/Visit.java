package dev.assay.grader.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import dev.assay.grader.course.serving.CourseView;
import dev.assay.grader.course.serving.Member;
import dev.assay.grader.course.serving.ServedCourse;
import dev.assay.grader.input.io.Sha256;
import io.javalin.http.Context;
import io.javalin.http.Cookie;
import io.javalin.http.SameSite;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/** One request as a handler sees it: who asks, what they sent, and the ways to answer. A handler answers once. */
final class Visit {
    /** The cookie with the session's secret. */
    static final String SESSION = "session";

    /** The form field with {@link #formToken}. The template {@code form-token} writes it. */
    static final String TOKEN_FIELD = "_token";

    /** Browsers read two slashes, or a slash and a backslash, as the start of another host. */
    private static final Pattern LOCAL_PATH = Pattern.compile("/(?!/)[!-~&&[^\\\\]]*");

    private final Context context;
    private final ServedCourse course;
    private final CourseView view;
    private final Templates templates;
    private final URI url;
    private final int maxBodyBytes;
    private final Instant startedAt;
    private Optional<Duration> readingTime = Optional.empty();
    private Optional<Member> visitor = Optional.empty();
    private Form form;

    Visit(Context context, ServedCourse course, Templates templates, URI url, int maxBodyBytes) {
        this.context = context;
        this.course = course;
        this.view = course.view();
        this.templates = templates;
        this.url = url;
        this.maxBodyBytes = maxBodyBytes;
        this.startedAt = course.clock().instant();
    }

    /** Finds the member. The API ignores cookies, and pages ignore tokens. */
    void identify() {
        visitor = memberIn(view);
    }

    private Optional<Member> memberIn(CourseView current) {
        Optional<String> key = isApi()
                ? header("Authorization")
                        .filter(value -> value.regionMatches(true, 0, "Bearer ", 0, 7))
                        .flatMap(value ->
                                course.signIns().keyOfToken(value.substring(7).strip()))
                : cookie(SESSION).flatMap(course.signIns()::keyOfSession);
        return key.flatMap(current.members()::withKey);
    }

    /** A student's name or address may have changed meanwhile, but not what a member of staff may do. */
    private boolean keepsAccess(Member before) {
        return memberIn(course.view())
                .filter(now -> now instanceof Member.Student || now.equals(before))
                .isPresent();
    }

    boolean isApi() {
        return context.path().startsWith(Route.API);
    }

    ServedCourse course() {
        return course;
    }

    /** The same view for the whole request. */
    CourseView view() {
        return view;
    }

    /** The server's public address, without a slash at its end. */
    URI url() {
        return url;
    }

    /** Empty only on a public route. */
    Optional<Member> visitor() {
        return visitor;
    }

    /** Who has signed in, on a route that is not public. */
    Member member() {
        return visitor.orElseThrow();
    }

    String path(String parameter) {
        return context.pathParam(parameter);
    }

    /** A parameter of the path that numbers something. */
    int number(String parameter) {
        if (!path(parameter).matches("[0-9]{1,9}")) {
            throw Rejection.notFound();
        }
        return Integer.parseInt(path(parameter));
    }

    /** The requested path, without its query. */
    String target() {
        return context.path();
    }

    Optional<String> query(String name) {
        return Optional.ofNullable(context.queryParam(name));
    }

    Optional<String> header(String name) {
        return Optional.ofNullable(context.header(name));
    }

    /** The body, which can be read once. Its bytes are counted here, because a chunked body declares no length. */
    byte[] body() {
        if (context.req().getContentLengthLong() > maxBodyBytes) {
            throw tooLarge(maxBodyBytes);
        }
        try {
            Instant start = course.clock().instant();
            byte[] body = context.req().getInputStream().readNBytes(maxBodyBytes + 1);
            readingTime = Optional.of(Duration.between(start, course.clock().instant()));
            if (body.length > maxBodyBytes) {
                throw tooLarge(maxBodyBytes);
            }
            // A slow sender could otherwise outlast the end of their session.
            if (visitor.isPresent() && !keepsAccess(visitor.get())) {
                throw new Rejection(Rejection.Kind.UNAUTHORIZED, "Your access has changed, so nothing was stored.");
            }
            return body;
        } catch (IOException _) {
            throw Rejection.malformed("The request was cut off, so nothing was stored. Send it again.");
        }
    }

    /**
     * When the last byte of the {@link #body}, which must have been read, would have arrived at a server that never waits.
     * A slow sender is timed at the end, but a database that restarts at a deadline makes nobody late.
     */
    Instant receivedAt() {
        return startedAt.plus(readingTime.orElseThrow());
    }

    static Rejection tooLarge(int maxBytes) {
        String limit = maxBytes < 1 << 20 ? (maxBytes >> 10) + " kB" : (maxBytes >> 20) + " MB";
        return new Rejection(Rejection.Kind.TOO_LARGE, "The limit is %s, so nothing was stored.".formatted(limit));
    }

    Form form() {
        if (form == null) {
            form = Form.parse(header("Content-Type").orElse(""), body());
        }
        return form;
    }

    /** What a member's forms must post. It cannot be calculated without the session's secret. */
    String formToken() {
        return Sha256.hex(("form token of " + cookie(SESSION).orElseThrow()).getBytes(UTF_8));
    }

    Optional<String> cookie(String name) {
        return Optional.ofNullable(context.cookie(cookieName(name)));
    }

    /** Sets a cookie that scripts cannot read. A lifetime of zero deletes it. */
    void setCookie(String name, String value, Duration lifetime) {
        int seconds = Math.toIntExact(lifetime.toSeconds());
        context.cookie(new Cookie(cookieName(name), value, "/", seconds, isSecure(), true, null, SameSite.LAX));
    }

    /** The prefix keeps other hosts of a university from setting the cookie. Safari refuses it without TLS. */
    private String cookieName(String name) {
        return (isSecure() ? "__Host-assay-" : "assay-") + name;
    }

    boolean isSecure() {
        return url.getScheme().equalsIgnoreCase("https");
    }

    Visit status(int status) {
        context.status(status);
        return this;
    }

    Visit setHeader(String name, String value) {
        context.header(name, value);
        return this;
    }

    /**
     * Answers with a template inside the frame of all pages.
     *
     * @param values must have {@code title}, and may have {@code script}, the name of a further file in assets/
     */
    void render(String template, Map<String, ?> values) {
        Map<String, Object> all = withCommon(values);
        all.put("body", templates.fill(template, all));
        send("text/html; charset=utf-8", templates.fill("frame", all).getBytes(UTF_8));
    }

    /** Answers with a template alone, for a script that puts it into a page. */
    void renderPart(String template, Map<String, ?> values) {
        send(
                "text/html; charset=utf-8",
                templates.fill(template, withCommon(values)).getBytes(UTF_8));
    }

    private Map<String, Object> withCommon(Map<String, ?> values) {
        Map<String, Object> all = new HashMap<>(values);
        all.put("here", context.path());
        all.put("nonce", UUID.randomUUID().toString());
        all.put("isStaffPage", context.path().equals("/staff"));
        all.put(
                "course",
                view.course().title().filter(title -> !title.isBlank()).orElse("Labs"));
        all.put("isHome", context.path().equals("/"));
        all.put("isTokens", context.path().equals("/tokens"));
        visitor.ifPresent(member -> {
            all.put("memberName", member.name());
            all.put("memberKey", member.key());
            all.put("formToken", formToken());
            all.put("mayUpload", Role.UPLOADERS.contains(Role.of(member)));
            all.put("isEdited", member instanceof Member.Staff && course.isEdited());
            all.put("isInstructor", Role.of(member) == Role.INSTRUCTOR);
        });
        return all;
    }

    void json(JsonElement value) {
        send("application/json", value.toString().getBytes(UTF_8));
    }

    /** Answers with a page that contains students' text. It gets no scripts, and an origin of its own. */
    void report(byte[] html) {
        sandboxed("text/html; charset=utf-8", html);
    }

    /** Answers with a file that the browser may show, but in which nothing runs. */
    void sandboxed(String contentType, byte[] bytes) {
        setHeader(
                "Content-Security-Policy",
                "sandbox; default-src 'none'; style-src 'unsafe-inline'; img-src data:; frame-ancestors 'none'");
        send(contentType, bytes);
    }

    /** Answers with a file that the browser saves, and never shows. */
    void attachment(String fileName, byte[] bytes) {
        setHeader("Content-Security-Policy", "sandbox; default-src 'none'; frame-ancestors 'none'");
        setHeader(
                "Content-Disposition",
                "attachment; filename*=UTF-8''" + encoded(fileName).replace("*", "%2A"));
        send("application/octet-stream", bytes);
    }

    /** Sends the whole answer at once, so that the client has it even while it is still sending. */
    void send(String contentType, byte[] bytes) {
        context.contentType(contentType);
        context.res().setContentLength(bytes.length);
        try {
            context.res().getOutputStream().write(bytes);
            context.res().flushBuffer();
        } catch (IOException _) {
            // The client has gone. What its request stored remains, and a retry finds it.
        }
    }

    /** Redirects to a path of this server. Anything else, such as a forged {@code next}, leads to the home page. */
    void redirect(String path) {
        seeOther(LOCAL_PATH.matcher(path).matches() ? path : "/");
    }

    /** Redirects to the identity provider. The address must not come from the request. */
    void redirectAway(URI provider) {
        seeOther(provider.toASCIIString());
    }

    private void seeOther(String location) {
        status(303).setHeader("Location", location).send("text/plain", new byte[0]);
    }

    /** Text as one segment of a path, or as the value of a query parameter. */
    static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }
}
