package dev.assay.grader.server;

import dev.assay.grader.course.model.Credential;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The page on which members create and revoke their tokens for {@code ./assay submit} and for CI pipelines. */
final class TokenRoutes {
    static final int MAX_TOKENS = 20;
    static final int MAX_LABEL_CHARS = 80;

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm z", Locale.ENGLISH);

    List<Route> routes() {
        return List.of(
                Route.get("/tokens", Role.UPLOADERS, visit -> show(visit, "", "")),
                Route.post("/tokens", Role.UPLOADERS, TokenRoutes::create),
                Route.post("/tokens/{id}/revoke", Role.UPLOADERS, TokenRoutes::revoke));
    }

    private static void create(Visit visit) {
        String label = visit.form().field("label").orElse("Unnamed").strip();
        if (label.length() > MAX_LABEL_CHARS || label.chars().anyMatch(Character::isISOControl)) {
            show(visit.status(400), "", "The name must be one line of up to %d characters.".formatted(MAX_LABEL_CHARS));
        } else if (tokens(visit).size() >= MAX_TOKENS) {
            show(visit.status(409), "", "You can have %d tokens. Revoke one first.".formatted(MAX_TOKENS));
        } else {
            // No redirect follows, because this answer is the only place that ever has the secret.
            show(visit, visit.course().signIns().createToken(visit.member().key(), label), "");
        }
    }

    private static void revoke(Visit visit) {
        if (!visit.course()
                .signIns()
                .revokeToken(visit.member(), visit.path("id"), visit.view().members())) {
            throw Rejection.notFound();
        }
        visit.redirect("/tokens");
    }

    private static List<Credential> tokens(Visit visit) {
        return visit.course().signIns().tokens(visit.member(), visit.view().members());
    }

    private static void show(Visit visit, String newToken, String problem) {
        ZoneId zone = visit.view().course().zone().orElse(ZoneOffset.UTC);
        List<Map<String, String>> rows = tokens(visit).stream()
                .map(token -> Map.of(
                        "id", token.digest(),
                        "label", token.label(),
                        "created", TIME.format(token.createdAt().atZone(zone))))
                .toList();
        visit.render(
                "tokens",
                Map.of(
                        "title", "Tokens",
                        "tokens", rows,
                        "hasTokens", !rows.isEmpty(),
                        "newToken", newToken,
                        "problem", problem,
                        "maxLabelChars", MAX_LABEL_CHARS,
                        "server", visit.url()));
    }
}
