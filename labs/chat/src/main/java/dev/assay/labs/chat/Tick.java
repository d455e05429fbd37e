package dev.assay.labs.chat;

/** The delivery status of a message, as its sender sees it. */
public enum Tick {
    /** There is no such message. */
    NONE,
    /** A server has it. */
    SENT,
    /** Every other user who may see it has it on at least one device. */
    DELIVERED,
    /** Every other user who may see it has read it. This is also the status if there is no such user. */
    READ
}
