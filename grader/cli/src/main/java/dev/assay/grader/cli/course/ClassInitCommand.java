package dev.assay.grader.cli.course;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.assay.grader.cli.support.CourseChoices;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.LabPacks;
import dev.assay.grader.cli.support.OutputFolder;
import dev.assay.grader.cli.support.PossiblePath;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Place;
import dev.assay.grader.course.read.CourseJson;
import dev.assay.grader.course.read.PolicyJson;
import dev.assay.grader.course.store.StoreCheck;
import dev.assay.grader.course.store.StoreException;
import dev.assay.grader.course.workflow.GitIgnore;
import dev.assay.grader.input.io.UserPath;
import dev.assay.grader.input.lab.CourseKey;
import dev.assay.grader.input.lab.LabFolders;
import dev.assay.grader.input.lab.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code assay class init}: writes a course file. */
@Command(
        name = "init",
        description = {
            "Create a course file.",
            "It writes course.json and its JSON Schema. The `class`, `worker` and `similar` commands read their"
                    + " settings from that file.",
            "It also creates the course key, unless ASSAY_COURSE_KEY is set or the grade database already has scores,"
                    + " which a new key could change.",
            "You can omit any option and edit the file afterwards. See docs/how-to/grade-a-class.md."
                    + " An installed Assay has the manual in its share folder."
        },
        footer = {
            "  assay class init --lab raft-election --submissions submissions",
            "  assay class init --time-zone Europe/Berlin --lab \"chat=2026-10-23 23:59\" --percent-per-day 10",
            "  assay class init --policy policy.json"
        })
final class ClassInitCommand extends LabCommand {
    private static final int KEY_BYTES = 32;

    @Option(
            names = "--course",
            paramLabel = "FILE",
            defaultValue = CourseFile.NAME,
            description = "The file to write (default: ${DEFAULT-VALUE}).")
    private Path target;

    @Option(names = "--title", paramLabel = "TEXT", description = "The name of the course.")
    private String title;

    @Option(
            names = "--lab",
            paramLabel = "[NAME:]LAB[=DUE]",
            description = "A lab's id and, optionally, its deadline. Repeat the option for each lab. To assign a lab"
                    + " more than once, give each assignment a name.")
    private List<String> labs = List.of();

    @Option(
            names = "--submissions",
            paramLabel = "[LAB=]PATH",
            description = "Where you keep a lab's folder, download or submission list. With a single --lab, the path is"
                    + " enough. Otherwise, repeat the option for each lab.")
    private List<String> submissions = List.of();

    @Option(
            names = "--time-zone",
            paramLabel = "ZONE",
            description = "The time zone, such as Europe/Berlin, for timestamps without an offset.")
    private String zone;

    @Option(names = "--percent-per-day", paramLabel = "N", description = "The late penalty, in percent per day.")
    private Integer percentPerDay;

    @Option(
            names = "--policy",
            paramLabel = "FILE",
            description = "Copy the rules and deadlines from this policy file.")
    private Path policy;

    @Option(
            names = "--class-list",
            paramLabel = "FILE",
            description = "A class list exported from your learning platform. Repeat the option for several lists.")
    private List<Path> classLists = List.of();

    @Option(
            names = "--course-key",
            paramLabel = "FILE",
            description = "The file that contains the course key (default: course.key beside the course file). If it"
                    + " does not exist, a new key is created there.")
    private Path courseKey;

    @Option(
            names = "--store",
            converter = PossiblePath.class,
            paramLabel = "STORE",
            description = "The grade database: a file, or a PostgreSQL URL without a password (default: class.db).")
    private String store = "class.db";

