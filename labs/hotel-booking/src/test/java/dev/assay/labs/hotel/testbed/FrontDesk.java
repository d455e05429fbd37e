package dev.assay.labs.hotel.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.kit.port.PspCreate;
import dev.assay.kit.port.Row;
import dev.assay.labs.hotel.CancelReply;
import dev.assay.labs.hotel.HoldReply;
import dev.assay.labs.hotel.HoldRequest;
import dev.assay.labs.hotel.NightRow;
import dev.assay.labs.hotel.PayReply;
import dev.assay.labs.hotel.ReservationRow;
import dev.assay.labs.hotel.RoomTypeRow;
import dev.assay.labs.hotel.Schema;
import dev.assay.labs.hotel.Status;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Request;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Sends valid requests to a {@link Hotel} and checks every answer: it must have been true at some moment between the
 * start and the end of its request. That holds under any concurrency and any faults. Create it after the nights have
 * been put on sale, and send every request through it.
 */
public final class FrontDesk {
    private final Hotel hotel;
    private final RowHistory<ReservationRow> reservations;
    private final RowHistory<NightRow> nights;
    private final Causes causes;
    private final List<Request<?>> requests = new ArrayList<>();
    private final SituationObserver situations;
    private final Map<String, Set<CancelReply>> refundsPromised = new HashMap<>();
    private int nightsReported;

    /** Begins to watch the commits of a hotel. */
    public FrontDesk(Hotel hotel) {
        this.hotel = hotel;
        this.reservations = new RowHistory<>(hotel.store(), Schema.RESERVATIONS);
        this.nights = new RowHistory<>(hotel.store(), Schema.INVENTORY);
        this.causes = new Causes(hotel, nights);
        this.situations = new SituationObserver(hotel);
        hotel.store().onCommit(changes -> check(() -> changes.forEach(causes::check)));
    }

    /** Checks run inside student code, which could catch a violation, so it is thrown in a step of its own. */
    private void check(Runnable rule) {
        try {
            hotel.witness().require();
            rule.run();
        } catch (Violation violation) {
            hotel.world().after(0, () -> {
                throw violation;
            });
        }
    }

    /** The rule is given the answer, and the number of the last commit before the request. */
    private <R> Request<R> checked(Request<R> request, BiConsumer<R, Integer> rule) {
        int from = reservations.commit();
        requests.add(request);
        situations.began(request);
        request.whenEnded(() -> check(() -> {
            Hotel.requireNotAborted(request);
            if (request.isAnswered()) {
                Require.that(
                        "answer",
                        request.result() != null,
                        "A request returned null instead of an answer.",
                        "The request '" + request.what() + "' returned null instead of a reply.");
                rule.accept(request.result(), from);
            }
        }));
        return request;
    }

    /** All requests so far, in the order in which they were sent. */
    public List<Request<?>> requests() {
        return List.copyOf(requests);
    }

    /** A reservation as it is now; null if there is none. */
    public ReservationRow reservation(String id) {
        return reservations.latest(id);
    }

    /** Raises the rate of the first night of a reservation by a cent, as another department would. Nothing may run. */
    public void raiseRate(ReservationRow reservation) {
        String id = nightId(reservation.request(), reservation.request().checkIn());
        NightRow night = nights.latest(id);
        nights.put(id, new NightRow(night.total(), night.reserved(), night.rateCents() + 1));
        hotel.store().seed(Schema.INVENTORY, id, nights.latest(id));
    }

