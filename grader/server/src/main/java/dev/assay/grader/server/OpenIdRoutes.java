package dev.assay.grader.server;

import dev.assay.grader.course.model.ServerSettings;
import dev.assay.grader.course.serving.Member;
import dev.assay.grader.course.serving.SignIns;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Signing in through the course's OpenID Connect provider. Without one, these addresses do not exist. */
final class OpenIdRoutes {
    static final String SECRET_VARIABLE = "ASSAY_OIDC_SECRET";

    private static final String RETURN = "/oidc/return";
    private static final String COOKIE = "oidc";
    private static final Duration TIME_TO_SIGN_IN = Duration.ofMinutes(30);

    private final Optional<String> clientSecret;
    private final Consumer<String> log;
    private OpenIdClient client;

    /** Takes the client's secret from the environment. The log gets the failures that staff can fix. */
    OpenIdRoutes(Consumer<String> log) {
        this.clientSecret = Optional.ofNullable(System.getenv(SECRET_VARIABLE)).filter(text -> !text.isBlank());
        this.log = log;
    }

    List<Route> routes() {
        return List.of(
                Route.get("/oidc/start", Role.PUBLIC, this::start), Route.get(RETURN, Role.PUBLIC, this::finish));
    }

    private void start(Visit visit) {
        OpenIdClient provider = client(visit);
        PendingSignIn pending = PendingSignIn.create(SignInRoutes.next(visit));
        try {
            URI page = provider.signInPage(pending, visit.url().resolve(RETURN));
            visit.setCookie(COOKIE, pending.toCookie(), TIME_TO_SIGN_IN);
            visit.redirectAway(page);
        } catch (IOException e) {
            fail(visit, pending, e);
        }
    }

    private void finish(Visit visit) {
        OpenIdClient provider = client(visit);
        Optional<PendingSignIn> pending = visit.cookie(COOKIE)
                .flatMap(PendingSignIn::fromCookie)
                .filter(own ->
                        visit.query("state").equals(Optional.of(own.state().getValue())));
        if (pending.isEmpty()) {
            SignInRoutes.show(
                    visit.status(400), "/", "This sign-in has expired, or began in another tab or browser. Try again.");
            return;
        }
        visit.setCookie(COOKIE, "", Duration.ZERO);
        Optional<String> code = visit.query("code").filter(text -> !text.isBlank());
        if (code.isEmpty()) {
            String error = visit.query("error")
                    .filter(text -> text.matches("\\w{1,60}"))
                    .orElse("no code");
            SignInRoutes.show(
                    visit.status(403),
                    pending.get().next(),
                    "Your institution has not signed you in (%s).".formatted(error));
            return;
        }
        try {
            OpenIdClient.User user =
                    provider.user(code.get(), pending.get(), visit.url().resolve(RETURN));
            admit(visit, provider.settings(), user, pending.get().next());
        } catch (IOException e) {
            fail(visit, pending.get(), e);
        }
    }

    private static void admit(Visit visit, ServerSettings.OpenId settings, OpenIdClient.User user, String next) {
        SignIns signIns = visit.course().signIns();
        Optional<Member> member = signIns.identify(
                settings.issuer().toString(),
                user.subject(),
                user.claim(),
                visit.view().members());
        if (member.isPresent()) {
            SignInRoutes.enter(visit, signIns.openSession(member.get().key()), next);
            return;
        }
        // One message for all reasons, so that it does not reveal who is in the course.
        String problem = user.claim()
                .map("You signed in as %s, and that account has no access to this course."::formatted)
                .orElse("Your institution has sent no verified \"%s\" for your account.".formatted(settings.claim()));
        SignInRoutes.show(visit.status(403), next, problem + " Show this message to the course's instructor.");
    }

    private void fail(Visit visit, PendingSignIn pending, IOException failure) {
        log.accept("a sign-in with OpenID Connect failed: " + failure.getMessage());
        SignInRoutes.show(
                visit.status(502),
                pending.next(),
                "Your institution has not confirmed the sign-in. Try again. If this continues, tell the staff.");
    }

    /** The client for the course file's current settings. */
    private synchronized OpenIdClient client(Visit visit) {
        ServerSettings.OpenId settings = visit.view().course().server().oidc().orElseThrow(Rejection::notFound);
        if (client == null || !client.settings().equals(settings)) {
            client = new OpenIdClient(settings, clientSecret);
        }
        return client;
    }
}
