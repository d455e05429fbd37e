package dev.assay.labs.payment;

import java.util.List;

/**
 * The answer to a payment request.
 *
 * <p>Conventions: The orders are listed in the order of the request.
 */
public sealed interface PayReply {
    /**
     * The checkout is stored, and the service will process it to completion.
     *
     * @param checkoutId the id from the request
     * @param done whether all its orders are SUCCESS
     * @param orders all its orders as they are stored now
     */
    record Accepted(String checkoutId, boolean done, List<OrderView> orders) implements PayReply {}

    /**
     * Nothing of the request was stored.
     *
     * @param code the reason
     */
    record Rejected(Code code) implements PayReply {}

    /** Why a request is rejected. */
    enum Code {
        /** A field is null, malformed or out of range. */
        INVALID,
        /** The checkout's name was used for another request. */
        KEY_REUSED,
        /** An order's name was used by another checkout. */
        ORDER_EXISTS
    }
}
