package dev.assay.grader.course;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How a roster from the command line differs from earlier readings of the same file.
 *
 * @param number the number of its run; 0 before it is stored
 * @param replaced earlier rows that it corrects; they no longer count
 * @param absent earlier rows that it no longer has; they still count
 */
public record RosterChanges(long number, List<Reading.Row> replaced, List<Reading.Row> absent) {
    static RosterChanges between(List<Reading.Row> earlier, List<Reading.Row> own) {
        Map<String, List<Reading.Row>> byAccount =
                own.stream().filter(Reading.Row::isReceived).collect(Collectors.groupingBy(Reading.Row::account));
        Set<List<String>> files =
                own.stream().map(row -> List.of(row.origin(), row.submission())).collect(Collectors.toSet());
        Set<Reading.Row> replaced = new LinkedHashSet<>();
        Set<Reading.Row> absent = new LinkedHashSet<>();
        for (Reading.Row old : earlier) {
            List<Reading.Row> now = byAccount.getOrDefault(old.account(), List.of());
            if (!old.isReceived() || now.stream().map(Reading.Row::attempt).anyMatch(old.attempt()::equals)) {
                continue;
            }
            boolean isGone = now.stream().noneMatch(row -> row.submission().equals(old.submission()));
            boolean isReassigned = isGone && !now.isEmpty() && files.contains(List.of(old.origin(), old.submission()));
            if (isReassigned || now.stream().anyMatch(row -> corrects(row, old))) {
                replaced.add(old);
            } else if (isGone) {
                absent.add(old);
            }
        }
        return new RosterChanges(0, List.copyOf(replaced), List.copyOf(absent));
    }

    /** The same sources at another time, or other sources at the same time. */
    private static boolean corrects(Reading.Row row, Reading.Row old) {
        return old.submittedAt().isPresent()
                && row.submittedAt().isPresent()
                && (row.submission().equals(old.submission())
                        || row.submittedAt().equals(old.submittedAt()));
    }
}
