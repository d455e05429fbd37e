package dev.assay.grader.server;

import dev.assay.grader.course.Refusal;
import dev.assay.grader.course.serving.SignIns;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Signing in with a personal link, and signing out. Opening a link only shows a button, which posts its secret. */
final class SignInRoutes {
    List<Route> routes() {
        return List.of(
                Route.get("/sign-in", Role.PUBLIC, visit -> show(visit, next(visit), "")),
                Route.post("/sign-in", Role.PUBLIC, SignInRoutes::signIn),
                Route.post("/sign-out", Role.MEMBERS, SignInRoutes::signOut));
    }

    /** The page that the visitor wanted. {@link Visit#redirect} makes sure that it is local. */
    static String next(Visit visit) {
        return visit.query("next").orElse("/");
    }

    /** Shows the ways to sign in, below the reason why the last try failed, if there is one. */
    static void show(Visit visit, String next, String problem) {
        visit.render(
                "sign-in",
                Map.of(
                        "title",
                        "Sign in",
                        "script",
                        "sign-in.js",
                        "problem",
                        problem,
                        "next",
                        next,
                        "encodedNext",
                        Visit.encoded(next),
                        "hasOpenId",
                        visit.view().course().server().oidc().isPresent()));
    }

    /** Gives the browser a new session in place of any that it has. */
    static void enter(Visit visit, String session, String next) {
        visit.cookie(Visit.SESSION).ifPresent(visit.course().signIns()::closeSession);
        visit.setCookie(Visit.SESSION, session, SignIns.MAX_SESSION_LIFETIME);
        visit.redirect(next);
    }

    private static void signIn(Visit visit) {
        String next = visit.form().field("next").orElse("/");
        String secret = SignIns.secretOf(visit.form().field("link").orElse(""));
        Optional<String> session;
        try {
            session = visit.course().signIns().redeem(secret, visit.view().members());
        } catch (Refusal tooOften) {
            visit.setHeader("Retry-After", "60");
            throw new Rejection(Rejection.Kind.TOO_MANY, tooOften.getMessage());
        }
        if (session.isPresent()) {
            enter(visit, session.get(), next);
        } else {
            show(
                    visit.status(403),
                    next,
                    "This link does not work. It may be incomplete or replaced, and a staff link works only once."
                            + " Ask the course's instructor for a new one.");
        }
    }

    private static void signOut(Visit visit) {
        visit.cookie(Visit.SESSION).ifPresent(visit.course().signIns()::closeSession);
        visit.setCookie(Visit.SESSION, "", Duration.ZERO);
        visit.redirect("/sign-in");
    }
}
