package dev.assay.grader.course.serving;

import static dev.assay.grader.course.serving.ServedFixture.LAB;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.assay.grader.core.score.Audience;
import dev.assay.grader.course.decide.Decisions;
import dev.assay.grader.course.decide.Recorded;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.LineComment;
import dev.assay.grader.course.write.feedback.FeedbackRecord;
import dev.assay.grader.course.write.feedback.FeedbackSettings;
import dev.assay.grader.course.write.feedback.StudentFeedback;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * A {@link ServedFixture} with a rubric and a second marker, tb, for all sections. The tests are worth 100 points, and the
 * item "design" 10. "style" deducts up to 5. Requests close a week after the deadline.
 */
public final class MarkedCourse implements AutoCloseable {
    public static final String STAFF = """
            'server': {'staff': [{'id': 'prof', 'role': 'instructor'}, {'id': 'ta', 'role': 'marker', 'sections': ['A']},
                                 {'id': 'tb', 'name': 'Second marker', 'role': 'marker'}]},""";
    public static final String RUBRIC = """
            , 'maxPoints': 110, 'testPoints': 100, 'requestsUntil': '2020-10-16 23:59',
            'items': {'design': {'max': 10}, 'style': {'max': 5, 'deduction': true, 'optional': true}}""";
    public static final String FILE = "kv/Solution.java";

    final ServedFixture served;

    MarkedCourse(Path folder) throws Exception {
        served = new ServedFixture(folder, STAFF, RUBRIC);
    }

    /** Adds fields of the course, which end with a comma, and of the lab, which start with one. */
    void configure(String courseFields, String labFields) throws Exception {
        served.configure(STAFF + courseFields, RUBRIC + labFields);
    }

    void upload(String student, byte[] zip) {
        served.upload(student, zip);
        served.settle();
    }

    void passDeadline() {
        served.setTime(ServedFixture.DUE.plus(Duration.ofHours(1)));
        served.settle();
    }

    MarkingDesk desk() {
        return served.course().marking();
    }

    Member.Staff staff(String id) {
        return (Member.Staff) served.member(id);
    }

    WorkToMark open(String marker, String student) {
        return desk().student(staff(marker), LAB, student).orElseThrow();
    }

    /** Enters points on a page that has just been opened. */
    void give(String student, String item, String points) {
        WorkToMark work = open("tb", student);
        Entry shown = work.sheet().slots().get(Decision.ItemPoints.slotOf(item));
        long seen = shown == null ? 0 : shown.number();
        assertFalse(
                desk().savePoints(work, work.sheet().work(), item, points, seen).isConflict());
    }

    void comment(String student, int line, String text) {
        WorkToMark work = open("tb", student);
        desk().saveComment(work, work.sheet().work(), "on-" + line, new LineComment(FILE, line, text), 0);
    }

    void confirm(String student) {
        WorkToMark work = open("tb", student);
        desk().confirm(work, MarkingDesk.confirmation(work.sheet()));
    }

    Recorded decide(Function<Decisions, Recorded> decision) {
        return served.course().decisions().decide(staff("prof"), decision);
    }

    long publish() {
        return decide(decisions -> decisions.publishMarks(LAB))
                .actions()
                .getFirst()
                .number();
    }

    /** The grade as another process would export it, or "withheld". */
    String exported(String student) {
        return served.folder.exportedByStudent().get(student);
    }

    /** The grade on the student's page, in the view as it is. */
    Optional<String> shown(String student) {
        return served.course()
                .students()
                .assignment(served.member(student), LAB)
                .orElseThrow()
                .grade()
                .map(AssignmentState.Grade::points);
    }

    /** The student's feedback.txt. */
    String feedback(String student) {
        CourseView view = served.course().refresh();
        var settings = new FeedbackSettings(view.labs().get(LAB).manifest(), Audience.STUDENT, "");
        StudentFeedback files = FeedbackRecord.of(
                        view.grades().released(LAB, student).orElseThrow(), settings)
                .orElseThrow()
                .render(served.course().gradebook().store());
        return new String(files.files().items().get(StudentFeedback.TEXT).bytes(), UTF_8);
    }

    int actions() {
        return served.course().gradebook().history().entries().size();
    }

    @Override
    public void close() {
        served.close();
    }
}
