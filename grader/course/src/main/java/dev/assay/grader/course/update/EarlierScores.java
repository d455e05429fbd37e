package dev.assay.grader.course.update;

import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Setting;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** The test scores that a regrade has lowered, which one command can keep as minimums. */
public record EarlierScores(Gradebook book) {
    /** The line with the command that keeps a lab's earlier scores. */
    public static String advice(String labId) {
        return "To keep the earlier test scores that the regrade has lowered: assay class correct --lab " + labId
                + " --keep-scores --reason \"Your score from before the regrade is kept.\"";
    }

    /**
     * The points to keep, in hundredths. They are those of the lab's open falls. If there is none, they are those that
     * {@link Setting#EARLIER_SCORES} has, for the attempts that still have fewer and have not been lowered or corrected since.
     */
    public Map<Attempt, Integer> offered(String labId, Term term) {
        Map<String, Integer> scores = new HashMap<>();
        term.doubts(labId).earlierPoints().forEach((attempt, points) -> scores.put(attempt.fingerprint(), points));
        boolean hasOpenFalls = !scores.isEmpty();
        if (!hasOpenFalls) {
            Setting.words(book.ledger().setting(labId, Setting.EARLIER_SCORES)).stream()
                    .map(word -> word.split("=", 2))
                    .forEach(pair -> scores.put(pair[0], Integer.valueOf(pair[1])));
        }
        // A regrade can trigger a cap without costing points, and a kept score keeps its cap.
        boolean hasCaps =
                term.marks(labId).stream().anyMatch(mark -> !mark.lab().caps().isEmpty());
        Map<Attempt, Integer> lowered = new LinkedHashMap<>();
        for (Attempt attempt : book.ledger().attempts(labId)) {
            // One correction covers all of a student's attempts with the same sources.
            Integer earlier = scores.remove(attempt.fingerprint());
            if (earlier != null
                    && (earlier > attempt.points() || (hasOpenFalls && hasCaps))
                    && (hasOpenFalls || term.loweredScores(labId, attempt).isEmpty())) {
                lowered.put(attempt, earlier);
            }
        }
        return lowered;
    }
}
