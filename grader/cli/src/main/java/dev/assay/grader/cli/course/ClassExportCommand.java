package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.OutputFolder;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.ProblemType;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.decide.Lookup;
import dev.assay.grader.course.github.GitHub;
import dev.assay.grader.course.github.LabRepositories;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.read.table.DelimitedTable;
import dev.assay.grader.course.read.table.TableFile;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.update.MarkerDocuments;
import dev.assay.grader.course.write.ExportedCells;
import dev.assay.grader.course.write.FillRequest;
import dev.assay.grader.course.write.GitHubFreshness;
import dev.assay.grader.course.write.MarkTable;
import dev.assay.grader.course.write.MarkTable.Trait;
import dev.assay.grader.course.write.PlatformFile;
import dev.assay.grader.course.write.TestTable;
import dev.assay.grader.course.write.WithheldNotes;
import dev.assay.grader.course.write.feedback.MarkerFolders;
import dev.assay.grader.input.io.Readers;
import dev.assay.grader.reports.ScoreJson;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code assay class export}: marks, as other programs read them. */
@Command(
        name = "export",
        description = {
            "Export final grades for a spreadsheet or a learning platform.",
            "Final grades are computed from the scores and your course's rules for attempts and lateness.",
            "With --into, the command fills in a Canvas gradebook or a Moodle offline grading worksheet that you"
                    + " downloaded. In a Canvas gradebook, it fills in each student's grades after their deadlines, or"
                    + " those of the lab that you select with --lab at any time, and leaves out the other"
                    + " assignments. Students without a final grade keep their existing entry,"
                    + " unless an earlier export wrote it. A value that Assay did not write is kept and listed."
        },
        exitCodeList = {
            "0:The grades were exported.",
            "1:Some grades are withheld or still to be marked, or the file has values that need --keep or --replace. The"
                    + " other grades were exported.",
            "2:A file, lab or column does not exist or cannot be used.",
            "4:The output could not be written, or the grade database could not record the release."
        },
        footer = {
            "  assay class export --format csv > grades.csv",
            "  assay class export --lab chat --format moodle --out chat.csv",
            "  assay class export --lab chat --code marking",
            "  assay class export --into worksheet.csv",
            "  assay class export --lab chat --into canvas.csv --column \"Chat lab\" --out for-canvas.csv"
        })
final class ClassExportCommand extends LabCommand implements OutputGuard.Updater {
    private static final BigDecimal HUNDRED = new BigDecimal(100);
    private static final Pattern ADDRESS = Pattern.compile("[\\w.+'%&/=~!#$*?^{|}-]+@[\\w.-]+");

    @Option(
            names = "--lab",
            paramLabel = "LAB",
            converter = AssignmentName.class,
            description = "Export only this lab. A format for a platform, such as `moodle` or `lti`, requires this option.")
    private String labId;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            defaultValue = "csv",
            completionCandidates = FormatWords.class,
            description = "Output format: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private MarkTable format;

    @Option(
            names = "--into",
            paramLabel = "FILE",
            description = "A Canvas gradebook export or a Moodle grading worksheet to fill in. A worksheet is changed"
                    + " in place unless you give --out. Repeat the option to fill in the worksheets of several labs.")
    private List<Path> into = List.of();

    @Mixin
    private CellOptions entered;

    @Option(
            names = "--column",
            paramLabel = "TITLE",
            description = "The assignment's name in the Canvas gradebook, if it differs from its title.")
    private String column;

    @Option(
            names = "--out-of",
            paramLabel = "N",
            description = "The assignment's maximum points on the platform (default: the lab's maxPoints), for a format"
                    + " that scales grades, such as `moodle`. Exports for Canvas and LTI do not need it.")
    private BigDecimal outOf = HUNDRED;

