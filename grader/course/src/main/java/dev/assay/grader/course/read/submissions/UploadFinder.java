package dev.assay.grader.course.read.submissions;

import dev.assay.grader.course.ProcessEnd;
import dev.assay.grader.course.TemporaryFolder;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Upload;
import dev.assay.grader.course.people.Account;
import dev.assay.grader.course.read.table.DelimitedTable;
import dev.assay.grader.course.read.table.TableFile;
import dev.assay.grader.input.intake.DiskFailure;
import dev.assay.grader.input.io.Parallel;
import dev.assay.grader.input.io.UnpackedNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What a class has handed in, in the shapes that instructors have it in:
 *
 * <ul>
 *   <li>a folder with one folder or one archive for each student, called like the student;
 *   <li>what Canvas, Moodle, Blackboard, Gradescope, Google Forms or GitHub Classroom give, as it came or unpacked;
 *   <li>a roster, see {@link Roster}.
 * </ul>
 *
 * <p>Which attempt of a student is the latest depends on what the platform or the roster says of times and numbers, never
 * on the order in which a disk lists files.
 */
public final class UploadFinder implements AutoCloseable {
    private static final List<String> TABLES = List.of(".csv", ".tsv", ".xlsx");
    /** So many folders may lie around those of the students. */
    private static final int MOST_WRAPPERS = 5;

    private final List<Upload> deliveries = new ArrayList<>();
    private final List<Fact> facts = new ArrayList<>();
    private final Map<String, String> reassigned = new HashMap<>();
    private final Map<String, Student> students = new LinkedHashMap<>();
    private final Remarks remarks = new Remarks();
    private final TemporaryFolder temporary = new TemporaryFolder();
    private final UploadGrouping grouping;
    private final ClassArchive archives = new ClassArchive(temporary, remarks);
    private final List<Platform> platforms;
    private final DownloadOptions options;
    private final GitAttempts git;
    private Optional<String> rowError = Optional.empty();
    private Optional<String> repositoryPrefix = Optional.empty();

    private UploadFinder(DownloadOptions options) {
        this.options = options;
        this.grouping = new UploadGrouping(temporary, options.intake());
        this.git = new GitAttempts(options, remarks);
        // Canvas first: its names end with what a student has called the file, and that may look like another's.
        this.platforms = List.of(
                new OtherPlatforms(options),
                new Gradescope(), new Canvas(options.known()), new Blackboard(options),
                new Moodle(options.labId()), new GitHubClassroom(options), new GoogleForms(options));
    }

    /**
     * Finds the submissions for a lab of a course.
     *
     * @param place a folder, an archive or a table
     * @throws UnusableDataException if there are none in it, or it does not fit the worksheet
     */
    public static UploadFinder read(Path place, DownloadOptions options) throws IOException, UnusableDataException {
        UploadFinder finder = new UploadFinder(options);
        try {
            finder.find(place);
            return finder;
        } catch (IOException | UnusableDataException | RuntimeException e) {
            ProcessEnd.stopIfNear();
            finder.close();
            throw e;
        }
    }

    private void find(Path place) throws IOException, UnusableDataException {
        String name = place.getFileName() == null ? "" : place.getFileName().toString().toLowerCase(Locale.ROOT);
        if (Files.isDirectory(place)) {
            folder(place, "");
        } else if (Files.isRegularFile(place) && FileNames.isArchive(name)) {
            folder(archives.unpack(place, ""), FileNames.stem(place.getFileName().toString()));
        } else if (TableFile.of(place).exists() && DelimitedTable.isNamedLikeOne(place)) {
            if (options.worksheet().isPresent()) {
                throw new UnusableDataException(
                        "%s is a table; with a worksheet, name Moodle's download as the lab's submissions instead"
                                .formatted(place));
            }
            Roster roster = new Roster(place, options, grouping, archives, remarks);
            rowError = roster.firstError();
            students.putAll(roster.students());
            facts.addAll(roster.facts());
            addAll(roster.uploads(), git::ofRow);
        } else {
            throw new UnusableDataException("%s is not a folder, an archive or a .csv submission list".formatted(place));
        }
        if (deliveries.isEmpty() && students.isEmpty()) {
            throw new UnusableDataException(
                    "%s contains no submissions; it needs one folder or .zip for each student".formatted(place));
        }
        students.values().forEach(this::checkId);
    }

