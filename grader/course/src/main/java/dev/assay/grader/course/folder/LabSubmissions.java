package dev.assay.grader.course.folder;

import dev.assay.grader.course.ClassStore;
import dev.assay.grader.course.DelimitedTable;
import dev.assay.grader.course.Delivery;
import dev.assay.grader.course.GradingSettings;
import dev.assay.grader.course.Ledger;
import dev.assay.grader.course.Reading;
import dev.assay.grader.course.Received;
import dev.assay.grader.course.Revision;
import dev.assay.grader.course.Run;
import dev.assay.grader.course.Source;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.gradebook.CourseFile;
import dev.assay.grader.course.gradebook.MoodleWorksheet;
import dev.assay.grader.course.gradebook.ProblemType;
import dev.assay.grader.course.gradebook.SkippedStudents;
import dev.assay.grader.course.handins.ContentDigest;
import dev.assay.grader.course.handins.DownloadOptions;
import dev.assay.grader.course.handins.Handins;
import dev.assay.grader.intake.Intake;
import dev.assay.grader.io.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The downloads and rosters that the course file names for one lab. Downloads accumulate, and rosters replace. */
public final class LabSubmissions {
    /** The setting with the prefix that was found in the names of a lab's repositories. */
    public static final String PREFIX_SETTING = "repository prefix";

    private static final int MAX_COMMITS = 100;
    private static final String LAB_FOLDER = "lab folder";

    private final CourseFolder folder;
    private final CourseFile course;
    private final CourseFile.LabSettings lab;
    private final String labId;
    private final ClassStore store;
    private final Consumer<String> say;
    private final List<Path> rosters;
    private final List<Path> downloads;
    private final List<Run> runs;

    /**
     * Stores the sources of submissions.
     *
     * @param receive see {@link ClassGrading#receive}
     */
    public record Receiver(Intake intake, Function<List<Delivery>, List<Received>> receive) {}

    LabSubmissions(CourseFolder folder, CourseFile course, String labId, ClassStore store, Consumer<String> say) {
        this.folder = folder;
        this.course = course;
        this.labId = labId;
        this.store = store;
        this.say = say;
        lab = course.labs().get(labId);
        rosters = lab.submissions().stream().filter(Handins::isRoster).toList();
        downloads = lab.submissions().stream()
                .filter(path -> !Handins.isRoster(path))
                .toList();
        runs = store.readings().runs().stream()
                .filter(run -> run.labId().equals(labId))
                .toList();
    }

    /** Stores what is new, without grading it. What cannot be read is recorded as a problem. */
    public void read(Receiver receiver) {
        compare(Optional.of(receiver));
    }

    /** The stored attempts without a score, or with one from other overrides or another key. */
    public List<Received> needingScore() {
        Ledger ledger = store.ledger();
        return Stream.concat(
                        ledger.ungraded(labId).stream().filter(Reading.Row::isReceived),
                        ledger.submissions(labId).values().stream()
                                .flatMap(List::stream)
                                .filter(one -> GradingSettings.isOutdated(ledger, labId, one))
                                .map(one -> new Reading.Row(
                                        one.account(), one.digest(), one.storedAt(), one.origin(), 0, 0)))
                .distinct()
                .map(Received::stored)
                .toList();
    }

    /**
     * Records a problem if {@link #read} has work to do, or if the lab, the overrides or the key have changed.
     *
     * @param packs where to look for the lab, before the folder that it was last graded from
     */
    public void checkIsCurrent(List<Path> packs) throws IOException {
        Optional<Path> recorded = store.history()
                .setting(labId, LAB_FOLDER)
                .filter(path -> !path.isEmpty() && lab.namesSubmissions())
                .map(course.file()::resolveSibling);
        Optional<Path> sources = recorded.flatMap(last -> Stream.concat(
                        packs.stream().map(pack -> pack.resolve("labs").resolve(labId)), Stream.of(last))
                .filter(path -> Files.isReadable(path.resolve("lab.json")))
                .findFirst());
        folder.recordProblem(
                labId,
                ProblemType.LAB_NOT_FOUND,
                recorded.filter(_ -> sources.isEmpty()).map(Path::toString).orElse(""));
        compare(Optional.empty());
        List<String> changed = new ArrayList<>();
        settingFiles(sources)
                .forEach((name, digest) -> store.history()
                        .setting(labId, name)
                        .filter(old -> !old.equals(digest))
                        .ifPresent(_ -> changed.add(name)));
        folder.recordProblem(labId, ProblemType.OTHER_SETTINGS, String.join(", ", changed));
    }

