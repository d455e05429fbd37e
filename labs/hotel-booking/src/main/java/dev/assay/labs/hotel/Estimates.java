package dev.assay.labs.hotel;

/**
 * Capacity questions of the handout. They are about a hotel chain with 5,000 hotels, 20 room types each, 1,000,000
 * rooms in all, 70 % of them taken every night, 3 nights a stay on average, one room a booking, two years (730 nights)
 * on sale.
 *
 * <p>An answer is correct if it is the true value, which you may round to one or more significant digits.
 */
public interface Estimates {
    /** Bookings per day, assuming that arrivals equal departures. */
    double bookingsPerDay();

    /** Bookings per second, averaged over the day. */
    double bookingsPerSecond();

    /** How many rows the inventory has. */
    double inventoryRows();

    /** How many inventory rows the bookings of one day change. */
    double nightRowsChangedPerDay();

    /**
     * Suppose that availability is precomputed for every possible stay of 1 to 30 nights within the two years. How many
     * entries one room type needs.
     */
    double readyStaysPerRoomType();

    /** How many of these entries contain one given night in the middle of the two years. */
    double readyStaysPerNight();

    /**
     * A hot row of 15 rooms with 10 % overbooking is split over three shards of 5 rooms each, to reduce lock
     * contention. How many fewer rooms can be sold in total.
     */
    double roomsLostBySplitting();

    /**
     * 110 bookings were taken for 100 rooms; each guest independently fails to show up with a probability of 12 %. The
     * probability that at least one guest finds no room.
     */
    double probabilityOfAWalk();

    /**
     * 60 % of holds are never paid, so there are 2.5 holds per booking. An abandoned hold blocks its room for 15
     * minutes. How many rooms are blocked by abandoned holds at any one time, on average.
     */
    double roomsBlockedByAbandonedHolds();
}
