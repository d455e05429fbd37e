package dev.assay.labs.mapreduce.testbed;

import dev.assay.labs.mapreduce.Pair;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A job with its inputs.
 *
 * @param inputs the pairs of each input file
 * @param partitions how many outputs there are, at least 1
 * @param map what {@code Job.map} gives
 * @param reduce what {@code Job.reduce} gives
 * @param mapMillis how long a call of map takes, by its key; at least 0
 * @param reduceMillis likewise for reduce
 */
public record Workload(
        List<List<Pair>> inputs,
        int partitions,
        BiFunction<String, String, List<Pair>> map,
        BiFunction<String, List<String>, String> reduce,
        ToLongFunction<String> mapMillis,
        ToLongFunction<String> reduceMillis) {
    /** A key whose hash code is the least int, of which Math.abs is negative. */
    public static final String LEAST_HASH = "polygenelubricants";

    /** Texts that are empty, have equal hash codes, contain separators, or differ only in case or blanks. */
    public static final List<String> AWKWARD_TEXTS =
            List.of("b", "", "a b", "a", " a", "A", "Aa", "BB", "9", "10", "a\tb\n", "a,b:c=d", "ä");

    /** A reduce that shows all of its values, whatever their order. */
    public static String joined(List<String> values) {
        return values.stream().sorted().collect(Collectors.joining("+"));
    }

    /**
     * Counts words, and takes no time.
     *
     * @param texts one for each input; each line is a pair, with a key such as {@code 2:0} for line 0 of text 2
     */
    public static Workload wordCount(int partitions, String... texts) {
        List<List<Pair>> inputs = new ArrayList<>();
        for (String text : texts) {
            List<Pair> lines = new ArrayList<>();
            text.lines().forEach(line -> lines.add(new Pair(inputs.size() + ":" + lines.size(), line)));
            inputs.add(lines);
        }
        return new Workload(inputs, partitions, (_, line) -> eachWord(line, "1"),
                (_, ones) -> Integer.toString(ones.size()), _ -> 0, _ -> 0);
    }

    /** One pair for each word of a line, all with the same value. */
    public static List<Pair> eachWord(String line, String value) {
        return Stream.of(line.split(" ")).filter(word -> !word.isEmpty()).map(word -> new Pair(word, value)).toList();
    }

    /** A line of so many different words: {@code w0 w1 w2}. */
    public static String words(int count) {
        return String.join(" ", numbered("w", count, ""));
    }

    /** So many names that differ in a number, from 0. */
    public static List<String> numbered(String prefix, int count, String suffix) {
        return IntStream.range(0, count).mapToObj(number -> prefix + number + suffix).toList();
    }

    /** The same with other inputs. */
    public Workload withInputs(List<List<Pair>> others) {
        return new Workload(others, partitions, map, reduce, mapMillis, reduceMillis);
    }

    /** The same with other functions. */
    public Workload withFunctions(
            BiFunction<String, String, List<Pair>> otherMap, BiFunction<String, List<String>, String> otherReduce) {
        return new Workload(inputs, partitions, otherMap, otherReduce, mapMillis, reduceMillis);
    }

    /** The same with other durations of a call, in milliseconds. */
    public Workload withMillis(ToLongFunction<String> ofMap, ToLongFunction<String> ofReduce) {
        return new Workload(inputs, partitions, map, reduce, ofMap, ofReduce);
    }

    /** What one process computes by itself, by key. */
    SortedMap<String, String> sequentialResult() {
        SortedMap<String, String> result = new TreeMap<>();
        inputs.stream()
                .flatMap(List::stream)
                .flatMap(pair -> map.apply(pair.key(), pair.value()).stream())
                .collect(Collectors.groupingBy(Pair::key, Collectors.mapping(Pair::value, Collectors.toList())))
                .forEach((key, values) -> result.put(key, reduce.apply(key, values)));
        return result;
    }
}
