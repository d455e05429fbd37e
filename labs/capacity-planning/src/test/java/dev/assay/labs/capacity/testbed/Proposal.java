package dev.assay.labs.capacity.testbed;

import dev.assay.exam.Work;
import dev.assay.labs.capacity.CapacitySolution;
import dev.assay.labs.capacity.Demand;
import dev.assay.labs.capacity.Priced;
import dev.assay.labs.capacity.model.Breach;
import dev.assay.labs.capacity.model.Model;
import dev.assay.labs.capacity.model.Run;
import dev.assay.labs.capacity.model.Scenario;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Violation;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The plan that a solution has returned for a workload. Each check throws a {@link Violation} that shows both.
 *
 * @param values those of the workload's inputs
 */
record Proposal<W extends Demand, P extends Priced>(Case<W, P> system, List<Double> values, P plan) {
    private static final long MAX_INSTRUCTIONS = 50_000;

    static <W extends Demand, P extends Priced> Proposal<W, P> of(
            Case<W, P> system, CapacitySolution solution, List<Double> values) {
        P plan = system.planner().apply(solution, system.workload(values));
        if (plan == null) {
            throw Violation.of("range", "The solution returned null instead of a plan.");
        }
        return new Proposal<>(system, values, plan);
    }

    /** Also limits the solution's instructions. Under plain JUnit, that marks the test as skipped. */
    static <W extends Demand, P extends Priced> Proposal<W, P> metered(
            Case<W, P> system, CapacitySolution solution, List<Double> values) {
        AtomicReference<Proposal<W, P>> result = new AtomicReference<>();
        long steps = Work.of(() -> result.set(of(system, solution, values))).steps();
        if (steps > MAX_INSTRUCTIONS) {
            String statement = "A plan took more than 50,000 instructions.";
            throw Violation.of("instructions", statement, statement + "\nWorkload: " + system.describe(values));
        }
        return result.get();
    }

    /** The runs of the scenarios, all of which the plan has survived. */
    Map<Scenario, Run> requireSurvives(List<Scenario> scenarios) {
        W workload = system.workload(values);
        Model model = system.models().apply(workload, plan);
        model.refusal().ifPresent(breach -> {
            throw violation(breach.statement(), breach, breach.details());
        });
        Map<Scenario, Run> runs = new EnumMap<>(Scenario.class);
        for (Scenario scenario : scenarios) {
            Run run = Run.of(model, workload, scenario);
            run.breach().ifPresent(breach -> {
                Charts.ofFailure(system.title(), values, scenario, run);
                String statement =
                        FixedText.of("The plan did not survive ", scenario.title(), ". ", breach.statement());
                throw violation(statement, breach, breach.details() + "\n" + Charts.table(run));
            });
            runs.put(scenario, run);
        }
        return runs;
    }

    /** @param limit "budget" or "target", which is also the name of the rule */
    void requireCostsAtMost(double dollars, String limit) {
        if (plan.dollarsPerMonth() > dollars) {
            String statement = FixedText.of("A plan cost more than the ", limit, ".");
            String details =
                    "It costs $%,.0f a month, and the %s is $%,.0f.".formatted(plan.dollarsPerMonth(), limit, dollars);
            throw violation(statement, new Breach(limit, statement, details), details);
        }
    }

    private Violation violation(String statement, Breach breach, String details) {
        Violation violation = Violation.of(
                breach.rule(),
                statement,
                "%s %s\nWorkload: %s\n%s".formatted(statement, details, system.describe(values), plan));
        return breach.hint().map(violation::withHint).orElse(violation);
    }
}
