package dev.assay.grader.report;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.assay.grader.score.Scorecard;
import dev.assay.grader.score.Scorecard.TestScore;
import dev.assay.grader.score.Scorecard.TestStatus;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

/** Reads a score.json back into the scorecard that it was made from. Fields that it does not know are left out. */
final class ScoreReader {
    private ScoreReader() {}

    static Scorecard read(byte[] scoreJson) {
        try {
            return card(JsonParser.parseString(new String(scoreJson, StandardCharsets.UTF_8)).getAsJsonObject());
        } catch (IllegalArgumentException | IllegalStateException | NullPointerException | JsonParseException e) {
            throw new IllegalArgumentException("not a valid score.json (schema " + ScoreJson.SCHEMA + ")", e);
        }
    }

    private static Scorecard card(JsonObject json) {
        JsonObject lab = json.getAsJsonObject("lab");
        JsonObject grader = json.getAsJsonObject("grader");
        JsonObject submission = json.getAsJsonObject("submission");
        return new Scorecard(
                new Scorecard.LabName(
                        text(lab, "id"), text(lab, "title"), text(lab, "version"), text(lab, "digest"),
                        maybe(lab, "overrides")),
                new Scorecard.Grader(text(grader, "version"), text(grader, "jdk")),
                new Scorecard.SubmissionName(
                        maybe(submission, "digest"),
                        all(submission, "files", file ->
                                new Scorecard.FileName(text(file, "path"), text(file, "digest")))),
                Scorecard.Status.valueOf(text(json, "status").toUpperCase(Locale.ROOT)),
                number(json, "score"),
                number(json, "max"),
                all(json, "parts", part -> new Scorecard.PartScore(
                        text(part, "id"), text(part, "title"), number(part, "score"), number(part, "max"))),
                all(json, "tests", ScoreReader::test),
                all(json, "diagnostics", one -> new Scorecard.Diagnostic(
                        text(one, "file"), number(one, "line"), number(one, "column"), text(one, "severity"),
                        text(one, "message"))),
                all(json, "refusals", one -> new Scorecard.Refusal(
                        text(one, "file"), number(one, "line"), text(one, "rule"), text(one, "message"),
                        text(one, "instead"))));
    }

    private static TestScore test(JsonObject test) {
        return new TestScore(
                text(test, "id"),
                text(test, "part"),
                text(test, "title"),
                text(test, "visibility").equals("hidden"),
                TestStatus.valueOf(text(test, "status").toUpperCase(Locale.ROOT)),
                number(test, "score"),
                number(test, "max"),
                number(test, "schedules"),
                maybeNumber(test, "schedule"),
                maybe(test, "rule"),
                maybe(test, "message"),
                maybe(test, "file"),
                maybeNumber(test, "line"),
                maybe(test, "hint"),
                maybe(test, "trace"),
                test.getAsJsonArray("needs").asList().stream().map(JsonElement::getAsString).toList(),
                maybe(test, "statement"),
                test.has("startHere") && test.get("startHere").getAsBoolean());
    }

    private static <T> List<T> all(JsonObject json, String name, Function<JsonObject, T> reader) {
        return json.getAsJsonArray(name).asList().stream().map(JsonElement::getAsJsonObject).map(reader).toList();
    }

    private static String text(JsonObject json, String name) {
        return json.get(name).getAsString();
    }

    private static int number(JsonObject json, String name) {
        return json.get(name).getAsInt();
    }

    private static Optional<String> maybe(JsonObject json, String name) {
        return json.has(name) && !json.get(name).isJsonNull() ? Optional.of(text(json, name)) : Optional.empty();
    }

    private static OptionalInt maybeNumber(JsonObject json, String name) {
        return json.get(name).isJsonNull() ? OptionalInt.empty() : OptionalInt.of(number(json, name));
    }
}
