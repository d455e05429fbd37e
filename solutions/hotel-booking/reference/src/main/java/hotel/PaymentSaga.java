package hotel;

import dev.assay.kit.port.Money;
import dev.assay.kit.port.PortException;
import dev.assay.kit.port.PspCreate;
import dev.assay.kit.port.PspPayment;
import dev.assay.kit.port.PspStatus;
import dev.assay.kit.port.Row;
import dev.assay.kit.port.Tx;
import dev.assay.labs.hotel.HotelPorts;
import dev.assay.labs.hotel.ReservationRow;
import dev.assay.labs.hotel.Schema;
import dev.assay.labs.hotel.Status;
import java.util.Optional;

/**
 * Runs payments step by step: call the provider, then record its response. An interrupted step is retried with the same
 * key. Until the card is authorized, a payment can be rolled back. After that it only moves forward, unless the bank
 * refuses.
 */
final class PaymentSaga {
    // BEGIN SOLUTION
    /** Nobody drives a payment for longer than this without saying so: two calls of the provider that time out. */
    private static final long LEASE_MILLIS = 20_000;
    /** The provider forgets a key after 24 hours. An hour before that nobody relies on it any more. */
    private static final long KEY_MILLIS = 82_800_000;
    // END SOLUTION

    private final HotelPorts ports;
    private final Transactions transactions;
    private final Rooms rooms;

    PaymentSaga(HotelPorts ports, Transactions transactions, Rooms rooms) {
        this.ports = ports;
        this.transactions = transactions;
        this.rooms = rooms;
    }

    /** Records that a payment has started, before the provider is called. */
    void begin(Tx tx, String id, ReservationRow reservation, String cardToken) {
        // BEGIN SOLUTION
        // STUB: // TODO Write a Payment row with the card, the amount and the step AUTHORIZE. Replace the hold's Due
        // STUB: // row with one for the time at which another instance should take over.
        // STUB: throw new UnsupportedOperationException("PaymentSaga.begin");
        long now = ports.time().now();
        long dueAt = now + LEASE_MILLIS;
        tx.delete(Due.TABLE, Due.id(reservation.expiresAt(), id));
        tx.insert(Due.TABLE, Due.id(dueAt, id), new Due(id));
        new Payment(Payment.Step.AUTHORIZE, cardToken, reservation.totalCents(), "", false, dueAt, now).write(tx, id);
        // END SOLUTION
    }

    /** Records that the money must be refunded, or must not be captured. */
    void giveBack(Tx tx, String id, Payment payment) {
        // BEGIN SOLUTION
        // STUB: // TODO Set the payment's step to GIVE_BACK, and write a Due row so that tick finishes the refund after
        // STUB: // a crash.
        // STUB: throw new UnsupportedOperationException("PaymentSaga.giveBack");
        long dueAt = ports.time().now() + LEASE_MILLIS;
        tx.delete(Due.TABLE, Due.id(payment.dueAt(), id));
        tx.insert(Due.TABLE, Due.id(dueAt, id), new Due(id));
        payment.freeOfCharge(dueAt).write(tx, id);
        // END SOLUTION
    }

    /** Takes over a payment that is due, unless another instance has; false if there is nothing to do. */
    boolean takeOver(String dueId, String id) {
        // BEGIN SOLUTION
        // STUB: // TODO In a transaction, lock the reservation and check that its payment is still unfinished and due.
        // STUB: // If so, move its Due row to a later time and return true. Delete a Due row that is out of date.
        // STUB: throw new UnsupportedOperationException("PaymentSaga.takeOver");
        return transactions.run(tx -> {
            tx.lock(Schema.RESERVATIONS, id);
            Payment payment = Payment.of(tx, id);
            tx.delete(Due.TABLE, dueId);
            if (payment == null || payment.step().isEnd() || !Due.id(payment.dueAt(), id).equals(dueId)) {
                return Optional.of(false);
            }
            long dueAt = ports.time().now() + LEASE_MILLIS;
            tx.insert(Due.TABLE, Due.id(dueAt, id), new Due(id));
            payment.dueAt(dueAt).write(tx, id);
            return Optional.of(true);
        });
        // END SOLUTION
    }