    /**
     * Records that the lab is graded with the overrides and the key that the course file names now.
     *
     * @param sources the lab's folder in a pack, so that commands that load no lab notice an edit; empty for other labs
     */
    public void recordSettings(Optional<Path> sources) throws IOException {
        Path home = course.file().toAbsolutePath().normalize().getParent();
        // A pack inside the course folder moves with it.
        store.history()
                .record(
                        labId,
                        LAB_FOLDER,
                        sources.map(path -> path.toAbsolutePath().normalize())
                                .map(path -> path.startsWith(home) ? home.relativize(path) : path)
                                .map(Path::toString)
                                .orElse(""));
        settingFiles(sources).forEach((name, digest) -> store.history().record(labId, name, digest));
        folder.recordProblem(labId, ProblemType.OTHER_SETTINGS, "");
        folder.recordProblem(labId, ProblemType.LAB_NOT_FOUND, "");
    }

    /** The field that is missing for a setting that came from an option or the environment; empty if none is. */
    public Optional<String> forgottenField(GradingSettings now) {
        Ledger ledger = store.ledger();
        GradingSettings before = GradingSettings.recorded(ledger, labId);
        if (now.courseKey().isEmpty()
                && !before.courseKey().isEmpty()
                && ledger.setting(labId, "courseKey file").isEmpty()) {
            return Optional.of("courseKey");
        }
        return Optional.of("overrides")
                .filter(_ -> now.overrides().isEmpty()
                        && !before.overrides().isEmpty()
                        && ledger.setting(labId, "overrides file").isEmpty());
    }

    /** Leaves out a file that cannot be read: a colleague who only exports need not have the key. */
    private Map<String, String> settingFiles(Optional<Path> sources) throws IOException {
        Map<String, String> digests = new TreeMap<>();
        for (Map.Entry<String, Optional<Path>> field : Map.of(
                        "overrides file", lab.overrides(), "courseKey file", course.courseKey())
                .entrySet()) {
            Optional<Path> file = field.getValue();
            if (file.isEmpty() || (Files.isRegularFile(file.get()) && Files.isReadable(file.get()))) {
                digests.put(field.getKey(), file.isEmpty() ? "" : Sha256.hex(Files.readAllBytes(file.get())));
            }
        }
        if (sources.isPresent()) {
            digests.put("the lab's files", sourceDigest(sources.get()));
        }
        return digests;
    }

