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
import java.util.function.Consumer;

/**
 * The plan that a solution has returned for a workload. Each check throws a {@link Violation} that shows both.
 *
 * @param values those of the workload's inputs
 */
record Proposal<W extends Demand, P extends Priced>(Case<W, P> system, List<Double> values, P plan) {
    private static final long MAX_INSTRUCTIONS = 50_000;

    Proposal {
        if (plan == null) {
            throw Violation.of("plan", FixedText.of(system.title(), ": The solution returned null."));
        }
    }

    static <W extends Demand, P extends Priced> Proposal<W, P> of(
            Case<W, P> system, CapacitySolution solution, List<Double> values) {
        return new Proposal<>(system, values, system.planner().apply(solution, system.workload(values)));
    }

    /** Limits the solution's instructions, and then checks its plan. Under plain JUnit, this marks the test as skipped. */
    static <W extends Demand, P extends Priced> void metered(
            Case<W, P> system, CapacitySolution solution, List<Double> values, Consumer<Proposal<W, P>> checks) {
        W workload = system.workload(values);
        AtomicReference<P> plan = new AtomicReference<>();
        if (Work.of(() -> plan.set(system.planner().apply(solution, workload))).steps() > MAX_INSTRUCTIONS) {
            String statement = FixedText.of(system.title(), ": A plan took more than 50,000 instructions.");
            throw Violation.of("instructions", statement, statement + "\nWorkload: " + system.describe(values));
        }
        try {
            checks.accept(new Proposal<>(system, values, plan.get()));
        } catch (Violation violation) {
            // The grader would take a failure right after a measurement to be about instructions, and blame a line.
            P _ = system.planner().apply(solution, workload);
            throw violation;
        }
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
                Charts.ofFailure(system.title(), system.describe(values, 0), scenario, run);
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

    private Violation violation(String what, Breach breach, String details) {
        String statement = FixedText.of(system.title(), ": ", what);
        Violation violation = Violation.of(
                breach.rule(),
                statement,
                "%s %s\nWorkload: %s\n%s".formatted(statement, details, system.describe(values), plan));
        return breach.hint().map(violation::withHint).orElse(violation);
    }
}
