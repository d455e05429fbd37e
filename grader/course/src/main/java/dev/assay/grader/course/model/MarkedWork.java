package dev.assay.grader.course.model;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Identifies what a marker has read. The same files under another time or account are the same work.
 *
 * @param sources the digest of the graded sources; empty if no attempt counts
 * @param design the digests of the stored versions that make up the design answer, newest first, and then those of the other documents
 */
public record MarkedWork(String sources, List<String> design) {
    /** Copies the list. */
    public MarkedWork {
        design = List.copyOf(design);
    }

    /** Reads what {@link #text} has written. */
    public static MarkedWork parse(String text) {
        List<String> parts = List.of(text.split(" ", -1));
        return new MarkedWork(parts.getFirst(), parts.subList(1, parts.size()));
    }

    /** One line, which is stored. */
    public String text() {
        return Stream.concat(Stream.of(sources), design.stream()).collect(Collectors.joining(" "));
    }
}
