package capacity;

import dev.assay.labs.capacity.AdClicks;
import dev.assay.labs.capacity.Chat;
import dev.assay.labs.capacity.Database;
import dev.assay.labs.capacity.Demand;
import dev.assay.labs.capacity.Engine;
import dev.assay.labs.capacity.FileStorage;
import dev.assay.labs.capacity.Hotel;
import dev.assay.labs.capacity.Key;
import dev.assay.labs.capacity.Leaderboard;
import dev.assay.labs.capacity.Music;
import dev.assay.labs.capacity.Payments;
import dev.assay.labs.capacity.Priced;
import dev.assay.labs.capacity.Route;
import dev.assay.labs.capacity.Website;
import java.util.List;
import java.util.Optional;

/** Every architecture of each case, with coarse steps for its limits. */
final class Designs {
    private Designs() {}

    static Priced of(Demand demand, Choices choose) {
        return switch (demand) {
            case Website.Workload _ -> new Website.Plan(choose.count());
            case Leaderboard.Workload _ ->
                new Leaderboard.Plan(
                        choose.count(),
                        database(choose, Key.MEMBER, Key.SCORE, List.of(2, 3, 5, 6, 9)),
                        direct(choose),
                        direct(choose));
            case Payments.Workload workload -> payments(workload, choose);
            case Hotel.Workload workload -> hotel(workload, choose);
            case AdClicks.Workload workload -> adClicks(workload, choose);
            case Chat.Workload _ ->
                new Chat.Plan(
                        choose.count(),
                        database(choose, Key.DEVICE, Key.CONVERSATION, List.of(2, 3, 6)),
                        direct(choose),
                        direct(choose));
            case FileStorage.Workload _ ->
                new FileStorage.Plan(choose.count(), choose.of(List.of(FileStorage.Redundancy.values())));
            case Music.Workload workload -> music(workload, choose);
            default -> throw new IllegalArgumentException("no designs for " + demand);
        };
    }

    private static Payments.Plan payments(Payments.Workload workload, Choices choose) {
        double peak = Sizing.perSecondAtPeak(workload.paymentsPerDay(), workload);
        Route charge = choose.flag() ? direct(choose) : queue(choose, Key.PAYMENT, Key.MERCHANT, peak);
        Database database = database(choose, Key.PAYMENT, Key.MERCHANT, List.of(2, 3));
        return new Payments.Plan(choose.count(), database, direct(choose), charge, direct(choose));
    }

    private static Hotel.Plan hotel(Hotel.Workload workload, Choices choose) {
        double peak = Sizing.perSecondAtPeak(workload.searchesPerDay(), workload);
        Route search = choose.flag()
                ? direct(choose)
                : new Route.Cached(choose.count(), peak * choose.of(List.of(0.03, 0.06, 0.11, 0.2, 0.4, 0.7, 1.0)));
        Database database = database(choose, Key.HOTEL, Key.DATE, List.of(2, 3, 6));
        return new Hotel.Plan(choose.count(), database, search, direct(choose));
    }

    private static AdClicks.Plan adClicks(AdClicks.Workload workload, Choices choose) {
        double peak = Sizing.perSecondAtPeak(workload.clicksPerDay(), workload);
        Route click = choose.flag() ? direct(choose) : queue(choose, Key.AD, Key.CLICK, peak);
        if (click instanceof Route.Queued queue && choose.flag()) {
            double window = (workload.maxClickDelaySeconds() - 1) * choose.of(List.of(0.3, 0.6, 1.0));
            click = new Route.Merged(queue, window, Sizing.machines(peak * choose.of(List.of(0.15, 0.35, 1.0)), 5_000));
        }
        Database database = database(choose, Key.AD, Key.CLICK, List.of(2, 3));
        return new AdClicks.Plan(choose.count(), database, click, new Route.AnyCopy());
    }

    private static Music.Plan music(Music.Workload workload, Choices choose) {
        if (choose.flag()) {
            return new Music.Plan(choose.count(), Optional.empty());
        }
        double terabytes = workload.catalogTerabytes()
                * choose.of(List.of(Music.CacheSize.values())).share();
        return new Music.Plan(
                choose.count(), Optional.of(new Music.Edges(workload.cities(), choose.count(), terabytes)));
    }

    private static Database database(Choices choose, Key one, Key other, List<Integer> copies) {
        return new Database(
                choose.of(List.of(Engine.values())),
                choose.of(List.of(one, other)),
                choose.count(),
                choose.of(copies),
                choose.flag());
    }

    private static Route.Queued queue(Choices choose, Key one, Key other, double peak) {
        double drainLimit = peak * choose.of(List.of(0.62, 0.8, 1.0));
        return new Route.Queued(
                choose.of(List.of(one, other)), choose.flag(), choose.count(), choose.count(), drainLimit);
    }

    private static Route direct(Choices choose) {
        return choose.flag() ? new Route.Primary() : new Route.AnyCopy();
    }
}
