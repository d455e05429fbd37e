package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.calculate.ProblemType;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.update.Gradebook;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Random events in a Canvas course whose two members of staff have a course folder each, and one grade database. */
public final class SharedTerm {
    private static final List<String> STUDENTS = List.of("ada", "ben");
    private static final String BROKEN = CalcLab.STATS.replace("1;", "1");
    private static final List<String> CODE = List.of(CalcLab.STATS, CalcLab.STATS.replace("1", "2"), BROKEN);

    private final Random random;
    private final List<CourseFixture> staff;
    private final Map<String, Upload> latest = new TreeMap<>();
    private final List<String> events = new ArrayList<>();

    private record Upload(String name, String code, boolean isLate, String hex) {}

    /** Starts with a punctual upload by each student, which both folders have read. */
    public SharedTerm(Path folder, Random random, String attempts) throws Exception {
        this.random = random;
        staff = List.of(CalcLab.course(folder.resolve("first")), CalcLab.course(folder.resolve("second")));
        for (String student : STUDENTS) {
            submit(student, any(CODE), false);
        }
        for (CourseFixture course : staff) {
            course.place = folder.resolve("shared.db").toString();
            course.write("class.csv", "Student,ID,SIS User ID,Section\nada,100,ada,A\nben,101,ben,A\n");
            course.configure("""
                    'attempts': '%s', 'classList': ['class.csv'], 'late': {'percentPerDay': 10, 'mostDays': 7},
                    'labs': {'kv': {'due': '2020-10-09 23:59', 'submissions': 'in.zip'}}""".formatted(attempts));
            download(course);
        }
    }

    /** A student uploads the same or other code, and one folder reads it. Staff enter the time of a late upload. */
    public void upload() throws Exception {
        String student = any(STUDENTS);
        Upload before = latest.get(student);
        Upload upload = submit(
                student, random.nextBoolean() ? before.code() : any(CODE), before.isLate() || random.nextBoolean());
        CourseFixture course = any(staff);
        download(course);
        if (upload.isLate()) {
            try (Gradebook book = course.open()) {
                Attempt attempt = book.ledger().counted("kv", student).stream()
                        .filter(one -> one.origin().contains(upload.name()))
                        .findFirst()
                        .orElseThrow(() -> new AssertionError("the upload is no attempt: " + this));
                Instant time = Instant.parse("2020-10-11T12:00:00Z").plusSeconds(events.size());
                book.history()
                        .add(
                                new Decision.Retime(
                                        attempt.reference("kv", attempt.stored().account()), time),
                                "From Canvas.");
            }
        }
    }

    /** One member of staff edits any of their copies. The edit must be stored, and must count or be reported. */
    public void repair() throws Exception {
        CourseFixture course = any(staff);
        if (Files.notExists(course.folder.resolve("repairs")) || random.nextInt(3) == 0) {
            update(course, any(STUDENTS));
        }
        Path copy;
        try (Stream<Path> copies = Files.list(course.folder.resolve("repairs/kv"))) {
            copy = any(copies.sorted().toList());
        }
        String reason = "Edit " + events.size();
        events.add(reason + " of " + copy);
        CalcLab.submit(course, copy.resolve("code/src/main/java").toString(), any(CODE) + "// " + reason);
        Files.writeString(
                copy.resolve("repair.json"),
                "{\"deduction\": %d, \"reason\": \"%s\"}".formatted(random.nextInt(9), reason));
        update(course);
        try (Gradebook book = course.open()) {
            List<Entry> stored = book.history().entries().stream()
                    .filter(one -> one.reason().equals(reason))
                    .toList();
            assertEquals(1, stored.size(), this::toString);
            boolean isReported =
                    course.term().problems().stream().anyMatch(one -> one.type() == ProblemType.CONFLICTING_REPAIRS);
            assertTrue(book.ledger().entries().containsAll(stored) || isReported, this::toString);
        }
    }

    /** One member of staff runs an update without having changed anything. */
    public void update() throws Exception {
        update(any(staff));
    }

    /** A colleague runs an update in a fresh copy of a course folder, which may have an older download. */
    public void updateInCopy() throws Exception {
        CourseFixture original = staff.getLast();
        CourseFixture copy = CalcLab.course(original.folder.resolveSibling("copy" + events.size()));
        copy.place = original.place;
        copy.labVersion = original.labVersion;
        try (Stream<Path> files = Files.walk(original.folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                copy.write(original.folder.relativize(file).toString(), Files.readAllBytes(file));
            }
        }
        update(copy);
    }

    /** The staff regrade with a new version of the lab. Returns whether any score was there to replace. */
    public boolean replaceLab() throws Exception {
        staff.forEach(course -> course.labVersion++);
        update();
        try (Gradebook book = staff.getFirst().open()) {
            return book.ledger().attempts("kv").stream()
                    .anyMatch(one -> one.graded().wasRead());
        }
    }

