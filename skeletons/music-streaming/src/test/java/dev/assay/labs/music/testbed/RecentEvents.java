package dev.assay.labs.music.testbed;

import dev.assay.simulator.Violation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The last events of a playback, and always the last seek. They are put into words only for a failure. */
final class RecentEvents {
    private static final int MAX_EVENTS = 8;

    private record Event(long atMs, Supplier<String> text) {
        String line() {
            return "\n  " + atMs + " ms: " + text.get();
        }
    }

    private final Deque<Event> events = new ArrayDeque<>();
    private Optional<Event> lastSeek = Optional.empty();

    void add(long atMs, Supplier<String> text) {
        events.add(new Event(atMs, text));
        if (events.size() > MAX_EVENTS) {
            events.removeFirst();
        }
    }

    void addSeek(long atMs, Supplier<String> text) {
        add(atMs, text);
        lastSeek = Optional.of(events.getLast());
    }

    Violation addedTo(Violation violation) {
        String seek = lastSeek.filter(event -> !events.contains(event))
                .map(event -> event.line() + "\n  ...")
                .orElse("");
        return events.isEmpty()
                ? violation
                : violation.saying(violation.sentence() + "\nThe last events were:" + seek
                        + events.stream().map(Event::line).collect(Collectors.joining()));
    }
}
