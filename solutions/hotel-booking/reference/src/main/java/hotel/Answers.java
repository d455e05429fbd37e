package hotel;

import dev.assay.labs.hotel.Estimates;

/** Answers to the capacity questions. */
final class Answers implements Estimates {
    @Override
    public double bookingsPerDay() {
        // BEGIN SOLUTION
        // STUB: // TODO Return the bookings per day. Arrivals per day equal departures per day.
        // STUB: throw new UnsupportedOperationException("Answers.bookingsPerDay");
        return 1_000_000 * 0.7 / 3;
        // END SOLUTION
    }

    @Override
    public double bookingsPerSecond() {
        // BEGIN SOLUTION
        // STUB: // TODO Return the bookings per second. A day has 86,400 seconds.
        // STUB: throw new UnsupportedOperationException("Answers.bookingsPerSecond");
        return bookingsPerDay() / 86_400;
        // END SOLUTION
    }

    @Override
    public double inventoryRows() {
        // BEGIN SOLUTION
        // STUB: // TODO Return the number of inventory rows. There is one per hotel, room type and night.
        // STUB: throw new UnsupportedOperationException("Answers.inventoryRows");
        return 5_000.0 * 20 * 730;
        // END SOLUTION
    }

    @Override
    public double nightRowsChangedPerDay() {
        // BEGIN SOLUTION
        // STUB: // TODO Return the rows changed per day. A booking changes one row for each of its nights.
        // STUB: throw new UnsupportedOperationException("Answers.nightRowsChangedPerDay");
        return bookingsPerDay() * 3;
        // END SOLUTION
    }

    @Override
    public double readyStaysPerRoomType() {
        // BEGIN SOLUTION
        // STUB: // TODO Return the number of possible stays. Count those of one night, of two nights, and so on.
        // STUB: throw new UnsupportedOperationException("Answers.readyStaysPerRoomType");
        long stays = 0;
        for (int nights = 1; nights <= 30; nights++) {
            stays += 730 - nights + 1;
        }
        return stays;
        // END SOLUTION
    }

    @Override
    public double readyStaysPerNight() {
        // BEGIN SOLUTION
        // STUB: // TODO Return the number of possible stays that contain one night. Count them for each length.
        // STUB: throw new UnsupportedOperationException("Answers.readyStaysPerNight");
        return 30 * 31 / 2;
        // END SOLUTION
    }

    @Override
    public double roomsLostBySplitting() {
        // BEGIN SOLUTION
        // STUB: // TODO Return the capacity of the whole row minus the capacities of the three shards.
        // STUB: throw new UnsupportedOperationException("Answers.roomsLostBySplitting");
        return 15 * 11 / 10 - 3 * (5 * 11 / 10);
        // END SOLUTION
    }

    @Override
    public double probabilityOfAWalk() {
        // BEGIN SOLUTION
        // STUB: // TODO Return the probability that fewer than ten of the guests fail to show up.
        // STUB: throw new UnsupportedOperationException("Answers.probabilityOfAWalk");
        double fewer = 0;
        double exactly = Math.pow(0.88, 110);
        for (int away = 0; away < 10; away++) {
            fewer += exactly;
            exactly *= (110.0 - away) / (away + 1) * 0.12 / 0.88;
        }
        return fewer;
        // END SOLUTION
    }

    @Override
    public double roomsBlockedByAbandonedHolds() {
        // BEGIN SOLUTION
        // STUB: // TODO Return the number of blocked rooms. By Little's law, it is the rate of abandoned holds times
        // STUB: // their duration.
        // STUB: throw new UnsupportedOperationException("Answers.roomsBlockedByAbandonedHolds");
        return bookingsPerDay() / 0.4 * 0.6 / 24 * 0.25;
        // END SOLUTION
    }
}
