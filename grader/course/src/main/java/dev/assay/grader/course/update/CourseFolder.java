package dev.assay.grader.course.update;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.ProblemType;
import dev.assay.grader.course.convert.Conversion;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Place;
import dev.assay.grader.course.model.Reading;
import dev.assay.grader.course.model.Revision;
import dev.assay.grader.course.model.Rubric;
import dev.assay.grader.course.model.RubricItem;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.read.ClassListFile;
import dev.assay.grader.course.read.CourseJson;
import dev.assay.grader.course.read.RubricFile;
import dev.assay.grader.course.read.table.TableFile;
import dev.assay.grader.input.intake.DiskFailure;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.io.Sha256;
import dev.assay.grader.input.lab.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records the course file, the class lists, the groups and the rubrics whenever they have changed. A file that cannot
 * be read never counts as empty: its previous revision stays, and a problem is recorded.
 */
public final class CourseFolder {
    private final CourseFile course;
    private final Gradebook book;
    private final Consumer<String> say;
    private final List<Revision> revisions;
    private Runnable beforeFirstChange;
    private boolean hasInvalidFile;

    /** @param say gets a message for each file that is read */
    public CourseFolder(CourseFile course, Gradebook book, Consumer<String> say) {
        this.course = course;
        this.book = book;
        this.say = say;
        revisions = new ArrayList<>(book.store().readings().revisions());
    }

    /**
     * Records what has changed. May be called once.
     *
     * @throws UnusableDataException if a class list cannot be read, or if
     *     an assignment with submissions now names another lab, or formerly names a separate assignment
     */
    public void recordStatements(Runnable beforeFirstChange) throws IOException, UnusableDataException {
        this.beforeFirstChange = beforeFirstChange;
        recordLabIds();
        for (String name : course.labs().keySet()) {
            for (String former : course.labs().get(name).formerly()) {
                rename(former, name);
            }
        }
        recordFirstCourseFile();
        String text = courseText();
        changed("", Source.Role.COURSE, digest(text), List.of(course.file()))
                .ifPresent(revision -> add(revision, text, List.of()));
        recordLists("", Source.Role.CLASS_LIST, course.classLists());
        for (Map.Entry<String, CourseFile.LabSettings> lab : course.labs().entrySet()) {
            String id = lab.getKey();
            List<Path> groups = lab.getValue().groups();
            recordProblem(
                    id, ProblemType.UNREAD_GROUPS, failure(groups, () -> recordLists(id, Source.Role.GROUPS, groups)));
            List<Path> awaited = awaitedRubrics(id, lab.getValue().rubric());
            List<Path> rubric = lab.getValue().rubric().stream()
                    .filter(file -> !awaited.contains(file))
                    .toList();
            recordIfChanged(
                    id,
                    Setting.AWAITED_RUBRICS,
                    awaited.stream().map(this::name).collect(Collectors.joining("\n")));
            recordProblem(id, ProblemType.UNREAD_RUBRIC, failure(rubric, () -> recordRubric(id, rubric)));
        }
    }

    /** Only the files of one lab are stored from a submission, so regrading them as another lab would give zeros. */
    private void recordLabIds() throws UnusableDataException {
        for (String name : course.labs().keySet()) {
            String recorded = book.history()
                    .setting(/* labId= */ name, /* name= */ Setting.LAB_ID)
                    .orElse(name);
            if (recorded.equals(course.labOf(name))) {
                continue;
            }
            if (hasSubmissions(name)) {
                throw new UnusableDataException(
                        ("labs.%s has submissions for the lab %s, but now assigns %s; restore \"lab\": \"%s\","
                                        + " or give the new assignment another name")
                                .formatted(name, recorded, course.labOf(name), recorded));
            }
            book.history().record(/* labId= */ name, /* name= */ Setting.LAB_ID, course.labOf(name));
        }
    }

