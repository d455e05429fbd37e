package dev.assay.labs.capacity.testbed;

import dev.assay.labs.capacity.AdClicks;
import dev.assay.labs.capacity.CapacitySolution;
import dev.assay.labs.capacity.Chat;
import dev.assay.labs.capacity.FileStorage;
import dev.assay.labs.capacity.Hotel;
import dev.assay.labs.capacity.Leaderboard;
import dev.assay.labs.capacity.Music;
import dev.assay.labs.capacity.Payments;
import dev.assay.labs.capacity.Website;
import dev.assay.labs.capacity.model.ChatService;
import dev.assay.labs.capacity.model.Delivery;
import dev.assay.labs.capacity.model.Scenario;
import dev.assay.labs.capacity.model.ServerTier;
import dev.assay.labs.capacity.model.Services;
import dev.assay.labs.capacity.model.StorageTier;
import java.util.List;

/** The eight cases, with the ranges that their Javadoc publishes. */
public final class Cases {
    public static final Case<Website.Workload, Website.Plan> WEBSITE = new Case<>(
            "Website",
            List.of(
                    Input.of("visitsPerDay", 100e6, 20e6, 500e6),
                    Input.of("requestsPerVisit", 20, 10, 40),
                    Input.of("peakFactor", 3, 2, 4),
                    Input.of("growthFactor", 1.3, 1.1, 1.6)),
            List.of(Scenario.ZONE),
            next -> new Website.Workload(
                    next.getAsDouble(), next.getAsDouble(), next.getAsDouble(), next.getAsDouble()),
            CapacitySolution::website,
            ServerTier::new);

    public static final Case<Leaderboard.Workload, Leaderboard.Plan> LEADERBOARD = new Case<>(
            "Leaderboard",
            List.of(
                    Input.of("members", 450e6, 25e6, 2e9),
                    Input.of("gamesPerDay", 300e6, 100e6, 1e9),
                    Input.of("rankQueriesPerDay", 1.33e9, 400e6, 3e9),
                    Input.of("crowdedShare", 0.1, 0.05, 0.15),
                    Input.promise("maxRankAgeSeconds", 60, 5),
                    Input.of("peakFactor", 3, 2, 4),
                    Input.of("growthFactor", 1.3, 1.1, 1.6)),
            List.of(Scenario.ZONE, Scenario.HOT),
            next -> new Leaderboard.Workload(
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble()),
            CapacitySolution::leaderboard,
            Services::leaderboard);

    public static final Case<Payments.Workload, Payments.Plan> PAYMENTS = new Case<>(
            "Payments",
            List.of(
                    Input.of("paymentsPerDay", 50e6, 15e6, 150e6),
                    Input.of("statementsPerDay", 5e6, 2e6, 15e6),
                    Input.of("storedGigabytes", 3_000, 1_000, 9_000),
                    Input.of("providerSeconds", 0.3, 0.2, 0.6),
                    Input.of("providerSlowdown", 10, 5, 25),
                    Input.of("topMerchantShare", 0.3, 0.2, 0.45),
                    Input.of("maxChargeDelaySeconds", 240, 120, 600).strictly(0),
                    Input.of("peakFactor", 5, 3, 7),
                    Input.of("growthFactor", 1.3, 1.1, 1.6)),
            List.of(Scenario.ZONE, Scenario.HOT, Scenario.SLOW),
            next -> new Payments.Workload(
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble()),
            CapacitySolution::payments,
            Services::payments);

