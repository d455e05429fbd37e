package dev.assay.grader.explore;

import dev.assay.exam.protocol.PlayView;
import java.util.List;
import java.util.OptionalInt;

/**
 * What has come of a whole play, as far as two runs of it are compared.
 *
 * @param digests of the run after its beginning and after each move, up to the one that broke a rule
 * @param rule the rule that was broken; empty if none was
 * @param sentence what is said about it
 */
public record PlayOutcome(List<String> digests, String rule, String sentence) {
    /** That of a run with digests. */
    public static PlayOutcome of(PlayView view) {
        return new PlayOutcome(
                view.steps().stream().map(PlayView.Step::digest).toList(), view.run().rule(), view.run().message());
    }

    /**
     * The first step in which another run of the same moves differs, in its events or its verdict; 0 is the beginning.
     */
    public OptionalInt parting(PlayOutcome other) {
        int common = Math.min(digests.size(), other.digests.size());
        for (int step = 0; step < common; step++) {
            if (!digests.get(step).equals(other.digests.get(step))) {
                return OptionalInt.of(step);
            }
        }
        return digests.size() == other.digests.size() && rule.equals(other.rule)
                ? OptionalInt.empty()
                : OptionalInt.of(common - 1);
    }
}