    @Option(
            names = "--participants",
            paramLabel = "FILE",
            description = "A participant or grade list exported from Moodle. Students who are not in it are skipped,"
                    + " because Moodle aborts an import at an unknown email address.")
    private Path participants;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "The timestamp that `--format lti` writes, such as 2026-10-09T23:59:00Z (default: the current"
                    + " time). A fixed time makes the output reproducible.")
    private String time;

    @Option(names = "--sections", description = "Add each student's section to the formats `csv` and `json`.")
    private boolean withSections;

    @Option(names = "--parts", description = "Add the points of each part, before any late penalty, to the formats `csv` and `json`.")
    private boolean withParts;

    @Option(
            names = "--code",
            paramLabel = "DIR",
            description = "Instead of grades, write each student's or group's sources, documents and staff report into this new or"
                    + " empty folder. Requires --lab.")
    private Path code;

    @Option(names = "--tests", description = "Instead of grades, write CSV with each student's points for each test. Requires --lab.")
    private boolean isByTest;

    @Mixin
    private StoreOption store;

    @Option(names = "--out", paramLabel = "FILE", description = "Write to this file instead of standard output.")
    private OutputFile out;

    private boolean isIncomplete;

    /** Supplies the help's list of formats. */
    static final class FormatWords implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return List.of(MarkTable.words()).iterator();
        }
    }

    @Override
    public boolean updates(Path existing) throws IOException {
        return into.size() == 1 && OutputGuard.isSame(existing, into.getFirst()) && !TableFile.of(existing).isWorkbook();
    }

    @Override
    public Integer call() throws IOException {
        if (entered.isGiven() && into.isEmpty()) {
            throw usage("--keep, --replace, --keep-all and --replace-all work only with --into");
        }
        if (code != null || isByTest) {
            exportForStaff();
            return ExitCode.HOLDS;
        }
        if (into.isEmpty() && format.has(Trait.ONE_LAB) && labId == null) {
            throw usage("--lab is required, because this format holds the grades of one lab");
        }
        if ((withSections || withParts) && !(into.isEmpty() && format.has(Trait.SECTIONS_AND_PARTS))) {
            throw usage("--sections and --parts work only with --format %s, and without --into"
                    .formatted(MarkTable.words(Trait.SECTIONS_AND_PARTS)));
        }
        if (column != null && labId == null) {
            throw usage("--column names the assignment of one lab; add --lab");
        }
        if (into.size() > 1 && (out != null || labId != null)) {
            throw usage("with several worksheets, each is filled in place for its own lab; remove --out and --lab");
        }
        MarkTable.Terms terms = new MarkTable.Terms(time(), outOf(), known());
        try (Gradebook grades = store.openForRelease()) {
            Term term = store.term(grades);
            if (labId != null) {
                Lookup.requireLab(term, labId);
            }
            List<String> labs = labId == null ? term.labs() : List.of(labId);
            warn(term, labId == null ? term.problems().stream().map(Problem::labId).toList() : labs);
            // A lab whose submissions were never read has no grades that could be withheld.
            isIncomplete = labId == null && term.problems().stream()
                    .anyMatch(problem -> problem.type() == ProblemType.UNREAD_SUBMISSIONS && !labs.contains(problem.labId()));
            Ledger ledger = grades.ledger();
            Set<String> read = new LinkedHashSet<>(labs);
            ledger.course().filter(_ -> labId == null).ifPresent(course -> read.addAll(course.labs().keySet()));
            read.forEach(lab -> GitHubFreshness.of(ledger, term, lab).ifPresent(store::say));
            ExportedCells cells = new ExportedCells(grades.history()::exported, ledger.classList(),
                    entered.choices(store, grades, labId == null ? "" : labId));
            List<Output> outputs = new ArrayList<>();
            for (Path file : into) {
                PlatformFile kind = kindOf(file, labs);
                Predicate<Mark> isTaken = mark -> kind.takes(mark, term, labId != null);
                byte[] filled = kind.fill(file, new FillRequest(ledger, term, Optional.ofNullable(labId),
                        Optional.ofNullable(column), lab -> released(term, lab, isTaken), cells, store::say, this::usage));
                outputs.addAll(outputsFor(file, kind, filled));
            }
            if (cells.needsChoice()) {
                isIncomplete = true;
                store.say(CellOptions.REMEDY);
            }
            if (into.isEmpty()) {
                List<Mark> all = labs.stream().flatMap(lab -> released(term, lab, _ -> true).stream()).toList();
                boolean isOutOfLab = labId != null && !spec.commandLine().getParseResult().hasMatchedOption("--out-of");
                BigDecimal max = isOutOfLab ? new BigDecimal(StoredScore.points(term.settings(labId).maxPoints())) : outOf;
                if (withSections && all.stream().allMatch(mark -> term.section(mark.student()).isEmpty())) {
                    store.say("no student has a section; declare \"sections\" in the course file to read them from its classList");
                }
                terms = new MarkTable.Terms(terms.time(), max, terms.known(),
                        withSections ? Optional.of(term::section) : Optional.empty(),
                        withParts ? Optional.of(mark -> parts(mark, grades)) : Optional.empty());
                outputs.add(new Output(Optional.ofNullable(out).map(OutputFile::path), format.of(all, terms).getBytes(StandardCharsets.UTF_8)));
                format.notes(all, terms).forEach(store::say);
            }
            // No grade may leave unrecorded, so these come first.
            grades.noteReleased(term, mark -> labs.contains(mark.labId()));
            cells.save(grades.history());
            for (Output output : outputs) {
                write(output);
            }
        } catch (UnusableDataException unfit) {
            throw usage("--into " + unfit.getMessage());
        }
        return isIncomplete ? ExitCode.DOES_NOT_HOLD : ExitCode.HOLDS;
    }

    /** Includes withheld work, because a grade is withheld until its code has been marked. */
    private void exportForStaff() throws IOException {
        String option = code == null ? "--tests" : "--code";
        List<String> others = new ArrayList<>(List.of("--into", "--column", "--out-of", "--participants", "--at", "--sections", "--parts"));
        others.addAll(code == null ? List.of() : List.of("--tests", "--out"));
        others.addAll(format == MarkTable.CSV ? List.of() : List.of("--format"));
        for (String other : others) {
            if (spec.commandLine().getParseResult().hasMatchedOption(other)) {
                throw usage("%s cannot be combined with %s; remove one of them".formatted(option, other));
            }
        }
        if (labId == null) {
            throw usage(option + " exports one lab; add --lab");
        }
        if (code != null && Files.exists(code) && !isEmptyFolder(code)) {
            throw usage("--code %s already exists and may hold markers' notes; name a new or empty folder".formatted(code));
        }
        try (Gradebook grades = store.openGraded()) {
            Term term = store.term(grades);
            Lookup.requireLab(term, labId);
            warn(term, List.of(labId));
            GitHubFreshness.of(grades.ledger(), term, labId).ifPresent(store::say);
            if (code == null) {
                write(new Output(Optional.ofNullable(out).map(OutputFile::path), TestTable.of(term, labId).getBytes(StandardCharsets.UTF_8)));
            } else {
                MarkerFolders folders = MarkerFolders.of(grades.store(), grades.ledger(), term, labId);
                folders.files().writeFolder(code);
                GitHub github = new GitHub(System.getenv());
                new MarkerDocuments(grades, term, labId, store.course(), push ->
                        github.design(LabRepositories.of(grades.ledger().course().orElseThrow(), labId, System.getenv()), push))
                        .copy(folders.marks(), code, store::say);
                terminal.say("wrote %s; %s lists the folders. The reports reveal hidden tests, so keep them from students."
                        .formatted(code, MarkerFolders.INDEX));
            }
        }
    }

    private static boolean isEmptyFolder(Path folder) {
        String[] names = folder.toFile().list();
        return names != null && names.length == 0;
    }

    /** Shortens the problems that {@code class update} lists, except for stale data, which may be news. */
    private void warn(Term term, List<String> labs) {
        Map<String, String> summaries = term.problems().stream()
                .filter(problem -> problem.needsStaff() && !problem.isStale())
                .filter(problem -> term.settings(problem.labId()).namesSubmissions())
                .collect(Collectors.toMap(Problem::describe, Problem::summary));
        // The notes on withheld grades cover work in progress.
        Set<String> inProgress = term.problems().stream()
                .filter(problem -> problem.isBlocking() && !problem.needsStaff())
                .map(Problem::describe)
                .collect(Collectors.toSet());
        term.warnings(labs).stream()
                .filter(warning -> !inProgress.contains(warning))
                .forEach(warning -> store.say(summaries.getOrDefault(warning, warning)));
    }

    private static Map<String, Integer> parts(Mark mark, Gradebook grades) {
        return mark.attempt()
                .filter(one -> mark.points().isPresent() && one.score().isGraded())
                .map(one -> one.pointsByPart(ScoreJson.read(grades.store().scoreJson(one.grade())), mark.lab().testPoints()))
                .orElse(Map.of());
    }

    /** A lab's grades. It also says which of those that the export should have are missing. */
    private List<Mark> released(Term term, String lab, Predicate<Mark> isTaken) {
        List<Mark> withheld = term.marks(lab).stream().filter(isTaken).filter(term::isWithheld).toList();
        isIncomplete |= !withheld.isEmpty();
        WithheldNotes.of(term, lab, withheld).forEach(store::say);
        return term.releasedMarks(lab);
    }

    private Instant time() {
        try {
            return time == null ? Instant.now() : OffsetDateTime.parse(time).toInstant();
        } catch (DateTimeException e) {
            throw usage("--at is \"%s\"; give a time with an offset, such as 2026-10-09T23:59:00Z".formatted(time));
        }
    }

    private BigDecimal outOf() {
        if (outOf.signum() <= 0 || outOf.compareTo(HUNDRED) != 0 && !format.has(Trait.OUT_OF)) {
            throw usage("--out-of must be greater than 0 and works only with --format " + MarkTable.words(Trait.OUT_OF)
                    + "; other formats are out of the lab's points, or take the maximum from the platform's file");
        }
        return outOf;
    }

    /** All that looks like an e-mail address in the list, whatever its columns are. */
    private Set<String> known() throws IOException {
        if (participants == null) {
            return Set.of();
        }
        if (!TableFile.of(participants).exists()) {
            throw usage("--participants %s: there is no such file".formatted(participants));
        }
        String text;
        try {
            text = DelimitedTable.read(participants).fromHeader(_ -> true).orElseThrow().text().file().text();
        } catch (UnusableDataException unfit) {
            throw usage("--participants " + unfit.getMessage());
        }
        Set<String> known = ADDRESS.matcher(text).results()
                .map(one -> one.group().toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
        if (known.isEmpty()) {
            throw usage("--participants %s: the file contains no email addresses".formatted(participants));
        }
        return known;
    }

    private PlatformFile kindOf(Path file, List<String> labs) throws IOException {
        if (!TableFile.of(file).exists()) {
            throw usage("--into %s: there is no such file".formatted(file));
        }
        if (labs.isEmpty()) {
            throw usage("the grade database has no scores yet; run `assay class update` first");
        }
        if (TableFile.of(file).isWorkbook()) {
            if (out != null && TableFile.of(out.path()).isNamedLikeWorkbook()) {
                throw usage("--out %s: the result is CSV, which is what platforms import; name a .csv file".formatted(out));
            }
            store.say("%s is a workbook, so it stays as it is, and the result is CSV".formatted(file));
        }
        PlatformFile kind = PlatformFile.of(file);
        if (into.size() > 1 && !kind.isPerLab()) {
            throw usage("--into %s is not a Moodle worksheet; fill in a %s with a separate command".formatted(file, kind.title()));
        }
        return kind;
    }

    /** @param file empty for standard output */
    @SuppressWarnings("ArrayRecordComponent") // never compared or hashed
    private record Output(Optional<Path> file, byte[] bytes) {}

    private List<Output> outputsFor(Path file, PlatformFile kind, byte[] filled) throws IOException {
        if (!kind.isPerLab() || out != null) {
            return List.of(new Output(Optional.ofNullable(out).map(OutputFile::path), filled));
        }
        Path target = TableFile.of(file).isWorkbook() ? Path.of(file + ".csv") : file;
        if (!target.equals(file)) {
            new OutputGuard(spec).check(target);
        }
        Output inPlace = new Output(Optional.of(target), filled);
        // As for every other export, `> FILE` must not leave an empty file.
        return into.size() == 1 && terminal.isRedirected()
                ? List.of(inPlace, new Output(Optional.empty(), filled))
                : List.of(inPlace);
    }

    private void write(Output output) throws IOException {
        if (output.file().isPresent()) {
            OutputFolder.writeFile(output.file().get(), output.bytes(), Readers.STAFF);
            terminal.say("wrote " + output.file().get());
        } else {
            terminal.out().write(output.bytes());
            terminal.out().flush();
        }
    }
}
