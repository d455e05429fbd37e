package dev.assay.grader.course.model;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a released grade was checked for, if that is less than Assay checks now.
 *
 * @param lastRun the number of the last run that was checked only in this way; 0 if there was none
 * @param causes the causes of doubt that were fully checked, under the names that acceptances store
 */
public record Checklist(long lastRun, Set<String> causes) {

    /** Reads a {@link #line}. */
    public static Checklist parse(String line) {
        List<String> words = List.of(line.split(" ", -1));
        return new Checklist(Long.parseLong(words.getFirst()), Set.copyOf(words.subList(1, words.size())));
    }

    /** Its line in {@link Setting#CHECKLISTS}. */
    public String line() {
        return lastRun + " " + String.join(" ", new TreeSet<>(causes));
    }
}
