package dev.assay.labs.hotel.testbed;

import dev.assay.labs.hotel.HoldRequest;
import dev.assay.labs.hotel.NightRow;
import dev.assay.labs.hotel.ReservationRow;
import dev.assay.labs.hotel.Schema;
import dev.assay.labs.hotel.Status;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.SimulatedStore;
import dev.assay.simulator.service.SimulatedStore.Change;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Sees every commit and holds it against what must always be true: rooms reserved are those of reservations, none is
 * sold above the capacity, and statuses change as they may. What it finds it keeps: it runs inside calls of student
 * code, which could catch it.
 */
public final class Witness {
    private static final int WHOLE_BP = 10_000;

    private final SimulatedStore store;
    private final int overbookBp;
    private final LongSupplier clock;
    private final Map<String, Integer> owed = new HashMap<>();
    private final Map<String, Long> canceledAt = new TreeMap<>();
    private final Map<String, ReservationRow> reservations = new HashMap<>();
    private Violation first;

    Witness(SimulatedStore store, int overbookBp, LongSupplier clock) {
        this.store = store;
        this.overbookBp = overbookBp;
        this.clock = clock;
        store.onCommit(this::committed);
    }

    /** Throws the first thing that it has found, if there is any. */
    void require() {
        if (first != null) {
            throw first;
        }
    }

    /** A committed reservation, or null. Unlike a read of the store, this does not appear in traces. */
    ReservationRow reservation(String id) {
        return reservations.get(id);
    }

    /** When a confirmed reservation was canceled, in milliseconds since 1970; null if it was not. */
    Long canceledAt(String id) {
        return canceledAt.get(id);
    }

    /** How many rooms may be sold of a night: exactly. */
    public long capacity(NightRow night) {
        return (long) night.total() * (WHOLE_BP + overbookBp) / WHOLE_BP;
    }

    private void committed(List<Change> changes) {
        if (first == null) {
            try {
                judge(changes);
            } catch (Violation violation) {
                first = violation.inPart(partOf(changes));
            }
        }
    }

    /** Every part must keep the invariants, so a violation belongs to the part whose work the commit was. */
    private static String partOf(List<Change> changes) {
        for (Change change : changes) {
            if (change.after() != null && change.after().value() instanceof ReservationRow row) {
                return change.before() == null ? "B" : row.status() == Status.EXPIRED ? "C" : "D";
            }
        }
        return changes.stream().allMatch(change -> change.before() == null) ? "A" : "B";
    }

    private void judge(List<Change> changes) {
        Set<String> touched = new TreeSet<>();
        List<String> why = new ArrayList<>();
        for (Change change : changes) {
            if (change.table().equals(Schema.RESERVATIONS.name())) {
                ReservationRow before = change.before() == null ? null : (ReservationRow) change.before().value();
                ReservationRow after = change.after() == null ? null : (ReservationRow) change.after().value();
                transition(change.id(), before, after);
                reservations.put(change.id(), after);
                owe(before, -1, touched);
                owe(after, 1, touched);
                why.add(change.id() + (after == null ? "" : " (" + after.status() + ")"));
            } else if (change.table().equals(Schema.INVENTORY.name())) {
                touched.add(change.id());
                night(change);
            }
        }
        for (String id : touched) {
            var row = store.committed(Schema.INVENTORY, id);
            int expected = owed.getOrDefault(id, 0);
            if (row == null) {
                throw Violation.of(
                        "I1",
                        "A reservation was made for a night that is not on sale.",
                        "A reservation was made for the night " + date(id) + ", which is not on sale.")
                        .about(subject(id, changes))
                        .withHint("Every night of the stay needs a row in Schema.INVENTORY. If one is missing, reply"
                                + " NOT_ON_SALE.");
            }
            if (row.value().reserved() != expected && why.isEmpty()) {
                throw Violation.of(
                        "I1",
                        "A commit changed the reserved count of a night without changing any reservation.",
                        "After a commit that changed no reservation, the night " + date(id) + " has reserved = "
                                + row.value().reserved() + ", but its active reservations add up to " + expected + ".")
                        .about(id);
            }
            if (row.value().reserved() != expected) {
                throw Violation.of(
                        "I1",
                        "After a commit that changed a reservation, the reserved count of a night was not the sum of"
                                + " the rooms of its active reservations.",
                        "After a commit that changed reservation " + String.join(", ", why) + ", the night "
                                + date(id) + " has reserved = " + row.value().reserved() + ", but its"
                                + " active reservations add up to " + expected + ".");
            }
        }
    }

    /** The ids of a night and of the reservations in a commit, which may have failed to write that night. */
    private static String[] subject(String nightId, List<Change> changes) {
        List<String> ids = new ArrayList<>(List.of(nightId));
        for (Change change : changes) {
            if (change.table().equals(Schema.RESERVATIONS.name())) {
                ids.add(change.id());
            }
        }
        return ids.toArray(new String[0]);
    }

