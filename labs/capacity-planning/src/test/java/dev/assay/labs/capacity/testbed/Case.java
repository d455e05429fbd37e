package dev.assay.labs.capacity.testbed;

import dev.assay.labs.capacity.CapacitySolution;
import dev.assay.labs.capacity.Demand;
import dev.assay.labs.capacity.Priced;
import dev.assay.labs.capacity.model.Model;
import dev.assay.labs.capacity.model.Scenario;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One system that students plan.
 *
 * @param inputs in the order of the workload's components
 * @param disturbances the scenarios besides the two peaks
 * @param workloads makes a workload from the values of its inputs
 * @param planner calls the solution
 * @param models describes a plan for the model
 */
public record Case<W extends Demand, P extends Priced>(
        String title,
        List<Input> inputs,
        List<Scenario> disturbances,
        Function<DoubleSupplier, W> workloads,
        BiFunction<CapacitySolution, W, P> planner,
        BiFunction<W, P, Model> models) {

    /** All of its scenarios, mildest first. */
    public List<Scenario> scenarios() {
        return Stream.concat(Stream.of(Scenario.PEAK, Scenario.YEAR), disturbances.stream())
                .toList();
    }

    /** The workload with these values of its inputs. */
    public W workload(List<Double> values) {
        if (values.size() != inputs.size()) {
            throw new IllegalArgumentException(title + " has " + inputs.size() + " inputs, not " + values.size());
        }
        return workloads.apply(values.iterator()::next);
    }

    /** The same values with strict promises. */
    public List<Double> strict(List<Double> values) {
        return IntStream.range(0, inputs.size())
                .mapToObj(i -> inputs.get(i).strict().orElse(values.get(i)))
                .toList();
    }

    /** The values with the names of their inputs. */
    String describe(List<Double> values) {
        return IntStream.range(0, inputs.size())
                .mapToObj(i -> describe(values, i))
                .collect(Collectors.joining(", "));
    }

    String describe(List<Double> values, int input) {
        return inputs.get(input).name() + "=" + number(values.get(input));
    }

    private static String number(double value) {
        return value >= 1_000
                ? "%,.0f".formatted(value).replace(',', '_')
                : BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
    }
}
