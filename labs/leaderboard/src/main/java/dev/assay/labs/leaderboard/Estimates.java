package dev.assay.labs.leaderboard;

/**
 * Capacity questions. A million is 10^6 and a megabyte is 10^6 bytes; a day has 86,400 s. Answer with a number, or with
 * an expression that shows how you got it.
 *
 * <p>An answer is correct if it is the true value, which you may round to one or more significant digits. Do not round
 * where a question says "Exact".
 */
public interface Estimates {
    /** 5 million users play on a day. How many users a second is that, on average? */
    double usersPerSecond();

    /**
     * Each of these users plays 10 matches a day, and the peak is 5 times the average. How many events a second at the
     * peak?
     */
    double peakEventsPerSecond();

    /**
     * A member of a month's sorted set is an id of 24 bytes and a score of 2 bytes. How many megabytes are 25 million
     * of them? Exact.
     */
    double rawMegabytes();

    /** A real Redis 7 takes 119.8 bytes for such a member. How many megabytes then? */
    double measuredMegabytes();

    /** The largest score that fits a double beside a time in milliseconds within a month of 31 days. Exact. */
    double largestPackedScore();

    /**
     * How many levels does a skip list of a million members have, if one node in four of each level is also on the
     * next? The answer is a logarithm.
     */
    double skipListLevels();

    /** Two snapshots a second go to 100,000 clients. How many messages a second? */
    double messagesPerSecond();

    /**
     * A board is sharded over 16 servers by a hash of the user's id. How many of them have to be asked for the rank of
     * a known total?
     */
    double serversAskedForRank();
}