    private void night(Change change) {
        if (change.after() == null) {
            throw Violation.of(
                    "I1",
                    "A night was deleted from the inventory.",
                    "The night " + date(change.id()) + " was deleted.")
                    .about(change.id())
                    .withHint("Never delete a row of Schema.INVENTORY.");
        }
        NightRow after = (NightRow) change.after().value();
        NightRow before = change.before() == null ? null : (NightRow) change.before().value();
        if (after.reserved() < 0) {
            throw Violation.of(
                    "I3",
                    "A commit made the reserved count of a night negative.",
                    "The night " + date(change.id()) + " has reserved = " + after.reserved() + " after a commit. It"
                            + " must never be negative.").about(change.id()).found(after.reserved());
        }
        int was = before == null ? 0 : before.reserved();
        if (after.reserved() > was && after.reserved() > capacity(after)) {
            throw Violation.of(
                    "I2",
                    "A night was oversold: a commit raised its reserved count above its capacity.",
                    "The night " + date(change.id()) + " was oversold: " + after.reserved() + " rooms are reserved,"
                            + " but its capacity is " + capacity(after) + ".")
                    .about(change.id()).found(after.reserved());
        }
        if (before != null && before.rateCents() != after.rateCents()) {
            throw Violation.of(
                    "I1",
                    "A commit changed the rate of an existing night.",
                    "The rate of the night " + date(change.id()) + " was changed.")
                    .about(change.id()).found(after.rateCents())
                    .withHint("roll must only insert missing nights, and the other methods must keep the rate when"
                            + " they write a night.");
        }
    }

    private void transition(String id, ReservationRow before, ReservationRow after) {
        if (after == null) {
            throw Violation.of(
                    "I7",
                    "A reservation was deleted. Reservations must be kept forever.",
                    "The reservation " + id + " was deleted.")
                    .about(id)
                    .withHint("To end a reservation, change its status to CANCELED or EXPIRED.");
        }
        if (before == null) {
            if (after.status() != Status.PENDING_HOLD) {
                throw Violation.of(
                        "I7",
                        "A reservation was created with a status other than PENDING_HOLD.",
                        "The reservation " + id + " must be created as PENDING_HOLD, but was created as "
                                + after.status() + ".")
                        .about(id).found(after.status())
                        .withHint("Insert a reservation only when its rooms are held. A request that is turned away"
                                + " leaves no reservation.");
            }
            if (!id.equals(after.request().reservationId())) {
                throw Violation.of(
                        "I7",
                        "A reservation was stored under a row id other than its reservation id.",
                        "The reservation " + after.request().reservationId() + " must be stored under that id, but was"
                                + " stored under " + id + ".")
                        .about(id, after.request().reservationId())
                        .withHint("Use the request's reservationId as the row id.");
            }
            return;
        }
        if (!before.request().equals(after.request()) || before.totalCents() != after.totalCents()) {
            throw Violation.of(
                    "I7",
                    "The request or the price of a reservation was changed after the hold.",
                    "The request or the price of reservation " + id + " was changed after the hold. Both must stay as"
                            + " they were.")
                    .about(id)
                    .withHint("Two requests with the same id can run at once. Only one of them may create the reservation.");
        }
        if (!isLegal(before.status(), after.status())) {
            throw Violation.of(
                    "I7",
                    FixedText.of("A reservation went from ", before.status().name(),
                            " to a status that Status does not allow from there."),
                    "The reservation " + id + " went from " + before.status() + " to " + after.status() + ", which"
                            + " Status does not allow.").about(id).found(after.status());
        }
        if (before.status() == Status.CONFIRMED && after.status() == Status.CANCELED) {
            canceledAt.put(id, clock.getAsLong());
        }
    }

    private static boolean isLegal(Status from, Status to) {
        return from == to || switch (from) {
            case PENDING_HOLD -> to != Status.CONFIRMED;
            case PENDING_PAYMENT -> to == Status.CONFIRMED || to == Status.CANCELED;
            case CONFIRMED -> to == Status.CANCELED;
            case CANCELED, EXPIRED -> false;
        };
    }

    private void owe(ReservationRow row, int sign, Set<String> touched) {
        if (row != null && hasRooms(row.status())) {
            HoldRequest request = row.request();
            for (LocalDate night = request.checkIn(); night.isBefore(request.checkOut()); night = night.plusDays(1)) {
                String id = Schema.nightId(request.hotelId(), request.roomTypeId(), night);
                owed.merge(id, sign * request.rooms(), Integer::sum);
                touched.add(id);
            }
        }
    }

    private static boolean hasRooms(Status status) {
        return status == Status.PENDING_HOLD || status == Status.PENDING_PAYMENT || status == Status.CONFIRMED;
    }

    private static String date(String nightId) {
        return nightId.substring(nightId.lastIndexOf('/') + 1);
    }
}
