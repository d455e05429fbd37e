package dev.assay.grader.questions.repair;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.io.InvalidJson;
import dev.assay.grader.input.io.JsonSyntax;
import dev.assay.grader.input.io.JsonValue;
import dev.assay.grader.input.io.PublishedFolder;
import dev.assay.grader.input.io.Readers;
import dev.assay.grader.input.io.Sha256;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.TextFile;
import dev.assay.grader.questions.marking.AnswerKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The files of one exam. Each is written whole or not at all, so that an interrupted command can continue.
 *
 * <pre>
 * .gitignore         keeps all of this out of git; it is written before anything else
 * key.json           the settings
 * keys/NAME.json     a student's original code and removals
 * students/NAME.zip  what that student gets
 * marks/DIGEST.json  the result for some returned code
 * </pre>
 */
public final class ExamFolder {
    private static final String SCHEMA = "assay/exam/v1";
    private static final String IGNORE_FILE = ".gitignore";
    private static final byte[] IGNORE_ALL = "*\n".getBytes(StandardCharsets.UTF_8);
    private static final Gson GSON =
            new GsonBuilder().disableHtmlEscaping().setPrettyPrinting().create();

    private final Path folder;

    /**
     * What all papers of an exam share.
     *
     * @param steps the ids of the three topics
     * @param secret decides the removals; it is derived from the course key, or is random if there is none
     */
    public record Settings(String assignment, List<String> steps, String secret) {
        /** Copies the list. */
        public Settings {
            steps = List.copyOf(steps);
        }
    }

    /** @param folder need not exist yet */
    public ExamFolder(Path folder) {
        this.folder = folder;
    }

    /** The exam that a key file belongs to; empty if it is another kind of file. */
    public static Optional<ExamFolder> ofKey(Path file) throws IOException {
        return Files.isRegularFile(file)
                        && new String(Files.readAllBytes(file), StandardCharsets.UTF_8).contains('"' + SCHEMA + '"')
                ? Optional.of(new ExamFolder(file.toAbsolutePath().getParent()))
                : Optional.empty();
    }

    /** The folder with the students' zips. */
    public Path students() {
        return folder.resolve("students");
    }

    /** Reads the settings. Throws if they are missing or damaged. */
    public Settings settings() throws IOException, UnusableDataException {
        return read(
                folder.resolve(AnswerKey.FILE),
                json -> new Settings(
                        json.get("assignment").string(),
                        json.get("steps").list(JsonValue::string),
                        json.get("secret").string()));
    }

    /**
     * The settings of the exam that is here; empty if a new one can start.
     *
     * @param steps those that the instructor names; empty for any
     * @throws UnusableDataException if the folder has other files, or an exam for another assignment or other steps
     */
    public Optional<Settings> continued(String assignment, List<String> steps)
            throws IOException, UnusableDataException {
        if (ofKey(folder.resolve(AnswerKey.FILE)).isEmpty()) {
            Optional<String> objection = new PublishedFolder(folder, "keys").objection();
            if (objection.isPresent() && !hasOnlyFailedStart()) {
                throw new UnusableDataException("--out: " + objection.get());
            }
            return Optional.empty();
        }
        Settings stored = settings();
        if (!stored.assignment.equals(assignment) || !(steps.isEmpty() || stored.steps.equals(steps))) {
            throw new UnusableDataException(("--out: %s has the exam for %s with the steps %s, whose key must be kept;"
                            + " choose another folder")
                    .formatted(folder, stored.assignment, String.join(",", stored.steps)));
        }
        return Optional.of(stored);
    }

    /** Whether the folder has nothing but what a start leaves if the disk is full or the command is killed. */
    private boolean hasOnlyFailedStart() throws IOException {
        if (!Files.isDirectory(folder) || !Files.isWritable(folder)) {
            return false;
        }
        Path ignore = folder.resolve(IGNORE_FILE);
        Set<Path> ours = new HashSet<>(Set.of(draftOf(ignore), draftOf(folder.resolve(AnswerKey.FILE))));
        if (Files.isRegularFile(ignore) && Arrays.equals(TextFile.bytes(ignore), IGNORE_ALL)) {
            ours.add(ignore);
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.allMatch(ours::contains);
        }
    }

    /** Starts an exam. */
    public void start(Settings settings) throws IOException {
        write(AnswerKey.FILE, settings);
    }

