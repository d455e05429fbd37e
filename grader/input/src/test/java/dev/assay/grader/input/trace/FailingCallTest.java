package dev.assay.grader.input.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.exam.protocol.Traced.Event;
import dev.assay.exam.protocol.Traced.EventKind;
import dev.assay.exam.protocol.Traced.Fate;
import dev.assay.exam.protocol.Traced.Lane;
import dev.assay.exam.protocol.Traced.LaneKind;
import dev.assay.exam.protocol.Traced.Message;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** Where a debugger starts. Instance a serves two requests and calls the store, while b serves one. */
class FailingCallTest {
    private static Event event(int id, int lane, EventKind kind, OptionalInt message) {
        return new Event(id, id, OptionalInt.of(lane), kind, "", message, List.of(), List.of(), List.of(), false);
    }

    private static Optional<Integer> start(String rule, OptionalInt failing) {
        OptionalInt none = OptionalInt.empty();
        var run = new FailedRun(
                new FailedRun.Verdict(rule, "", 0, failing, List.of()),
                List.of(
                        new Lane(0, "a", LaneKind.NODE),
                        new Lane(1, "b", LaneKind.NODE),
                        new Lane(2, "store", LaneKind.PUPPET)),
                List.of(new Message(0, 0, 2, "put", List.of(), OptionalInt.of(1), 1, Fate.ARRIVED, false)),
                List.of(
                        event(0, 0, EventKind.REQUEST, none),
                        event(1, 0, EventKind.REQUEST, none),
                        event(2, 1, EventKind.REQUEST, none),
                        event(3, 2, EventKind.RECEIVE, OptionalInt.of(0)),
                        event(4, 0, EventKind.TIMER, none),
                        event(5, 1, EventKind.CRASH, none)),
                0,
                Optional.empty());
        return FailingCall.startIn(run).map(Event::id);
    }

    @Test
    void aServiceStartsAtTheRequestThatFails() {
        assertEquals(Optional.of(1), start("R", OptionalInt.of(3)), "at the store");
        assertEquals(Optional.of(1), start("R", OptionalInt.of(4)), "in a later step");
        assertEquals(Optional.of(1), start("R", OptionalInt.empty()), "after the run");
        assertEquals(Optional.of(2), start("R", OptionalInt.of(2)), "at once");
    }

    @Test
    void aRunThatPassedHasNoSuchCall() {
        assertEquals(Optional.empty(), start("", OptionalInt.empty()));
    }

    @Test
    void aClusterStartsAtTheFailingStep() {
        FailedRun run = SampleTraces.of("no-persist-on-grant-D1").run();

        assertEquals(
                run.verdict().event().orElseThrow(),
                FailingCall.startIn(run).orElseThrow().id());
    }
}
