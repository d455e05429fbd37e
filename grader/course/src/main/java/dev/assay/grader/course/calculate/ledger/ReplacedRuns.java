package dev.assay.grader.course.calculate.ledger;

import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Source;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides which runs a later reading has replaced as a whole. Class lists are replaced row by row, in {@link Facts}. */
final class ReplacedRuns {
    private ReplacedRuns() {}

    /**
     * The numbers of the replaced runs.
     *
     * @param runs those that are not withdrawn, oldest first
     * @param latestRevisions the numbers of the revisions that count
     */
    static Set<Long> among(List<Run> runs, Set<Long> latestRevisions) {
        Set<Long> replaced = new HashSet<>();
        for (Run run : runs) {
            if (run.is(Source.Role.GROUPS) || run.is(Source.Role.ROSTER)) {
                if (!latestRevisions.contains(run.revision())) {
                    replaced.add(run.number());
                }
                run.source().ofSameFile(runs).stream()
                        .filter(other -> other.is(Source.Role.COMMAND) && other.number() < run.number())
                        .forEach(other -> replaced.add(other.number()));
            } else if (run.is(Source.Role.COMMAND)
                    && run.labId().isEmpty()
                    && run.source().name().equals("link")) {
                // Version 0.1.0 stored the alias of a link as a run, which outlived an undo of the link.
                replaced.add(run.number());
            }
        }
        runs.stream()
                .filter(run -> run.is(Source.Role.DOWNLOAD)
                        && !run.source().digests().files().isEmpty())
                .collect(Collectors.groupingBy(Run::labId))
                .values()
                .forEach(downloads -> addRereadDownloads(downloads, replaced));
        return replaced;
    }

    private static void addRereadDownloads(List<Run> downloads, Set<Long> replaced) {
        Map<String, Run> byFiles = new HashMap<>();
        Run previous = null;
        for (int i = 0; i < downloads.size(); i++) {
            Run run = downloads.get(i);
            if (previous != null
                    && i + 1 < downloads.size()
                    && hasNextWorksheet(
                            previous.source().digests(),
                            run.source().digests(),
                            downloads.get(i + 1).source().digests())) {
                replaced.add(run.number());
            } else {
                Optional.ofNullable(byFiles.put(run.source().digests().files(), run))
                        .ifPresent(same -> replaced.add(same.number()));
                previous = run;
            }
        }
    }

    /** Whether a reading paired the previous download with the worksheet that belongs to the next one. */
    private static boolean hasNextWorksheet(Source.Digests previous, Source.Digests own, Source.Digests next) {
        return own.files().equals(previous.files())
                && own.options().equals(previous.options())
                && !previous.worksheet().isEmpty()
                && !own.files().equals(next.files())
                && own.worksheet().equals(next.worksheet());
    }
}
