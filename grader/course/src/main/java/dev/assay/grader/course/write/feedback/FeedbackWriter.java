package dev.assay.grader.course.write.feedback;

import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.intake.SourceFile;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.publish.Bundle;
import dev.assay.grader.report.FeedbackText;
import dev.assay.grader.report.ScoreJson;
import dev.assay.grader.report.html.HtmlReport;
import dev.assay.grader.score.Audience;
import dev.assay.grader.score.Points;
import dev.assay.grader.score.Scorecard;
import dev.assay.grader.score.Scorecard.TestScore;
import dev.assay.grader.trace.TraceFile;
import dev.assay.grader.trace.TraceJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Writes what a student gets back for a lab: about the submission that counts, or about the last one if none does. Of
 * hidden tests it says what its {@link Audience} may know.
 */
final class FeedbackWriter {
    private final ClassStore store;
    private final LabManifest lab;
    private final Audience audience;

    FeedbackWriter(ClassStore store, LabManifest lab, Audience audience) {
        this.audience = audience;
        this.store = store;
        this.lab = lab;
    }

    /** What belongs to a mark; empty if there is neither a submission nor a grade. */
    Optional<StudentFeedback> write(Mark mark) {
        return write(mark, true).or(() -> mark.points().isPresent() || mark.basis().isWithheld()
                ? Optional.of(withoutReport(mark, explanation(mark)))
                : Optional.empty());
    }

    private StudentFeedback withoutReport(Mark mark, List<String> lines) {
        String text = lab.title() + "\n" + String.join("\n", lines) + "\n";
        return new StudentFeedback(mark.student(), text, new Bundle().add(StudentFeedback.TEXT, text));
    }

    /** The same without the student's final grade and remarks, for a file that a whole group reads. */
    Optional<StudentFeedback> writeForGroup(Mark mark) {
        return write(mark, false);
    }

    private Optional<StudentFeedback> write(Mark mark, boolean isPersonal) {
        return mark.reportedAttempt().map(Attempt::grade).map(filed -> {
            Scorecard told = audience.of(ScoreJson.read(store.scoreJson(filed)), lab);
            SortedMap<String, TraceFile> traces = audience.of(told, store.recordings().of(filed.key()));
            Scorecard card = withRecordingsOf(told, traces.keySet());
            List<SourceFile> sources =
                    store.submission(filed.key().submission()).map(SubmittedSources::files).orElse(List.of());
            List<String> remarks = isPersonal ? remarks(mark, card) : List.of();
            String text = remarks.isEmpty()
                    ? FeedbackText.of(card, remarks, StudentFeedback.PAGE)
                    : FeedbackText.afterGrade(card, remarks, StudentFeedback.PAGE);
            Optional<HtmlReport.FinalGrade> grade = mark.points()
                    .filter(_ -> !remarks.isEmpty())
                    .map(points -> new HtmlReport.FinalGrade(points, mark.lab().maxPoints()));
            Bundle files = new Bundle()
                    .add(StudentFeedback.TEXT, text)
                    .add(StudentFeedback.PAGE, HtmlReport.bytes(card, sources, traces, remarks, grade));
            card.tests().forEach(test -> test.trace().ifPresent(
                    path -> files.add(path, TraceJson.bytes(traces.get(test.id())))));
            return new StudentFeedback(mark.student(), text, files);
        });
    }

    /** What the gradebook has made of the points, where that is another number, or took a decision. */
    private static List<String> remarks(Mark mark, Scorecard card) {
        boolean isAsComputed = (mark.remark().isEmpty() || mark.isZeroByDefault() && mark.daysLate() == 0)
                && mark.points().equals(Optional.of(card.score())) && !mark.basis().hasTooLateWork()
                && mark.lab().maxPoints() == LabManifest.MAX_POINTS;
        return isAsComputed ? List.of() : explanation(mark);
    }

    private static List<String> explanation(Mark mark) {
        if (mark.basis().isWithheld()) {
            return List.of("Your final grade is not available yet.");
        }
        String points = mark.points().map(hundredths -> "Your final grade is %s of %s points. "
                .formatted(Points.words(hundredths), Points.words(mark.lab().maxPoints()))).orElse("");
        return Stream.concat(Stream.of((points + mark.remark()).strip()),
                mark.steps().stream().map(step -> "- " + step.describeForStudent())).toList();
    }

    /** Names no recording that is not there: grades of an older store have none. */
    private static Scorecard withRecordingsOf(Scorecard card, Set<String> recorded) {
        List<TestScore> tests = new ArrayList<>();
        for (TestScore test : card.tests()) {
            tests.add(test.trace().isEmpty() || recorded.contains(test.id()) ? test : test.withoutTrace());
        }
        return card.withTests(tests);
    }
}
