package dev.assay.grader.authoring.importer.cheats;

import dev.assay.exam.protocol.AnswerProbe;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The start of a test in which a method of the solution rejects something.
 *
 * @param answers the method's answers up to its last rejection; only the rejections are marked
 * @param helpers the names of the students' other methods that the test calls before, such as a factory. A mistake in one
 *     of them could make an honest method accept.
 */
record Rejection(List<String> answers, Set<String> helpers) {
    /**
     * Reads what an {@link AnswerProbe} has recorded. The result ends where the test needs more work than it did for the
     * first rejection, and is empty if there is none.
     *
     * @param agreement the answer that accepts, such as {@code true}
     * @param isWork tells whether a method of this name is a helper
     */
    static Optional<Rejection> in(List<String> events, String agreement, Predicate<String> isWork) {
        List<String> answers = new ArrayList<>();
        Set<String> helpers = new HashSet<>();
        int length = 0;
        for (String event : events) {
            if (AnswerProbe.ANSWER.matcher(event).matches()) {
                answers.add(event.equals(agreement + AnswerProbe.MARK) ? agreement : event);
                length = answers.getLast().endsWith(AnswerProbe.MARK) ? answers.size() : length;
            } else if (isWork.test(event)) {
                if (length > 0) {
                    break;
                }
                helpers.add(event);
            }
        }
        return length == 0
                ? Optional.empty()
                : Optional.of(new Rejection(List.copyOf(answers.subList(0, length)), Set.copyOf(helpers)));
    }
}
