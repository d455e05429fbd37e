package dev.assay.grader.score;

import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.Lab;
import java.util.Optional;

/**
 * Knows no sentences; exists so that programs which pass one to {@link Audience} still compile.
 *
 * @deprecated a result carries its own {@linkplain Scorecard.TestScore#statement statement}
 */
@Deprecated
public final class RuleSentences {
    private RuleSentences() {}

    /** An instance. */
    public static RuleSentences none() {
        return new RuleSentences();
    }

    /** The same as {@link #none}. */
    public static RuleSentences of(Lab lab, Installation program) {
        return none();
    }

    /** Always empty. */
    public Optional<String> general(String sentence) {
        return Optional.empty();
    }
}
