package dev.assay.grader.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.assay.grader.core.score.Points;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Step;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.serving.DecisionDesk;
import dev.assay.grader.course.serving.WorkToMark;
import dev.assay.grader.input.io.Sha256;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The values for the instructor's page about one grade: its explanation, and the attempts that can be changed. */
record GradePage(Visit visit, WorkToMark work) {
    private record AttemptRow(
            String id,
            String time,
            String origin,
            String score,
            boolean counts,
            boolean isWithdrawn,
            String uploadLink,
            String totalMax,
            List<TestOption> tests) {}

    private record TestOption(String testId, String label) {}

    /** Names an attempt in an address. One from a download or a repository has no upload's id. */
    static String idOf(Attempt attempt) {
        String key = attempt.stored().key() + attempt.upload();
        return attempt.stored().uploadId().orElseGet(() -> Sha256.hex(key.getBytes(UTF_8)));
    }

    /** As in "72 of 100 points, withheld". */
    static String grade(Mark mark, Term term) {
        String points = mark.points()
                .map(one -> AssignmentText.points(one, mark.lab().maxPoints()) + " points")
                .orElse(mark.isExcused() ? "Excused" : "No grade");
        return points + (term.isWithheld(mark) ? ", withheld" : "");
    }

    Map<String, Object> values() {
        Mark mark = work.mark();
        Term term = visit.view().term();
        AssignmentText text = new AssignmentText(visit.view(), mark.labId());
        DecisionDesk desk = visit.course().decisions();
        Map<String, Object> values = new HashMap<>();
        values.put("title", "Grade of " + mark.student().label());
        values.put("labTitle", text.title());
        values.put("labId", mark.labId());
        values.put("studentId", mark.student().id());
        values.put("markingLink", StaffPaths.marking(mark.labId()));
        values.put("link", StaffPaths.marking(mark));
        values.put("group", work.group().orElse(""));
        values.put("zone", text.zone());
        values.put("grade", grade(mark, term));
        values.put("steps", mark.steps().stream().map(Step::describe).toList());
        values.put("withheldByStaff", term.withheldByStaff(mark).orElse(""));
        values.put(
                "problems",
                term.problemsOf(mark).stream()
                        .map(one -> StaffPage.plain(
                                one,
                                one.describe(own -> one.about(mark.student().id())
                                                .isEmpty()
                                        || own.studentId().equals(mark.student().id()))))
                        .toList());
        values.put(
                "attempts",
                desk.attempts(work).reversed().stream()
                        .map(one -> row(one, text))
                        .toList());
        values.put("actions", ActionRow.of(desk.about(work), visit, DecisionRoutes::undoLink));
        return values;
    }

    private AttemptRow row(Attempt attempt, AssignmentText text) {
        int scale = work.scaleOf(attempt);
        List<TestOption> tests = attempt.score().tests().stream()
                .filter(test -> attempt.score().isGraded() && test.max() > 0)
                .map(test -> new TestOption(
                        test.id(),
                        "%s: %s (%s)"
                                .formatted(
                                        test.id(),
                                        test.title(),
                                        AssignmentText.points(
                                                attempt.pointsOfTest(test.id(), scale)
                                                        .orElseThrow(),
                                                Points.scaled(test.max(), scale)))))
                .toList();
        return new AttemptRow(
                idOf(attempt),
                attempt.submittedAt().map(text::time).orElse("Without a time"),
                attempt.isServerUpload() ? "" : attempt.source(),
                attempt.hasPoints()
                        ? AssignmentText.points(attempt.scaledPoints(scale, 0), scale) + " test points"
                        : "Cannot be graded",
                work.mark().attempt().filter(attempt::isSameAs).isPresent(),
                attempt.withdrawal().isPresent(),
                attempt.stored().uploadId().map("/uploads/"::concat).orElse(""),
                Points.words(scale),
                tests);
    }
}
