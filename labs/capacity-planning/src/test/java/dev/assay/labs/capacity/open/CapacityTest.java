package dev.assay.labs.capacity.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.labs.capacity.CapacitySolution;
import dev.assay.labs.capacity.testbed.Cases;
import dev.assay.labs.capacity.testbed.PublicRows;
import dev.assay.labs.capacity.testbed.Trials;
import org.junit.jupiter.api.Test;

/** Each case with the example and 40 other workloads. The graded tests make the same checks with 20 more. */
@Part(id = "P", title = "Public tests")
final class CapacityTest {
    private static final Trials<?, ?> WEBSITE = new Trials<>(Cases.WEBSITE, PublicRows.WEBSITE);
    private static final Trials<?, ?> LEADERBOARD = new Trials<>(Cases.LEADERBOARD, PublicRows.LEADERBOARD);
    private static final Trials<?, ?> PAYMENTS = new Trials<>(Cases.PAYMENTS, PublicRows.PAYMENTS);
    private static final Trials<?, ?> HOTEL = new Trials<>(Cases.HOTEL, PublicRows.HOTEL);
    private static final Trials<?, ?> AD_CLICKS = new Trials<>(Cases.AD_CLICKS, PublicRows.AD_CLICKS);
    private static final Trials<?, ?> CHAT = new Trials<>(Cases.CHAT, PublicRows.CHAT);
    private static final Trials<?, ?> FILE_STORAGE = new Trials<>(Cases.FILE_STORAGE, PublicRows.FILE_STORAGE);
    private static final Trials<?, ?> MUSIC = new Trials<>(Cases.MUSIC, PublicRows.MUSIC);

    @Test
    @Check(id = "P1", title = "Website: the example's plan survives, within the budget")
    void websiteExample(CapacitySolution solution) {
        WEBSITE.example(solution);
    }

    @Test
    @Check(id = "P2", title = "Website: plans meet the target")
    void websiteTarget(CapacitySolution solution) {
        WEBSITE.target(solution);
    }

    @Test
    @Check(id = "P3", title = "Leaderboard: the example's plan survives, within the budget")
    void leaderboardExample(CapacitySolution solution) {
        LEADERBOARD.example(solution);
    }

    @Test
    @Check(id = "P4", title = "Leaderboard: plans for other workloads survive, within the budget")
    void leaderboardBudget(CapacitySolution solution) {
        LEADERBOARD.budget(solution);
    }

    @Test
    @Check(id = "P5", title = "Leaderboard: plans meet the target")
    void leaderboardTarget(CapacitySolution solution) {
        LEADERBOARD.target(solution);
    }

    @Test
    @Check(id = "P6", title = "Leaderboard: plans keep strict promises, and meet the target")
    void leaderboardStrict(CapacitySolution solution) {
        LEADERBOARD.strict(solution);
    }

    @Test
    @Check(id = "P7", title = "Payments: the example's plan survives, within the budget")
    void paymentsExample(CapacitySolution solution) {
        PAYMENTS.example(solution);
    }

    @Test
    @Check(id = "P8", title = "Payments: plans for other workloads survive, within the budget")
    void paymentsBudget(CapacitySolution solution) {
        PAYMENTS.budget(solution);
    }

    @Test
    @Check(id = "P9", title = "Payments: plans meet the target")
    void paymentsTarget(CapacitySolution solution) {
        PAYMENTS.target(solution);
    }

    @Test
    @Check(id = "P10", title = "Payments: plans keep strict promises, and meet the target")
    void paymentsStrict(CapacitySolution solution) {
        PAYMENTS.strict(solution);
    }

    @Test
    @Check(id = "P11", title = "Hotel search: the example's plan survives, within the budget")
    void hotelExample(CapacitySolution solution) {
        HOTEL.example(solution);
    }

    @Test
    @Check(id = "P12", title = "Hotel search: plans for other workloads survive, within the budget")
    void hotelBudget(CapacitySolution solution) {
        HOTEL.budget(solution);
    }

    @Test
    @Check(id = "P13", title = "Hotel search: plans meet the target")
    void hotelTarget(CapacitySolution solution) {
        HOTEL.target(solution);
    }

    @Test
    @Check(id = "P14", title = "Hotel search: plans keep strict promises, and meet the target")
    void hotelStrict(CapacitySolution solution) {
        HOTEL.strict(solution);
    }

    @Test
    @Check(id = "P15", title = "Ad clicks: the example's plan survives, within the budget")
    void adClicksExample(CapacitySolution solution) {
        AD_CLICKS.example(solution);
    }

    @Test
    @Check(id = "P16", title = "Ad clicks: plans for other workloads survive, within the budget")
    void adClicksBudget(CapacitySolution solution) {
        AD_CLICKS.budget(solution);
    }

    @Test
    @Check(id = "P17", title = "Ad clicks: plans meet the target")
    void adClicksTarget(CapacitySolution solution) {
        AD_CLICKS.target(solution);
    }

    @Test
    @Check(id = "P18", title = "Ad clicks: plans keep strict promises, and meet the target")
    void adClicksStrict(CapacitySolution solution) {
        AD_CLICKS.strict(solution);
    }

    @Test
    @Check(id = "P19", title = "Chat: the example's plan survives, within the budget")
    void chatExample(CapacitySolution solution) {
        CHAT.example(solution);
    }

    @Test
    @Check(id = "P20", title = "Chat: plans for other workloads survive, within the budget")
    void chatBudget(CapacitySolution solution) {
        CHAT.budget(solution);
    }

    @Test
    @Check(id = "P21", title = "Chat: plans meet the target")
    void chatTarget(CapacitySolution solution) {
        CHAT.target(solution);
    }

    @Test
    @Check(id = "P22", title = "Chat: plans keep strict promises, and meet the target")
    void chatStrict(CapacitySolution solution) {
        CHAT.strict(solution);
    }

    @Test
    @Check(id = "P23", title = "File storage: the example's plan survives, within the budget")
    void fileStorageExample(CapacitySolution solution) {
        FILE_STORAGE.example(solution);
    }

    @Test
    @Check(id = "P24", title = "File storage: plans for other workloads survive, within the budget")
    void fileStorageBudget(CapacitySolution solution) {
        FILE_STORAGE.budget(solution);
    }

    @Test
    @Check(id = "P25", title = "File storage: plans meet the target")
    void fileStorageTarget(CapacitySolution solution) {
        FILE_STORAGE.target(solution);
    }

    @Test
    @Check(id = "P26", title = "File storage: plans keep strict promises, and meet the target")
    void fileStorageStrict(CapacitySolution solution) {
        FILE_STORAGE.strict(solution);
    }

    @Test
    @Check(id = "P27", title = "Music: the example's plan survives, within the budget")
    void musicExample(CapacitySolution solution) {
        MUSIC.example(solution);
    }

    @Test
    @Check(id = "P28", title = "Music: plans for other workloads survive, within the budget")
    void musicBudget(CapacitySolution solution) {
        MUSIC.budget(solution);
    }

    @Test
    @Check(id = "P29", title = "Music: plans meet the target")
    void musicTarget(CapacitySolution solution) {
        MUSIC.target(solution);
    }

    @Test
    @Check(id = "P30", title = "Music: plans keep strict promises, and meet the target")
    void musicStrict(CapacitySolution solution) {
        MUSIC.strict(solution);
    }
}
