package dev.assay.labs.capacity.model;

import java.util.Optional;

/**
 * A rule that a plan has broken.
 *
 * @param rule the rule's name in lab.json
 * @param statement what happened, as fixed text without values
 * @param details the values
 * @param hint fixed text that replaces the rule's hint
 */
public record Breach(String rule, String statement, String details, Optional<String> hint) {
    /** A breach that gets its rule's hint. */
    public Breach(String rule, String statement, String details) {
        this(rule, statement, details, Optional.empty());
    }
}
