package dev.assay.grader.lab;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.MalformedJsonException;
import java.io.EOFException;
import java.io.IOException;
import java.io.StringReader;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Turns the text of a lab.json into a manifest, and says everything that is wrong with it at once. */
final class ManifestReader {
    private static final Set<String> HEAD = Set.of(
            "schema", "id", "title", "version", "contract", "studentPackage", "entry", "solution", "skeletonFloor",
            "fuelPerTest", "design", "rules", "closed", "parts", "tests", "stress");
    private static final Set<String> RULE = Set.of("rule", "hint");
    private static final Set<String> OVERRIDES = Set.of("schema", "lab", "parts", "off");
    private static final Set<String> DESIGN = Set.of("rule", "classes", "says", "test");
    private static final Set<String> PART = Set.of("id", "title", "points");
    private static final Set<String> TEST = Set.of(
            "id", "part", "title", "visibility", "points", "schedules", "hint", "feedback", "needs", "method");

    private static final Pattern TRAILING_COMMA = Pattern.compile(",\\s*[}\\]]");
    private static final Pattern STRING_OR_COMMENT =
            Pattern.compile("(?s)\"(?:[^\"\\\\]++|\\\\.)*+\"|//[^\\n]*|/\\*.*?\\*/");

    private final String place;
    private final List<String> problems = new ArrayList<>();

    private ManifestReader(String place) {
        this.place = place;
    }

    static LabManifest read(Path file, String text, boolean withTests) {
        String place = placeOf(file);
        ManifestReader reader = new ManifestReader(place);
        LabManifest manifest = reader.manifest(parse(place, text), withTests);
        // The rules speak of values; with missing or mistyped values they would only repeat what has been said.
        if (reader.problems.isEmpty()) {
            ManifestRules rules = new ManifestRules(manifest, place);
            reader.problems.addAll(withTests ? rules.problems() : rules.problemsOfHead());
        }
        if (!reader.problems.isEmpty()) {
            throw new InvalidLab(reader.problems);
        }
        return manifest;
    }

    /** The file of an instructor's overrides, whose values are checked against each other elsewhere. */
    static Overrides overrides(Path file, String text, LabManifest lab) {
        ManifestReader reader = new ManifestReader(file.toString());
        // Instructors type this file, as they do a policy, so it may have comments too.
        JsonObject object = parse(file.toString(), STRING_OR_COMMENT.matcher(text).replaceAll(found -> found.group()
                .startsWith("/") ? found.group().replaceAll("[^\\n]", " ") : Matcher.quoteReplacement(found.group())));
        Fields fields = reader.new Fields(object, "the file", OVERRIDES, Set.of("parts", "off"));
        reader.require("schema", fields.string("schema"), Overrides.SCHEMA, "this grader reads");
        reader.require("lab", fields.string("lab"), lab.id(), "the lab is");
        SortedMap<String, Integer> weights = new TreeMap<>();
        if (object.has("parts")) {
            Set<String> ids = lab.parts().stream().map(LabManifest.Part::id).collect(Collectors.toSet());
            JsonObject parts = fields.object("parts");
            Fields at = reader.new Fields(parts, "parts", ids, ids);
            parts.keySet().stream().filter(ids::contains).forEach(id -> weights.put(id, at.points(id)));
        }
        Set<String> off = object.has("off") ? new TreeSet<>(fields.strings("off")) : Set.of();
        if (!reader.problems.isEmpty()) {
            throw new InvalidLab(reader.problems);
        }
        return new Overrides(lab, weights, new TreeSet<>(off));
    }

    private void require(String name, String value, String wanted, String why) {
        if (!value.isEmpty() && !value.equals(wanted)) {
            problems.add("%s: %s is \"%s\", %s \"%s\"".formatted(place, name, value, why, wanted));
        }
    }

    /** The last three names of a path ({@code labs/chat/lab.json}): enough to find it, the same on every machine. */
    static String placeOf(Path file) {
        int names = file.getNameCount();
        Path tail = names == 0 ? file : file.subpath(Math.max(0, names - 3), names);
        return tail.toString().replace('\\', '/');
    }

