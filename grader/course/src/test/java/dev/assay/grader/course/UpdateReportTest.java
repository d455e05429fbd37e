package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.course.calculate.DoubtReason;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.GradeKey;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.StoredGrade;
import dev.assay.grader.course.update.EarlierScores;
import dev.assay.grader.course.update.UpdateReport;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code class update} prints about grades without {@code --verbose}. */
class UpdateReportTest {
    private static final String ON_TIME = "bo,partial,2020-10-09 22:00";

    private FakeCourse course;

    @BeforeEach
    void projects(@TempDir Path folder) throws Exception {
        course = new FakeCourse(folder);
        course.project("ada", 100);
        course.project("full", 100);
        course.project("partial", 60);
        course.write("class.csv", "student\nada\nbo\n");
    }

    @AfterEach
    void close() {
        course.close();
    }

    private List<String> update(String rows, String labFields, String rulesForBo) throws Exception {
        course.write("roster.csv", "student,path,submitted_at\nada,ada,2020-10-09 22:00\n" + rows + "\n");
        course.write("course.json", """
                {'schema': 'assay/course/v1', 'timeZone': 'UTC', 'classList': 'class.csv',
                 'late': {'percentPerDay': 10, 'mostDays': 5}, 'students': {'bo': {%s}},
                 'labs': {'kv': {'due': '2020-10-09 23:59', 'submissions': 'roster.csv' %s}}}
                """.formatted(rulesForBo, labFields).replace('\'', '"'));
        return course.update(false);
    }

    @Test
    void firstGradesShareOneLine() throws Exception {
        assertEquals(
                List.of("kv: 2 students have a first grade, with a median of 16 out of 20. Of these, 1 is withheld."),
                update("bo,partial,", ", 'maxPoints': 20", ""));
        assertEquals(List.of(), course.update(false));
    }

    @Test
    void aGradeIsAFirstGradeUntilItHasBeenReleased() throws Exception {
        update("bo,partial,", "", "");
        assertEquals(
                List.of("kv: bo has a first grade of 54 out of 100."), update("bo,partial,2020-10-10 22:00", "", ""));
        update(ON_TIME, ", 'rubric': 'absent.csv'", "");
        assertTrue(course.term().marks().stream().allMatch(course.term()::isWithheld));
        assertTrue(update(ON_TIME, "", "'extraCredit': {'kv': 2}").getFirst().contains("changes from 60 to 62"));
    }

    @Test
    void aWithheldGradeFromAnEarlierReleaseCountsAsReleased() throws Exception {
        update("bo,partial,", "", "");
        try (Connection database = course.store.source().getConnection();
                Statement statement = database.createStatement()) {
            statement.execute("update reported_grade set grade = json_remove(grade, '$.isUnreleased', '$.testScore')");
        }
        assertTrue(update("bo,partial,2020-10-10 22:00", "", "").getFirst().contains("changes from 60 to 54"));
    }

    private void sevenStudents(String time) throws Exception {
        List<String> ids = List.of("bo", "cy", "di", "ed", "flo", "gus");
        course.write("class.csv", "student,name\nada,Ada Quill\n" + String.join(",\n", ids) + ",\n");
        update(ids.stream().map(id -> id + ",partial," + time).collect(Collectors.joining("\n")), "", "");
    }

    @Test
    void aRegradeListsOnlyItsFallsAndOffersTheirEarlierScoresOnce() throws Exception {
        sevenStudents("2020-10-09 22:00");
        UpdateReport report = new UpdateReport(course.book, List.of("kv"));
        for (Attempt one : course.book.ledger().attempts("kv")) {
            GradeKey key = new GradeKey(
                    one.digest(), new GradeInputs("lab", "0.2.0+abc", "25", Optional.empty(), Optional.empty()));
            course.store.keep(key, FakeCourse.score(80), new StoredGrade.Cost(1, 1), Map.of());
            course.store.recount("kv", one.stored().account(), key, FakeCourse.score(80));
        }
        List<String> lines = new ArrayList<>();
        report.printChanges(false, _ -> true, lines::add);
        assertEquals(
                List.of(
                        "kv: 6 grades rise by 20.",
                        "kv: ada (Ada Quill)'s grade changes from 100 to 80, because the score is 80 instead of 100. In the regrade: the test weights changed. It is withheld."),
                lines);

        EarlierScores earlier = new EarlierScores(course.book);
        Attempt ada = course.book.ledger().counted("kv", "ada").getFirst();
        assertEquals(Map.of(ada, 100_00), earlier.offered("kv", course.term()));
        course.book.correct("kv", ada, Optional.empty(), Optional.of(0), Optional.empty(), "Copied.");
        assertEquals(Map.of(), earlier.offered("kv", course.term()));
    }

