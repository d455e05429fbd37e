package dev.assay.grader.course.write.feedback;

import dev.assay.exam.protocol.DeclaredStatements;
import dev.assay.grader.core.score.Audience;
import dev.assay.grader.core.score.Points;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.core.score.Scorecard.TestScore;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.write.feedback.FeedbackRecord.CappedRule;
import dev.assay.grader.course.write.feedback.FeedbackRecord.Results;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.trace.TraceFile;
import dev.assay.grader.input.trace.TraceJson;
import dev.assay.grader.reports.CorrectedPoints;
import dev.assay.grader.reports.Failures;
import dev.assay.grader.reports.FeedbackText;
import dev.assay.grader.reports.GradeSummary;
import dev.assay.grader.reports.ScoreJson;
import dev.assay.grader.reports.html.HtmlReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** Turns a {@link FeedbackRecord} into files. Of hidden tests, they say only what the record's audience may know. */
record FeedbackRenderer(FeedbackRecord feedback, ClassStore store) {
    /** A cell in Excel holds 32,767 characters. */
    private static final int MAX_CELL_CHARS = 32_000;

    StudentFeedback render() {
        return feedback.results().map(this::withReport).orElseGet(this::withoutReport);
    }

    private StudentFeedback withoutReport() {
        String text = FeedbackText.ofGrade(
                feedback.title(), new GradeSummary(feedback.headline(), feedback.sentences(), Set.of()));
        Bundle files = new Bundle();
        text += addReview(List.of(), files);
        return new StudentFeedback(text, text, files.add(StudentFeedback.TEXT, text), List.of());
    }

    /** Adds the page with the markers' comments, if there are any, and returns them as text. */
    private String addReview(List<SourceFile> sources, Bundle files) {
        if (feedback.comments().isEmpty()) {
            return "";
        }
        CodeReview review = new CodeReview(feedback.title(), sources, feedback.comments());
        files.add(StudentFeedback.REVIEW, review.page());
        return review.text();
    }

    private StudentFeedback withReport(Results results) {
        Audience audience = feedback.settings().audience();
        Scorecard told = audience.of(
                ScoreJson.read(store.scoreJson(results.grade())),
                feedback.settings().lab());
        SortedMap<String, TraceFile> traces =
                audience.of(told, store.recordings().of(results.grade().key()));
        Scorecard card = CorrectedPoints.in(withRecordingsOf(told, traces.keySet()), results.corrections())
                .asAssignment(feedback.title(), results.testPoints() > 0 ? results.testPoints() : told.max());
        String graded = results.grade().key().submission();
        List<SourceFile> sources =
                store.submission(graded).map(SubmittedSources::files).orElse(List.of());

        List<String> remarks = new ArrayList<>(feedback.sentences());
        results.cappedRules().forEach(rule -> sentence(rule, told).ifPresent(remarks::add));
        GradeSummary ofText = new GradeSummary(
                feedback.headline(), remarks, results.corrections().keySet());
        Bundle files = new Bundle();
        StringBuilder appendix = new StringBuilder(addReview(sources, files));
        if (!results.uploadRemarks().isEmpty()) {
            List<String> aboutFiles = GradedFiles.sentences(graded, results.uploadRemarks(), store);
            remarks.addAll(aboutFiles);
            appendix.append('\n').append(String.join("\n", aboutFiles)).append('\n');
        }
        results.beforeRepair().ifPresent(submitted -> {
            remarks.add("These results are for the repaired code. %s shows what was changed."
                    .formatted(StudentFeedback.TEXT));
            appendix.append("\nThe tests ran after these changes by course staff:\n\n")
                    .append(GradedFiles.diff(submitted, graded, store));
        });
        GradeSummary ofPage = new GradeSummary(feedback.headline(), remarks, ofText.corrected());

        files.add(StudentFeedback.TEXT, FeedbackText.of(card, ofText, StudentFeedback.PAGE) + appendix)
                .add(StudentFeedback.PAGE, HtmlReport.bytes(card, sources, traces, ofPage));
        for (TestScore test : card.tests()) {
            test.trace().ifPresent(path -> files.add(path, TraceJson.bytes(traces.get(test.id()))));
        }
        String standalone = FeedbackText.withoutAttachments(card, ofText) + appendix;
        return new StudentFeedback(
                standalone,
                FeedbackText.shortened(standalone, card, MAX_CELL_CHARS),
                files,
                Failures.of(card).stream().map(FeedbackRenderer::isBare).toList());
    }

    private static Optional<String> sentence(CappedRule capped, Scorecard told) {
        return told.tests().stream()
                .filter(test ->
                        capped.tests().contains(test.id()) && test.rule().isPresent())
                .findFirst()
                .map(test -> "Test %s found a violation of the rule %s, which has a cap of %s points."
                        .formatted(test.id(), capped.rule(), Points.words(capped.max())));
    }

    private static boolean isBare(TestScore test) {
        return test.hint().isEmpty() && test.message().orElse("").contains(DeclaredStatements.GENERIC);
    }

    /** Names no trace that the store lacks. */
    private static Scorecard withRecordingsOf(Scorecard card, Set<String> recorded) {
        return card.withTests(card.tests().stream()
                .map(test -> recorded.contains(test.id()) ? test : test.withoutTrace())
                .toList());
    }
}
