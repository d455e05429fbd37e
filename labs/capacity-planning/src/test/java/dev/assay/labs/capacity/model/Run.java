package dev.assay.labs.capacity.model;

import dev.assay.labs.capacity.Catalog;
import dev.assay.labs.capacity.Demand;
import dev.assay.simulator.FixedText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** The curves of one scenario, and the first rule that was broken in it. The run goes on after that. */
public final class Run {
    /** A plan that is exactly at a limit must not fail because of rounding. */
    private static final double TOLERANCE = 1e-6;

    private final Map<Gauge, double[]> curves = new EnumMap<>(Gauge.class);
    private Optional<Breach> breach = Optional.empty();

    private Run() {}

    /** Simulates all 30 minutes of a plan that has no {@linkplain Model#refusal refusal}. */
    public static Run of(Model model, Demand demand, Scenario scenario) {
        Run run = new Run();
        BiConsumer<Moment, Run> simulation = model.start();
        int step = 0;
        while (step < Moment.STEPS) {
            Moment now = new Moment(scenario, demand, step);
            simulation.accept(now, run);
            step = run.isSteady(now) ? run.repeat(step, now.nextChange()) : step + 1;
        }
        return run;
    }

    /** The gauges show all of the model's state. If a step has changed none, later ones under the same conditions will not. */
    private boolean isSteady(Moment now) {
        if (now.isChange()) {
            return false;
        }
        for (double[] curve : curves.values()) {
            if (curve[now.step()] != curve[now.step() - 1]) {
                return false;
            }
        }
        return true;
    }

    /** Extends the curves from a step to just before {@code end}, and returns {@code end}. */
    private int repeat(int step, int end) {
        curves.values().forEach(curve -> Arrays.fill(curve, step, end, curve[step]));
        return end;
    }

    /** Empty if the plan has survived. */
    public Optional<Breach> breach() {
        return breach;
    }

    /** The gauges of the parts that the plan has. */
    public Set<Gauge> gauges() {
        return Collections.unmodifiableSet(curves.keySet());
    }

    /** The value of one of the {@link #gauges} in a step from 0 to 179. It may be infinite. */
    public double value(Gauge gauge, int step) {
        return curves.get(gauge)[step];
    }

    static boolean exceeds(double value, double limit) {
        return value > limit * (1 + TOLERANCE);
    }

    void record(Moment now, Gauge gauge, double value) {
        curves.computeIfAbsent(gauge, _ -> new double[Moment.STEPS])[now.step()] = value;
    }

    void report(Supplier<Breach> found) {
        if (breach.isEmpty()) {
            breach = Optional.of(found.get());
        }
    }

    /** Records and returns the load of the busiest machine of a group, and reports it if it is above the limit. */
    double load(Moment now, Gauge gauge, List<Term> terms) {
        double load = sum(terms);
        record(now, gauge, load);
        if (exceeds(load, Catalog.MAX_LOAD)) {
            report(() -> overload(now, gauge, terms));
        }
        return load;
    }

    private static double sum(List<Term> terms) {
        double sum = 0;
        for (Term term : terms) {
            sum += term.load();
        }
        return sum;
    }

    private Breach overload(Moment now, Gauge gauge, List<Term> terms) {
        List<String> lines = new ArrayList<>(List.of("In minute %d, the busiest one had:".formatted(now.minute())));
        terms.forEach(term -> lines.add("  " + term));
        if (terms.size() > 1 && Double.isFinite(sum(terms))) {
            lines.add("  in all: %,.1f %%".formatted(100 * sum(terms)));
        }
        Term largest = Collections.max(terms, Comparator.comparingDouble(Term::load));
        return new Breach(
                "load",
                FixedText.of(gauge.resource(), " was more than 80 % used."),
                String.join("\n", lines),
                Optional.of(OverloadHints.of(now, gauge, largest, curves.containsKey(Gauge.DELAY))));
    }
}
