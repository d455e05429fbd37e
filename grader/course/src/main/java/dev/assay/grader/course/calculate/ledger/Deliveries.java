package dev.assay.grader.course.calculate.ledger;

import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Delivery;
import dev.assay.grader.course.model.Provenance;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Snapshot;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.Submission;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Decides which of the submissions that the runs of one lab have delivered still count, and which lack a score. */
final class Deliveries {
    private static final Run NO_RUN =
            new Run(0, Source.of("", Source.Role.COMMAND, "", Optional.empty()), 0, Optional.empty(), true, 0);

    private final Set<Long> withdrawn;
    private final Set<Long> replaced;
    private final Set<Long> reread = new HashSet<>();
    private final Set<Submission.Key> reassigned = new HashSet<>();
    private final Map<String, List<Delivery>> byAccount = new HashMap<>();
    private final Map<String, List<Delivery>> history = new HashMap<>();
    private final Receipts receipts;
    private final CloneReadings clones;
    private final Map<Slot, Delivery> firstInSlot = new HashMap<>();
    private final Map<Code, String> successors = new HashMap<>();
    private final List<Delivery> graded = new ArrayList<>();
    private final List<Submission> ungraded = new ArrayList<>();

    /** A path with the time, or the platform's number, under which it was delivered. */
    private record Slot(String account, String origin, Optional<Instant> time, long sequence) {
        static Slot of(Submission row) {
            return new Slot(row.account(), row.origin(), row.submittedAt(), row.sequence());
        }
    }

    private record Code(String account, String digest) {}

    /** @param runs all runs of the lab; the sets have the numbers of those that no longer count */
    Deliveries(
            Snapshot.Lab lab,
            List<Run> runs,
            Set<Long> withdrawn,
            Set<Long> replaced,
            Receipts receipts,
            CloneReadings clones) {
        this.clones = clones;
        this.withdrawn = withdrawn;
        this.replaced = replaced;
        this.receipts = receipts;
        runs.stream()
                .filter(run -> counts(run) && !run.onlyAdds())
                .forEach(run -> run.source().ofSameFile(runs).stream()
                        .map(Run::number)
                        .filter(number -> number < run.number())
                        .forEach(reread::add));
        // Without a time, only the upload's key separates two attempts with the same sources.
        Map<Submission.Key, Map<String, Delivery>> latest = new LinkedHashMap<>();
        for (Delivery one : lab.deliveries()) {
            Submission row = one.submission();
            boolean isRoster = one.run().is(Source.Role.ROSTER);
            String upload = row.submittedAt().isEmpty() ? receipts.upload(one) : "";
            latest.computeIfAbsent(row.key(), _ -> new LinkedHashMap<>())
                    .merge(upload, one, (old, next) -> supersedes(next, old) ? next : old);
            if (row.isReceived() && (isRoster || !withdrawn.contains(one.run().number()))) {
                firstInSlot.putIfAbsent(Slot.of(row), one);
            }
            if (!withdrawn.contains(one.run().number()) && row.isReceived()) {
                history.computeIfAbsent(row.account(), _ -> new ArrayList<>()).add(one);
            }
            if (!withdrawn.contains(one.run().number()) && (counts(one.run()) || !isRoster)) {
                byAccount.computeIfAbsent(row.account(), _ -> new ArrayList<>()).add(one);
            }
        }
        List<Delivery> distinct = latest.values().stream()
                .flatMap(uploads -> uploads.values().stream())
                .toList();
        findReassigned(distinct);
        distinct.stream()
                .filter(this::isDatedAgain)
                .forEach(one -> reassigned.add(one.submission().key()));
        record Moment(String account, Optional<Instant> time, String upload) {}
        Map<Moment, List<Delivery>> scored = new LinkedHashMap<>();
        for (Submission.Key key : lab.grades().keySet()) {
            if (key.isRepair()) {
                continue;
            }
            Submission bare = new Submission(key.account(), key.digest(), key.submittedAt(), "", 0, 0);
            for (Delivery one : latest.getOrDefault(key, Map.of("", new Delivery(NO_RUN, bare, 0, 0)))
                    .values()) {
                Moment moment = new Moment(key.account(), key.submittedAt(), receipts.upload(one));
                scored.computeIfAbsent(moment, _ -> new ArrayList<>()).add(one);
            }
            if (bare.isReceived()) {
                latest.remove(key);
            }
        }
        scored.values().forEach(this::addUpload);
        latest.values().stream()
                .flatMap(uploads -> uploads.values().stream())
                .filter(one -> isCurrent(one) && one.ordinal() > 0)
                .filter(one -> one.submission().isReceived()
                        || !reread.contains(one.run().number()))
                .forEach(one -> ungraded.add(one.submission()));
    }

