package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.input.io.Folders;
import dev.assay.grader.input.io.Sha256;
import dev.assay.grader.reports.html.HtmlReport;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.mockito.MockedStatic;
import org.mockito.Mockito;

/** An update reuses what it knows of unchanged uploads and feedback, and that never changes its result. */
final class ReuseTest {
    private static final List<String> STUDENTS = List.of("ada", "bo", "cy", "di");
    private static final List<String> SCRIPTS = List.of("25", "50", "75", "100", "regraded", "broken", "limit");
    private static final int STEPS = 10;

    @TempDir
    private Path folder;

    private CourseFixture course;
    private Random random = new Random(0);
    private Instant now = CourseFixture.DUE.minus(Duration.ofDays(2));
    private final List<String> rows = new ArrayList<>();
    private final Map<String, byte[]> download = new TreeMap<>();
    private final List<String> accepted = new ArrayList<>();
    private int uploads;

    private enum Change {
        UPLOAD,
        EDIT_SOURCE,
        ADD_FILE,
        EDIT_ROSTER,
        DOWNLOAD,
        RUBRIC,
        SETTINGS,
        CLASS_LIST,
        LAB,
        DECISION,
        ACCEPT,
        ERASE,
        EDIT_FEEDBACK,
        WAIT
    }

    @BeforeEach
    void startWithAnUploadForEachStudent() throws IOException {
        course = new CourseFixture(folder, Scripts::score);
        configure("", "");
        listClass("Lee");
        course.write("rubric.csv", "student,Report\nada,0\n");
        for (String student : STUDENTS) {
            upload(student, "50");
        }
        download("di");
    }

