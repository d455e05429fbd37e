package dev.assay.simulator;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the port calls that a failure is about. A {@link ServiceSlice} follows data, so it misses calls that write no
 * row, such as those of a wasteful tick or a message that is pushed twice.
 */
final class CallEvidence {
    private static final int MAX_CALLS_PER_OPERATION = 3;

    private final Recording recording;
    private final List<Recording.Event> events;
    private final List<Recording.Message> messages;
    private final int maxEvents;
    private final Set<Integer> picked = new HashSet<>();

    private CallEvidence(Recording recording, int maxEvents) {
        this.recording = recording;
        this.events = recording.events();
        this.messages = recording.messages();
        this.maxEvents = maxEvents;
    }

    /** The ids of at most {@code maxEvents} events. */
    static Set<Integer> of(Recording recording, Violation violation, int maxEvents) {
        CallEvidence evidence = new CallEvidence(recording, maxEvents);
        evidence.addCountedCalls();
        Subjects subjects = Subjects.of(violation).withoutParticipants(recording);
        evidence.addNamedCalls(subjects);
        evidence.addRepeatedCall(subjects);
        return evidence.picked;
    }

    /** If the test has just counted calls: of each kind of request since its previous count, the one with the most. */
    private void addCountedCalls() {
        int[] starts = recording.requestStarts();
        Map<Integer, List<Integer>> callsByRequest = new LinkedHashMap<>();
        for (Recording.Message call : messages.reversed()) {
            if (recording.isOutside(call.to()) && call.sentBy() >= 0 && recording.wasJustCounted(call)) {
                callsByRequest
                        .computeIfAbsent(starts[call.sentBy()], _ -> new ArrayList<>())
                        .add(call.sentBy());
            }
        }
        Set<String> kinds = new HashSet<>();
        callsByRequest.entrySet().stream()
                .sorted(Comparator.comparingInt(request -> -request.getValue().size()))
                .forEachOrdered(request -> {
                    if (kinds.add(events.get(request.getKey()).what().split(" ", 2)[0])) {
                        add(request.getKey());
                        request.getValue().forEach(this::add);
                    }
                });
    }

    /** The latest calls of each operation that name a subject, at services whose data a slice cannot follow. */
    private void addNamedCalls(Subjects subjects) {
        Set<Integer> withRows = events.stream()
                .filter(event -> !event.rowsWritten().isEmpty())
                .map(Recording.Event::node)
                .collect(Collectors.toSet());
        Map<String, List<Recording.Event>> byOperation = new LinkedHashMap<>();
        for (Recording.Event event : events.reversed()) {
            if (event.message() >= 0 && recording.isOutside(event.node()) && !withRows.contains(event.node())) {
                Recording.Message call = messages.get(event.message());
                if (call.shown().stream().anyMatch(field -> subjects.occurIn(field.value()))) {
                    byOperation
                            .computeIfAbsent(event.node() + " " + call.type(), _ -> new ArrayList<>())
                            .add(event);
                }
            }
        }
        for (int age = 0; age < MAX_CALLS_PER_OPERATION; age++) {
            for (List<Recording.Event> calls : byOperation.values()) {
                if (age < calls.size()) {
                    add(calls.get(age).id());
                    add(messages.get(calls.get(age).message()).sentBy());
                }
            }
        }
    }

    /**
     * The failing request's last call that names a subject, and the same call before it, if there is one. A repeated
     * write changes no row, so a slice cannot find it.
     */
    private void addRepeatedCall(Subjects subjects) {
        int[] starts = recording.requestStarts();
        List<Recording.Message> named = messages.reversed().stream()
                .filter(call -> recording.isOutside(call.to()) && call.sentBy() >= 0)
                .filter(call -> call.shown().stream().anyMatch(field -> subjects.occurIn(field.value())))
                .dropWhile(
                        call -> starts[call.sentBy()] != starts[events.getLast().id()])
                .toList();
        if (named.isEmpty()) {
            return;
        }
        Recording.Message last = named.getFirst();
        named.stream()
                .skip(1)
                .filter(call -> call.to() == last.to()
                        && call.type().equals(last.type())
                        && call.shown().equals(last.shown()))
                .findFirst()
                .ifPresent(earlier -> {
                    add(last.sentBy());
                    add(earlier.sentBy());
                });
    }

    private void add(int event) {
        if (event >= 0 && picked.size() < maxEvents) {
            picked.add(event);
        }
    }
}
