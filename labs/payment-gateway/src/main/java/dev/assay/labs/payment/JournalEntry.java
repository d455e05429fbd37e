package dev.assay.labs.payment;

import java.util.List;

/**
 * A movement of money. Either all of its legs are booked, or none.
 *
 * @param id the entry's id; an id is booked only once
 * @param legs at least two; those of each currency sum to 0
 * @param postedAt when it was created, in milliseconds on its creator's clock
 */
public record JournalEntry(String id, List<Leg> legs, long postedAt) {}
