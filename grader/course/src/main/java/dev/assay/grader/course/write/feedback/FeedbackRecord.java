package dev.assay.grader.course.write.feedback;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Step;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Cap;
import dev.assay.grader.course.model.Correction;
import dev.assay.grader.course.model.LineComment;
import dev.assay.grader.course.model.StoredGrade;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.input.io.Sha256;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.reports.Headline;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Everything that one student's feedback for one assignment is rendered from. Rendering reads nothing else, apart from
 * the stored scores, sources and traces that the record names by their digests. Records with the same {@link #digest}
 * therefore give the same files. Making a record reads nothing from the store, so it is cheap:
 *
 * {@snippet :
 * FeedbackRecord feedback = FeedbackRecord.of(releasedMark, settings).orElseThrow();
 * StudentFeedback files = cache.computeIfAbsent(feedback.digest(), _ -> feedback.render(store));
 * }
 *
 * @param title the assignment's
 * @param headline the grade that the exports have, or why they have none
 * @param sentences what the student reads about the grade
 * @param sharedSentences those that all members of a group may read
 * @param results empty if there is no submission, or its results cannot be shown
 * @param comments the markers' published comments, by file and line
 */
public record FeedbackRecord(
        FeedbackSettings settings,
        Student student,
        String title,
        Headline headline,
        List<String> sentences,
        List<String> sharedSentences,
        Optional<Results> results,
        List<LineComment> comments) {
    private static final Gson JSON = new GsonBuilder()
            .registerTypeAdapter(Optional.class, (JsonSerializer<Optional<?>>)
                    (value, _, context) -> context.serialize(value.stream().toList()))
            .registerTypeAdapter(FeedbackSettings.class, (JsonSerializer<FeedbackSettings>)
                    (value, _, _) -> new JsonPrimitive(value.digest()))
            .registerTypeAdapter(StoredGrade.class, (JsonSerializer<StoredGrade>)
                    (value, _, context) -> context.serialize(List.of(value.key(), value.digest())))
            .create();

    /**
     * The test results of the attempt that counts, or else of the last one.
     *
     * @param grade names the graded sources, the score and the traces. It has hidden results, so never show it as it is
     * @param testPoints what a full score is worth, in hundredths of a point; 0 if the tests do not count
     * @param uploadRemarks what became of the upload's code, if not all of it was graded as it was uploaded
     * @param beforeRepair the digest of the student's own sources, if staff have repaired them
     * @param corrections the points that staff have given, by test id, in hundredths out of 100 points
     * @param cappedRules the violated rules that have a cap, if a cap has lowered the grade
     */
    public record Results(
            StoredGrade grade,
            int testPoints,
            List<String> uploadRemarks,
            Optional<String> beforeRepair,
            SortedMap<String, Integer> corrections,
            List<CappedRule> cappedRules) {
        private Results shared() {
            return new Results(grade, testPoints, uploadRemarks, beforeRepair, Collections.emptySortedMap(), List.of());
        }
    }

    /**
     * A rule with a cap. Feedback names it only if the student may see that one of the tests found it violated.
     *
     * @param max the cap, in hundredths of a point
     * @param tests the ids of the tests that found a violation
     */
    public record CappedRule(String rule, int max, List<String> tests) {}

    /**
     * The record for a final grade.
     *
     * @param mark one of {@link Term#releasedMarks}; any other mark may have a grade that is withheld
     * @return empty if the student has neither a submission nor a grade
     */
    public static Optional<FeedbackRecord> of(Mark mark, FeedbackSettings settings) {
        boolean isWithheld = mark.basis().isWithheld();
        if (mark.reportedAttempt().isEmpty() && mark.points().isEmpty() && !isWithheld) {
            return Optional.empty();
        }
        List<String> sentences = new ArrayList<>(GradeExplanation.sentences(mark));
        // This only names the attempt. Everything else may differ between the members of a group.
        List<String> shared =
                new ArrayList<>(mark.basis().choice().stream().limit(1).toList());
        Optional<Attempt> attempt = mark.reportedAttempt();
        if (attempt.isPresent() && hasFailedRepair(attempt.get(), isWithheld)) {
            String why = isWithheld
                    ? "Course staff are still working on your submission, so there are no test results yet."
                    : "Your submission did not compile after the changes by course staff, so there are no test"
                            + " results.";
            sentences.add(why);
            shared.add(why);
            attempt = Optional.empty();
        }
        return Optional.of(new FeedbackRecord(
                settings,
                mark.student(),
                mark.lab().titleOf(mark.labId(), settings.lab()),
                GradeExplanation.headline(mark),
                List.copyOf(sentences),
                List.copyOf(shared),
                attempt.map(one -> results(mark, one)),
                mark.basis().comments()));
    }

    /** Whether the results may show a mistake that staff have made, which is not the student's to fix. */
    private static boolean hasFailedRepair(Attempt attempt, boolean isWithheld) {
        return attempt.repair()
                .filter(repair -> !attempt.score().isGraded()
                        || (isWithheld && !repair.doubts().isEmpty()))
                .isPresent();
    }

    private static Results results(Mark mark, Attempt attempt) {
        SortedMap<String, Integer> corrections = new TreeMap<>();
        if (!mark.basis().isWithheld()) {
            for (Correction correction : mark.corrections()) {
                correction
                        .testId()
                        .ifPresent(id -> attempt.pointsOfTest(id, LabManifest.MAX_POINTS)
                                .ifPresent(points -> corrections.put(id, points)));
            }
        }
        return new Results(
                attempt.grade(),
                mark.lab().testPoints(),
                GradedFiles.remarksForStudent(attempt, mark.basis().standing().attempts()),
                attempt.repair().map(_ -> attempt.digest()),
                Collections.unmodifiableSortedMap(corrections),
                cappedRules(mark));
    }

    private static List<CappedRule> cappedRules(Mark mark) {
        if (mark.steps().stream().noneMatch(step -> step.topic().equals(Step.CAP))) {
            return List.of();
        }
        List<StoredScore.Test> failures = mark.attempt().map(Attempt::failures).orElse(List.of());
        return mark.lab().caps().stream()
                .filter(cap -> cap.kind() == Cap.Kind.RULE)
                .map(cap -> new CappedRule(
                        cap.name(),
                        cap.max(),
                        failures.stream()
                                .filter(cap::covers)
                                .map(StoredScore.Test::id)
                                .toList()))
                .toList();
    }

    /** The record for a file that a whole group reads. It has nothing about this member's grade or corrections. */
    public FeedbackRecord forGroup() {
        return new FeedbackRecord(
                settings,
                student,
                title,
                new Headline.TestScore(),
                sharedSentences,
                sharedSentences,
                results.map(Results::shared),
                comments);
    }

    /** The SHA-256 of all components, as 64 hexadecimal digits. It is the same in every process. */
    public String digest() {
        return digestOf(this);
    }

    static String digestOf(Object value) {
        return Sha256.hex(JSON.toJson(value).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Renders the student's files. The same record gives the same bytes.
     *
     * @param store the one from which the mark was calculated
     * @throws StoreException if the store cannot be read, or no longer has the score
     */
    public StudentFeedback render(ClassStore store) {
        return new FeedbackRenderer(this, store).render();
    }
}
