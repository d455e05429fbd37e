package dev.assay.labs.hotel;

import dev.assay.kit.port.Ids;
import dev.assay.kit.port.Psp;
import dev.assay.kit.port.Store;
import dev.assay.kit.port.Time;

/**
 * What an instance of the booking service works with.
 *
 * @param store the database, shared by all instances
 * @param psp the payment service provider; payments with a card are authorized or declined at once here, and never
 *     {@code PROCESSING} or {@code REQUIRES_ACTION}
 * @param time this machine's clock; those of all machines agree
 * @param ids generates unique ids
 * @param config the hotel chain's settings, the same for all instances
 */
public record HotelPorts(Store store, Psp psp, Time time, Ids ids, HotelConfig config) {}