    private boolean hasSubmissions(String name) {
        return book.store().readings().runs().stream()
                .anyMatch(run -> run.labId().equals(name) && run.submissions() > 0);
    }

    private void rename(String former, String name) throws UnusableDataException {
        if (!book.store().renaming().isRecorded(former)) {
            return;
        }
        // Two joined histories cannot be separated again.
        if (!book.ledger().labOf(former).equals(course.labOf(name))
                || (book.ledger().origins().wereListedTogether(former, name) && hasSubmissions(name))) {
            throw new UnusableDataException(
                    "labs.%s.formerly names %s, which was a separate assignment of the lab %s; remove it from formerly"
                            .formatted(name, former, book.ledger().labOf(former)));
        }
        beforeChange();
        book.store().renaming().move(former, name);
        revisions.clear();
        revisions.addAll(book.store().readings().revisions());
        say.accept("renamed %s to %s, with its attempts and corrections".formatted(former, name));
    }

    /** A database can have grades from before its first course file, which then count as having followed that file. */
    public void recordFirstCourseFile() throws IOException {
        if (revisions("", Source.Role.COURSE).isEmpty()) {
            String text = courseText();
            revisions.add(changed("", Source.Role.COURSE, digest(text), List.of(course.file()))
                    .orElseThrow());
            book.store().readings().add(revisions.getLast(), text, List.of());
        }
        Conversion.complete(book.store());
    }

    private String courseText() throws IOException {
        return CourseJson.forStorage(TextFile.read(course.file()).text());
    }

    /** Whether a file exists, but could not be used. */
    public boolean hasInvalidFile() {
        return hasInvalidFile;
    }

    /** The submissions of a lab that the course lists. */
    public LabSubmissions submissions(String labId) {
        return new LabSubmissions(this, course, labId, book, say);
    }

    /** The overrides, course key and sources of a lab that the course lists. */
    public SettingFiles settingFiles(String labId) {
        return new SettingFiles(this, course, labId, book);
    }

    /**
     * Records a problem for each lab that {@code class update} has work to do for.
     *
     * @param packs where to look for a lab, before the folder that it was last graded from
     * @return what to tell staff about the labs and overrides that have changed, or {@linkplain LabVersions were replaced}
     */
    public List<String> checkIsCurrent(List<Path> packs) throws IOException {
        List<String> notices = new ArrayList<>();
        for (String labId : course.labs().keySet()) {
            submissions(labId).check();
            notices.addAll(settingFiles(labId).check(packs));
        }
        return notices;
    }

    private void recordLists(String labId, Source.Role role, List<Path> files)
            throws IOException, UnusableDataException {
        // The first deadline of a section makes Assay read an unchanged class list again.
        boolean areDeclared =
                role == Source.Role.CLASS_LIST && !course.policy().sections().isEmpty();
        boolean withSections = areDeclared
                || (role == Source.Role.CLASS_LIST
                        && course.labs().values().stream()
                                .anyMatch(lab -> !lab.sectionDue().isEmpty()));
        String suffix = areDeclared ? " with declared sections" : withSections ? " with sections" : "";
        Optional<Revision> revision = changed(labId, role, digest(files) + suffix, files);
        boolean groupsAreSections = areDeclared || (withSections && files.size() == 1);
        if (revision.isEmpty() || (!withSections && wereImportedByEarlierRelease(labId, role, files))) {
            return;
        }
        List<Reading> readings = new ArrayList<>();
        for (Path file : files) {
            readings.add(ClassListFile.read(
                    file,
                    Source.of(labId, role, name(file), Optional.empty()),
                    groupsAreSections,
                    book.listedAccounts(),
                    say));
        }
        add(revision.get(), "", readings);
        for (Reading reading : readings) {
            long count = reading.facts().stream().map(Fact::account).distinct().count();
            say.accept("imported %s from %s"
                    .formatted(Wording.count(count, "student"), reading.source().name()));
        }
    }

