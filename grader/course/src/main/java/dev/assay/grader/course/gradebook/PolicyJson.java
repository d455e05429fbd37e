package dev.assay.grader.course.gradebook;

import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import java.io.IOException;
import java.io.StringReader;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads JSON that people have typed: comments are welcome, and no field stands twice. */
final class PolicyJson {
    private static final Pattern TRAILING_COMMA = Pattern.compile(",\\s*[}\\]]");

    private PolicyJson() {}

    /**
     * Parses a text.
     *
     * @throws JsonParseException if it is no JSON, or an object has two fields of one name, of which one would be lost;
     *     the message names the line
     */
    static JsonElement parse(String text) {
        try {
            JsonElement all = JsonParser.parseString(text);
            JsonReader names = new JsonReader(new StringReader(text));
            names.setStrictness(Strictness.LENIENT);
            check(names);
            return all;
        } catch (JsonParseException | IllegalStateException | IOException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            String hint = TRAILING_COMMA.matcher(text).find() ? "; remove the comma before the closing bracket" : "";
            throw new JsonParseException(String.valueOf(cause.getMessage()).lines().findFirst().orElse("") + hint, e);
        }
    }

    private static void check(JsonReader json) throws IOException {
        switch (json.peek()) {
            case BEGIN_OBJECT -> {
                Set<String> names = new HashSet<>();
                json.beginObject();
                while (json.hasNext()) {
                    String name = json.nextName();
                    if (!names.add(name)) {
                        throw new JsonParseException("\"%s\" stands twice at %s; keep one".formatted(
                                name, json.getPath()));
                    }
                    check(json);
                }
                json.endObject();
            }
            case BEGIN_ARRAY -> {
                json.beginArray();
                while (json.hasNext()) {
                    check(json);
                }
                json.endArray();
            }
            default -> json.skipValue();
        }
    }
}
