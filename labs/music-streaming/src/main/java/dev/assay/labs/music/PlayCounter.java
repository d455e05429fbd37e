package dev.assay.labs.music;

import java.util.Optional;

/**
 * Decides which plays count. A play counts once its listener has listened for 30 s, or for the whole length of a
 * shorter track. Listening time is the total time between events during which the track was playing. A seek neither
 * adds to it nor stops it. A clock that steps back adds nothing, and an interval that the clock covers a second time is
 * not counted again: events at 0, 20, 15 and 25 s make 25 s.
 */
public interface PlayCounter {
    /**
     * Handles an event. Events of a play come in the order of {@link PlayEvent#seq}, but some come again. Ignore an
     * event whose number is not higher than all earlier numbers of its play. Also ignore events before a play's
     * {@link PlayEvent.Started} or after its {@link PlayEvent.Ended}, and a second {@code Started} of the same play.
     *
     * @return the play, with the first event that shows that it counts; empty otherwise
     * @throws IllegalArgumentException if the event or its {@code playId} is {@code null}, or a track is shorter than 1
     *     ms
     */
    Optional<CountedPlay> accept(PlayEvent event);
}
