package dev.assay.grader.course.write;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Names;
import dev.assay.grader.course.people.ClassList;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.read.MoodleWorksheet;
import dev.assay.grader.course.read.table.CsvRow;
import dev.assay.grader.course.read.table.LocalNumber;
import dev.assay.grader.input.intake.Wording;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Moodle's offline grading worksheet with final grades and remarks in it. Every other cell keeps its value.
 *
 * @param file ready to be uploaded
 * @param notes what the instructor should know, a sentence each
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or hashed
public record FilledWorksheet(byte[] file, List<String> notes) {
    /** Only the text between these markers is Assay's. The rest of a comment is the teacher's. */
    private static final Pattern EARLIER_REMARK = Pattern.compile("(?s)( ?)\\[Assay](?:(?!\\[Assay]).)*?\\[/Assay]");

    /** Copies the list. */
    public FilledWorksheet {
        notes = List.copyOf(notes);
    }

    /** Fills in the grades of the lab that the worksheet belongs to. */
    static byte[] fill(Path file, FillRequest request) throws IOException, UnusableDataException {
        MoodleWorksheet worksheet = MoodleWorksheet.read(file);
        ClassList people = request.ledger().classList();
        List<String> fitting = labsOf(worksheet, request.ledger());
        Optional<String> named = request.labId();
        if (named.isEmpty() ? fitting.size() != 1 : !fitting.isEmpty() && !fitting.contains(named.get())) {
            throw new UnusableDataException("%s matches %s; name the worksheet's lab with --lab"
                    .formatted(file, fitting.isEmpty() ? "no lab" : String.join(", ", fitting)));
        }
        String lab = named.orElseGet(fitting::getFirst);
        if (isOfAnotherAssignment(worksheet, lab, people)) {
            String doubt = "%s has none of the participant numbers of %s, so it is from another assignment"
                    .formatted(file, lab);
            if (named.isEmpty()) {
                throw new UnusableDataException("%s; to fill it in anyway, add --lab %s".formatted(doubt, lab));
            }
            request.say().accept(doubt);
        }
        FilledWorksheet filled = of(worksheet, request.released().apply(lab), people, request.cells());
        filled.notes().forEach(request.say());
        return filled.file();
    }

    /** The labs whose participants a worksheet has; exactly one if it has been graded. */
    public static List<String> labsOf(MoodleWorksheet worksheet, Ledger ledger) {
        List<MoodleWorksheet.Participant> rows = worksheet.participants();
        Map<String, Long> counts = new TreeMap<>();
        for (String lab : ledger.labs()) {
            counts.put(
                    lab,
                    rows.stream()
                            .filter(row ->
                                    ledger.classList().owner(key(lab, row)).isPresent())
                            .count());
        }
        long best = counts.values().stream().max(Long::compare).orElse(0L);
        return counts.keySet().stream().filter(lab -> counts.get(lab) == best).toList();
    }

    /** Whether a lab's participant numbers are known, and the worksheet has none of them. */
    public static boolean isOfAnotherAssignment(MoodleWorksheet worksheet, String labId, ClassList people) {
        Set<String> numbers = people.people().stream()
                .flatMap(person -> person.identifiers().stream())
                .filter(one ->
                        one.kind() == Identifier.Kind.MOODLE && one.scope().equals(labId))
                .map(Identifier::value)
                .collect(Collectors.toSet());
        return !numbers.isEmpty() && worksheet.participants().stream().noneMatch(row -> numbers.contains(row.number()));
    }

    private static String key(String labId, MoodleWorksheet.Participant row) {
        return Identifier.moodle(labId, row.number(), row.name());
    }

    /**
     * Fills in a worksheet.
     *
     * @param marks the final grades of one lab, at least one
     * @throws UnusableDataException if the assignment is not graded in points, or none of its participants is known
     */
    public static FilledWorksheet of(MoodleWorksheet worksheet, List<Mark> marks, ClassList people, ExportedCells cells)
            throws UnusableDataException {
        String labId = marks.getFirst().labId();
        Map<String, Mark> byId =
                marks.stream().collect(Collectors.toMap(mark -> mark.student().id(), mark -> mark));
        Map<String, List<MoodleWorksheet.Participant>> rows = new LinkedHashMap<>();
        SkippedStudents skipped = new SkippedStudents();
        for (MoodleWorksheet.Participant row : worksheet.participants()) {
            owner(labId, row, people)
                    .filter(person -> byId.containsKey(person.id()))
                    .ifPresentOrElse(
                            person -> rows.computeIfAbsent(person.id(), _ -> new ArrayList<>())
                                    .add(row),
                            () -> skipped.add(
                                    "dropped, or not in the grade database, so the row is unchanged", row.label()));
        }
        if (rows.isEmpty()) {
            throw new UnusableDataException(
                    "%s has no participant that was graded for %s; name it as the lab's worksheet in the course file, and run `assay class update`"
                            .formatted(worksheet.file(), labId));
        }
        int filled = 0;
        for (Mark mark : marks) {
            List<MoodleWorksheet.Participant> own =
                    rows.getOrDefault(mark.student().id(), List.of());
            if (own.size() > 1) {
                skipped.add(
                        "in several rows, so those rows are unchanged",
                        mark.student().label());
            } else if (own.size() == 1) {
                filled += fill(worksheet, own.getFirst(), mark, skipped, cells) ? 1 : 0;
            } else if (mark.points().isPresent()) {
                skipped.add(
                        "has a final grade but no row; if the student has two ids, join them with `assay class link`",
                        mark.student().label());
            }
        }
        List<String> notes =
                new ArrayList<>(List.of("filled in %s for %s".formatted(Wording.count(filled, "grade"), labId)));
        notes.addAll(skipped.notes());
        return new FilledWorksheet(worksheet.table().bytes(), notes);
    }

