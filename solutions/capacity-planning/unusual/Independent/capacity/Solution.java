package capacity;

import dev.assay.labs.capacity.AdClicks;
import dev.assay.labs.capacity.CapacitySolution;
import dev.assay.labs.capacity.Chat;
import dev.assay.labs.capacity.FileStorage;
import dev.assay.labs.capacity.Hotel;
import dev.assay.labs.capacity.Leaderboard;
import dev.assay.labs.capacity.Music;
import dev.assay.labs.capacity.Payments;
import dev.assay.labs.capacity.Website;

/** Calls your planners for the tests. This file is finished; you do not need to change it. */
public final class Solution implements CapacitySolution {
    @Override
    public Website.Plan website(Website.Workload workload) {
        return WebsitePlanner.plan(workload);
    }

    @Override
    public Leaderboard.Plan leaderboard(Leaderboard.Workload workload) {
        return LeaderboardPlanner.plan(workload);
    }

    @Override
    public Payments.Plan payments(Payments.Workload workload) {
        return PaymentsPlanner.plan(workload);
    }

    @Override
    public Hotel.Plan hotel(Hotel.Workload workload) {
        return HotelPlanner.plan(workload);
    }

    @Override
    public AdClicks.Plan adClicks(AdClicks.Workload workload) {
        return AdClicksPlanner.plan(workload);
    }

    @Override
    public Chat.Plan chat(Chat.Workload workload) {
        return ChatPlanner.plan(workload);
    }

    @Override
    public FileStorage.Plan fileStorage(FileStorage.Workload workload) {
        return FileStoragePlanner.plan(workload);
    }

    @Override
    public Music.Plan music(Music.Workload workload) {
        return MusicPlanner.plan(workload);
    }
}
