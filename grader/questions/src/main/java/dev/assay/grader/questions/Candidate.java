package dev.assay.grader.questions;

import dev.assay.grader.mutate.Mutant;
import java.util.Set;

/**
 * A question that can be asked.
 *
 * @param change the change whose result is the true answer
 * @param truth what it breaks
 * @param places the lines that it is about or shows, as {@code FILE:LINE}
 * @param difficulty from 0, for what everybody knows who wrote the code, to {@value #HARD}
 * @param isSubtle whether a wrong answer fails the test that the question names too, and only in another way
 */
record Candidate(
        Question question, Mutant change, Consequence truth, Set<String> places, int difficulty, boolean isSubtle) {
    static final int HARD = 6;

    /** Copies the set. */
    Candidate {
        places = Set.copyOf(places);
    }

    Candidate(Question question, Mutant change, Consequence truth, Set<String> places, int difficulty) {
        this(question, change, truth, places, difficulty, false);
    }
}
