package dev.assay.labs.leaderboard;

import java.util.List;

/**
 * Members with scores, in the order of Redis' {@code ZREVRANGE}: higher scores first, and among equal scores the larger
 * name first ({@link String#compareTo}). A member's position is the number of members before it in this order. Its rank
 * is 1 + how many have a strictly higher score: equal scores share a rank.
 *
 * <p>{@code set}, {@code add}, {@code remove}, {@code rank} and {@code countAbove} take O(log n) time, expected or in
 * the worst case, even if all scores are equal. {@code range} and {@code around} take O(log n) time, plus at most
 * O(log n) for each member returned. Removed or replaced entries take no memory.
 *
 * <p>Limits: A name has 1 to 64 ASCII letters, digits, {@code _} and {@code -}. A score is any {@code long}. An invalid
 * or {@code null} name, a negative position or a negative count causes an {@link IllegalArgumentException}, and nothing
 * is changed.
 */
public interface RankedSet {
    /** Adds a member, or replaces its score. */
    void set(String member, long score);

    /**
     * Adds to a member's score; a new member starts at 0.
     *
     * @return the new score
     * @throws ArithmeticException if it does not fit a {@code long}; nothing is changed
     */
    long add(String member, long delta);

    /**
     * Takes a member out.
     *
     * @return whether it was there
     */
    boolean remove(String member);

    /** A member's score; {@code null} if it is not there. */
    Long score(String member);

    /** A member's rank, from 1; -1 if it is not there. */
    long rank(String member);

    /** How many members have a strictly higher score. */
    long countAbove(long score);

    /** How many members there are. */
    int size();

    /**
     * Members by position.
     *
     * @param from the first position, from 0
     * @param count the maximum number of members to return
     * @return fewer where the set ends
     */
    List<Ranked> range(long from, int count);

    /**
     * A member and its neighbours by position.
     *
     * @param above the maximum number of members before it
     * @param below the maximum number of members after it
     * @return fewer at the ends of the set, where the window is truncated, not shifted; empty if the member is not
     *     there
     */
    List<Ranked> around(String member, int above, int below);
}
