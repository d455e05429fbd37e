package dev.assay.labs.adclick;

import java.util.List;

/**
 * The outcome of one record.
 *
 * @param results in any order, except that a {@link Progress} comes last
 */
public record Effect(Verdict verdict, List<Result> results) {
    /** Keeps a copy. */
    public Effect {
        results = List.copyOf(results);
    }
}
