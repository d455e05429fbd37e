package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.ProblemType;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.convert.Conversion;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.Reading;
import dev.assay.grader.course.model.ReportedGrade;
import dev.assay.grader.course.model.Share;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.write.CanvasColumn;
import dev.assay.grader.course.write.MarkTable;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sections, late rules and missing work. Ada and Bo submit full work two days after the deadline, and Cy nothing. */
class SyllabusTest {
    private static final String LATE = "'late': {'percentPerDay': 10}";
    private static final String THURSDAY = ", 'sectionDue': {'Thu': '2020-10-08 12:00'}";
    private FakeCourse course;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        course = new FakeCourse(folder);
        course.project("ada", 100);
        course.project("bo", 100);
        course.write("roster.csv", "student,path,submitted_at\nada,ada,%s\nbo,bo,%<s\n".formatted("2020-10-08 11:00"));
        sections("Tue", "Thu", "Tue");
    }

    @AfterEach
    void close() {
        course.close();
    }

    private void sections(String ada, String bo, String cy) throws Exception {
        course.write("class.csv", "student,Groups\nada,%s\nbo,%s\ncy,%s\n".formatted(ada, bo, cy));
    }

    /** The exported grades, with "?" for a withheld one. */
    private String update(String fields, String ofLab) throws Exception {
        course.write("course.json", """
                {'schema': 'assay/course/v1', 'timeZone': 'UTC', 'classList': 'class.csv', %s,
                 'labs': {'kv': {'due': '2020-10-06 12:00', 'submissions': 'roster.csv' %s}}}
                """.formatted(fields, ofLab).replace('\'', '"'));
        course.update();
        course.acceptFalls();
        return course.term().releasedMarks("kv").stream()
                .map(mark -> mark.basis().isWithheld()
                        ? "?"
                        : mark.points().map(StoredScore::points).orElse("-"))
                .collect(Collectors.joining(" "));
    }

    private String printed(String start) {
        String text = course.warnings();
        return text.substring(text.lastIndexOf(start), text.lastIndexOf('}') + 1);
    }

    @Test
    void thePrintedDeclarationSettlesALecture() throws Exception {
        sections("CS and Tue", "CS and Thu", "CS and Thu");
        assertEquals("80 ? -", update(LATE, THURSDAY));
        String declared = LATE + ", " + printed("\"sections\"");
        assertEquals("100 100 -", update("'late': {'percentPerDay': 10, 'freeDays': 2}", THURSDAY));
        assertEquals("80 100 -", update(declared, THURSDAY));
        assertEquals(List.of(), course.term().problems());
    }

    @Test
    void fixingAMisspelledSectionIsNoChangeOfSection() throws Exception {
        String declared = LATE + ", 'sections': {'Tue': {}, 'Wed and Thu': {'days': 2, 'minutes': -60}}";
        sections("Tue", "Thurs", "Tue");
        assertEquals("80 ? -", update(declared, ""));
        sections("Tue", "wed and thu", "Tue");
        assertEquals("80 100 -", update(declared, ""));
    }

    @Test
    void thePrintedEntryKeepsTheFormerDeadline() throws Exception {
        update(LATE, THURSDAY);
        sections("Thu", "Thu", "Thu");
        assertEquals("? 100 -", update(LATE, THURSDAY));
        assertEquals("80 100 -", update(LATE + ", 'students': {" + printed("\"ada\"") + "}", THURSDAY));
    }

    @Test
    void closingASectionDoesNotMakeItsWorkLate() throws Exception {
        update(LATE + ", 'sections': {'Tue': {}, 'Thu': {'days': 2}}", "");
        sections("Tue", "Tue", "Tue");
        assertEquals("80 ? -", update(LATE + ", 'sections': {'Tue': {}}", ""));
    }

    @Test
    void moodlesOrdinaryDateIsNoExtension() throws Exception {
        String earlier = ", 'sectionDue': {'Thu': '2020-10-01 12:00'}";
        String due = "2020-10-06T12:00:00Z";
        moodle("2020-10-09T12:00:00Z", due);
        assertEquals("100 30 -", update(LATE, earlier));
        assertEquals(List.of(), course.term().attention());
        moodle("", due);
        assertEquals("80 80 -", update(LATE, earlier));
    }

    @Test
    void moodlesOrdinaryDateIsQuestionedIfItDiffersFromDue() throws Exception {
        String declared = LATE + ", 'sections': {'Tue': {}, 'Thu': {'days': -2}}";
        moodle("2020-10-09T12:00:00Z", "2020-10-06T11:59:00Z", "2020-10-06T11:59:00Z");
        assertEquals("100 ? -", update(declared, ""));
        assertEquals("100 80 -", update(declared + ", 'students': {" + printed("\"bo\"") + "}", ""));
        moodle("2020-10-07T12:00:00Z", "2020-10-07T12:00:00Z", "2020-10-06T12:00:00Z");
        assertEquals("? ? -", update(declared, ""));
        assertEquals("? ? -", update(declared + ", 'students': {'bo': {'due': {'kv': '2020-10-05 12:00'}}}", ""));
        assertEquals("90 90 -", update(LATE, ""));
    }

    @Test
    void moodlesOrdinaryDateIsQuestionedIfDueMovesToAnOverride() throws Exception {
        moodle("2020-10-04T12:00:00Z", "2020-10-06T12:00:00Z", "2020-10-04T12:00:00Z");
        assertEquals("60 80 -", update(LATE, ", 'sectionDue': {'Tue': '2020-10-04 12:00'}"));
        course.write(
                "course.json",
                Files.readString(course.folder.resolve("course.json")).replace("10-06", "10-04"));
        course.update();
        assertTrue(course.term().releasedMarks("kv").get(1).basis().isWithheld());
    }

    @Test
    void twoLabSectionsGetNoDeclaration() throws Exception {
        sections("CS; Tue; Thu", "CS; Tue", "CS; Thu");
        assertEquals("? 80 -", update(LATE, THURSDAY));
        assertFalse(course.warnings().contains("paste"), course.warnings());
    }

    @Test
    void aDeadlineFromDueIsNotAttributedToTheSection() throws Exception {
        sections("CS and Thu", "CS and Tue", "CS and Tue");
        update(LATE, ", 'sectionDue': {'Thu': '2020-10-01 12:00'}");
        String steps = course.term().marks("kv").getFirst().basis().steps().toString();
        assertTrue(steps.contains("course.json, due"), steps);
    }

    private void moodle(String... times) {
        List<Fact> dates = IntStream.range(0, times.length)
                .mapToObj(i -> new Fact(List.of("ada", "bo", "cy").get(i), Fact.Kind.DEADLINE, times[i]))
                .toList();
        Source source = Source.of("kv", Source.Role.COMMAND, "worksheet", Optional.empty());
        course.store.readings().add(new Reading(source, dates, List.of()), List.of(), List.of());
    }

    @Test
    void anAssignmentsRuleReplacesOnlyItsOwnFields() throws Exception {
        String fields = LATE + ", 'students': {'bo': {'extraFreeDays': 1}}";
        assertEquals("85 90 -", update(fields, ", 'late': {'mostPercent': 15}"));
        assertEquals("80 80 -", update(fields, ", 'late': {'mostFreeDaysPerLab': 0}"));
        assertEquals("- - -", update(fields, ", 'late': {'mostDays': 0}"));
        course.write("roster.csv", "student,path\nada,ada\n");
        assertEquals("? - -", update(fields, ""));
        assertEquals("100 - -", update(fields, ", 'late': 'canvas'"));
    }

    @Test
    void missingWorkIsZeroOnlyAfterAnAcceptanceForTheOwnDeadline() throws Exception {
        String zero = "'missing': 'zero', 'students': {'cy': {%s}}";
        assertEquals("100 100 -", update(zero.formatted("'extraDays': {'kv': 2}"), ""));
        course.accept(ProblemType.NO_ZERO_YET);
        assertEquals("100 100 0", update(zero.formatted("'extraDays': {'kv': 2}"), ""));
        assertEquals("100 100 -", update(zero.formatted("'extraDays': {'kv': 3}"), ""));
        assertEquals("100 100 -", update(zero.formatted("'excused': ['kv']"), ""));
        assertEquals("100 100", update(zero.formatted("'dropped': 'Left.'"), ""));
        assertEquals("100 100 -", update(zero.formatted(""), ", 'missing': 'empty'"));
        course.write("roster.csv", "student,path\nada,ada\nstranger,bo\n");
        assertEquals("100 ? ? ?", update(zero.formatted(""), ""));
    }

    @Test
    void theZeroNeverReplacesATypedGrade() throws Exception {
        course.write("roster.csv", "student,path\nada,ada\n");
        update("'missing': 'zero'", "");
        course.accept(ProblemType.NO_ZERO_YET);
        Path gradebook = course.write("canvas.csv", "Student,ID,SIS User ID,KV (1)\nB,2,bo,55\nC,3,cy,\n");
        List<Mark> marks = course.term().releasedMarks("kv");
        byte[] filled = CanvasColumn.in(
                        gradebook,
                        Map.of("KV", marks),
                        one -> course.person(one.id()).identifiers(),
                        List.of(),
                        Fixtures.noExports(),
                        Policy.LENIENT)
                .file();
        assertTrue(new String(filled, StandardCharsets.UTF_8).endsWith("bo,55\nC,3,cy,0\n"));
        assertFalse(MarkTable.LTI
                .of(marks, new MarkTable.Terms(Instant.EPOCH, BigDecimal.TEN, Set.of()))
                .contains("\"bo\""));
    }

    @Test
    void exportsCanHaveSectionsAndParts() throws Exception {
        update(LATE, THURSDAY);
        Term term = course.term();
        var terms = new MarkTable.Terms(
                Instant.EPOCH,
                BigDecimal.TEN,
                Set.of(),
                Optional.of(term::section),
                Optional.of(mark -> mark.attempt().isPresent() ? Map.of("A", 1_250) : Map.of()));
        assertEquals(
                List.of("section,part_A", "Tue,12.5", "Thu,12.5", "Tue,"),
                MarkTable.CSV
                        .of(term.marks(), terms)
                        .lines()
                        .map(line -> line.replaceFirst(".*,(?=.*,)", ""))
                        .toList());
    }

    @Test
    void aCopiedFileGivesNoZeroUntilTheInstructorAcceptsIt() throws Exception {
        String zero = "'missing': 'zero'";
        for (String saved : List.of("2020-10-05T00:00:00Z", "2020-10-20T00:00:00Z")) {
            Files.setLastModifiedTime(course.folder.resolve("roster.csv"), FileTime.from(Instant.parse(saved)));
            assertEquals("100 100 -", update(zero, ""));
        }
        var note = course.term().problems().getFirst();
        assertTrue(course.warnings().contains(note.id() + "] kv: no 0 for missing work yet"), course::warnings);
        course.decide(note.acceptance());
        assertEquals("100 100 0", update(zero, ""));
        assertEquals("100 100 -", update(zero + ", 'students': {'cy': {'extraDays': {'kv': 1}}}", ""));
        update(zero + ", 'students': {'cy': {'due': {'kv': '2099-01-01 12:00'}}}", "");
        assertEquals(List.of(), course.term().problems());
    }

    @Test
    void aMistypedIdGetsNoZeroInAnotherAssignment() throws Exception {
        course.write("next.csv", "student,path\ncyy,ada\n");
        update("'missing': 'zero'", "}, 'next': {'lab': 'kv', 'submissions': 'next.csv'");
        course.accept(ProblemType.NO_ZERO_YET);
        assertEquals("100 100 0 -", update("'missing': 'zero'", "}, 'next': {'lab': 'kv', 'submissions': 'next.csv'"));
    }

    @Test
    void oneEntryKeepsTheFormerDeadlinesOfAllAssignments() throws Exception {
        String two =
                THURSDAY + "}, 'next': {'lab': 'kv', 'due': '2020-10-07 12:00', 'submissions': 'roster.csv'" + THURSDAY;
        update(LATE, two);
        sections("Thu", "Thu", "Thu");
        update(LATE + ", 'students': {'ada': {'extraCredit': {'kv': 1}}}", two);
        assertTrue(course.warnings().contains("existing entry: \"due\""), course::warnings);
        update(LATE, two);
        assertEquals("80 100 -", update(LATE + ", 'students': {" + printed("\"ada\"") + "}", two));
        assertEquals("{ada=90, bo=100, cy=-}", course.grades("next"));
    }

    private void threeDaysLateAndThenOne() throws Exception {
        course.write("roster.csv", "student,path,submitted_at\nada,ada,2020-10-09 11:00\n");
        course.write("next.csv", "student,path,submitted_at\nada,ada,2020-10-21 11:00\n");
        update(
                "'late': {'percentPerDay': 100, 'freeDays': 2}",
                "}, 'next': {'lab': 'kv', 'due': '2020-10-20 12:00', 'submissions': 'next.csv'");
    }

    @Test
    void freeDaysAreNotSpentOnAZero() throws Exception {
        threeDaysLateAndThenOne();
        assertEquals("{ada=0, bo=-, cy=-}", course.grades());
        assertEquals("{ada=100, bo=-, cy=-}", course.grades("next"));
    }

    @Test
    void theConversionListsGradesThatFreeDaysChange() throws Exception {
        threeDaysLateAndThenOne();
        var reported = new HashMap<>(course.store.reportedGrades().read());
        Map.of("kv", "3 days, 2 free", "next", "1 day, 0 free").forEach((lab, late) -> {
            var key = new ReportedGrade.Key(lab, "ada");
            var inputs = new HashMap<>(reported.get(key).inputs());
            inputs.put("late", new ReportedGrade.Input(late, ""));
            reported.put(key, new ReportedGrade("0", inputs));
        });
        course.store.reportedGrades().write(reported);
        List<String> notes = new ArrayList<>();
        try (Connection connection = course.store.source().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("update assay_store set version = 12");
        }
        Conversion.open(course.place, true, notes::add).close();
        Conversion.open(course.place, true, notes::add).close();
        assertEquals(2, notes.size(), notes::toString);
        assertTrue(notes.getLast().endsWith("again: ada in next (0 -> 100)"), notes::toString);
    }

    @Test
    void aShareIsRoundedOnlyOnTheAssignmentsScale() throws Exception {
        String lab = ", 'maxPoints': 150" + THURSDAY;
        update(LATE, lab);
        for (Attempt attempt : course.book.ledger().attempts("kv")) {
            course.book.correct(
                    "kv",
                    attempt,
                    Optional.empty(),
                    Optional.of(66_67),
                    Optional.of(new Share(100_00, 150_00)),
                    "Oral.");
        }
        assertEquals("80 100 -", update(LATE, lab));
        assertEquals(
                "Corrected from 150 to 100 points: Oral.",
                course.term().marks("kv").get(1).remark());
    }

    @Test
    void anUndeclaredSectionWithholdsOnlyAGradeThatADeadlineCouldChange() throws Exception {
        String declared = "'sections': {'Tue': {}, 'Thu': {'days': 2}}";
        sections("Tue and Honors", "Thu and Team 1", "Tue and Team 1");
        assertEquals("100 100 -", update(declared, ""));
        assertEquals(List.of(), course.term().problems());
        assertEquals("? 100 -", update(LATE + ", " + declared, ""));
    }
}
