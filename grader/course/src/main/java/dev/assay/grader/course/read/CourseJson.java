package dev.assay.grader.course.read;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.Cap;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.DateOrder;
import dev.assay.grader.course.model.GitHubSettings;
import dev.assay.grader.course.model.Publication;
import dev.assay.grader.course.model.RubricItem;
import dev.assay.grader.course.model.ServerSettings;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.UploadSettings;
import dev.assay.grader.course.read.table.DelimitedTable;
import dev.assay.grader.input.io.JsonValue;
import dev.assay.grader.input.io.Resources;
import dev.assay.grader.input.io.UserPath;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads and checks a course file. Its JSON Schema, beside this class, lists the same fields. */
public final class CourseJson {
    private static final int MAX_DAILY_LIMIT = 1000;
    private static final Pattern ORGANIZATION = Pattern.compile("[A-Za-z0-9][\\w-]*");
    private static final Pattern REPOSITORY = Pattern.compile("[\\w.*-]+");
    private static final Pattern ASSIGNMENT = Pattern.compile("[a-z0-9][a-z0-9_-]{0,63}");
    private static final Pattern NOT_BLANK = Pattern.compile("(?s).*\\S.*");
    private static final Pattern ONE_LINE = Pattern.compile("(?=.*\\S)\\P{Cc}+");
    private static final int MAX_HUNDREDTHS = 100_000;

    private CourseJson() {}

    /**
     * Reads a course file.
     *
     * @throws UnusableDataException if it is not there, is not JSON, or has an unknown field or an invalid value
     */
    public static CourseFile read(Path file) throws UnusableDataException {
        try {
            return parse(file, TextFile.read(file).text());
        } catch (TextFile.Refused e) {
            throw new UnusableDataException(e.getMessage());
        } catch (IOException e) {
            throw new UnusableDataException(
                    "%s cannot be read as text; `assay class init` creates a course file".formatted(file));
        }
    }

    /**
     * Parses the text of a course file that is, or will be, at a path.
     *
     * @throws UnusableDataException as {@link #read} does
     */
    public static CourseFile parse(Path file, String text) throws UnusableDataException {
        return PolicyJson.read(file, text, all -> course(file, all));
    }

    /** The JSON Schema, with which editors check and complete a course file. */
    public static byte[] schema() throws IOException {
        return Resources.bytes(CourseJson.class, CourseFile.SCHEMA_FILE);
    }

    /** The text of a valid course file as the database stores it: without {@code store}, which may hold a password. */
    public static String forStorage(String text) {
        JsonObject json = JsonParser.parseString(text).getAsJsonObject();
        json.remove("store");
        return json.toString();
    }

