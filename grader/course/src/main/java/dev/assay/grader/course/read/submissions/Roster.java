package dev.assay.grader.course.read.submissions;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Upload;
import dev.assay.grader.course.people.Account;
import dev.assay.grader.course.read.DoubtfulRows;
import dev.assay.grader.course.read.MoodleWorksheet;
import dev.assay.grader.course.read.table.Columns;
import dev.assay.grader.course.read.table.CsvRow;
import dev.assay.grader.course.read.table.DelimitedTable;
import dev.assay.grader.course.read.table.TimeText;
import dev.assay.grader.input.io.UnpackedNames;
import dev.assay.grader.input.io.UserPath;
import dev.assay.grader.input.lab.NearName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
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
public final class Roster {
    private static final List<String> STUDENT = Stream.of(
                    List.of("student", "id", "login", "username", "github username", "student id", "sid", "user id",
                            "sis login id", "email", "email address"),
                    Columns.IDS, Columns.EMAIL)
            .flatMap(List::stream).toList();
    private static final List<String> PATH = List.of(
        "path", "submission", "folder", "file", "directory", "repository", "student repository name");
    private static final List<String> TIME = List.of(
        "submitted_at", "time", "submitted", "submission time", "submission timestamp", "submission date",
        "date submitted", "last modified (submission)");
    private static final List<String> COMMIT = List.of("commit", "revision", "commit id", "commit hash", "sha");
    private static final List<String> COLUMNS =
            List.of("student", "path", "name", "email", "submitted_at", "commit", "group");
    private static final Pattern INTO_ZIP = Pattern.compile("(?i)\\.zip(?=[/\\\\].)");
    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");
    private static final Pattern GIT_PATH = Pattern.compile("git:(.+?)((?:@[^@]*)?)");

    private final Path file;
    private final UploadGrouping grouping;
    private final Set<Path> listed = new HashSet<>();
    private final DelimitedTable table;
    private final Remarks remarks;
    private final Map<String, Student> students = new LinkedHashMap<>();
    private final List<Upload> deliveries = new ArrayList<>();
    private final List<Fact> facts = new ArrayList<>();
    private final ClassArchive archives;
    private final Map<Path, List<DownloadFile>> downloads = new HashMap<>();
    private final Map<Path, String> assembled = new HashMap<>();
    private final DownloadOptions options;
    private final DoubtfulRows doubts;

