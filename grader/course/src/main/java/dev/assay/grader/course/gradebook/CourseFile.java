package dev.assay.grader.course.gradebook;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.assay.grader.course.StoredScore;
import dev.assay.grader.course.handins.Handins;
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
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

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
 * @param students by the text that names each of them in the file
 * @param publications what the course site shows, for each lab in {@code labs}; no grade depends on it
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
        Map<String, LabSettings> labs,
        Map<String, StudentSettings> students,
        Map<String, Publication> publications) {

    /** The name under which commands look for it in the working directory. */
    public static final String NAME = "course.json";

    /** The name of its JSON Schema. */
    public static final String SCHEMA_FILE = "course-v1.schema.json";

    /** The value of its field {@code schema}. */
    public static final String SCHEMA = "assay/course/v1";

    private static final Pattern NOT_BLANK = Pattern.compile("(?s).*\\S.*");
    private static final int MAX_HUNDREDTHS = 100_000;

    /** Copies the collections. */
    public CourseFile {
        classLists = List.copyOf(classLists);
        labs = Collections.unmodifiableMap(new LinkedHashMap<>(labs));
        publications = Map.copyOf(publications);
    }

    /**
     * The settings of one lab. Its deadline is part of the policy.
     *
     * @param groups lists of the lab's groups
     * @param testPoints what a full score is worth, in hundredths of a point
     * @param maxPoints what the lab is worth, in hundredths of a point
     * @param column the title of the assignment in Canvas
     * @param repositoryPrefix what precedes the account in the names of git repositories
     * @param submissions downloads and rosters
     * @param items the rubric's columns that hold points; empty if their titles decide
     * @param github where on GitHub its submissions are; empty if they are not there
     * @param withholdsDoubtful whether the lab uses a field that version 0.1.0 did not have, so that exports may
     *     withhold its doubtful grades without breaking a released workflow
     */
    public record LabSettings(
            Optional<Path> overrides,
            List<Path> groups,
            int testPoints,
            int maxPoints,
            Optional<String> column,
            Optional<String> repositoryPrefix,
            List<Path> submissions,
            Optional<Path> worksheet,
            List<Path> rubric,
            List<String> items,
            Optional<GitHubSettings> github,
            boolean withholdsDoubtful) {
        /** For a lab that no course file lists. */
        public static final LabSettings DEFAULT = new LabSettings(
                Optional.empty(),
                List.of(),
                LabManifest.MAX_POINTS,
                LabManifest.MAX_POINTS,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty(),
                false);

        /** Whether {@code class update} has a place to read submissions from. */
        public boolean namesSubmissions() {
            return !submissions.isEmpty() || github.isPresent();
        }
    }

    /**
     * What the course file says about a student, apart from the policy.
     *
     * @param grades by lab id
     * @param accounts further ids of the student
     * @param dropped why the student has left the course; empty if they have not
     */
    public record StudentSettings(Map<String, SetGrade> grades, List<String> accounts, Optional<String> dropped) {}

    /** A final grade that the instructor has set, in hundredths of a point. */
    public record SetGrade(int points, String reason) {}

    /** The text of a valid course file as the database stores it: without {@code store}, which may hold a password. */
    public static String forStorage(String text) {
        JsonObject json = JsonParser.parseString(text).getAsJsonObject();
        json.remove("store");
        return json.toString();
    }

    /** Parses what {@link #forStorage} returned. */
    public static CourseFile stored(String text) {
        try {
            return parse(Path.of(NAME), text);
        } catch (Policy.Unfit e) {
            throw new IllegalStateException("the course file in the grade database is damaged", e);
        }
    }

    /** A stored text without some students, and with the other students' reasons redacted. */
    public static String without(String text, Predicate<String> isErased, UnaryOperator<String> redact) {
        JsonObject json = JsonParser.parseString(text).getAsJsonObject();
        stored(text).students().forEach((name, settings) -> {
            JsonObject student = json.getAsJsonObject("students").getAsJsonObject(name);
            settings.dropped().ifPresent(reason -> student.addProperty("dropped", redact.apply(reason)));
            settings.grades()
                    .forEach((lab, grade) -> student.getAsJsonObject("grade")
                            .getAsJsonObject(lab)
                            .addProperty("reason", redact.apply(grade.reason())));
            if (isErased.test(name)) {
                json.getAsJsonObject("students").remove(name);
            }
        });
        return json.toString();
    }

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
                "howToSubmit",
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
        Optional<String> howToSubmit = text(all, "howToSubmit");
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
                paths(file, all, "classList"),
                PolicyJson.rules(all, due, "grade", "accounts", "dropped"),
                labs,
                PolicyJson.map(all.get("students"), CourseFile::student),
                PolicyJson.map(all.get("labs"), lab -> Publication.read(lab, zone, howToSubmit)));
    }

    private static LabSettings settings(Path file, JsonValue lab) {
        lab.only(
                "due",
                "release",
                "howToSubmit",
                "openTests",
                "stressTests",
                "allowOwn",
                "overrides",
                "groups",
                "testPoints",
                "maxPoints",
                "column",
                "repositoryPrefix",
                "submissions",
                "github",
                "worksheet",
                "rubric",
                "items");
        Optional<Integer> maxPoints = lab.get("maxPoints").optional().map(json -> points(json, 1));
        int testPoints = lab.get("testPoints")
                .ifPresent()
                .map(json -> points(json, 0))
                .or(() -> maxPoints)
                .orElse(LabManifest.MAX_POINTS);
        if (maxPoints.isPresent() && testPoints > maxPoints.get()) {
            lab.get("testPoints").expected("at most maxPoints");
        }
        List<Path> submissions = paths(file, lab, "submissions");
        List<Path> rubric = paths(file, lab, "rubric");
        Optional<Path> worksheet = text(lab, "worksheet").map(file::resolveSibling);
        if (worksheet.isPresent()
                && submissions.stream().filter(path -> !Handins.isRoster(path)).count() != 1) {
            lab.get("worksheet").reject("needs exactly one Moodle download in submissions");
        }
        Optional<GitHubSettings> github = lab.get("github").optional().map(GitHubSettings::read);
        return new LabSettings(
                text(lab, "overrides").map(file::resolveSibling),
                paths(file, lab, "groups"),
                testPoints,
                maxPoints.orElse(LabManifest.MAX_POINTS),
                text(lab, "column"),
                text(lab, "repositoryPrefix"),
                submissions,
                worksheet,
                rubric,
                texts(lab, "items"),
                github,
                maxPoints.isPresent() || !submissions.isEmpty() || !rubric.isEmpty() || github.isPresent());
    }

    private static StudentSettings student(JsonValue student) {
        return new StudentSettings(
                PolicyJson.map(
                        student.get("grade"),
                        grade -> new SetGrade(
                                points(grade.only("points", "reason").get("points"), 0), reason(grade.get("reason")))),
                texts(student, "accounts"),
                student.get("dropped").optional().map(CourseFile::reason));
    }

    private static String reason(JsonValue json) {
        return json.string(NOT_BLANK, "a reason");
    }

    private static int points(JsonValue json, int minHundredths) {
        int hundredths = PolicyJson.hundredths(json);
        if (hundredths < minHundredths || hundredths > MAX_HUNDREDTHS) {
            json.expected("from %s to %s points"
                    .formatted(StoredScore.points(minHundredths), StoredScore.points(MAX_HUNDREDTHS)));
        }
        return hundredths;
    }

    private static List<Path> paths(Path file, JsonValue object, String name) {
        return texts(object, name).stream().map(file::resolveSibling).distinct().toList();
    }

    /** One text or a list of them. */
    private static List<String> texts(JsonValue object, String name) {
        Function<JsonValue, String> text = json -> json.string(NOT_BLANK, "a text that is not empty");
        return object.get(name).isList()
                ? object.get(name).list(text)
                : object.get(name).optional().map(text).stream().toList();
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
