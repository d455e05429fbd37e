package dev.assay.labs.hotel;

import java.time.LocalDate;

/**
 * The answer to {@link BookingService#hold}. If a valid request can be refused for several reasons, any of them is
 * correct.
 *
 * <p>Conventions: {@link SoldOut} names the first night without enough rooms.
 */
public sealed interface HoldReply {
    /**
     * The rooms are held. While they are held, a repeated request gets the same reply. A hold is not renewed. If it has
     * ended but has not been swept yet, a repeated request gets either this reply, with the original end time, or
     * {@link Already} with {@link Status#EXPIRED}.
     *
     * @param totalCents the price, fixed now
     * @param expiresAt when the hold ends
     */
    record Held(long totalCents, long expiresAt) implements HoldReply {}

    /**
     * Nothing is held.
     *
     * @param night a night without enough rooms
     */
    record SoldOut(LocalDate night) implements HoldReply {}

    /**
     * The same request came before, and its reservation is no longer a hold.
     *
     * @param status its current status
     */
    record Already(Status status) implements HoldReply {}

    /**
     * Nothing is held.
     *
     * @param code the reason
     */
    record Rejected(Code code) implements HoldReply {}

    /** Why a request is rejected. */
    enum Code {
        /** Not a valid {@link HoldRequest}. */
        INVALID,
        /**
         * A different request used this id before. Whether an earlier request that held nothing counts is up to you.
         * If two different requests with the same id arrive at the same time, only one of them can be held.
         */
        ID_REUSED,
        /** A night has no row in {@link Schema#INVENTORY}. */
        NOT_ON_SALE
    }
}