    /** An id that the store has under another name and address must not give this student that person's grades. */
    private void checkId(Student student) {
        options.known().owner(student.id()).stream()
                .flatMap(person -> person.accounts().stream())
                .filter(account -> account.key().equals(student.id()))
                .filter(account -> account.contradicts(Account.of(student).name(), student.email()))
                .forEach(account -> {
                    reassigned.put(student.id(), student.email());
                    remarks.say(("the id %s belongs to %s <%s>, so %s is stored as %s; if they are one person, join"
                            + " them with `assay class link`")
                            .formatted(student.id(), account.name(), account.email(), student.name(), student.email()));
                });
    }

    private Student stored(Student student) {
        return reassigned.containsKey(student.id()) ? withId(student, reassigned.get(student.id())) : student;
    }

    private static Student withId(Student student, String id) {
        return new Student(id, student.name().equals(student.id()) ? id : student.name(), student.email());
    }

    /** The uploads in the order of the roster or of names. Of a student's uploads without a time, the latest is last. */
    public List<Upload> uploads() {
        return deliveries.stream()
                .map(one -> new Upload(
                        stored(one.student()), one.path(), one.submittedAt(),
                        one.origin(),
                        one.sequence(), one.line()))
                .toList();
    }

    /** What the download says about its accounts. */
    public List<Fact> facts() {
        List<Fact> all = new ArrayList<>(remarks.skipped());
        students.values().forEach(student -> all.addAll(Fact.of(stored(student))));
        List<Fact> stated = new ArrayList<>(facts);
        git.facts().forEach(stated::add);
        // Students who were given the same file are a group, as on Gradescope.
        deliveries.stream().collect(Collectors.groupingBy(one -> one.path())).values().stream()
                .filter(same -> same.stream().map(one -> one.student().id()).distinct().count() > 1)
                .flatMap(List::stream)
                .forEach(one -> stated.add(
                        new Fact(one.student().id(), Fact.Kind.GROUP, "submitters of " + one.origin())));
        stated.forEach(fact ->
                all.add(new Fact(reassigned.getOrDefault(fact.account(), fact.account()), fact.kind(), fact.value())));
        return all;
    }

    /** Where the sources that its {@link CloneFinding}s name can be read, by their digests. */
    public Map<String, String> otherSources() {
        return git.otherSources();
    }

    /**
     * Refuses a roster with a row that cannot be used, for callers that cannot withhold that student's grade.
     *
     * @throws UnusableDataException with the first such row
     */
    public void requireAllRows() throws UnusableDataException {
        if (rowError.isPresent()) {
            throw new UnusableDataException(rowError.get());
        }
    }

    /** What preceded the account in the names of all repositories; empty if there were none, or it varied. */
    public Optional<String> repositoryPrefix() {
        return repositoryPrefix;
    }

    /** What there is to say about the download: what was passed over, and what it does not tell. */
    public List<String> remarks() {
        return remarks.all(true);
    }

    /** The same without what the calculation reports as a problem if it matters for a grade. */
    public List<String> remarksExceptProblems() {
        return remarks.all(false);
    }

    /** @param archive what the archive is called that was unpacked into the folder; empty if there was none */
    private void folder(Path top, String archive) throws IOException, UnusableDataException {
        Path folder = top;
        for (int i = 0; ; i++) {
            if (isProject(folder)) {
                String message = "%s is a single submission; grade it with `assay grade LAB PATH`".formatted(folder);
                throw archive.isEmpty()
                        ? new UnusableDataException(message)
                        : UnusableDataException.withoutSubject(message);
            }
            DownloadFolder download = read(folder);
            if (download.uploads().isEmpty() && download.students().isEmpty() && i < MOST_WRAPPERS) {
                Optional<Path> inner = inner(folder, archive);
                if (inner.isPresent()) {
                    download.rest().stream().filter(one -> !one.equals(inner.get())).forEach(this::passOver);
                    folder = inner.get();
                    continue;
                }
            }
            for (Path entry : download.rest()) {
                String name = UnpackedNames.of(entry);
                if (Files.isDirectory(entry) || FileNames.isArchive(entry)) {
                    String id = Files.isDirectory(entry) ? name : FileNames.stem(name);
                    download.take(entry, DownloadFile.of(Student.of(id), entry));
                    if (id.contains(" - ")) {
                        // Beside other files, the same name is read as one of Google Forms.
                        download.note(new Fact(id, Fact.Kind.ALIAS, Identifier.file(options.labId(), id)));
                    }
                } else {
                    passOver(entry);
                }
            }
            add(download);
            return;
        }
    }

    private DownloadFolder read(Path folder) throws IOException, UnusableDataException {
        DownloadFolder download = new DownloadFolder(folder, remarks);
        for (Platform platform : platforms) {
            platform.read(download);
        }
        return download;
    }

