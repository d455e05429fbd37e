package capacity;

import dev.assay.labs.capacity.Demand;
import dev.assay.labs.capacity.Priced;
import dev.assay.labs.capacity.model.Breach;
import dev.assay.labs.capacity.model.Model;
import dev.assay.labs.capacity.model.Run;
import dev.assay.labs.capacity.testbed.Case;
import dev.assay.labs.capacity.testbed.Cases;
import dev.assay.labs.capacity.testbed.Input;
import dev.assay.labs.capacity.testbed.Row;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The two architectures of a case in the reference solution, from which its prices come.
 *
 * @param name the case's constant in {@link Cases}
 */
record Planners<W extends Demand, P extends Priced>(
        String name, Case<W, P> system, List<Function<W, P>> architectures) {
    /** The price of one shard of three copies, which forgives rounding in small plans. */
    private static final double ALLOWANCE_DOLLARS = 1_800;

    static List<Planners<?, ?>> all() {
        return List.of(
                new Planners<>("WEBSITE", Cases.WEBSITE, List.of(WebsitePlanner::plan)),
                new Planners<>(
                        "LEADERBOARD",
                        Cases.LEADERBOARD,
                        List.of(LeaderboardPlanner::byMember, LeaderboardPlanner::byScore)),
                new Planners<>("PAYMENTS", Cases.PAYMENTS, List.of(PaymentsPlanner::waiting, PaymentsPlanner::queued)),
                new Planners<>("HOTEL", Cases.HOTEL, List.of(HotelPlanner::fromCopies, HotelPlanner::cached)),
                new Planners<>(
                        "AD_CLICKS", Cases.AD_CLICKS, List.of(AdClicksPlanner::scattered, AdClicksPlanner::merged)),
                new Planners<>("CHAT", Cases.CHAT, List.of(ChatPlanner::inboxes, ChatPlanner::sharedLogs)),
                new Planners<>(
                        "FILE_STORAGE",
                        Cases.FILE_STORAGE,
                        List.of(FileStoragePlanner::copied, FileStoragePlanner::coded)),
                new Planners<>("MUSIC", Cases.MUSIC, List.of(MusicPlanner::fromOrigin, MusicPlanner::fromEdges)));
    }

    /** The handout's example, and then 40 corners. */
    List<Row> publicRows() {
        List<Double> example = system.inputs().stream().map(Input::example).toList();
        return Stream.concat(Stream.of(example), corners("public").limit(40))
                .map(this::priced)
                .toList();
    }

    List<Row> gradedRows() {
        return corners("graded").limit(20).map(this::priced).toList();
    }

    /**
     * Each input is in the lowest or highest 15 % of its range. There are so few exact corners that a solution could
     * contain a plan for each of them.
     */
    private Stream<List<Double>> corners(String table) {
        Random random = new Random((name + table).hashCode());
        return Stream.generate(() -> system.inputs().stream()
                .map(input -> input.at(0.15 * random.nextDouble() + (random.nextBoolean() ? 0.85 : 0)))
                .toList());
    }

    private Row priced(List<Double> values) {
        List<Double> relaxed = prices(system.workload(values));
        List<Double> strict = prices(system.workload(system.strict(values)));
        return new Row(
                values,
                limit(Collections.max(relaxed)),
                limit(Collections.min(relaxed)),
                limit(Collections.min(strict)));
    }

    /** Those of the architectures that survive. */
    List<Double> prices(W workload) {
        return architectures.stream()
                .map(planner -> planner.apply(workload))
                .filter(plan -> breach(workload, plan).isEmpty())
                .map(Priced::dollarsPerMonth)
                .toList();
    }

    private static double limit(double dollars) {
        return Math.ceil(1.25 * dollars + ALLOWANCE_DOLLARS);
    }

    /** The first rule that a plan breaks. The disturbances come first, because they fail a plan soonest. */
    Optional<Breach> breach(W workload, P plan) {
        Model model = system.models().apply(workload, plan);
        return model.refusal()
                .or(() -> system.scenarios().reversed().stream()
                        .flatMap(scenario -> Run.of(model, workload, scenario).breach().stream())
                        .findFirst());
    }

    @Override
    public String toString() {
        return name;
    }
}
