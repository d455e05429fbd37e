package dev.assay.grader.course.grading;

import dev.assay.grader.core.Grader;
import dev.assay.grader.core.Grader.Graded;
import dev.assay.grader.core.RunReport;
import dev.assay.grader.core.score.Audience;
import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.core.score.Points;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.course.ProcessEnd;
import dev.assay.grader.course.grading.ClassGrading.Result;
import dev.assay.grader.course.grading.ClassGrading.Status;
import dev.assay.grader.course.model.DesignVersion;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.GradeKey;
import dev.assay.grader.course.model.Receipt;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.StoredGrade;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.model.Upload;
import dev.assay.grader.course.model.UploadIdentity;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.store.DesignAnswers;
import dev.assay.grader.course.store.History;
import dev.assay.grader.input.intake.DiskFailure;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.Rejected;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.io.Sha256;
import dev.assay.grader.input.io.UserFacingException;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.reports.ScoreJson;
import dev.assay.grader.sandbox.examine.ExaminationResult;
import dev.assay.grader.sandbox.examine.Outcome;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Grades one submission and puts the grade into the store: for runs over a class, for workers, and for regrades. */
final class SubmissionGrading {
    private final String name;
    private final Lab lab;
    private final Grader grader;
    private final ClassStore store;
    private final GradeInputs identity;
    private final Intake intake;
    private final String resources;

    SubmissionGrading(Assignment assignment, Grader grader, ClassStore store) {
        this.name = assignment.name();
        this.lab = assignment.lab();
        this.grader = grader;
        this.store = store;
        this.identity = grader.identity(lab);
        Optional<String> published = store.history().setting(name, Setting.PUBLISHED_RESOURCES);
        this.resources = published.map(SubmissionGrading::seal).orElse("");
        this.intake = store.keepingTexts(grader.intake(lab)).acceptingResources(Set.copyOf(Setting.words(published)));
    }

    /** What a grade that is made now depends on beside the submission. */
    GradeInputs identity() {
        return identity;
    }

    /** What the intake has left out of a submission, for the instructor; empty if nothing. */
    private static String notes(SubmittedSources submission) {
        return submission.notes().stream()
                .map(note -> (note.file().isEmpty() ? "" : note.file() + ": ") + note.message())
                .collect(Collectors.joining("; "));
    }

    /**
     * Reads an upload, unless its account has uploaded the same files before and they had sources. What was found is
     * stored as a seal, the receipt and the notes. The seal does not fit after damage, or with another lab or grader.
     */
    Result receive(Upload upload) {
        Optional<String> files = intake.fingerprint(upload.path());
        Optional<String> setting = files.map(
                all -> History.UPLOAD + seal(all + upload.stored("").isMarkedLate() + upload.student().id()));
        String rules = identity.labKey() + identity.graderVersion() + identity.jdk() + intake.expected().assigned() + resources
                + setting.orElse("");
        String[] known = setting.flatMap(key -> store.history().setting(name, key)).orElse("").split("\n", 3);
        if (known.length == 3 && known[0].equals(seal(rules + known[1] + "\n" + known[2]))) {
            Receipt receipt = Receipt.of(new Fact("", Fact.Kind.RECEIPT, known[1]));
            Submission row = upload.stored(receipt.digest());
            return new Result(upload.student(), row, Status.RECEIVED, known[2], Optional.of(receipt.reissued(row, receipt.identity())));
        }
        Result result = read(upload);
        // The files may have changed while they were read.
        if (setting.isPresent() && result.submission().wasRead() && files.equals(intake.fingerprint(upload.path()))) {
            String found = result.receipt().orElseThrow().fact("").value() + "\n" + result.message().replace('\0', ' ');
            store.history().record(name, setting.get(), seal(rules + found) + "\n" + found);
        }
        return result;
    }

