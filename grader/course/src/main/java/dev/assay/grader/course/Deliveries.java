package dev.assay.grader.course;

import dev.assay.grader.score.GradeInputs;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The attempts that the runs of one lab have delivered, by account, each with its score or still without one. */
final class Deliveries {
    private static final Run NO_RUN =
            new Run(0, Source.of("", Source.Role.COMMAND, "", Optional.empty()), 0, Optional.empty(), true, 0);

    private final Map<String, List<Delivered>> byAccount = new HashMap<>();
    private final List<Scored> scored = new ArrayList<>();
    private final List<Reading.Row> ungraded = new ArrayList<>();
    private final Map<List<String>, String> successors = new HashMap<>();
    private final Map<List<Object>, String> firstCodeOfRow = new HashMap<>();
    private final Set<Long> reread = new HashSet<>();

    /** @param ordinal its position in the run, from 1; 0 if it was stored before schema 5 */
    record Delivered(Reading.Row row, Run run, int ordinal, boolean counts) {}

    /**
     * An attempt with the latest run that delivered it.
     *
     * @param isLatest how databases before schema 5 marked the last of a student's attempts without a time
     */
    record Scored(Delivered by, GradeKey key, String scoreDigest, boolean isLatest) {
        String account() {
            return by.row().account();
        }

        Optional<Instant> time() {
            return by.row().submittedAt();
        }
    }