    private static Optional<Person> owner(String labId, MoodleWorksheet.Participant row, ClassList people) {
        return people.owner(key(labId, row))
                .or(() -> only(row.email().isEmpty() ? List.of() : people.with(Identifier.parse(row.email()))))
                .or(() -> people.owner(Identifier.moodle(labId, row.number(), "")))
                // An earlier release stored a participant under the bare number.
                .or(() -> people.owner(row.number())
                        .filter(person -> Names.key(person.student().name())
                                .equals(Names.key(row.name().isEmpty() ? "Participant" : row.name()))));
    }

    private static Optional<Person> only(List<Person> people) {
        return people.size() == 1 ? Optional.of(people.getFirst()) : Optional.empty();
    }

    private static boolean fill(
            MoodleWorksheet worksheet,
            MoodleWorksheet.Participant participant,
            Mark mark,
            SkippedStudents skipped,
            ExportedCells cells)
            throws UnusableDataException {
        CsvRow row = worksheet.row(participant);
        String before = row.text(worksheet.gradeColumn());
        String label = participant.label() + (before.isEmpty() ? "" : " with " + before);
        if (cells.isObsolete(mark, before)) {
            worksheet.table().replace(row, worksheet.gradeColumn(), "");
            writeRemark(worksheet, row, mark);
            skipped.add(
                    "a grade from an earlier export no longer counts, so it was cleared; Moodle ignores an empty cell, so also remove the grade there",
                    label);
            return false;
        }
        if (mark.points().isEmpty() && !before.isEmpty() && !mark.basis().isWithheld()) {
            skipped.add(
                    "no final grade, so the row is unchanged (%s); if its grade is from an earlier export, remove it in Moodle"
                            .formatted(mark.remark()),
                    label);
            return false;
        }
        if (mark.points().isEmpty()) {
            skipped.add("no final grade, so the row is unchanged (%s)".formatted(mark.remark()), label);
            return false;
        }
        if (worksheet.isLocked(participant)) {
            skipped.add("locked or overridden in Moodle's gradebook, so the row is unchanged", label);
            return false;
        }
        BigDecimal maximum = LocalNumber.read(row.text(worksheet.maximumColumn()))
                .filter(number -> number.signum() > 0)
                .orElseThrow(() -> new UnusableDataException(
                        "%s, line %d has no maximum grade; set the assignment's grade type to \"Point\""
                                .formatted(worksheet.file(), row.line())));
        BigDecimal scaled = mark.scaledTo(maximum);
        BigDecimal grade = scaled.min(maximum).stripTrailingZeros();
        if (!cells.fill(mark, before, grade.toPlainString(), ExportedCells.Author.STAFF, skipped)) {
            return false;
        }
        if (scaled.compareTo(maximum) > 0) {
            skipped.add("above Moodle's maximum grade, so capped at the maximum", participant.label());
        }
        worksheet.table().replace(row, worksheet.gradeColumn(), grade.toPlainString());
        if (grade.signum() == 0) {
            skipped.add(
                    "some Moodle versions ignore a grade of 0 in a worksheet, so check these after the upload",
                    participant.label());
        }
        if (!worksheet.isKnownToBeOpen(participant)) {
            skipped.add("may be locked in Moodle, which Assay cannot tell in this language", participant.label());
        }
        writeRemark(worksheet, row, mark);
        return true;
    }

    private static void writeRemark(MoodleWorksheet worksheet, CsvRow row, Mark mark) {
        int comments = worksheet.commentsColumn();
        if (comments >= 0) {
            String comment = withRemark(row.exactText(comments), mark.remark());
            if (!comment.equals(row.exactText(comments))) {
                worksheet.table().replace(row, comments, comment);
            }
        }
    }

    private static String withRemark(String comment, String remark) {
        String marked = "[Assay] " + MarkTable.html(remark).replace("Assay]", "Assay)") + " [/Assay]";
        Matcher earlier = EARLIER_REMARK.matcher(comment);
        if (earlier.find()) {
            return comment.substring(0, earlier.start())
                    + (remark.isEmpty() ? "" : earlier.group(1) + marked)
                    + comment.substring(earlier.end());
        }
        // Version 0.1.0 wrote its remark without markers.
        return comment.endsWith(MarkTable.html(remark)) ? comment : comment + (comment.isEmpty() ? "" : " ") + marked;
    }
}