    /** All papers, sorted by name. Throws if one is damaged. */
    public List<Paper> papers() throws IOException, UnusableDataException {
        List<Paper> papers = new ArrayList<>();
        if (Files.isDirectory(folder.resolve("keys"))) {
            try (Stream<Path> files = Files.list(folder.resolve("keys"))) {
                for (Path file : files.sorted().toList()) {
                    if (file.getFileName().toString().matches("[^.].*\\.json")) {
                        papers.add(read(file, ExamFolder::paper));
                    }
                }
            }
        }
        return papers;
    }

    private static Paper paper(JsonValue json) {
        JsonValue student = json.get("student");
        return new Paper(
                json.get("name").string(),
                new Student(
                        student.get("id").string(),
                        student.get("name").string(),
                        student.get("email").string()),
                json.get("account").string(),
                json.get("attempt").string(),
                json.get("isFallback").bool(),
                new Paper.Code(
                        json.get("code")
                                .get("original")
                                .list(file -> SourceFile.of(
                                        file.get("path").string(),
                                        file.get("text").string())),
                        json.get("code").get("tasks").list(ExamFolder::task)));
    }

    private static Task task(JsonValue json) {
        JsonValue removal = json.get("removal");
        return new Task(
                json.get("topic").string(),
                json.get("test").string(),
                new Removal(
                        removal.get("file").string(),
                        removal.get("start").intValue(0, Integer.MAX_VALUE),
                        removal.get("before").string(),
                        removal.get("after").string()));
    }

    /** The key comes first, so that no zip exists without it. */
    void add(Paper paper, LabManifest lab) throws IOException {
        write("keys/%s.json".formatted(paper.name()), paper);
        writeZip(paper, lab);
    }

    void writeZip(Paper paper, LabManifest lab) throws IOException {
        write("students/%s.zip".formatted(paper.name()), paper.zip(lab));
    }

    Optional<RepairResult> result(String digest) throws IOException, UnusableDataException {
        Path file = folder.resolve("marks/%s.json".formatted(digest));
        return Files.exists(file) ? Optional.of(read(file, RepairResult::of)) : Optional.empty();
    }

    /** Two students may return the same code, and would then write the same draft. */
    synchronized void add(String digest, RepairResult result) throws IOException {
        write("marks/%s.json".formatted(digest), result);
    }

    /** Records that a table of points is Assay's own, and has no edit of the staff. */
    public void remember(byte[] table) throws IOException {
        write(tableMark(table), new byte[0]);
    }

    /** Whether a table is exactly one that was {@linkplain #remember remembered}. */
    public boolean hasWritten(byte[] table) {
        return Files.exists(folder.resolve(tableMark(table)));
    }

    private static String tableMark(byte[] table) {
        return "marks/%s.table".formatted(Sha256.hex(table));
    }

    private void write(String name, Object value) throws IOException {
        JsonObject json = new JsonObject();
        json.addProperty("schema", SCHEMA);
        json.asMap().putAll(GSON.toJsonTree(value).getAsJsonObject().asMap());
        write(name, (GSON.toJson(json) + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private void write(String name, byte[] bytes) throws IOException {
        keepOutOfGit();
        replace(folder.resolve(name), bytes);
    }

    private synchronized void keepOutOfGit() throws IOException {
        if (Files.notExists(folder.resolve(IGNORE_FILE))) {
            replace(folder.resolve(IGNORE_FILE), IGNORE_ALL);
        }
    }

    private static void replace(Path file, byte[] bytes) throws IOException {
        Readers.STAFF.createFolders(file.toAbsolutePath().getParent());
        Path draft = draftOf(file);
        try {
            Files.move(Readers.STAFF.write(draft, bytes), file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private static Path draftOf(Path file) {
        return file.resolveSibling("." + file.getFileName() + ".new");
    }

    private static <T> T read(Path file, Function<JsonValue, T> reader) throws IOException, UnusableDataException {
        try {
            return JsonValue.read(TextFile.read(file).text(), JsonSyntax.STRICT, json -> {
                json.get("schema").oneOf(SCHEMA);
                return reader.apply(json);
            });
        } catch (InvalidJson | TextFile.Refused damaged) {
            throw new UnusableDataException(
                    "%s is damaged (%s); restore it from a backup".formatted(file, damaged.getMessage()));
        }
    }
}