    @Override
    public Integer call() throws IOException {
        Path file = Files.isDirectory(target) ? target.resolve(CourseFile.NAME) : target;
        if (Files.exists(file)) {
            throw usage("%s already exists; edit it, or name another file with --course".formatted(file));
        }
        if (hasPassword(store)) {
            throw usage("--store: do not put a password in the course file; set the environment variable ASSAY_STORE"
                    + " to the URL instead");
        }
        Path folder = file.toAbsolutePath().normalize().getParent();
        LabFolders known = program().labFolders();
        Optional<String> whyKeyless = courseKey == null ? whyKeyless(folder) : Optional.empty();
        if (courseKey == null && whyKeyless.isEmpty()) {
            courseKey = file.resolveSibling(CourseKey.USUAL_NAME);
        }
        try {
            String text = new GsonBuilder()
                            .setPrettyPrinting()
                            .serializeNulls()
                            .disableHtmlEscaping()
                            .create()
                            .toJson(json(folder, known))
                    + "\n";
            CourseFile course = CourseJson.parse(file, text);
            course.nameCollision(known.ids()).ifPresent(message -> {
                throw usage(message);
            });
            OutputFolder out = new OutputFolder(folder);
            out.write(CourseFile.SCHEMA_FILE, CourseJson.schema());
            // In this order, a failure leaves neither a key that git would take nor a course without its key.
            GitIgnore.update(course, course.store().orElseThrow(), Optional.empty(), terminal::say);
            if (courseKey != null && !Files.exists(courseKey)) {
                createKey();
                terminal.say("created the course key %s; back it up".formatted(courseKey));
            }
            out.write(file.getFileName().toString(), text.getBytes(StandardCharsets.UTF_8));
        } catch (UnusableDataException unfit) {
            throw usage(unfit.getMessage());
        }
        terminal.out().println("wrote %s and %s".formatted(file, file.resolveSibling(CourseFile.SCHEMA_FILE)));
        LabPacks.places(spec).stream()
                .filter(pack -> !pack.toAbsolutePath().normalize().startsWith(folder))
                .forEach(
                        pack -> terminal.say(("the pack %s is outside the course folder, so %s does not list it. Add it"
                                        + " to \"packs\" in that file, or name it with --labs or ASSAY_LABS for every command")
                                .formatted(pack, file)));
        terminal.say("for manual points, set a lab's rubric to a file and declare its items, such as"
                + " {\"report\": {\"max\": 20}, \"style\": {\"max\": 5, \"deduction\": true, \"optional\": true}}");
        whyKeyless.ifPresent(why -> terminal.say("no course key was created, because " + why));
        return ExitCode.HOLDS;
    }

    /** Whether the place of a grade database must stay out of files and messages. */
    static boolean hasPassword(String store) {
        return store.contains("password=");
    }

    /** Why the course gets no key of its own; empty if it does. */
    private Optional<String> whyKeyless(Path folder) {
        if (CourseChoices.withoutOptions(spec).hasKey()) {
            return Optional.of("ASSAY_COURSE_KEY names one");
        }
        boolean isNamed = spec.commandLine().getParseResult().hasMatchedOption("--store");
        String place = StoreOption.fromEnvironment()
                .orElse(isNamed ? store : folder.resolve(store).toString());
        try {
            return StoreCheck.hasScores(place)
                    ? Optional.of("the grade database already has scores, which a new key could change; if they were"
                            + " graded with a key, name its file in the field courseKey")
                    : Optional.empty();
        } catch (StoreException unreadable) {
            throw usage(("cannot tell whether the grade database has scores, which a new course key could change: %s."
                            + " If it has none, add --course-key %s; if it needs a password, set ASSAY_STORE")
                    .formatted(unreadable.getMessage(), CourseKey.USUAL_NAME));
        }
    }

    private void createKey() throws IOException {
        byte[] secret = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(secret);
        Path folder = Files.createDirectories(courseKey.toAbsolutePath().getParent());
        // A temporary file is readable only by its owner.
        Files.move(
                Files.writeString(
                        Files.createTempFile(folder, ".key", null),
                        HexFormat.of().formatHex(secret) + "\n"),
                courseKey);
    }

