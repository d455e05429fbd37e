package hotel;

import dev.assay.labs.hotel.Estimates;

/** Answers to the capacity questions. */
final class Answers implements Estimates {
    @Override
    public double bookingsPerDay() {
        // TODO Return the bookings per day. Arrivals per day equal departures per day.
        throw new UnsupportedOperationException("Answers.bookingsPerDay");
    }

    @Override
    public double bookingsPerSecond() {
        // TODO Return the bookings per second. A day has 86,400 seconds.
        throw new UnsupportedOperationException("Answers.bookingsPerSecond");
    }

    @Override
    public double inventoryRows() {
        // TODO Return the number of inventory rows. There is one per hotel, room type and night.
        throw new UnsupportedOperationException("Answers.inventoryRows");
    }

    @Override
    public double nightRowsChangedPerDay() {
        // TODO Return the rows changed per day. A booking changes one row for each of its nights.
        throw new UnsupportedOperationException("Answers.nightRowsChangedPerDay");
    }

    @Override
    public double readyStaysPerRoomType() {
        // TODO Return the number of possible stays. Count those of one night, of two nights, and so on.
        throw new UnsupportedOperationException("Answers.readyStaysPerRoomType");
    }

    @Override
    public double readyStaysPerNight() {
        // TODO Return the number of possible stays that contain one night. Count them for each length.
        throw new UnsupportedOperationException("Answers.readyStaysPerNight");
    }

    @Override
    public double roomsLostBySplitting() {
        // TODO Return the capacity of the whole row minus the capacities of the three shards.
        throw new UnsupportedOperationException("Answers.roomsLostBySplitting");
    }

    @Override
    public double probabilityOfAWalk() {
        // TODO Return the probability that fewer than ten of the guests fail to show up.
        throw new UnsupportedOperationException("Answers.probabilityOfAWalk");
    }

    @Override
    public double roomsBlockedByAbandonedHolds() {
        // TODO Return the number of blocked rooms. By Little's law, it is the rate of abandoned holds times
        // their duration.
        throw new UnsupportedOperationException("Answers.roomsBlockedByAbandonedHolds");
    }
}
