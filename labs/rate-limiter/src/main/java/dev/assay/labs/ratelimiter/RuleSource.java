package dev.assay.labs.ratelimiter;

import java.util.List;

/** The source of the rules. It is a port that is slow and sometimes unreachable. */
public interface RuleSource {
    /**
     * All rules as they are now.
     *
     * @throws dev.assay.kit.port.OutcomeUnknown if no answer comes in time
     */
    List<Rule> load();
}
