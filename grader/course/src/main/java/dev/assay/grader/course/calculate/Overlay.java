package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.StoredGrade;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.input.io.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The spare copy of a resubmission that lacks some of the student's files: its sources over those of earlier uploads.
 *
 * <p>Suppose that a student uploads {@code Price} and {@code Stock}, then only a corrected {@code Stock}, and then only
 * a corrected {@code Price}. The overlay of the third attempt has both corrections. It reaches back to the first upload,
 * which is the latest with all assigned classes. A commit always has the whole project, and so has no overlay.
 *
 * @param earlier the uploads below the attempt, oldest first; at least one
 * @param restoresClass whether one of them has an assigned class that the attempt lacks
 */
public record Overlay(Attempt attempt, List<Attempt> earlier, boolean restoresClass) {

    /** Empty if the attempt is known to have all that the earlier uploads had. */
    static Optional<Overlay> of(Ledger ledger, Mark mark, Attempt attempt) {
        UploadContents uploads = new UploadContents(ledger, mark.labId());
        List<String> lacking = uploads.unwritten(attempt);
        // A receipt does not say whether an upload has the student's tests.
        boolean mayLackTests = ledger.setting(mark.labId(), Setting.TAKES_TESTS).isPresent();
        if ((lacking.isEmpty() && !mayLackTests) || !isUpload(attempt) || !uploads.isWork(attempt)) {
            return Optional.empty();
        }
        List<Attempt> all = mark.basis().standing().attempts();
        List<Attempt> earlier = new ArrayList<>();
        boolean restoresClass = false;
        for (Attempt one : all.subList(0, all.indexOf(attempt)).reversed()) {
            if (isUpload(one) && !UploadContents.isStarter(one) && !UntestedDoubts.cameTogether(attempt, one)) {
                earlier.addFirst(one);
                restoresClass |= !uploads.unwritten(one).containsAll(lacking);
                if (uploads.unwritten(one).isEmpty() && !mayLackTests) {
                    break;
                }
            }
        }
        return restoresClass || (mayLackTests && !earlier.isEmpty())
                ? Optional.of(new Overlay(attempt, earlier, restoresClass))
                : Optional.empty();
    }

    private static boolean isUpload(Attempt attempt) {
        return attempt.graded().wasRead() && attempt.receipt().isPresent() && !LabChecks.isCommit(attempt);
    }

    /** The digests of the sources to combine, with any repairs. Each replaces files of those before it. */
    public List<String> layers() {
        List<String> layers = new ArrayList<>();
        earlier.forEach(one -> layers.add(one.graded().digest()));
        layers.add(attempt.graded().digest());
        return layers;
    }

    /** The name of the setting with the digest of the combined sources. */
    public String setting() {
        return "overlay " + Sha256.hex(String.join(" ", layers()).getBytes(StandardCharsets.UTF_8));
    }

    /** The score of the combined sources; empty until the attempt's version of the lab has graded them. */
    public Optional<StoredScore> score(Ledger ledger, String labId) {
        Optional<String> sources = ledger.setting(labId, setting());
        if (sources.equals(Optional.of(attempt.graded().digest()))) {
            return Optional.of(attempt.score());
        }
        return sources.flatMap(digest -> ledger.tried(labId, Submission.ofCopy(attempt.stored(), digest)))
                .filter(tried -> attempt.grade()
                        .key()
                        .identity()
                        .hasSameLabAs(tried.key().identity()))
                .map(StoredGrade::score);
    }
}
