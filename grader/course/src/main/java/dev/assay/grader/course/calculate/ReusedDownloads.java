package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.Submission;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds a download, worksheet or roster of one assignment that was also read for another. Equal code alone proves
 * nothing, because a student who has finished early submits it again.
 *
 * @param labs all assignments, in the order in which they are due
 */
record ReusedDownloads(Ledger ledger, List<String> labs, String labId) {
    /** An upload with the time or number that its platform gave it. */
    private record Receipt(Submission.Key key, long number) {
        static Receipt of(Attempt attempt) {
            return new Receipt(attempt.stored().key(), attempt.stored().sequence());
        }

        boolean isUnique() {
            return key.submittedAt().isPresent() || number > 0;
        }
    }

    void check(List<Mark> marks, Problems problems) {
        Map<Run, List<String>> students = new LinkedHashMap<>();
        // Checkpoints are meant to share repositories.
        marks.forEach(mark -> mark.attempt()
                .filter(one ->
                        !LabChecks.isCommit(one) && !one.provenance().run().onlyAdds())
                // What an erased teammate has left is in no run that could be withdrawn.
                .filter(one -> one.provenance().run().number() > 0 || !ledger.isUploadedTo(labId))
                .ifPresent(one -> students.computeIfAbsent(one.provenance().run(), _ -> new ArrayList<>())
                        .add(mark.student().id())));
        students.forEach((run, affected) -> labs.stream()
                .filter(other -> !other.equals(labId) && isReused(run, other))
                .forEach(other -> problems.add(
                        ProblemType.REUSED_DOWNLOAD,
                        labId,
                        affected,
                        "%s, also read for %s [assay class withdraw --run %d --reason Reused]"
                                .formatted(run.source().name(), other, run.number()),
                        Evidence.of(other, run.source().name()))));
    }

    private boolean isReused(Run run, String other) {
        List<Attempt> own = ledger.attempts(labId).stream()
                .filter(one -> one.provenance().run().equals(run))
                .toList();
        Set<Receipt> receipts = own.stream().map(Receipt::of).collect(Collectors.toSet());
        boolean isRoster = own.stream().anyMatch(one -> one.stored().line() > 0);
        // An instructor may keep one roster or folder for several assignments, but a platform's download is for one.
        if ((isRoster || receipts.stream().noneMatch(Receipt::isUnique))
                && ledger.runs(other).stream()
                        .anyMatch(one -> one.source().name().equals(run.source().name()))) {
            return false;
        }
        long firstThere = firstWithSameFile(other, run);
        if (labs.indexOf(labId) < labs.indexOf(other)) {
            return firstThere < firstWithSameFile(labId, run);
        }
        long shared = ledger.attempts(other).stream()
                .map(Receipt::of)
                .filter(one -> one.isUnique() && receipts.contains(one))
                .distinct()
                .count();
        // Canvas lets a student attach an earlier upload again, and a roster may repeat earlier rows beside new ones.
        return firstThere < Long.MAX_VALUE || shared == receipts.size() || (shared > 1 && !isRoster);
    }

    /** The number of an assignment's first run with this run's download or worksheet; the largest long if none. */
    private long firstWithSameFile(String name, Run run) {
        Source.Digests own = run.source().digests();
        return ledger.runs(name).stream()
                .filter(one -> (!own.files().isEmpty()
                                && own.files().equals(one.source().digests().files()))
                        || (!own.worksheet().isEmpty()
                                && own.worksheet().equals(one.source().digests().worksheet())))
                .mapToLong(Run::number)
                .min()
                .orElse(Long.MAX_VALUE);
    }
}
