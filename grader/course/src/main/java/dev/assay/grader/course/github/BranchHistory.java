package dev.assay.grader.course.github;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Selects the pushes to one branch from a repository's activity, including those from before the branch was renamed. */
final class BranchHistory {
    private BranchHistory() {}

    /** GitHub's record that a branch moved between two commits. A commit of zeros means that the branch did not exist. */
    record Move(String ref, String before, String after, Instant time, String pusher) {}

    /**
     * The moves of a branch, oldest first. A branch continues another one if it starts at the commit at which the other has ended.
     *
     * @param head the branch's current commit; empty if it has none
     */
    static List<Move> of(List<Move> moves, String ref, Optional<String> head) {
        Map<String, List<Move>> byRef = new TreeMap<>();
        moves.stream()
                .filter(move -> exists(move.after()))
                .sorted(Comparator.comparing(Move::time))
                .forEach(move -> byRef.computeIfAbsent(move.ref(), _ -> new ArrayList<>())
                        .add(move));
        List<Move> history = new ArrayList<>();
        for (Optional<String> next = Optional.of(ref); next.isPresent(); next = predecessor(byRef, history, head)) {
            history.addAll(0, byRef.getOrDefault(next.get(), List.of()));
            byRef.remove(next.get());
        }
        return history;
    }

    private static Optional<String> predecessor(
            Map<String, List<Move>> others, List<Move> history, Optional<String> head) {
        Optional<Move> first = history.stream().findFirst();
        Optional<String> start = first.map(move -> exists(move.before()) ? move.before() : move.after())
                .or(() -> head);
        Instant startTime = first.map(Move::time).orElse(Instant.MAX);
        return others.values().stream()
                .map(List::getLast)
                .filter(last ->
                        start.equals(Optional.of(last.after())) && !last.time().isAfter(startTime))
                .min(Comparator.comparing(Move::time))
                .map(Move::ref);
    }

    static boolean exists(String commit) {
        return !commit.matches("0+");
    }
}
