package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Receipt;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.StoredScore;
import java.util.List;
import java.util.Optional;

/** What the intake has found in one lab's attempts, and which assigned classes they lack. */
record UploadContents(Ledger ledger, String labId) {

    /** The assigned classes of which an attempt's upload has no trace. */
    List<String> unwritten(Attempt attempt) {
        return attempt.receipt()
                .map(Receipt::unwritten)
                .orElseGet(() -> Setting.words(ledger.setting(labId, Setting.audit(attempt.digest()))
                        .flatMap(text -> text.lines().findFirst())));
    }

    /** Whether an attempt is the untouched starter code. */
    static boolean isStarter(Attempt attempt) {
        return attempt.repair().isEmpty()
                && attempt.receipt().filter(Receipt::isStarter).isPresent();
    }

    /** Whether an attempt has sources of its own, but no assigned class, as another course's homework does. */
    boolean lacksAllClasses(Attempt attempt) {
        List<String> unwritten = unwritten(attempt);
        if (unwritten.isEmpty() || attempt.repair().isPresent() || isStarter(attempt)) {
            return false;
        }
        List<String> assigned = Setting.words(ledger.setting(labId, Setting.ASSIGNED_CLASSES));
        return !assigned.isEmpty() && unwritten.containsAll(assigned);
    }

    /**
     * An attempt as it counts. An upload to the server without any assigned class, such as an empty file, compiles, but
     * its score says nothing about the student's work. It therefore counts as one that cannot be graded.
     */
    Attempt asCounted(Attempt attempt) {
        StoredScore score = attempt.score();
        if (!attempt.isServerUpload() || !score.isGraded() || !lacksAllClasses(attempt)) {
            return attempt;
        }
        Optional<String> problem = Optional.of("it has none of the assigned classes");
        return attempt.withScore(
                new StoredScore(score.labTitle(), false, 0, score.max(), List.of(), problem, score.isMetered()));
    }

    /** Whether an attempt has sources that may be the student's work on this lab. */
    boolean isWork(Attempt attempt) {
        return attempt.graded().wasRead() && !isStarter(attempt) && !lacksAllClasses(attempt);
    }
}
