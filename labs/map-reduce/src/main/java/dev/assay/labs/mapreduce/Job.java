package dev.assay.labs.mapreduce;

import java.util.List;

/**
 * The computation, which the tests provide. Both functions may take many seconds, and may return a different result
 * each time they are called. They never throw. Source: Dean and Ghemawat, "MapReduce", OSDI 2004.
 */
public interface Job {
    /**
     * A map task calls this once for each pair of its input.
     *
     * @return any number of pairs, in a list that cannot be changed; equal pairs all count
     */
    List<Pair> map(String key, String value);

    /**
     * A reduce task calls this once for each key of its partition. Nothing else calls it.
     *
     * @param values all values that the maps have produced for this key, in any order
     * @return the key's value in the output, even if it is empty
     */
    String reduce(String key, List<String> values);
}