    private LabManifest manifest(JsonObject lab, boolean withTests) {
        Set<String> optional = new TreeSet<>(Set.of("design", "rules", "closed", "stress"));
        if (!withTests) {
            optional.add("tests");
        }
        Fields fields = new Fields(lab, "the lab", HEAD, optional);
        require("schema", fields.string("schema"), LabManifest.SCHEMA, "this grader reads");
        List<LabManifest.Part> parts = new ArrayList<>();
        for (JsonObject part : fields.objects("parts")) {
            Fields at = new Fields(part, "part " + name(part, parts.size()), PART, Set.of());
            parts.add(new LabManifest.Part(at.string("id"), at.string("title"), 100 * at.points("points")));
        }
        return new LabManifest(
                fields.string("id"),
                fields.string("title"),
                fields.string("version"),
                fields.string("contract"),
                fields.string("studentPackage"),
                fields.string("entry"),
                fields.string("solution"),
                (int) fields.number("skeletonFloor", 0, LabManifest.MAX_POINTS),
                fields.number("fuelPerTest", 1, Long.MAX_VALUE),
                parts,
                withTests ? tests(fields, "tests") : List.of(),
                design(lab, fields),
                new Guidance(rules(fields), fields.strings("closed"), withTests ? tests(fields, "stress") : List.of()));
    }

    private List<LabManifest.Test> tests(Fields fields, String list) {
        List<LabManifest.Test> tests = new ArrayList<>();
        for (JsonObject test : fields.objects(list)) {
            Fields at = new Fields(test, "test " + name(test, tests.size()), TEST, Set.of());
            tests.add(new LabManifest.Test(
                    at.string("id"),
                    at.string("part"),
                    at.string("title"),
                    at.word("visibility", LabManifest.Visibility.values(), LabManifest.Visibility::word),
                    100 * at.points("points"),
                    (int) at.number("schedules", 1, 1_000_000),
                    at.string("hint"),
                    at.word("feedback", LabManifest.Feedback.values(), LabManifest.Feedback::word),
                    at.strings("needs"),
                    at.string("method")));
        }
        return tests;
    }

    private List<Guidance.Rule> rules(Fields fields) {
        List<Guidance.Rule> rules = new ArrayList<>();
        for (JsonObject rule : fields.objects("rules")) {
            Fields at = new Fields(rule, "rule number " + (rules.size() + 1), RULE, Set.of("hint"));
            rules.add(new Guidance.Rule(at.string("rule"), at.string("hint")));
        }
        return rules;
    }

    private List<LabManifest.DesignRule> design(JsonObject lab, Fields fields) {
        List<LabManifest.DesignRule> rules = new ArrayList<>();
        if (lab.has("design")) {
            for (JsonObject rule : fields.objects("design")) {
                Fields at = new Fields(rule, "design rule number " + (rules.size() + 1), DESIGN, Set.of("test"));
                rules.add(new LabManifest.DesignRule(
                        at.word("rule", LabManifest.DesignRule.Kind.values(), LabManifest.DesignRule.Kind::word),
                        at.strings("classes"),
                        at.string("says"),
                        rule.has("test") ? Optional.of(at.string("test")) : Optional.empty()));
            }
        }
        return rules;
    }

    private static String name(JsonObject object, int index) {
        JsonElement id = object.get("id");
        return id instanceof JsonPrimitive text && text.isString()
                ? "\"" + text.getAsString() + "\""
                : "number " + (index + 1);
    }

    /** Like JsonParser, but strict, and two fields of one name are an error instead of the last one winning. */
    private static JsonObject parse(String place, String text) {
        JsonReader json = new JsonReader(new StringReader(text));
        json.setStrictness(Strictness.STRICT);
        json.setNestingLimit(16);
        try {
            JsonElement element = element(place, json);
            if (json.peek() != JsonToken.END_DOCUMENT) {
                throw new InvalidLab(List.of(place + ": something follows the closing brace; delete it"));
            }
            if (element instanceof JsonObject object) {
                return object;
            }
            throw new InvalidLab(List.of(place + ": is no JSON object; it must begin with '{'"));
        } catch (EOFException e) {
            throw new InvalidLab(List.of(place + ": ends too early; is a brace missing?"));
        } catch (MalformedJsonException | IllegalStateException | NumberFormatException e) {
            // The library speaks to programmers who use it.
            String what = String.valueOf(e.getMessage()).lines().findFirst().orElse("")
                    .replaceFirst("Use JsonReader.* malformed JSON", "something is not written as JSON has it");
            String hint = TRAILING_COMMA.matcher(text).find() ? "; remove the comma before the closing bracket" : "";
            throw new InvalidLab(List.of("%s: is not JSON: %s%s".formatted(place, what, hint)));
        } catch (IOException e) {
            throw new InvalidLab(List.of("%s: cannot be read (%s)".formatted(place, e.getMessage())));
        }
    }

