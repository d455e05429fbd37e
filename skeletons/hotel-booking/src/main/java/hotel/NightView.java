package hotel;

import dev.assay.labs.hotel.NightChanged;
import dev.assay.labs.hotel.NightRow;
import dev.assay.labs.hotel.Offer;
import dev.assay.labs.hotel.SearchView;
import dev.assay.labs.hotel.Stays;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** The inventory according to the stream of changes. For each night, the highest version counts. */
final class NightView implements SearchView {
    private final int overbookBp;
    private final Stays stays;

    NightView(int overbookBp, Stays stays) {
        this.overbookBp = overbookBp;
        this.stays = stays;
    }

    @Override
    public void apply(NightChanged change) {
        if (change == null || change.night() == null) {
            throw new IllegalArgumentException("a change of no night: " + change);
        }
        // TODO Store the change in a new field, indexed by hotel, room type and night. Ignore it if you
        // already have the same or a higher version of that night.
        throw new UnsupportedOperationException("NightView.apply");
    }

    @Override
    public Optional<Offer> offer(long hotelId, long roomTypeId, LocalDate checkIn, LocalDate checkOut) {
        List<LocalDate> dates = stays.nights(checkIn, checkOut);
        // TODO Look up the night of each date, and return empty if one is missing. Otherwise build the offer
        // with stays.roomsLeft and stays.price.
        throw new UnsupportedOperationException("NightView.offer");
    }

    @Override
    public List<Long> hotelsWith(LocalDate checkIn, LocalDate checkOut, int rooms) {
        if (rooms < 1) {
            throw new IllegalArgumentException("a search for " + rooms + " rooms");
        }
        List<LocalDate> dates = stays.nights(checkIn, checkOut);
        // TODO Return the ids of the hotels, in ascending order, in which one room type has enough rooms left
        // on all these dates.
        throw new UnsupportedOperationException("NightView.hotelsWith");
    }
}