    private boolean counts(Run run) {
        return !withdrawn.contains(run.number()) && !replaced.contains(run.number());
    }

    private boolean counts(Delivery delivery) {
        return counts(delivery.run()) && !delivery.isReplaced(withdrawn);
    }

    /** Reading an earlier upload of the same bytes again must not move the attempt back. */
    private boolean supersedes(Delivery next, Delivery old) {
        boolean isEarlier = counts(old) && next.submission().precedes(old.submission());
        return counts(next) && !isEarlier;
    }

    boolean isCurrent(Delivery latest) {
        return counts(latest) && !reassigned.contains(latest.submission().key());
    }

    /** The latest download that has an upload says whose it is. Gradescope lists a group's members in this way. */
    private void findReassigned(Collection<Delivery> latest) {
        record File(String origin, String digest, Optional<Instant> time) {}
        Function<Submission, File> file = row -> new File(row.origin(), row.digest(), row.submittedAt());
        List<Delivery> downloaded = latest.stream()
                .filter(one -> counts(one)
                        && one.run().is(Source.Role.DOWNLOAD)
                        && one.submission().submittedAt().isPresent())
                .toList();
        Map<File, Long> lastRun = new HashMap<>();
        downloaded.forEach(
                one -> lastRun.merge(file.apply(one.submission()), one.run().number(), Math::max));
        downloaded.stream()
                .filter(one ->
                        lastRun.get(file.apply(one.submission())) > one.run().number())
                .forEach(one -> reassigned.add(one.submission().key()));
    }

    /** Whether a shallow clone has supplied its time, and a later reading has found the commit that wrote its sources. */
    private boolean isDatedAgain(Delivery one) {
        Submission row = one.submission();
        return clones.undated(one.run(), row).isPresent()
                && of(row.account()).stream()
                        .filter(later -> counts(later)
                                && later.run().number() > one.run().number())
                        .map(Delivery::submission)
                        .filter(later -> later.digest().equals(row.digest()))
                        .flatMap(later -> later.submittedAt().stream())
                        .anyMatch(row.submittedAt().orElseThrow()::isAfter);
    }

    /**
     * Adds the scores of one upload. An unreadable one without a hash gets a new digest from every version of Assay,
     * so only its latest reading is an attempt.
     */
    private void addUpload(List<Delivery> readings) {
        Optional<Submission> last = readings.stream()
                .filter(one -> isCurrent(one) && one.submission().isReceived())
                .max(Comparator.comparingLong((Delivery one) -> one.run().number())
                        .thenComparingInt(Delivery::ordinal)
                        .thenComparing(one -> one.submission().wasRead()))
                .map(Delivery::submission);
        for (Delivery one : readings) {
            Submission row = one.submission();
            if (!row.isReceived()) {
                // Without ordinals, such a row marks an attempt that an interrupted run has not reached.
                if (isCurrent(one) && of(row.account()).stream().allMatch(other -> other.ordinal() == 0)) {
                    ungraded.add(row);
                }
            } else if (!row.wasRead() && !last.equals(Optional.of(row))) {
                last.filter(next -> !next.wasRead())
                        .ifPresent(next -> successors.put(new Code(row.account(), row.digest()), next.digest()));
            } else if (isCurrent(one)) {
                graded.add(one);
            }
        }
    }

