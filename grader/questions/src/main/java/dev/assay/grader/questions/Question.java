package dev.assay.grader.questions;

import java.util.List;

/**
 * A question about one call of the student's program. In its sentences, backticks enclose code. All texts can contain
 * names and values from the submission.
 *
 * @param test the title of the public test in which the call was recorded
 * @param introduction says which method is called
 * @param facts everything that the call depends on, and what the question refers to
 * @param text the question, and the form that the answer should have
 * @param key what only the instructor may read
 */
public record Question(
        Kind kind, String test, String introduction, List<Fact> facts, String text, Answer answer, Key key) {
    /** What a question asks for. */
    public enum Kind {
        /** The value of a field, a variable, a message or a row. */
        VALUE,
        /** The line that makes a call to the lab, or that ends the method. */
        LINE,
        /** The order in which some lines run. */
        ORDER,
        /** The student's own methods that the call goes through. */
        CALLS,
        /** The statement whose removal explains a change in behavior. */
        MISSING
    }

    /**
     * Something that the student is told.
     *
     * @param label what the entries are, such as "Arguments"
     * @param entries lines of code or values
     */
    public record Fact(String label, List<String> entries) {
        public Fact {
            entries = List.copyOf(entries);
        }
    }

    /**
     * The explanation of an answer.
     *
     * @param steps the statements that run, in order, each with its file and line
     * @param followUp a question for an oral exam
     */
    public record Key(String because, List<String> steps, String followUp) {
        public Key {
            steps = List.copyOf(steps);
        }
    }

    public Question {
        facts = List.copyOf(facts);
    }
}
