package dev.assay.labs.hotel;

import dev.assay.kit.Entry;

/** How the tests reach a solution. Every method gives a new object. */
@Entry("hotel.Solution")
public interface HotelSolution {
    /** The calculations with nights, rooms and money. */
    Stays stays();

    /**
     * An instance of the booking service. A new one is created whenever its process restarts.
     *
     * @param stays the calculations that it must use; may be the reference solution's
     */
    BookingService booking(HotelPorts ports, Stays stays);

    /**
     * An empty search view.
     *
     * @param overbookBp as in {@link HotelConfig}
     * @param stays the calculations that it must use; may be the reference solution's
     */
    SearchView search(int overbookBp, Stays stays);

    /** Answers to the capacity questions. */
    Estimates estimates();
}
