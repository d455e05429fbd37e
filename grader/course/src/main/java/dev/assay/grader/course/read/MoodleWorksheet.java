package dev.assay.grader.course.read;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Names;
import dev.assay.grader.course.read.table.CsvRow;
import dev.assay.grader.course.read.table.EditableTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Moodle's offline grading worksheet for one assignment. Its titles, statuses and dates are in the teacher's language.
 * English and German ones are understood; in other languages only the positions of the columns are.
 */
public final class MoodleWorksheet {
    private static final Pattern PARTICIPANT = Pattern.compile("\\D+?(\\d+)");
    private static final Pattern EXTENSION =
            Pattern.compile(" - [^:-]+: ([^-]*(?:\\d{4}|\\d[./]\\d\\d?[./]\\d\\d)[^-]*\\d:\\d\\d[^-]*?)(?: - |$)");
    private static final Pattern MAXIMUM = Pattern.compile("\\d+[.,]\\d+");
    private static final int MIN_COLUMNS = 7;

    /** From the lock flag: time of the submission, any online texts, time of the grade. */
    private static final int GRADE_TIME_AFTER_LOCK = 2;

    /** A time as Moodle writes it in any language, such as "vendredi 9 octobre 2026, 17:00", or a dash for none. */
    private static final Pattern CLOCK_TIME = Pattern.compile("-|(?=.{1,80}$).*\\d ?[:.h時时] ?\\d\\d.*");

    private static final Pattern TIME = Pattern.compile("-|.*\\d{4}.*");
    private static final Pattern WORDS = Pattern.compile("[\\p{L}\\p{M}]\\D*");
    private static final Pattern NO =
            Pattern.compile("(?iu)no|nein|non|não|nee|nej|nei|nie|ne|nem|nu|ei|hayır|нет|ні|否|いいえ|아니오|아니요");
    private static final Pattern YES =
            Pattern.compile("(?iu)yes|ja|oui|s[iíì]|sim|tak|[aá]no|igen|da|kyllä|evet|да|так|是|はい|예");

    private final int identifier;
    private final int lock;
    private final Path file;
    private final EditableTable table;
    private final List<CsvRow> rows;
    private final List<String> titles;
    private final boolean isKnownLanguage;
    private final int maximum;

    /** What has become of a participant's submission, the most complete first. */
    public enum State {
        SUBMITTED("submitted for grading", "zur bewertung abgegeben"),
        DRAFT("draft", "entwurf"),
        REOPENED("reopened", "erneut geöffnet", "wiedereröffnet"),
        NONE("no submission", "no attempt", "keine abgabe", "kein versuch"),
        UNKNOWN;

        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
        private final List<String> beginnings;

        State(String... beginnings) {
            this.beginnings = List.of(beginnings);
        }
    }

    /**
     * A row. Texts are empty where the worksheet has none, and times are as Moodle wrote them, without a zone.
     *
     * @param index its position among the participants, from 0
     * @param number the participant's number in this assignment
     * @param due the participant's due date; Moodle lists due dates only if someone has an override
     */
    public record Participant(
            int index,
            String number,
            String name,
            String email,
            String status,
            String group,
            String submittedAt,
            String due) {

        /** The state that the status begins with. */
        public State state() {
            String text = status.toLowerCase(Locale.ROOT);
            return Stream.of(State.values())
                    .filter(state -> state.beginnings.stream().anyMatch(text::startsWith))
                    .findFirst()
                    .orElse(State.UNKNOWN);
        }

        /** The end of an extension, which Moodle states as part of the status. */
        public String extension() {
            Matcher date = EXTENSION.matcher(status);
            return date.find() ? date.group(1).strip() : "";
        }

        /** The name and the address, or the number under anonymous marking. */
        public String label() {
            return name.isEmpty()
                    ? "participant " + number
                    : "%s (%s)".formatted(name, email.isEmpty() ? number : email);
        }
    }

    private MoodleWorksheet(Path file, EditableTable table) {
        this.file = file;
        this.table = table;
        titles = IntStream.range(0, table.header().size())
                .mapToObj(column -> Names.letters(table.header().text(column)))
                .toList();
        int titled = column("Maximum grade", "Bestwertung");
        isKnownLanguage = titled >= 0;
        identifier = isKnownLanguage ? columnOr(columnOr(0, "ID"), "Identifier") : 0;
        int status = column("Status");
        // A row of totals has neither a participant's number nor a status.
        rows = table.body().stream()
                .filter(row -> !row.text(identifier).isEmpty())
                .filter(row -> !isKnownLanguage
                        || !row.text(status).isEmpty()
                        || PARTICIPANT.matcher(row.text(identifier)).matches())
                .toList();
        // The grade may look like the maximum, but it comes before it.
        maximum = isKnownLanguage
                ? titled
                : IntStream.range(2, titles.size() - 1)
                        .filter(column ->
                                allMatch(column, MAXIMUM) && (allMatch(column + 1, WORDS) || hasWorkflowAfter(column)))
                        .max()
                        .orElse(-1);
        lock = columnOr(
                maximum + (hasWorkflowAfter(maximum) ? 2 : 1),
                "Grade can be changed",
                "Bewertung kann geändert werden");
    }

