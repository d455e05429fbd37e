package hotel;

import dev.assay.labs.hotel.NightRow;
import dev.assay.labs.hotel.Stays;
import java.time.LocalDate;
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
        // TODO Return total * (10000 + overbookBp) / 10000, rounded down. Compute it with longs: an int
        // overflows, and with doubles 100 * 1.15 is less than 115.
        throw new UnsupportedOperationException("NightCounter.capacity");
    }

    @Override
    public List<LocalDate> nights(LocalDate checkIn, LocalDate checkOut) {
        if (checkIn == null || checkOut == null || !checkIn.isBefore(checkOut)) {
            throw new IllegalArgumentException("no stay is from " + checkIn + " to " + checkOut);
        }
        // TODO Return every date from checkIn up to, but not including, checkOut.
        throw new UnsupportedOperationException("NightCounter.nights");
    }

    @Override
    public int roomsLeft(List<NightRow> nights, int overbookBp) {
        requireNights(nights);
        requireBasisPoints(overbookBp);
        // TODO Return the number of free rooms (capacity minus reserved) on the fullest night, or 0 if that is
        // negative.
        throw new UnsupportedOperationException("NightCounter.roomsLeft");
    }

    @Override
    public long price(List<NightRow> nights, int rooms) {
        requireNights(nights);
        if (rooms < 1) {
            throw new IllegalArgumentException("the price of " + rooms + " rooms");
        }
        // TODO Return the sum of the nights' rates times the number of rooms. Use Math.addExact and
        // Math.multiplyExact, which throw ArithmeticException on overflow.
        throw new UnsupportedOperationException("NightCounter.price");
    }

    @Override
    public int overCapacityWalks(List<NightRow> nights) {
        requireNights(nights);
        // TODO Return the largest value of reserved - total over the nights, or 0 if none is positive.
        throw new UnsupportedOperationException("NightCounter.overCapacityWalks");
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
