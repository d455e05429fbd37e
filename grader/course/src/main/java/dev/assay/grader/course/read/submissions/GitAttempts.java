package dev.assay.grader.course.read.submissions;

import dev.assay.grader.course.model.CloneFinding;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.model.Upload;
import dev.assay.grader.input.intake.CommitTime;
import dev.assay.grader.input.intake.DiskFailure;
import dev.assay.grader.input.intake.GitBranch;
import dev.assay.grader.input.intake.Rejected;
import dev.assay.grader.input.intake.SourceHistory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Turns a git repository into attempts: one for each commit that changes the lab's sources. Whatever else may hold the
 * student's work, and whatever was not read, becomes a {@link CloneFinding}.
 */
final class GitAttempts {
    private static final String GIT = "git:";
    private static final Pattern COMMIT_ID = Pattern.compile(".*@[0-9a-fA-F]{7,64}");
    private static final int MAX_BRANCHES = 20;

    /** The lines of each account's fact. */
    private final Map<String, Set<String>> findings = new ConcurrentSkipListMap<>();

    private final Map<String, String> pathsByDigest = new ConcurrentSkipListMap<>();
    private final DownloadOptions options;
    private final Remarks remarks;

    GitAttempts(DownloadOptions options, Remarks remarks) {
        this.options = options;
        this.remarks = remarks;
    }

    /** The attempts in a clone, oldest first. */
    List<Upload> ofClone(Upload clone) {
        String head = GIT + clone.path() + "@HEAD";
        Optional<Instant> lastCommit = CommitTime.of(Path.of(clone.path()));
        Optional<SourceHistory> history = history(head, clone, lastCommit);
        if (history.isEmpty()) {
            return List.of(attempt(clone, clone.path(), lastCommit, 0));
        }
        List<Upload> attempts = attempts(clone, history.get());
        findBranches(clone, head, history.get());
        SourceHistory.Commit last = history.get().commits().getLast();
        Optional<String> onDisk = digest(clone.path());
        if (last.digest().equals(onDisk)) {
            attempts.add(attempt(
                    clone,
                    clone.path(),
                    Optional.of(last.committedAt()),
                    attempts.removeLast().sequence()));
        } else if (onDisk.isPresent() || options.intake().holdsSources(clone.path())) {
            Instant time = lastCommit.orElse(last.committedAt());
            addSources(
                    clone, CloneFinding.Kind.UNCOMMITTED, new SourceHistory.Commit("", time, clone.path(), onDisk), "");
        }
        return attempts;
    }

    /** The attempts of a roster's row. A row with a time, or without a revision, is one attempt as it stands. */
    List<Upload> ofRow(Upload row) {
        boolean isRevision = row.path().startsWith(GIT);
        boolean isOneAttempt = !isRevision || row.submittedAt().isPresent();
        boolean namesCommit = isRevision && COMMIT_ID.matcher(row.path()).matches();
        if (isRevision ? namesCommit && isOneAttempt : !Files.isDirectory(Path.of(row.path(), ".git"))) {
            return List.of(row);
        }
        String revision = isRevision ? row.path() : GIT + row.path() + "@HEAD";
        Optional<SourceHistory> history = history(revision, row, Optional.empty());
        if (history.isEmpty()) {
            return List.of(row);
        }
        List<SourceHistory.Commit> commits = history.get().commits();
        if (namesCommit) {
            doubtTime(row, history.get(), commits.size() == 1);
            SourceHistory.Commit last = commits.getLast();
            return List.of(attempt(row, last.path(), Optional.of(last.committedAt()), commits.size() - 1));
        }
        findBranches(row, revision, history.get());
        if (!isRevision) {
            digest(row.path())
                    .filter(files -> commits.getLast()
                            .digest()
                            .filter(committed -> !committed.equals(files))
                            .isPresent())
                    .ifPresent(files -> addSources(row, CloneFinding.Kind.COMMITTED, commits.getLast(), files));
        }
        return isOneAttempt ? List.of(row) : attempts(row, history.get());
    }

    /** A fact of the kind {@link Fact.Kind#UNMERGED_BRANCHES} for each account with a repository. */
    Stream<Fact> facts() {
        return findings.entrySet().stream()
                .map(one -> new Fact(one.getKey(), Fact.Kind.UNMERGED_BRANCHES, String.join("\n", one.getValue())));
    }

    /** Where the sources of the findings can be read, by their digests. */
    Map<String, String> otherSources() {
        return pathsByDigest;
    }

    /** @param lastCommit the time that the files get if the history cannot be read */
    private Optional<SourceHistory> history(String path, Upload repository, Optional<Instant> lastCommit) {
        if (options.maxCommits() == 0) {
            return Optional.empty();
        }
        findingsOf(repository);
        try {
            return Optional.of(options.intake().history(path));
        } catch (Rejected e) {
            DiskFailure.throwIfCauseOf(e);
            remarks.say(repository.origin(), "its commits cannot be listed: " + e.getMessage());
            lastCommit.ifPresent(time -> {
                add(repository, CloneFinding.Kind.UNREADABLE, "", time, e.getMessage());
                digest(repository.path())
                        .ifPresent(sources ->
                                add(repository, CloneFinding.Kind.UNREADABLE, sources, time, e.getMessage()));
            });
            return Optional.empty();
        }
    }