    private List<Delivery> of(String account) {
        return byAccount.getOrDefault(account, List.of());
    }

    /** The digest under which a submission is known now. */
    String currentDigest(Decision.SubmissionRef submission) {
        return successors.getOrDefault(new Code(submission.account(), submission.digest()), submission.digest());
    }

    Provenance provenance(Delivery delivery) {
        Submission row = delivery.submission();
        List<Delivery> all = of(row.account());
        long first = all.stream()
                .filter(other -> other.submission().digest().equals(row.digest()))
                .mapToLong(other -> other.run().number())
                .min()
                .orElse(0);
        Optional<Instant> absentAt = all.stream()
                .filter(other -> other.run().number() < first)
                .takeWhile(other -> !clones.mayHaveHad(other.run(), row))
                .flatMap(other -> other.run().startedAt().stream())
                .max(Comparator.naturalOrder());
        boolean isMismatched = row.submittedAt().isPresent()
                && !delivery.run().source().digests().worksheet().isEmpty()
                && all.stream().anyMatch(other -> mismatches(delivery, other, first));
        return new Provenance(
                delivery.run(),
                firstRun(delivery),
                reread.contains(delivery.run().number()),
                absentAt,
                isMismatched,
                isOverwritten(delivery));
    }

    /** The same files can get another digest when the lab starts to grade students' tests. */
    private boolean isOverwritten(Delivery delivery) {
        Submission row = delivery.submission();
        Delivery first = firstInSlot.getOrDefault(Slot.of(row), delivery);
        Function<Delivery, String> hash = one ->
                receipts.of(one).map(receipt -> receipt.identity().hash()).orElse("");
        return (row.submittedAt().isPresent() || row.sequence() > 0)
                && first.run().number() < delivery.run().number()
                && !first.submission().digest().equals(row.digest())
                && (hash.apply(first).isEmpty() || !hash.apply(first).equals(hash.apply(delivery)));
    }

    CloneReadings clones() {
        return clones;
    }

    /** An account's deliveries in all runs that are not withdrawn, oldest first. */
    List<Delivery> history(String account) {
        return history.getOrDefault(account, List.of());
    }

    private Run firstRun(Delivery delivery) {
        Submission row = delivery.submission();
        return history(row.account()).stream()
                .filter(other -> other.submission().digest().equals(row.digest()))
                .filter(other -> (row.submittedAt().isPresent()
                                && other.submission().submittedAt().isPresent())
                        ? row.submittedAt().equals(other.submission().submittedAt())
                        : receipts.upload(other).equals(receipts.upload(delivery)))
                .findFirst()
                .orElse(delivery)
                .run();
    }

    /**
     * Whether the time has changed since an earlier delivery while the download has not, or the reverse.
     *
     * @param first the first run that had the code of the later delivery
     */
    private boolean mismatches(Delivery later, Delivery earlier, long first) {
        Source now = later.run().source();
        Source then = earlier.run().source();
        Instant time = later.submission().submittedAt().orElseThrow();
        Optional<Instant> oldTime = earlier.submission().submittedAt();
        if (earlier.run().number() >= later.run().number() || !then.zone().equals(now.zone())) {
            return false;
        }
        return earlier.submission().digest().equals(later.submission().digest())
                ? then.digests().files().equals(now.digests().files())
                        && oldTime.filter(time::isAfter).isPresent()
                        && !sharesTime(earlier)
                : counts(earlier) && earlier.run().number() < first && oldTime.equals(Optional.of(time));
    }

    /** Whether an earlier download had other code at the same time, so that this time came from an old worksheet. */
    private boolean sharesTime(Delivery one) {
        Submission row = one.submission();
        return of(row.account()).stream()
                .anyMatch(other -> counts(other)
                        && other.run().number() < one.run().number()
                        && other.submission().submittedAt().equals(row.submittedAt())
                        && !other.submission().digest().equals(row.digest()));
    }

    /** The latest delivery of each submission that counts and has a score. */
    List<Delivery> graded() {
        return graded;
    }

    List<Submission> ungraded() {
        return ungraded;
    }
}
