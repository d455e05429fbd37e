package dev.assay.grader.course.read.submissions;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Upload;
import dev.assay.grader.course.people.Account;
import dev.assay.grader.course.read.ClassListFile;
import dev.assay.grader.course.read.MoodleWorksheet;
import dev.assay.grader.course.read.table.CsvRow;
import dev.assay.grader.course.read.table.DelimitedTable;
import dev.assay.grader.course.read.table.TimeText;
import dev.assay.grader.lab.NearName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A table of students and where their submissions lie, with the columns {@code student} and {@code path}, and if you
 * like {@code name}, {@code email}, {@code submitted_at} and {@code commit}, or what learning platforms call them. A
 * student may have several rows, one for each time, or one without a path: then nothing was handed in.
 */
final class Roster {
    private static final String[] STUDENT = {
        "student", "id", "login", "username", "github username", "student id", "sid", "user id", "sis login id",
        "email", "email address"
    };
    private static final String[] PATH = {
        "path", "submission", "folder", "file", "directory", "repository", "student repository name"
    };
    private static final String[] NAME = {"name", "full name", "student name", "display name"};
    private static final String[] FIRST_NAME = {"first name", "given name"};
    private static final String[] LAST_NAME = {"last name", "surname", "family name"};
    private static final String[] EMAIL = {"email", "email address", "mail"};
    private static final String[] TIME = {
        "submitted_at", "time", "submitted", "submission time", "submission timestamp", "submission date",
        "date submitted", "last modified (submission)"
    };
    private static final String[] COMMIT = {"commit", "revision", "commit id", "commit hash", "sha"};
    private static final List<String> COLUMNS =
            List.of("student", "path", "name", "email", "submitted_at", "commit", "group");
    private static final Pattern GIT_PATH = Pattern.compile("git:(.+?)((?:@[^@]*)?)");

    private final Path file;
    private final Optional<ZoneId> zone;
    private final SubmissionChoice choice;
    private final Remarks remarks;
    private final Map<String, Student> students = new LinkedHashMap<>();
    private final List<Upload> deliveries = new ArrayList<>();
    private final List<Fact> facts = new ArrayList<>();
    private final ClassArchive archives;
    private final Map<Path, Path> unpacked = new HashMap<>();

    /**
     * Reads a roster.
     *
     * @param zone of times without an offset; empty if they are to be refused
     * @param choice decides where a path leads to a folder with several files
     * @throws UnusableDataException if it is none, or a row makes no sense
     */
    Roster(Path file, Optional<ZoneId> zone, SubmissionChoice choice, ClassArchive archives, Remarks remarks)
            throws IOException, UnusableDataException {
        this.archives = archives;
        this.file = file;
        this.zone = zone;
        this.choice = choice;
        this.remarks = remarks;
        read(headed(file));
    }

    Map<String, Student> students() {
        return students;
    }

    List<Upload> uploads() {
        return deliveries;
    }

    List<Fact> facts() {
        return facts;
    }

    /** The files and folders that a roster points to, without unpacking anything. They need not exist. */
    static Set<Path> uploads(Path file) throws IOException, UnusableDataException {
        DelimitedTable table = headed(file);
        int column = table.column(PATH);
        Set<Path> uploads = new LinkedHashSet<>();
        for (CsvRow row : table.body()) {
            if (DelimitedTable.value(row, column).isEmpty()) {
                continue;
            }
            String text = row.text(column).replaceAll("\\p{Cntrl}", "").strip();
            Matcher git = GIT_PATH.matcher(text);
            Path path = git.matches() ? repository(file, git.group(1)) : existing(file, text);
            looseFiles(path).forEach(upload -> uploads.add(upload.path()));
            uploads.add(Stream.iterate(path, Objects::nonNull, Path::getParent).filter(Files::exists).findFirst()
                    .filter(Files::isRegularFile).orElse(path));
        }
        return uploads;
    }

    /** A repository is looked up in the working directory first, and then next to the roster. */
    private static Path repository(Path file, String path) {
        return Files.exists(Path.of(path)) || !Files.exists(existing(file, path)) ? Path.of(path) : existing(file, path);
    }

