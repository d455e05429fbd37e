package dev.assay.grader.course.serving;

import static dev.assay.grader.course.serving.ServedFixture.LAB;
import static dev.assay.grader.course.serving.ServedFixture.zip;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.Refusal;
import dev.assay.grader.course.model.Entry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Regrade requests, from a student's question to the corrected grade. */
@Tag("slow")
class RequestDeskTest {
    private MarkedCourse course;

    @BeforeEach
    void adaIsMarked(@TempDir Path folder) throws Exception {
        course = new MarkedCourse(folder);
        course.upload("ada", zip(80));
        course.passDeadline();
        course.give("ada", "design", "7");
    }

    @AfterEach
    void stop() {
        course.close();
    }

    private RequestDesk desk() {
        return course.served.course().requests();
    }

    private List<RegradeRequest> made(String student) {
        return desk().of(course.served.member(student), LAB).orElseThrow().made();
    }

    private long ask(boolean isTest, String subject, String text) {
        desk().ask(course.served.member("ada"), LAB, isTest, subject, text);
        return made("ada").getLast().question().number();
    }

    private void answer(String staff, long request, String text, Optional<String> points) {
        WorkToMark work = desk().workOf(course.staff(staff), request).orElseThrow();
        answer(work, request, text, points);
    }

    private void answer(WorkToMark page, long request, String text, Optional<String> points) {
        long seen = page.disputed(page.requests().getLast().request()).version();
        desk().answer(
                        page,
                        request,
                        text,
                        points.map(typed ->
                                new RequestDesk.NewPoints(typed, page.sheet().work(), seen)));
    }

    @Test
    void aStudentAsksOnlyWithAGradeAndInTime() {
        assertThrows(Refusal.class, () -> ask(false, "design", "Before the publication."));
        course.publish();
        assertThrows(Refusal.class, () -> ask(true, "H9", "No such test."));
        assertThrows(Refusal.class, () -> ask(true, "H1", " "));

        assertEquals(ask(false, "design", "Why?"), ask(false, "design", "Why?"));
        assertThrows(Refusal.class, () -> ask(false, "design", "A second open request."));
        course.served.advance(Duration.ofDays(7));
        assertThrows(Refusal.class, () -> ask(true, "H1", "Too late."));
        assertEquals(1, made("ada").size());
        assertEquals(List.of(), made("bo"));
    }

    @Test
    void aMarkerAnswersAboutAnItemOnceAndTheStudentSeesIt() {
        course.publish();
        long request = ask(false, "design", "Why?");

        assertThrows(Refusal.class, () -> answer("ta", request, "Too many points.", Optional.of("11")));
        answer("ta", request, "You are right.", Optional.of("9"));
        answer("ta", request, "You are right.", Optional.of("9"));
        Refusal second = assertThrows(Refusal.class, () -> answer("tb", request, "No.", Optional.of("1")));

        assertEquals("this was already answered by ta: You are right.", second.getMessage());
        assertEquals(Optional.of("89"), course.shown("ada"));
        assertEquals(
                Optional.of("You are right."), made("ada").getFirst().answer().map(Entry::reason));
        assertEquals(5, course.actions());
    }

    @Test
    void anAnswerDoesNotOverwritePointsThatItsPageHasNotShown() {
        course.publish();
        long request = ask(false, "design", "Why?");
        WorkToMark page = course.open("ta", "ada");
        course.give("ada", "design", "8");

        Refusal refusal = assertThrows(Refusal.class, () -> answer(page, request, "Agreed.", Optional.of("10")));
        assertTrue(refusal.getMessage().contains("changed to 8 of 10"), refusal.getMessage());
        assertTrue(made("ada").getFirst().isOpen());
        assertEquals("88", course.exported("ada"));
    }

    @Test
    void onlyAnInstructorAnswersAboutATest() {
        course.publish();
        long request = ask(true, "H1", "My output is right.");

        assertEquals(Optional.empty(), desk().workOf(course.staff("tb"), request));
        assertThrows(Refusal.class, () -> course.decide(decisions -> decisions.undo(request, "")));
        answer("prof", request, "It is.", Optional.of("95"));
        assertEquals("102", course.exported("ada"));
    }

    @Test
    void pointsFromAFileAreNotContradicted() throws Exception {
        course.served.write("rubric.csv", "student,design\nada,7\n");
        course.configure("", ", 'rubric': 'rubric.csv'");
        long request = ask(false, "design", "Why?");

        assertThrows(Refusal.class, () -> answer("ta", request, "Agreed.", Optional.of("9")));
        assertTrue(made("ada").getFirst().isOpen());
        assertEquals("87", course.exported("ada"));
    }
}