    /** Continues until the payment ends or the provider does not respond. The rest becomes due later. */
    void drive(String id) {
        // BEGIN SOLUTION
        // STUB: // TODO Step 5: authorize the card, confirm the reservation, and capture the money. Record each
        // STUB: // response in a transaction, but only if the payment is still at the step that you read. Step 6: make
        // STUB: // every call safe to repeat. Step 7: void or refund the payment. A late cancellation leaves the payment's
        // STUB: // step unchanged, so check the reservation's status too before you change it or release its rooms.
        // STUB: throw new UnsupportedOperationException("PaymentSaga.drive");
        try {
            Payment payment = Payment.of(ports.store(), id);
            while (!payment.step().isEnd()) {
                Optional<Payment> next = step(id, payment);
                if (next.isEmpty()) {
                    return;
                }
                payment = next.get();
            }
        } catch (PortException unknown) {
            // How it went is unknown, and the payment is due again soon.
        }
        // END SOLUTION
    }

    // BEGIN SOLUTION
    /** One step; empty if the provider does not know yet. */
    private Optional<Payment> step(String id, Payment payment) {
        return switch (payment.step()) {
            case AUTHORIZE -> authorize(id, payment);
            case CAPTURE -> capture(id, payment);
            default -> giveBack(id, payment);
        };
    }

    private Optional<Payment> authorize(String id, Payment payment) {
        PspPayment known = ports.time().now() - payment.beganAt() > KEY_MILLIS ? ports.psp().find(id) : null;
        if (known != null) {
            return authorized(id, payment, known);
        }
        PspPayment made =
                ports.psp().create("authorize " + id, new PspCreate(id, payment.cardToken(), dollars(payment), false));
        return authorized(id, payment, made);
    }

    private Optional<Payment> authorized(String id, Payment payment, PspPayment made) {
        return switch (made.status()) {
            case AUTHORIZED, CAPTURED ->
                Optional.of(advance(id, payment.step(), payment.authorized(made.id()), Status.CONFIRMED));
            case DECLINED, CANCELED ->
                Optional.of(advance(id, payment.step(), payment.to(Payment.Step.DECLINED), Status.CANCELED));
            case REQUIRES_ACTION, PROCESSING -> Optional.empty();
        };
    }

    private Optional<Payment> capture(String id, Payment payment) {
        PspStatus status = ports.psp().capture("capture " + id, payment.pspId()).status();
        return switch (status) {
            case CAPTURED ->
                Optional.of(advance(id, payment.step(), payment.to(Payment.Step.CAPTURED), Status.CONFIRMED));
            case CANCELED, DECLINED ->
                Optional.of(advance(id, payment.step(), payment.to(Payment.Step.REFUSED), Status.CANCELED));
            case AUTHORIZED, REQUIRES_ACTION, PROCESSING -> Optional.empty();
        };
    }

    private Optional<Payment> giveBack(String id, Payment payment) {
        PspPayment now = ports.psp().cancel("void " + id, payment.pspId());
        if (now.status() == PspStatus.CAPTURED && now.refundedMinor() == 0) {
            now = ports.psp().refund("refund " + id, payment.pspId(), dollars(payment));
        }
        boolean isBack = now.status() != PspStatus.CAPTURED || now.refundedMinor() == payment.amountCents();
        return isBack
                ? Optional.of(advance(id, payment.step(), payment.to(Payment.Step.GIVEN_BACK), Status.CANCELED))
                : Optional.empty();
    }

    private static Money dollars(Payment payment) {
        return new Money(payment.amountCents(), "USD");
    }

    /**
     * Writes down what came of a step, unless somebody else has been here meanwhile.
     *
     * @param status what becomes of the reservation, unless its guest has canceled it
     * @return how the payment stands now
     */
    private Payment advance(String id, Payment.Step from, Payment next, Status status) {
        return transactions.run(tx -> {
            Row<ReservationRow> reservation = tx.lock(Schema.RESERVATIONS, id);
            Payment known = Payment.of(tx, id);
            if (known.step() != from) {
                return Optional.of(known);
            }
            Payment now = next.dueAt(known.dueAt());
            now.write(tx, id);
            if (now.step().isEnd()) {
                tx.delete(Due.TABLE, Due.id(now.dueAt(), id));
            }
            Status was = reservation.value().status();
            if (was != status && was != Status.CANCELED) {
                Reservations.turn(tx, reservation, status);
                if (status == Status.CANCELED) {
                    rooms.release(tx, reservation.value().request());
                }
            }
            return Optional.of(now);
        });
    }
    // END SOLUTION
}