    private JsonObject json(Path folder, LabFolders known) throws IOException, UnusableDataException {
        JsonObject json = new JsonObject();
        json.addProperty("$schema", CourseFile.SCHEMA_FILE);
        json.addProperty("schema", CourseFile.SCHEMA);
        json.addProperty("title", title);
        boolean isNamedFile = spec.commandLine().getParseResult().hasMatchedOption("--store") && !store.contains("://");
        json.addProperty("store", isNamedFile ? Place.name(folder, Path.of(store)) : store);
        json.addProperty("timeZone", zone);
        json.addProperty("courseKey", courseKey == null ? null : Place.name(folder, courseKey));
        json.addProperty("feedback", "standard");
        JsonArray lists = new JsonArray();
        classLists.forEach(list -> lists.add(Place.name(folder, list)));
        json.add("classList", lists);
        // A pack elsewhere may have another path on each machine that uses this file.
        JsonArray packs = new JsonArray();
        LabPacks.places(spec).stream()
                .map(pack -> pack.toAbsolutePath().normalize())
                .filter(pack -> pack.startsWith(folder))
                .forEach(pack -> packs.add(pack.equals(folder) ? "." : Place.name(folder, pack)));
        if (!packs.isEmpty()) {
            json.add("packs", packs);
        }
        JsonObject rules = rules();
        json.add("attempts", rules.has("attempts") ? rules.get("attempts") : new JsonPrimitive("best"));
        JsonObject late = object(rules, "late");
        Stream.of("graceMinutes", "freeDays", "percentPerDay")
                .filter(name -> !late.has(name))
                .forEach(name -> late.addProperty(name, 0));
        if (percentPerDay != null) {
            late.addProperty("percentPerDay", percentPerDay);
        }
        json.add("late", late);

        JsonObject byLab = new JsonObject();
        object(rules, "due")
                .entrySet()
                .forEach(due -> object(byLab, due.getKey()).add("due", due.getValue()));
        Map<String, String> given = new HashMap<>();
        for (String lab : labs) {
            String[] parts = lab.split("=", 2);
            List<String> names = List.of(parts[0].split(":", 2));
            String name = names.getFirst();
            String id = names.getLast();
            known.lab(id);
            if (!given.computeIfAbsent(name, _ -> lab).equals(lab)) {
                throw usage(("--lab names %s twice; give each checkpoint its own name, as in --lab \"part-1:%s=DUE\""
                                + " --lab \"part-2:%s=DUE\"")
                        .formatted(name, id, id));
            }
            JsonObject settings = object(byLab, name);
            if (!name.equals(id)) {
                settings.addProperty("lab", id);
            }
            if (parts.length > 1 || !settings.has("due")) {
                settings.addProperty("due", parts.length > 1 ? parts[1] : null);
            }
        }
        submissionsByLab(given.keySet()).forEach((lab, path) -> {
            if (!given.containsKey(lab)) {
                known.lab(lab);
                if (byLab.keySet().stream()
                        .anyMatch(name -> new JsonPrimitive(lab)
                                .equals(object(byLab, name).get("lab")))) {
                    throw usage(
                            "--submissions: %s is assigned under another name; use the name from --lab".formatted(lab));
                }
            }
            object(byLab, lab).addProperty("submissions", Place.name(folder, path));
        });
        for (String lab : byLab.keySet()) {
            Stream.of("title", "steps", "notes", "overrides", "submissions", "rubric")
                    .filter(field -> !object(byLab, lab).has(field))
                    .forEach(field -> object(byLab, lab).add(field, null));
            object(byLab, lab).add("items", new JsonObject());
        }
        json.add("labs", byLab);
        json.add("students", object(rules, "students"));
        return json;
    }

    /** A value without a lab's name belongs to the only assignment. */
    private Map<String, Path> submissionsByLab(Set<String> assignments) {
        Map<String, Path> byLab = new LinkedHashMap<>();
        for (String value : submissions) {
            String[] parts = value.split("=", 2);
            if (parts.length == 1 && assignments.size() != 1) {
                throw usage("--submissions %s does not say which lab it is for; write LAB=PATH, or give a single --lab"
                        .formatted(value));
            }
            String lab = parts.length == 1 ? assignments.iterator().next() : parts[0];
            if (byLab.put(lab, UserPath.of(parts[parts.length - 1])) != null) {
                throw usage("--submissions is given twice for %s; give one path, and add the others in the course file"
                        .formatted(lab));
            }
        }
        return byLab;
    }

    private JsonObject rules() throws IOException, UnusableDataException {
        if (policy == null) {
            return new JsonObject();
        }
        PolicyJson.policy(policy, Optional.empty());
        return JsonParser.parseString(TextFile.read(policy).text()).getAsJsonObject();
    }

    /** A field of an object, which is added if it is missing. */
    private static JsonObject object(JsonObject parent, String name) {
        if (!parent.has(name)) {
            parent.add(name, new JsonObject());
        }
        return parent.getAsJsonObject(name);
    }
}
