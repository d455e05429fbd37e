package dev.assay.grader.course.calculate;

import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.course.calculate.Evidence.Released;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CanvasName;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.PlatformStatus;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.Provenance;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.input.io.Shell;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;

/** Finds the problems with the files and attempts behind one lab's grades for which no other grade can be calculated. */
public record LabChecks(Ledger ledger, Policy policy, String labId, Problems problems) {
    private static final int MIN_SUSPICIOUS_FAILURES = 3;
    private static final int MAX_PLAUSIBLE_DAYS = 183;

    /** Also for a lab without grades, and with an empty id for the files of the whole course. */
    void checkFiles(boolean hasGrades) {
        for (ProblemType type : hasGrades ? List.of(ProblemType.values()) : List.of(ProblemType.UNREAD_SUBMISSIONS)) {
            ledger.setting(labId, type.setting())
                    .ifPresent(detail -> problems.add(type, labId, "", detail, Released.VALUE.of(detail)));
        }
        ledger.origins().oldCopies().forEach((copy, reverted) -> {
            if (copy.labId().equals(labId)) {
                String role = copy.role().name().toLowerCase(Locale.ROOT).replace('_', ' ');
                problems.add(
                        ProblemType.OLD_COPY,
                        labId,
                        "",
                        "the " + role + " file" + (reverted.isEmpty() ? "" : " " + reverted),
                        Released.VALUE.of(copy.number()));
            }
        });
    }

    /**
     * @param marks the grades that are calculated, and so are neither set nor excused
     * @param isOpen whether all of these students can still submit, so that nobody's work need compile yet
     */
    void checkGrades(List<Mark> marks, boolean isOpen) {
        List<Run> runs = ledger.runs(labId);
        if (!runs.isEmpty() && !runs.getLast().isFinished()) {
            long run = runs.getLast().number();
            Evidence evidence = Released.RUN.of(run).causedBy("UNFINISHED_RUN");
            problems.add(ProblemType.UNLISTED_REPOSITORIES, labId, "", "run " + run, evidence);
        }
        List<Attempt> read = ledger.submissions(labId).values().stream()
                .flatMap(List::stream)
                .filter(one -> one.graded().wasRead())
                .toList();
        List<GradeInputs> inputs = read.stream()
                .map(one -> one.grade().key().identity())
                .distinct()
                .toList();
        SkeletonVersions skeletons = new SkeletonVersions(ledger, labId);
        List<String> versions = inputs.stream()
                .map(one -> firstVersion(one.labDigest()) + skeletons.suffix(one.skeletonDigest()))
                .distinct()
                .sorted()
                .toList();
        if (read.stream().anyMatch(one -> ledger.isOutdated(labId, one))) {
            problems.add(ProblemType.OTHER_SETTINGS, labId, "", "", Released.VALUE.of(""));
        } else if (versions.size() > 1) {
            problems.add(
                    ProblemType.CHANGED_LAB,
                    labId,
                    "",
                    "submissions were graded with " + versions.size() + " versions",
                    Released.VALUE.of(versions).causedBy("MIXED_VERSIONS"));
        } else if (versions.size() == 1) {
            ledger.setting(labId, Setting.LAB_DIGEST)
                    .filter(latest ->
                            !inputs.stream().allMatch(one -> one.labDigest().equals(latest) && skeletons.isLatest(one)))
                    .ifPresent(latest -> {
                        String version = firstVersion(latest) + skeletons.latestSuffix();
                        if (versions.contains(version)) {
                            problems.add(ProblemType.CHANGED_HINTS, labId, "", "", Evidence.of(latest));
                        } else {
                            problems.add(ProblemType.CHANGED_LAB, labId, "", "", Released.VALUE.of(version));
                        }
                    });
        }
        if (!policy.due().containsKey(labId) && policy.lateIn(labId).penalty(1) > 0 && !read.isEmpty()) {
            problems.note(ProblemType.NO_DEADLINE, labId, "");
        }

        List<String> capNames =
                ledger.setting(labId, Setting.CAP_NAMES).orElse("").lines().toList();
        ledger.course().flatMap(course -> course.lab(labId)).stream()
                .flatMap(lab -> lab.caps().stream())
                .flatMap(cap -> cap.objection(capNames).stream())
                .forEach(text -> problems.add(ProblemType.UNKNOWN_CAP, labId, "", text, Evidence.of(text)));

        // Only a download can be another lab's as a whole.
        List<Attempt> all = ledger.attempts(labId).stream()
                .filter(one -> !one.isServerUpload())
                .toList();
        if (!isOpen && all.size() >= MIN_SUSPICIOUS_FAILURES && all.stream().noneMatch(Attempt::hasPoints)) {
            problems.add(
                    ProblemType.NOTHING_GRADABLE,
                    labId,
                    "",
                    all.size() + " submissions",
                    Released.SUBMISSIONS.of(all.size()));
        } else {
            checkWrongDownload();
        }
        ledger.setting(labId, Setting.UNREAD_REPAIRS).stream()
                .flatMap(String::lines)
                .map(line -> line.split("\t", 2))
                .forEach(parts -> problems.add(
                        ProblemType.UNREAD_REPAIR,
                        labId,
                        (parts[0].isEmpty() ? ledger.people() : ledger.recipients(labId, parts[0]))
                                .stream().map(Person::id).toList(),
                        parts[parts.length - 1],
                        Evidence.of(List.of(parts))));
        List<Run> rosters =
                runs.stream().filter(run -> run.is(Source.Role.ROSTER)).toList();
        for (Mark mark : marks) {
            checkCompleteness(mark);
            RepairHistory.check(ledger, mark, problems);
            mark.attempt().ifPresent(one -> checkOrigin(mark, one, rosters));
            if (mark.basis().deadline().isPresent()) {
                checkZones(mark);
                checkRosterRows(mark);
            }
        }
    }