    @Test
    void anOfferOfVersion10IsStillKept() throws Exception {
        sevenStudents("2020-10-09 22:00");
        Attempt bo = course.book.ledger().counted("kv", "bo").getFirst();
        course.store.history().record("kv", Setting.EARLIER_SCORES, bo.fingerprint() + "=7000");
        assertEquals(Map.of(bo, 70_00), new EarlierScores(course.book).offered("kv", course.term()));
    }

    @Test
    void anAcceptedAttemptStaysAlthoughAnEqualOneFollows() throws Exception {
        update("bo,ada,", "", "");
        course.accept(DoubtReason.NO_TIME);
        course.write("tidied/Solution.java", "package kv; class Solution {} // tidied, worth 100");
        update("bo,ada,\nbo,tidied,2020-10-09 22:00", "", "");
        assertEquals(
                "ada", course.term().marks().getLast().attempt().orElseThrow().origin());
    }

    @Test
    void aProblemOfMostOfTheClassIsCounted() throws Exception {
        sevenStudents("");
        String text = course.term().problems().stream()
                .filter(course.term()::isWidespread)
                .findFirst()
                .orElseThrow()
                .counted();
        assertTrue(text.contains("6 students in all") && !text.contains("gus"), text);
    }

    @Test
    void aSingleFirstGradeNamesItsStudent() throws Exception {
        update("", "", "");
        assertEquals(List.of("kv: bo has a first grade of 60 out of 100."), update(ON_TIME, "", ""));
    }

    @Test
    void aZeroForMissingWorkIsPointedOutAndItsReplacementIsListed() throws Exception {
        update("", ", 'missing': 'zero'", "");
        course.term().problems().forEach(note -> course.book.history().add(note.acceptance(), "Complete."));
        assertEquals(
                List.of("kv: bo has a first grade of 0 out of 100. It is 0 for missing work."), course.update(false));
        assertEquals(
                List.of(
                        "kv: bo's grade changes from 0 to 60, because an attempt counts (roster.csv, row 3), and the score is 60."),
                update(ON_TIME, ", 'missing': 'zero'", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bo,full,2020-10-09 23:00    | 100, because another attempt counts (roster.csv, row 3), and the score is 100 instead of 60.
            bo,partial,2020-10-10 22:00 | 54, because the submission time is 2020-10-10 22:00:00, the work is 1 day late, and the late penalty is 10 % (course.json, late).
            bo,partial,2020-10-20 22:00 | none, because an attempt is too late to count (roster.csv, row 3), and no attempt counts.
            ''                          | none, because no attempt counts.
            """)
    void aChangedSubmissionIsExplainedInASentence(String row, String ending) throws Exception {
        update(ON_TIME, "", "");
        assertEquals(List.of("kv: bo's grade changes from 60 to " + ending), update(row, "", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'extraCredit': {'kv': 2} | 62 | the extra credit is 2 (course.json, students.bo.extraCredit) | the extra credit no longer applies
            'excused': ['kv'] | excused | the course file says so | the student is no longer excused
            'grade': {'kv': {'points': 5, 'reason': 'A $1 bet, lost'}} | 5 | the instructor set it to 5 with the reason "A $1 bet, lost" (course.json, students.bo.grade) | the course file no longer sets it
            """)
    void anExceptionAndItsRemovalAreExplained(String rule, String grade, String added, String removed)
            throws Exception {
        update(ON_TIME, "", "");
        String sentence = "kv: bo's grade changes from %s to %s, because %s.";
        assertEquals(List.of(sentence.formatted(60, grade, added)), update(ON_TIME, "", rule));
        assertEquals(List.of(sentence.formatted(grade, 60, removed)), update(ON_TIME, "", ""));
    }
}
