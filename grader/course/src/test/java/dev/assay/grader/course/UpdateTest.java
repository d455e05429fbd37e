package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.course.calculate.DoubtReason;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.ProblemReason;
import dev.assay.grader.course.calculate.ProblemType;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.GradeKey;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.read.CourseJson;
import dev.assay.grader.course.read.MoodleWorksheet;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.store.StoreCopy;
import dev.assay.grader.course.update.CourseFolder;
import dev.assay.grader.course.update.GradingSettings;
import dev.assay.grader.course.write.FilledWorksheet;
import dev.assay.grader.input.io.Parallel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Situations of a term under {@code class update}: each gives the right grade or a blocking problem. */
class UpdateTest {
    private static final String ROSTER = "student,path,submitted_at\n";
    private static final String RUBRIC = "student,item,points,reason\n";
    private static final String WITH_RUBRIC = ", 'testPoints': 80, 'rubric': 'rubric.csv'"
            + ", 'items': {'report': {'max': 1000}, 'demo': {'max': 5, 'optional': true},"
            + " 'style': {'max': 5, 'deduction': true, 'optional': true}}";

    @TempDir
    private Path folder;

    private FakeCourse course;
    private String submissions = "roster.csv";
    private String zone = "Europe/Berlin";

    @BeforeEach
    void files() throws Exception {
        course = new FakeCourse(folder);
        course.project("full", 100);
        course.project("partial", 60);
        course.write("class.csv", "student,email,role\nada,ada@example.org,Student\nbo,,\nprof,,Instructor\n");
        course.write("roster.csv", ROSTER + "ada,full,2020-10-09 22:00\nbo,partial,2020-10-09 22:00\n");
    }

    @AfterEach
    void close() {
        course.close();
    }

    private List<String> update(String labFields, String students) throws Exception {
        course.write("course.json", """
                {'schema': 'assay/course/v1', 'timeZone': '%s', 'classList': 'class.csv',
                 'late': {'percentPerDay': 10, 'mostDays': 5},
                 'labs': {'kv': {'due': '2020-10-09 23:59', 'submissions': '%s' %s}}, 'students': {%s}}
                """.formatted(zone, submissions, labFields, students)
                .replace('\'', '"'));
        return course.update();
    }

    private void assertExported(String grades, ProblemReason... blocking) {
        Term term = course.term();
        assertEquals(
                List.of(blocking),
                term.problems().stream()
                        .filter(Problem::isBlocking)
                        .map(Problem::type)
                        .toList(),
                course.warnings());
        assertEquals(
                grades,
                term.releasedMarks("kv").stream()
                        .map(mark -> mark.points().map(StoredScore::points).orElse("-"))
                        .collect(Collectors.joining(" ")));
    }