    private List<Upload> attempts(Upload repository, SourceHistory history) {
        List<SourceHistory.Commit> all = history.commits();
        List<SourceHistory.Commit> readable = all.stream()
                .filter(commit -> commit.digest().isPresent() || commit.equals(all.getLast()))
                .toList();
        Set<SourceHistory.Commit> kept = latestAndPunctual(readable, options.maxCommits());
        readable.stream()
                .filter(commit -> !kept.contains(commit))
                .forEach(commit -> add(
                        repository,
                        CloneFinding.Kind.TOO_MANY_ATTEMPTS,
                        commit.digest().orElseThrow(),
                        commit.committedAt(),
                        ""));
        doubtTime(repository, history, true);
        whyIncomplete(history)
                .ifPresent(kind -> add(repository, kind, "", all.getFirst().committedAt(), detail(history)));
        return IntStream.range(0, all.size())
                .filter(i -> kept.contains(all.get(i)))
                .mapToObj(i -> attempt(
                        repository, all.get(i).path(), Optional.of(all.get(i).committedAt()), i))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private Set<SourceHistory.Commit> latestAndPunctual(List<SourceHistory.Commit> commits, int limit) {
        Set<SourceHistory.Commit> kept =
                new HashSet<>(commits.subList(Math.max(0, commits.size() - limit), commits.size()));
        for (Instant cutoff : options.cutoffs()) {
            commits.reversed().stream()
                    .filter(commit -> !commit.committedAt().isAfter(cutoff))
                    .findFirst()
                    .ifPresent(kept::add);
        }
        return kept;
    }

    /** The first commit of an incomplete history may only have changed a README. */
    private void doubtTime(Upload repository, SourceHistory history, boolean isFirstAnAttempt) {
        SourceHistory.Commit first = history.commits().getFirst();
        if (isFirstAnAttempt && first.digest().isPresent()) {
            whyIncomplete(history)
                    .ifPresent(
                            kind -> add(repository, kind, first.digest().get(), first.committedAt(), detail(history)));
        }
    }

    private static Optional<CloneFinding.Kind> whyIncomplete(SourceHistory history) {
        return switch (history.extent()) {
            case COMPLETE -> Optional.empty();
            case SHALLOW -> Optional.of(CloneFinding.Kind.SHALLOW);
            case MISSING_OBJECTS -> Optional.of(CloneFinding.Kind.UNREADABLE);
            case TOO_LONG -> Optional.of(CloneFinding.Kind.TOO_MANY_COMMITS);
        };
    }

    private static String detail(SourceHistory history) {
        return history.extent() == SourceHistory.Extent.MISSING_OBJECTS
                ? "it lacks the files of earlier commits, as a partial clone does"
                : "";
    }

    private void findBranches(Upload repository, String revision, SourceHistory graded) {
        try {
            List<GitBranch> branches = options.intake().unmergedBranches(revision, MAX_BRANCHES + 1);
            if (branches.size() > MAX_BRANCHES) {
                String why = "it has more than %d unmerged branches".formatted(MAX_BRANCHES);
                add(
                        repository,
                        CloneFinding.Kind.UNREADABLE,
                        "",
                        branches.getLast().committedAt(),
                        why);
            }
            Set<String> seen = new HashSet<>();
            for (GitBranch branch : branches.stream()
                    .limit(MAX_BRANCHES)
                    .sorted(Comparator.comparing(one -> !one.isUpstream()))
                    .toList()) {
                addBranch(repository, branch, graded.commits(), seen);
            }
        } catch (Rejected e) {
            DiskFailure.throwIfCauseOf(e);
            add(
                    repository,
                    CloneFinding.Kind.UNREADABLE,
                    "",
                    graded.commits().getLast().committedAt(),
                    e.getMessage());
        }
    }

    /** @param seen the commits that another branch has supplied, such as the remote one of the same name */
    private void addBranch(Upload repository, GitBranch branch, List<SourceHistory.Commit> graded, Set<String> seen)
            throws Rejected {
        Set<String> gradedIds = graded.stream().map(SourceHistory.Commit::id).collect(Collectors.toSet());
        List<SourceHistory.Commit> changes = options.intake().changesAfter(branch, gradedIds);
        Set<SourceHistory.Commit> kept = latestAndPunctual(changes, branch.isUpstream() ? options.maxCommits() : 1);
        for (SourceHistory.Commit commit : changes) {
            boolean isGraded = commit.digest().isPresent()
                    && graded.stream()
                            .anyMatch(one -> one.digest().equals(commit.digest())
                                    && !one.committedAt().isAfter(commit.committedAt()));
            if (kept.contains(commit) && !isGraded && seen.add(commit.id())) {
                addSources(
                        repository,
                        branch.isUpstream() ? CloneFinding.Kind.UPSTREAM : CloneFinding.Kind.BRANCH,
                        commit,
                        branch.isUpstream() || commit.equals(changes.getLast())
                                ? branch.name()
                                : branch.name() + " as of commit " + Submission.abbreviate(commit.id()));
            }
        }
    }

    private void addSources(Upload repository, CloneFinding.Kind kind, SourceHistory.Commit commit, String name) {
        commit.digest().ifPresent(sources -> pathsByDigest.put(sources, commit.path()));
        add(repository, kind, commit.digest().orElse(""), commit.committedAt(), name);
    }

    private void add(Upload repository, CloneFinding.Kind kind, String sources, Instant time, String name) {
        findingsOf(repository).add(new CloneFinding(kind, sources, time, name).line());
    }

    private Set<String> findingsOf(Upload repository) {
        return findings.computeIfAbsent(repository.student().id(), _ -> new ConcurrentSkipListSet<>());
    }

    private Optional<String> digest(String path) {
        try {
            return Optional.of(options.intake().read(path).digest());
        } catch (Rejected e) {
            DiskFailure.throwIfCauseOf(e);
            return Optional.empty(); // Grading reports why.
        }
    }

    private static Upload attempt(Upload repository, String path, Optional<Instant> time, long sequence) {
        return new Upload(repository.student(), path, time, repository.origin(), sequence, repository.line());
    }
}
