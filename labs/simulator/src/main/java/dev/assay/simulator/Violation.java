package dev.assay.simulator;

import java.util.List;
import java.util.Objects;

/**
 * A rule of the lab was broken. This is the only way in which a check or a monitor fails a submission: whatever else is
 * thrown is either the student's exception or our own bug, and is treated as such.
 */
public final class Violation extends AssertionError {
    private static final long serialVersionUID = 1;

    private final String rule;
    private final String sentence;
    private final List<ClientOperation> history;

    /**
     * @param rule the rule's short name, for example {@code M2}
     * @param sentence what happened, in one or two sentences for the student, for example
     *     {@code "Two leaders in term 4: S0 and S2."}
     */
    public Violation(String rule, String sentence) {
        this(rule, sentence, List.of());
    }

    /**
     * A violation that shows in what clients were told.
     *
     * @param history the few operations that the report draws, in the order of their calls
     */
    public Violation(String rule, String sentence, List<ClientOperation> history) {
        super(rule + ": " + sentence);
        this.rule = Objects.requireNonNull(rule, "rule");
        this.sentence = Objects.requireNonNull(sentence, "sentence");
        this.history = List.copyOf(history);
    }

    /** The same failure in other words: it stays known where it was found. */
    public Violation saying(String other) {
        Violation same = new Violation(rule, other, history);
        same.setStackTrace(getStackTrace());
        return same;
    }

    /** The rule's short name. */
    public String rule() {
        return rule;
    }

    /** What happened, for the student. */
    public String sentence() {
        return sentence;
    }

    /** The operations of clients that show it; empty for most rules. */
    public List<ClientOperation> history() {
        return history;
    }
}