    /** Another assignment's download may compile, and then only lacks this lab's classes. */
    private void checkWrongDownload() {
        List<Attempt> latest = ledger.submissions(labId).keySet().stream()
                .flatMap(student ->
                        ledger.counted(labId, student).reversed().stream().limit(1))
                .filter(one -> !one.isServerUpload())
                .toList();
        List<String> foreign = latest.stream()
                .filter(one -> one.points() == 0 && !ScoreDoubts.areChecksWaived(ledger, labId, one))
                .filter(one -> one.receipt()
                        .filter(receipt ->
                                !receipt.isStarter() && !receipt.unwritten().isEmpty())
                        .isPresent())
                .map(Attempt::digest)
                .toList();
        if (foreign.size() >= MIN_SUSPICIOUS_FAILURES && 2 * foreign.size() > latest.size()) {
            String detail = "the latest submissions of %d of %d students".formatted(foreign.size(), latest.size());
            problems.add(ProblemType.NOTHING_GRADABLE, labId, "", detail, Evidence.of(foreign));
        }
    }

    private String firstVersion(String labDigest) {
        return ledger.setting(labId, Setting.firstVersion(labDigest)).orElse(labDigest);
    }

    void checkMaximum(Mark mark) {
        int credit = Math.max(0, policy.of(mark.student().id()).extraCredit().getOrDefault(labId, 0));
        int max = mark.lab().maxPoints();
        int reserved = max - mark.lab().testPoints();
        int manual = mark.basis().standing().manualPoints().stream()
                .mapToInt(Standing.Item::points)
                .sum();
        if (mark.points().filter(points -> points > max + credit).isPresent()) {
            String points = StoredScore.points(mark.points().get());
            add(
                    ProblemType.ABOVE_MAXIMUM,
                    mark,
                    points + " of " + StoredScore.points(max),
                    Released.MAXIMUM.of(points, StoredScore.points(max)));
        } else if (mark.points().isPresent() && !mark.isSet() && reserved > 0 && manual > reserved) {
            add(
                    ProblemType.ABOVE_MAXIMUM,
                    mark,
                    "%s of %s manual points".formatted(StoredScore.points(manual), StoredScore.points(reserved)),
                    Released.MANUAL_MAXIMUM.of(StoredScore.points(manual), StoredScore.points(reserved)));
        }
    }