    private static String seal(String text) {
        return Sha256.hex(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Stores a submission's sources, and the other files that may have some of the work. */
    private Result read(Upload upload) {
        try {
            Intake.Received received = intake.receive(upload.path());
            Optional<SubmittedSources> sources = received.sources();
            sources.ifPresent(store::keep);
            received.report().copies().forEach(copy -> store.keep(copy.sources()));
            Submission stored = upload.stored(
                    sources.isPresent() ? sources.get().digest() : scoreUnreadable(upload, received.report().upload()));
            String leftOut = store.leftOutFiles().keep(stored.account(), received.report().leftOut());
            Receipt receipt = Receipt.of(stored, received.report(), leftOut);
            keepWritings(upload, stored, receipt.identity());
            return new Result(upload.student(), stored, Status.RECEIVED, sources.map(SubmissionGrading::notes).orElse(""),
                    Optional.of(receipt));
        } catch (Rejected gone) {
            DiskFailure.throwIfCauseOf(gone);
            ProcessEnd.stopIfNear();
            return Result.unreceived(upload, Status.MISSING, gone.getMessage());
        }
    }

    /** Markers read an upload's design answer and documents. Commits have no hash, and their answers are stored later. */
    private void keepWritings(Upload upload, Submission stored, UploadIdentity identity) throws Rejected {
        if (identity.hash().isEmpty()) {
            return;
        }
        Intake.Writings found = intake.writings(upload.path());
        DesignAnswers answers = store.designAnswers();
        Map<String, String> digests = Map.of(
                identity.hash(), answers.keep(found.design()),
                DesignVersion.originOfDocuments(identity), found.others().files().isEmpty() ? "" : answers.keep(found.others()));
        answers.add(name, digests.keySet().stream()
                .filter(origin -> !digests.get(origin).isEmpty())
                .map(origin -> new DesignVersion(stored.account(), origin, Optional.empty(), digests.get(origin)))
                .toList());
    }

    /** An upload without sources gets its score at once. Returns the digest under which that is stored. */
    private String scoreUnreadable(Upload upload, String hash) throws Rejected {
        ProcessEnd.stopIfNear();
        Graded.Verdict verdict = verdict(grader.grade(lab, upload.path(), Grader.Watcher.NOBODY));
        byte[] json = ScoreJson.bytes(verdict.card());
        // Different uploads can have the same error report, and must not share corrections.
        byte[] unique = (new String(json, StandardCharsets.UTF_8) + hash).getBytes(StandardCharsets.UTF_8);
        GradeKey key = new GradeKey(Submission.UNREAD + Sha256.hex(unique), identity);
        storeVerdict(key, verdict, json);
        return key.submission();
    }

    /** Whether a submission has sources, and no score that could be reused. */
    boolean needsGrading(Result received) {
        return received.submission().wasRead()
                && store.reusableScore(new GradeKey(received.submission().digest(), identity))
                        .isEmpty();
    }

    /** Grades a submission unless the store has its score, and makes that score count. */
    Result grade(Result received) {
        if (received.status() != Status.RECEIVED) {
            return received;
        }
        String digest = received.submission().digest();
        if (!received.submission().wasRead()) {
            return file(received, store.keyOfUnreadable(digest).orElseThrow());
        }
        GradeKey key = new GradeKey(digest, identity);
        if (!needsGrading(received)) {
            file(received, key);
            return received.with(Status.KNOWN, received.message());
        }
        Graded.Verdict verdict = verdictOn(digest);
        byte[] json = ScoreJson.bytes(verdict.card());
        Optional<byte[]> first = store.score(key)
                .filter(stored -> verdict.card().lab().canVary() && !StoredScore.read(stored).dependsOnMachine());
        if (first.isPresent()) {
            Result kept = file(received, key);
            return StoredScore.read(first.get()).score() == verdict.card().score()
                    ? kept
                    : received.with(Status.DIFFERENT,
                            "scored %s this time; results can vary in the standard runtime, and the first one counts"
                                    .formatted(Points.words(verdict.card().score())));
        }
        boolean isAsBefore = storeVerdict(key, verdict, json);
        store.note(name, received.submission(), key, json);
        return isAsBefore
                ? received.graded(json)
                : received.with(Status.DIFFERENT,
                        "the same submission, lab and grader gave two different scores");
    }

    /** Makes a stored score count for a submission. */
    Result file(Result received, GradeKey key) {
        Optional<byte[]> json = store.score(key);
        if (json.isEmpty()) {
            return received.with(Status.TROUBLE,
                    "no worker could grade it; see the workers' output for the reason");
        }
        store.note(name, received.submission(), key, json.get());
        return received.graded(json.get());
    }

    /**
     * Grades a submission that is in the store, unless its grade is there, too.
     *
     * @throws UserFacingException if Assay fails and there is no grade
     */
    void gradeStored(GradingQueue.Job job) {
        if (store.reusableScore(job.key()).isEmpty()) {
            Graded.Verdict verdict = verdictOn(job.submission());
            storeVerdict(job.key(), verdict, ScoreJson.bytes(verdict.card()));
        }
    }

    private Graded.Verdict verdictOn(String digest) {
        SubmittedSources submission = store.submission(digest).orElseThrow(
                () -> new UserFacingException("submission " + digest + " is not in the grade database", null));
        return verdict(grader.grade(lab, submission, Grader.Watcher.NOBODY));
    }

    private static Graded.Verdict verdict(Graded graded) {
        return switch (graded) {
            case Graded.Trouble trouble -> throw new UserFacingException(trouble.message(), null);
            case Graded.Verdict verdict -> verdict;
        };
    }

    /** @return whether the store had no other grade for the same key */
    private boolean storeVerdict(GradeKey key, Graded.Verdict verdict, byte[] scoreJson) {
        Map<String, String> chains = new TreeMap<>();
        verdict.traces().forEach((test, trace) -> chains.put(test, CausalChain.of(trace.run())));
        // The recordings go first: who finds the grade finds them, too.
        Scorecard told = Audience.STUDENT_FULL.of(verdict.card(), lab.manifest());
        store.recordings().keep(key, Audience.STUDENT_FULL.of(told, verdict.traces()));
        return store.keep(key, scoreJson, cost(verdict.run()), chains);
    }

    private static StoredGrade.Cost cost(RunReport run) {
        long millis = run.steps().stream().mapToLong(RunReport.Step::wallMillis).sum();
        long fuel = run.examined()
                .filter(ExaminationResult.Outcomes.class::isInstance)
                .map(ExaminationResult.Outcomes.class::cast)
                .map(outcomes -> outcomes.outcomes().stream().mapToLong(Outcome::fuelSpent).sum())
                .orElse(0L);
        return new StoredGrade.Cost(millis, fuel);
    }
}
