package dev.assay.grader.course.read.submissions;

import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.UnmergedBranch;
import dev.assay.grader.course.model.Upload;
import dev.assay.grader.intake.CommitTime;
import dev.assay.grader.intake.DiskFailure;
import dev.assay.grader.intake.Rejected;
import dev.assay.grader.intake.SourceHistory;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns a git repository into attempts: one for each commit that changes the lab's sources. */
final class GitAttempts {
    private static final String GIT = "git:";
    private static final Pattern COMMIT_ID = Pattern.compile(".*@[0-9a-fA-F]{7,64}");

    private static final int MAX_BRANCHES = 20;

    private final Map<String, String> otherBranches = new ConcurrentSkipListMap<>();
    private final DownloadOptions options;
    private final Remarks remarks;

    GitAttempts(DownloadOptions options, Remarks remarks) {
        this.options = options;
        this.remarks = remarks;
    }

    /** The attempts in a clone, oldest first. */
    List<Upload> ofClone(Upload clone) {
        Optional<SourceHistory> history = history(GIT + clone.path() + "@HEAD", clone);
        if (history.isEmpty()) {
            return List.of(attempt(clone, clone.path(), CommitTime.of(Path.of(clone.path())), 0));
        }
        findOtherBranches(clone, history.get());
        List<Upload> attempts = attempts(clone, history.get(), options.maxCommits());
        Optional<String> committed = history.get().commits().getLast().digest();
        if (committed.equals(digest(clone.path()))) {
            Upload last = attempts.removeLast();
            attempts.add(attempt(clone, clone.path(), last.submittedAt(), last.sequence()));
        } else {
            remarks.say(
                    clone.origin(),
                    "has uncommitted changes, which count as an attempt at the time of the last commit; to exclude them, run `git"
                            + " stash -u`, and remove that attempt with `assay class withdraw`");
            attempts.add(attempt(
                    clone,
                    clone.path(),
                    CommitTime.of(Path.of(clone.path())),
                    attempts.getLast().sequence() + 1));
        }
        return attempts;
    }

    /** A fact of the kind {@link Fact.Kind#UNMERGED_BRANCHES} for each clone whose branches were listed. */
    Stream<Fact> facts() {
        return otherBranches.entrySet().stream()
                .map(branch -> new Fact(branch.getKey(), Fact.Kind.UNMERGED_BRANCHES, branch.getValue()));
    }

    private void findOtherBranches(Upload clone, SourceHistory history) {
        try {
            Map<String, UnmergedBranch> bySources = new LinkedHashMap<>();
            SequencedMap<String, Instant> branches = options.intake().unmergedBranches(clone.path(), MAX_BRANCHES + 1);
            if (branches.size() > MAX_BRANCHES) {
                branches.pollLastEntry();
                remarks.say(
                        clone.origin(),
                        "only the %d most recent unmerged branches are checked for work; list all with `git branch -a --no-merged`"
                                .formatted(MAX_BRANCHES));
            }
            branches.forEach((name, time) -> branchDigest(clone, name)
                    .filter(sources -> history.commits().stream()
                            .noneMatch(commit -> commit.digest().equals(Optional.of(sources))
                                    && !commit.committedAt().isAfter(time)))
                    .ifPresent(sources -> bySources.put(sources, new UnmergedBranch(sources, time, shortName(name)))));
            otherBranches.put(
                    clone.student().id(),
                    bySources.values().stream().map(UnmergedBranch::line).collect(Collectors.joining("\n")));
        } catch (Rejected e) {
            DiskFailure.throwIfCauseOf(e);
            remarks.say(
                    clone.origin(),
                    "its branches cannot be listed, so check them for work yourself: " + e.getMessage());
        }
    }

    private Optional<String> branchDigest(Upload clone, String ref) {
        try {
            return Optional.of(
                    options.intake().read(GIT + clone.path() + "@" + ref).digest());
        } catch (Rejected e) {
            DiskFailure.throwIfCauseOf(e);
            remarks.say(
                    clone.origin(),
                    "the unmerged branch %s cannot be read, so check it for work yourself: %s"
                            .formatted(shortName(ref), e.getMessage()));
            return Optional.empty();
        }
    }

    private static String shortName(String ref) {
        return ref.replaceFirst("refs/\\w+/", "");
    }

    /** The attempts of a roster's row. A row with a time, or without a revision, is one attempt as it stands. */
    List<Upload> ofRow(Upload row) {
        if (!row.path().startsWith(GIT) || row.submittedAt().isPresent()) {
            return List.of(row);
        }
        int limit = COMMIT_ID.matcher(row.path()).matches() ? 1 : options.maxCommits();
        return history(row.path(), row)
                .map(history -> attempts(row, history, limit))
                .orElse(List.of(row));
    }

    private Optional<SourceHistory> history(String path, Upload delivery) {
        if (options.maxCommits() == 0) {
            return Optional.empty();
        }
        try {
            SourceHistory history = options.intake().history(path);
            if (!history.isComplete()) {
                remarks.say(
                        delivery.origin(),
                        "a shallow clone, so earlier attempts are missing and the time may be too late; run `git fetch"
                                + " --unshallow`");
            }
            return Optional.of(history);
        } catch (Rejected e) {
            DiskFailure.throwIfCauseOf(e);
            remarks.say(delivery.origin(), "its commits cannot be listed: " + e.getMessage());
            return Optional.empty();
        }
    }

    private List<Upload> attempts(Upload repository, SourceHistory history, int limit) {
        List<SourceHistory.Commit> commits = history.commits();
        List<Upload> attempts = new ArrayList<>();
        for (int i = 0; i < commits.size(); i++) {
            SourceHistory.Commit commit = commits.get(i);
            if (commit.digest().isPresent() || i == commits.size() - 1) {
                attempts.add(attempt(repository, commit.path(), Optional.of(commit.committedAt()), i));
            }
        }
        if (attempts.size() > limit && limit > 1) {
            remarks.say(
                    repository.origin(),
                    "only the last %d commits that change the sources are graded; use --max-commits to raise the limit"
                            .formatted(limit));
        }
        return new ArrayList<>(attempts.subList(Math.max(0, attempts.size() - limit), attempts.size()));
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
