package dev.assay.grader.course.serving;

import static dev.assay.grader.course.serving.ServedFixture.DUE;
import static dev.assay.grader.course.serving.ServedFixture.LAB;
import static dev.assay.grader.course.serving.ServedFixture.zip;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.calculate.DoubtReason;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.ProblemType;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.decide.HistoryText;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.update.MarkerDocuments;
import dev.assay.grader.course.workflow.ClassUpdate;
import dev.assay.grader.course.write.feedback.LimitedFeedback;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.lab.Lab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The grades that uploads give, on the server and on the command line. */
class UploadRulesTest {
    @TempDir
    private Path folder;

    private ServedFixture served;

    private void serve(String courseFields, String labFields) throws Exception {
        served = new ServedFixture(folder, courseFields, labFields);
        book().store().uploads().beat(served.now());
    }

    @AfterEach
    void close() {
        served.close();
    }

    private Gradebook book() {
        return served.course().gradebook();
    }

    private Term term() {
        return Term.of(book().ledgerAt(served.now()), List.of(LAB));
    }

    private static Map<String, String> grades(Term term) {
        Map<String, String> grades = new TreeMap<>();
        for (Mark mark : term.releasedMarks(LAB)) {
            String absent = mark.basis().isWithheld() ? "withheld" : "-";
            grades.put(
                    mark.student().id(), mark.points().map(StoredScore::points).orElse(absent));
        }
        return grades;
    }

    private List<Problem> forStaff() {
        return term().problems().stream().filter(Problem::needsStaff).toList();
    }

    private void upload(String student, int minutesAfterDeadline, byte[] zip) throws Exception {
        served.setTime(DUE.plus(Duration.ofMinutes(minutesAfterDeadline)));
        served.upload(student, zip);
    }

