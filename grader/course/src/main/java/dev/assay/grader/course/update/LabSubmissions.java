package dev.assay.grader.course.update;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.ProblemType;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.grading.ClassGrading.Result;
import dev.assay.grader.course.grading.ClassGrading.Status;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Reading;
import dev.assay.grader.course.model.Revision;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.model.Waiver;
import dev.assay.grader.course.read.MoodleWorksheet;
import dev.assay.grader.course.read.submissions.ContentDigest;
import dev.assay.grader.course.read.submissions.Roster;
import dev.assay.grader.course.read.submissions.UploadFinder;
import dev.assay.grader.course.read.table.DelimitedTable;
import dev.assay.grader.course.read.table.TableFile;
import dev.assay.grader.course.write.SkippedStudents;
import dev.assay.grader.input.intake.Intake;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds out which of a lab's downloads and rosters in the course file have changed, and imports those. Downloads accumulate, and rosters replace. */
public final class LabSubmissions {
    private static final int MAX_COMMITS = 100;

    private final CourseFolder folder;
    private final CourseFile course;
    private final CourseFile.LabSettings lab;
    private final String labId;
    private final Gradebook book;
    private final Consumer<String> say;
    private final List<Path> rosters;
    private final List<Path> downloads;
    private final List<Run> runs;
    private boolean hasMachineFailed;

    LabSubmissions(CourseFolder folder, CourseFile course, String labId, Gradebook book, Consumer<String> say) {
        this.folder = folder;
        this.course = course;
        this.labId = labId;
        this.book = book;
        this.say = say;
        lab = course.labs().get(labId);
        rosters = lab.submissions().stream()
                .filter(DelimitedTable::isNamedLikeOne)
                .toList();
        downloads = lab.submissions().stream()
                .filter(path -> !DelimitedTable.isNamedLikeOne(path))
                .toList();
        runs = book.store().readings().runs().stream()
                .filter(run -> run.labId().equals(labId))
                .toList();
    }

    /**
     * Stores what is new, without grading it. What cannot be read is recorded as a problem.
     *
     * @return false if this machine failed to read a submission, which the next update then reads again
     */
    public boolean read(Imports receiver) throws IOException, UnusableDataException {
        Instant now = Instant.now();
        book.history()
                .record(
                        labId,
                        Setting.ASSIGNED_CLASSES,
                        String.join(" ", receiver.intake().expected().assigned()));
        if (compare(Optional.of(receiver)) && !hasMachineFailed) {
            examineEarlierClones(receiver);
            repeatOutdated(receiver);
            if (!hasMachineFailed && course.policy().zeroIfMissing().contains(labId)) {
                book.history().record(labId, Setting.FILES_CHECKED, now.toString());
            }
        }
        return !hasMachineFailed;
    }

    /** Adds the findings that a run lacks about its clones, without reading any attempt again, which could change it. */
    private void examineEarlierClones(Imports imports) throws IOException, UnusableDataException {
        for (Path place : lab.submissions()) {
            String name = folder.name(place);
            Source source =
                    Source.of(labId, Source.Role.COMMAND, "the history of the clones in " + name, course.zone());
            Optional<Run> last = book.ledger().runs(labId).reversed().stream()
                    .filter(run ->
                            List.of(name, source.name()).contains(run.source().name()))
                    .findFirst();
            boolean isEarlier = last.filter(run -> book.ledger().isWaived(Waiver.CLONE_FINDINGS, run.number()))
                    .filter(run -> run.submissions() > 0)
                    .isPresent();
            if (isEarlier && ContentDigest.hasRepositories(place)) {
                try (UploadFinder finder =
                        imports.find(place, course.zone(), Optional.empty(), lab.repositoryPrefix(), MAX_COMMITS)) {
                    imports.keepOtherSources(finder);
                    List<Fact> findings = finder.facts().stream()
                            .filter(fact -> fact.kind() == Fact.Kind.UNMERGED_BRANCHES)
                            .toList();
                    Imports.add(book, new Reading(source, findings, List.of()));
                }
            }
        }
    }

    /** Reads unchanged files again if something else that their reading depended on has changed. */
    private void repeatOutdated(Imports imports) {
        Map<String, Path> places = new LinkedHashMap<>();
        lab.submissions().forEach(place -> places.put(folder.name(place), place));
        String failure = folder.failure(
                List.of(course.file()),
                () -> new Rereading(book, course, labId, runs)
                        .repeat(places, (place, run) -> reread(place, run, imports)));
        if (!failure.isEmpty()) {
            folder.recordProblem(labId, ProblemType.UNREAD_SUBMISSIONS, failure);
        }
    }