    private static DelimitedTable headed(Path file) throws IOException, UnusableDataException {
        DelimitedTable table = DelimitedTable.read(file);
        Optional<DelimitedTable> found = table.fromHeader(rest -> rest.column(STUDENT) >= 0 && rest.column(PATH) >= 0);
        if (found.isPresent()) {
            return found.get();
        }
        if (MoodleWorksheet.isOne(file)) {
            throw new UnusableDataException(
                    "%s is a Moodle grading worksheet; pass the .zip with --submissions and this file with --worksheet"
                            .formatted(file));
        }
        List<String> header = table.rows().getFirst().values().stream().map(String::strip).toList();
        String near = Stream.of("student", "path")
                .filter(column -> table.column(column.equals("path") ? PATH : STUDENT) < 0)
                .flatMap(column -> NearName.of(column, header).stream()
                        .map(typed -> "; is \"%s\" a misspelling of %s?".formatted(typed, column)))
                .findFirst().orElse("");
        throw new UnusableDataException("%s: its first line must name the columns student and path; it has: %s%s".formatted(
                file, String.join(", ", header), near));
    }

    private void read(DelimitedTable table) throws IOException, UnusableDataException {
        if (table.isGuess()) {
            remarks.say(("%s is not valid UTF-8, so parts of it were read as windows-1252; if names look wrong, save"
                    + " it as \"CSV UTF-8\"").formatted(file.getFileName()));
        }
        Set<Integer> known = new HashSet<>();
        int id = known(table, known, STUDENT);
        int path = known(table, known, PATH);
        int name = known(table, known, NAME);
        int first = known(table, known, FIRST_NAME);
        int last = known(table, known, LAST_NAME);
        int email = known(table, known, EMAIL);
        int time = known(table, known, TIME);
        int commit = known(table, known, COMMIT);
        int group = known(table, known, ClassListFile.GROUP.toArray(String[]::new));
        tellUnknown(table.rows().getFirst(), known);
        if (table.rows().size() == 1) {
            throw new UnusableDataException("%s has only a header; add a row for each student".formatted(file));
        }
        for (CsvRow row : table.body()) {
            String student = DelimitedTable.cell(row, id);
            if (student.isEmpty()) {
                throw new UnusableDataException("%s: row %d has no student id".formatted(file, row.number()));
            }
            String called = !DelimitedTable.cell(row, name).isEmpty() ? DelimitedTable.cell(row, name)
                    : (DelimitedTable.cell(row, first) + " " + DelimitedTable.cell(row, last)).strip();
            Student stated = new Student(student, called.isEmpty() ? student : called, DelimitedTable.cell(row, email));
            if (students.containsKey(student) && Account.of(students.get(student)).contradicts(called, stated.email())) {
                throw new UnusableDataException(("%s: row %d gives the id %s to %s, and an earlier row gives it to %s;"
                        + " correct one of the two rows")
                        .formatted(file, row.number(), student, called, students.get(student).name()));
            }
            Student whole = students.merge(student, stated, Roster::together);
            if (!DelimitedTable.value(row, group).isEmpty()) {
                facts.add(new Fact(student, Fact.Kind.TEAM_PLACE, Long.toString(row.number())));
                facts.add(new Fact(student, Fact.Kind.TEAM, DelimitedTable.cell(row, group)));
            }
            if (!DelimitedTable.value(row, path).isEmpty()
                    || !DelimitedTable.cell(row, path).isEmpty() && Files.exists(existing(file, DelimitedTable.cell(row, path)))) {
                String place = place(row, path, DelimitedTable.cell(row, commit));
                Optional<Instant> submittedAt = time(row, DelimitedTable.cell(row, time));
                String origin = DelimitedTable.cell(row, commit).isEmpty()
                        ? DelimitedTable.cell(row, path)
                        : "git:" + DelimitedTable.cell(row, path) + "@" + DelimitedTable.cell(row, commit);
                deliveries.add(new Upload(whole, place, submittedAt, origin, 0, row.number()));
            }
        }
    }

    private static int known(DelimitedTable table, Set<Integer> known, String... names) {
        int column = table.column(names);
        known.add(column);
        return column;
    }

