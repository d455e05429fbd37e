package dev.assay.labs.capacity.testbed;

import dev.assay.exam.Plot;
import dev.assay.labs.capacity.Catalog;
import dev.assay.labs.capacity.model.Gauge;
import dev.assay.labs.capacity.model.Moment;
import dev.assay.labs.capacity.model.Run;
import dev.assay.labs.capacity.model.Scenario;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** Shows runs over time: as a table in a failure's message, and as plots in check.html. */
final class Charts {
    private static final List<Integer> MINUTES = List.of(4, 5, 6, 10, 14, 16, 29);

    /** Higher loads would flatten the rest of a plot. */
    private static final double MAX_PLOTTED_PERCENT = 400;

    private static final double MAX_PLOTTED_SECONDS = 3_600;

    private Charts() {}

    static String table(Run run) {
        StringBuilder table = new StringBuilder("  %-17s".formatted("minute"));
        MINUTES.forEach(minute -> table.append("%6d".formatted(minute)));
        for (Gauge gauge : run.gauges()) {
            table.append("\n  %-17s".formatted(gauge.label() + (gauge == Gauge.DELAY ? " s" : " %")));
            for (int minute : MINUTES) {
                double value = shown(run, gauge, minute * Moment.STEPS_PER_MINUTE);
                table.append(value > 9_999 ? " >9999" : "%6.0f".formatted(value));
            }
        }
        return table.toString();
    }

    /**
     * Plots what has gone wrong: the overloaded parts, the failed requests and the queue's delay. The titles name the
     * workload by its first input, because tests share a plot that has the same title.
     */
    static void ofFailure(String system, String firstInput, Scenario scenario, Run run) {
        String title = "%s, %s, %s: ".formatted(system, scenario.title(), firstInput);
        for (Gauge gauge : run.gauges()) {
            IntToDoubleFunction value = step -> shown(run, gauge, step);
            double max =
                    IntStream.range(0, Moment.STEPS).mapToDouble(value).max().orElseThrow();
            if (gauge.isLoad() && max > 100 * Catalog.MAX_LOAD) {
                loadPlot(title + "load in %")
                        .measure(label(gauge, max, MAX_PLOTTED_PERCENT), curve(value, MAX_PLOTTED_PERCENT));
            } else if (gauge == Gauge.FAILED && max > 0) {
                Plot.curves(title + "failures in %", "minute").measure(gauge.label(), curve(value, 100));
            } else if (gauge == Gauge.DELAY) {
                Plot.curves(title + "delay in s", "minute")
                        .measure(label(gauge, max, MAX_PLOTTED_SECONDS), curve(value, MAX_PLOTTED_SECONDS));
            }
        }
    }

    private static String label(Gauge gauge, double max, double maxPlotted) {
        return max > maxPlotted ? "%s, cut off at %,.0f".formatted(gauge.label(), maxPlotted) : gauge.label();
    }

    /** Plots the load of the busiest part in each scenario. */
    static void ofSuccess(String system, Map<Scenario, Run> runs) {
        Plot plot = loadPlot(system + ": the busiest part of the example, in %");
        runs.forEach((scenario, run) ->
                plot.measure(scenario.title(), curve(step -> highestLoad(run, step), MAX_PLOTTED_PERCENT)));
    }

    /** Plots the price of each plan as a percentage of its target. */
    static void ofPrices(String system, List<Double> percentages) {
        Plot.values("The price of each plan, in % of its target", "%")
                .against("target", points -> points.add(100))
                .measure(
                        system,
                        points -> percentages.forEach(percent -> points.add(Math.min(percent, MAX_PLOTTED_PERCENT))));
    }

    private static Plot loadPlot(String title) {
        return Plot.curves(title, "minute").against("limit", points -> {
            points.add(0, 100 * Catalog.MAX_LOAD);
            points.add(30, 100 * Catalog.MAX_LOAD);
        });
    }

    /** The disk does not change during a run, and would hide the curves below it. */
    private static double highestLoad(Run run, int step) {
        return run.gauges().stream()
                .filter(gauge -> gauge.isLoad() && gauge != Gauge.DISK)
                .mapToDouble(gauge -> shown(run, gauge, step))
                .max()
                .orElseThrow();
    }

    private static double shown(Run run, Gauge gauge, int step) {
        return run.value(gauge, step) * (gauge == Gauge.DELAY ? 1 : 100);
    }

    private static Consumer<Plot.Points> curve(IntToDoubleFunction valueInStep, double max) {
        return points -> {
            for (int step = 0; step < Moment.STEPS; step++) {
                points.add((double) step / Moment.STEPS_PER_MINUTE, Math.min(max, valueInStep.applyAsDouble(step)));
            }
        };
    }
}