    /** The imports of version 0.1.0 keep their meaning until a file changes or the lab uses a newer field. */
    private boolean wereImportedByEarlierRelease(String labId, Source.Role role, List<Path> files)
            throws IOException, UnusableDataException {
        if (!revisions(labId, role).isEmpty()
                || course.lab(labId)
                        .filter(CourseFile.LabSettings::hasGradingFields)
                        .isPresent()) {
            return false;
        }
        for (Path file : files) {
            if (!book.history()
                    .setting(labId, "imported " + file.getFileName())
                    .equals(Optional.of(Sha256.hex(TableFile.of(file).bytes())))) {
                return false;
            }
        }
        return true;
    }

    /**
     * The files that markers have not delivered yet. There are none while a file that was read before is gone, because
     * a missing file may then be that one under a mistyped name.
     */
    private List<Path> awaitedRubrics(String labId, List<Path> files) {
        List<Path> missing = files.stream()
                .filter(file -> !Files.exists(TableFile.of(file).file()))
                .toList();
        if (missing.isEmpty() || revisions(labId, Source.Role.RUBRIC).isEmpty()) {
            return missing;
        }
        List<String> present = files.stream()
                .filter(file -> !missing.contains(file))
                .map(this::name)
                .toList();
        Rubric last = book.ledger().rubrics().get(labId);
        return present.containsAll(last.files()) ? missing : List.of();
    }

    private List<RubricItem> declaredItems(String labId) {
        return RubricItem.declared(
                course.labs().get(labId).items(), book.history().setting(labId, Setting.RUBRIC_ITEMS));
    }

    /** Adds the items of the other labs that share a sheet with this one, as ignored ones. */
    private List<RubricItem> withSharedItems(List<RubricItem> own, List<Path> files) {
        List<RubricItem> items = new ArrayList<>(own);
        course.labs().keySet().stream()
                .filter(other -> RubricItem.areDeclared(own)
                        && !Collections.disjoint(course.labs().get(other).rubric(), files))
                .flatMap(other -> course.labs().get(other).items().stream())
                .filter(item -> RubricItem.find(items, item.name()).isEmpty())
                .forEachOrdered(item -> items.add(RubricItem.named(item.name(), RubricItem.Kind.IGNORED)));
        return items;
    }

    private void recordRubric(String labId, List<Path> files) throws IOException, UnusableDataException {
        // Stored items never change, so only those of the course file are part of the digest.
        List<RubricItem> stated = withSharedItems(course.labs().get(labId).items(), files);
        List<?> declaration = RubricItem.areDeclared(stated)
                ? stated
                : stated.stream().map(RubricItem::name).toList();
        Optional<Revision> revision = changed(
                labId,
                Source.Role.RUBRIC,
                stated.isEmpty() ? digest(files) : digest(digest(files) + declaration),
                files);
        if (revision.isEmpty()) {
            return;
        }
        List<RubricItem> items = withSharedItems(declaredItems(labId), files);
        List<Rubric.Row> rows = new ArrayList<>();
        List<Rubric.Flaw> flaws = new ArrayList<>();
        for (Path file : files) {
            Rubric all = RubricFile.read(file, name(file), labId, course.labs().keySet(), items, say);
            say.accept("%s: read %s, with the items %s"
                    .formatted(
                            labId,
                            name(file),
                            all.rows().stream().map(Rubric.Row::item).distinct().toList()));
            all.rows().stream().filter(row -> row.labId().equals(labId)).forEach(rows::add);
            all.flaws().stream()
                    .filter(flaw -> flaw.cell().labId().equals(labId))
                    .forEach(flaws::add);
            all.rows().stream()
                    .map(Rubric.Row::labId)
                    .distinct()
                    .filter(other -> !course.labs().get(other).rubric().contains(file))
                    .forEach(other ->
                            say.accept("%s: the rows for %s do not count until that lab's rubric names this file"
                                    .formatted(name(file), other)));
        }
        add(revision.get(), new Rubric(files.stream().map(this::name).toList(), rows, flaws).toJson(), List.of());
    }

