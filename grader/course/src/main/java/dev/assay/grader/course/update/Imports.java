package dev.assay.grader.course.update;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.ledger.KnownUploads;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.grading.ClassGrading.Result;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.DateOrder;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Reading;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.model.UnreadTests;
import dev.assay.grader.course.model.Upload;
import dev.assay.grader.course.read.MoodleWorksheet;
import dev.assay.grader.course.read.submissions.DownloadOptions;
import dev.assay.grader.course.read.submissions.UploadFinder;
import dev.assay.grader.course.store.Readings;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.Rejected;
import dev.assay.grader.input.io.UserFacingException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads a lab's downloads and submission lists into the store.
 *
 * @param receiver stores the sources of uploads; see {@code ClassGrading.receive}
 */
public record Imports(Gradebook book, String labId, Intake intake, Function<List<Upload>, List<Result>> receiver) {
    private static final String PREFIX_SETTING = "repository prefix";

    /** Makes the intake read unchanged files as they are stored. */
    public Imports {
        intake = book.store().keepingTexts(intake);
    }

    /**
     * Finds the uploads in a download or roster, and stores nothing. {@link DownloadOptions} describes the parameters.
     *
     * @throws UnusableDataException if it has none, or does not fit the worksheet
     */
    public UploadFinder find(
            Path place,
            Optional<ZoneId> zone,
            Optional<MoodleWorksheet> worksheet,
            Optional<String> prefix,
            int maxCommits)
            throws IOException, UnusableDataException {
        return UploadFinder.read(
                place,
                new DownloadOptions(
                        labId,
                        zone,
                        book.ledger().course().flatMap(CourseFile::dateOrder),
                        intake,
                        worksheet,
                        prefix,
                        book.history().setting(labId, PREFIX_SETTING),
                        maxCommits,
                        book.ledger()
                                .course()
                                .map(course -> course.possibleCutoffs(labId))
                                .orElse(List.of()),
                        book.ledger().classList()));
    }

    /** Stores the sources of uploads, and returns a result for each, in the same order. */
    List<Result> receive(UploadFinder finder, String name) {
        finder.repositoryPrefix().ifPresent(prefix -> book.history().record(labId, PREFIX_SETTING, prefix));
        keepOtherSources(finder);
        KnownUploads known = book.ledger().knownUploads(labId);
        List<Result> received = receiver.apply(finder.uploads()).stream()
                .map(one -> one.receipt()
                        .map(fresh -> one.withReceipt(known.recognize(one.submission(), fresh, name)))
                        .orElse(one))
                .toList();
        book.history()
                .recordReread(
                        labId,
                        received.stream()
                                .map(Result::submission)
                                .map(row -> UnreadTests.key(row.account(), row.digest())));
        return received;
    }

    /** Stores the work on branches and in working trees, so that it can be tried when a deadline has passed. */
    void keepOtherSources(UploadFinder finder) {
        finder.otherSources().forEach((digest, path) -> {
            try {
                if (!book.store().hasSources(digest)) {
                    book.store().keep(intake.read(path));
                }
            } catch (Rejected e) {
                throw new UserFacingException(path + " changed while it was read; run the command again", e);
            }
        });
    }

    /** What a source says about its accounts, and the receipts for its uploads. */
    static List<Fact> facts(UploadFinder finder, List<Result> received) {
        return Stream.concat(
                        finder.facts().stream(),
                        received.stream()
                                .flatMap(one ->
                                        one
                                                .receipt()
                                                .map(receipt -> receipt.fact(
                                                        one.submission().account()))
                                                .stream()))
                .toList();
    }

    /** How a source's times were read. A time that changes with these is a correction. */
    private static List<Object> timeRules(Source source) {
        return List.of(
                source.zone(),
                Stream.of(DateOrder.values())
                        .filter(order -> source.digests().options().contains(optionFor(order)))
                        .toList());
    }

    /** Stands for a declared order in {@link Source.Digests#options}. */
    static String optionFor(DateOrder order) {
        return " with dates " + order.word();
    }

    /** The stored submissions without a score, or with one from other overrides or another key. */
    public List<Result> needingScore() {
        Ledger ledger = book.ledger();
        return Stream.concat(
                        ledger.ungraded(labId).stream()
                                .filter(Submission::isReceived)
                                .map(Result::stored),
                        ledger.submissions(labId).values().stream()
                                .flatMap(List::stream)
                                .filter(one -> ledger.isOutdated(labId, one))
                                .map(one -> Result.stored(one.graded())))
                .distinct()
                .toList();
    }

    /**
     * Stores a reading that adds to the earlier ones, unless it only repeats the lab's last run.
     * A changed entry is a new attempt, unless the time zone or the order of dates has changed.
     *
     * @return the number of its run
     */
    public static long add(Gradebook book, Reading reading) {
        Readings readings = book.store().readings();
        Source source = reading.source();
        Set<Long> withdrawn = Entry.withdrawnRuns(book.history().entries());
        List<Run> earlier = readings.runs().stream()
                .filter(run -> run.labId().equals(source.labId()) && !withdrawn.contains(run.number()))
                .toList();
        if (!earlier.isEmpty()) {
            Run last = earlier.getLast();
            if (last.isFinished()
                    && last.source().equals(source)
                    && readings.rows(last, withdrawn).equals(reading.rows())
                    && Set.copyOf(reading.facts()).equals(Set.copyOf(readings.facts(last)))) {
                return last.number();
            }
        }
        List<Run> comparable = source.ofSameFile(earlier).stream()
                .filter(run -> !timeRules(run.source()).equals(timeRules(source)))
                .toList();
        List<Submission> corrected = comparable.stream()
                .flatMap(run -> readings.rows(run, withdrawn).stream())
                .distinct()
                .filter(old -> isCorrected(old, reading.rows()))
                .toList();
        return readings.add(reading, comparable, corrected);
    }

    /** Whether a new reading of the same file has an earlier row at another time, with other sources, or as another student's. */
    private static boolean isCorrected(Submission old, List<Submission> rows) {
        List<Submission> own = rows.stream()
                .filter(row -> row.isReceived() && row.account().equals(old.account()))
                .toList();
        if (!old.isReceived()
                || own.isEmpty()
                || own.stream().map(Submission::key).anyMatch(old.key()::equals)) {
            return false;
        }
        boolean isReassigned = own.stream().noneMatch(row -> row.digest().equals(old.digest()))
                && rows.stream()
                        .anyMatch(row -> row.digest().equals(old.digest())
                                && row.origin().equals(old.origin()));
        boolean sharesSourcesOrTime = old.submittedAt().isPresent()
                && own.stream()
                        .filter(row -> row.submittedAt().isPresent())
                        .anyMatch(row -> row.digest().equals(old.digest())
                                || row.submittedAt().equals(old.submittedAt()));
        return isReassigned || sharesSourcesOrTime;
    }
}
