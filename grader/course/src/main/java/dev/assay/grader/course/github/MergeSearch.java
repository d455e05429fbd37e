package dev.assay.grader.course.github;

import dev.assay.grader.intake.Archives;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the commits that have a branch's work, whether it was merged, squashed or rebased.
 *
 * @param folder a bare repository with the whole history of the heads
 * @param heads the commits whose history is searched
 */
record MergeSearch(Host host, Path folder, List<String> heads) {
    /** Limits the time spent on an abandoned branch. */
    private static final int MAX_TRIAL_MERGES = 100;

    /** For each of these heads, the commits that have its work, even if it arrived through another one of them. */
    Map<String, Set<String>> commitsWithWorkOf(List<String> tips) throws GitHubException {
        Map<String, Set<String>> found = new HashMap<>();
        for (String tip : tips) {
            found.put(tip, search(tip));
        }
        for (String via : tips) {
            Set<String> further = Set.copyOf(found.get(via));
            found.values().stream()
                    .filter(commits -> commits.contains(via))
                    .forEach(commits -> commits.addAll(further));
        }
        return found;
    }

    private Set<String> search(String tip) throws GitHubException {
        Set<String> found = withDescendants(tip);
        int trials = 0;
        for (String commit : commitsAfter(tip, "--date-order")) {
            if (!found.contains(commit) && trials++ < MAX_TRIAL_MERGES && isUnchangedByMerge(commit, tip)) {
                found.addAll(withDescendants(commit));
            }
        }
        return found;
    }

    private Set<String> withDescendants(String commit) throws GitHubException {
        Set<String> found = new HashSet<>(commitsAfter(commit, "--ancestry-path"));
        found.add(commit);
        return found;
    }

    private List<String> commitsAfter(String commit, String option) throws GitHubException {
        return output(git(String.join("\n", heads) + "\n", "rev-list", "--reverse", option, "--stdin", "^" + commit))
                .lines()
                .toList();
    }

    private boolean isUnchangedByMerge(String commit, String tip) throws GitHubException {
        // A conflict gives a tree with conflict markers. Unrelated histories and git before 2.38 give no tree.
        Host.Output merge = git("", "merge-tree", "--write-tree", commit, tip);
        if (merge.exitCode() > 1 || merge.out().isBlank()) {
            return false;
        }
        String tree = merge.out().lines().findFirst().orElseThrow();
        String paths = output(git("", "diff-tree", "-r", "-z", "--name-only", commit, tree));
        return List.of(paths.split("\0", -1)).stream()
                .noneMatch(path -> path.endsWith(".java") || Archives.isNamedLikeOne(path));
    }

    private Host.Output git(String input, String... words) throws GitHubException {
        List<String> command = new ArrayList<>(List.of("git", "--git-dir=" + folder));
        command.addAll(List.of(words));
        return host.run(command, input);
    }

    private static String output(Host.Output result) throws GitHubException {
        if (result.exitCode() != 0) {
            throw new GitHubException("git: " + result.firstErrorLine());
        }
        return result.out();
    }
}