    private static JsonElement element(String place, JsonReader json) throws IOException {
        return switch (json.peek()) {
            case BEGIN_OBJECT -> {
                JsonObject object = new JsonObject();
                json.beginObject();
                while (json.hasNext()) {
                    String name = json.nextName();
                    if (object.has(name)) {
                        throw new InvalidLab(List.of("%s: \"%s\" stands twice at %s; keep one".formatted(
                                place, name, json.getPath())));
                    }
                    object.add(name, element(place, json));
                }
                json.endObject();
                yield object;
            }
            case BEGIN_ARRAY -> {
                JsonArray array = new JsonArray();
                json.beginArray();
                while (json.hasNext()) {
                    array.add(element(place, json));
                }
                json.endArray();
                yield array;
            }
            case STRING -> new JsonPrimitive(json.nextString());
            case NUMBER -> new JsonPrimitive(new BigDecimal(json.nextString()));
            case BOOLEAN -> new JsonPrimitive(json.nextBoolean());
            case NULL -> {
                json.nextNull();
                yield JsonNull.INSTANCE;
            }
            case NAME, END_ARRAY, END_OBJECT, END_DOCUMENT -> throw new EOFException();
        };
    }

    /** The fields of one JSON object, read by name and type. */
    private final class Fields {
        private final JsonObject object;
        private final String owner;

        Fields(JsonObject object, String owner, Set<String> known, Set<String> optional) {
            this.object = object;
            this.owner = owner;
            for (String name : object.keySet()) {
                if (!known.contains(name)) {
                    say("has an unknown field \"%s\"; the fields are %s".formatted(name, new TreeSet<>(known)));
                }
            }
            for (String name : new TreeSet<>(known)) {
                if (!object.has(name) && !optional.contains(name)) {
                    say("lacks the field \"%s\"; add it".formatted(name));
                }
            }
        }

        String string(String name) {
            JsonElement value = object.get(name);
            if (value instanceof JsonPrimitive text && text.isString()) {
                return text.getAsString();
            }
            wrong(name, value, "a text in quotes");
            return "";
        }

        long number(String name, long least, long most) {
            JsonElement value = object.get(name);
            String wanted = "a whole number from %d to %d".formatted(least, most);
            if (value instanceof JsonPrimitive number && number.isNumber()) {
                try {
                    long exact = ((BigDecimal) number.getAsNumber()).longValueExact();
                    if (exact >= least && exact <= most) {
                        return exact;
                    }
                } catch (ArithmeticException e) {
                    // Not whole, or beyond long: said below.
                }
            }
            wrong(name, value, wanted);
            return least;
        }

        /** Whole points, at most those of a whole lab. */
        int points(String name) {
            return (int) number(name, 0, LabManifest.MAX_POINTS / 100);
        }

        /** One of a closed list of words; the first of them where the field is wrong. */
        <E> E word(String name, E[] values, Function<E, String> spelling) {
            String word = string(name);
            for (E value : values) {
                if (spelling.apply(value).equals(word)) {
                    return value;
                }
            }
            if (!word.isEmpty()) {
                wrong(name, object.get(name), Arrays.stream(values)
                        .map(value -> "\"" + spelling.apply(value) + "\"")
                        .collect(Collectors.joining(" or ")));
            }
            return values[0];
        }

        List<String> strings(String name) {
            List<String> strings = new ArrayList<>();
            if (object.get(name) instanceof JsonArray array) {
                for (JsonElement element : array) {
                    if (element instanceof JsonPrimitive text && text.isString()) {
                        strings.add(text.getAsString());
                    } else {
                        wrong(name, array, "a list of texts in quotes");
                    }
                }
            } else {
                wrong(name, object.get(name), "a list of texts in quotes");
            }
            return strings;
        }

        JsonObject object(String name) {
            if (object.get(name) instanceof JsonObject one) {
                return one;
            }
            wrong(name, object.get(name), "an object in braces");
            return new JsonObject();
        }

        List<JsonObject> objects(String name) {
            List<JsonObject> objects = new ArrayList<>();
            if (object.get(name) instanceof JsonArray array) {
                for (JsonElement element : array) {
                    if (element instanceof JsonObject one) {
                        objects.add(one);
                    } else {
                        wrong(name, element, "a list of objects");
                    }
                }
            } else {
                wrong(name, object.get(name), "a list of objects");
            }
            return objects;
        }

        private void wrong(String name, JsonElement value, String wanted) {
            if (value != null) {
                String shown = value.toString();
                say("has %s = %s; it must be %s".formatted(
                        name, shown.length() > 80 ? shown.substring(0, 80) + "..." : shown, wanted));
            }
        }

        private void say(String what) {
            problems.add("%s: %s %s".formatted(place, owner, what));
        }
    }
}
