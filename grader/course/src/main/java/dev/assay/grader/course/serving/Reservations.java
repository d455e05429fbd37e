package dev.assay.grader.course.serving;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Which work each marker has in front of them. A reservation only keeps "next unmarked" from choosing that work, and
 * forbids nothing. It ends when the marker moves on or has been idle for half an hour, and with the server.
 */
final class Reservations {
    static final Duration LIFETIME = Duration.ofMinutes(30);

    private final InstantSource clock;
    private final Map<String, Reservation> byMarker = new HashMap<>();

    private record Reservation(Member.Staff marker, List<Object> unit, Instant until) {}

    Reservations(InstantSource clock) {
        this.clock = clock;
    }

    /** Replaces a marker's reservation, and returns a colleague who has the same one. */
    synchronized Optional<Member.Staff> hold(Member.Staff marker, List<Object> unit) {
        byMarker.put(marker.key(), new Reservation(marker, unit, clock.instant().plus(LIFETIME)));
        return holder(unit, marker);
    }

    synchronized void release(Member.Staff marker) {
        byMarker.remove(marker.key());
    }

    /** Who has reserved some work, apart from the marker who asks. */
    synchronized Optional<Member.Staff> holder(List<Object> unit, Member.Staff asking) {
        return byMarker.values().stream()
                .filter(one -> one.unit().equals(unit) && one.until().isAfter(clock.instant()))
                .map(Reservation::marker)
                .filter(marker -> !marker.key().equals(asking.key()))
                .findFirst();
    }
}
