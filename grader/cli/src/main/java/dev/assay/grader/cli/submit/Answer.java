package dev.assay.grader.cli.submit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.io.InvalidJson;
import dev.assay.grader.input.io.JsonSyntax;
import dev.assay.grader.input.io.JsonValue;
import dev.assay.grader.reports.ScoreJson;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The outcome of a call of the server's API. All texts are safe to print. */
sealed interface Answer {
    int MAX_CHARS = 2_000;

    /** How far an upload has come. */
    enum State {
        WAITING,
        GRADED,
        LIMITED,
        DELAYED
    }

    /**
     * An upload that the server has stored.
     *
     * @param isRetry whether it had the upload before this call
     * @param body the whole answer, which has the results
     */
    record Upload(
            String id,
            String receivedAt,
            String sha256,
            State state,
            List<String> files,
            List<String> notes,
            boolean isRetry,
            Optional<String> limitedUntil,
            JsonObject body)
            implements Answer {
        private static final Pattern ID = Pattern.compile("[\\w-]{1,200}");

        static Upload of(String body) throws InvalidJson {
            return JsonValue.read(
                    body,
                    JsonSyntax.STRICT,
                    json -> new Upload(
                            json.get("id").string(ID, "an upload's id"),
                            text(json.get("receivedAt")),
                            text(json.get("sha256")),
                            json.get("state")
                                    .oneOf(State.values(), state -> state.name().toLowerCase(Locale.ROOT)),
                            texts(json.get("files")),
                            texts(json.get("notes")),
                            json.get("retry").optional().map(JsonValue::bool).orElse(false),
                            json.get("limitedUntil").optional().map(Answer::text),
                            json.isObject() ? JsonParser.parseString(body).getAsJsonObject() : new JsonObject()));
        }

        /**
         * The scorecard in a field, if there is one.
         *
         * @throws IllegalArgumentException if this version cannot read it
         */
        Optional<Scorecard> card(String field) {
            return Optional.ofNullable(body.get(field))
                    .filter(json -> !json.isJsonNull())
                    .map(json -> ScoreJson.read(json.toString().getBytes(UTF_8)));
        }
    }

    /** The server has refused the call, and repeating it would not help. */
    record Refused(int status, String message) implements Answer {}

    /**
     * The server has not answered, even after some retries.
     *
     * @param mayHaveArrived whether it may have carried out one of the requests
     */
    record Unanswered(String reason, boolean mayHaveArrived) implements Answer {}

    /** The message in the body of an error; empty if that came from a proxy, for example. */
    static Optional<String> errorMessage(String body) {
        try {
            return Optional.of(JsonValue.read(body, JsonSyntax.STRICT, json -> text(json.get("message"))));
        } catch (InvalidJson _) {
            return Optional.empty();
        }
    }

    private static List<String> texts(JsonValue list) {
        return list.optional().map(all -> all.list(Answer::text)).orElse(List.of());
    }

    private static String text(JsonValue value) {
        return PrintableText.line(value.string(), MAX_CHARS);
    }
}