    /** One member of staff asks for a regrade while their folder has the previous version of the lab. */
    public void updateWithOlderLab() throws Exception {
        CourseFixture course = any(staff);
        course.labVersion--;
        update(course);
        course.labVersion++;
        assertTrue(course.output.toString().contains("replaced this folder's version of the lab"), this::toString);
        assertFalse(course.output.toString().contains("--regrade"), this::toString);
    }

    /** One member of staff adds a file to each readable upload in the latest download. That must add no attempt. */
    public void addStrayFiles() throws Exception {
        CourseFixture course = any(staff);
        Path zip = course.folder.resolve("edited.zip");
        for (Map.Entry<String, Upload> entry : latest.entrySet()) {
            Upload old = entry.getValue();
            if (old.name().endsWith(".zip")) {
                Files.write(zip, HexFormat.of().parseHex(old.hex()));
                try (FileSystem inside = FileSystems.newFileSystem(zip)) {
                    Files.writeString(
                            inside.getPath(any(List.of("comments.txt", "calc.iml", "Calc.class"))),
                            "Seen " + events.size());
                }
                entry.setValue(new Upload(
                        old.name(), old.code(), old.isLate(), HexFormat.of().formatHex(Files.readAllBytes(zip))));
            }
        }
        int before = countAttempts();
        download(course);
        assertEquals(before, countAttempts(), this::toString);
    }

    private int countAttempts() {
        try (Gradebook book = staff.getFirst().open()) {
            return book.ledger().attempts("kv").size();
        }
    }

    /** A student with one upload submits other code, and then the first bytes again. Only the first folder reads them. */
    public void uploadAndRevert() throws Exception {
        String student = any(STUDENTS);
        Upload first = latest.get(student);
        submit(student, CODE.get((CODE.indexOf(first.code()) + 1) % CODE.size()), false);
        download(staff.getFirst());
        String name = first.name().replaceFirst("\\d+_work", (9000 + events.size()) + "_work");
        latest.put(student, new Upload(name, first.code(), false, first.hex()));
        download(staff.getFirst());
        try (Gradebook book = staff.getFirst().open()) {
            assertEquals(3, book.ledger().counted("kv", student).size(), this::toString);
        }
    }

    private void update(CourseFixture course, String... repairs) throws Exception {
        ClassUpdate.Outcome outcome = course.updateAndCopy(repairs);
        events.add("update in " + course.folder.getFileName() + ": " + course.output);
        assertFalse(outcome.compareTo(ClassUpdate.Outcome.BLOCKED) > 0, this::toString);
    }

    /** The final grades in hundredths by student id, including withheld ones. */
    public Map<String, Integer> grades() {
        Map<String, Integer> grades = new TreeMap<>();
        staff.getFirst()
                .term()
                .marks("kv")
                .forEach(mark -> grades.put(mark.student().id(), mark.points().orElseThrow()));
        return grades;
    }

    /** The grades as an export has them. */
    public String exported() {
        return staff.getFirst().exported();
    }

    private Upload submit(String student, String code, boolean isLate) throws Exception {
        Map<String, byte[]> files = new TreeMap<>();
        Map.of(
                        "Calc.java",
                        CalcLab.CALC,
                        "Util.java",
                        CalcLab.UTIL,
                        "Stats.java",
                        code,
                        "notes.txt",
                        any(List.of("Draft", "Done")))
                .forEach((name, text) -> files.put(name, text.getBytes(StandardCharsets.UTF_8)));
        boolean isReadable = random.nextInt(5) > 0;
        String name = "%s_%s%d_%d_work.%s"
                .formatted(
                        student,
                        isLate ? "LATE_" : "",
                        100 + STUDENTS.indexOf(student),
                        9000 + events.size(),
                        isReadable ? "zip" : "rar");
        byte[] bytes = isReadable
                ? UploadAccidentsTest.zip(files)
                : ("Rar! " + code.hashCode()).getBytes(StandardCharsets.UTF_8);
        events.add("upload " + name + " with code " + CODE.indexOf(code));
        latest.put(student, new Upload(name, code, isLate, HexFormat.of().formatHex(bytes)));
        return latest.get(student);
    }

    private void download(CourseFixture course) throws Exception {
        Map<String, byte[]> files = new TreeMap<>();
        latest.values()
                .forEach(upload -> files.put(upload.name(), HexFormat.of().parseHex(upload.hex())));
        course.write("in.zip", UploadAccidentsTest.zip(files));
        update(course);
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @Override
    public String toString() {
        return String.join("\n", events);
    }
}
