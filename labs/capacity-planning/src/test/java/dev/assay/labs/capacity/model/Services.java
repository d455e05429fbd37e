package dev.assay.labs.capacity.model;

import dev.assay.labs.capacity.AdClicks;
import dev.assay.labs.capacity.Hotel;
import dev.assay.labs.capacity.Key;
import dev.assay.labs.capacity.Leaderboard;
import dev.assay.labs.capacity.Payments;
import java.util.List;
import java.util.Map;

/** Translates workloads from business units into the operations of a {@link Service}. */
public final class Services {
    private static final double MEMBER_BYTES = 128;
    private static final double BAND_SIZE_AGE_SECONDS = 30;

    private Services() {}

    public static Service leaderboard(Leaderboard.Workload workload, Leaderboard.Plan plan) {
        boolean hasBands = plan.database().key() == Key.SCORE;
        Operation score = new Operation(
                "score",
                new Operation.Write(),
                workload.gamesPerDay(),
                hasBands ? 2 : 1,
                Map.of(Key.MEMBER, 0.0, Key.SCORE, workload.crowdedShare()),
                0);
        Operation rank = new Operation(
                "rank",
                new Operation.Read(hasBands ? BAND_SIZE_AGE_SECONDS : 0),
                workload.rankQueriesPerDay(),
                1,
                Map.of(Key.SCORE, workload.crowdedShare()),
                workload.maxRankAgeSeconds());
        return new Service(
                plan.servers(),
                plan.database(),
                new Service.Dataset(workload.members() * MEMBER_BYTES / 1e9, List.of(Key.MEMBER, Key.SCORE), true),
                List.of(new Service.Flow(score, plan.score()), new Service.Flow(rank, plan.rank())));
    }

    public static Service payments(Payments.Workload workload, Payments.Plan plan) {
        Map<Key, Double> keys = Map.of(Key.PAYMENT, 0.0, Key.MERCHANT, workload.topMerchantShare());
        Operation accept =
                new Operation("accept", new Operation.Transaction(0, 1), workload.paymentsPerDay(), 1, keys, 0);
        Operation charge = new Operation(
                "charge",
                new Operation.Transaction(workload.providerSeconds(), workload.providerSlowdown()),
                workload.paymentsPerDay(),
                1,
                keys,
                workload.maxChargeDelaySeconds());
        Operation statement = new Operation(
                "statement", new Operation.Read(0), workload.statementsPerDay(), 1, Map.of(Key.MERCHANT, 0.0), 5);
        return new Service(
                plan.servers(),
                plan.database(),
                new Service.Dataset(workload.storedGigabytes(), List.of(Key.PAYMENT, Key.MERCHANT), false),
                List.of(
                        new Service.Flow(accept, plan.accept()),
                        new Service.Flow(charge, plan.charge()),
                        new Service.Flow(statement, plan.statement())));
    }

    public static Service hotel(Hotel.Workload workload, Hotel.Plan plan) {
        Map<Key, Double> keys = Map.of(Key.HOTEL, workload.topHotelShare(), Key.DATE, workload.topDateShare());
        Operation search = new Operation(
                "search",
                new Operation.PopularRead(workload.popularEntries(), workload.popularShare(), Key.HOTEL),
                workload.searchesPerDay(),
                1,
                keys,
                workload.maxSearchAgeSeconds());
        Operation book = new Operation("book", new Operation.Transaction(0, 1), workload.bookingsPerDay(), 1, keys, 0);
        return new Service(
                plan.servers(),
                plan.database(),
                new Service.Dataset(workload.storedGigabytes(), List.of(Key.HOTEL, Key.DATE), false),
                List.of(new Service.Flow(search, plan.search()), new Service.Flow(book, plan.book())));
    }

    public static Service adClicks(AdClicks.Workload workload, AdClicks.Plan plan) {
        Operation click = new Operation(
                "click",
                new Operation.Count(Key.AD, workload.activeAds()),
                workload.clicksPerDay(),
                1,
                Map.of(Key.AD, workload.topAdShare(), Key.CLICK, 0.0),
                workload.maxClickDelaySeconds());
        Operation report =
                new Operation("report", new Operation.Read(0), workload.reportsPerDay(), 1, Map.of(Key.AD, 0.0), 5);
        return new Service(
                plan.servers(),
                plan.database(),
                new Service.Dataset(workload.storedGigabytes(), List.of(Key.AD, Key.CLICK), false),
                List.of(new Service.Flow(click, plan.click()), new Service.Flow(report, plan.report())));
    }
}