    public static final Case<Hotel.Workload, Hotel.Plan> HOTEL = new Case<>(
            "Hotel",
            List.of(
                    Input.of("searchesPerDay", 1.728e9, 600e6, 5e9),
                    Input.of("bookingsPerDay", 2.6e6, 1e6, 8e6),
                    Input.of("popularEntries", 3e6, 1e6, 15e6),
                    Input.of("popularShare", 0.95, 0.9, 0.975),
                    Input.of("storedGigabytes", 500, 150, 1_500),
                    Input.of("topHotelShare", 0.01, 0.005, 0.03),
                    Input.of("topDateShare", 0.4, 0.25, 0.6),
                    Input.promise("maxSearchAgeSeconds", 60, 5),
                    Input.of("peakFactor", 3, 2, 4),
                    Input.of("growthFactor", 1.3, 1.1, 1.6)),
            List.of(Scenario.COLD, Scenario.ZONE, Scenario.HOT),
            next -> new Hotel.Workload(
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble()),
            CapacitySolution::hotel,
            Services::hotel);

    public static final Case<AdClicks.Workload, AdClicks.Plan> AD_CLICKS = new Case<>(
            "Ad clicks",
            List.of(
                    Input.of("clicksPerDay", 1e9, 300e6, 3e9),
                    Input.of("reportsPerDay", 3.5e6, 1.5e6, 7e6),
                    Input.of("activeAds", 300e3, 100e3, 900e3),
                    Input.of("storedGigabytes", 3_000, 1_000, 9_000),
                    Input.of("topAdShare", 0.1, 0.05, 0.2),
                    Input.of("maxClickDelaySeconds", 240, 160, 600).strictly(0),
                    Input.of("peakFactor", 5, 3, 7),
                    Input.of("growthFactor", 1.3, 1.1, 1.6)),
            List.of(Scenario.ZONE, Scenario.HOT),
            next -> new AdClicks.Workload(
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble()),
            CapacitySolution::adClicks,
            Services::adClicks);

    public static final Case<Chat.Workload, Chat.Plan> CHAT = new Case<>(
            "Chat",
            List.of(
                    Input.of("messagesPerDay", 10e9, 3e9, 30e9),
                    Input.of("devicesPerMessage", 6, 3, 20),
                    Input.of("syncsPerDay", 1e9, 300e6, 3e9),
                    Input.of("conversationsPerDevice", 20, 5, 100),
                    Input.of("retentionDays", 30, 7, 180),
                    Input.promise("maxReadsPerSync", 100, 1),
                    Input.of("peakFactor", 3, 2, 4),
                    Input.of("growthFactor", 1.5, 1.1, 1.6)),
            List.of(Scenario.ZONE),
            next -> new Chat.Workload(
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble()),
            CapacitySolution::chat,
            ChatService::new);

    public static final Case<FileStorage.Workload, FileStorage.Plan> FILE_STORAGE = new Case<>(
            "File storage",
            List.of(
                    Input.of("storedPetabytes", 10, 3, 30),
                    Input.of("uploadedTerabytesPerDay", 60, 20, 200),
                    Input.of("downloadedTerabytesPerDay", 500, 100, 3_000),
                    Input.of("repairHours", 8, 6, 24).strictly(1),
                    Input.of("peakFactor", 3, 2, 4),
                    Input.of("growthFactor", 1.3, 1.1, 1.6)),
            List.of(Scenario.ZONE, Scenario.REPAIR),
            next -> new FileStorage.Workload(
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble()),
            CapacitySolution::fileStorage,
            StorageTier::new);

    public static final Case<Music.Workload, Music.Plan> MUSIC = new Case<>(
            "Music",
            List.of(
                    Input.of("listeningHoursPerDay", 64e6, 5e6, 200e6),
                    Input.of("kilobitsPerSecond", 160, 96, 320),
                    Input.of("catalogTerabytes", 400, 100, 1_000),
                    Input.of("cities", 20, 10, 100),
                    Input.promise("maxCatalogAgeSeconds", 60, 5),
                    Input.of("peakFactor", 3, 2, 4),
                    Input.of("growthFactor", 1.25, 1.1, 1.6)),
            List.of(Scenario.ZONE, Scenario.COLD),
            next -> new Music.Workload(
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    (int) next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble(),
                    next.getAsDouble()),
            CapacitySolution::music,
            Delivery::new);

    private Cases() {}
}
