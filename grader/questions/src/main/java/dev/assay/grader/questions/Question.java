package dev.assay.grader.questions;

import dev.assay.grader.trace.FailedRun;
import java.util.List;
import java.util.Optional;

/**
 * A question about a submission, with several answers of which one is true. All texts may have student code in them.
 *
 * @param kind what is asked for
 * @param text the question, one sentence or more
 * @param code the lines that it is about, if it shows some
 * @param steps the beginning of a run, a sentence each, if it is about one
 * @param answers at least two, in the order in which they are shown
 * @param right the index of the true one, from 0
 * @param key what only those who ask may read
 */
public record Question(
        Kind kind, String text, Optional<CodeExcerpt> code, List<String> steps, List<Answer> answers, int right, Key key) {
    /** How many answers a question about a change or a failure has. */
    static final int ANSWERS = 4;

    /** What a question can ask for. */
    public enum Kind {
        /** What goes wrong if the code is changed. */
        WHAT_BREAKS,
        /** Which of some tests fails if the code is changed. */
        WHICH_TEST,
        /** Which of some lines cannot be changed, or left out, without a certain thing going wrong. */
        WHICH_LINE,
        /** Which change no test can tell from the original. */
        UNNOTICED,
        /** What the program does next in a run of its own. */
        NEXT_STEP,
        /** What goes wrong in a run of a submission that fails. */
        OWN_FAILURE
    }

    /**
     * An answer: words, code, or both.
     *
     * @param words empty if the code says it all
     * @param code lines of code; empty if the words say it all
     */
    public record Answer(String words, String code) {
        /** An answer in words. */
        static Answer of(String words) {
            return new Answer(words, "");
        }

        /** Both in one line, for those who cannot show code otherwise. */
        public String line() {
            return (words + " " + String.join(" ", code.lines().map(String::strip).toList())).strip();
        }
    }

    /**
     * What only those who ask may read.
     *
     * @param because why the true answer is true, a sentence or more
     * @param others for each answer, in their order, why it is wrong; empty for the true one
     * @param followUp a question to ask aloud
     * @param run the run in which it shows, if there is a recording
     */
    public record Key(String because, List<String> others, String followUp, Optional<FailedRun> run) {
        /** Copies the list. */
        public Key {
            others = List.copyOf(others);
        }
    }

    /** Copies the lists. */
    public Question {
        steps = List.copyOf(steps);
        answers = List.copyOf(answers);
        if (right < 0 || right >= answers.size()) {
            throw new IllegalArgumentException("answer %d of %d is said to be true".formatted(right, answers.size()));
        }
    }

    /** The letter of an answer: A for the first. */
    public static String letter(int answer) {
        return Character.toString('A' + answer);
    }

    /** The same question with a recording in its key. */
    Question with(Optional<FailedRun> run) {
        return new Question(kind, text, code, steps, answers, right, new Key(key.because, key.others, key.followUp, run));
    }
}
