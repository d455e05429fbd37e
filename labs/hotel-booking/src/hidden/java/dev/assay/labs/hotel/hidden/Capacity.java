package dev.assay.labs.hotel.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.labs.hotel.Estimates;
import dev.assay.labs.hotel.HotelSolution;
import org.junit.jupiter.api.Test;

/** Capacity questions, within their stated tolerances. */
@Part(id = "Q", title = "Capacity questions")
final class Capacity {
    private static void within(double expected, double tolerance, double answer, String sentence) {
        Require.that(
                "estimate",
                Math.abs(answer - expected) <= tolerance,
                "An estimate is outside the tolerance that Estimates states for it.",
                sentence);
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
        within(700_000 / 3.0, 0.04 * 700_000 / 3, estimates.bookingsPerDay(),
                "bookingsPerDay() is " + estimates.bookingsPerDay() + ", which is outside its tolerance.");
        within(700_000 / 3.0 / 86_400, 70_000 / 3.0 / 86_400, estimates.bookingsPerSecond(),
                "bookingsPerSecond() is " + estimates.bookingsPerSecond() + ", which is outside its tolerance.");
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
        within(73_000_000, 730_000, estimates.inventoryRows(),
                "inventoryRows() is " + estimates.inventoryRows() + ", which is outside its tolerance.");
        within(700_000, 35_000, estimates.nightRowsChangedPerDay(),
                "nightRowsChangedPerDay() is " + estimates.nightRowsChangedPerDay() + ", which is outside its"
                        + " tolerance.");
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
        within(21_465, 214.65, estimates.readyStaysPerRoomType(),
                "readyStaysPerRoomType() is " + estimates.readyStaysPerRoomType() + ", which is outside its"
                        + " tolerance.");
        within(465, 1e-9, estimates.readyStaysPerNight(),
                "readyStaysPerNight() is " + estimates.readyStaysPerNight() + ", which is outside its tolerance.");
        within(1, 1e-9, estimates.roomsLostBySplitting(),
                "roomsLostBySplitting() is " + estimates.roomsLostBySplitting() + ", which is outside its tolerance.");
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
        within(0.13666, 0.01, estimates.probabilityOfAWalk(),
                "probabilityOfAWalk() is " + estimates.probabilityOfAWalk() + ", which is outside its tolerance.");
        within(3_645.8, 364.6, estimates.roomsBlockedByAbandonedHolds(),
                "roomsBlockedByAbandonedHolds() is " + estimates.roomsBlockedByAbandonedHolds()
                        + ", which is outside its tolerance.");
    }
}
