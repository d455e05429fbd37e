package dev.assay.grader.course.calculate;

import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Submission;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;

/**
 * The doubts with one reason and the same evidence that could change a grade, and that staff have not accepted.
 *
 * @param mark the grade about which they were stated
 * @param doubts at least one
 * @param outcomes the grades that differ under them, by lab and in hundredths of a point; never empty
 */
public record OpenDoubt(DoubtReason reason, Mark mark, List<Doubt> doubts, Map<String, SortedSet<Integer>> outcomes) {
    Evidence evidence() {
        return doubts.getFirst().evidence();
    }

    /** The name under which acceptances store its cause. */
    public String cause() {
        return evidence().cause().orElse(reason.name());
    }

    /** The {@linkplain Problem.Case#evidence evidence} of its case. */
    public String digest() {
        return Problems.digest(this);
    }

    /** Whether all its scores are only upper bounds. */
    public boolean isAssumed() {
        return doubts.stream().allMatch(Doubt::isAssumed);
    }

    Set<String> labs() {
        return outcomes.keySet();
    }

    /** The attempt that its first doubt is about; empty if there is none. */
    public Optional<Attempt> subject() {
        return doubts.getFirst().alternative().subject();
    }

    List<String> details() {
        return doubts.stream()
                .map(Doubt::detail)
                .filter(text -> !text.isEmpty())
                .distinct()
                .toList();
    }

    /**
     * For example "bo [D2 timed out; in the uncounted submission 3fa9c1e07b12] (75 now, up to 100)".
     *
     * @param proposal follows the details; may be empty
     * @param term the student's grades in all labs
     */
    String describe(String proposal, List<Mark> term) {
        List<String> parts = new ArrayList<>(details());
        if (!proposal.isEmpty()) {
            parts.add(proposal);
        }
        subject()
                .filter(one -> mark.basis().standing().attempts().contains(one))
                .filter(one -> mark.attempt().filter(one::isSameAs).isEmpty())
                .ifPresent(one -> parts.add("in the uncounted submission " + Submission.abbreviate(one.digest())));
        String ranges = term.stream()
                .filter(one -> outcomes.containsKey(one.labId()))
                .map(one -> (one.labId().equals(mark.labId()) ? "" : one.labId() + ": ") + range(one))
                .collect(Collectors.joining("; "));
        return mark.student().label() + (parts.isEmpty() ? "" : " [" + String.join("; ", parts) + "]") + " (" + ranges
                + ")";
    }

    private String range(Mark grade) {
        SortedSet<Integer> others = outcomes.get(grade.labId());
        int now = grade.points().orElse(0);
        return grade.points().map(StoredScore::points).orElse("no grade") + " now"
                + (others.getFirst() < now ? ", as low as " + StoredScore.points(others.getFirst()) : "")
                + (others.getLast() > now ? ", up to " + StoredScore.points(others.getLast()) : "");
    }
}
