package dev.assay.labs.capacity.testbed;

import java.util.List;
import java.util.stream.Stream;

/**
 * A workload with its prices, in dollars a month.
 *
 * @param values those of the case's inputs
 * @param strictTarget the target for the same workload with strict promises
 */
public record Row(List<Double> values, double budget, double target, double strictTarget) {
    /** Reads a row from each line, which has the values and then the three prices, separated by spaces. */
    public static List<Row> parse(String table) {
        return table.lines().map(Row::parseLine).toList();
    }

    private static Row parseLine(String line) {
        List<Double> numbers =
                Stream.of(line.split(" ", -1)).map(Double::valueOf).toList();
        int prices = numbers.size() - 3;
        return new Row(
                numbers.subList(0, prices), numbers.get(prices), numbers.get(prices + 1), numbers.get(prices + 2));
    }
}
