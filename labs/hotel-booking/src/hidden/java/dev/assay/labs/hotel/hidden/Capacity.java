package dev.assay.labs.hotel.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.labs.hotel.Estimates;
import dev.assay.labs.hotel.HotelSolution;
import dev.assay.simulator.FixedText;
import org.junit.jupiter.api.Test;

/** The capacity questions. */
@Part(id = "Q", title = "Capacity estimates")
final class Capacity {
    private static void within(double expected, double tolerance, double answer, String method) {
        Require.that(
                "estimate",
                Math.abs(answer - expected) <= tolerance,
                FixedText.of(method, " is not close enough to the correct answer."),
                method + " is " + answer + ", which is outside its tolerance.");
    }

    @Test
    @Check(
            id = "Q1",
            title = "Bookings per day and per second",
            points = 1,
            hint = "Arrivals equal departures, so divide the occupied rooms by the nights per stay.",
            hintFor = "estimate")
    void bookings(HotelSolution solution) {
        Estimates estimates = solution.estimates();
        within(700_000 / 3.0, 0.04 * 700_000 / 3, estimates.bookingsPerDay(), "bookingsPerDay()");
        within(700_000 / 3.0 / 86_400, 70_000 / 3.0 / 86_400, estimates.bookingsPerSecond(), "bookingsPerSecond()");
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
        within(73_000_000, 730_000, estimates.inventoryRows(), "inventoryRows()");
        within(700_000, 35_000, estimates.nightRowsChangedPerDay(), "nightRowsChangedPerDay()");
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
        within(21_465, 214.65, estimates.readyStaysPerRoomType(), "readyStaysPerRoomType()");
        within(465, 1e-9, estimates.readyStaysPerNight(), "readyStaysPerNight()");
        within(1, 1e-9, estimates.roomsLostBySplitting(), "roomsLostBySplitting()");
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
        within(0.13666, 0.01, estimates.probabilityOfAWalk(), "probabilityOfAWalk()");
        within(3_645.8, 364.6, estimates.roomsBlockedByAbandonedHolds(), "roomsBlockedByAbandonedHolds()");
    }
}
