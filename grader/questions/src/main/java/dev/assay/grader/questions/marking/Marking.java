package dev.assay.grader.questions.marking;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Names;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.read.table.DelimitedTable;
import dev.assay.grader.course.write.CsvText;
import dev.assay.grader.questions.Question;
import dev.assay.grader.questions.marking.AnswerKey.Sheet;
import dev.assay.grader.questions.marking.Responses.Response;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the responses of a class with its answer key. */
public final class Marking {
    /** The rubric item that the table of results has. */
    public static final String ITEM = "questions about your code";

    private static final Pattern TALLY = Pattern.compile("(\\d{1,4}) of ([1-9]\\d{0,3}) answers correct");

    private final AnswerKey key;
    private final Map<String, Set<Sheet>> byId = new HashMap<>();
    private final Map<String, Set<Sheet>> byName = new HashMap<>();
    private final Map<Sheet, Response> counted = new HashMap<>();
    private final Set<Sheet> matchedById = new HashSet<>();
    private final List<String> warnings = new ArrayList<>();

    /** How many of some answers are correct. */
    public record Tally(int correct, int asked) {
        public Tally plus(Tally other) {
            return new Tally(correct + other.correct, asked + other.asked);
        }
    }

    /**
     * Marks a table of responses. If a student has several rows, the last attempt counts.
     *
     * @throws UnusableDataException if the table lacks a question's column, or none of its rows belongs to a student
     */
    public Marking(AnswerKey key, DelimitedTable table) throws UnusableDataException {
        this.key = key;
        for (Sheet sheet : key.sheets()) {
            Student student = sheet.student();
            Stream.concat(Stream.of(student.id(), student.email()), sheet.aliases().stream())
                    .filter(id -> !id.isEmpty())
                    .forEach(id -> byId.computeIfAbsent(folded(id), _ -> new LinkedHashSet<>())
                            .add(sheet));
            byName.computeIfAbsent(Names.key(student.name()), _ -> new LinkedHashSet<>())
                    .add(sheet);
        }
        List<Response> responses = Responses.read(table, key.count());
        responses.forEach(this::assign);
        if (counted.isEmpty()) {
            throw new UnusableDataException(
                    responses.isEmpty()
                            ? "%s has no answers in it".formatted(table.place())
                            : ("no row of %s belongs to a student in the answer key; it needs a column with e-mail"
                                            + " addresses, or one named \"student\" with ids")
                                    .formatted(table.place()));
        }
    }

    private static String folded(String id) {
        return Identifier.parse(id).folded();
    }

    private void assign(Response response) {
        Set<Sheet> named = new LinkedHashSet<>();
        response.names().forEach(name -> named.addAll(byName.getOrDefault(Names.key(name), Set.of())));
        Set<Sheet> identified = new LinkedHashSet<>();
        response.ids().forEach(id -> identified.addAll(byId.getOrDefault(folded(id), Set.of())));
        // Canvas's own number for one student can equal the id of another, so the name has to agree.
        Set<Sheet> found = new LinkedHashSet<>(identified.isEmpty() ? named : identified);
        if (!named.isEmpty()) {
            found.retainAll(named);
        }
        if (found.size() != 1) {
            identified.addAll(named);
            String students =
                    identified.stream().map(sheet -> sheet.student().label()).collect(Collectors.joining(" and "));
            warnings.add("%s was not marked, because it matches %s; if it should count, correct its id or address"
                    .formatted(response.label(), identified.isEmpty() ? "no student with a sheet" : students));
            return;
        }
        Sheet sheet = found.iterator().next();
        Response earlier = counted.get(sheet);
        // A row that matches only by name may come from a namesake, so it never replaces one with the student's id.
        boolean hasId = identified.contains(sheet);
        if (earlier == null
                || (hasId == matchedById.contains(sheet) ? earlier.attempt() <= response.attempt() : hasId)) {
            counted.put(sheet, response);
        }
        if (hasId) {
            matchedById.add(sheet);
        }
        if (earlier != null) {
            warnings.add("%s answered in rows %d and %d; row %d counts"
                    .formatted(
                            sheet.student().label(),
                            earlier.row(),
                            response.row(),
                            counted.get(sheet).row()));
        }
    }