    /** In the first, an upload that is no new attempt changes canvas.zip. Set the system property {@code assay.seeds} to try more. */
    static LongStream seeds() {
        return LongStream.range(15, 15 + Long.getLong("assay.seeds", 3));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @SuppressWarnings("ReturnValueIgnored") // The call of Instant::now only names the method to stub.
    @Tag("slow")
    void randomChangesGiveTheSameResultAsAnUpdateThatReusesNothing(long seed) throws Exception {
        random = new Random(seed);
        List<Change> changes = new ArrayList<>();
        try (MockedStatic<Instant> time = Mockito.mockStatic(
                Instant.class, Mockito.withSettings().stubOnly().defaultAnswer(Mockito.CALLS_REAL_METHODS))) {
            time.when(Instant::now).thenAnswer(_ -> now);
            course.update();
            for (int step = 0; step < STEPS; step++) {
                for (int i = random.nextInt(3); i >= 0; i--) {
                    changes.add(any(List.of(Change.values())));
                    apply(changes.getLast());
                }
                now = now.plus(Duration.ofHours(7));
                Map<Path, byte[]> before = records();
                course.execute("delete from setting where name like 'read upload %'");
                Folders.delete(folder.resolve("feedback"));
                String expected = resultOfUpdate();
                restore(before);

                assertEquals(expected, resultOfUpdate(), "seed " + seed + " after " + changes);
                accepted.clear();
            }
        }
    }

    @Test
    void oneNewUploadIsTheOnlyOneThatIsReadStoredAndRendered() throws Exception {
        course.update();
        long stored = count("delivery");
        // Reading an upload would bring its sources back.
        course.execute("delete from submission");

        upload("ada", "100");
        try (MockedStatic<HtmlReport> reports = Mockito.mockStatic(HtmlReport.class, Mockito.CALLS_REAL_METHODS)) {
            course.update();
            reports.verify(() -> HtmlReport.bytes(Mockito.any(), Mockito.any(), Mockito.any(), Mockito.any()));
        }

        assertEquals("100", course.exportedByStudent().get("ada"));
        assertEquals(1, count("submission"));
        assertEquals(stored + 1, count("delivery"));
    }

    @Test
    void anEditThatKeepsTheSizeAndTimeOfAFileIsNoticed() throws Exception {
        course.update();
        Path source = folder.resolve("uploads/1/" + Scripts.SOURCE);
        FileTime time = Files.getLastModifiedTime(source);

        Files.setLastModifiedTime(
                Files.writeString(source, Files.readString(source).replace("// 50", "// 75")), time);
        course.update();

        assertEquals("75", Scripts.graded(course).getLast());
    }

    @Test
    void aDamagedFindingIsNotUsed() throws Exception {
        course.update();
        course.execute("update setting set value = replace(value, '\"digest\":\"', '\"digest\":\"0')");

        upload("ada", "100");
        course.update();

        assertEquals("50", course.exportedByStudent().get("bo"));
    }

    private void apply(Change change) throws Exception {
        String student = any(STUDENTS);
        String upload = "uploads/" + (1 + random.nextInt(uploads)) + "/";
        switch (change) {
            case UPLOAD -> upload(student, any(SCRIPTS));
            case EDIT_SOURCE -> course.write(upload + Scripts.SOURCE, source(student, any(SCRIPTS)));
            case ADD_FILE ->
                course.write(
                        upload + any(List.of("old/Solution.java", "notes.md", "Solution.txt", "target/Solution.java")),
                        source(student, any(SCRIPTS)));
            case EDIT_ROSTER -> {
                String[] cells = rows.remove(random.nextInt(rows.size())).split(",", -1);
                String row =
                        String.join(",", any(List.of(cells[0], student)), cells[1], any(List.of(cells[2], "" + now)));
                rows.add(random.nextInt(rows.size() + 1), row);
                writeRoster();
            }
            case DOWNLOAD -> download(student);
            case RUBRIC -> course.write("rubric.csv", "student,Report\n%s,%d\n".formatted(student, random.nextInt(9)));
            case SETTINGS ->
                configure(
                        any(List.of(
                                "",
                                "'feedback': 'full',",
                                "'feedback': 'full', 'attempts': 'last',",
                                "'students': {'%s': {'extraDays': {'kv': 1}}},".formatted(student))),
                        any(List.of("", ", 'title': 'Store'", ", 'testPoints': 80")));
            case CLASS_LIST -> listClass(any(List.of("Lee", "Kim")));
            case LAB -> course.labVersion++;
            case DECISION -> decide(student);
            case ACCEPT ->
                course.term().problems().stream()
                        .filter(problem ->
                                problem.isBlocking() && problem.type().isAcceptable())
                        .forEach(problem -> accepted.add(problem.id()));
            case ERASE -> {
                try (Gradebook book = course.open()) {
                    book.ledger().classList().withId(student).ifPresent(person -> book.erase(person, "Asked."));
                }
            }
            case EDIT_FEEDBACK -> {
                // An edited file stays until the folder is next written, which the deleted file brings about.
                Files.deleteIfExists(folder.resolve("feedback/kv/feedback.csv"));
                Path text = folder.resolve("feedback/kv/students/" + student + "/feedback.txt");
                if (Files.exists(text)) {
                    Files.writeString(text, "Edited.");
                }
            }
            case WAIT -> now = now.plus(Duration.ofDays(1));
        }
    }

    private void decide(String student) {
        try (Gradebook book = course.open()) {
            List<Attempt> attempts = book.ledger().counted("kv", student);
            if (attempts.isEmpty()) {
                return;
            }
            Attempt attempt = any(attempts);
            Decision.SubmissionRef reference =
                    attempt.reference("kv", attempt.stored().account());
            long number = switch (random.nextInt(3)) {
                case 0 -> book.history().add(new Decision.Withdraw(reference), "Wrong file.");
                case 1 -> book.history().add(new Decision.Retime(reference, now), "By mail.");
                default -> book.correct("kv", attempt, Optional.empty(), Optional.of(90_00), Optional.empty(), "Oral.");
            };
            if (random.nextInt(4) == 0) {
                book.history().add(new Decision.Undo(number), "Mistake.");
            }
        }
    }

    private void configure(String courseFields, String labFields) throws IOException {
        course.configure(
                "'classList': 'class.csv', " + courseFields,
                ", 'submissions': ['roster.csv', 'download.zip'], 'rubric': 'rubric.csv',"
                        + " 'items': {'Report': {'max': 100, 'optional': true}}" + labFields);
    }

    private void listClass(String lastName) throws IOException {
        StringBuilder list = new StringBuilder("Student,ID,SIS User ID,SIS Login ID,Section\n");
        STUDENTS.forEach(
                id -> list.append("\"%s, %s\",%d,%s,%<s@example.org,A\n".formatted(lastName, id, number(id), id)));
        course.write("class.csv", list.toString());
    }

    private static int number(String student) {
        return 5000 + STUDENTS.indexOf(student);
    }

    private void upload(String student, String script) throws IOException {
        course.write("uploads/" + ++uploads + "/" + Scripts.SOURCE, source(student, script));
        String row = "%s,uploads/%d,%s".formatted(student, uploads, now.plusSeconds(uploads));
        rows.add(random.nextInt(rows.size() + 1), row);
        writeRoster();
    }

    private void writeRoster() throws IOException {
        course.write("roster.csv", "student,path,submitted_at\n" + String.join("\n", rows));
    }

    /** Replaces a student's file in a download from Canvas. */
    private void download(String student) throws IOException {
        download.keySet().removeIf(name -> name.contains("_" + number(student) + "_"));
        String late = now.isAfter(CourseFixture.DUE) ? "_LATE" : "";
        download.put(
                "lee%s%s_%d_%d_work.zip".formatted(student, late, number(student), now.getEpochSecond() / 60),
                zip(Map.of(Scripts.SOURCE, source(student, any(SCRIPTS)).getBytes(StandardCharsets.UTF_8))));
        Files.write(folder.resolve("download.zip"), zip(download));
    }

    private static byte[] zip(Map<String, byte[]> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (var file : files.entrySet()) {
                ZipEntry entry = new ZipEntry(file.getKey());
                entry.setTime(CourseFixture.DUE.toEpochMilli());
                zip.putNextEntry(entry);
                zip.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }

    private static String source(String student, String script) {
        return new Scripts.Version(script, CourseFixture.DUE, false).text(student);
    }

    private <T> T any(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }

    /** The outcome, the grades with their steps and receipts, the problems, and the feedback. */
    private String resultOfUpdate() throws Exception {
        List<Object> lines = new ArrayList<>(
                List.of(course.updateAndAccept(accepted.toArray(String[]::new)), course.exportedByStudent()));
        Term term = course.term();
        term.marks().forEach(mark -> {
            lines.add(mark.steps());
            mark.basis().standing().attempts().forEach(one -> lines.add(List.of(one.stored(), one.receipt())));
        });
        term.problems().stream().map(Problem::lines).forEach(lines::add);
        Map<Path, byte[]> feedback = records();
        feedback.keySet()
                .removeIf(file -> !file.startsWith(folder.resolve("feedback")) || file.endsWith(".assay-grades"));
        assertFalse(feedback.isEmpty());
        feedback.forEach((file, bytes) -> lines.add(file + " " + Sha256.hex(bytes)));
        return String.join("\n", lines.stream().map(Object::toString).toList());
    }

    /** The files that an update writes. */
    private Map<Path, byte[]> records() throws IOException {
        Map<Path, byte[]> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                if (folder.relativize(file).getName(0).toString().matches("class\\.db.*|\\.assay.*|feedback|repairs")) {
                    files.put(file, Files.readAllBytes(file));
                }
            }
        }
        return files;
    }

    private void restore(Map<Path, byte[]> saved) throws IOException {
        for (Path file : records().keySet()) {
            Files.delete(file);
        }
        Folders.delete(folder.resolve("repairs"));
        for (var file : saved.entrySet()) {
            Files.createDirectories(file.getKey().getParent());
            Files.write(file.getKey(), file.getValue());
        }
    }

    private long count(String table) throws SQLException {
        try (Connection connection = DriverManager.getConnection(course.url());
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("select count(*) from " + table)) {
            assertTrue(result.next());
            return result.getLong(1);
        }
    }
}
