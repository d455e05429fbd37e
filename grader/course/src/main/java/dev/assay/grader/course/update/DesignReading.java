package dev.assay.grader.course.update;

import dev.assay.grader.course.calculate.LabChecks;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.DesignVersion;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.Upload;
import dev.assay.grader.course.store.DesignAnswers;
import dev.assay.grader.input.intake.Documents;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.Rejected;
import dev.assay.grader.input.intake.SourceHistory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stores the design answers that reading an attempt has not stored: those of clones and single revisions, and those of uploads
 * that an earlier release has read.
 */
public record DesignReading(Gradebook book, CourseFile course, String labId, Intake intake) {
    /** The number of the last run whose clones have been searched. */
    private static final String SEARCHED = "design answers of run";

    /** Opens the downloads only if something is missing. {@code say} is told about those that cannot be read. */
    public void complete(Consumer<String> say) throws IOException {
        Ledger ledger = book.ledger();
        Set<String> known =
                ledger.designVersions(labId).stream().map(DesignVersion::origin).collect(Collectors.toSet());
        Set<String> withHistory = ledger.designVersions(labId).stream()
                .filter(one -> one.committedAt().isPresent())
                .map(DesignVersion::account)
                .collect(Collectors.toSet());
        List<Attempt> all = ledger.attempts(labId).stream()
                .filter(one -> !one.provenance().run().is(Source.Role.PUSHES))
                .toList();
        List<Attempt> missing = all.stream()
                .filter(one -> !one.identity().design().isEmpty() && !known.contains(origin(one)))
                .filter(one -> !LabChecks.isCommit(one)
                        || !withHistory.contains(one.stored().account()))
                .toList();
        String lastRun = ledger.runs(labId).stream()
                .filter(run -> !run.is(Source.Role.UPLOADS) && !run.is(Source.Role.PUSHES))
                .map(run -> Long.toString(run.number()))
                .reduce("", (_, next) -> next);
        boolean isSearched = ledger.setting(labId, SEARCHED).equals(Optional.of(lastRun));
        List<Attempt> commits = all.stream()
                .filter(one -> !isSearched && LabChecks.isCommit(one))
                .toList();
        if (missing.isEmpty() && commits.isEmpty()) {
            return;
        }
        List<String> failures = new ArrayList<>();
        try (Downloads downloads =
                new Downloads(book, labId, Optional.of(course), Stream.concat(missing.stream(), commits.stream()))) {
            failures.addAll(downloads.failures());
            Consumer<Rejected> report = e -> failures.add(e.getMessage());
            missing.forEach(one -> keepUpload(one, downloads, report));
            Map<String, Set<String>> revisions = new TreeMap<>();
            commits.forEach(one -> downloads.of(one).stream()
                    .flatMap(upload -> Downloads.revision(upload).stream())
                    .forEach(revision -> revisions
                            .computeIfAbsent(one.stored().account(), _ -> new LinkedHashSet<>())
                            .add(revision)));
            revisions.forEach((account, own) -> keepCommits(account, own, ledger, report));
        }
        failures.forEach(why ->
                say.accept("%s: a design answer may be missing; fix this, and update again: %s".formatted(labId, why)));
        if (!commits.isEmpty() && failures.isEmpty()) {
            book.history().record(labId, SEARCHED, lastRun);
        }
    }

    private static String origin(Attempt attempt) {
        return DesignVersion.originOf(attempt.digest(), attempt.identity());
    }

    private void keepUpload(Attempt attempt, Downloads downloads, Consumer<Rejected> report) {
        DesignAnswers answers = book.store().designAnswers();
        for (Upload upload : downloads.of(attempt)) {
            try {
                if (Downloads.revision(upload).isEmpty()) {
                    Documents found = intake.design(upload.path());
                    if (found.upload().equals(attempt.identity().design())) {
                        String account = attempt.stored().account();
                        var version =
                                new DesignVersion(account, origin(attempt), Optional.empty(), answers.keep(found));
                        answers.add(labId, List.of(version));
                    }
                }
            } catch (Rejected e) {
                report.accept(e);
            }
        }
    }

    private void keepCommits(String account, Set<String> revisions, Ledger ledger, Consumer<Rejected> report) {
        DesignAnswers answers = book.store().designAnswers();
        List<DesignVersion> before = ledger.designVersions(labId).stream()
                .filter(one ->
                        one.account().equals(account) && one.committedAt().isPresent())
                .toList();
        List<DesignVersion> commits = new ArrayList<>();
        try {
            for (String revision : revisions) {
                for (SourceHistory.Commit commit : intake.designChanges(revision)) {
                    commits.add(before.stream()
                            .filter(one -> one.origin().equals(commit.id()))
                            .findFirst()
                            .orElseGet(() -> new DesignVersion(
                                    account,
                                    commit.id(),
                                    Optional.of(commit.committedAt()),
                                    answers.keep(intake, commit.path()))));
                }
            }
        } catch (Rejected e) {
            report.accept(e);
            return;
        }
        if (!commits.equals(before)) {
            answers.replaceCommits(labId, account, commits);
        }
    }
}
