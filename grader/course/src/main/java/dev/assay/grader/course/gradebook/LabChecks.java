package dev.assay.grader.course.gradebook;

import dev.assay.grader.course.Attempt;
import dev.assay.grader.course.Correction;
import dev.assay.grader.course.Decision;
import dev.assay.grader.course.Entry;
import dev.assay.grader.course.Fact;
import dev.assay.grader.course.GradingSettings;
import dev.assay.grader.course.Ledger;
import dev.assay.grader.course.PlatformStatus;
import dev.assay.grader.course.Provenance;
import dev.assay.grader.course.Reading;
import dev.assay.grader.course.Revision;
import dev.assay.grader.course.Run;
import dev.assay.grader.course.Source;
import dev.assay.grader.course.StoredScore;
import dev.assay.grader.course.Submission;
import dev.assay.grader.course.handins.CanvasName;
import dev.assay.grader.course.people.Identifier;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the doubts about the files, attempts and corrections behind the grades of one lab. */
record LabChecks(Ledger ledger, Policy policy, String labId, Problems problems) {
    private static final int MIN_SUSPICIOUS_FAILURES = 3;
    private static final int MAX_PLAUSIBLE_DAYS = 183;

    /** Also for a lab without grades, and with an empty id for the files of the whole course. */
    void checkFiles(boolean hasGrades) {
        for (ProblemType type : hasGrades ? List.of(ProblemType.values()) : List.of(ProblemType.UNREAD_SUBMISSIONS)) {
            ledger.setting(labId, type.setting()).ifPresent(detail -> problems.add(type, labId, detail));
        }
        for (Source.Role role : Source.Role.values()) {
            ledger.revision(labId, role)
                    .filter(Revision::isOldCopy)
                    .ifPresent(revision -> problems.addCase(
                            ProblemType.OLD_COPY,
                            labId,
                            "",
                            "the " + role.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " file",
                            Long.toString(revision.number())));
        }
    }

    /** @param marks the grades that are calculated, and so are neither set nor excused */
    void checkGrades(List<Mark> marks) {
        List<Run> runs = ledger.runs(labId);
        if (!runs.isEmpty() && !runs.getLast().isFinished()) {
            problems.add(
                    ProblemType.UNFINISHED_RUN, labId, "run " + runs.getLast().number());
        }
        List<Submission> read = ledger.submissions(labId).values().stream()
                .flatMap(List::stream)
                .filter(Submission::wasRead)
                .toList();
        List<String> versions = read.stream()
                .map(one -> one.key().identity().labDigest())
                .distinct()
                .sorted()
                .toList();
        if (read.stream().anyMatch(one -> GradingSettings.isOutdated(ledger, labId, one))) {
            problems.add(ProblemType.OTHER_SETTINGS, labId, "");
        } else if (versions.size() > 1) {
            problems.addCase(ProblemType.MIXED_VERSIONS, labId, "", versions.size() + " versions", versions.toString());
        } else if (versions.size() == 1) {
            GradingSettings.latestLabDigest(ledger, labId)
                    .filter(latest -> !versions.contains(latest))
                    .ifPresent(latest -> problems.addCase(
                            ProblemType.CHANGED_LAB, labId, "", "assay class regrade --lab " + labId, latest));
        }
        if (!policy.due().containsKey(labId) && policy.lossPerDay() > 0 && !read.isEmpty()) {
            problems.add(ProblemType.NO_DEADLINE, labId, "");
        }
        Map<String, List<Correction>> corrections =
                ledger.corrections(labId).stream().collect(Collectors.groupingBy(Correction::studentId));
        List<Attempt> all = ledger.attempts(labId);
        if (all.size() >= MIN_SUSPICIOUS_FAILURES && all.stream().noneMatch(Attempt::hasPoints)) {
            problems.add(ProblemType.NOTHING_GRADABLE, labId, all.size() + " submissions");
        }
        boolean hasRoster = runs.stream().anyMatch(run -> run.is(Source.Role.ROSTER));
        PushChecks pushes = new PushChecks(ledger, policy, labId, problems);
        for (Mark mark : marks) {
            checkCompleteness(mark);
            checkActions(mark);
            checkCorrections(mark, corrections.getOrDefault(mark.student().id(), List.of()));
            Optional<Submission> counted = mark.attempt().flatMap(mark.basis().standing()::submissionOf);
            pushes.check(mark, counted);
            counted.ifPresent(one -> checkOrigin(mark, one, hasRoster));
            if (mark.basis().deadline().isPresent()) {
                checkZones(mark);
                checkRosterRows(mark);
                counted.filter(_ -> policy.lossPerDay() > 0 || policy.mostDays() < Integer.MAX_VALUE)
                        .ifPresent(one -> checkTime(mark, one));
            }
        }
    }