    /** Asks an instance to hold. */
    public Request<HoldReply> hold(int server, HoldRequest request) {
        causes.holdAsked(request);
        String id = request.reservationId();
        return checked(hotel.hold(server, request), (reply, from) -> {
            Situation.REUSED_ID.reachedIf(reply.equals(new HoldReply.Rejected(HoldReply.Code.ID_REUSED)));
            if (!isTrue(request, reply, from)) {
                List<String> rooms = dates(request).stream()
                        .filter(date ->
                                !nights.since(nightId(request, date), from).isEmpty())
                        .map(date -> date + " "
                                + nights.since(nightId(request, date), from).stream()
                                        .map(this::left)
                                        .toList())
                        .toList();
                throw Violation.of(
                                reply instanceof HoldReply.SoldOut ? "sold out" : "hold",
                                "hold's reply did not match the stored reservation or the rooms that were left.",
                                "hold returned " + reply + " for " + request + ", which does not match what was"
                                        + " stored. " + history(id, from)
                                        + (rooms.isEmpty() ? "" : " Rooms left in that time: " + rooms + "."))
                        .about(reply instanceof HoldReply.SoldOut ? null : id)
                        .withHint(
                                "Answer a new request from the nights in the store, never from memory. Answer a repeated"
                                        + " one from its stored reservation, after comparing the whole request, also when a commit"
                                        + " has timed out.");
            }
        });
    }

    private boolean isTrue(HoldRequest request, HoldReply reply, int from) {
        ReservationRow first = reservations.at(request.reservationId(), from);
        Stream<ReservationRow> own = reservations.since(request.reservationId(), from).stream()
                .filter(row -> row.request().equals(request));
        boolean isRepeat = first != null && first.request().equals(request);
        boolean lacksNight = dates(request).stream().anyMatch(date -> nights.at(nightId(request, date), from) == null);
        boolean isRefusal = reply instanceof HoldReply.SoldOut || reply instanceof HoldReply.Rejected;
        boolean isExact = switch (reply) {
            case HoldReply.Held held ->
                own.anyMatch(row -> row.status() == Status.PENDING_HOLD
                        && held.equals(new HoldReply.Held(row.totalCents(), row.expiresAt())));
            case HoldReply.Already already ->
                already.status() != Status.PENDING_HOLD && own.anyMatch(row -> mayBeReportedAs(row, already.status()));
            case HoldReply.SoldOut soldOut -> !isRepeat && wasSoldOut(request, soldOut.night(), from);
            case HoldReply.Rejected rejected
            when rejected.code() == HoldReply.Code.ID_REUSED -> causes.hasNamesake(request) && !isRepeat;
            case HoldReply.Rejected rejected ->
                rejected.code() == HoldReply.Code.NOT_ON_SALE && !isRepeat && lacksNight;
        };
        boolean hasOnlyWrongReason = isRefusal && !isRepeat && lacksNight;
        return isExact || (hasOnlyWrongReason && !Conventions.areEnforced());
    }

    /** Whether the night was full before the request's own reservation existed, and no earlier night stayed full. */
    private boolean wasSoldOut(HoldRequest request, LocalDate night, int from) {
        if (night == null || !dates(request).contains(night)) {
            return false;
        }
        boolean isFirst = request.checkIn()
                .datesUntil(night)
                .map(date -> nightId(request, date))
                .allMatch(id -> nights.at(id, from) == null
                        || nights.since(id, from).stream().anyMatch(row -> left(row) >= request.rooms()));
        return (isFirst || !Conventions.areEnforced())
                && IntStream.rangeClosed(from, nights.commit()).anyMatch(commit -> {
                    NightRow row = nights.at(nightId(request, night), commit);
                    ReservationRow own = reservations.at(request.reservationId(), commit);
                    return row != null
                            && left(row) < request.rooms()
                            && (own == null || !own.request().equals(request));
                });
    }

    /** Asks an instance to pay with a card that is not blank. */
    public Request<PayReply> pay(int server, String id, String card) {
        causes.payAsked(id, card);
        return checked(hotel.pay(server, id, card), (reply, from) -> {
            boolean isDeclined = hotel.wasGiven(id, CardBank.DECLINED);
            boolean isTrue = switch (reply) {
                case CONFIRMED -> was(id, from, Status.CONFIRMED);
                case DECLINED -> was(id, from, Status.CANCELED) && isDeclined;
                case CANCELED -> was(id, from, Status.CANCELED) && !isDeclined;
                case EXPIRED -> was(id, from, Status.EXPIRED);
                case NOT_FOUND -> reservations.at(id, from) == null;
                case IN_PROGRESS -> true;
                case INVALID -> false;
            };
            Require.about(id)
                    .that(
                            "pay",
                            isTrue,
                            "pay's reply did not match the stored status or the bank's decision.",
                            "pay(" + id + ") returned " + reply + ", which does not match what happened. "
                                    + history(id, from) + card(id));
        });
    }

