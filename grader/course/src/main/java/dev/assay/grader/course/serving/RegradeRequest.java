package dev.assay.grader.course.serving;

import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import java.util.List;
import java.util.Optional;

/**
 * A student's question about one test or rubric item. The texts are the reasons of the two actions.
 *
 * @param answer empty while it is open
 */
public record RegradeRequest(Entry question, Optional<Entry> answer) {
    /** The requests among a student's actions that are in force, oldest first. */
    static List<RegradeRequest> among(List<Entry> actions) {
        return actions.stream()
                .filter(one -> one.decision() instanceof Decision.Request)
                .map(question -> new RegradeRequest(
                        question,
                        actions.reversed().stream()
                                .filter(one -> one.decision() instanceof Decision.Answer answer
                                        && answer.request() == question.number())
                                .findFirst()))
                .toList();
    }

    /** What it is about. */
    public Decision.Request request() {
        return (Decision.Request) question.decision();
    }

    /** Whether it has no answer yet. */
    public boolean isOpen() {
        return answer.isEmpty();
    }
}
