package dev.assay.grader.course.update;

import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.ReportedGrade;
import dev.assay.grader.course.model.Setting;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Remembers the test scores that a regrade has lowered, so that one command can keep them as floors. */
public record EarlierScores(Gradebook book) {
    /**
     * Records the test scores that have fallen, withheld or not, and reports the id of each lab that has any.
     * The final grade does not decide this, because new rubric points can hide a fall.
     *
     * @param before the grades at one or more earlier moments; the highest score of an attempt is offered
     */
    public void offer(List<Map<ReportedGrade.Key, ReportedGrade>> before, Consumer<String> lowered) {
        Map<String, Map<String, Integer>> byLab = new TreeMap<>();
        for (Map<ReportedGrade.Key, ReportedGrade> grades : before) {
            grades.forEach((key, grade) -> {
                Map<String, Integer> scores = byLab.computeIfAbsent(key.labId(), _ -> new HashMap<>());
                grade.testScore().forEach((attempt, points) -> scores.merge(attempt, points, Math::max));
            });
        }
        byLab.keySet().retainAll(book.ledger().labs());
        byLab.forEach((labId, scores) -> {
            String words = lowered(labId, scores).entrySet().stream()
                    .map(one -> one.getKey().fingerprint() + "=" + one.getValue())
                    .collect(Collectors.joining(" "));
            if (!words.isEmpty()) {
                book.history().record(labId, Setting.EARLIER_SCORES, words);
                lowered.accept(labId);
            }
        });
    }

    /** The line with the command that keeps a lab's earlier scores. */
    public static String advice(String labId) {
        return "To keep the earlier test scores that the regrade has lowered: assay class correct --lab " + labId
                + " --keep-scores --reason \"Your score from before the regrade is kept.\"";
    }

    /**
     * The points to keep, in hundredths. They are those of the lab's falls in the standard runtime, or if there is none, those of the last
     * offer for the attempts that still have fewer and were not corrected or repaired since.
     */
    public Map<Attempt, Integer> offered(String labId, Term term) {
        Map<String, Integer> scores = new HashMap<>();
        term.standardRuntimeChecks(labId)
                .ifPresent(checks ->
                        checks.earlierPoints().forEach((attempt, points) -> scores.put(attempt.fingerprint(), points)));
        if (scores.isEmpty()) {
            Setting.words(book.ledger().setting(labId, Setting.EARLIER_SCORES)).stream()
                    .map(word -> word.split("=", 2))
                    .forEach(pair -> scores.put(pair[0], Integer.valueOf(pair[1])));
        }
        return lowered(labId, scores);
    }

    private Map<Attempt, Integer> lowered(String labId, Map<String, Integer> scores) {
        Map<String, Integer> remaining = new HashMap<>(scores);
        Map<Attempt, Integer> lowered = new LinkedHashMap<>();
        for (Attempt attempt : book.ledger().attempts(labId)) {
            // One correction covers all of a student's attempts with the same sources.
            Integer earlier = remaining.remove(attempt.fingerprint());
            if (earlier != null && earlier > attempt.points()) {
                lowered.put(attempt, earlier);
            }
        }
        return lowered;
    }
}