    /** Moodle's marking workflow inserts its state between the maximum and the lock flag. */
    private boolean hasWorkflowAfter(int column) {
        return allMatch(column + 2, WORDS) && allMatch(column + 3, TIME);
    }

    private boolean allMatch(int column, Pattern pattern) {
        return !rows.isEmpty()
                && rows.stream()
                        .allMatch(row -> pattern.matcher(row.text(column)).matches());
    }

    private int columnOr(int position, String... names) {
        return column(names) >= 0 ? column(names) : position;
    }

    /**
     * Reads a worksheet.
     *
     * @throws UnusableDataException if the file is none
     */
    public static MoodleWorksheet read(Path file) throws IOException, UnusableDataException {
        return parse(file)
                .orElseThrow(() -> new UnusableDataException(
                        ("%s is not a Moodle grading worksheet; enable \"Offline grading worksheet\" in the"
                                        + " assignment and download it there")
                                .formatted(file)));
    }

    /** Whether a file is a worksheet. */
    public static boolean isOne(Path file) throws IOException {
        try {
            return parse(file).isPresent();
        } catch (UnusableDataException e) {
            return false; // The reader of whatever else it is meant to be reports what is wrong.
        }
    }

    private static Optional<MoodleWorksheet> parse(Path file) throws IOException, UnusableDataException {
        return EditableTable.read(
                        file,
                        row -> IntStream.range(0, row.size())
                                        .filter(column -> !row.text(column).isEmpty())
                                        .count()
                                >= MIN_COLUMNS)
                .map(table -> new MoodleWorksheet(file, table))
                .filter(sheet -> sheet.maximum >= 0
                        && sheet.rows.stream()
                                .allMatch(row -> PARTICIPANT
                                        .matcher(row.text(sheet.identifier))
                                        .matches()));
    }

    private int column(String... names) {
        return Stream.of(names)
                .mapToInt(name -> titles.indexOf(Names.letters(name)))
                .max()
                .orElseThrow();
    }

    /** The file that it was read from. */
    public Path file() {
        return file;
    }

    /**
     * Checks that statuses and dates can be read.
     *
     * @throws UnusableDataException if they are in another language
     */
    public void requireKnownLanguage() throws UnusableDataException {
        if (!isKnownLanguage) {
            throw UnusableDataException.withoutSubject(
                    ("needs the statuses and dates of %s in English or German; add &lang=en to the"
                                    + " address of the assignment's page and download the worksheet again. `assay class"
                                    + " export --into` fills a worksheet in any language")
                            .formatted(file));
        }
    }

    /** Whether students submit in groups. */
    public boolean hasGroups() {
        return column("Group", "Gruppe") >= 0;
    }

    /** All participants, in the order of the file. */
    public List<Participant> participants() {
        int email = isKnownLanguage
                ? column("Email address", "E-Mail-Adresse")
                : IntStream.range(1, maximum)
                        .filter(column -> rows.stream().allMatch(row -> Identifier.isAddress(row.text(column))))
                        .findFirst()
                        .orElse(-1);
        int name = isKnownLanguage ? column("Full name", "Vollständiger Name") : email > 1 ? 1 : -1;
        int status = column("Status");
        int group = column("Group", "Gruppe");
        int submitted = columnOr(lock + 1, "Last modified (submission)", "Zuletzt geändert (Abgabe)");
        int due = column("Due date", "Fälligkeitsdatum");
        List<Participant> participants = new ArrayList<>();
        for (CsvRow row : rows) {
            participants.add(new Participant(
                    participants.size(),
                    PARTICIPANT.matcher(row.text(identifier)).replaceFirst("$1"),
                    row.text(name),
                    row.text(email),
                    row.text(status),
                    row.text(group),
                    date(row, submitted),
                    date(row, due)));
        }
        return participants;
    }

    private static String date(CsvRow row, int column) {
        return row.text(column).equals("-") ? "" : row.text(column);
    }

    public EditableTable table() {
        return table;
    }

    public CsvRow row(Participant participant) {
        return rows.get(participant.index());
    }

    public int gradeColumn() {
        return columnOr(maximum - 1, "Grade", "Bewertung");
    }

    public int maximumColumn() {
        return maximum;
    }

    /** Whether the gradebook has locked or overridden a participant's grade. */
    public boolean isLocked(Participant participant) {
        return NO.matcher(row(participant).text(lock)).matches();
    }

    public boolean isKnownToBeOpen(Participant participant) {
        return YES.matcher(row(participant).text(lock)).matches();
    }

    /** The column of feedback comments; -1 if the assignment has none. */
    public int commentsColumn() {
        if (isKnownLanguage) {
            return column("Feedback comments", "Feedback als Kommentar");
        }
        // The comments follow the time of the grade. Each marker's own comment may follow them.
        return IntStream.range(lock + GRADE_TIME_AFTER_LOCK, titles.size() - 1)
                .filter(column -> allMatch(column, CLOCK_TIME))
                .map(column -> column + 1)
                .findFirst()
                .orElse(-1);
    }
}
