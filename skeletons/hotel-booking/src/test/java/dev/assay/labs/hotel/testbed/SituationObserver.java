package dev.assay.labs.hotel.testbed;

import dev.assay.kit.port.PspStatus;
import dev.assay.labs.hotel.NightRow;
import dev.assay.labs.hotel.ReservationRow;
import dev.assay.labs.hotel.Schema;
import dev.assay.labs.hotel.Status;
import dev.assay.simulator.CallOutcome;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.SimulatedPsp;
import dev.assay.simulator.service.SimulatedStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reports the {@link Situation}s that show in a hotel's requests, port calls and commits. It checks nothing. */
final class SituationObserver {
    private static final Map<String, Situation> PROVIDER_CALLS = Map.of(
            "create",
            Situation.AUTHORIZE,
            "capture",
            Situation.CAPTURE,
            "cancel",
            Situation.VOID,
            "refund",
            Situation.REFUND,
            "find",
            Situation.FIND);

    private final Hotel hotel;
    private final List<String> inFlight = new ArrayList<>();
    private final Map<String, Long> firstCalledAt = new HashMap<>();
    private final Map<String, Long> holdEnds = new HashMap<>();
    private final List<String> justCanceled = new ArrayList<>();
    private int providerFailures;

    SituationObserver(Hotel hotel) {
        this.hotel = hotel;
        hotel.world().onCall(this::called);
        hotel.store().onCommit(changes -> changes.forEach(this::committed));
    }

    void began(Request<?> request) {
        Situation.DUPLICATE_IN_FLIGHT.reachedIf(inFlight.contains(request.what()));
        inFlight.add(request.what());
        request.whenEnded(() -> inFlight.remove(request.what()));
    }

    private void called(PortCall call, CallOutcome outcome) {
        // Reading the provider at the commit would show up in traces, whereas this method is never recorded.
        for (String id : justCanceled) {
            (hotel.isLate(id, hotel.reservation(id))
                            ? Situation.LATE_CANCEL_BEFORE_CAPTURE
                            : Situation.FREE_CANCEL_BEFORE_CAPTURE)
                    .reachedIf(hotel.psp().payments(id).stream().anyMatch(one -> one.status() == PspStatus.AUTHORIZED));
        }
        justCanceled.clear();
        String operation = call.operation();
        if (call.port().equals("psp")) {
            Optional.ofNullable(PROVIDER_CALLS.get(operation.split(" ", 2)[0])).ifPresent(one -> one.reached(outcome));
            long ageMillis = hotel.now() - firstCalledAt.computeIfAbsent(operation, _ -> hotel.now());
            if (ageMillis > SimulatedPsp.KEY_MILLIS && !operation.startsWith("find")) {
                Situation.EXPIRED_KEY.reached(outcome);
            }
            providerFailures =
                    outcome == CallOutcome.ANSWERED || outcome == CallOutcome.SLOW ? 0 : providerFailures + 1;
            Situation.FAILURE_STREAK.reachedIf(providerFailures == 64);
        } else if (outcome != CallOutcome.ANSWERED && operation.equals("tx commit")) {
            if (inFlight.size() > 1) {
                Situation.COMMIT_WITH_RIVAL.reached(outcome);
            }
            if (holdEnds.values().stream().anyMatch(end -> end <= hotel.now())) {
                Situation.COMMIT_AT_EXPIRY.reached(outcome);
            }
        } else if (outcome != CallOutcome.ANSWERED && operation.startsWith("insert inventory")) {
            Situation.NEW_NIGHT.reached(outcome);
        }
    }

    private void committed(SimulatedStore.Change change) {
        Record before = change.before() == null ? null : change.before().value();
        Record after = change.after() == null ? null : change.after().value();
        if (before instanceof NightRow old && after instanceof NightRow night) {
            long capacity = hotel.witness().capacity(night);
            Situation.LAST_ROOM.reachedIf(
                    old.reserved() < capacity && night.reserved() == capacity && inFlight.size() > 1);
            Situation.RELEASE_ABOVE_CAPACITY.reachedIf(old.reserved() > Math.max(capacity, night.reserved()));
        } else if (after instanceof ReservationRow row && change.table().equals(Schema.RESERVATIONS.name())) {
            boolean isHold = row.status() == Status.PENDING_HOLD;
            holdEnds.compute(change.id(), (_, _) -> isHold ? row.expiresAt() : null);
            Situation.COMMIT_AFTER_END.reachedIf(
                    (isHold || row.status() == Status.PENDING_PAYMENT) && hotel.now() >= row.expiresAt());
            Situation.EXPIRY_DURING_OUTAGE.reachedIf(row.status() == Status.EXPIRED && providerFailures > 1);
            if (row.status() == Status.CANCELED) {
                justCanceled.add(change.id());
            }
        }
    }
}
