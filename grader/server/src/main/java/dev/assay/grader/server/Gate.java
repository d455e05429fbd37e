package dev.assay.grader.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import dev.assay.grader.course.Refusal;
import dev.assay.grader.course.serving.Member;
import dev.assay.grader.course.serving.ServedCourse;
import dev.assay.grader.server.Rejection.Kind;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.security.MessageDigest;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Every request passes through here, so no route can forget a check. In order: the transport, the member and their
 * role, the account's rate, and the origin and token of a form. It also turns each failure into an answer that reveals
 * nothing about the server.
 */
final class Gate {
    private static final Map<String, String> HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self' data:; connect-src 'self'; "
                    + "form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
            "X-Content-Type-Options",
            "nosniff",
            // With no-referrer, browsers would post forms with "Origin: null".
            "Referrer-Policy",
            "same-origin",
            "Cross-Origin-Resource-Policy",
            "same-origin",
            "Cache-Control",
            "no-store");

    private static final Pattern LOOPBACK =
            Pattern.compile("(localhost|127(\\.\\d{1,3}){3}|\\[::1])(:\\d+)?", Pattern.CASE_INSENSITIVE);

    private static final long MAX_DISCARDED_BYTES = 64L << 20;

    private final ServedCourse course;
    private final Supplier<URI> url;
    private final Consumer<String> log;
    private final Templates templates = new Templates();
    private final RateLimits limits;

    Gate(ServedCourse course, Supplier<URI> url, Consumer<String> log) {
        this.course = course;
        this.url = url;
        this.log = log;
        this.limits = new RateLimits(course.clock());
    }

    void serve(Route route, Context context) {
        Visit visit = new Visit(context, course, templates, url.get(), route.maxBodyBytes());
        context.status(200);
        HEADERS.forEach(context::header);
        if (visit.isSecure()) {
            context.header("Strict-Transport-Security", "max-age=31536000");
        }
        try {
            admit(route, visit, context);
        } catch (Rejection rejection) {
            reject(visit, rejection);
            discardBody(context);
        } catch (Refusal refusal) {
            reject(visit, Rejection.of(refusal));
        } catch (InterruptedException _) {
            reject(visit, new Rejection(Kind.UNAVAILABLE, "The server is stopping. Try again in a minute."));
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            log.accept("%s %s failed: %s".formatted(route.method(), route.path(), describe(e)));
            String advice = route.takesUpload()
                    ? "The server could not confirm your upload. Send it again in a minute; it will not count twice."
                    : "The server could not answer. Try again in a minute.";
            reject(visit, new Rejection(Kind.UNAVAILABLE, advice + " If this continues, tell the course's staff."));
            discardBody(context);
        }
    }

    private void admit(Route route, Visit visit, Context context) throws IOException, InterruptedException {
        if (!route.path().equals(ServiceRoutes.HEALTH)) {
            checkTransport(visit);
        }
        visit.identify();
        if (route.isPublic()) {
            checkForm(route, visit);
            route.handler().handle(visit);
        } else if (visit.visitor().isPresent()) {
            admitMember(route, visit, visit.member());
        } else if (visit.isApi()) {
            visit.setHeader("WWW-Authenticate", "Bearer");
            throw new Rejection(
                    Kind.UNAUTHORIZED,
                    "The token is missing, revoked or expired. Create one at %s/tokens.".formatted(visit.url()));
        } else if (route.method() == Route.Method.GET) {
            visit.redirect(context.path().equals("/") ? "/sign-in" : "/sign-in?next=" + Visit.encoded(context.path()));
        } else {
            throw new Rejection(
                    Kind.UNAUTHORIZED,
                    "Your session has ended, so nothing was stored. Sign in in a new tab, and then send this again.");
        }
    }

    private void admitMember(Route route, Visit visit, Member member) throws IOException, InterruptedException {
        if (!limits.enter(member.key(), route.takesUpload())) {
            visit.setHeader("Retry-After", "5");
            throw new Rejection(Kind.TOO_MANY, "Your account has sent too many requests. Try again in a few seconds.");
        }
        try {
            if (!route.roles().contains(Role.of(member))) {
                throw new Rejection(Kind.FORBIDDEN, "Your role in this course does not allow this.");
            }
            checkForm(route, visit);
            route.handler().handle(visit);
        } finally {
            limits.leave(member.key(), route.takesUpload());
        }
    }

    /** Refuses what a proxy has received without TLS, and what it has passed to a server meant for this machine. */
    private static void checkTransport(Visit visit) {
        boolean isAllowed = visit.isSecure()
                ? visit.header("X-Forwarded-Proto")
                        .orElse("https")
                        .toLowerCase(Locale.ROOT)
                        .startsWith("https")
                : isLoopback(visit.url().getRawAuthority())
                        && isLoopback(visit.header("Host").orElse(""))
                        && visit.header("X-Forwarded-Host")
                                .map(Gate::isLoopback)
                                .orElse(true);
        if (!isAllowed) {
            throw new Rejection(
                    Kind.FORBIDDEN,
                    visit.isSecure()
                            ? "This server refuses plain HTTP. Use %s.".formatted(visit.url())
                            : "This server is for its own machine only. To serve others, set server.url to an https address.");
        }
    }

    /** SameSite cookies trust a university's other hosts, so a form needs the origin too, and a member's a token. */
    private static void checkForm(Route route, Visit visit) {
        if (route.method() == Route.Method.GET || visit.isApi()) {
            return;
        }
        if (visit.header("Origin").filter(origin -> isOwnOrigin(origin, visit)).isEmpty()) {
            throw new Rejection(
                    Kind.FORBIDDEN, "This form did not come from %s, so nothing was stored.".formatted(visit.url()));
        }
        if (route.isPublic()) {
            return;
        }
        byte[] token = visit.form().field(Visit.TOKEN_FIELD).orElse("").getBytes(UTF_8);
        if (!MessageDigest.isEqual(token, visit.formToken().getBytes(UTF_8))) {
            throw new Rejection(
                    Kind.FORBIDDEN,
                    "This form is from an earlier session, so nothing was stored. Reload its page, and send it again.");
        }
    }

    /** On loopback, one server has several names, such as localhost, or another port through a tunnel. */
    private static boolean isOwnOrigin(String origin, Visit visit) {
        return origin.equalsIgnoreCase(visit.url().toString())
                || (!visit.isSecure()
                        && origin.equalsIgnoreCase(
                                "http://" + visit.header("Host").orElseThrow()));
    }

    private static boolean isLoopback(String authority) {
        return LOOPBACK.matcher(authority).matches();
    }

    private static void reject(Visit visit, Rejection rejection) {
        Kind kind = rejection.kind();
        visit.status(kind.status);
        if (visit.isApi()) {
            JsonObject error = new JsonObject();
            error.addProperty("error", kind.code);
            error.addProperty("message", rejection.getMessage());
            visit.json(error);
        } else {
            visit.render(
                    "error",
                    Map.of(
                            "title",
                            kind.title,
                            "message",
                            rejection.getMessage(),
                            "needsSignIn",
                            kind == Kind.UNAUTHORIZED));
        }
    }

    /** Many clients read an answer only once they have sent everything. Closing early would hide it from them. */
    private static void discardBody(Context context) {
        if (context.header("Expect") != null) {
            return;
        }
        try {
            InputStream rest = context.req().getInputStream();
            rest.skipNBytes(MAX_DISCARDED_BYTES);
        } catch (IOException _) {
            // The body has ended or the client has gone, and the answer is already sent.
        }
    }

    /** A failure with its causes and where it happened, for the server's log. */
    static String describe(Throwable failure) {
        StackTraceElement[] frames = failure.getStackTrace();
        String text = frames.length == 0 ? failure.toString() : "%s at %s".formatted(failure, frames[0]);
        return failure.getCause() == null ? text : text + "; caused by " + describe(failure.getCause());
    }
}
