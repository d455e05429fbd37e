package dev.assay.grader.explore;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.gson.LongSerializationPolicy;
import dev.assay.exam.protocol.PlayOrder;
import dev.assay.exam.protocol.ReplayOrder;
import dev.assay.grader.io.InvalidJson;
import dev.assay.grader.io.JsonSyntax;
import dev.assay.grader.io.JsonValue;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A saved play, schema {@code assay/play/v1}. The same lab, code and moves give the same bytes.
 *
 * @param labId its lab
 * @param labVersion the version of the lab
 * @param branch what was played
 * @param outcome what came of it
 */
public record PlayFile(String labId, String labVersion, Branch branch, PlayOutcome outcome) {
    private static final String SCHEMA = "assay/play/v1";
    /** For a session with edits, because readers of version 1 would ignore them and replay another run. */
    private static final String EDITED_SCHEMA = "assay/play/v2";
    private static final Pattern MARK = Pattern.compile("\"schema\"\\s*:\\s*\"assay/play/");
    private static final Pattern NAME = Pattern.compile("[\\w.+-]*");
    /** Numbers of 64 bits are texts: other readers of JSON would round them. */
    private static final Gson JSON = new GsonBuilder()
            .setPrettyPrinting()
            .disableHtmlEscaping()
            .setLongSerializationPolicy(LongSerializationPolicy.STRING)
            .create();

    /** The fields of the file. */
    private record Stored(
            String schema,
            String lab,
            String version,
            String name,
            PlayOrder.Start start,
            List<Branch.Turn> steps,
            PlayOutcome outcome) {}

    /** Whether a file says that it is a play, of whatever version. */
    public static boolean isOne(byte[] bytes) {
        return MARK.matcher(new String(bytes, StandardCharsets.UTF_8)).find();
    }

    /** As JSON in UTF-8. */
    public byte[] bytes() {
        boolean isEdited = !branch.start().edits().isEmpty();
        JsonObject stored = JSON.toJsonTree(new Stored(
                        isEdited ? EDITED_SCHEMA : SCHEMA, labId, labVersion, branch.name(), branch.start(), branch.turns(), outcome))
                .getAsJsonObject();
        if (!isEdited) {
            stored.getAsJsonObject("start").remove("edits");
        }
        return (JSON.toJson(stored) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Reads one.
     *
     * @throws PlayRefused if it is none; the message names the field
     */
    public static PlayFile read(byte[] bytes) throws PlayRefused {
        try {
            return JsonValue.read(new String(bytes, StandardCharsets.UTF_8), JsonSyntax.STRICT, PlayFile::play);
        } catch (InvalidJson e) {
            throw new PlayRefused(e.getMessage());
        }
    }

    private static PlayFile play(JsonValue json) {
        json.get("schema").oneOf(SCHEMA, EDITED_SCHEMA);
        String lab = name(json.get("lab"));
        String version = name(json.get("version"));
        Branch branch = new Branch(
                json.get("name").string(),
                start(json.get("start")),
                list(json.get("steps"), 0, Branch.MOST_MOVES, PlayFile::turn));
        JsonValue outcome = json.get("outcome");
        return new PlayFile(lab, version, branch, new PlayOutcome(
                list(outcome.get("digests"), 1, Branch.MOST_MOVES + 1, JsonValue::string),
                outcome.get("rule").string(),
                outcome.get("sentence").string()));
    }

    private static PlayOrder.Start start(JsonValue json) {
        return new PlayOrder.Start(
                name(json.get("test")),
                json.get("world").optional().map(world -> world.intValue(0, Integer.MAX_VALUE)).orElse(0),
                json.get("seed").optional().map(PlayFile::number).orElse(0L),
                list(json.get("acts"), 0, ReplayOrder.MOST_ACTS, PlayFile::number),
                json.get("edits").optional().map(edits -> list(edits, 0, ReplayOrder.MOST_ACTS, PlayFile::number)).orElse(List.of()));
    }

    private static Branch.Turn turn(JsonValue json) {
        return new Branch.Turn(
                json.get("move").string(Branch.MOVE, "a verb followed by its arguments, such as \"run 1000\"").strip(),
                json.get("note").optional().map(JsonValue::string).orElse(""));
    }

    private static String name(JsonValue json) {
        return json.string(NAME, "a name of letters, digits and _.+-");
    }

    private static long number(JsonValue json) {
        try {
            return Long.parseLong(json.string());
        } catch (NumberFormatException e) {
            json.expected("a 64-bit integer in quotes");
            return 0;
        }
    }

    private static <T> List<T> list(JsonValue json, int min, int max, Function<JsonValue, T> reader) {
        List<T> values = json.list(reader);
        if (values.size() < min || values.size() > max) {
            json.reject("has %d entries; it must have from %d to %d".formatted(values.size(), min, max));
        }
        return values;
    }
}