    Deliveries(StoreDatabase database, String labId, List<Run> runs, Set<Long> withdrawn, Set<Long> replaced) {
        Map<List<Object>, Delivered> latest = new LinkedHashMap<>();
        for (Run run : runs.stream().filter(one -> one.labId().equals(labId)).toList()) {
            boolean counts = !withdrawn.contains(run.number()) && !replaced.contains(run.number());
            if (counts && !run.is(Source.Role.PUSHES)) {
                ReplacedRuns.ofSameFile(run.source(), runs).stream()
                        .map(Run::number)
                        .filter(number -> number < run.number())
                        .forEach(reread::add);
            }
            for (Delivered one : database.query(
                    """
                    select account, submission, submitted_at, origin, sequence, coalesce(line, 0), coalesce(ordinal, 0), replaced_by
                    from delivery left join delivery_place using (run, account, submission, submitted_at) where run = ?""",
                    row -> new Delivered(
                            Readings.row(row),
                            run,
                            row.getInt(7),
                            counts && (row.getLong(8) == 0 || withdrawn.contains(row.getLong(8)))),
                    run.number())) {
                latest.merge(one.row().attempt(), one, (old, next) -> next.counts() ? next : old);
                if (run.is(Source.Role.ROSTER) && one.row().isReceived()) {
                    firstCodeOfRow.putIfAbsent(asWritten(one.row()), one.row().submission());
                }
                if (!withdrawn.contains(run.number()) && (counts || !run.is(Source.Role.ROSTER))) {
                    byAccount
                            .computeIfAbsent(one.row().account(), _ -> new ArrayList<>())
                            .add(one);
                }
            }
        }
        removeFormerSubmitters(latest);
        List<Scored> all = readScores(database, labId, latest);
        all.stream()
                .collect(Collectors.groupingBy(
                        one -> List.<Object>of(one.account(), one.time()), LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(this::addUpload);
        all.stream()
                .filter(one -> one.by().row().isReceived())
                .forEach(one -> latest.remove(one.by().row().attempt()));
        latest.values().stream()
                .filter(one -> one.counts() && one.ordinal() > 0)
                .filter(one ->
                        one.row().isReceived() || !reread.contains(one.run().number()))
                .forEach(one -> ungraded.add(one.row()));
    }

    /** The latest download that has an upload says whose it is. Gradescope lists a group's members in this way. */
    private static void removeFormerSubmitters(Map<List<Object>, Delivered> latest) {
        Function<Delivered, List<Object>> upload = one ->
                List.of(one.row().origin(), one.row().submission(), one.row().submittedAt());
        Predicate<Delivered> isDownloaded = one -> one.counts()
                && one.run().is(Source.Role.DOWNLOAD)
                && one.row().submittedAt().isPresent();
        Map<List<Object>, Long> lastRun = latest.values().stream()
                .filter(isDownloaded)
                .collect(Collectors.toMap(upload, one -> one.run().number(), Math::max));
        latest.replaceAll((_, one) -> isDownloaded.test(one)
                        && lastRun.get(upload.apply(one)) > one.run().number()
                ? new Delivered(one.row(), one.run(), one.ordinal(), false)
                : one);
    }

    private static List<Scored> readScores(StoreDatabase database, String labId, Map<List<Object>, Delivered> latest) {
        return database.query(
                """
                select h.student, h.submission, h.submitted_at, '', 0, 0, h.lab_digest, h.grader, h.jdk, h.score_digest, l.submission
                from handin h left join latest l on l.lab = h.lab and l.student = h.student and l.submission = h.submission
                where h.lab = ?""",
                row -> {
                    Reading.Row own = Readings.row(row);
                    return new Scored(
                            latest.getOrDefault(own.attempt(), new Delivered(own, NO_RUN, 0, true)),
                            new GradeKey(
                                    own.submission(),
                                    new GradeInputs(row.getString(7), row.getString(8), row.getString(9))),
                            row.getString(10),
                            row.getString(11) != null);
                },
                labId);
    }

    /**
     * Adds the scores of one account at one time. An unreadable upload gets a new digest from every version of Assay,
     * so only its latest reading is an attempt.
     */
    private void addUpload(List<Scored> readings) {
        Optional<Scored> last = readings.stream()
                .filter(one -> one.by().counts() && one.by().row().isReceived())
                .max(Comparator.comparingLong((Scored one) -> one.by().run().number())
                        .thenComparingInt(one -> one.by().ordinal())
                        .thenComparing(one -> !isUnreadable(one)));
        for (Scored one : readings) {
            if (!one.by().row().isReceived()) {
                // Before schema 5, such a row marked an attempt that an interrupted run had not reached.
                if (one.by().counts() && of(one.account()).stream().allMatch(other -> other.ordinal() == 0)) {
                    ungraded.add(one.by().row());
                }
            } else if (isUnreadable(one) && !last.equals(Optional.of(one))) {
                last.filter(Deliveries::isUnreadable)
                        .ifPresent(next -> successors.put(
                                List.of(one.account(), one.key().submission()),
                                next.key().submission()));
            } else if (one.by().counts()) {
                scored.add(one);
            }
        }
    }

    private static boolean isUnreadable(Scored one) {
        return one.key().submission().startsWith(ClassStore.UNREAD);
    }

    private List<Delivered> of(String account) {
        return byAccount.getOrDefault(account, List.of());
    }

    /** The digest under which a submission is known now. */
    String currentDigest(Decision.SubmissionRef submission) {
        return successors.getOrDefault(List.of(submission.account(), submission.digest()), submission.digest());
    }

    Provenance provenance(Scored attempt) {
        Reading.Row row = attempt.by().row();
        Run run = attempt.by().run();
        List<Delivered> all = of(row.account());
        Predicate<Delivered> isSameCode = other -> other.row().submission().equals(row.submission());
        long first = all.stream()
                .filter(isSameCode)
                .mapToLong(other -> other.run().number())
                .min()
                .orElse(0);
        Optional<Instant> absentAt = all.stream()
                .filter(other -> other.run().number() < first)
                .flatMap(other -> other.run().startedAt().stream())
                .max(Comparator.naturalOrder());
        boolean isMismatched = !run.source().digests().worksheet().isEmpty()
                && row.submittedAt().isPresent()
                && all.stream()
                        .filter(other -> other.run().number() < run.number()
                                && other.run()
                                        .source()
                                        .zone()
                                        .equals(run.source().zone()))
                        .anyMatch(other -> isSameCode.test(other)
                                ? other.run()
                                                .source()
                                                .digests()
                                                .files()
                                                .equals(run.source().digests().files())
                                        && other.row()
                                                .submittedAt()
                                                .filter(row.submittedAt().get()::isAfter)
                                                .isPresent()
                                        && !sharesTime(other)
                                : other.counts()
                                        && other.run().number() < first
                                        && other.row().submittedAt().equals(row.submittedAt()));
        return new Provenance(
                run,
                row.origin(),
                row.line(),
                reread.contains(run.number()),
                absentAt,
                isMismatched,
                row.submittedAt().isPresent()
                        && !firstCodeOfRow
                                .getOrDefault(asWritten(row), row.submission())
                                .equals(row.submission()));
    }

    private static List<Object> asWritten(Reading.Row row) {
        return List.of(row.account(), row.origin(), row.submittedAt());
    }

    /** Whether an earlier download had other code at the same time, so that this time came from an old worksheet. */
    private boolean sharesTime(Delivered one) {
        return of(one.row().account()).stream()
                .anyMatch(other -> other.counts()
                        && other.run().number() < one.run().number()
                        && other.row().submittedAt().equals(one.row().submittedAt())
                        && !other.row().submission().equals(one.row().submission()));
    }

    List<Scored> scored() {
        return scored;
    }

    List<Reading.Row> ungraded() {
        return ungraded;
    }
}
