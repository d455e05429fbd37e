package dev.assay.labs.hotel.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Estimate;
import dev.assay.exam.Part;
import dev.assay.labs.hotel.Estimates;
import dev.assay.labs.hotel.HotelSolution;
import org.junit.jupiter.api.Test;

/** The capacity questions. Their worked solutions explain the wrong values that each one lists. */
@Part(id = "Q", title = "Capacity estimates")
final class Capacity {
    @Test
    @Check(
            id = "Q1",
            title = "Bookings per day and per second",
            points = 1,
            hint = "Arrivals equal departures, so divide the occupied rooms by the nights per stay.",
            hintFor = "estimate")
    void bookings(HotelSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(700_000 / 3.0).withinPercent(4).unlike(700_000, 1e6 / 3)
                .check("bookingsPerDay", estimates.bookingsPerDay());
        Estimate.of(700_000 / 3.0 / 86_400).withinPercent(10).unlike(700_000.0 / 86_400, 700_000.0 / 3 / 43_200)
                .check("bookingsPerSecond", estimates.bookingsPerSecond());
    }

    @Test
    @Check(
            id = "Q2",
            title = "Rows of the inventory, and rows changed per day",
            points = 1,
            hint = "There is one row per room type and night. A booking changes one row for each of its nights.",
            hintFor = "estimate")
    void rows(HotelSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(73_000_000).withinPercent(1).unlike(730e6, 36.5e6)
                .check("inventoryRows", estimates.inventoryRows());
        Estimate.of(700_000).withinPercent(5).unlike(700_000 / 3.0, 4 * 700_000 / 3.0)
                .check("nightRowsChangedPerDay", estimates.nightRowsChangedPerDay());
    }

    @Test
    @Check(
            id = "Q3",
            title = "Precomputed availability, and a row that is split over shards",
            points = 1,
            hint = "Count the stays of each length. Round the capacity of each shard down.",
            hintFor = "estimate")
    void ready(HotelSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(21_465).withinPercent(1).unlike(30 * 730)
                .check("readyStaysPerRoomType", estimates.readyStaysPerRoomType());
        Estimate.of(465).within(1e-9).unlike(30, 435, 900).check("readyStaysPerNight", estimates.readyStaysPerNight());
        Estimate.of(1).within(1e-9).unlike(0, 1.5).check("roomsLostBySplitting", estimates.roomsLostBySplitting());
    }

    @Test
    @Check(
            id = "Q4",
            title = "Guests without a room, and rooms without a guest",
            points = 1,
            hint = "The first question is a binomial sum. The second is Little's law.",
            hintFor = "estimate")
    void chances(HotelSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(0.13666).within(0.01).unlike(0.2181, 0.8633)
                .check("probabilityOfAWalk", estimates.probabilityOfAWalk());
        Estimate.of(3_645.8).within(364.6).unlike(6_076.4, 14_583.3)
                .check("roomsBlockedByAbandonedHolds", estimates.roomsBlockedByAbandonedHolds());
    }
}