    private void passOver(Path entry) {
        String name = UnpackedNames.of(entry);
        remarks.skip(name, TABLES.stream().anyMatch(name.toLowerCase(Locale.ROOT)::endsWith)
                ? "skipped, because it is not a submission; if it is a submission list, add it to submissions in the course file"
                : "skipped, because it is not a submission");
    }

    private void add(DownloadFolder download) throws IOException, UnusableDataException {
        record Moment(String student, Optional<Instant> time) {}
        List<DownloadFile> uploads = options.worksheet().isEmpty()
                ? download.uploads()
                : new WorksheetJoin(options.worksheet().get(), options, download).uploads();
        download.students().forEach(student -> students.putIfAbsent(student.id(), student));
        facts.addAll(download.facts());
        repositoryPrefix = download.repositoryPrefixes().stream()
                .filter(prefix -> !prefix.isEmpty() && download.repositoryPrefixes().size() == 1)
                .findFirst();
        Map<Moment, List<DownloadFile>> attempts = new LinkedHashMap<>();
        for (DownloadFile upload : uploads) {
            facts.addAll(archives.doubts(upload.student().id(), upload.path()));
            students.putIfAbsent(upload.student().id(), upload.student());
            attempts.computeIfAbsent(
                    new Moment(upload.student().id(), upload.submittedAt()), unused -> new ArrayList<>()).add(upload);
        }
        List<Upload> found = new ArrayList<>();
        for (List<DownloadFile> together : attempts.values()) {
            for (UploadGrouping.Group group : grouping.of(together)) {
                DownloadFile upload =
                        together.stream().filter(one -> group.main().startsWith(one.path())).findFirst().orElseThrow();
                found.add(new Upload(
                        upload.student(),
                        group.path(),
                        upload.submittedAt(),
                        UnpackedNames.of(upload.path()),
                        upload.number(),
                        0));
            }
        }
        addAll(found, one -> Identifier.parse(one.student().id()).kind() == Identifier.Kind.GITHUB
                ? git.ofClone(one)
                : List.of(one));
    }

    private void addAll(List<Upload> found, Function<Upload, List<Upload>> attempts) {
        Parallel.map(found, Runtime.getRuntime().availableProcessors(), one -> {
                    try {
                        return attempts.apply(one);
                    } catch (RuntimeException | Error failure) {
                        DiskFailure.throwIfCauseOf(failure);
                        remarks.say(one.origin(), "its commits cannot be listed, so it has no submission time: "
                                + failure);
                        return List.of(one);
                    }
                })
                .forEach(deliveries::addAll);
    }

    /**
     * The folder in which those of the students lie, if there is one around them: archives have one, and so has whatever
     * somebody has packed again. The only student of a class is none.
     */
    private Optional<Path> inner(Path folder, String archive) throws IOException, UnusableDataException {
        List<Path> entries = DownloadFolder.entries(folder);
        List<Path> folders = entries.stream().filter(Files::isDirectory).filter(Files::isReadable).toList();
        if (folders.size() != 1 || isProject(folders.getFirst())
                || entries.stream().anyMatch(FileNames::isArchive)) {
            return Optional.empty();
        }
        Path inner = folders.getFirst();
        List<Path> inside = DownloadFolder.entries(inner);
        boolean hasLabFolder = !options.labId().isEmpty() && isProject(inner.resolve(options.labId()));
        if (hasLabFolder || inside.stream().anyMatch(one -> FileNames.isSource(UnpackedNames.of(one)))) {
            return Optional.empty();
        }
        long submissions = inside.stream()
                .filter(one -> Files.isDirectory(one) || FileNames.isArchive(one))
                .count();
        boolean isPackedFolder = UnpackedNames.of(inner).equals(archive) && submissions > 0;
        boolean isWrapper = submissions > 1 || isPackedFolder || !probe(inner).isEmpty()
                || inner(inner, archive).isPresent();
        return isWrapper ? Optional.of(inner) : Optional.empty();
    }

    /** What platforms would find there, without a word about it. */
    private List<DownloadFile> probe(Path folder) throws IOException, UnusableDataException {
        DownloadFolder download = new DownloadFolder(folder, new Remarks());
        for (Platform platform : platforms) {
            platform.read(download);
        }
        return download.uploads();
    }

    private static boolean isProject(Path folder) {
        return Files.exists(folder.resolve("src"))
                || Files.exists(folder.resolve("pom.xml"))
                || Files.exists(folder.resolve("build.gradle"));
    }

    /** Deletes what was unpacked. */
    @Override
    public void close() {
        temporary.close();
    }
}
