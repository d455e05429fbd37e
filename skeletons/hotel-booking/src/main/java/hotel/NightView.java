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
        // TODO What if this change is older than what you know?
        throw new UnsupportedOperationException("NightView.apply");
    }

    @Override
    public Optional<Offer> offer(long hotelId, long roomTypeId, LocalDate checkIn, LocalDate checkOut) {
        // TODO Which night decides?
        throw new UnsupportedOperationException("NightView.offer");
    }

    @Override
    public List<Long> hotelsWith(LocalDate checkIn, LocalDate checkOut, int rooms) {
        // TODO A single room type must have enough rooms on every night.
        throw new UnsupportedOperationException("NightView.hotelsWith");
    }
}
