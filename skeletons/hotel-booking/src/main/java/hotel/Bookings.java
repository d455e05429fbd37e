package hotel;

import dev.assay.kit.port.Keys;
import dev.assay.kit.port.PortException;
import dev.assay.kit.port.Row;
import dev.assay.kit.port.Tx;
import dev.assay.labs.hotel.BookingService;
import dev.assay.labs.hotel.CancelReply;
import dev.assay.labs.hotel.HoldReply;
import dev.assay.labs.hotel.HoldRequest;
import dev.assay.labs.hotel.HotelPorts;
import dev.assay.labs.hotel.NightRow;
import dev.assay.labs.hotel.PayReply;
import dev.assay.labs.hotel.ReservationRow;
import dev.assay.labs.hotel.RoomTypeRow;
import dev.assay.labs.hotel.Schema;
import dev.assay.labs.hotel.Status;
import dev.assay.labs.hotel.Stays;
import java.time.LocalDate;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * One instance of the booking service. It keeps nothing in memory. A reservation's row is the lock for everything that
 * belongs to the reservation. To change its status, payment or rooms, lock that row first and its nights last.
 */
final class Bookings implements BookingService {
    private static final int MOST_TOTAL = 1_000_000_000;

    private final HotelPorts ports;
    private final Stays stays;
    private final Transactions transactions;
    private final Rooms rooms;
    private final PaymentSaga saga;

    Bookings(HotelPorts ports, Stays stays) {
        this.ports = ports;
        this.stays = stays;
        this.transactions = new Transactions(ports.store());
        this.rooms = new Rooms(stays);
        this.saga = new PaymentSaga(ports, transactions, rooms);
    }

    @Override
    public HoldReply hold(HoldRequest request) {
        if (!isValid(request)) {
            return new HoldReply.Rejected(HoldReply.Code.INVALID);
        }
        // TODO In transactions.run, read the nights and any reservation with this id (in which order?). If it exists,
        // reply from it, or with ID_REUSED if its request differs. Otherwise check that every night is on sale
        // and has room, reserve the rooms, and insert the reservation and a Due row for its expiry.
        throw new UnsupportedOperationException("Bookings.hold");
    }

    @Override
    public PayReply pay(String reservationId, String cardToken) {
        if (cardToken == null || cardToken.isBlank()) {
            return PayReply.INVALID;
        }
        if (!isId(reservationId)) {
            return PayReply.NOT_FOUND;
        }
        // TODO In one transaction, lock the reservation. If its hold has ended, expire it and release its
        // rooms; otherwise make it PENDING_PAYMENT and call saga.begin. Call saga.drive after the commit, and
        // reply from the stored state. A reservation that is no longer a hold only gets the reply.
        throw new UnsupportedOperationException("Bookings.pay");
    }

    @Override
    public CancelReply cancel(String reservationId) {
        if (!isId(reservationId)) {
            return new CancelReply.NotFound();
        }
        // TODO Step 4: lock the reservation, and if it is a hold, cancel it and release its rooms in the same
        // transaction. Step 7: cancel a confirmed reservation too. If that is still free of charge, call
        // saga.giveBack, and saga.drive after the commit. CancelReply lists the other cases.
        throw new UnsupportedOperationException("Bookings.cancel");
    }

    @Override
    public Optional<Status> status(String reservationId) {
        if (!isId(reservationId)) {
            return Optional.empty();
        }
        // TODO Read the reservation from Schema.RESERVATIONS and return its status, or empty if there is none.
        throw new UnsupportedOperationException("Bookings.status");
    }

    @Override
    public OptionalInt adjust(long hotelId, long roomTypeId, LocalDate night, int newTotal) {
        if (hotelId < 0 || roomTypeId < 0 || night == null || newTotal < 0 || newTotal > MOST_TOTAL) {
            throw new IllegalArgumentException("hotel " + hotelId + " type " + roomTypeId + " on " + night
                    + " cannot have " + newTotal + " rooms");
        }
        // TODO In a transaction, change the night's total and keep its reserved count, which guests may be
        // changing at the same time. Return how many rooms are reserved above the new capacity, or empty if
        // the night is not on sale.
        throw new UnsupportedOperationException("Bookings.adjust");
    }

    @Override
    public int roll(LocalDate today) {
        if (today == null) {
            throw new IllegalArgumentException("today is null");
        }
        // TODO Scan Schema.ROOM_TYPES page by page, and insert each missing night of the window into
        // Schema.INVENTORY. Return the number of inserts that succeeded, because another instance may be
        // running the same job.
        throw new UnsupportedOperationException("Bookings.roll");
    }

    @Override
    public void tick() {
        // TODO Step 4: scan Due.TABLE page by page up to now, and expire each reservation that is still a
        // hold. Step 6: also resume the payments that are due, with saga.takeOver and saga.drive.
    }

    private boolean isValid(HoldRequest request) {
        if (request == null || !isId(request.reservationId()) || request.guest() == null || request.guest().isBlank()) {
            return false;
        }
        if (request.hotelId() < 0
                || request.roomTypeId() < 0
                || request.rooms() < 1
                || request.rooms() > HoldRequest.MOST_ROOMS) {
            return false;
        }
        if (request.checkIn() == null || request.checkOut() == null) {
            return false;
        }
        long nights = request.checkOut().toEpochDay() - request.checkIn().toEpochDay();
        return nights >= 1 && nights <= ports.config().maxNights();
    }

    private static boolean isId(String id) {
        return id != null && !id.isEmpty() && id.length() <= HoldRequest.MOST_ID
                && id.chars().allMatch(sign -> sign == '-' || sign < 128 && Character.isLetterOrDigit(sign));
    }
}
