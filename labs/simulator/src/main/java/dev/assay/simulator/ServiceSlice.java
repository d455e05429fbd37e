package dev.assay.simulator;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A backward slice of a run in which instances share services: from what the broken rule has looked at, and what its
 * sentence names, to who wrote it last, from there to what these requests had read, and so on. What is nearer to the
 * failure is taken first.
 */
final class ServiceSlice {
    /** How near to the failure something is; the smaller, the nearer. */
    private static final int FAILURE = 0;
    private static final int LOOKED_AT = 1;
    private static final int FAULT = 2;
    private static final int NAMED = 3;
    /** From a step to others of its request, to what it has overwritten, and to who wrote what it has read. */
    private static final int SAME_REQUEST = 1;
    private static final int OVERWRITTEN = 1;
    private static final int READ = 2;
    private static final int MOST_OF_A_PARTICIPANT = 3;

    private final Recording recording;
    private final List<Recording.Event> events;
    private final List<Recording.Message> messages;
    private final Set<Integer> repeated;
    private final int[] begins;
    private final Map<String, NavigableSet<Integer>> writers = new TreeMap<>();
    private final PriorityQueue<Step> open = new PriorityQueue<>(
            Comparator.comparingInt(Step::distance).thenComparing(Step::event, Comparator.reverseOrder()));
    private final Map<Integer, Integer> nearest = new HashMap<>();

    private boolean hasCause;

    private record Step(int distance, int event) {}

    private ServiceSlice(Recording recording, Set<Integer> repeated) {
        this.recording = recording;
        this.events = recording.events();
        this.messages = recording.messages();
        this.repeated = repeated;
        this.begins = recording.requestStarts();
        for (Recording.Event event : events) {
            event.rowsWritten()
                    .forEach(row -> writers.computeIfAbsent(row, any -> new TreeSet<>()).add(event.id()));
        }
    }

    /**
     * The numbers of the events that explain a failure.
     *
     * @param repeated events that say again what has been said before
     * @param most how many at most
     * @return empty if nothing leads back from the failure: whoever asks has to explain it in another way
     */
    static Set<Integer> of(Recording recording, Violation violation, Set<Integer> repeated, int most) {
        ServiceSlice slice = new ServiceSlice(recording, repeated);
        slice.begin(Subjects.of(violation));
        recording.eventOf(violation).ifPresent(event -> slice.reach(FAILURE, event));
        return slice.hasCause ? slice.picked(most) : Set.of();
    }

    private void begin(Subjects subjects) {
        if (events.isEmpty()) {
            return;
        }
        reach(FAILURE, events.getLast().id());
        Set<String> lookedAt = lookedAt();
        writers.forEach((row, by) -> {
            boolean isNamed = subjects.occurIn(row);
            boolean isLookedAt = lookedAt.contains(row);
            if (isNamed || isLookedAt) {
                reach(isNamed && isLookedAt ? FAILURE : isLookedAt ? LOOKED_AT : NAMED, by.last());
                hasCause = true;
            }
        });
        mentions(subjects.withoutParticipants(recording).names());
        subjects.names().stream().filter(recording::hasLane).forEach(this::takesPart);
        for (Recording.Event event : events) {
            if (event.isUnanswered()
                    || event.kind() == Recording.Kind.CRASH
                    || event.kind() == Recording.Kind.FAULT) {
                reach(FAULT, event.id());
            }
        }
    }

    /** What the test has read at last; if it has asked an instance, what that has read to answer. */
    private Set<String> lookedAt() {
        if (!recording.rowsAskedFor().isEmpty()) {
            return recording.rowsAskedFor();
        }
        int last = begins[events.getLast().id()];
        return events.stream()
                .filter(event -> begins[event.id()] == last)
                .flatMap(event -> event.rowsRead().stream())
                .collect(Collectors.toSet());
    }

    /** What a participant that the sentence names has done at last, and who has sent it what it never got. */
    private void takesPart(String name) {
        List<Integer> own = events.stream()
                .filter(event -> event.node() >= 0 && recording.name(event.node()).equals(name))
                .map(Recording.Event::id)
                .toList();
        own.subList(Math.max(0, own.size() - MOST_OF_A_PARTICIPANT), own.size())
                .forEach(event -> reach(LOOKED_AT, event));
        messages.stream()
                .filter(message -> message.to() >= 0 && recording.name(message.to()).equals(name))
                .filter(message -> message.fate() == Recording.Fate.LOST || message.fate() == Recording.Fate.UNHEARD)
                .filter(message -> message.sentBy() >= 0)
                .forEach(message -> reach(FAULT, message.sentBy()));
    }

    /** Where names come from, and who used them last. */
    private void mentions(List<String> names) {
        Map<String, Integer> last = new TreeMap<>();
        for (Recording.Event event : events) {
            for (String line : event.journal()) {
                for (String name : names) {
                    if (Subjects.occursIn(name, line) && last.put(name, event.id()) == null) {
                        reach(NAMED, event.id());
                    }
                }
            }
        }
        last.values().forEach(event -> reach(NAMED, event));
        hasCause |= !last.isEmpty();
    }

    private void reach(int distance, int event) {
        boolean saysNothing = repeated.contains(event) && events.get(event).rowsWritten().isEmpty();
        if (!saysNothing && distance < nearest.getOrDefault(event, Integer.MAX_VALUE)) {
            nearest.put(event, distance);
            open.add(new Step(distance, event));
        }
    }

    private Set<Integer> picked(int most) {
        Set<Integer> picked = new HashSet<>();
        while (!open.isEmpty() && picked.size() < most) {
            Step step = open.remove();
            if (!picked.add(step.event())) {
                continue;
            }
            Recording.Event event = events.get(step.event());
            int before = before(event);
            if (before >= 0) {
                boolean isWrite = !event.rowsWritten().isEmpty();
                reach(step.distance() + (isWrite ? 0 : SAME_REQUEST), before);
                reach(step.distance(), begins[event.id()]);
            }
            event.rowsRead().forEach(row -> earlier(step, row, READ));
            event.rowsWritten().forEach(row -> earlier(step, row, OVERWRITTEN));
        }
        return picked;
    }

    private void earlier(Step step, String row, int further) {
        NavigableSet<Integer> all = writers.get(row);
        Integer writer = all == null ? null : all.lower(step.event());
        if (writer != null) {
            reach(step.distance() + further, writer);
        }
    }

    /** The last event before this one in the same request that is not a repetition, or -1. */
    private int before(Recording.Event event) {
        int before = recording.before(event);
        while (before >= 0 && repeated.contains(before) && events.get(before).rowsWritten().isEmpty()) {
            before = recording.before(events.get(before));
        }
        return before;
    }
}
