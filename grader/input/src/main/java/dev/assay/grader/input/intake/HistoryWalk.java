package dev.assay.grader.input.intake;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;

/**
 * Finds the commits that change the graded sources, the way {@code git log PATH} does for a path: a commit with the same
 * sources as one of its parents is no change, and only that parent is followed.
 */
final class HistoryWalk {
    private static final int MAX_COMMITS = 10_000;

    private final GitLocation location;
    private final GitRepository repository;
    private final Reader reader;
    private final Map<String, Version> versions = new HashMap<>();

    /**
     * What grading would find in a revision.
     *
     * @param digest of the sources; empty if they are rejected
     * @param rejection the message if they are rejected, otherwise empty
     */
    record Version(Optional<String> digest, String rejection) {
        /** The revision has no sources of the lab. */
        static final Version ABSENT = new Version(Optional.empty(), "");

        /** The repository lacks an object that is needed to tell. The history is not followed beyond such a commit. */
        static final Version MISSING = new Version(Optional.empty(), "a missing object");
    }

    /** Reads the sources in a tree object. */
    interface Reader {
        Version read(String tree) throws IOException, Rejected;
    }

    HistoryWalk(GitLocation location, GitRepository repository, Reader reader) {
        this.location = location;
        this.repository = repository;
        this.reader = reader;
    }

    /** @param digestOfAbsent gives the digest of the last commit if that has only sources of another package */
    SourceHistory walk(Reader digestOfAbsent) throws IOException, Rejected {
        GitRepository.Commit tip =
                repository.commit(location.resolve(repository, "commit")).orElseThrow(GitRepository::damaged);
        String tipFolder =
                GitTree.folder(repository, tip.tree(), location.below()).orElseThrow(location::notInRevision);
        List<SourceHistory.Commit> changes = new ArrayList<>();
        if (version(tip).equals(Version.ABSENT)) {
            changes.add(change(tip, digestOfAbsent.read(tipFolder)));
        }
        return walk(tip, Set.of(), changes);
    }

    /**
     * The changes that come after these commits, oldest first. A branch without the lab's sources has none.
     *
     * @throws Rejected if the repository lacks the sources of one of them
     */
    List<SourceHistory.Commit> changesAfter(Set<String> knownIds) throws IOException, Rejected {
        GitRepository.Commit tip =
                repository.commit(location.resolve(repository, "commit")).orElseThrow(GitRepository::damaged);
        SourceHistory history = walk(tip, knownIds, new ArrayList<>());
        if (version(tip).equals(Version.MISSING) || history.extent() == SourceHistory.Extent.MISSING_OBJECTS) {
            throw GitRepository.damaged();
        }
        return history.commits();
    }

    private SourceHistory walk(GitRepository.Commit tip, Set<String> knownIds, List<SourceHistory.Commit> changes)
            throws IOException, Rejected {
        Queue<GitRepository.Commit> newestFirst =
                new PriorityQueue<>(Comparator.comparing(GitRepository.Commit::committedAt)
                        .reversed()
                        .thenComparing(GitRepository.Commit::id));
        newestFirst.add(tip);
        Set<String> seen = new HashSet<>(Set.of(tip.id()));
        seen.addAll(knownIds);
        SourceHistory.Extent extent = SourceHistory.Extent.COMPLETE;
        while (!newestFirst.isEmpty()) {
            GitRepository.Commit commit = newestFirst.remove();
            List<GitRepository.Commit> parents = seen.size() < MAX_COMMITS ? parents(commit) : List.of();
            if (parents.size() < commit.parents().size()) {
                extent = seen.size() < MAX_COMMITS ? SourceHistory.Extent.SHALLOW : SourceHistory.Extent.TOO_LONG;
            }
            Version version = version(commit);
            Optional<GitRepository.Commit> unchanged =
                    version.equals(Version.MISSING) ? Optional.empty() : firstWith(version, parents);
            if (unchanged.isEmpty() && !version.equals(Version.ABSENT)) {
                changes.add(change(commit, version));
            }
            for (GitRepository.Commit parent : unchanged.map(List::of).orElse(parents)) {
                if (!seen.add(parent.id())) {
                    continue;
                }
                if (version(parent).equals(Version.MISSING)) {
                    extent = SourceHistory.Extent.MISSING_OBJECTS;
                } else {
                    newestFirst.add(parent);
                }
            }
        }
        return new SourceHistory(changes.reversed(), extent);
    }

    private List<GitRepository.Commit> parents(GitRepository.Commit commit) throws IOException, Rejected {
        List<GitRepository.Commit> parents = new ArrayList<>();
        for (String id : commit.parents()) {
            repository.commit(id).ifPresent(parents::add);
        }
        return parents;
    }

    private Optional<GitRepository.Commit> firstWith(Version version, List<GitRepository.Commit> commits)
            throws IOException, Rejected {
        for (GitRepository.Commit commit : commits) {
            if (version(commit).equals(version)) {
                return Optional.of(commit);
            }
        }
        return Optional.empty();
    }

    private Version version(GitRepository.Commit commit) throws IOException, Rejected {
        try {
            Optional<String> tree = GitTree.folder(repository, commit.tree(), location.below());
            if (tree.isPresent() && !versions.containsKey(tree.get())) {
                versions.put(tree.get(), reader.read(tree.get()));
                // A timeout is a failure of the whole walk, not a property of this revision.
                repository.checkTime();
            }
            return tree.map(versions::get).orElse(Version.ABSENT);
        } catch (Rejected e) {
            if (e.isMissingObject()) {
                return Version.MISSING;
            }
            throw e;
        }
    }

    private SourceHistory.Commit change(GitRepository.Commit commit, Version version) {
        return new SourceHistory.Commit(commit.id(), commit.committedAt(), location.at(commit.id()), version.digest());
    }
}