    private void beforeChange() {
        beforeFirstChange.run();
        beforeFirstChange = () -> {};
    }

    private void add(Revision revision, String content, List<Reading> readings) {
        beforeChange();
        book.store().readings().add(revision, content, readings);
    }

    private List<Revision> revisions(String labId, Source.Role role) {
        return revisions.stream()
                .filter(one -> one.labId().equals(labId) && one.role() == role)
                .toList();
    }

    /** The revision to store for a field; empty if the field has not changed. */
    Optional<Revision> changed(String labId, Source.Role role, String digest, List<Path> files) throws IOException {
        List<Revision> earlier = revisions(labId, role);
        if (earlier.isEmpty() ? files.isEmpty() : earlier.getLast().digest().equals(digest)) {
            return Optional.empty();
        }
        // Undoing an edit saves the file again. A colleague's outdated copy was saved before the edit.
        Optional<Revision> newest =
                earlier.reversed().stream().filter(one -> !one.isOldCopy()).findFirst();
        boolean isOldCopy = newest.filter(one -> !one.digest().equals(digest)).isPresent()
                && earlier.stream().anyMatch(one -> one.digest().equals(digest));
        for (Path file : Stream.concat(files.stream(), Stream.of(course.file())).toList()) {
            isOldCopy = isOldCopy
                    && Files.getLastModifiedTime(TableFile.of(file).file())
                            .toInstant()
                            .isBefore(newest.orElseThrow().recordedAt());
        }
        // A roster's digest also returns to an earlier value when its uploads do.
        isOldCopy = isOldCopy
                && !ownPart(digest).equals(ownPart(newest.orElseThrow().digest()));
        return Optional.of(new Revision(0, labId, role, digest, Instant.now(), isOldCopy));
    }

    private static String ownPart(String digest) {
        return digest.replaceFirst(" .*", "");
    }

    /** Something that reads files. */
    interface Read {
        void run() throws IOException, UnusableDataException;
    }

    /** Reads files, and returns why that failed; empty if it did not. */
    String failure(List<Path> files, Read read) {
        Optional<Path> missing = files.stream()
                .filter(file -> !Files.exists(TableFile.of(file).file()))
                .findFirst();
        if (missing.isPresent()) {
            return name(missing.get()) + " does not exist";
        }
        try {
            read.run();
            return "";
        } catch (UnusableDataException | IOException | InvalidPathException e) {
            DiskFailure.throwIfCauseOf(e);
            hasInvalidFile = true;
            String file = name(files.getFirst());
            return e instanceof UnusableDataException unusable
                    ? unusable.about(file)
                    : file + " " + (e instanceof IOException ? "cannot be read (" + e + ")" : e.getMessage());
        }
    }

    /** @param detail empty if the problem is gone */
    void recordProblem(String labId, ProblemType type, String detail) {
        recordIfChanged(labId, type.setting(), detail);
    }

    private void recordIfChanged(String labId, String setting, String value) {
        if (!book.history().setting(labId, setting).orElse("").equals(value)) {
            book.history().record(labId, setting, value);
        }
    }

    void clearProblem(String labId, ProblemType type) {
        recordProblem(labId, type, "");
    }

    String name(Path file) {
        return Place.name(course.file().toAbsolutePath().getParent(), file);
    }

    String digest(List<Path> files) throws IOException, UnusableDataException {
        StringBuilder all = new StringBuilder();
        for (Path file : files) {
            all.append(name(file)).append(Sha256.hex(TableFile.of(file).bytes()));
        }
        return digest(all.toString());
    }

    static String digest(String text) {
        return Sha256.hex(text.getBytes(StandardCharsets.UTF_8));
    }
}
