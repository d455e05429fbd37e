package dev.assay.grader.questions;

import dev.assay.grader.questions.Question.Fact;
import dev.assay.grader.questions.recording.Line;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A question that could go on a sheet.
 *
 * @param scenario what the student has to follow to answer it
 * @param quality how much the question itself adds to the value of its scenario, from about -2 to 2
 * @param lines the lines that it names or asks for; no two questions on a sheet share one
 */
record Candidate(Question question, Scenario scenario, double quality, Set<Line> lines) {
    private static final int MAX_FACT_CHARS = 900;
    private static final int MAX_ENTRY_CHARS = 330;

    /**
     * What a kind of question adds to the givens.
     *
     * @param facts further facts, which the text refers to
     */
    record Draft(Question.Kind kind, List<Fact> facts, String text, Answer answer, String because, String followUp) {
        /** The complete question, or empty if its facts are too long or cannot all be shown. */
        Optional<Candidate> about(Scenario scenario, Givens givens, double quality, Set<Line> lines) {
            List<Fact> all = new ArrayList<>(givens.facts());
            all.addAll(facts);
            Question question = new Question(
                    kind,
                    scenario.test().title(),
                    givens.introduction(),
                    all,
                    text,
                    answer,
                    new Question.Key(because, scenario.listing(), followUp));
            return chars(all) <= MAX_FACT_CHARS && all.stream().allMatch(Candidate::isReadable)
                    ? Optional.of(new Candidate(question, scenario, quality, lines))
                    : Optional.empty();
        }
    }

    static boolean isReadable(Fact fact) {
        return !fact.label().contains(ValueText.UNKNOWN) && fact.entries().stream()
                .allMatch(entry -> entry.length() <= MAX_ENTRY_CHARS && !entry.contains(ValueText.UNKNOWN));
    }

    /** How much the student has to read. */
    static int chars(List<Fact> facts) {
        return facts.stream()
                .flatMap(fact -> fact.entries().stream())
                .mapToInt(String::length)
                .sum();
    }
}