    void checkMaximum(Mark mark) {
        int credit = Math.max(0, policy.of(mark.student().id()).extraCredit().getOrDefault(labId, 0));
        int max = mark.lab().maxPoints();
        int reserved = max - mark.lab().testPoints();
        int manual = mark.basis().standing().manualPoints().stream()
                .mapToInt(Standing.Item::points)
                .sum();
        if (mark.points().filter(points -> points > max + credit).isPresent()) {
            add(
                    ProblemType.ABOVE_MAXIMUM,
                    mark,
                    "%s of %s".formatted(StoredScore.points(mark.points().get()), StoredScore.points(max)));
        } else if (mark.points().isPresent() && !mark.isSet() && reserved > 0 && manual > reserved) {
            add(
                    ProblemType.ABOVE_MAXIMUM,
                    mark,
                    "%s of %s manual points".formatted(StoredScore.points(manual), StoredScore.points(reserved)));
        }
    }

    private void checkCompleteness(Mark mark) {
        for (Reading.Row row : ledger.ungraded(labId, mark.student().id())) {
            boolean isMissing = !row.isReceived() && !row.origin().isEmpty();
            add(isMissing ? ProblemType.UPLOAD_MISSING : ProblemType.UNGRADED, mark, isMissing ? row.origin() : "");
        }
        ledger.fact(labId, ledger.classList().withId(mark.student().id()).orElseThrow(), Fact.Kind.STATUS)
                .map(PlatformStatus::valueOf)
                .filter(status -> mark.attempt().isEmpty() || status == PlatformStatus.ABSENT)
                .ifPresent(status -> add(
                        switch (status) {
                            case ABSENT -> ProblemType.NOT_IN_DOWNLOAD;
                            case DRAFT -> ProblemType.DRAFT;
                            case REOPENED -> ProblemType.REOPENED;
                        },
                        mark,
                        ""));
        mark.attempt()
                .filter(one -> one.score().dependsOnMachine())
                .ifPresent(one -> add(ProblemType.CPU_TIME, mark, "", one.submission()));
        mark.attempt().filter(one -> !one.hasPoints()).ifPresent(_ -> add(ProblemType.UNGRADABLE, mark, ""));
        if (mark.basis().hasTooLateWork()) {
            add(ProblemType.TOO_LATE, mark, "");
        }
        mark.basis().standing().submissions().stream()
                .filter(one -> one.provenance().isWorksheetMismatched()
                        && one.retiming().isEmpty())
                .forEach(one -> add(ProblemType.WORKSHEET_MISMATCH, mark, "", one.digest(), one.storedAt()));
    }

    private void checkOrigin(Mark mark, Submission counted, boolean hasRoster) {
        Provenance from = counted.provenance();
        if (hasRoster && from.run().is(Source.Role.COMMAND) && from.run().number() > 0) {
            add(ProblemType.LEFTOVER_ATTEMPT, mark, withdrawal(mark, counted));
        } else if (from.run().number() == 0 && !ledger.runs(labId).isEmpty()) {
            add(ProblemType.ERASED_UPLOADER, mark, withdrawal(mark, counted));
        } else if (from.isLeftOver()) {
            add(ProblemType.EARLIER_DOWNLOAD, mark, withdrawal(mark, counted));
        }
    }

    private String withdrawal(Mark mark, Submission submission) {
        return "assay class withdraw '%s' --lab %s --submission %s%s --reason Outdated"
                .formatted(
                        mark.student().id().replace("'", "'\\''"),
                        labId,
                        Submission.abbreviate(submission.digest()),
                        submission
                                .submittedAt()
                                .map(time -> " --submitted-at " + time)
                                .orElse(""));
    }

    private void checkRosterRows(Mark mark) {
        List<Submission> rows = mark.basis().standing().submissions().stream()
                .filter(one -> one.provenance().line() > 0 && one.retiming().isEmpty() && !isCommit(one))
                .toList();
        for (Submission one : rows) {
            if (one.provenance().isOverwritten()) {
                boolean isPathReused = rows.stream()
                                .filter(other -> other.origin().equals(one.origin()))
                                .count()
                        > 1;
                add(
                        isPathReused ? ProblemType.OVERWRITTEN_ATTEMPT : ProblemType.CHANGED_UPLOAD,
                        mark,
                        one.provenance().describe(),
                        one.digest());
            }
            one.submittedAt()
                    .filter(time ->
                            Duration.between(time, mark.basis().deadline().orElseThrow())
                                            .abs()
                                            .toDays()
                                    > MAX_PLAUSIBLE_DAYS)
                    .ifPresent(time ->
                            add(ProblemType.DISTANT_TIME, mark, one.provenance().describe(), time));
        }
    }

