package dev.assay.labs.capacity.testbed;

import dev.assay.exam.Schedules;
import dev.assay.labs.capacity.CapacitySolution;
import dev.assay.labs.capacity.Demand;
import dev.assay.labs.capacity.Priced;
import dev.assay.labs.capacity.model.Scenario;
import dev.assay.simulator.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The checks that public and graded tests make of one case. Each passes only if the plans for all rows do, because
 * the small counts of a single workload can hide a mistake.
 *
 * @param rows the workloads and their prices. In a public table, the first is the handout's example.
 */
public record Trials<W extends Demand, P extends Priced>(Case<W, P> system, List<Row> rows) {
    /** @param table see {@link Row#parse} */
    public Trials(Case<W, P> system, String table) {
        this(system, Row.parse(table));
    }

    /** The plan for the first row survives all scenarios, within the budget. */
    public void example(CapacitySolution solution) {
        Proposal<W, P> proposal = Proposal.of(system, solution, rows.getFirst().values());
        Charts.ofSuccess(system.title(), proposal.requireSurvives(system.scenarios()));
        proposal.requireCostsAtMost(rows.getFirst().budget(), "budget");
    }

    /** The plans survive all scenarios, within the budget. */
    public void budget(CapacitySolution solution) {
        for (Row row : rows) {
            Proposal<W, P> proposal = Proposal.of(system, solution, row.values());
            proposal.requireSurvives(system.scenarios());
            proposal.requireCostsAtMost(row.budget(), "budget");
        }
    }

    /** The plans survive one scenario, within the budget. The milder peaks run first, so that a failure has its cause. */
    public void survive(CapacitySolution solution, Scenario scenario) {
        List<Scenario> scenarios = scenario == Scenario.PEAK
                ? List.of(scenario)
                : Stream.of(Scenario.PEAK, Scenario.YEAR, scenario).distinct().toList();
        for (Row row : rows) {
            Proposal.metered(system, solution, row.values(), proposal -> {
                proposal.requireSurvives(scenarios);
                proposal.requireCostsAtMost(row.budget(), "budget");
            });
        }
    }

    /** The plans survive all scenarios, and meet the target. */
    public void target(CapacitySolution solution) {
        List<Double> percentages = new ArrayList<>();
        Charts.ofPrices(system.title(), percentages);
        for (Row row : rows) {
            Proposal.metered(system, solution, row.values(), proposal -> {
                proposal.requireSurvives(system.scenarios());
                percentages.add(100 * proposal.plan().dollarsPerMonth() / row.target());
                proposal.requireCostsAtMost(row.target(), "target");
            });
        }
    }

    /** As {@link #target}, with strict promises. */
    public void strict(CapacitySolution solution) {
        for (Row row : rows) {
            Proposal.metered(system, solution, system.strict(row.values()), proposal -> {
                proposal.requireSurvives(system.scenarios());
                proposal.requireCostsAtMost(row.strictTarget(), "target");
            });
        }
    }

    /** The plans for random workloads survive all scenarios. Such workloads have no known price. */
    public static void stress(Case<?, ?> system, CapacitySolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("workload");
            List<Double> values =
                    system.inputs().stream().map(input -> draw(input, random)).toList();
            Proposal.metered(
                    system,
                    solution,
                    random.chance(250) ? system.strict(values) : values,
                    proposal -> proposal.requireSurvives(system.scenarios()));
        });
    }

    /** A limit, or a value with three significant digits between the two. */
    private static double draw(Input input, RandomStream random) {
        double position = Math.clamp(3 * random.nextDouble() - 1, 0, 1);
        return input.at(position);
    }
}
