package hotel;

import dev.assay.kit.port.Row;
import dev.assay.kit.port.Statements;
import dev.assay.kit.port.Tx;
import dev.assay.labs.hotel.HoldRequest;
import dev.assay.labs.hotel.NightRow;
import dev.assay.labs.hotel.Schema;
import dev.assay.labs.hotel.Stays;
import java.util.List;

/** Reserves and releases rooms. It visits the nights of a stay in date order, so that two stays cannot deadlock. */
final class Rooms {
    private final Stays stays;

    Rooms(Stays stays) {
        this.stays = stays;
    }

    /** The rows of a stay's nights that are on sale, in the order of dates. */
    List<Row<NightRow>> of(Statements store, HoldRequest request) {
        // TODO Return the stay's rows of Schema.INVENTORY, without the night of the check-out date.
        // Schema.nightId sorts by date, so one scan is enough.
        throw new UnsupportedOperationException("Rooms.of");
    }

    /** Reserves rooms in each of these nights; false if another transaction has changed one. */
    boolean take(Tx tx, List<Row<NightRow>> nights, int rooms) {
        // TODO Add the rooms to each night's reserved count. Use tx.replace with the version that was read,
        // and return false if it fails; or change `of` to take a Tx and lock each night.
        throw new UnsupportedOperationException("Rooms.take");
    }

    /** Gives the rooms of a reservation back. */
    void release(Tx tx, HoldRequest request) {
        // TODO Lock each night of the stay in date order, and subtract the request's rooms from its reserved
        // count.
        throw new UnsupportedOperationException("Rooms.release");
    }
}