    private void checkTime(Mark mark, Submission counted) {
        if (counted.submittedAt().isEmpty()) {
            List<CanvasName> names = CanvasName.readings(
                    counted.origin().substring(counted.origin().lastIndexOf('/') + 1));
            if (names.isEmpty() || names.getFirst().isLate()) {
                add(names.isEmpty() ? ProblemType.NO_TIME : ProblemType.LATE_IN_CANVAS, mark, "", counted.digest());
            }
        } else if (isCommit(counted)
                && counted.retiming().isEmpty()
                && !counted.provenance().run().is(Source.Role.PUSHES)) {
            counted.provenance()
                    .absentAt()
                    .filter(counted.submittedAt().get()::isBefore)
                    .filter(mark.basis().deadline().orElseThrow().plus(policy.grace())::isBefore)
                    .ifPresent(_ -> add(
                            ProblemType.BACKDATED_COMMIT,
                            mark,
                            "dated " + counted.submittedAt().get(),
                            counted.digest()));
        }
    }

    private static boolean isCommit(Submission submission) {
        return submission.origin().startsWith("git:")
                || (submission.provenance().line() == 0
                        && Identifier.parse(submission.account()).kind() == Identifier.Kind.GITHUB);
    }

    private void checkZones(Mark mark) {
        Standing standing = mark.basis().standing();
        ledger.course()
                .flatMap(CourseFile::zone)
                .ifPresent(zone -> standing.submissions().stream()
                        .filter(one ->
                                one.storedAt().isPresent() && one.retiming().isEmpty() && !isCommit(one))
                        .map(one -> one.provenance().run())
                        .filter(run -> run.source().zone().isEmpty()
                                ? run.is(Source.Role.DOWNLOAD)
                                : !run.source().zone().equals(zone.getId()))
                        .forEach(run -> add(
                                ProblemType.OTHER_TIME_ZONE,
                                mark,
                                run.source().name(),
                                run.source().zone(),
                                zone)));
        Optional.ofNullable(policy.due().get(labId)).ifPresent(due -> {
            if (standing.isLocalClock()) {
                problems.add(ProblemType.ASSUMED_TIME_ZONE, labId, due.getZone().getId());
            }
            standing.deadline()
                    .filter(
                            (standing.isLocalClock() ? due.withZoneSameLocal(ZoneOffset.UTC) : due).toInstant()
                                    ::isBefore)
                    .ifPresent(_ -> add(ProblemType.LATER_DEADLINE, mark, ""));
        });
    }

    private void checkActions(Mark mark) {
        for (Entry entry : ledger.decisions(labId).getOrDefault(mark.student().id(), List.of())) {
            if (entry.decision() instanceof Decision.AboutSubmission about && !(about instanceof Decision.Correct)) {
                List<Submission> same = ledger
                        .submissions(labId)
                        .getOrDefault(mark.student().id(), List.of())
                        .stream()
                        .filter(one -> one.digest().equals(about.submission().digest()))
                        .toList();
                if (same.stream()
                        .noneMatch(
                                one -> one.storedAt().equals(about.submission().storedAt()))) {
                    same.stream()
                            .filter(one -> one.withdrawal().isEmpty()
                                    && one.retiming()
                                            .filter(later -> later.number() > entry.number())
                                            .isEmpty())
                            .filter(one -> !(about instanceof Decision.Retime retime
                                    && one.storedAt().equals(Optional.of(retime.time()))))
                            .forEach(one -> add(ProblemType.CONTRADICTED_ACTION, mark, entry.label(), one.storedAt()));
                }
            }
        }
    }

    private void checkCorrections(Mark mark, List<Correction> all) {
        // Correcting the total of the attempt that counts settles the corrections before it.
        long settled = mark.corrections().stream()
                .filter(one -> one.testId().isEmpty())
                .mapToLong(Correction::number)
                .max()
                .orElse(0);
        all.stream()
                .collect(Collectors.groupingBy(Correction::submission, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(same -> Correction.inForce(same).stream())
                .filter(one -> one.number() >= settled)
                .forEach(one -> {
                    Optional<Integer> computed = mark.attempt()
                            .filter(attempt -> attempt.submission().equals(one.submission()))
                            .flatMap(attempt -> Correction.computedIn(attempt.score(), one.testId()));
                    boolean agrees = one.testId().isEmpty()
                            && mark.attempt().map(Attempt::points).equals(one.points());
                    if (computed.isEmpty() && !agrees) {
                        add(
                                ProblemType.UNUSED_CORRECTION,
                                mark,
                                "action " + one.number(),
                                mark.attempt().map(Attempt::submission));
                    } else if (computed.isPresent()
                            && one.computed().isPresent()
                            && !computed.equals(one.computed())
                            && !computed.equals(one.points())) {
                        add(
                                ProblemType.OUTDATED_CORRECTION,
                                mark,
                                "action %d, computed %s then and %s now"
                                        .formatted(
                                                one.number(),
                                                StoredScore.points(
                                                        one.computed().get()),
                                                StoredScore.points(computed.get())));
                    }
                });
    }

    private void add(ProblemType type, Mark mark, String detail, Object... evidence) {
        problems.add(type, labId, mark.student(), detail, evidence);
    }
}