    /** The rows that were not marked, each with the reason. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** The students who have a sheet but no response. */
    public List<Student> absent() {
        return key.sheets().stream()
                .filter(sheet -> !counted.containsKey(sheet))
                .map(Sheet::student)
                .toList();
    }

    /** The number of students whose response was marked. */
    public int students() {
        return counted.size();
    }

    /** The results of those students for each kind of question. */
    public Map<Question.Kind, Tally> byKind() {
        Map<Question.Kind, Tally> tallies = new EnumMap<>(Question.Kind.class);
        for (Sheet sheet : counted.keySet()) {
            for (int i = 0; i < sheet.entries().size(); i++) {
                tallies.merge(sheet.entries().get(i).kind(), new Tally(isCorrect(sheet, i) ? 1 : 0, 1), Tally::plus);
            }
        }
        return tallies;
    }

    private boolean isCorrect(Sheet sheet, int question) {
        return sheet.entries()
                .get(question)
                .answer()
                .accepts(counted.get(sheet).answers().get(question));
    }

    /**
     * The results as a table that can be named as a rubric. Further columns show each response.
     *
     * @param maxPoints the points for a sheet without a mistake, however many questions it has
     */
    public String csv(BigDecimal maxPoints) {
        List<String> header = new ArrayList<>(List.of("student", "name", "item", "points", "reason"));
        IntStream.rangeClosed(1, key.count())
                .forEach(n -> header.addAll(List.of("response " + n, "expected " + n, "correct " + n)));
        List<List<String>> rows = new ArrayList<>(List.of(header));
        key.sheets().stream().filter(counted::containsKey).forEach(sheet -> rows.add(row(sheet, maxPoints)));
        return CsvText.forSpreadsheet(rows);
    }

    /** Whether a table is one that {@link #csv} wrote for this key. */
    public static boolean isResultOf(AnswerKey key, DelimitedTable table) {
        int student = table.column("student");
        int expected = table.column("expected 1");
        Set<List<String>> firstAnswers = key.sheets().stream()
                .map(sheet -> List.of(
                        sheet.student().id(),
                        sheet.entries().getFirst().answer().text().strip()))
                .collect(Collectors.toSet());
        // A text that a spreadsheet could take for a formula was written behind an apostrophe.
        return student >= 0
                && expected >= 0
                && table.body().stream()
                        .allMatch(row -> firstAnswers.contains(
                                List.of(row.text(student), row.text(expected).replaceFirst("^'(?=[-=+@])", ""))));
    }

    /** Whether these results can replace an earlier table without losing a student, or points that staff have edited. */
    public boolean canReplace(DelimitedTable earlier, BigDecimal maxPoints) {
        Set<String> students =
                counted.keySet().stream().map(sheet -> sheet.student().id()).collect(Collectors.toSet());
        int points = earlier.column("points");
        int reason = earlier.column("reason");
        return isResultOf(key, earlier)
                && points >= 0
                && reason >= 0
                && earlier.body().stream().allMatch(row -> {
                    Matcher tally = TALLY.matcher(row.text(reason));
                    return students.contains(row.text(earlier.column("student")))
                            && tally.matches()
                            && row.text(points)
                                    .equals(points(
                                            maxPoints,
                                            Long.parseLong(tally.group(1)),
                                            Integer.parseInt(tally.group(2))));
                });
    }

    private static String points(BigDecimal maxPoints, long correct, int asked) {
        return maxPoints
                .multiply(BigDecimal.valueOf(correct))
                .divide(BigDecimal.valueOf(asked), 2, RoundingMode.HALF_UP)
                .stripTrailingZeros()
                .toPlainString();
    }

    private List<String> row(Sheet sheet, BigDecimal maxPoints) {
        int asked = sheet.entries().size();
        long correct =
                IntStream.range(0, asked).filter(i -> isCorrect(sheet, i)).count();

        List<String> row = new ArrayList<>(List.of(
                sheet.student().id(),
                sheet.student().name(),
                ITEM,
                points(maxPoints, correct, asked),
                "%d of %d answers correct".formatted(correct, asked)));
        for (int i = 0; i < key.count(); i++) {
            row.addAll(
                    i < asked
                            ? List.of(
                                    counted.get(sheet).answers().get(i),
                                    sheet.entries().get(i).answer().text(),
                                    isCorrect(sheet, i) ? "1" : "0")
                            : List.of("", "", ""));
        }
        return row;
    }
}
