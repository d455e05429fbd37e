package leaderboard;

import dev.assay.labs.leaderboard.Ranked;
import dev.assay.labs.leaderboard.RankedSet;
import java.util.List;

/** A ranked set. The best member comes first. */
final class SkipList implements RankedSet {
    @Override
    public void set(String member, long score) {
        Ranges.name(member);
        // TODO Insert the member at its place in the order. If it is already in the set, remove its old entry
        // first. Which spans change on the levels above the new node?
        throw new UnsupportedOperationException("SkipList.set");
    }

    @Override
    public long add(String member, long delta) {
        Ranges.name(member);
        // TODO Add delta to the member's score, or to 0 if the member is new, and return the sum. Use
        // Math.addExact before you change anything, so that an overflow throws.
        throw new UnsupportedOperationException("SkipList.add");
    }

    @Override
    public boolean remove(String member) {
        Ranges.name(member);
        // TODO Remove the member, update the spans or counts that included it, and return whether it was in
        // the set.
        throw new UnsupportedOperationException("SkipList.remove");
    }

    @Override
    public Long score(String member) {
        Ranges.name(member);
        // TODO Return the member's score, or null if it is not in the set.
        throw new UnsupportedOperationException("SkipList.score");
    }

    @Override
    public long rank(String member) {
        Ranges.name(member);
        // TODO Return 1 + the number of members with a strictly higher score, or -1 if the member is not in
        // the set.
        throw new UnsupportedOperationException("SkipList.rank");
    }

    @Override
    public long countAbove(long score) {
        // TODO Return the number of members with a strictly higher score, in O(log n) steps even if all scores
        // are equal.
        throw new UnsupportedOperationException("SkipList.countAbove");
    }

    @Override
    public int size() {
        // TODO Return the number of members.
        throw new UnsupportedOperationException("SkipList.size");
    }

    @Override
    public List<Ranked> range(long from, int count) {
        Ranges.count(from);
        Ranges.count(count);
        // TODO Find the member at position from in O(log n) steps, and return up to count members from there,
        // with their ranks. The first of them may share its rank with members before it.
        throw new UnsupportedOperationException("SkipList.range");
    }

    @Override
    public List<Ranked> around(String member, int above, int below) {
        Ranges.name(member);
        Ranges.count(above);
        Ranges.count(below);
        // TODO Return the member with up to above members before it and up to below members after it. Truncate
        // the window at the ends of the set. Both counts can be Integer.MAX_VALUE.
        throw new UnsupportedOperationException("SkipList.around");
    }
}
