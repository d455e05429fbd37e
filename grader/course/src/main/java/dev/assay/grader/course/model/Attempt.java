package dev.assay.grader.course.model;

import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.input.io.Sha256;
import dev.assay.grader.input.lab.LabManifest;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A graded submission as it counts for one student, with the instructor's decisions about it.
 *
 * @param stored its account is the student's, a teammate's or a group's, and its time is the one that the source gave
 * @param retiming the action that changed its time; empty if none did
 * @param withdrawal the action that withdrew it; empty if it counts
 * @param corrections those that count, the latest last: at most one for each test, and one for the sum
 * @param receipt empty for a push, and for an upload that was stored without one
 * @param repair the one in force; {@code grade} is then that of the repaired sources
 * @param upload the {@linkplain UploadIdentity#key key} that separates it from other attempts with the same sources
 * @param copyScores the scores of those spare copies that the same version of the lab has graded; never for students
 */
public record Attempt(
        Student student,
        Submission stored,
        StoredGrade grade,
        Provenance provenance,
        Optional<Entry> retiming,
        Optional<Entry> withdrawal,
        List<Correction> corrections,
        Optional<Receipt> receipt,
        Optional<Decision.Repair> repair,
        String upload,
        Map<Receipt.Copy, StoredScore> copyScores) {
    /** How a withdrawal or retiming that is stored under this account refers to it. */
    public Decision.SubmissionRef reference(String labId, String account) {
        return new Decision.SubmissionRef(
                labId, account, digest(), storedAt(), storedAt().isEmpty() ? upload : "");
    }

    /** The other versions of the work in its upload. A repair does not change them. */
    public List<Receipt.Copy> copies() {
        return receipt.map(Receipt::copies).orElse(List.of());
    }

    /** The submission whose score counts: its own, or that of its repair. */
    public Submission graded() {
        return repair.map(Submission::ofRepair).orElse(stored);
    }

    /** Identifies what the student uploaded; see {@link Receipt#work}. */
    public String work() {
        return Receipt.work(stored, receipt);
    }

    /** Whether it has the sources of an earlier attempt, and another design answer. */
    public boolean changesOnlyDesignOf(Attempt earlier) {
        return digest().equals(earlier.digest())
                && !identity().design().equals(earlier.identity().design());
    }

    /** Whether it was uploaded to the course's server, which shows the student its result. */
    public boolean isServerUpload() {
        return provenance.run().is(Source.Role.UPLOADS);
    }

    /** Whether its upload has a design answer, and nothing that could be code. */
    public boolean isDesignAlone() {
        return !graded().wasRead()
                && receipt.filter(one -> !one.identity().design().isEmpty()
                                && one.doubts().isEmpty())
                        .isPresent();
    }

    /** The identity of its upload; {@link UploadIdentity#UNKNOWN} if it has no receipt. */
    public UploadIdentity identity() {
        return receipt.map(Receipt::identity).orElse(UploadIdentity.UNKNOWN);
    }

    /** An attempt that was never submitted, such as the work on a branch, as it would count. */
    public static Attempt hypothetical(Student student, String digest, Instant time, StoredScore score) {
        Run run = new Run(0, Source.of("", Source.Role.COMMAND, "", Optional.empty()), 0, Optional.of(time), true, 0);
        GradeKey key = new GradeKey(digest, GradeInputs.ofKey("", "", ""));
        return new Attempt(
                student,
                new Submission(student.id(), digest, Optional.of(time), "git:", 0, 0),
                new StoredGrade(key, "", score, new StoredGrade.Cost(0, 0), Map.of()),
                new Provenance(run, run, false, Optional.empty(), false, false),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                "",
                Map.of());
    }

    /** The attempt as it would be with other corrections. */
    public Attempt withCorrections(List<Correction> others) {
        return with(score(), others, retiming);
    }

    /** The attempt as it would be if it had been submitted at another time. */
    public Attempt at(Instant time) {
        Decision retime = new Decision.Retime(reference("", stored.account()), time);
        return with(score(), corrections, Optional.of(new Entry(0, time, "", retime)));
    }

    /** Whether both stand for the same upload or commit, whatever their scores and decisions are. */
    public boolean isSameAs(Attempt other) {
        return stored.equals(other.stored) && upload.equals(other.upload);
    }

    /** The attempt as it would be with another computed score. */
    public Attempt withScore(StoredScore other) {
        return with(other, corrections, retiming);
    }

    private Attempt with(StoredScore score, List<Correction> kept, Optional<Entry> time) {
        return new Attempt(
                student,
                stored,
                new StoredGrade(grade.key(), grade.digest(), score, grade.cost(), grade.chains()),
                provenance,
                time,
                withdrawal,
                kept,
                receipt,
                repair,
                upload,
                copyScores);
    }

    /** A digest of its student, graded sources and corrections. While it is the same, only a regrade changes the points. */
    public String fingerprint() {
        List<Long> decisions = corrections.stream().map(Correction::number).toList();
        return Sha256.hex((graded().digest() + decisions + student.id()).getBytes(StandardCharsets.UTF_8));
    }

    /** The digest of its sources. */
    public String digest() {
        return stored.digest();
    }

    /** The file or path as the source named it; empty if unknown. */
    public String origin() {
        return stored.origin();
    }

    /** Its time as the source gave it. */
    public Optional<Instant> storedAt() {
        return stored.submittedAt();
    }

    /** What was computed, whatever was corrected. */
    public StoredScore score() {
        return grade.score();
    }

    /** Its time after the instructor's corrections; empty if it has none. */
    public Optional<Instant> submittedAt() {
        return retiming.map(entry -> ((Decision.Retime) entry.decision()).time())
                .or(stored::submittedAt);
    }

    /** The roster and its row, or the download and its entry. */
    public String source() {
        String file = provenance.run().source().name();
        return stored.line() > 0 || stored.origin().isEmpty()
                ? new Place(file, stored.line()).toString()
                : file + ", " + stored.origin();
    }
    /**
     * The hundredths of a point that count: what was computed, or what it was corrected to. Who has corrected the sum
     * has decided about all tests.
     */
    public int points() {
        return scaledPoints(LabManifest.MAX_POINTS, 0);
    }

    /** Its {@link #points} after a penalty, if a full score is worth {@code scale}. A {@link Share} is rounded only once. */
    public int scaledPoints(int scale, int penaltyPercent) {
        double exact = correctedSum().orElseGet(() -> Math.max(sumOfTests(), floor().orElse(0.0)));
        double penalized = exact * (100 - penaltyPercent) / 100;
        boolean hasShare = corrections.stream().anyMatch(one -> one.share().isPresent());
        return Share.scaled(hasShare ? penalized : (double) Math.round(penalized), scale);
    }

    private double sumOfTests() {
        return score().score()
                + corrections.stream().mapToDouble(this::difference).sum();
    }

    private Optional<Double> floor() {
        return corrections.stream().filter(Correction::isFloor).findFirst().map(Correction::exactPoints);
    }

    /** Whether staff have kept an earlier score as a minimum. */
    public boolean hasFloor() {
        return floor().isPresent();
    }

    /** The tests that ran and failed, without those that a correction has given their full points. */
    public List<StoredScore.Test> failures() {
        return score().tests().stream()
                .filter(test -> score().isGraded() && test.ranAndFailed())
                .filter(test -> corrections.stream()
                        .filter(one -> one.testId().equals(Optional.of(test.id())))
                        .noneMatch(one -> Math.round(one.exactPoints()) >= test.max()))
                .toList();
    }

    /** Whether a kept score counts, because the tests give less. */
    public boolean isAtFloor() {
        return floor().filter(kept -> kept > sumOfTests()).isPresent();
    }

    /** Its corrections, without a kept score that the tests reach. */
    public List<Correction> effectiveCorrections() {
        return corrections.stream().filter(one -> !one.isFloor() || isAtFloor()).toList();
    }

    /** Whether it has points that say something: it was graded, or somebody has decided what it is worth. */
    public boolean hasPoints() {
        return score().isGraded() || correctedSum().isPresent() || isAtFloor();
    }

    /** The points of each part of its scorecard after the corrections of tests, if a full score is worth {@code scale}; empty if the total is corrected. */
    public Map<String, Integer> pointsByPart(Scorecard card, int scale) {
        Map<String, Integer> parts = new LinkedHashMap<>();
        card.parts().stream().filter(part -> part.max() > 0).forEach(part -> {
            double corrected = card.tests().stream()
                    .filter(test -> test.part().equals(part.id()))
                    .flatMap(test ->
                            corrections.stream().filter(one -> one.testId().equals(Optional.of(test.id()))))
                    .mapToDouble(this::difference)
                    .sum();
            parts.put(part.id(), Share.scaled(part.score() + corrected, scale));
        });
        return correctedSum().isPresent() || isAtFloor() ? Map.of() : parts;
    }

    /** A test's points after its correction, if a full score is worth {@code scale}; empty if it has no result. */
    public Optional<Integer> pointsOfTest(String id, int scale) {
        double corrected = corrections.stream()
                .filter(one -> one.testId().equals(Optional.of(id)))
                .mapToDouble(this::difference)
                .sum();
        return score().test(id)
                .filter(_ -> score().isGraded())
                .map(test -> Share.scaled(test.score() + corrected, scale));
    }

    /** The total that an instructor has set, in hundredths of a point; empty if none has. A kept score sets none. */
    public Optional<Double> correctedSum() {
        return corrections.stream()
                .filter(one -> one.testId().isEmpty() && !one.isFloor())
                .findFirst()
                .map(Correction::exactPoints);
    }

    /** What the correction of a test changes; the lab may have got other tests and other points since then. */
    private double difference(Correction correction) {
        return correction
                .testId()
                .flatMap(score()::test)
                .map(test -> Math.min(correction.exactPoints(), test.max()) - test.score())
                .orElse(0.0);
    }
}