    /** Empty if this folder no longer has the files that the run has read, or if this machine fails to read them. */
    private Optional<Reading> reread(Path place, Run run, Imports imports) throws IOException, UnusableDataException {
        Optional<Path> worksheet = lab.worksheet().filter(_ -> run.is(Source.Role.DOWNLOAD));
        boolean hasSameFiles = run.is(Source.Role.ROSTER)
                ? !Roster.headed(place).body().isEmpty()
                : exists(place)
                        && worksheet.stream().allMatch(LabSubmissions::exists)
                        && ContentDigest.of(place)
                                .files()
                                .equals(run.source().digests().files());
        if (!hasSameFiles) {
            return Optional.empty();
        }
        Optional<MoodleWorksheet> sheet =
                worksheet.isPresent() ? Optional.of(MoodleWorksheet.read(worksheet.get())) : Optional.empty();
        Reading reading = read(place, run.source().role(), sheet, imports);
        return hasMachineFailed ? Optional.empty() : Optional.of(reading);
    }

    /** Records a problem if {@link #read} has work to do. */
    void check() throws IOException {
        new RepairFolder(course, labId, book, new Intake(), say).check();
        compare(Optional.empty());
    }

    /** Returns whether everything has been read. */
    private boolean compare(Optional<Imports> receiver) {
        List<String> unread = new ArrayList<>();
        boolean isAhead = Optional.ofNullable(course.policy().due().get(labId))
                .filter(due -> due.toInstant().isAfter(Instant.now()))
                .isPresent();
        if (!lab.submissions().isEmpty()
                && runs.stream().allMatch(run -> run.submissions() == 0)
                && lab.submissions().stream().noneMatch(LabSubmissions::exists)
                && (isAhead || Term.of(book.ledger(), List.of()).marks(labId).isEmpty())) {
            receiver.ifPresent(_ -> lab.submissions()
                    .forEach(path -> say.accept("%s: %s does not exist yet".formatted(labId, folder.name(path)))));
        } else if (!lab.submissions().isEmpty()) {
            downloads.forEach(download -> unread.add(compareDownload(download, receiver)));
            unread.add(folder.failure(
                    rosters.isEmpty() ? List.of(course.file()) : rosters, () -> compareRosters(receiver)));
        }
        folder.recordProblem(
                labId,
                ProblemType.UNREAD_SUBMISSIONS,
                unread.stream().filter(text -> !text.isEmpty()).collect(Collectors.joining("; ")));
        return unread.stream().allMatch(String::isEmpty);
    }

    /** Returns why the download is unread; empty if it has been read. */
    private String compareDownload(Path download, Optional<Imports> receiver) {
        String name = folder.name(download);
        Optional<Source.Digests> last = lastReading(name, runs);
        List<Path> files = Stream.concat(Stream.of(download), lab.worksheet().stream())
                .filter(file -> last.isEmpty() || exists(file))
                .toList();
        if (files.isEmpty()) {
            return "";
        }
        return folder.failure(files, () -> {
            // What has been read may be deleted.
            boolean isDeleted = last.isPresent() && ContentDigest.isEmpty(download);
            Optional<MoodleWorksheet> sheet =
                    lab.worksheet().filter(LabSubmissions::exists).isPresent()
                            ? Optional.of(MoodleWorksheet.read(lab.worksheet().get()))
                            : Optional.empty();
            ContentDigest.Both content =
                    isDeleted ? new ContentDigest.Both(last.get().files(), "") : ContentDigest.of(download);
            Source.Digests now = new Source.Digests(
                    content.files(),
                    sheet.map(ContentDigest::of)
                            .or(() -> lab.worksheet()
                                    .flatMap(_ -> last)
                                    .map(Source.Digests::worksheet)
                                    .map(old -> old.isEmpty() ? "missing" : old))
                            .orElse(""),
                    isDeleted ? last.get().options() : options() + otherInputs(content));
            OlderDownloads older = new OlderDownloads(book, labId, course.file(), name);
            // After a withdrawal, the file may be either the withdrawn download or the one before it.
            if (last.equals(Optional.of(now))
                    || lastReading(name, book.ledger().runs(labId)).equals(Optional.of(now))
                    || last.equals(Optional.of(new Source.Digests(now.files(), now.worksheet(), options())))) {
                if (receiver.isPresent() && !isDeleted) {
                    older.recordLatest(now.files());
                }
                return;
            }
            if (!isDeleted && older.isSuperseded(now.files())) {
                receiver.ifPresent(_ -> say.accept(
                        "%s: %s was skipped, because a newer download has been read since".formatted(labId, name)));
                return;
            }
            if (isDeleted || sheet.isPresent() != lab.worksheet().isPresent()) {
                throw new UnusableDataException(
                        "%s and %s are needed together, because one has changed; download both again"
                                .formatted(
                                        name, lab.worksheet().map(folder::name).orElse("its worksheet")));
            }
            Reading reading =
                    read(download, Source.Role.DOWNLOAD, sheet, receiver.orElseThrow(() -> changed(List.of(download))));
            // Without digests, it is read again.
            boolean isWhole = reading.rows().stream().allMatch(Submission::isReceived);
            Imports.add(
                    book,
                    isWhole
                            ? new Reading(
                                    new Source(
                                            labId,
                                            Source.Role.DOWNLOAD,
                                            name,
                                            reading.source().zone(),
                                            now),
                                    reading.facts(),
                                    reading.rows())
                            : reading);
            if (isWhole) {
                older.recordLatest(now.files());
            }
        });
    }

