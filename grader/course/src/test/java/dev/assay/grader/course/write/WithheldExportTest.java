package dev.assay.grader.course.write;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import dev.assay.grader.course.FakeCourse;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * No export writes a withheld grade. The two switches have no default, so this class does not compile until it covers a
 * new format. Each test first exports the same grade while it is released, which shows that it looks in the right place.
 */
final class WithheldExportTest {
    private static final String ADA = "ada@example.edu";
    private static final String BO = "bo@example.edu";

    private FakeCourse course;

    @BeforeEach
    void gradeTwoStudents(@TempDir Path folder) throws Exception {
        course = new FakeCourse(folder);
        course.write("course.json", """
                {"schema": "assay/course/v1", "timeZone": "UTC",
                 "labs": {"kv": {"submissions": "roster.csv", "rubric": "rubric.csv", "items": {"Report": {"max": 5}}}}}""");
        course.project("ada", 60);
        course.project("bo", 40);
        course.write("roster.csv", "student,path\n%s,ada\n%s,bo\n".formatted(ADA, BO));
        course.write("rubric.csv", "student,Report\n%s,1\n%s,2\n".formatted(ADA, BO));
        course.update();
    }

    @AfterEach
    void close() {
        course.close();
    }

    /** An empty rubric cell withholds only that student's grade. */
    private void withholdBosGrade() throws Exception {
        course.write("rubric.csv", "student,Report\n%s,1\n%s,\n".formatted(ADA, BO));
        course.update();
    }

    @ParameterizedTest
    @EnumSource
    void aTableHasNoNumberForAWithheldGrade(MarkTable format) throws Exception {
        assertEquals(Map.of(ADA, "61", BO, "42"), exportedGrades(format));

        withholdBosGrade();

        // On a platform, even an empty entry can delete the grade that is there.
        boolean isForPlatform = format.has(MarkTable.Trait.ONE_LAB);
        assertEquals(isForPlatform ? Map.of(ADA, "61") : Map.of(ADA, "61", BO, ""), exportedGrades(format));
    }

    @ParameterizedTest
    @EnumSource
    void aPlatformsFileKeepsWhatItHasForAWithheldGrade(PlatformFile kind) throws Exception {
        assertEquals(download(kind, "61", "42"), filled(kind, download(kind, "", "")));

        withholdBosGrade();

        // No grade, one that the instructor has typed, and the one that the export above has written.
        for (String existing : List.of("", "7.50", "42")) {
            assertEquals(download(kind, "61", existing), filled(kind, download(kind, "", existing)));
        }
    }

    /** The final grade in each student's entry, or an empty text if the entry has none. */
    private Map<String, String> exportedGrades(MarkTable format) {
        String text = format.of(
                course.term().releasedMarks(FakeCourse.LAB),
                new MarkTable.Terms(Instant.EPOCH, new BigDecimal(100), Set.of()));
        return switch (format) {
            case CSV -> csvColumn(text, "student", "points");
            case JSON -> jsonField(text, "student", "points");
            case MOODLE -> csvColumn(text, "Email address", "Grade");
            case LTI -> jsonField(text, "userId", "scoreGiven");
        };
    }

    /** The platform's file with these grades in it. */
    private static String download(PlatformFile kind, String adasGrade, String bosGrade) {
        String template = switch (kind) {
            case MOODLE -> """
                            Identifier,Full name,Email address,Status,Grade,Maximum grade,Grade can be changed,\
                            Last modified (submission),Last modified (grade)
                            Participant 1,Ada,ada@example.edu,Submitted for grading,%s,100.00,Yes,-,-
                            Participant 2,Bo,bo@example.edu,Submitted for grading,%s,100.00,Yes,-,-
                            """;
            case CANVAS -> """
                            Student,ID,SIS Login ID,Section,Key/value server (77)
                            Points Possible,,,,100.00
                            Ada,501,ada@example.edu,A,%s
                            Bo,502,bo@example.edu,A,%s
                            """;
        };
        return template.formatted(adasGrade, bosGrade);
    }

    private String filled(PlatformFile kind, String download) throws Exception {
        Ledger ledger = course.book.ledger();
        Term term = course.term();
        ExportedCells cells = new ExportedCells(course.book.history()::exported, ledger.classList(), CellChoices.NONE);
        byte[] file = kind.fill(
                course.write("download.csv", download),
                new FillRequest(
                        ledger,
                        term,
                        Optional.of(FakeCourse.LAB),
                        Optional.empty(),
                        term::releasedMarks,
                        cells,
                        course.remarks::add,
                        IllegalArgumentException::new));
        cells.save(course.book.history());
        return new String(file, UTF_8);
    }

    private static Map<String, String> csvColumn(String text, String student, String grade) {
        List<List<String>> rows =
                text.lines().map(line -> List.of(line.split(",", -1))).toList();
        List<String> header = rows.getFirst();
        Map<String, String> grades = new HashMap<>();
        rows.stream()
                .skip(1)
                .forEach(row -> grades.put(row.get(header.indexOf(student)), row.get(header.indexOf(grade))));
        return grades;
    }

    private static Map<String, String> jsonField(String text, String student, String grade) {
        Map<String, String> grades = new HashMap<>();
        for (JsonElement entry : JsonParser.parseString(text).getAsJsonArray()) {
            JsonElement value = entry.getAsJsonObject().get(grade);
            grades.put(
                    entry.getAsJsonObject().get(student).getAsString(), value.isJsonNull() ? "" : value.getAsString());
        }
        return grades;
    }
}
