package dev.assay.grader.input.trace;

import dev.assay.exam.protocol.Traced.Event;
import dev.assay.exam.protocol.Traced.EventKind;
import dev.assay.exam.protocol.Traced.LaneKind;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Finds the call of the submission in which a run fails, so that a debugger can start there. */
public final class FailingCall {
    private FailingCall() {}

    /**
     * The event with which that call begins. In a cluster, it is the failing step. A request to a service has many steps,
     * and the last one comes after the mistake, so there it is the start of the instance's latest request. If the test
     * found the failure outside a step of the submission, the last such step counts as the failing one.
     *
     * @return empty if the run has passed, or if the trace shows no step of the submission
     */
    public static Optional<Event> startIn(FailedRun run) {
        if (run.hasPassed()) {
            return Optional.empty();
        }
        int failing = run.verdict().event().orElse(Integer.MAX_VALUE);
        OptionalInt caller = run.event(failing)
                .filter(_ -> ServiceEvents.isOfServices(run))
                .flatMap(event -> ServiceEvents.call(run, event))
                .map(call -> OptionalInt.of(call.from()))
                .orElse(OptionalInt.empty());
        List<Event> latestFirst = run.events().reversed().stream()
                .filter(event -> event.id() <= failing && runsSubmission(run, event))
                .filter(event -> caller.isEmpty() || event.lane().equals(caller))
                .toList();
        Optional<Event> last = latestFirst.stream().findFirst();
        if (last.isEmpty() || !ServiceEvents.isOfServices(run)) {
            return last;
        }
        return latestFirst.stream()
                .filter(event -> event.kind() == EventKind.REQUEST
                        && event.lane().equals(last.get().lane()))
                .findFirst()
                .or(() -> last);
    }

    private static boolean runsSubmission(FailedRun run, Event event) {
        return event.kind() != EventKind.CRASH
                && run.lanes().stream()
                        .anyMatch(lane ->
                                lane.kind() == LaneKind.NODE && event.lane().equals(OptionalInt.of(lane.id())));
    }
}
