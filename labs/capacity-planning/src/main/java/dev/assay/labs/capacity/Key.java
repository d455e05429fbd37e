package dev.assay.labs.capacity;

/** What a database or a queue is divided by. Each case offers two of these. */
public enum Key {
    /** A player, in {@link Leaderboard}. */
    MEMBER,
    /** A band of scores, in {@link Leaderboard}. */
    SCORE,
    /** A payment's id, in {@link Payments}. */
    PAYMENT,
    /** The merchant who is paid, in {@link Payments}. */
    MERCHANT,
    /** A hotel, in {@link Hotel}. */
    HOTEL,
    /** A night, in {@link Hotel}. */
    DATE,
    /** An ad, in {@link AdClicks}. */
    AD,
    /** A click's id, in {@link AdClicks}. */
    CLICK,
    /** A device's inbox, in {@link Chat}. */
    DEVICE,
    /** A conversation's shared log, in {@link Chat}. */
    CONVERSATION
}