    private static String sourceDigest(Path labFolder) throws IOException {
        StringBuilder all = new StringBuilder();
        for (Path part : Stream.of("lab.json", "src", "lib")
                .map(labFolder::resolve)
                .filter(Files::exists)
                .toList()) {
            try (Stream<Path> files = Files.walk(part)) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    all.append(labFolder.relativize(file)).append(Sha256.hex(Files.readAllBytes(file)));
                }
            }
        }
        return CourseFolder.digest(all.toString());
    }

    private void compare(Optional<Receiver> receiver) {
        List<String> unread = new ArrayList<>();
        boolean isAhead = Optional.ofNullable(course.policy().due().get(labId))
                .filter(due -> due.toInstant().isAfter(Instant.now()))
                .isPresent();
        if (isAhead
                && runs.stream().allMatch(run -> run.submissions() == 0)
                && lab.submissions().stream().noneMatch(Files::exists)) {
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
    }

    /** Returns why the download is unread; empty if it has been read. */
    private String compareDownload(Path download, Optional<Receiver> receiver) {
        String name = folder.name(download);
        Optional<Source.Digests> last = runs.reversed().stream()
                .filter(run ->
                        run.is(Source.Role.DOWNLOAD) && run.source().name().equals(name))
                .findFirst()
                .map(run -> run.source().digests());
        List<Path> files = Stream.concat(Stream.of(download), lab.worksheet().stream())
                .filter(file -> last.isEmpty() || Files.exists(file))
                .toList();
        if (files.isEmpty()) {
            return "";
        }
        return folder.failure(files, () -> {
            // What has been read may be deleted.
            boolean isDeleted = last.isPresent() && isEmpty(download);
            Optional<MoodleWorksheet> sheet =
                    lab.worksheet().filter(Files::exists).isPresent()
                            ? Optional.of(MoodleWorksheet.read(lab.worksheet().get()))
                            : Optional.empty();
            Source.Digests now = new Source.Digests(
                    isDeleted ? last.get().files() : ContentDigest.of(download),
                    sheet.map(LabSubmissions::digest)
                            .or(() -> lab.worksheet()
                                    .flatMap(_ -> last)
                                    .map(Source.Digests::worksheet)
                                    .map(old -> old.isEmpty() ? "missing" : old))
                            .orElse(""),
                    isDeleted ? last.get().options() : options());
            if (last.equals(Optional.of(now))) {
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
            boolean isWhole = reading.rows().stream().allMatch(Reading.Row::isReceived);
            store.readings()
                    .add(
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
                                    : reading,
                            false);
        });
    }

    private static boolean isEmptied(String upload) throws IOException {
        return !upload.startsWith("git:") && isEmpty(Path.of(upload));
    }

    /** Whether a path is gone, or only empty folders and hidden files are left of it. */
    private static boolean isEmpty(Path path) throws IOException {
        if (!Files.isDirectory(path) || !Files.isReadable(path)) {
            return !Files.exists(path);
        }
        try (Stream<Path> entries = Files.list(path)) {
            for (Path entry : entries.filter(
                            one -> !one.getFileName().toString().startsWith("."))
                    .toList()) {
                if (Files.isSymbolicLink(entry) || !isEmpty(entry)) {
                    return false;
                }
            }
            return true;
        }
    }

    /** Ignores grades and comments, which an export fills in. */
    private static String digest(MoodleWorksheet worksheet) {
        return CourseFolder.digest(worksheet.participants().stream()
                .map(row -> List.of(
                                row.number(),
                                row.name(),
                                row.email(),
                                row.state().name(),
                                row.group(),
                                row.submittedAt(),
                                row.due(),
                                row.extension())
                        .toString())
                .sorted()
                .collect(Collectors.joining()));
    }

    private String options() {
        return course.zone().map(ZoneId::getId).orElse("") + " "
                + lab.repositoryPrefix().orElse("");
    }

    private void compareRosters(Optional<Receiver> receiver) throws IOException, UnusableDataException {
        StringBuilder uploads = new StringBuilder(rosters.isEmpty() ? "" : options());
        for (Path roster : rosters) {
            uploads.append(ContentDigest.of(roster));
        }
        Optional<Revision> revision = folder.changed(
                labId,
                Source.Role.ROSTER,
                folder.digest(rosters) + " " + CourseFolder.digest(uploads.toString()),
                rosters);
        if (revision.isPresent()) {
            Receiver present = receiver.orElseThrow(() -> changed(lab.submissions()));
            List<Reading> readings = new ArrayList<>();
            for (Path roster : rosters) {
                readings.add(
                        DelimitedTable.read(roster).body().isEmpty()
                                        && lab.submissions().size() > 1
                                ? new Reading(
                                        Source.of(labId, Source.Role.ROSTER, folder.name(roster), course.zone()),
                                        List.of(),
                                        List.of())
                                : read(roster, Source.Role.ROSTER, Optional.empty(), present));
            }
            store.readings().add(revision.get(), "", readings);
        }
    }

    private UnusableDataException changed(List<Path> files) {
        return new UnusableDataException(files.stream().map(folder::name).collect(Collectors.joining(", "))
                + " has changed since the last update");
    }

    private Reading read(Path place, Source.Role role, Optional<MoodleWorksheet> sheet, Receiver receiver)
            throws IOException, UnusableDataException {
        try (Handins handins = Handins.read(
                place,
                new DownloadOptions(
                        labId,
                        course.zone(),
                        receiver.intake(),
                        sheet,
                        lab.repositoryPrefix(),
                        store.history().setting(labId, PREFIX_SETTING),
                        MAX_COMMITS,
                        store.ledger().classList()))) {
            // A late mark that still matters is reported as a problem.
            handins.remarks().stream()
                    .filter(remark -> !remark.contains("marked LATE"))
                    .forEach(remark -> say.accept(labId + ": " + remark));
            handins.repositoryPrefix().ifPresent(prefix -> store.history().record(labId, PREFIX_SETTING, prefix));
            List<Received> all = receiver.receive().apply(handins.deliveries());
            Map<String, List<Reading.Row>> stored = role == Source.Role.ROSTER ? storedByOrigin() : Map.of();
            List<Reading.Row> rows = new ArrayList<>();
            SkippedStudents notes = new SkippedStudents();
            for (Received one : all) {
                List<Reading.Row> earlier = stored.getOrDefault(one.row().origin(), List.of());
                rows.addAll(
                        one.isMissing()
                                        || (!earlier.isEmpty()
                                                && isEmptied(one.handin().path()))
                                ? withStoredCode(one.row(), earlier)
                                : List.of(one.row()));
                one.failure()
                        .filter(_ -> !one.isMissing())
                        .ifPresent(result -> notes.add(
                                "could not be read (%s)".formatted(result.message()),
                                one.row().origin()));
                if (!one.notes().isEmpty()) {
                    notes.add(
                            "left out of the submission (%s)".formatted(one.notes()),
                            one.handin().student().label());
                }
            }
            notes.notes().forEach(note -> say.accept(labId + ": " + note));
            return new Reading(Source.of(labId, role, folder.name(place), course.zone()), handins.facts(), rows);
        }
    }

    /** The rows of the latest revision that received each path. */
    private Map<String, List<Reading.Row>> storedByOrigin() {
        Map<String, List<Reading.Row>> stored = new HashMap<>();
        runs.stream()
                .filter(run -> !run.is(Source.Role.DOWNLOAD))
                .collect(Collectors.groupingBy(Run::revision, TreeMap::new, Collectors.toList()))
                .values()
                .forEach(same -> stored.putAll(same.stream()
                        .flatMap(run -> store.readings().rows(run.number(), Set.of()).stream())
                        .filter(Reading.Row::isReceived)
                        .collect(Collectors.groupingBy(Reading.Row::origin))));
        return stored;
    }

    /** A row whose upload is gone keeps its code, provided that it is clear which code that was. */
    private static List<Reading.Row> withStoredCode(Reading.Row row, List<Reading.Row> earlier) {
        List<Reading.Row> own = earlier.stream()
                .filter(old -> old.account().equals(row.account()))
                .toList();
        List<Reading.Row> candidates = own.isEmpty() ? earlier : own;
        boolean areCommits =
                row.origin().startsWith("git:") && row.submittedAt().isEmpty();
        if (candidates.isEmpty()
                || (!areCommits
                        && candidates.stream()
                                        .map(Reading.Row::submission)
                                        .distinct()
                                        .count()
                                > 1)) {
            return List.of(row);
        }
        return candidates.stream()
                .map(old -> new Reading.Row(
                        row.account(),
                        old.submission(),
                        areCommits ? old.submittedAt() : row.submittedAt(),
                        row.origin(),
                        old.sequence(),
                        row.line()))
                .toList();
    }
}
