package dev.assay.grader.questions.marking;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.read.table.Columns;
import dev.assay.grader.course.read.table.CsvRow;
import dev.assay.grader.course.read.table.DelimitedTable;
import dev.assay.grader.questions.format.AnswerForm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads a table of responses with a row for each attempt, as Moodle, Canvas, Google Forms or a spreadsheet exports it.
 * Columns are recognized by their numbers and contents where possible, because platforms translate their titles.
 */
final class Responses {
    private static final Pattern ENGLISH_TITLE =
            Pattern.compile("(?i)\\b(?:question|answer|response|q)[ _#.]*0?(\\d{1,2})\\b(?! ?/)");
    private static final Pattern OTHER_TITLE = Pattern.compile("[\\p{L}\\p{M} ]*0?(\\d{1,2})[.:)]?");
    /** Exports can repeat a question's number in columns with its score or its correct answer. */
    private static final Pattern NOT_A_RESPONSE =
            Pattern.compile("(?i).*\\[(score|feedback)]|(right answer|points|feedback)\\b.*");

    private static final List<String> NAME_TITLES = Stream.concat(
                    Columns.NAME.stream(), Stream.of("your name", "student"))
            .toList();

    /**
     * One row.
     *
     * @param row its number in a spreadsheet
     * @param ids the ids and e-mail addresses in it
     * @param names the texts in it that may be a person's name
     * @param attempt the number of the attempt, or 0 if the table has none
     * @param answers the response to each question; empty where there is none
     */
    record Response(long row, List<String> ids, List<String> names, int attempt, List<String> answers) {
        /** How a message refers to the row. */
        String label() {
            return "row %d (%s)"
                    .formatted(
                            row,
                            Stream.concat(ids.stream(), names.stream())
                                    .findFirst()
                                    .orElse("no id, address or name"));
        }
    }

    private Responses() {}

    /**
     * Reads the rows that have at least one answer.
     *
     * @param count the number of questions
     * @throws UnusableDataException if a question has no column
     */
    static List<Response> read(DelimitedTable file, int count) throws UnusableDataException {
        DelimitedTable table = file.fromHeader(rest ->
                        rest.rows().size() > 1 && answerColumns(rest).keySet().containsAll(List.of(1, count)))
                .orElse(file);
        Map<Integer, Integer> columns = answerColumns(table);
        for (int number = 1; number <= count; number++) {
            if (!columns.containsKey(number)) {
                throw new UnusableDataException(("%s has no column for question %d; export the responses rather than"
                                + " the grades, or name the column \"question %d\"")
                        .formatted(file.place(), number, number));
            }
        }
        List<Response> all = new ArrayList<>();
        // No row is skipped as a summary, because an answer sheet of a student called Sum would look like one.
        for (CsvRow row : table.rows().subList(1, table.rows().size())) {
            // Moodle writes a hyphen for a question that was not answered.
            List<String> answers = IntStream.rangeClosed(1, count)
                    .mapToObj(number -> DelimitedTable.cell(row, columns.get(number)))
                    .map(answer -> answer.equals("-") ? "" : answer)
                    .toList();
            if (answers.stream().anyMatch(answer -> !answer.isEmpty())) {
                String attempt = DelimitedTable.cell(row, table.column("attempt"));
                all.add(new Response(
                        row.number(),
                        ids(table, row, columns),
                        names(table, row),
                        attempt.matches("\\d{1,6}") ? Integer.parseInt(attempt) : 0,
                        answers));
            }
        }
        return all;
    }

    /** For each question number, the first column that has it in its title and holds responses. */
    private static Map<Integer, Integer> answerColumns(DelimitedTable table) {
        Map<Integer, Integer> columns = new TreeMap<>();
        CsvRow header = table.rows().getFirst();
        for (int column = 0; column < header.size(); column++) {
            Optional<Integer> number = number(DelimitedTable.cell(header, column));
            if (number.isPresent() && !repeatsQuestion(table, column, number.get())) {
                columns.putIfAbsent(number.get(), column);
            }
        }
        // Moodle can export "Question 1" with the question's text, which the instructor may have reworded.
        for (int number : List.copyOf(columns.keySet())) {
            int explicit = table.column("response " + number, "Antwort " + number);
            columns.compute(number, (_, found) -> explicit >= 0 ? explicit : found);
        }
        return columns;
    }

    private static Optional<Integer> number(String title) {
        Matcher english = ENGLISH_TITLE.matcher(title);
        Matcher other = OTHER_TITLE.matcher(title);
        if (NOT_A_RESPONSE.matcher(title).matches()) {
            return Optional.empty();
        }
        return english.find()
                ? Optional.of(Integer.parseInt(english.group(1)))
                : other.matches() ? Optional.of(Integer.parseInt(other.group(1))) : Optional.empty();
    }

    private static boolean repeatsQuestion(DelimitedTable table, int column, int number) {
        List<String> cells = table.rows().stream()
                .skip(1)
                .map(row -> DelimitedTable.cell(row, column))
                .filter(cell -> !cell.isEmpty() && !cell.equals("-"))
                .toList();
        return !cells.isEmpty() && cells.stream().allMatch(cell -> cell.contains(AnswerForm.prompt(number)));
    }

    private static List<String> ids(DelimitedTable table, CsvRow row, Map<Integer, Integer> answerColumns) {
        // An address among the answers is ignored, or a student could answer in the name of another.
        Stream<String> addresses = IntStream.range(0, row.size())
                .filter(column -> !answerColumns.containsValue(column))
                .mapToObj(column -> DelimitedTable.cell(row, column))
                .filter(Identifier::isAddress);
        return Stream.concat(addresses, cells(table, row, Columns.IDS))
                .distinct()
                .toList();
    }

    /** Moodle starts with the last and the first name, under titles in the instructor's language. */
    private static List<String> names(DelimitedTable table, CsvRow row) {
        int first = table.column(Columns.FIRST_NAME);
        int last = table.column(Columns.LAST_NAME);
        String joined = first >= 0 && last >= 0
                ? DelimitedTable.cell(row, first) + " " + DelimitedTable.cell(row, last)
                : DelimitedTable.cell(row, 1) + " " + DelimitedTable.cell(row, 0);
        return Stream.concat(cells(table, row, NAME_TITLES), Stream.of(joined.strip()))
                .filter(name -> !name.isEmpty())
                .toList();
    }

    private static Stream<String> cells(DelimitedTable table, CsvRow row, List<String> titles) {
        return titles.stream()
                .map(title -> DelimitedTable.cell(row, table.column(title)))
                .filter(cell -> !cell.isEmpty());
    }
}