    /** Parses what {@link #forStorage} returned. */
    public static CourseFile stored(String text) {
        try {
            return parse(Path.of(CourseFile.NAME), text);
        } catch (UnusableDataException e) {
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
            settings.withheld()
                    .forEach((lab, reason) ->
                            student.getAsJsonObject("withhold").addProperty(lab, redact.apply(reason)));
            if (isErased.test(name)) {
                json.getAsJsonObject("students").remove(name);
            }
        });
        return json.toString();
    }

    private static CourseFile course(Path file, JsonValue all) {
        all.get("schema").oneOf(CourseFile.SCHEMA);
        all.only(
                "$schema",
                "schema",
                "title",
                "store",
                "timeZone",
                "dateOrder",
                "courseKey",
                "feedback",
                "requireDeclaredRubrics", // It has no effect, but stored course files have it.
                "classList",
                "howToSubmit",
                "packs",
                "attempts",
                "late",
                "missing",
                "sections",
                "labs",
                "server",
                "students");
        Optional<ZoneId> zone = all.get("timeZone").optional().map(CourseJson::zone);
        Map<String, CourseFile.LabSettings> labs =
                PolicyJson.map(all.get("labs"), lab -> settings(file, lab, zone, PolicyJson.sections(all)));
        Map<String, ZonedDateTime> due = new TreeMap<>();
        Set<String> names = new HashSet<>(labs.keySet());
        for (String id : labs.keySet()) {
            for (String former : labs.get(id).formerly()) {
                if (!names.add(former)) {
                    all.get("labs").get(id).get("formerly").expected("a name that appears nowhere else in labs");
                }
            }
            Optional<JsonValue> time = all.get("labs").get(id).get("due").optional();
            time.ifPresent(json -> due.put(id, PolicyJson.deadline(json, zone)));
            // The name becomes that of folders and pages, also where the file system ignores case.
            if (labs.get(id).lab().isPresent() && !ASSIGNMENT.matcher(id).matches()) {
                all.get("labs")
                        .get(id)
                        .reject(
                                "is not a valid name for an assignment; use up to 64 lowercase letters, digits, hyphens and underscores, such as hashing-a");
            }
        }
        Optional<String> howToSubmit = text(all, "howToSubmit");
        CourseFile course = new CourseFile(
                file,
                text(all, "title"),
                text(all, "store")
                        .map(store -> store.matches("(jdbc|postgres|postgresql):.*")
                                ? store
                                : UserPath.beside(file, all.get("store"), store).toString()),
                zone,
                all.get("dateOrder").optional().map(order -> order.oneOf(DateOrder.values(), DateOrder::word)),
                text(all, "courseKey").map(path -> UserPath.beside(file, all.get("courseKey"), path)),
                all.get("feedback")
                        .optional()
                        .map(level -> level.oneOf("standard", "full").equals("full"))
                        .orElse(false),
                paths(file, all, "classList"),
                paths(file, all, "packs"),
                PolicyJson.rules(all, due, zone, "grade", "accounts", "dropped", "withhold"),
                labs,
                PolicyJson.map(all.get("students"), CourseJson::student),
                PolicyJson.map(all.get("labs"), lab -> publication(lab, zone, howToSubmit)),
                all.get("server")
                        .optional()
                        .map(server -> ServerJson.read(server, labs.keySet()))
                        .orElse(ServerSettings.NONE));
        // A course that never runs a server may list an assignment before it names that assignment's download.
        labs.forEach((name, lab) -> {
            if (lab.uploads().isPresent() || all.get("server").optional().isPresent()) {
                course.objectionToUploads(name).ifPresent(all.get("labs").get(name)::reject);
            }
        });
        return course;
    }

    private static CourseFile.LabSettings settings(
            Path file, JsonValue lab, Optional<ZoneId> zone, Map<String, Optional<Duration>> sections) {
        lab.only(
                "lab",
                "title",
                "formerly",
                "steps",
                "notes",
                "due",
                "sectionDue",
                "late",
                "missing",
                "release",
                "howToSubmit",
                "openTests",
                "stressTests",
                "allowOwn",
                "allowEarlySolution",
                "fullFeedbackFrom",
                "requestsUntil",
                "overrides",
                "groups",
                "testPoints",
                "maxPoints",
                "column",
                "repositoryPrefix",
                "submissions",
                "github",
                "uploads",
                "worksheet",
                "rubric",
                "items",
                "caps");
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
        Optional<Path> worksheet =
                text(lab, "worksheet").map(path -> UserPath.beside(file, lab.get("worksheet"), path));
        if (worksheet.isPresent()
                && submissions.stream()
                                .filter(path -> !DelimitedTable.isNamedLikeOne(path))
                                .count()
                        != 1) {
            lab.get("worksheet").reject("needs exactly one Moodle download in submissions");
        }
        Optional<GitHubSettings> github = lab.get("github").optional().map(CourseJson::github);
        Optional<UploadSettings> uploads = lab.get("uploads").optional().map(CourseJson::uploads);
        if (uploads.isPresent() && worksheet.isPresent() && zone.isEmpty()) {
            lab.get("uploads").reject("needs the course's timeZone, to compare the times of uploads with Moodle's");
        }
        List<RubricItem> items = items(lab);
        Optional<String> labId = lab.get("lab").optional().map(json -> json.string(NOT_BLANK, "a lab's id"));
        Map<String, ZonedDateTime> sectionDue = sectionDue(lab, zone, sections);
        Optional<List<String>> steps = lab.get("steps").optional().map(json -> json.list(JsonValue::stringOrNumber));
        return new CourseFile.LabSettings(
                labId,
                lab.get("title")
                        .optional()
                        .map(json -> json.string(ONE_LINE, "one line of text").strip()),
                texts(lab, "formerly"),
                steps,
                text(lab, "notes").map(path -> UserPath.beside(file, lab.get("notes"), path.replace('\\', '/'))),
                sectionDue,
                text(lab, "overrides").map(path -> UserPath.beside(file, lab.get("overrides"), path)),
                paths(file, lab, "groups"),
                testPoints,
                maxPoints.orElse(LabManifest.MAX_POINTS),
                text(lab, "column"),
                text(lab, "repositoryPrefix"),
                submissions,
                worksheet,
                rubric,
                items,
                lab.get("caps")
                        .optional()
                        .map(all -> all.list(json -> cap(json, items, maxPoints.orElse(LabManifest.MAX_POINTS))))
                        .orElse(List.of()),
                github,
                uploads,
                maxPoints.isPresent()
                        || labId.isPresent()
                        || steps.isPresent()
                        || !sectionDue.isEmpty()
                        || !submissions.isEmpty()
                        || !rubric.isEmpty()
                        || github.isPresent()
                        || uploads.isPresent()
                        || RubricItem.areDeclared(items));
    }

    private static Map<String, ZonedDateTime> sectionDue(
            JsonValue lab, Optional<ZoneId> zone, Map<String, Optional<Duration>> sections) {
        Map<String, ZonedDateTime> due =
                PolicyJson.bySection(lab.get("sectionDue"), json -> PolicyJson.deadline(json, zone));
        due.keySet().stream()
                .filter(name -> !sections.isEmpty()
                        && sections.getOrDefault(name, Optional.empty()).isEmpty())
                .forEach(name -> lab.get("sectionDue")
                        .get(name)
                        .reject("is missing or ignored in \"sections\"; fix its name, or declare it there"));
        if (!due.isEmpty() && lab.get("due").optional().isEmpty()) {
            lab.get("sectionDue").reject("needs a deadline for all other students; add \"due\" beside it");
        }
        lab.get("due")
                .optional()
                .map(json -> PolicyJson.deadline(json, zone))
                .ifPresent(time -> sections.forEach((name, offset) -> offset.filter(one -> !one.isZero())
                        .ifPresent(one -> due.putIfAbsent(
                                name, time.with(time.toLocalDateTime().plus(one))))));
        return Collections.unmodifiableMap(due);
    }

    private static List<RubricItem> items(JsonValue lab) {
        if (!lab.get("items").isObject()) {
            return texts(lab, "items").stream()
                    .map(name -> RubricItem.named(name, RubricItem.Kind.LISTED))
                    .toList();
        }
        List<RubricItem> items = new ArrayList<>();
        lab.get("items").fields().forEach((name, json) -> {
            if (RubricItem.find(items, name).isPresent()) {
                json.reject("is declared twice; the case of a name does not matter");
            }
            items.add(item(name, json.only("min", "max", "deduction", "optional", "ignore")));
        });
        return Collections.unmodifiableList(items);
    }

    private static RubricItem item(String name, JsonValue json) {
        if (flag(json, "ignore")) {
            return RubricItem.named(name, RubricItem.Kind.IGNORED);
        }
        boolean isDeduction = flag(json, "deduction");
        int min = json.get("min")
                .optional()
                .map(one -> points(one, isDeduction ? 0 : -RubricItem.LIMIT))
                .orElse(0);
        return new RubricItem(
                name,
                isDeduction ? RubricItem.Kind.DEDUCTION : RubricItem.Kind.POINTS,
                min,
                points(json.get("max"), min),
                flag(json, "optional"));
    }

    private static Cap cap(JsonValue json, List<RubricItem> items, int maxPoints) {
        List<Cap.Kind> kinds = Stream.of(Cap.Kind.values())
                .filter(one -> json.get(one.field()).optional().isPresent())
                .toList();
        if (kinds.size() != 1) {
            json.reject("needs exactly one of part, test, rule and item, as in {\"part\": \"C\", \"max\": 50}");
            return new Cap(Cap.Kind.PART, "", 0, 0);
        }
        Cap.Kind kind = kinds.getFirst();
        String name = json.get(kind.field()).string(ONE_LINE, "a name");
        int max = points(json.get("max"), 0);
        if (max > maxPoints) {
            json.get("max").expected("at most maxPoints, which is " + StoredScore.points(maxPoints));
        }
        if (kind != Cap.Kind.ITEM) {
            json.only(kind.field(), "max");
            return new Cap(kind, name, 0, max);
        }
        int below = points(json.only("item", "below", "max").get("below"), -RubricItem.LIMIT);
        Optional<RubricItem> item = RubricItem.find(items, name).filter(one -> one.kind() == RubricItem.Kind.POINTS);
        if (item.isEmpty()) {
            json.get("item").expected("an item that the lab's items declare with a max, and that is no deduction");
        } else if (below <= item.get().min() || below > item.get().max()) {
            json.get("below").expected("more than the item's min, and at most its max");
        }
        return new Cap(kind, name, below, max);
    }

    private static CourseFile.StudentSettings student(JsonValue student) {
        return new CourseFile.StudentSettings(
                PolicyJson.map(
                        student.get("grade"),
                        grade -> new CourseFile.SetGrade(
                                points(grade.only("points", "outOf", "reason").get("points"), 0),
                                grade.get("outOf").optional().map(json -> points(json, 1)),
                                reason(grade.get("reason")))),
                texts(student, "accounts"),
                student.get("dropped").optional().map(CourseJson::reason),
                PolicyJson.map(student.get("withhold"), CourseJson::reason));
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
        return texts(object, name).stream()
                .map(path -> UserPath.beside(file, object.get(name), path))
                .distinct()
                .toList();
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

    private static boolean flag(JsonValue object, String name) {
        return object.get(name).optional().map(JsonValue::bool).orElse(false);
    }

    private static ZoneId zone(JsonValue name) {
        try {
            return ZoneId.of(name.string());
        } catch (DateTimeException e) {
            name.expected("the name of a time zone, such as Europe/Berlin");
            return ZoneId.of("UTC");
        }
    }

    private static GitHubSettings github(JsonValue json) {
        json.only("organization", "dailyLimit", "ignore", "staff", "comments");
        return new GitHubSettings(
                json.get("organization").optional().map(name -> name.string(ORGANIZATION, "an organization's name")),
                json.get("dailyLimit").optional().map(limit -> limit.intValue(1, MAX_DAILY_LIMIT)),
                json.get("ignore")
                        .optional()
                        .map(all -> all.list(name -> name.string(REPOSITORY, "a repository's name without its owner")))
                        .orElse(List.of()),
                json.get("staff")
                        .optional()
                        .map(all ->
                                all.list(name -> name.string(Pattern.compile("[\\w-]+(\\[bot])?"), "a GitHub login")))
                        .orElse(List.of()),
                json.get("comments").optional().map(JsonValue::bool).orElse(true));
    }

    private static UploadSettings uploads(JsonValue json) {
        return new UploadSettings(json.only("dailyLimit")
                .get("dailyLimit")
                .optional()
                .map(limit -> limit.intValue(1, MAX_DAILY_LIMIT))
                .orElse(UploadSettings.DEFAULT.dailyLimit()));
    }

    private static Publication publication(JsonValue lab, Optional<ZoneId> zone, Optional<String> courseHowToSubmit) {
        return new Publication(
                lab.get("release").optional().map(json -> release(json, zone)),
                lab.get("howToSubmit").optional().map(JsonValue::string).or(() -> courseHowToSubmit),
                lab.get("openTests").optional().map(JsonValue::bool).orElse(false),
                lab.get("stressTests").optional().map(JsonValue::bool).orElse(true),
                lab.get("allowOwn").optional().map(JsonValue::bool).orElse(false),
                flag(lab, "allowEarlySolution"),
                lab.get("fullFeedbackFrom").optional().map(json -> release(json, zone)),
                lab.get("requestsUntil").optional().map(json -> PolicyJson.deadline(json, zone)));
    }

    /** Unlike a deadline, a release may be a date alone, which means the start of that day in the course's zone. */
    private static ZonedDateTime release(JsonValue json, Optional<ZoneId> zone) {
        try {
            return zone.map(LocalDate.parse(json.string())::atStartOfDay)
                    .orElseGet(() -> PolicyJson.deadline(json, zone));
        } catch (DateTimeParseException notADateAlone) {
            return PolicyJson.deadline(json, zone);
        }
    }
}
