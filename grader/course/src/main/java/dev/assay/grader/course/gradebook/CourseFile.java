package dev.assay.grader.course.gradebook;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.lab.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings of a course (schema {@code assay/course/v1}). Paths in the file are relative to its folder; here they
 * are
 * resolved.
 *
 * @param store a file or a PostgreSQL URL
 * @param zone the time zone of times without an offset
 * @param isFullFeedback whether students see the values of hidden failures
 * @param classLists exports of the class list, which are imported when they change
 * @param labs by id, in the order of the file
 */
public record CourseFile(
        Path file,
        Optional<String> title,
        Optional<String> store,
        Optional<ZoneId> zone,
        Optional<Path> courseKey,
        boolean isFullFeedback,
        List<Path> classLists,
        Policy policy,
        Map<String, LabSettings> labs) {

    /** The name under which commands look for it in the working directory. */
    public static final String NAME = "course.json";

    /** The name of its JSON Schema. */
    public static final String SCHEMA_FILE = "course-v1.schema.json";

    /** The value of its field {@code schema}. */
    public static final String SCHEMA = "assay/course/v1";

    private static final List<String> FIELDS = List.of(
            "$schema",
            "schema",
            "title",
            "store",
            "timeZone",
            "courseKey",
            "feedback",
            "classList",
            "attempts",
            "late",
            "labs",
            "students");
    private static final List<String> LAB_FIELDS =
            List.of("due", "overrides", "groups", "testPoints", "column", "repositoryPrefix");
    private static final int FULL_POINTS = 100;
    private static final int MAX_TEST_POINTS = 1_000;

    /** Copies the collections. */
    public CourseFile {
        classLists = List.copyOf(classLists);
        labs = Collections.unmodifiableMap(new LinkedHashMap<>(labs));
    }

    /**
     * The settings of one lab. Its deadline is part of the policy.
     *
     * @param groups a list of the lab's groups
     * @param testPoints what a full score is worth, in hundredths of a point
     * @param column the title of the assignment in Canvas
     * @param repositoryPrefix what precedes the account in the names of git repositories
     */
    public record LabSettings(
            Optional<Path> overrides,
            Optional<Path> groups,
            int testPoints,
            Optional<String> column,
            Optional<String> repositoryPrefix) {}

    /** The settings of a lab; empty if the course does not list it. */
    public Optional<LabSettings> lab(String labId) {
        return Optional.ofNullable(labs.get(labId));
    }

    /** The JSON Schema, with which editors check and complete a course file. */
    public static byte[] schema() throws IOException {
        try (InputStream in = CourseFile.class.getResourceAsStream(SCHEMA_FILE)) {
            return in.readAllBytes();
        }
    }

    /**
     * Reads a course file.
     *
     * @throws Policy.Unfit if it is not there, is not JSON, or has an unknown field or an invalid value
     */
    public static CourseFile read(Path file) throws Policy.Unfit {
        try {
            return parse(file, TextFile.read(file).text());
        } catch (IOException e) {
            throw new Policy.Unfit(
                    "%s cannot be read as text; `assay class init` creates a course file".formatted(file));
        }
    }

    /**
     * Parses the text of a course file that is, or will be, at a path.
     *
     * @throws Policy.Unfit as {@link #read} does
     */
    public static CourseFile parse(Path file, String text) throws Policy.Unfit {
        JsonElement json;
        try {
            json = PolicyJson.parse(text);
        } catch (JsonParseException e) {
            throw new Policy.Unfit("%s is not valid JSON: %s".formatted(file, e.getMessage()));
        }
        Policy.Reader plain = new Policy.Reader(file.toString(), Optional.empty());
        JsonObject all = plain.object(json, "the file", FIELDS);
        if (!text(plain, all, "schema").equals(Optional.of(SCHEMA))) {
            throw plain.unfit("schema must be \"%s\"".formatted(SCHEMA));
        }
        Policy.Reader reader = new Policy.Reader(file.toString(), zone(plain, all));
        Map<String, ZonedDateTime> due = new TreeMap<>();
        Map<String, LabSettings> labs = new LinkedHashMap<>();
        for (Map.Entry<String, JsonElement> entry : reader.entries(all, "labs")) {
            String place = "labs." + entry.getKey();
            JsonObject lab = reader.object(entry.getValue(), place, LAB_FIELDS);
            if (lab.has("due") && !lab.get("due").isJsonNull()) {
                due.put(entry.getKey(), reader.time(lab.get("due"), place + ".due"));
            }
            int testPoints = reader.number(lab, "testPoints", place + ".testPoints", 0, MAX_TEST_POINTS, FULL_POINTS);
            labs.put(
                    entry.getKey(),
                    new LabSettings(
                            text(reader, lab, "overrides").map(file::resolveSibling),
                            text(reader, lab, "groups").map(file::resolveSibling),
                            testPoints * LabManifest.MAX_POINTS / FULL_POINTS,
                            text(reader, lab, "column"),
                            text(reader, lab, "repositoryPrefix")));
        }
        String feedback = text(reader, all, "feedback").orElse("standard");
        if (!List.of("standard", "full").contains(feedback)) {
            throw reader.unfit("feedback is \"%s\"; it must be \"standard\" or \"full\"".formatted(feedback));
        }
        return new CourseFile(
                file,
                text(reader, all, "title"),
                text(reader, all, "store")
                        .map(store -> store.matches("(jdbc|postgres|postgresql):.*")
                                ? store
                                : file.resolveSibling(store).toString()),
                reader.zone(),
                text(reader, all, "courseKey").map(file::resolveSibling),
                feedback.equals("full"),
                classLists(reader, all).stream().map(file::resolveSibling).toList(),
                reader.rules(all, due),
                labs);
    }

    private static Optional<String> text(Policy.Reader reader, JsonObject json, String name) throws Policy.Unfit {
        return json.has(name) && !json.get(name).isJsonNull()
                ? Optional.of(reader.text(json.get(name), name))
                : Optional.empty();
    }

    private static Optional<ZoneId> zone(Policy.Reader reader, JsonObject all) throws Policy.Unfit {
        Optional<String> name = text(reader, all, "timeZone");
        try {
            return name.map(ZoneId::of);
        } catch (DateTimeException e) {
            throw reader.unfit("timeZone is \"%s\"; write a name such as Europe/Berlin".formatted(name.orElseThrow()));
        }
    }

    private static List<String> classLists(Policy.Reader reader, JsonObject all) throws Policy.Unfit {
        if (!all.has("classList") || !all.get("classList").isJsonArray()) {
            return text(reader, all, "classList").stream().toList();
        }
        List<String> files = new ArrayList<>();
        for (JsonElement file : all.getAsJsonArray("classList")) {
            files.add(reader.text(file, "classList"));
        }
        return files;
    }
}