    private void checkCompleteness(Mark mark) {
        for (Submission row : ledger.ungraded(labId, mark.student().id())) {
            if (row.uploadId().isPresent()) {
                add(ProblemType.UPLOAD_WAITING, mark);
                continue;
            }
            String path = row.isReceived() ? "" : row.origin();
            add(
                    path.isEmpty() ? ProblemType.UNGRADED : ProblemType.UPLOAD_MISSING,
                    mark,
                    path,
                    Released.STUDENT_VALUE.of(path));
        }
        ledger.fact(labId, ledger.classList().withId(mark.student().id()).orElseThrow(), Fact.Kind.STATUS)
                .map(PlatformStatus::valueOf)
                .filter(status -> mark.attempt().isEmpty() || status == PlatformStatus.ABSENT)
                .ifPresent(status -> addStatus(mark, status));
        if (mark.basis().hasTooLateWork()) {
            add(ProblemType.TOO_LATE, mark);
        }
        mark.basis().standing().attempts().stream()
                .filter(one -> one.provenance().isWorksheetMismatched()
                        && one.retiming().isEmpty())
                .forEach(one ->
                        add(ProblemType.WORKSHEET_MISMATCH, mark, "", Evidence.of(one.digest(), one.storedAt())));
    }

    private void addStatus(Mark mark, PlatformStatus status) {
        switch (status) {
            case ABSENT ->
                add(
                        ProblemType.WORKSHEET_MISMATCH,
                        mark,
                        "submitted according to the worksheet, but not in the download",
                        Evidence.of().causedBy("NOT_IN_DOWNLOAD"));
            case DRAFT -> add(ProblemType.NOT_SUBMITTED, mark, "a draft that was never submitted", Evidence.of(status));
            case REOPENED -> add(ProblemType.NOT_SUBMITTED, mark, "the submission was reopened", Evidence.of(status));
        }
    }

    private void checkOrigin(Mark mark, Attempt counted, List<Run> rosters) {
        Provenance from = counted.provenance();
        boolean isImported = from.run().is(Source.Role.COMMAND) && from.run().number() > 0;
        if (isImported
                && !rosters.isEmpty()
                && from.run().source().ofSameFile(rosters).isEmpty()) {
            add(
                    ProblemType.OVERWRITTEN_ATTEMPT,
                    mark,
                    "from an earlier import: " + withdrawal(mark, counted),
                    Evidence.leftOver(labId, counted));
        } else if (from.run().number() == 0 && ledger.isUploadedTo(labId)) {
            // An erased teammate has uploaded it to the server, where it stays valid.
            return;
        } else if (from.run().number() == 0 && !ledger.runs(labId).isEmpty()) {
            adviseWithdrawal(ProblemType.EARLIER_DOWNLOAD, mark, counted, "an erased teammate uploaded it: ");
        } else if (from.isLeftOver() && !isResubmitted(counted)) {
            adviseWithdrawal(ProblemType.EARLIER_DOWNLOAD, mark, counted, "");
        }
    }

    /** A platform's download has only each student's latest attempt, so a resubmission removes the earlier one. */
    private boolean isResubmitted(Attempt attempt) {
        return attempt.stored().line() == 0
                && ledger.submissions(labId).get(attempt.student().id()).stream()
                        .filter(other -> other.withdrawal().isEmpty()
                                || other.provenance().firstRun().number()
                                        > attempt.provenance().firstRun().number())
                        .anyMatch(other -> other.provenance().run().number()
                                > attempt.provenance().run().number());
    }

    private void adviseWithdrawal(ProblemType type, Mark mark, Attempt submission, String cause) {
        add(type, mark, cause + withdrawal(mark, submission), Evidence.attempt(labId, submission));
    }

