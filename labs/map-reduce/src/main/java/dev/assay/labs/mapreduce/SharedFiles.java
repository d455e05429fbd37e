package dev.assay.labs.mapreduce;

import java.util.List;

/**
 * The file system that all workers share. A file is a list of pairs. Every call is answered and is atomic, but a worker
 * can crash between any two calls. What it has written stays.
 *
 * <p>Any string is a valid name. Inputs have names like {@code text-0.in} and outputs like {@code result-0.out}; all
 * other names are yours to use, and you do not have to clean up. An input, an output that exists and a file that was
 * reported never change: no worker appends to them or renames them.
 */
public interface SharedFiles {
    /** How many pairs one {@link #append} takes at most. */
    int MOST_PAIRS = 20;

    /**
     * All pairs of a file in the order in which they were appended, in a list that cannot be changed.
     *
     * @throws IllegalArgumentException if there is no such file
     */
    List<Pair> read(String file);

    /**
     * Adds pairs at the end of a file. Creates the file if there is none, for an empty list too.
     *
     * @throws IllegalArgumentException if there are more than {@link #MOST_PAIRS}; then nothing has changed
     */
    void append(String file, List<Pair> pairs);

    /**
     * Renames a file atomically, unless a file with the new name exists.
     *
     * @return false if the name is taken; then nothing has changed
     * @throws IllegalArgumentException if there is no such file
     */
    boolean rename(String file, String name);
}