    @Test
    void anEditedRubricReplacesItsRows() throws Exception {
        course.write("rubric.csv", RUBRIC + "ada,report,18,Clear.\n");
        update(WITH_RUBRIC, "");
        assertExported("98 -", ProblemType.UNMARKED);
        course.write("rubric.csv", RUBRIC + "ada,report,18,Clear.\nbo,report,5,Short.\n");
        assertEquals(List.of("kv  bo  48 -> 53  points for report: 5 (rubric.csv, row 3)"), course.update());
        assertExported("98 53");
        Files.delete(folder.resolve("rubric.csv"));
        assertEquals(List.of(), course.update());
        assertExported("- -", ProblemType.UNREAD_RUBRIC);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ada,report,175,x | - 53 | ABOVE_MAXIMUM",
                "ada,report,TBD,x | - 53 | UNMARKED",
                "ada,report,1,x/ada@example.org,Report,2,x | - 53 | POINTS_TWICE",
                "ada,report,1,x/adda,demo,2,x | - 53 | UNKNOWN_RECIPIENT"
            })
    void aDoubtfulRubricRowBlocks(String rows, String grades, ProblemType problem) throws Exception {
        course.write("rubric.csv", RUBRIC + "bo,report,5,x\n" + rows.replace('/', '\n'));
        update(WITH_RUBRIC, "");
        assertExported(grades, problem);
    }

    @Test
    void aRubricMayHaveATitleTotalsAndAColumnForEachItem() throws Exception {
        course.write(
                "rubric.csv",
                "Lab 1;;;;\nStudent;Name;Report;Style;Subtotal\nada;Ada;17,5;\u22122;15,5\nbo;Bo;5;0;5\nTotal;;22,5;-2;20,5\n");
        update(WITH_RUBRIC, "");
        assertExported("95.5 53");
    }

    @Test
    void anAcceptanceLastsUntilTheEvidenceChanges() throws Exception {
        course.write("rubric.csv", RUBRIC + "ada,report,25,x\nbo,report,5,x\n");
        update(WITH_RUBRIC, "");
        course.decide(course.term().problems().getFirst().acceptance());
        assertExported("105 53");
        course.write("rubric.csv", RUBRIC + "ada,report,250,x\nbo,report,5,x\n");
        course.update();
        assertExported("- 53", ProblemType.ABOVE_MAXIMUM);
    }

    @Test
    void anOutdatedCopyOfAFileBlocksUntilTheNewerOneIsBack() throws Exception {
        String old = Files.readString(folder.resolve("roster.csv"));
        update("", "");
        Files.setLastModifiedTime(folder.resolve("course.json"), FileTime.fromMillis(0));
        for (String text : List.of(old.replace("partial", "full"), old, old.replace("partial", "full"))) {
            Files.setLastModifiedTime(course.write("roster.csv", text), FileTime.fromMillis(0));
            course.update();
            assertEquals(text.equals(old), course.warnings().contains("an older copy"));
        }
    }

    @Test
    void groupsMustBeUnambiguous() throws Exception {
        course.write("a.csv", "student,group\nada,Group 1\n");
        course.write("b.csv", "student,group\nbo,Group 1\n");
        update(", 'groups': ['a.csv', 'b.csv']", "");
        assertExported("- -", ProblemType.UNCLEAR_GROUP);
        course.write("a.csv", "student,group\nada,red\nbo,red\nbo,blue\n");
        update(", 'groups': 'a.csv'", "");
        assertExported("- -", ProblemType.UNCLEAR_GROUP);
        course.write("a.csv", "student,group\nada,n/a\nbo,n/a\n");
        course.update();
        assertExported("100 60");
    }

    @Test
    void timesFollowTheZoneEvenAfterTheUploadsAreGone() throws Exception {
        zone = "America/New_York";
        update("", "");
        Files.move(folder.resolve("full"), folder.resolve("gone"));
        zone = "Europe/Berlin";
        assertEquals(List.of(), update("", ""));
        assertExported("100 60");
        course.write("roster.csv", ROSTER + "ada,full,2020-10-10 22:00\nbo,typo,2020-10-09 22:00\n");
        course.update();
        assertExported("90 -", ProblemType.UPLOAD_MISSING);
    }

    @Test
    void aCorrectionThatDoesNotCountBlocksUntilTheGradeIsSet() throws Exception {
        course.write("roster.csv", ROSTER + "ada,partial,2020-10-08 12:00\nada,full,2020-10-09 12:00\n");
        update("", "");
        course.decide(new Decision.Correct(
                course.latest("ada"),
                Optional.empty(),
                Optional.of(0),
                Optional.of(100_00),
                Optional.empty(),
                Optional.empty(),
                false));
        assertExported("- -", DoubtReason.OUTDATED_CORRECTION);
        update("", "'ada': {'grade': {'kv': {'points': 0, 'reason': 'Copied.'}}}");
        assertExported("0 -");
    }

    @ParameterizedTest
    @ValueSource(ints = {6_00, 40_00})
    void aCorrectionOfAFailedTestBlocksWhenItsWeightChanges(int max) throws Exception {
        update("", "");
        failTestWorth(12_00);
        correctTest(6_00);
        assertExported("100 66");
        failTestWorth(max);
        assertExported("100 -", DoubtReason.OUTDATED_CORRECTION);
        correctTest(3_00);
        assertExported("100 63");
    }

    private void correctTest(int points) {
        Attempt attempt = course.book.ledger().counted("kv", "bo").getLast();
        course.book.correct("kv", attempt, Optional.of("A1"), Optional.of(points), Optional.empty(), "Half is right.");
    }

    private void failTestWorth(int max) {
        byte[] json = new String(FakeCourse.score(60), StandardCharsets.UTF_8)
                .replaceFirst("\"tests\": \\[", """
                        $0{"id": "A1", "part": "A", "title": "", "visibility": "hidden",
                           "status": "failed", "score": 0, "max": %d, "schedules": 1, "schedule": null,
                           "line": null, "message": null, "needs": [], "rule": null}
                        """.formatted(max))
                .getBytes(StandardCharsets.UTF_8);
        Attempt attempt = course.book.ledger().counted("kv", "bo").getLast();
        GradeKey key = new GradeKey(
                attempt.digest(), new GradeInputs("lab", "0.1.0+" + max, "25", Optional.empty(), Optional.empty()));
        course.store.keep(key, json, attempt.grade().cost(), Map.of());
        course.store.note("kv", attempt.stored(), key, json);
    }

    @Test
    void aWithdrawnAttemptDoesNotSilentlyReturnWithAnotherTime() throws Exception {
        update("", "");
        course.decide(new Decision.Withdraw(course.latest("ada")));
        zone = "Europe/London";
        update("", "");
        assertExported("- 60", DoubtReason.CONTRADICTED_ACTION);
    }

    @Test
    void aCommitThatAppearsAfterItsDateBlocks() throws Exception {
        submissions = "clones";
        course.project("clones/kv-coder", 60);
        course.commit("clones/kv-coder", "2020-10-08T12:00:00+02:00");
        update("", "");
        assertExported("- - -", ProblemType.UNLISTED);
        update("", "'ada': {'accounts': ['github:coder']}");
        assertExported("60 -");
        course.project("clones/kv-coder", 100);
        course.commit("clones/kv-coder", "2020-10-09T23:55:00+02:00");
        course.update();
        assertExported("- -", DoubtReason.BACKDATED_COMMIT);
    }

    @Test
    void workThatIsTooLateIsMentionedBesideAnEarlierAttempt() throws Exception {
        course.write("roster.csv", ROSTER + "ada,partial,2020-10-08 12:00\nada,full,2020-10-15 12:00\n");
        update("", "");
        assertEquals(
                "Another attempt was 6 days late, too late to count.",
                course.term().marks().getFirst().remark());
    }

    @Test
    void misspelledExceptionsBlock() throws Exception {
        update("", "'adda': {'extraDays': {'kv': 1}}, 'bo': {'excused': ['kvv']}");
        assertExported("- -", ProblemType.UNKNOWN_LAB, ProblemType.UNKNOWN_STUDENT);
        assertTrue(course.warnings().contains("did you mean \"ada\""), course.warnings());
    }

    @Test
    void manualPointsAloneAreNoGradeWhileTheScoreIsMissing() throws Exception {
        course.write("rubric.csv", RUBRIC + "ada,report,5,x\n");
        course.scoresBeforeInterruption = 0;
        update(WITH_RUBRIC, "");
        assertEquals("{ada=-, bo=-}", course.grades());
        assertExported("- -", ProblemType.UNGRADED);
    }

    @Test
    void anUndoneLinkLeavesNoStudent() throws Exception {
        update("", "");
        long link = course.decide(new Decision.Link("canvas:999", "ada"));
        assertEquals("ada", course.person("canvas:999").id());
        course.decide(new Decision.Undo(link));
        assertExported("100 60");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Li Wei", "Alice Wei"})
    void anEqualNumberDoesNotJoinStudentsWithDifferentNames(String name) throws Exception {
        course.importList("list.csv", "student,name\n4711," + name);
        course.write("in/brownalice_4711_5_Solution.java", "package kv; class Solution {} // worth 90");
        course.grade("in");
        assertEquals("{4711=-, canvas:4711=90}", course.grades());
    }

    @Test
    void erasingRemovesMentionsFromEveryRevision() throws Exception {
        course.write("class.csv", "student,name\nzquorn,Zelda Quorn\nbo,Bo Lind\n");
        course.project("zquorn", 100);
        course.write("roster.csv", ROSTER + "zquorn,zquorn,2020-10-09 22:00\nbo,zquorn,2020-10-09 22:00\n");
        course.write("rubric.csv", RUBRIC + "zquorn,report,5,x\nbo,report,5,With Zelda Quorn.\n");
        update(WITH_RUBRIC, "'zquorn': {'extraDays': {'kv': 1}}");
        course.store
                .history()
                .add(new Decision.Undo(course.decide(new Decision.Drop("zquorn"))), "Zelda Quorn is back.");
        assertEquals(
                1, course.book.erase(course.person("zquorn"), "On request.").size());
        assertEquals(List.of(), course.update());
        assertExported("85");
        assertFalse(Files.readString(folder.resolve("class.db"), StandardCharsets.ISO_8859_1)
                .contains("uorn"));
    }

    @Test
    void pointsThatWereStoredWithoutARubricCountUntilTheyAreUndone() throws Exception {
        course.zone = Optional.of(ZoneId.of(zone));
        course.policy = Policy.LENIENT;
        course.importGroups(course.write("groups.csv", "student,group\nada,red\nbo,red\n"), "kv");
        course.grade("roster.csv");
        long own = course.award("own.csv", "ada", "demo", -9_00, "Absent.");
        course.award("teams.csv", "red", "demo", -1_00, "Slow.");
        assertExported("91 99");
        course.book.history().record("", "left over " + own, "true");
        assertExported("- 99", ProblemType.LEFTOVER_POINTS);
        course.decide(new Decision.Undo(own));
        assertExported("99 99");
    }

    @Test
    void otherPlatformsAreReadOrRefused() throws Exception {
        course.write("Lab (File responses)/One - Kim Lee.java", "package kv; class One {} // worth 70");
        course.grade("Lab (File responses)");
        assertEquals("{Kim Lee=70}", course.grades());
        course.write("in/123456-654321 - Ada Quill - Dec 7, 2024 915 PM - Solution.java", "");
        assertTrue(assertThrows(UnusableDataException.class, () -> course.grade("in"))
                .getMessage()
                .contains("Brightspace"));
        course.importList("list.csv", "student,name\naq,Ada Quill\nbl,Bo Lind\n");
        course.project("others/Quill, Ada(aq)/Submission attachment(s)", 50);
        course.project("others/Lind_Bo_bl_4711", 40);
        course.grade("others");
        assertEquals("{Kim Lee=70, aq=50, bl=40}", course.grades());
    }

    private void worksheet(int day, String comment) throws IOException {
        course.write("sheet.csv", """
                Lab 1,,,,,,,,,
                Full name,Identifier,Email address,Grade,Status,Maximum grade,Marking workflow state,\
                Grade can be changed,Last modified (submission),Feedback comments
                Ada Quill,Participant 7,ada@example.org,,Submitted for grading,100.00,Not marked,Yes,%d October 2020 12:00,%s
                ,Total,,,,100.00,,,,
                """.formatted(day, comment));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWorksheetAndItsDownloadMustBeReplacedTogether(boolean isWorksheetFirst) throws Exception {
        submissions = "in";
        for (int step = 0; step < 3; step++) {
            worksheet(step == 2 || (step == 1 && isWorksheetFirst) ? 11 : 9, "");
            course.project(
                    "in/Ada Quill_7_assignsubmission_file", step == 2 || (step == 1 && !isWorksheetFirst) ? 70 : 60);
            update(", 'worksheet': 'sheet.csv'", "");
            if (step == 1) {
                assertExported("- -", ProblemType.WORKSHEET_MISMATCH);
            }
        }
        assertExported("60 -");
    }

    @Test
    void anExportChangesOnlyItsOwnPartOfAComment() throws Exception {
        String comment = " Points for style are in the PDF. [Assay] %s [/Assay] Extra credit: nice! ";
        submissions = "in";
        course.project("in/Ada Quill_7_assignsubmission_file", 100);
        worksheet(9, comment.formatted("Old."));
        update(", 'worksheet': 'sheet.csv', 'maxPoints': 50", "");
        course.book.correct(
                FakeCourse.LAB,
                course.book.ledger().attempts(FakeCourse.LAB).getLast(),
                Optional.empty(),
                Optional.of(80_00),
                Optional.empty(),
                "Oral.");
        String filled = new String(fill().file(), StandardCharsets.UTF_8);
        assertTrue(
                filled.contains(",80,")
                        && filled.contains(comment.formatted("Corrected from 50 to 40 points: Oral.")
                                .strip()),
                filled);

        course.write("sheet.csv", """
                Identifiant,Nom complet,Courriel,Statut,Note,Note maximale,État,Modifiable,Remis,Noté,Commentaire
                Participant 7,Ada Quill,ada@example.org,Remis,,"100,00",Non évalué,Non,-,-,
                """);
        assertTrue(fill().notes().toString().contains("locked or overridden"));
    }

    private FilledWorksheet fill() throws Exception {
        return FilledWorksheet.of(
                MoodleWorksheet.read(folder.resolve("sheet.csv")),
                course.term().marks(),
                course.book.ledger().classList(),
                Fixtures.noExports());
    }

    @ParameterizedTest
    @MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
    void concurrentDecisionsAreEachStoredOnceAndCanBeCopied(String place) throws Exception {
        try (FakeCourse shared = FakeCourse.in(folder.resolve("shared"), place)) {
            List<Long> numbers = Parallel.map(
                    IntStream.range(0, 20).boxed().toList(), 4, i -> shared.decide(new Decision.Drop("s" + i)));
            assertEquals(
                    numbers.stream().sorted().toList(),
                    shared.store.history().entries().stream().map(Entry::number).toList());
            StoreCopy.write(shared.place, folder.resolve("copy.db"));
            try (ClassStore copy = ClassStore.open(folder.resolve("copy.db").toString())) {
                assertEquals(shared.store.history().entries(), copy.history().entries());
            }
        }
    }

    @Test
    void anEmptiedUploadKeepsItsCodeAndAnOverwrittenOneBlocks() throws Exception {
        update("", "");
        Files.delete(folder.resolve("partial/src/main/java/kv/Solution.java"));
        assertEquals(List.of(), course.update());
        course.project("partial", 100);
        course.write(
                "roster.csv",
                ROSTER + "ada,full,2019-10-12 22:00\nbo,partial,2020-10-09 22:00\nbo,partial,2020-10-12 22:00\n");
        course.update();
        assertExported("- -", ProblemType.OVERWRITTEN_ATTEMPT, ProblemType.DISTANT_TIME);
    }

    @Test
    void aStudentWhoLeavesAGradescopeGroupLosesItsSubmission() throws Exception {
        submissions = "export";
        course.project("export/submission_1", 100);
        String metadata = "submission_1:\n  :created_at: 2020-10-09 12:00:00 Z\n  :submitters:\n  - :sid: ada\n";
        course.write("export/submission_metadata.yml", metadata + "  - :sid: bo\n");
        update("", "");
        assertExported("100 100");
        course.write("export/submission_metadata.yml", metadata);
        course.update();
        assertExported("100 -");
    }

    @Test
    void aChangedLabBlocksWhileItsScoresAreFromAnotherVersion() throws Exception {
        update("", "");
        GradingSettings settings = new GradingSettings("", "");
        String graded = course.store.labDigests("kv").iterator().next();
        settings.record(course.book, "kv", "with another test");
        assertExported("- -", ProblemType.CHANGED_LAB);
        settings.record(course.book, "kv", graded);
        assertExported("100 60");
    }

    @Test
    void anEditInAPackIsNoticedWithoutLoadingTheLab() throws Exception {
        update("", "");
        Path lab = Files.createDirectories(folder.resolve("pack/labs/kv"));
        Files.writeString(lab.resolve("lab.json"), "25 points");
        CourseFolder files = new CourseFolder(CourseJson.read(folder.resolve("course.json")), course.book, _ -> {});
        files.settingFiles("kv").record(Optional.of(lab));
        files.checkIsCurrent(List.of());
        assertExported("100 60");
        Files.writeString(lab.resolve("lab.json"), "125 points");
        files.checkIsCurrent(List.of());
        assertExported("- -", ProblemType.OTHER_SETTINGS);
        Path moved = Files.move(folder.resolve("pack"), folder.resolve("moved"));
        files.checkIsCurrent(List.of());
        assertTrue(course.warnings().contains("folder is gone"), course.warnings());
        files.checkIsCurrent(List.of(moved));
        assertExported("- -", ProblemType.OTHER_SETTINGS);
    }

    @Test
    void rubricPointsAloneAreWithheldAfterAWithdrawnRun() throws Exception {
        course.write("rubric.csv", "student,report\nada,3\nbo,4\n");
        update(WITH_RUBRIC, "");
        course.store
                .history()
                .add(
                        new Decision.WithdrawRun(
                                course.store.readings().runs().getLast().number()),
                        "Wrong lab.");

        assertExported("- -", ProblemType.ONLY_MANUAL_POINTS, DoubtReason.LOWERED_GRADE);
    }

    @Test
    void aListedItemWithTwoColumnsIsAProblem() throws Exception {
        course.write("rubric.csv", "student,Report,Report\nada,1,4\nbo,2,3\n");
        update(WITH_RUBRIC, "");
        assertExported("- -", ProblemType.POINTS_TWICE);
    }
}
