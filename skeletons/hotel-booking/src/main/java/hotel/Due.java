package hotel;

import dev.assay.kit.port.Keys;
import dev.assay.kit.port.Table;

/** Work that is due at a certain time: a hold that expires, or a payment that may have been interrupted. */
record Due(String reservationId) {
    /** All pending work, sorted by due time. */
    static final Table<Due> TABLE = new Table<>("due", Due.class);

    static String id(long atMillis, String reservationId) {
        return Keys.number(atMillis) + "/" + reservationId;
    }

    /** The id at which the entries after this moment begin. */
    static String after(long atMillis) {
        return Keys.number(atMillis + 1);
    }
}