    /** Asks an instance to cancel. */
    public Request<CancelReply> cancel(int server, String id) {
        causes.cancelAsked(id);
        return checked(hotel.cancel(server, id), (reply, from) -> {
            boolean isDeclined = hotel.wasGiven(id, CardBank.DECLINED);
            boolean isTrue = switch (reply) {
                case CancelReply.NotFound notFound -> reservations.at(id, from) == null;
                case CancelReply.Declined declined -> was(id, from, Status.CANCELED) && isDeclined;
                case CancelReply.Canceled canceled -> was(id, from, Status.CANCELED) && !isDeclined;
                case CancelReply.Refused refused ->
                    (refused.status() == Status.PENDING_PAYMENT || refused.status() == Status.EXPIRED)
                            && was(id, from, refused.status());
            };
            Require.about(id)
                    .that(
                            "cancel",
                            isTrue,
                            "cancel's reply did not match the stored status or the bank's decision.",
                            "cancel(" + id + ") returned " + reply + ", which does not match what happened. "
                                    + history(id, from) + card(id));
            if (reply instanceof CancelReply.Canceled canceled) {
                refundsPromised.computeIfAbsent(id, _ -> new HashSet<>()).add(canceled);
                requireRefund(id, canceled.refundCents());
            }
        });
    }

    private void requireRefund(String id, long promised) {
        ReservationRow row = reservation(id);
        boolean isFree = causes.isCanceledByGuest(id) && !hotel.isLate(id, row);
        if (promised == 0 && hotel.wasGiven(id, CardBank.REFUSED)) {
            return; // the bank's refusal may have come before the guest's request
        }
        String situation =
                isFree ? "was confirmed and canceled in time" : "was not both confirmed and canceled in time";
        Require.about(id)
                .matches(
                        "cancel",
                        "cancel() must promise the full price if the reservation was confirmed and canceled in the free"
                                + " period, and 0 otherwise. It promised another refund.",
                        "The refund for " + id + ", which " + situation + ",",
                        isFree ? row.totalCents() : 0,
                        promised);
    }

    /** Asks an instance for the status of a reservation. */
    public Request<Optional<Status>> status(int server, String id) {
        return checked(hotel.server(server).request("status " + id, service -> service.status(id)), (reply, from) -> {
            boolean isTrue = reply.isEmpty()
                    ? reservations.at(id, from) == null
                    : reservations.since(id, from).stream().anyMatch(row -> mayBeReportedAs(row, reply.get()));
            Require.about(id)
                    .that(
                            "status",
                            isTrue,
                            "The result of status() did not match the stored status.",
                            "status(" + id + ") returned " + reply + ", which does not match what was stored. "
                                    + history(id, from));
        });
    }

    /** Asks an instance to change the total of a night. */
    public Request<OptionalInt> adjust(int server, long hotelId, long roomTypeId, LocalDate night, int total) {
        String id = Schema.nightId(hotelId, roomTypeId, night);
        causes.totalAsked(id, total);
        Request<OptionalInt> request = hotel.server(server)
                .request(
                        "adjust " + night + " to " + total,
                        service -> service.adjust(hotelId, roomTypeId, night, total));
        return checked(request, (reply, from) -> {
            List<NightRow> rows = nights.since(id, from);
            boolean isTrue = reply.isEmpty()
                    ? nights.at(id, from) == null
                    : rows.stream()
                            .anyMatch(row -> row.total() == total && reply.getAsInt() == Math.max(0, -left(row)));
            Require.about(id)
                    .that(
                            "adjust",
                            isTrue,
                            "The result of adjust does not match the night as it was committed.",
                            "'" + request.what()
                                    + "' must return the rooms reserved above the new capacity, but returned "
                                    + reply + ", with "
                                    + hotel.config().overbookBp()
                                    + " basis points of overbooking. While it ran, the night was "
                                    + rows + ".");
        });
    }