    private String withdrawal(Mark mark, Attempt submission) {
        return "assay class withdraw %s --lab %s --submission %s%s --reason Outdated"
                .formatted(
                        Shell.ofUser().quote(mark.student().id()),
                        labId,
                        Submission.abbreviate(submission.digest()),
                        submission
                                .submittedAt()
                                .map(time -> " --submitted-at " + time)
                                .orElse(""));
    }

    private static List<Attempt> rosterRows(Mark mark) {
        return mark.basis().standing().attempts().stream()
                .filter(one -> one.stored().line() > 0 && one.retiming().isEmpty() && !isCommit(one))
                .toList();
    }

    /** Whether another of the student's rows names the same path. */
    static boolean isPathReused(Mark mark, Attempt row) {
        return rosterRows(mark).stream()
                        .filter(other -> other.origin().equals(row.origin()))
                        .count()
                > 1;
    }

    private void checkRosterRows(Mark mark) {
        for (Attempt one : rosterRows(mark)) {
            String file = one.provenance().run().source().name();
            if (one.provenance().isOverwritten() && isPathReused(mark, one)) {
                add(
                        ProblemType.OVERWRITTEN_ATTEMPT,
                        mark,
                        one.source() + ", which a later upload has overwritten",
                        Released.VALUE_AND_FACT.of(file, one.digest()));
            }
            one.submittedAt()
                    .filter(time ->
                            Duration.between(time, mark.basis().deadline().orElseThrow())
                                            .abs()
                                            .toDays()
                                    > MAX_PLAUSIBLE_DAYS)
                    .ifPresent(time -> add(
                            ProblemType.DISTANT_TIME,
                            mark,
                            one.source() + ", more than half a year from the deadline",
                            Released.VALUE_AND_FACT.of(file, time)));
        }
    }

    static List<CanvasName> canvasNames(Attempt attempt) {
        return CanvasName.readings(attempt.origin().substring(attempt.origin().lastIndexOf('/') + 1));
    }

    /** Whether an attempt is a commit, and not an upload. */
    public static boolean isCommit(Attempt submission) {
        return submission.origin().startsWith("git:")
                || (submission.stored().line() == 0
                        && !submission.isServerUpload()
                        && Identifier.parse(submission.stored().account()).kind() == Identifier.Kind.GITHUB);
    }

    private void checkZones(Mark mark) {
        Standing standing = mark.basis().standing();
        ledger.course()
                .flatMap(CourseFile::zone)
                .ifPresent(zone -> standing.attempts().stream()
                        .filter(one ->
                                one.storedAt().isPresent() && one.retiming().isEmpty() && !isCommit(one))
                        .map(one -> one.provenance().run())
                        .filter(run -> run.source().zone().isEmpty()
                                ? run.is(Source.Role.DOWNLOAD)
                                : !run.source().zone().equals(zone.getId()))
                        .forEach(run -> add(
                                ProblemType.DISTANT_TIME,
                                mark,
                                run.source().name() + " was read in another time zone than the course's",
                                Released.ZONES
                                        .of(run.source().name(), run.source().zone(), zone)
                                        .causedBy("OTHER_TIME_ZONE"))));
        policy.regularDue(mark.student().id(), labId).ifPresent(due -> {
            if (standing.isLocalClock()) {
                problems.note(
                        ProblemType.ASSUMED_TIME_ZONE, labId, due.getZone().getId());
            }
            standing.deadline()
                    .filter(
                            (standing.isLocalClock() ? due.withZoneSameLocal(ZoneOffset.UTC) : due).toInstant()
                                    ::isBefore)
                    .ifPresent(_ -> add(ProblemType.LATER_DEADLINE, mark));
        });
    }

    private void add(ProblemType type, Mark mark) {
        problems.add(type, labId, mark.student());
    }

    private void add(ProblemType type, Mark mark, String detail, Evidence evidence) {
        problems.add(type, labId, mark.student(), detail, evidence);
    }
}
