package hotel;

import dev.assay.labs.hotel.NightRow;
import dev.assay.labs.hotel.Stays;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/** Counts nights, rooms and money, in whole numbers. */
final class NightCounter implements Stays {
    private static final int WHOLE_BP = 10_000;
    private static final int MOST_BP = 5_000;
    private static final int MOST_ROOMS = 1_000_000_000;

    @Override
    public int capacity(int total, int overbookBp) {
        if (total < 0 || total > MOST_ROOMS) {
            throw new IllegalArgumentException("a hotel cannot have " + total + " rooms");
        }
        requireBasisPoints(overbookBp);
        // BEGIN SOLUTION
        // STUB: // TODO Return total * (10000 + overbookBp) / 10000, rounded down. Compute it with longs: an int
        // STUB: // overflows, and with doubles 100 * 1.15 is less than 115.
        // STUB: throw new UnsupportedOperationException("NightCounter.capacity");
        return (int) ((long) total * (WHOLE_BP + overbookBp) / WHOLE_BP);
        // END SOLUTION
    }

    @Override
    public List<LocalDate> nights(LocalDate checkIn, LocalDate checkOut) {
        if (checkIn == null || checkOut == null || !checkIn.isBefore(checkOut)) {
            throw new IllegalArgumentException("no stay is from " + checkIn + " to " + checkOut);
        }
        // BEGIN SOLUTION
        // STUB: // TODO Return every date from checkIn up to, but not including, checkOut.
        // STUB: throw new UnsupportedOperationException("NightCounter.nights");
        List<LocalDate> nights = new ArrayList<>();
        for (LocalDate night = checkIn; night.isBefore(checkOut); night = night.plusDays(1)) {
            nights.add(night);
        }
        return nights;
        // END SOLUTION
    }

    @Override
    public int roomsLeft(List<NightRow> nights, int overbookBp) {
        requireNights(nights);
        requireBasisPoints(overbookBp);
        // BEGIN SOLUTION
        // STUB: // TODO Return the number of free rooms (capacity minus reserved) on the fullest night, or 0 if that is
        // STUB: // negative.
        // STUB: throw new UnsupportedOperationException("NightCounter.roomsLeft");
        int least = Integer.MAX_VALUE;
        for (NightRow night : nights) {
            least = Math.min(least, Math.max(0, capacity(night.total(), overbookBp) - night.reserved()));
        }
        return least;
        // END SOLUTION
    }

    @Override
    public long price(List<NightRow> nights, int rooms) {
        requireNights(nights);
        if (rooms < 1) {
            throw new IllegalArgumentException("the price of " + rooms + " rooms");
        }
        // BEGIN SOLUTION
        // STUB: // TODO Return the sum of the nights' rates times the number of rooms. Use Math.addExact and
        // STUB: // Math.multiplyExact, which throw ArithmeticException on overflow.
        // STUB: throw new UnsupportedOperationException("NightCounter.price");
        long sum = 0;
        for (NightRow night : nights) {
            sum = Math.addExact(sum, Math.multiplyExact(night.rateCents(), (long) rooms));
        }
        return sum;
        // END SOLUTION
    }

    @Override
    public int overCapacityWalks(List<NightRow> nights) {
        requireNights(nights);
        // BEGIN SOLUTION
        // STUB: // TODO Return the largest value of reserved - total over the nights, or 0 if none is positive.
        // STUB: throw new UnsupportedOperationException("NightCounter.overCapacityWalks");
        int most = 0;
        for (NightRow night : nights) {
            most = Math.max(most, night.reserved() - night.total());
        }
        return most;
        // END SOLUTION
    }

    private static void requireBasisPoints(int overbookBp) {
        if (overbookBp < 0 || overbookBp > MOST_BP) {
            throw new IllegalArgumentException("nobody overbooks by " + overbookBp + " basis points");
        }
    }

    private static void requireNights(List<NightRow> nights) {
        if (nights == null || nights.isEmpty()) {
            throw new IllegalArgumentException("a stay without nights");
        }
    }
}