    /** Asks an instance to run the daily job. */
    public Request<Integer> roll(int server, LocalDate today) {
        List<String> window = new ArrayList<>();
        for (Row<RoomTypeRow> type : hotel.store().rows(Schema.ROOM_TYPES)) {
            for (int day = 0; day < hotel.config().windowDays(); day++) {
                window.add(type.id() + "/" + today.plusDays(day));
                causes.nightAsked(window.getLast(), type.value());
            }
        }
        return checked(hotel.server(server).request("roll " + today, service -> service.roll(today)), (made, from) -> {
            for (String id : window) {
                if (nights.latest(id) == null) {
                    throw Violation.of(
                            "roll",
                            "After roll, a night of the sales window was missing.",
                            "roll(" + today + ") left out the night " + id + ".");
                }
            }
            nightsReported += made;
            Require.that(
                    "roll",
                    made >= 0 && nightsReported <= causes.nightsCreated(),
                    "Calls of roll reported more nights than they had created.",
                    "Calls of roll have reported " + nightsReported + " new nights, but have created "
                            + causes.nightsCreated() + ".");
        });
    }

    /** Waits for all requests and then until the hotel is at rest, and checks rooms and money. */
    public void settle() {
        boolean haveEnded = hotel.world()
                .runUntil(
                        () -> requests.stream().noneMatch(request -> request.state() == Request.State.RUNNING),
                        600_000);
        Require.that("answer", haveEnded, "A request was still running ten minutes after the last fault.");
        hotel.settle();
        hotel.reservations()
                .forEach(row -> causes.requireAuthorizationAsked(row.request().reservationId()));
    }

    /** Repeats every request that cannot change a reservation. The hotel must be at rest, and the hold must be over. */
    public void readBack(int server, String id) {
        HoldRequest own = hotel.reservation(id).request();
        hotel.answer(status(server, id));
        hotel.answer(hold(server, own));
        hotel.answer(hold(
                server,
                new HoldRequest(
                        id,
                        own.guest().toUpperCase(Locale.ROOT),
                        own.hotelId(),
                        own.roomTypeId(),
                        own.checkIn(),
                        own.checkOut(),
                        own.rooms())));
        Require.about(id)
                .that(
                        "pay",
                        hotel.answer(pay(server, id, "another")) != PayReply.IN_PROGRESS,
                        "pay() returned IN_PROGRESS although every payment had finished.");
        if (reservation(id).status() != Status.CONFIRMED) {
            hotel.answer(cancel(server, id));
        }
        hotel.runFor(0);
        Require.about(id)
                .that(
                        "cancel",
                        refundsPromised.getOrDefault(id, Set.of()).size() <= 1,
                        "A repeated cancel() promised a different refund than an earlier one.");
    }

    private boolean was(String id, int from, Status status) {
        return reservations.since(id, from).stream().anyMatch(row -> row.status() == status);
    }

    private boolean mayBeReportedAs(ReservationRow row, Status status) {
        boolean hasEnded = row.status() == Status.PENDING_HOLD && hotel.now() >= row.expiresAt();
        return row.status() == status || (hasEnded && status == Status.EXPIRED);
    }

    /** Negative if the night is sold above its capacity. */
    private long left(NightRow night) {
        return hotel.witness().capacity(night) - night.reserved();
    }

    private String history(String id, int from) {
        List<Status> statuses = reservations.since(id, from).stream()
                .map(ReservationRow::status)
                .toList();
        String start = reservations.at(id, from) == null
                ? "did not exist when the request began"
                : "existed before the request";
        return "The reservation " + start + (statuses.isEmpty() ? "." : ", and was " + statuses + " while it ran.");
    }

    private String card(String id) {
        PspCreate request = hotel.authorization(id);
        return request == null ? "" : " The bank was given the card '" + request.cardToken() + "'.";
    }

    static List<LocalDate> dates(HoldRequest request) {
        return request.checkIn().datesUntil(request.checkOut()).toList();
    }

    static String nightId(HoldRequest request, LocalDate night) {
        return Schema.nightId(request.hotelId(), request.roomTypeId(), night);
    }
}
