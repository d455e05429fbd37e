package dev.assay.labs.hotel;

import java.time.LocalDate;

/**
 * A guest wants rooms for some nights. A request is valid if no field is null, the id has the format below, the guest
 * is not blank, the hotel and room type ids are not negative, and it asks for 1 to {@value #MOST_ROOMS} rooms and 1 to
 * {@link HotelConfig#maxNights} nights.
 *
 * @param reservationId the client's idempotency key, 1 to {@value #MOST_ID} letters, digits and hyphens; the same in
 *     every retry
 * @param guest the guest's name
 * @param hotelId which hotel
 * @param roomTypeId which of its room types
 * @param checkIn the first night
 * @param checkOut the day of departure; its night is not part of the stay
 * @param rooms the number of rooms
 */
public record HoldRequest(
        String reservationId,
        String guest,
        long hotelId,
        long roomTypeId,
        LocalDate checkIn,
        LocalDate checkOut,
        int rooms) {
    /** The maximum length of an id. */
    public static final int MOST_ID = 60;

    /** The maximum number of rooms in one hold. */
    public static final int MOST_ROOMS = 20;
}
