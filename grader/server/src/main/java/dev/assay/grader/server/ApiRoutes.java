package dev.assay.grader.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.course.serving.UploadDesk.Answer;
import dev.assay.grader.course.serving.UploadState;
import dev.assay.grader.input.io.Resources;
import dev.assay.grader.reports.ScoreJson;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The HTTP API for {@code assay submit} and for CI pipelines. The resource openapi.json describes it. */
final class ApiRoutes {
    List<Route> routes() {
        return List.of(
                Route.upload("/api/v1/labs/{lab}/uploads", Role.UPLOADERS, ApiRoutes::upload),
                Route.get(
                        "/api/v1/uploads/{id}",
                        Role.UPLOADERS,
                        visit -> visit.json(json(Uploads.awaited(visit), false))),
                Route.get("/api/v1/openapi.json", Role.PUBLIC, ApiRoutes::document));
    }

    private static void upload(Visit visit) {
        Optional<String> key = visit.header("Idempotency-Key");
        if (key.isPresent() && !key.get().matches("[ -~]{1,200}")) {
            throw Rejection.malformed("An Idempotency-Key has 1 to 200 printable ASCII characters.");
        }
        String late = visit.query("late").orElse("false");
        if (!late.matches("true|false")) {
            throw Rejection.malformed("The parameter late must be true or false.");
        }
        byte[] zip = visit.body();
        Answer.Stored stored = Uploads.stored(
                visit,
                visit.course()
                        .uploads()
                        .accept(
                                visit.member(),
                                visit.path("lab"),
                                zip,
                                visit.receivedAt(),
                                key,
                                Boolean.parseBoolean(late)));
        visit.status(202)
                .setHeader("Location", "/api/v1/uploads/" + stored.upload().id())
                .json(json(stored.upload(), stored.isRetry()));
    }

    private static void document(Visit visit) {
        visit.send(
                "application/json",
                Resources.text(ApiRoutes.class, "openapi.json").getBytes(UTF_8));
    }

    private static JsonObject json(UploadState upload, boolean isRetry) {
        JsonObject json = new JsonObject();
        json.addProperty("id", upload.id());
        json.addProperty("receivedAt", upload.receivedAt().toString());
        json.addProperty("sha256", upload.sha256());
        json.addProperty("state", upload.state().name().toLowerCase(Locale.ROOT));
        json.addProperty("lab", upload.labId());
        json.add("files", texts(upload.files()));
        json.add("notes", texts(upload.notes()));
        json.addProperty("retry", isRetry);
        upload.score().ifPresent(card -> json.add("score", json(card)));
        upload.publicResults().ifPresent(card -> json.add("publicResults", json(card)));
        upload.limitedUntil().ifPresent(time -> json.addProperty("limitedUntil", time.toString()));
        return json;
    }

    private static JsonElement json(Scorecard card) {
        return JsonParser.parseString(new String(ScoreJson.bytes(card), UTF_8));
    }

    private static JsonArray texts(List<String> texts) {
        JsonArray array = new JsonArray();
        texts.forEach(array::add);
        return array;
    }
}
