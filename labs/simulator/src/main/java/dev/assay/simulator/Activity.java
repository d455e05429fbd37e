package dev.assay.simulator;

import dev.assay.simulator.fuel.Caller;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One thing that happened inside an event. Runs are not compared by it. Internal: not part of the supported API.
 *
 * @param callers the student's frames, innermost first
 * @param message the message that it sent, or -1
 */
public record Activity(Kind kind, Recording.Action action, List<Caller> callers, int message) {
    /** What it was. */
    public enum Kind {
        SEND,
        SET_TIMER,
        PORT_CALL,
        /** A service answers, or a request ends. */
        RESULT,
        /** The test looks at a node. */
        QUERY,
        OTHER
    }

    /** The type of an effect, such as {@code Apply}. */
    String type() {
        return action.text().split(" ", 2)[0];
    }

    /** Such as {@code " < follow:141"}; empty if the student's line has no caller. */
    String calledFrom() {
        // The outermost frame usually only dispatches the event, so it is never the second caller.
        return callers.stream()
                .skip(1)
                .limit(callers.size() > 3 ? 2 : 1)
                .map(caller -> " < " + caller.seenFrom(callers.getFirst()))
                .collect(Collectors.joining());
    }
}
