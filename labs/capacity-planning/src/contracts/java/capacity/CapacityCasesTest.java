package capacity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import dev.assay.labs.capacity.testbed.Case;
import dev.assay.labs.capacity.testbed.Cases;
import dev.assay.labs.capacity.testbed.Row;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What makes a case worth assigning, and its prices fair. */
class CapacityCasesTest {
    private static final String CASES = "capacity.Planners#all";

    @ParameterizedTest
    @MethodSource(CASES)
    <W extends Demand, P extends Priced> void bothArchitecturesSurviveEveryCorner(Planners<W, P> planners) {
        for (Row row : allRows(planners)) {
            W workload = planners.system().workload(row.values());
            for (Function<W, P> architecture : planners.architectures()) {
                assertEquals(
                        Optional.empty(), planners.breach(workload, architecture.apply(workload)), workload::toString);
            }
        }
    }

    @ParameterizedTest
    @MethodSource(CASES)
    <W extends Demand, P extends Priced> void neitherArchitectureEarnsAllPointsAlone(Planners<W, P> planners) {
        if (planners.architectures().size() == 1) {
            assertEquals(Cases.WEBSITE, planners.system());
            return;
        }
        for (Function<W, P> architecture : planners.architectures()) {
            assertFalse(meetsTargets(planners, planners.publicRows(), architecture));
            assertFalse(meetsTargets(planners, planners.gradedRows(), architecture));
        }
    }

    @ParameterizedTest
    @MethodSource(CASES)
    <W extends Demand, P extends Priced> void aTenthMoreMeetsTheTargetAndHalfMoreDoesNot(Planners<W, P> planners) {
        Function<W, P> reference = workload -> planners.system().planner().apply(new Solution(), workload);
        assertTrue(meetsTargets(planners, allRows(planners), reference.andThen(plan -> scaled(plan, 1.1))));
        assertFalse(meetsTargets(planners, planners.publicRows(), reference.andThen(plan -> scaled(plan, 1.5))));
        assertFalse(meetsTargets(planners, planners.gradedRows(), reference.andThen(plan -> scaled(plan, 1.5))));
    }

    /** The example and two graded corners; {@code -Dassay.corners=20} takes them all. */
    @ParameterizedTest
    @MethodSource(CASES)
    @SuppressWarnings("unchecked") // Designs builds the plan that belongs to the workload.
    <W extends Demand, P extends Priced> void noOtherDesignIsATenthCheaper(Planners<W, P> planners) {
        List<Row> rows = new ArrayList<>(planners.gradedRows().subList(0, Integer.getInteger("assay.corners", 2)));
        rows.add(planners.publicRows().getFirst());
        for (Row row : rows) {
            W workload = planners.system().workload(row.values());
            P best = Choices.cheapest(
                            choose -> (P) Designs.of(workload, choose),
                            plan -> planners.breach(workload, plan).isEmpty())
                    .orElseThrow();
            double ours = Collections.min(planners.prices(workload));
            assertTrue(
                    best.dollarsPerMonth() >= 0.9 * ours,
                    () -> "%s costs less than $%.0f for %s".formatted(best, ours, workload));
        }
    }

    private static List<Row> allRows(Planners<?, ?> planners) {
        return Stream.concat(planners.publicRows().stream(), planners.gradedRows().stream())
                .toList();
    }

    private static <W extends Demand, P extends Priced> boolean meetsTargets(
            Planners<W, P> planners, List<Row> rows, Function<W, P> planner) {
        Case<W, P> system = planners.system();
        return rows.stream()
                .allMatch(row -> meets(planners, system.workload(row.values()), planner, row.target())
                        && meets(planners, system.workload(system.strict(row.values())), planner, row.strictTarget()));
    }

    private static <W extends Demand, P extends Priced> boolean meets(
            Planners<W, P> planners, W workload, Function<W, P> planner, double target) {
        P plan = planner.apply(workload);
        return plan.dollarsPerMonth() <= target
                && planners.breach(workload, plan).isEmpty();
    }

    /** The plan with more of each kind of machine, to the nearest whole one, and the same limits. */
    @SuppressWarnings("unchecked") // Each case returns the type that it has matched.
    private static <P extends Priced> P scaled(P plan, double factor) {
        return (P)
                switch (plan) {
                    case Website.Plan(int servers) -> new Website.Plan(more(servers, factor));
                    case Leaderboard.Plan(int servers, Database database, Route score, Route rank) ->
                        new Leaderboard.Plan(more(servers, factor), scaled(database, factor), score, rank);
                    case Payments.Plan(int servers, Database database, Route accept, Route charge, Route statement) ->
                        new Payments.Plan(
                                more(servers, factor),
                                scaled(database, factor),
                                accept,
                                scaled(charge, factor),
                                statement);
                    case Hotel.Plan(int servers, Database database, Route search, Route book) ->
                        new Hotel.Plan(more(servers, factor), scaled(database, factor), scaled(search, factor), book);
                    case AdClicks.Plan(int servers, Database database, Route click, Route report) ->
                        new AdClicks.Plan(
                                more(servers, factor), scaled(database, factor), scaled(click, factor), report);
                    case Chat.Plan(int servers, Database database, Route send, Route sync) ->
                        new Chat.Plan(more(servers, factor), scaled(database, factor), send, sync);
                    case FileStorage.Plan files ->
                        new FileStorage.Plan(more(files.machines(), factor), files.redundancy());
                    case Music.Plan music ->
                        new Music.Plan(
                                more(music.originServers(), factor),
                                music.edges().map(edges -> scaled(edges, factor)));
                    case Music.Edges(int sites, int servers, double terabytes) ->
                        new Music.Edges(sites, more(servers, factor), terabytes * factor);
                    case Database(Engine engine, Key key, int shards, int copies, boolean synchronous) ->
                        new Database(engine, key, more(shards, factor), copies, synchronous);
                    case Route.Cached(int nodes, double missLimit) -> new Route.Cached(more(nodes, factor), missLimit);
                    case Route.Queued(Key key, boolean durable, int partitions, int workers, double drainLimit) ->
                        new Route.Queued(key, durable, more(partitions, factor), more(workers, factor), drainLimit);
                    case Route.Merged(Route.Queued queue, double window, int salts) ->
                        new Route.Merged(scaled(queue, factor), window, salts);
                    case Route.Primary _, Route.AnyCopy _ -> plan;
                    default -> throw new IllegalArgumentException("cannot scale " + plan);
                };
    }

    private static int more(int machines, double factor) {
        return (int) Math.round(machines * factor);
    }
}