    static LongStream seeds() {
        return LongStream.range(0, Integer.getInteger("assay.fuzz.cases", 6));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void generatedTermsGiveTheModelsGradesOnTheServerAndOnTheCommandLine(long seed) throws Exception {
        UploadTerm model = UploadTerm.generate(seed);
        served = new ServedFixture(folder, model.courseFields(), "");
        model.play(served);
        served.folder.update();

        assertEquals(model.grades(), grades(served.course().refresh().term()), model::toString);
        Ledger commandLine = book().ledger();
        assertEquals(model.grades(), grades(Term.of(commandLine, List.of(LAB))));
        for (String student : UploadTerm.STUDENTS) {
            assertEquals(
                    model.attempts(student).size(),
                    commandLine.counted(LAB, student).size(),
                    student);
        }
    }

    @Test
    void anUnfiledUploadWithholdsTheGradeButAsksNothingOfStaff() throws Exception {
        serve("", "");
        upload("ada", -60, zip(40));
        assertEquals("withheld", grades(term()).get("ada"));
        assertEquals(
                List.of(ProblemType.UPLOAD_WAITING),
                term().problems().stream().map(Problem::type).toList());
        assertEquals(List.of(), forStaff());

        served.setTime(DUE.plusSeconds(60));
        assertEquals(ClassUpdate.Outcome.UP_TO_DATE, served.folder.update());
        assertEquals("40", grades(term()).get("ada"));
    }

    @Test
    void anUpdateQueuesItsWorkWhileAServerRunsAndGradesItOnceTheServerStops() throws Exception {
        serve("", "");
        upload("ada", -60, zip(40));
        served.setTime(Instant.now().plus(Duration.ofHours(1)));
        served.folder.say = line -> {
            if (line.contains("the server's workers")) {
                book().store().uploads().stop();
            }
        };

        assertEquals(ClassUpdate.Outcome.UP_TO_DATE, served.folder.update());
        assertEquals(1, served.jobs().size());
        assertEquals("40", grades(term()).get("ada"));
    }

    @Test
    void uploadsThatCannotBeGradedAreNoWrongDownloadAndGetOneCopyToRepair() throws Exception {
        serve("", "");
        for (int i = 0; i < 3; i++) {
            upload("ada", i - 60, zip("broken " + i));
        }
        served.folder.update();
        assertEquals(List.of(), forStaff());

        served.setTime(DUE.plusSeconds(60));
        assertEquals(
                List.of(DoubtReason.NOT_TESTED),
                forStaff().stream().map(Problem::type).toList());
        assertEquals(1, forStaff().getFirst().cases().size());
        assertTrue(Files.readString(folder.resolve("repairs/kv/ada/code/src/main/java/kv/Solution.java"))
                .contains("broken 2"));
    }

    @Test
    void anUploadWithoutAnAssignedClassIsTreatedLikeOneThatCannotBeGraded() throws Exception {
        serve("'attempts': 'last',", "");
        byte[] empty = new Bundle().add("src/main/java/kv/Solution.java", "").zipped();
        byte[] other = new Bundle()
                .add("src/main/java/kv/Other.java", "package kv;\nclass Other { int points = 0; }")
                .zipped();
        for (String student : List.of("ada", "bo", "cy")) {
            upload(student, -90, zip(70));
        }
        upload("ada", -60, empty);
        upload("bo", -60, other);
        upload("dee", -60, empty);
        upload("cy", -10, empty);
        served.setTime(DUE.plusSeconds(60));
        served.settle();

        assertEquals(
                "{ada=70, bo=70, cy=withheld, dee=withheld}", grades(term()).toString());
        assertEquals(
                List.of(DoubtReason.NOT_TESTED),
                forStaff().stream().map(Problem::type).toList());
        AssignmentState page =
                served.course().students().assignment(served.member("ada"), LAB).orElseThrow();
        assertEquals(Optional.of(page.uploads().getLast().id()), page.countingUpload());
        assertTrue(page.uploads().getFirst().notes().toString().contains("none of the assigned classes"));
    }

    @Test
    void anExportSaysWhyItHasNoGrade() throws Exception {
        served = new ServedFixture(folder);
        served.write("style.csv", "id,Style\nada,5\n");
        served.configure(
                "'students': {'cy': {'withhold': {'kv': 'Hearing.'}}},",
                ", 'rubric': 'style.csv', 'items': {'Style': {'max': 5}}, 'maxPoints': 105, 'testPoints': 100");
        for (String student : List.of("ada", "bo", "cy")) {
            upload(student, -90, zip(70));
        }
        served.setTime(DUE.plusSeconds(60));
        served.settle();

        assertEquals(
                List.of(
                        "Points for Style: 5.",
                        "Not marked yet.",
                        "Withheld until the instructor has checked it.",
                        "No submission."),
                term().releasedMarks(LAB).stream().map(Mark::remark).toList());
    }

    @Test
    void anOutageBeforeTheDeadlineIsOneProblemThatWithholdsLateAndMissingWork() throws Exception {
        serve("'missing': 'zero',", "");
        upload("ada", -50, zip(70));
        book().store().uploads().beat(DUE.plusSeconds(60));
        upload("bo", 25 * 60, zip(100));
        served.folder.update();

        assertEquals(
                "{ada=70, bo=withheld, cy=withheld, dee=withheld}",
                grades(term()).toString());
        assertEquals(
                List.of(DoubtReason.SERVER_OUTAGE),
                forStaff().stream().map(Problem::type).toList());
        book().history().add(forStaff().getFirst().acceptance(), "It was announced.");
        assertEquals("{ada=70, bo=90, cy=0, dee=0}", grades(term()).toString());
    }

    @Test
    void anEarlierOutageIsNoProblemAndAZeroWaitsForEverySource() throws Exception {
        serve("'missing': 'zero',", "");
        book().store().uploads().beat(DUE.minus(Duration.ofMinutes(61)));
        upload("ada", -50, zip(70));
        served.folder.update();
        assertEquals("-", grades(term()).get("bo"));
        served.setTime(DUE.plusSeconds(60));
        assertEquals("0", grades(term()).get("bo"));

        served.configure("'missing': 'zero',", ", 'uploads': {}, 'github': {'organization': 'uni'}");
        assertEquals("-", grades(term()).get("bo"));
    }

    @Test
    void aLateDesignAnswerReachesTheMarkersAndLeavesTheCodeOnTime() throws Exception {
        serve("'attempts': 'last',", "");
        upload("ada", -60, new UploadTerm.Event("ada", 0, 70, 1).zip());
        upload("ada", -30, new UploadTerm.Event("ada", 0, 70, 2).zip());
        upload("ada", 30 * 60, new UploadTerm.Event("ada", 0, 70, 3).zip());
        served.folder.update();

        Mark mark = term().marks(LAB).getFirst();
        assertEquals(0, mark.daysLate());
        new MarkerDocuments(
                        book(), term(), LAB, Optional.of(served.course().view().course()), null)
                .copy(Map.of("ada", mark), folder.resolve("code"), _ -> {});
        assertEquals("Design 2\n", answerIn("documents"));
        assertEquals("Design 3\n", answerIn("late-design"));
    }

    private String answerIn(String name) throws Exception {
        try (var files = Files.walk(folder.resolve("code/ada").resolve(name))) {
            return Files.readString(
                    files.filter(Files::isRegularFile).findFirst().orElseThrow());
        }
    }

    @Test
    void feedbackFilesShowNothingWhileTheDailyLimitHidesAResult() throws Exception {
        serve("", ", 'uploads': {'dailyLimit': 1}");
        upload("ada", -90, zip(40));
        upload("bo", -90, zip(40));
        upload("ada", -60, zip(70));
        served.folder.update();

        List<Mark> marks = feedback();
        assertTrue(marks.get(0).points().isEmpty()
                && marks.get(0).reportedAttempt().isEmpty());
        assertEquals(Optional.of(40_00), marks.get(1).points());
        served.advance(Duration.ofDays(1));
        assertFalse(feedback().getFirst().basis().isWithheld());
    }

    private List<Mark> feedback() {
        Lab lab = new Lab(served.folder.manifest, folder);
        return new LimitedFeedback(term(), book().ledgerAt(served.now()), book().store(), _ -> lab, served.now())
                .marks(LAB, _ -> {});
    }

    @Test
    void anInstructorsUploadHasItsTimeAndShowsItsAuthorAndReason() throws Exception {
        serve("", "");
        served.setTime(DUE.plus(Duration.ofDays(2)));
        served.course()
                .uploads()
                .acceptFor((Member.Staff) served.member("prof"), "ada", LAB, zip(70), DUE, "Sent by email.");
        served.folder.update();

        assertEquals("70", grades(term()).get("ada"));
        String line = HistoryText.describe(book().store().uploads().byStaff().getFirst());
        assertEquals("upload for ada in kv, as if at 2020-10-09T23:59:00Z. Reason: Sent by email.", line);
        assertEquals(
                "prof",
                book().store()
                        .uploads()
                        .byStaff()
                        .getFirst()
                        .byStaff()
                        .orElseThrow()
                        .who());
    }
}
