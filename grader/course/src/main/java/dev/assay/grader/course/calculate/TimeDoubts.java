package dev.assay.grader.course.calculate;

import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.FreeDays;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.Source;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the doubts about attempts that may be later than they seem. None can be later than its first reading. */
final class TimeDoubts {
    private TimeDoubts() {}

    static Stream<Doubt> noTime(Inquiry grade) {
        return untimed(grade)
                .filter(one -> LabChecks.canvasNames(one).isEmpty())
                .flatMap(one -> ifLater(grade, one, "", Evidence.of(one.digest())));
    }

    static Stream<Doubt> lateInCanvas(Inquiry grade) {
        return untimed(grade)
                .filter(one -> one.stored().isMarkedLate())
                .flatMap(one -> ifLater(grade, one, "", Evidence.of(one.digest())));
    }

    static Stream<Doubt> backdated(Inquiry grade) {
        return timed(grade)
                .filter(one ->
                        LabChecks.isCommit(one) && !one.provenance().run().is(Source.Role.PUSHES))
                .filter(one -> one.provenance()
                        .absentAt()
                        .filter(one.storedAt().get()::isBefore)
                        .filter(grade::isLate)
                        .isPresent())
                .flatMap(one -> ifLater(
                        grade,
                        one,
                        "dated " + one.storedAt().get(),
                        Evidence.Released.COMMIT_DATE.of(one.storedAt().get(), one.digest())));
    }

    /** Other problems cover a path that several rows name, and a worksheet that is older than its download. */
    static Stream<Doubt> replacedUpload(Inquiry grade) {
        return timed(grade)
                .filter(one -> one.provenance().isOverwritten() && !LabChecks.isCommit(one))
                .filter(one -> !one.provenance().isWorksheetMismatched() && !LabChecks.isPathReused(grade.mark(), one))
                .flatMap(one -> ifLater(
                        grade,
                        one,
                        one.source(),
                        Evidence.Released.VALUE_AND_FACT.of(
                                one.provenance().run().source().name(), one.digest())));
    }

    /** Canvas's file names say only whether work met the deadline that applied when they were downloaded. */
    static Stream<Doubt> earlierThanCanvas(Inquiry grade) {
        if (!DeadlineDoubts.hasSectionDeadline(grade)) {
            return Stream.empty();
        }
        ZonedDateTime regular = DeadlineDoubts.regular(grade);
        return untimed(grade)
                .filter(one -> LabChecks.canvasNames(one).stream().anyMatch(name -> !name.isLate()))
                .flatMap(one -> one.provenance().run().startedAt().filter(grade::isLate).stream()
                        .flatMap(read ->
                                grade.sections().versions(grade.labId(), read).limit(1))
                        .filter(old ->
                                old.candidates(DeadlineDoubts.names(grade)).size() <= 1)
                        .map(old -> old.of(DeadlineDoubts.names(grade)))
                        .filter(regular::isBefore)
                        .flatMap(then -> until(grade, one, then.toInstant(), "", Evidence.of(regular.toInstant()))));
    }

    private static Stream<Attempt> untimed(Inquiry grade) {
        return candidates(grade).filter(one -> one.submittedAt().isEmpty());
    }

    private static Stream<Attempt> timed(Inquiry grade) {
        return candidates(grade)
                .filter(one -> one.storedAt().isPresent() && one.retiming().isEmpty());
    }

    /** If the last attempt counts, an earlier one stays superseded at any time. */
    private static Stream<Attempt> candidates(Inquiry grade) {
        return grade.attempts().stream()
                .filter(_ -> grade.mark().basis().deadline().isPresent()
                        && grade.policy().lateIn(grade.labId()).needsTimes())
                .filter(one -> grade.policy().attempts() == Policy.Attempts.BEST || grade.counts(one));
    }

    private static Stream<Doubt> ifLater(Inquiry grade, Attempt attempt, String detail, Evidence evidence) {
        Instant read = attempt.provenance()
                .firstRun()
                .startedAt()
                .orElse(grade.ledger().loadedAt());
        // Canvas's mark says that the deadline had passed, whatever this machine's clock says.
        Instant latest = attempt.stored().isMarkedLate() && !grade.isLate(read) ? firstLateMoment(grade) : read;
        return until(grade, attempt, latest, detail, evidence);
    }

    /** The latest time gives the lowest grade. An earlier one may spend free days, which other labs then lack. */
    private static Stream<Doubt> until(
            Inquiry grade, Attempt attempt, Instant latest, String detail, Evidence evidence) {
        int free = FreeDays.of(grade.policy(), grade.mark().student().id()).usableIn(grade.labId());
        // The middle of each day, which a change of the clocks cannot move into another one.
        Stream<Instant> freeDays = IntStream.range(0, free)
                .mapToObj(
                        day -> firstLateMoment(grade).plus(Duration.ofDays(day).plusHours(12)));
        return Stream.concat(freeDays, Stream.of(firstLateMoment(grade), latest))
                .filter(time -> !time.isAfter(latest) && grade.isLate(time))
                .filter(time -> attempt.submittedAt().filter(time::isBefore).isEmpty())
                .map(time -> new Doubt(detail, evidence, new Alternative.OtherTime(attempt, time)));
    }

    private static Instant firstLateMoment(Inquiry grade) {
        return grade.mark()
                .basis()
                .deadline()
                .orElseThrow()
                .plus(grade.policy().lateIn(grade.labId()).grace())
                .plusSeconds(1);
    }
}
