package dev.assay.labs.hotel.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Returned;
import dev.assay.labs.hotel.CancelReply;
import dev.assay.labs.hotel.HoldReply;
import dev.assay.labs.hotel.HoldRequest;
import dev.assay.labs.hotel.PayReply;
import dev.assay.labs.hotel.ReservationRow;
import dev.assay.labs.hotel.Status;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * In a graded test, replaces a reply that breaks only a convention with the specified one. A reply that is wrong about
 * rooms or money is not replaced, except for a refund of 0 in a repeated cancellation, for which one test charges.
 */
public final class Replies {
    private final Hotel hotel;
    private final Map<String, CancelReply> firstCancellations = new HashMap<>();
    /** After a refused capture, either refund is correct. These were read as 0 before any reply had named one. */
    private final Set<String> assumedUnpaid = new HashSet<>();

    private final Map<String, Integer> cancelCalls = new HashMap<>();
    private boolean checksRepeatedRefunds;

    Replies(Hotel hotel) {
        this.hotel = hotel;
    }

    /** A result of {@code hotelsWith}, which a graded test accepts in any order. */
    public static List<Long> ofSearch(List<Long> hotels) {
        List<Long> ids = Returned.list("The list of hotels", Long.class, hotels);
        return tolerate(ids, ids.stream().sorted().toList());
    }

    HoldReply ofHold(HoldRequest request, HoldReply reply) {
        ReservationRow row = hotel.witness().reservation(request.reservationId());
        if (row == null) {
            return reply;
        }
        if (!row.request().equals(request)) {
            boolean hasOtherCode = new HoldReply.Rejected(HoldReply.Code.INVALID).equals(reply);
            return hasOtherCode ? tolerate(reply, new HoldReply.Rejected(HoldReply.Code.ID_REUSED)) : reply;
        }
        boolean isAlreadyHeld = new HoldReply.Already(Status.PENDING_HOLD).equals(reply);
        return isAlreadyHeld ? tolerate(reply, new HoldReply.Held(row.totalCents(), row.expiresAt())) : reply;
    }

    PayReply ofPay(String id, PayReply reply) {
        ReservationRow row = hotel.witness().reservation(id);
        boolean saysEnded = reply == PayReply.DECLINED || reply == PayReply.CANCELED || reply == PayReply.EXPIRED;
        if (!saysEnded || !hasEnded(row)) {
            return reply;
        }
        PayReply canceled = hotel.wasGiven(id, CardBank.DECLINED) ? PayReply.DECLINED : PayReply.CANCELED;
        return tolerate(reply, row.status() == Status.EXPIRED ? PayReply.EXPIRED : canceled);
    }

    void checkRepeatedRefunds() {
        checksRepeatedRefunds = true;
    }

    void noteCancel(String id) {
        cancelCalls.merge(id, 1, Integer::sum);
    }

    CancelReply ofCancel(String id, CancelReply reply) {
        ReservationRow row = hotel.witness().reservation(id);
        CancelReply noRefund = new CancelReply.Canceled(0);
        boolean mayOmitRefund = cancelCalls.get(id) > 1 && !checksRepeatedRefunds;
        boolean omitsRefund = mayOmitRefund && noRefund.equals(reply);
        if (reply instanceof CancelReply.Canceled && !omitsRefund) {
            if (assumedUnpaid.contains(id)) {
                return tolerate(reply, noRefund);
            }
            firstCancellations.putIfAbsent(id, reply);
        }
        boolean saysAlreadyCanceled = omitsRefund || new CancelReply.Refused(Status.CANCELED).equals(reply);
        boolean saysEnded = saysAlreadyCanceled || reply instanceof CancelReply.Declined || noRefund.equals(reply);
        if (!saysEnded || !hasEnded(row)) {
            return reply;
        }
        if (row.status() == Status.EXPIRED) {
            return tolerate(reply, new CancelReply.Refused(Status.EXPIRED));
        }
        if (hotel.wasGiven(id, CardBank.DECLINED)) {
            return tolerate(reply, new CancelReply.Declined());
        }
        boolean isRefused = hotel.wasGiven(id, CardBank.REFUSED);
        if (saysAlreadyCanceled && isRefused && !firstCancellations.containsKey(id)) {
            assumedUnpaid.add(id);
        }
        boolean wasPaid = hotel.witness().canceledAt(id) != null && !isRefused;
        CancelReply due = wasPaid && !hotel.isLate(id, row) ? new CancelReply.Canceled(row.totalCents()) : noRefund;
        return tolerate(reply, saysAlreadyCanceled ? firstCancellations.getOrDefault(id, due) : noRefund);
    }

    private static boolean hasEnded(ReservationRow row) {
        return row != null && (row.status() == Status.CANCELED || row.status() == Status.EXPIRED);
    }

    private static <R> R tolerate(R reply, R specified) {
        return specified.equals(reply) || Conventions.areEnforced() ? reply : specified;
    }
}