    private static Optional<Source.Digests> lastReading(String name, List<Run> runs) {
        return runs.reversed().stream()
                .filter(run ->
                        run.is(Source.Role.DOWNLOAD) && run.source().name().equals(name))
                .findFirst()
                .map(run -> run.source().digests());
    }

    private static boolean exists(Path path) {
        return Files.exists(TableFile.of(path).file());
    }

    private String options() {
        return course.zone().map(ZoneId::getId).orElse("") + " "
                + lab.repositoryPrefix().orElse("")
                + (book.history().takesTests(labId) ? " with tests" : "")
                + (rosters.isEmpty() && lab.worksheet().isEmpty()
                        ? ""
                        : course.dateOrder().map(Imports::optionFor).orElse(""));
    }

    /**
     * What else a reading depends on. Databases before schema 8 do not record it, and their readings stay valid without
     * it, so that an upgrade adds no attempt.
     */
    private String otherInputs(ContentDigest.Both content) {
        return " " + content.others() + " "
                + book.history().setting(labId, Setting.ASSIGNED_CLASSES).orElse("");
    }

    private void compareRosters(Optional<Imports> receiver) throws IOException, UnusableDataException {
        StringBuilder uploads = new StringBuilder(rosters.isEmpty() ? "" : options());
        StringBuilder others = new StringBuilder();
        for (Path roster : rosters) {
            ContentDigest.Both content = ContentDigest.of(roster);
            uploads.append(content.files());
            others.append(otherInputs(content));
        }
        String tables = folder.digest(rosters);
        String plain = tables + " " + CourseFolder.digest(uploads.toString());
        // Only a new reading replaces what was imported from the same file without a course file.
        boolean mustReplace = receiver.isPresent() && rosters.stream().anyMatch(this::wasLastReadByCommand);
        if (!mustReplace
                && book.ledger()
                        .revision(labId, Source.Role.ROSTER)
                        .filter(last -> last.digest().equals(plain))
                        .isPresent()) {
            return;
        }
        String current = tables + " " + CourseFolder.digest(uploads.toString() + others);
        Optional<Revision> revision = folder.changed(labId, Source.Role.ROSTER, current, rosters)
                .or(() -> book.ledger().revision(labId, Source.Role.ROSTER).filter(_ -> mustReplace));
        if (revision.isPresent()) {
            Imports present = receiver.orElseThrow(() -> changed(lab.submissions()));
            List<Reading> readings = new ArrayList<>();
            for (Path roster : rosters) {
                readings.add(
                        lab.submissions().size() > 1
                                        && Roster.headed(roster).body().isEmpty()
                                ? new Reading(
                                        Source.of(labId, Source.Role.ROSTER, folder.name(roster), course.zone()),
                                        List.of(),
                                        List.of())
                                : read(roster, Source.Role.ROSTER, Optional.empty(), present));
            }
            Revision whole = revision.get();
            // With another digest, it is read again.
            String digest = whole.digest() + (hasMachineFailed ? " incomplete" : "");
            book.store()
                    .readings()
                    .add(
                            new Revision(0, labId, whole.role(), digest, whole.recordedAt(), whole.isOldCopy()),
                            "",
                            readings);
        }
    }

    private boolean wasLastReadByCommand(Path roster) {
        List<Run> readings = Source.of(labId, Source.Role.ROSTER, folder.name(roster), course.zone())
                .ofSameFile(runs);
        return !readings.isEmpty() && readings.getLast().is(Source.Role.COMMAND);
    }

    private UnusableDataException changed(List<Path> files) {
        return new UnusableDataException(files.stream().map(folder::name).collect(Collectors.joining(", "))
                + " has changed since the last update");
    }

    private Reading read(Path place, Source.Role role, Optional<MoodleWorksheet> sheet, Imports imports)
            throws IOException, UnusableDataException {
        try (UploadFinder finder = imports.find(place, course.zone(), sheet, lab.repositoryPrefix(), MAX_COMMITS)) {
            finder.remarksExceptProblems().forEach(remark -> say.accept(labId + ": " + remark));
            List<Result> all = imports.receive(finder, folder.name(place));
            SkippedStudents notes = new SkippedStudents();
            for (Result one : all) {
                if (one.status() == Status.TROUBLE) {
                    hasMachineFailed = true;
                    notes.add(
                            "could not be read (%s)".formatted(one.message()),
                            one.submission().origin());
                }
            }
            notes.notes().forEach(note -> say.accept(labId + ": " + note));
            Reading reading = new Reading(
                    Source.of(labId, role, folder.name(place), course.zone()),
                    Imports.facts(finder, all),
                    all.stream().map(Result::submission).toList());
            return role == Source.Role.ROSTER
                    ? DeletedUploads.restore(
                            place,
                            finder.uploads(),
                            all,
                            reading,
                            runs,
                            book.store().readings())
                    : reading;
        }
    }
}
