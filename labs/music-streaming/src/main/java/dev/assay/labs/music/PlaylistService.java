package dev.assay.labs.music;

import java.util.List;

/**
 * Playlists that several devices edit and many people read. A port's exception may escape; the client then retries. A
 * playlist remembers the ids of its last {@link #MOST_RECENT_OPS} edits.
 *
 * <p><b>Recovery.</b> The service has no clock, so it does not back off. After a replica has failed five times in a
 * row, a circuit breaker may give every other one of its turns to another replica. Once the replica answers, it gets
 * all its turns again. {@link MusicSolution} says when normal service must be back.
 *
 * <p>Conventions: {@link Playlist#recentOps} has exactly the last 50 ids, oldest first.
 */
public interface PlaylistService {
    /** The maximum number of items in a playlist. */
    int MOST_ITEMS = 10_000;

    /** How many ids of edits a playlist remembers. */
    int MOST_RECENT_OPS = 50;

    /**
     * Edits a playlist; the first edit creates it. The edits are applied atomically and in order to its newest
     * revision, which produces the next revision, even if no item changes. An edit that comes again with an id that the
     * playlist remembers changes nothing, even if it reaches another instance while the first instance is still working
     * on it. Afterwards the session counts as having seen the edited revision.
     *
     * @param opId identifies this edit; a client that retries uses the same id
     * @return a revision that contains the edits
     * @throws IllegalArgumentException if an argument is {@code null} or {@code opId} is blank, if there are no edits,
     *     or if the playlist would have more than 10,000 items after them: nothing is changed
     */
    long edit(Session session, String playlistId, String opId, List<Edit> edits);

    /**
     * Reads a playlist. The result is never older than the revision that the session has seen, and afterwards the
     * session counts as having seen the result. A playlist that does not exist has revision 0 and no items. Replicas
     * are asked in turn. The primary must be asked if the replica does not have the playlist, is not new enough, or
     * fails, and in no other case.
     *
     * @throws IllegalArgumentException if an argument is {@code null}
     */
    Playlist read(Session session, String playlistId);
}
