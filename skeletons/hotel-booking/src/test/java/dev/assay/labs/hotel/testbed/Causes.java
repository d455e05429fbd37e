package dev.assay.labs.hotel.testbed;

import dev.assay.exam.Require;
import dev.assay.kit.port.PspCreate;
import dev.assay.labs.hotel.HoldRequest;
import dev.assay.labs.hotel.NightRow;
import dev.assay.labs.hotel.ReservationRow;
import dev.assay.labs.hotel.RoomTypeRow;
import dev.assay.labs.hotel.Schema;
import dev.assay.labs.hotel.Status;
import dev.assay.simulator.service.SimulatedStore;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Requires a cause for every committed change: a request that asked for it, the end of a hold, or an answer of the
 * bank. {@link Witness} checks whether a change is legal at all.
 */
final class Causes {
    private final Hotel hotel;
    private final RowHistory<NightRow> nights;
    private final Map<HoldRequest, Long> holdAskedAt = new HashMap<>();
    private final Map<String, Long> payAskedAt = new HashMap<>();
    private final Map<String, Set<String>> cards = new HashMap<>();
    private final Set<String> paymentBegun = new HashSet<>();
    private final Set<String> cancelAsked = new HashSet<>();
    private final Set<String> canceledByGuest = new HashSet<>();
    private final Map<String, Set<Integer>> totalsAsked = new HashMap<>();
    private final Map<String, RoomTypeRow> nightsAsked = new HashMap<>();
    private int nightsCreated;

    Causes(Hotel hotel, RowHistory<NightRow> nights) {
        this.hotel = hotel;
        this.nights = nights;
    }

    void holdAsked(HoldRequest request) {
        holdAskedAt.putIfAbsent(request, hotel.now());
    }

    void payAsked(String id, String card) {
        payAskedAt.putIfAbsent(id, hotel.now());
        if (!paymentBegun.contains(id)) {
            cards.computeIfAbsent(id, any -> new HashSet<>()).add(card);
        }
    }

    void cancelAsked(String id) {
        cancelAsked.add(id);
    }

    void totalAsked(String nightId, int total) {
        totalsAsked.computeIfAbsent(nightId, any -> new HashSet<>()).add(total);
    }

    void nightAsked(String nightId, RoomTypeRow type) {
        nightsAsked.put(nightId, type);
    }

    /** Whether a different request has used the same reservation id. */
    boolean hasNamesake(HoldRequest request) {
        return holdAskedAt.keySet().stream()
                .anyMatch(other -> other.reservationId().equals(request.reservationId()) && !other.equals(request));
    }

    /** Whether a confirmed reservation was canceled after its guest had asked for that. */
    boolean isCanceledByGuest(String id) {
        return canceledByGuest.contains(id);
    }

    int nightsCreated() {
        return nightsCreated;
    }

    void check(SimulatedStore.Change change) {
        Record before = change.before() == null ? null : change.before().value();
        Record after = change.after() == null ? null : change.after().value();
        if (change.table().equals(Schema.RESERVATIONS.name()) && after instanceof ReservationRow row) {
            if (before == null) {
                held(change.id(), row);
            } else {
                changed(change.id(), (ReservationRow) before, row);
            }
        } else if (change.table().equals(Schema.INVENTORY.name()) && after instanceof NightRow night) {
            night(change.id(), (NightRow) before, night);
        }
    }

    private void held(String id, ReservationRow row) {
        Long askedAt = holdAskedAt.get(row.request());
        Require.about(id)
                .that(
                        "hold",
                        askedAt != null,
                        "A reservation was made that no valid request asked for.",
                        "No valid request asked for " + row + ".");
        long madeAt = row.expiresAt() - hotel.config().holdMillis();
        Require.about(id)
                .found(row.expiresAt())
                .that(
                        "hold",
                        askedAt <= madeAt && madeAt <= hotel.now(),
                        "A hold did not end HotelConfig.holdMillis after it was made.",
                        "The hold " + id + " must last " + hotel.config().holdMillis() + " ms, but ends "
                                + (row.expiresAt() - hotel.now()) + " ms after its commit.");
        long perRoom = FrontDesk.dates(row.request()).stream()
                .mapToLong(date ->
                        nights.latest(FrontDesk.nightId(row.request(), date)).rateCents())
                .sum();
        Require.about(id)
                .found(row.totalCents())
                .matches(
                        "hold",
                        "hold() did not store a price equal to the sum of the nights' rates times the number of rooms.",
                        "The price of " + row.request(),
                        perRoom * row.request().rooms(),
                        row.totalCents());
    }