    /** A misspelled column would be one that nobody has: then nobody is late, and nobody is told. */
    private void tellUnknown(CsvRow header, Set<Integer> known) {
        List<String> unknown = new ArrayList<>();
        for (int i = 0; i < header.size(); i++) {
            String name = header.text(i).strip();
            if (!known.contains(i) && !name.isEmpty()) {
                unknown.add("\"%s\"%s".formatted(name, NearName.question(name.replace(' ', '_'), COLUMNS)));
            }
        }
        if (!unknown.isEmpty()) {
            remarks.say("%s has columns that are not used: %s".formatted(
                    file.getFileName(), String.join(", ", unknown)));
        }
    }

    /** What two rows say of somebody; the first one, if they do not agree. */
    private static Student together(Student one, Student other) {
        return new Student(
                one.id(),
                one.name().equals(one.id()) ? other.name() : one.name(),
                one.email().isEmpty() ? other.email() : one.email());
    }

    /** Paths of a roster begin where the roster lies. */
    private String place(CsvRow row, int column, String commit) throws IOException, UnusableDataException {
        // As it stands there: a cell for people has other blanks and other umlauts.
        String path = row.text(column).replaceAll("\\p{Cntrl}", "").strip();
        Matcher git = GIT_PATH.matcher(path);
        if (git.matches()) {
            return "git:" + repository(file, git.group(1)) + git.group(2);
        }
        Path resolved;
        try {
            resolved = unpacked(existing(file, path));
        } catch (InvalidPathException e) {
            throw new UnusableDataException(
                    "%s: row %d has the path \"%s\", which is not valid on this system".formatted(
                    file, row.number(), path));
        }
        if (!commit.isEmpty()) {
            return "git:" + resolved + "@" + commit;
        }
        List<DownloadFile> loose = looseFiles(resolved);
        if (!loose.isEmpty()) {
            return choice.of(loose).getLast();
        }
        DownloadFile upload = DownloadFile.of(Student.of(path), resolved);
        return SubmissionChoice.opened(upload).equals(List.of(upload))
                ? resolved.toString()
                : choice.of(List.of(upload)).getLast();
    }

    /** A path may lead into a download that is still packed: {@code download.zip/ada/project.zip}. */
    private Path unpacked(Path path) throws IOException, UnusableDataException {
        for (Path above = path.getParent(); above != null && !Files.isDirectory(above); above = above.getParent()) {
            if (Files.isRegularFile(above) && above.toString().toLowerCase(Locale.ROOT).endsWith(".zip")) {
                if (!unpacked.containsKey(above)) {
                    unpacked.put(above, archives.unpack(above));
                }
                return unpacked.get(above).resolve(above.relativize(path));
            }
        }
        return path;
    }

    /**
     * In a Moodle download without folders, the name that the folder would have stands for all of a student's files.
     */
    private static List<DownloadFile> looseFiles(Path path) throws IOException {
        if (Files.exists(path) || MoodleName.parse(String.valueOf(path.getFileName())).isEmpty()
                || !Files.isDirectory(path.getParent())) {
            return List.of();
        }
        String prefix = path.getFileName() + "_";
        return DownloadFolder.entries(path.getParent()).stream()
                .filter(file -> file.getFileName().toString().startsWith(prefix))
                .map(file -> new DownloadFile(
                        Student.of(prefix), file, file.getFileName().toString().substring(prefix.length()),
                        Optional.empty(), 0))
                .toList();
    }

    /** Spreadsheets and disks spell an umlaut in one or in two characters, each in their own way. */
    private static Path existing(Path file, String path) {
        Path typed = resolved(file, path);
        return Stream.of(path, Normalizer.normalize(path, Normalizer.Form.NFC),
                        Normalizer.normalize(path, Normalizer.Form.NFD), path.replace('\\', '/'))
                .map(spelling -> resolved(file, spelling))
                .filter(Files::exists)
                .findFirst()
                .orElse(typed);
    }

    private static Path resolved(Path file, String path) {
        return file.toAbsolutePath().resolveSibling(path).normalize();
    }

    private Optional<Instant> time(CsvRow row, String text) throws UnusableDataException {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(TimeText.read(text, zone).toInstant());
        } catch (TimeText.Unclear e) {
            throw new UnusableDataException("%s: row %d has the time \"%s\": %s%s".formatted(
                    file, row.number(), text, e.getMessage(),
                    e.lacksZone() ? ", or set the time zone, for example --time-zone Europe/Berlin" : ""));
        }
    }
}
