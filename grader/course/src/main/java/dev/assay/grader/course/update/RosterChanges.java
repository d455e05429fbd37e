package dev.assay.grader.course.update;

import dev.assay.grader.course.model.Submission;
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
public record RosterChanges(long number, List<Submission> replaced, List<Submission> absent) {
    static RosterChanges between(List<Submission> earlier, List<Submission> own) {
        Map<String, List<Submission>> byAccount =
                own.stream().filter(Submission::isReceived).collect(Collectors.groupingBy(Submission::account));
        record File(String origin, String digest) {}
        Set<File> files =
                own.stream().map(row -> new File(row.origin(), row.digest())).collect(Collectors.toSet());
        Set<Submission> replaced = new LinkedHashSet<>();
        Set<Submission> absent = new LinkedHashSet<>();
        for (Submission old : earlier) {
            List<Submission> now = byAccount.getOrDefault(old.account(), List.of());
            if (!old.isReceived() || now.stream().map(Submission::key).anyMatch(old.key()::equals)) {
                continue;
            }
            boolean isGone = now.stream().noneMatch(row -> row.digest().equals(old.digest()));
            boolean isReassigned = isGone && !now.isEmpty() && files.contains(new File(old.origin(), old.digest()));
            if (isReassigned || now.stream().anyMatch(row -> corrects(row, old))) {
                replaced.add(old);
            } else if (isGone) {
                absent.add(old);
            }
        }
        return new RosterChanges(0, List.copyOf(replaced), List.copyOf(absent));
    }

    /** The same sources at another time, or other sources at the same time. */
    private static boolean corrects(Submission row, Submission old) {
        return old.submittedAt().isPresent()
                && row.submittedAt().isPresent()
                && (row.digest().equals(old.digest()) || row.submittedAt().equals(old.submittedAt()));
    }
}
