package dev.assay.grader.questions;

import dev.assay.grader.mutate.Mutant;
import java.util.Set;

/**
 * A question that can be asked.
 *
 * @param change the change whose result is the true answer
 * @param truth what it breaks
 * @param wrong what its wrong answers are: {@linkplain #place places} of changes, or ids of consequences
 * @param difficulty from 0, for what everybody knows who wrote the code, to {@value #HARD}
 * @param plausibility of the worst of its wrong answers
 * @param isGuessable whether {@link WordMatch} finds the true answer
 */
record Candidate(
        Question question,
        Mutant change,
        Consequence truth,
        Set<String> wrong,
        int difficulty,
        Plausibility plausibility,
        boolean isGuessable) {
    static final int HARD = 6;

    /** How true a wrong answer looks, the best first. */
    enum Plausibility {
        /** Whoever knows the code can rule it out. */
        FAIR,
        /** It is about another file, so its topic may be enough to rule it out. */
        LOW,
        /** It does harm of the same sort; to rule it out one has to know what the test does. */
        HIGH,
        /** Only running the test rules it out. */
        TOO_HIGH;

        /** Of the three, the first that holds counts. */
        static Plausibility of(boolean isTooHigh, boolean isHigh, boolean isLow) {
            return isTooHigh ? TOO_HIGH : isHigh ? HIGH : isLow ? LOW : FAIR;
        }
    }

    /** Copies the set. */
    Candidate {
        wrong = Set.copyOf(wrong);
    }

    /** One whose wrong answers have nothing to do with those of other questions. */
    Candidate(Question question, Mutant change, Consequence truth, int difficulty) {
        this(question, change, truth, Set.of(), difficulty, Plausibility.FAIR, false);
    }

    /** The line in which a change begins, as {@code FILE:LINE}. */
    static String place(Mutant change) {
        return change.file() + ":" + change.line();
    }
}
