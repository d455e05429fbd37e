package dev.assay.grader.course.gradebook;

import dev.assay.grader.io.JsonValue;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.lab.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZonedDateTime;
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
        return PolicyJson.read(file, text, all -> course(file, all));
    }

    private static CourseFile course(Path file, JsonValue all) {
        all.get("schema").oneOf(SCHEMA);
        all.only(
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
        Optional<ZoneId> zone = all.get("timeZone").optional().map(CourseFile::zone);
        Map<String, LabSettings> labs = PolicyJson.map(all.get("labs"), lab -> settings(file, lab));
        Map<String, ZonedDateTime> due = new TreeMap<>();
        for (String id : labs.keySet()) {
            Optional<JsonValue> time = all.get("labs").get(id).get("due").optional();
            time.ifPresent(json -> due.put(id, PolicyJson.deadline(json, zone)));
        }
        List<String> classLists = all.get("classList").isList()
                ? all.get("classList").list(JsonValue::string)
                : text(all, "classList").stream().toList();
        return new CourseFile(
                file,
                text(all, "title"),
                text(all, "store")
                        .map(store -> store.matches("(jdbc|postgres|postgresql):.*")
                                ? store
                                : file.resolveSibling(store).toString()),
                zone,
                text(all, "courseKey").map(file::resolveSibling),
                all.get("feedback")
                        .optional()
                        .map(level -> level.oneOf("standard", "full").equals("full"))
                        .orElse(false),
                classLists.stream().map(file::resolveSibling).toList(),
                PolicyJson.rules(all, due),
                labs);
    }

    private static LabSettings settings(Path file, JsonValue lab) {
        lab.only("due", "overrides", "groups", "testPoints", "column", "repositoryPrefix");
        int testPoints = lab.get("testPoints")
                .ifPresent()
                .map(points -> points.intValue(0, MAX_TEST_POINTS))
                .orElse(FULL_POINTS);
        return new LabSettings(
                text(lab, "overrides").map(file::resolveSibling),
                text(lab, "groups").map(file::resolveSibling),
                testPoints * LabManifest.MAX_POINTS / FULL_POINTS,
                text(lab, "column"),
                text(lab, "repositoryPrefix"));
    }

    private static Optional<String> text(JsonValue object, String name) {
        return object.get(name).optional().map(JsonValue::string);
    }

    private static ZoneId zone(JsonValue name) {
        try {
            return ZoneId.of(name.string());
        } catch (DateTimeException e) {
            name.expected("the name of a time zone, such as Europe/Berlin");
            return ZoneId.of("UTC");
        }
    }
}