    /**
     * Reads a roster.
     *
     * @param choice decides where a path leads to a folder with several files
     * @throws UnusableDataException if it is none, or no row with a submission can be used
     */
    Roster(Path file, DownloadOptions options, UploadGrouping grouping, ClassArchive archives, Remarks remarks)
            throws IOException, UnusableDataException {
        this.archives = archives;
        this.file = file;
        this.options = options;
        this.grouping = grouping;
        this.remarks = remarks;
        table = headed(file);
        doubts = new DoubtfulRows(table, remarks::say);
        read(table);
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

    Optional<String> firstError() {
        return doubts.firstError();
    }

    /** The files and folders that a roster points to, without unpacking anything. They need not exist. */
    static Set<Path> uploads(Path file) throws IOException, UnusableDataException {
        return uploads(file, headed(file));
    }

    static Set<Path> uploads(Path file, DelimitedTable table) throws IOException {
        int column = table.column(PATH);
        Set<Path> uploads = new LinkedHashSet<>();
        for (CsvRow row : table.body()) {
            if (DelimitedTable.value(row, column).isEmpty()) {
                continue;
            }
            String text = CONTROL.matcher(row.text(column)).replaceAll("").strip();
            text = text.substring(0, endOnDisk(file, text));
            Matcher git = GIT_PATH.matcher(text);
            if (UserPath.ifValid(git.matches() ? git.group(1) : text).isEmpty()) {
                continue; // Reading the row reports it.
            }
            Path path = git.matches() ? repository(file, git.group(1)) : existing(file, text);
            if (Files.exists(path)) {
                uploads.add(path);
                continue;
            }
            looseFiles(path).forEach(upload -> uploads.add(upload.path()));
            uploads.add(Stream.iterate(path, Objects::nonNull, Path::getParent).filter(Files::exists).findFirst()
                    .filter(Files::isRegularFile).orElse(path));
        }
        return uploads;
    }

    /** The {@code .git} folders above the rows that name a revision of a folder inside a clone. They have its refs. */
    static Set<Path> enclosingRepositories(Path file, DelimitedTable table) {
        int column = table.column(PATH);
        int commit = table.column(COMMIT);
        Set<Path> repositories = new LinkedHashSet<>();
        for (CsvRow row : table.body()) {
            String text = CONTROL.matcher(row.text(column)).replaceAll("").strip();
            Matcher git = GIT_PATH.matcher(text);
            boolean isRevision = git.matches() || !DelimitedTable.cell(row, commit).isEmpty();
            if (isRevision && UserPath.ifValid(git.matches() ? git.group(1) : text).isPresent()) {
                Path folder = (git.matches() ? repository(file, git.group(1)) : existing(file, text)).toAbsolutePath().normalize();
                Stream.iterate(folder, Objects::nonNull, Path::getParent)
                        .filter(top -> Files.exists(top.resolve(".git")))
                        .findFirst()
                        .filter(top -> !top.equals(folder) && !Files.isDirectory(folder.resolve("refs")))
                        .ifPresent(top -> repositories.add(top.resolve(".git")));
            }
        }
        return repositories;
    }

    /** The student's id and the path of each row, as they are written. */
    public static List<Map.Entry<String, String>> paths(Path file) throws IOException, UnusableDataException {
        DelimitedTable table = headed(file);
        int id = table.column(STUDENT);
        int path = table.column(PATH);
        return table.body().stream().map(row -> Map.entry(DelimitedTable.cell(row, id), DelimitedTable.cell(row, path))).toList();
    }

    /** A repository is looked up in the working directory first, and then next to the roster. */
    private static Path repository(Path file, String path) {
        return Files.exists(Path.of(path)) || !Files.exists(existing(file, path)) ? Path.of(path) : existing(file, path);
    }

    /** The table from its header on, or an {@link UnusableDataException} that says which column is missing. */
    public static DelimitedTable headed(Path file) throws IOException, UnusableDataException {
        DelimitedTable table = DelimitedTable.read(file);
        Optional<DelimitedTable> found = table.fromHeader(rest -> rest.column(STUDENT) >= 0 && rest.column(PATH) >= 0);
        if (found.isPresent()) {
            return found.get();
        }
        if (MoodleWorksheet.isOne(file)) {
            throw new UnusableDataException(
                    "%s is a Moodle grading worksheet; in the course file, name the .zip as the lab's submissions and this file as its worksheet"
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
        Set<Integer> known = new HashSet<>();
        int id = known(table, known, STUDENT);
        int path = known(table, known, PATH);
        int name = known(table, known, Columns.NAME);
        int first = known(table, known, Columns.FIRST_NAME);
        int last = known(table, known, Columns.LAST_NAME);
        int email = known(table, known, Columns.EMAIL);
        int time = known(table, known, TIME);
        int commit = known(table, known, COMMIT);
        int group = known(table, known, Columns.GROUP);
        tellUnknown(table.rows().getFirst(), known);
        if (table.rows().size() == 1) {
            throw new UnusableDataException("%s has only a header; add a row for each student".formatted(file));
        }
        List<CsvRow> body = table.body();
        TimeText.Order order = TimeText.Order.of(body.stream().map(row -> row.text(time))).or(options.dateOrder());
        String above = "";
        for (CsvRow row : body) {
            String student = DelimitedTable.cell(row, id);
            if (student.isEmpty() || DelimitedTable.formulaError(row, List.of(id)).isPresent()) {
                if (DelimitedTable.value(row, path).isEmpty()) {
                    remarks.say("%s: skipped row %d, which has no student id and no path".formatted(file, row.number()));
                } else {
                    // It may be another attempt of the student above, whose id was in a merged cell.
                    doubts.reject(above, row, "has no student id; add it, even if it is that of the row above");
                }
                continue;
            }
            Optional<String> mangled = DelimitedTable.mangledId(student, key -> options.known().owner(key).isPresent());
            if (mangled.isPresent()) {
                doubts.reject(above, row, mangled.get());
                continue;
            }
            above = student;
            String called = !DelimitedTable.cell(row, name).isEmpty() ? DelimitedTable.cell(row, name)
                    : (DelimitedTable.cell(row, first) + " " + DelimitedTable.cell(row, last)).strip();
            Student stated = new Student(student, called.isEmpty() ? student : called, DelimitedTable.cell(row, email));
            if (students.containsKey(student) && Account.of(students.get(student)).contradicts(called, stated.email())) {
                doubts.reject(student, row, "gives the id %s to %s, and an earlier row gives it to %s; correct one of the two rows"
                        .formatted(student, called, students.get(student).name()));
                continue;
            }
            boolean isFirstRow = !students.containsKey(student);
            Student whole = students.merge(student, stated, Roster::together);
            Optional<String> error = DelimitedTable.formulaError(row, List.of(path, time, commit, group));
            if (error.isPresent()) {
                doubts.reject(student, row, "has " + error.get());
                continue;
            }
            if (!DelimitedTable.value(row, group).isEmpty()) {
                facts.add(new Fact(student, Fact.Kind.TEAM_PLACE, Long.toString(row.number())));
                facts.add(new Fact(student, Fact.Kind.TEAM, DelimitedTable.cell(row, group)));
            } else if (isFirstRow) {
                doubts.checkGroup(student, row);
            }
            try {
                if (!DelimitedTable.value(row, path).isEmpty()
                        || !DelimitedTable.cell(row, path).isEmpty() && Files.exists(existing(file, DelimitedTable.cell(row, path)))) {
                    String place = place(student, row, path, DelimitedTable.cell(row, commit));
                    Optional<Instant> submittedAt = DelimitedTable.cell(row, time).isEmpty()
                            ? Optional.empty()
                            : Optional.of(TimeText.read(DelimitedTable.cell(row, time), options.zone(), order).toInstant());
                    String origin = DelimitedTable.cell(row, commit).isEmpty()
                            ? DelimitedTable.cell(row, path)
                            : "git:" + DelimitedTable.cell(row, path) + "@" + DelimitedTable.cell(row, commit);
                    deliveries.add(new Upload(whole, place, submittedAt, origin, 0, row.number()));
                }
            } catch (InvalidPathException e) {
                doubts.reject(student, row, "has the path \"%s\", which is not valid on this system".formatted(row.text(path)));
            } catch (TimeText.Unclear e) {
                doubts.reject(student, row, "has the time \"%s\": %s%s".formatted(
                        DelimitedTable.cell(row, time), e.offeringOrder(),
                        e.lacksZone() ? ", or set timeZone in the course file, for example to Europe/Berlin" : ""));
            }
        }
        if (deliveries.isEmpty() && doubts.firstError().isPresent()) {
            throw new UnusableDataException(doubts.firstError().get());
        }
        // A row without an id and without a row above it goes with the first student.
        doubts.facts().forEach(fact -> facts.add(fact.account().isEmpty()
                ? new Fact(students.keySet().iterator().next(), fact.kind(), fact.value())
                : fact));
    }

    private static int known(DelimitedTable table, Set<Integer> known, List<String> names) {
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
    private String place(String student, CsvRow row, int column, String commit) throws IOException, UnusableDataException {
        // As it stands there: a cell for people has other blanks and other umlauts.
        String path = CONTROL.matcher(row.text(column)).replaceAll("").strip();
        Matcher git = GIT_PATH.matcher(path);
        if (git.matches()) {
            return "git:" + repository(file, git.group(1)) + git.group(2);
        }
        int end = endOnDisk(file, path);
        Path resolved = existing(file, path.substring(0, end));
        if (end < path.length()) {
            resolved = archives.unpack(resolved, path.substring(end).replace('\\', '/'));
            facts.addAll(archives.doubts(student, resolved));
        }
        if (!commit.isEmpty()) {
            return "git:" + resolved + "@" + commit;
        }
        List<DownloadFile> loose = looseFiles(resolved);
        if (!loose.isEmpty()) {
            return grouping.ofRow(loose, resolved);
        }
        if (!assembled.containsKey(resolved)) {
            List<DownloadFile> together = Files.isRegularFile(resolved) ? uploadedWith(resolved)
                    : Files.isDirectory(resolved) ? List.of(DownloadFile.of(Student.of(path), resolved)) : List.of();
            assembled.put(resolved, together.isEmpty() ? resolved.toString() : grouping.ofRow(together, resolved));
        }
        return assembled.get(resolved);
    }

    /**
     * A file that a platform has renamed stands for all files of its attempt. An archive and a file with another row are
     * different attempts. Empty for any other file.
     */
    private List<DownloadFile> uploadedWith(Path source) throws IOException, UnusableDataException {
        if (!downloads.containsKey(source.getParent())) {
            DownloadFolder folder = new DownloadFolder(source.getParent(), new Remarks());
            for (Platform platform : List.of(new Canvas(options.known()), new Blackboard(options),
                    new Moodle(options.labId()), new GoogleForms(options))) {
                platform.read(folder);
            }
            downloads.put(source.getParent(), folder.uploads());
        }
        List<DownloadFile> all = downloads.get(source.getParent());
        if (listed.isEmpty() && !all.isEmpty()) {
            listed.addAll(uploads(file, table));
        }
        return all.stream().filter(named -> named.path().equals(source))
                .flatMap(named -> all.stream()
                        .filter(one -> one.student().equals(named.student()) && one.submittedAt().equals(named.submittedAt()))
                        .filter(one -> one.equals(named) || !listed.contains(one.path())
                                || (FileNames.isSource(one.name()) && FileNames.isSource(named.name())))
                        .filter(one -> one.number() <= named.number()
                                || !FileNames.original(one.name()).equals(FileNames.original(named.name()))))
                .toList();
    }

    /** A path may lead into a download that is still packed: {@code download.zip/ada/project.zip}. */
    private static int endOnDisk(Path file, String path) {
        if (!INTO_ZIP.matcher(path).find()) {
            return path.length();
        }
        return INTO_ZIP.matcher(path).results().map(zip -> path.substring(0, zip.end()))
                .filter(zip -> UserPath.ifValid(zip).isPresent() && Files.isRegularFile(existing(file, zip)))
                .findFirst().orElse(path).length();
    }

    /**
     * In a Moodle download without folders, the name that the folder would have stands for all of a student's files.
     */
    private static List<DownloadFile> looseFiles(Path path) throws IOException {
        if (Files.exists(path) || MoodleName.parse(UnpackedNames.of(path)).isEmpty()
                || !Files.isDirectory(path.getParent())) {
            return List.of();
        }
        String prefix = UnpackedNames.of(path) + "_";
        return DownloadFolder.entries(path.getParent()).stream()
                .filter(file -> UnpackedNames.of(file).startsWith(prefix))
                .map(file -> new DownloadFile(
                        Student.of(prefix), file, UnpackedNames.of(file).substring(prefix.length()),
                        Optional.empty(), 0))
                .toList();
    }

    /** Spreadsheets and disks spell an umlaut in one or in two characters, each in their own way. */
    private static Path existing(Path file, String path) {
        Path typed = resolved(file, path);
        return Files.exists(typed) ? typed : Stream.of(Normalizer.normalize(path, Normalizer.Form.NFC),
                        Normalizer.normalize(path, Normalizer.Form.NFD), path.replace('\\', '/'))
                .map(spelling -> resolved(file, spelling))
                .filter(Files::exists)
                .findFirst()
                .orElse(typed);
    }

    private static Path resolved(Path file, String path) {
        return file.toAbsolutePath().resolveSibling(UserPath.of(path)).normalize();
    }
}