    private void changed(String id, ReservationRow before, ReservationRow after) {
        String what = "The reservation " + id + " went from " + before.status() + " to " + after.status();
        if (before.status() == after.status()) {
            Require.about(id)
                    .found(after.expiresAt())
                    .that(
                            "hold",
                            after.status() != Status.PENDING_HOLD || before.expiresAt() == after.expiresAt(),
                            "The end of a hold was moved. A hold is never renewed.",
                            "The end of the hold " + id + " was moved by " + (after.expiresAt() - before.expiresAt())
                                    + " ms.");
        } else if (after.status() == Status.EXPIRED) {
            Require.about(id)
                    .found(after.status())
                    .that(
                            "expiry",
                            hotel.now() >= before.expiresAt(),
                            "A hold expired before its end.",
                            what + " " + (before.expiresAt() - hotel.now()) + " ms before its end.");
        } else if (after.status() == Status.PENDING_PAYMENT) {
            paymentBegun.add(id);
            Require.about(id)
                    .found(after.status())
                    .that(
                            "pay",
                            payAskedAt.getOrDefault(id, Long.MAX_VALUE) < before.expiresAt(),
                            "A payment began although the guest had not paid before the end of the hold.",
                            what + ", but the guest had not paid before the end of the hold.");
        } else if (after.status() == Status.CONFIRMED) {
            Require.about(id)
                    .found(after.status())
                    .that(
                            "pay",
                            hotel.authorization(id) != null && !hotel.wasGiven(id, CardBank.DECLINED),
                            "A reservation was confirmed although the bank had not authorized its card.",
                            what + ", but the bank has not authorized a payment with that reference.");
        } else if (after.status() == Status.CANCELED) {
            canceled(id, before.status(), what);
        }
    }

    private void canceled(String id, Status from, String what) {
        boolean isByGuest = cancelAsked.contains(id) && from != Status.PENDING_PAYMENT;
        if (isByGuest && from == Status.CONFIRMED) {
            canceledByGuest.add(id);
        }
        Require.about(id)
                .found(Status.CANCELED)
                .that(
                        "cancel",
                        isByGuest || hotel.wasGiven(id, CardBank.DECLINED) || hotel.wasGiven(id, CardBank.REFUSED),
                        "A reservation was canceled although the bank had not refused it and its guest could not have canceled"
                                + " it.",
                        what + ", but the bank has not refused it, and its guest has not canceled a hold or a confirmed"
                                + " reservation.");
    }

    private void night(String id, NightRow before, NightRow after) {
        if (before == null) {
            nightsCreated++;
            RoomTypeRow type = nightsAsked.get(id);
            Require.about(id)
                    .that(
                            "roll",
                            type != null,
                            "A night was created outside the window of every call of roll.",
                            "The night " + id + " was created, but is not in the window of any call of roll.");
            Require.about(id)
                    .matches(
                            "roll",
                            "roll() did not create a night with its room type's rooms and rate, and with 0 rooms reserved.",
                            "The new night " + id,
                            new NightRow(type.rooms(), 0, type.rateCents()),
                            after);
        } else if (before.total() != after.total()) {
            Require.about(id)
                    .found(after.total())
                    .that(
                            "adjust",
                            totalsAsked.getOrDefault(id, Set.of()).contains(after.total()),
                            "The total of a night was changed to a number that no call of adjust asked for.",
                            "The total of the night " + id + " went from " + before.total() + " to " + after.total()
                                    + ", which no call of adjust asked for.");
        }
    }

    /** Requires that what reached the bank for a reservation is the payment that its guest began. */
    void requireAuthorizationAsked(String id) {
        PspCreate request = hotel.authorization(id);
        if (request == null) {
            return;
        }
        Require.about(id)
                .that(
                        "I4",
                        paymentBegun.contains(id),
                        "The bank was asked for money for a reservation that never became PENDING_PAYMENT.",
                        "The bank was asked for money for " + id + ", which never became PENDING_PAYMENT.");
        Require.about(id)
                .that(
                        "pay",
                        cards.get(id).contains(request.cardToken()),
                        "The bank was given a card other than the one with which the payment began.",
                        "The bank was given the card '" + request.cardToken() + "' for " + id
                                + ", but the payment began with" + " another.");
        Require.about(id)
                .that(
                        "pay",
                        !request.capture(),
                        "A payment was created with capture = true. The card must only be authorized at first.",
                        "The payment for " + id
                                + " was created with capture = true. The card must only be authorized at first.");
    }
}
