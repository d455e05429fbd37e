package dev.assay.simulator;

import dev.assay.simulator.fuel.CallPath;
import dev.assay.simulator.fuel.Caller;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What a trace tells beyond the recorded text. Runs are not compared by it.
 *
 * @param lines by event, how often its step was repeated, and where its request still waits
 * @param labels by event, a name such as {@code a.2} for its request, if the trace shows overlapping requests of that instance
 * @param cause an addition to the failure's message, after a line break: the line that made the most calls or messages if
 *     they exceeded a limit, or where an unanswered request waits; otherwise empty
 */
public record TraceNotes(Map<Integer, String> lines, Map<Integer, String> labels, String cause) {
    /** No notes. */
    public static final TraceNotes NONE = new TraceNotes(Map.of(), Map.of(), "");

    /** The rules with which a lab declares a limit on calls or messages. */
    private static final Set<String> COST_RULES = Set.of("cost", "calls", "messages");

    private static final int MAX_WAITING_REQUESTS = 4;
    private static final int MAX_PLACES = 4;

    /** The notes for a trace. The violation of a run that passed has an empty rule. */
    public static TraceNotes of(Recording recording, Trace trace, Violation violation) {
        String busiest = isAboutCost(violation) ? findBusiestLine(recording) : "";
        if (recording.running.isEmpty()) {
            return new TraceNotes(Map.of(), Map.of(), busiest);
        }
        Map<Integer, String> lines = new HashMap<>();
        for (List<Integer> loop : Repetition.loops(recording)) {
            Recording.Event last = recording.events.get(loop.getLast());
            if (recording.isOutside(last.node()) || last.isUnanswered()) {
                loop.forEach(id -> lines.put(id, "repeated %d times".formatted(loop.size())));
            }
        }
        lines.putAll(waits(recording, violation));
        addCallers(recording, trace, violation, lines);
        return new TraceNotes(lines, labelRequests(recording, trace), busiest + findStuckRequest(recording, violation));
    }

    static boolean isAboutCost(Violation violation) {
        return COST_RULES.contains(violation.rule());
    }

    /** The journal has a call's innermost line, so a note is needed only where other methods have led to it. */
    private static void addCallers(Recording recording, Trace trace, Violation violation, Map<Integer, String> lines) {
        int[] starts = recording.requestStarts();
        Set<List<String>> named = new HashSet<>();
        CallerLines callers = new CallerLines();
        for (Recording.Event event : trace.events()) {
            if (event.callers.size() > 1
                    && named.add(event.callers.stream().map(Caller::method).toList())) {
                callers.next(starts[event.id()], event.callers)
                        .ifPresent(line -> lines.merge(event.id(), line, (note, _) -> line + "; " + note));
            }
        }
        if (recording.isSummarized
                && !violation.rule().isEmpty()
                && !trace.events().isEmpty()) {
            BiConsumer<Integer, String> add = (id, line) -> lines.merge(id, line, (note, _) -> note + "\n" + line);
            recording.settings.ifPresent(
                    settings -> add.accept(trace.events().getFirst().id(), "settings: " + settings));
            new MethodNotes(recording)
                    .of(
                            trace.events().reversed().stream()
                                    .map(Recording.Event::id)
                                    .toList(),
                            callers.named())
                    .forEach((id, notes) -> notes.forEach(line -> add.accept(id, line)));
        }
    }

    /** Only considers requests that the message names, because others, such as background loops, may wait forever. */
    private static String findStuckRequest(Recording recording, Violation violation) {
        if (!violation.rule().equals("answer")
                || CallPath.isIn(violation.sentence())
                || recording.eventOf(violation).isPresent()) {
            return "";
        }
        for (var request : recording.running.entrySet()) {
            String name = recording.events.get(request.getKey()).what();
            List<String> places = Subjects.occursIn(name, violation.sentence())
                    ? request.getValue().get()
                    : List.of();
            if (!places.isEmpty()) {
                return "\nThe request '%s' %s.".formatted(name, describeWait(places));
            }
        }
        return "";
    }

    private static String describeWait(List<String> places) {
        return places.stream().limit(MAX_PLACES).collect(Collectors.joining(", called from ", "still waits at ", ""));
    }

    /** Where the oldest unfinished requests wait, by their last event. Empty if a step failed, which interrupts them all. */
    static Map<Integer, String> waits(Recording recording, Violation violation) {
        if (violation.rule().isEmpty() || recording.eventOf(violation).isPresent()) {
            return Map.of();
        }
        int[] starts = recording.requestStarts();
        Map<Integer, Integer> lastEvents = new HashMap<>();
        recording.events.stream()
                .filter(event -> !recording.isOutside(event.node()))
                .forEach(event -> lastEvents.put(starts[event.id()], event.id()));
        Map<Integer, String> waits = new HashMap<>();
        recording.running.forEach((start, stack) -> {
            List<String> places = waits.size() < MAX_WAITING_REQUESTS ? stack.get() : List.of();
            if (!places.isEmpty()) {
                waits.put(lastEvents.getOrDefault(start, start), "at the end, " + describeWait(places));
            }
        });
        return waits;
    }

    private static Map<Integer, String> labelRequests(Recording recording, Trace trace) {
        int[] starts = recording.requestStarts();
        Map<Integer, List<Integer>> requestsByInstance = new HashMap<>();
        Map<Integer, Integer> ends = new HashMap<>();
        recording.events.forEach(event -> ends.put(starts[event.id()], event.id()));
        trace.events().stream()
                .map(event -> starts[event.id()])
                .filter(recording.running::containsKey)
                .distinct()
                .sorted()
                .forEach(start -> requestsByInstance
                        .computeIfAbsent(recording.events.get(start).node(), _ -> new ArrayList<>())
                        .add(start));
        Map<Integer, String> labels = new HashMap<>();
        requestsByInstance.forEach((instance, requests) -> {
            if (IntStream.range(1, requests.size()).anyMatch(i -> requests.get(i) < ends.get(requests.get(i - 1)))) {
                trace.events().stream()
                        .map(Recording.Event::id)
                        .filter(id -> requests.contains(starts[id]))
                        .forEach(id ->
                                labels.put(id, recording.name(instance) + "." + (requests.indexOf(starts[id]) + 1)));
            }
        });
        return labels;
    }

    /** Looks at the calls since the test's previous count if it has just counted them, and otherwise at the whole run. */
    private static String findBusiestLine(Recording recording) {
        List<Recording.Message> counted =
                recording.messages.stream().filter(recording::wasJustCounted).toList();
        List<String> places = (counted.isEmpty() ? recording.messages : counted)
                .stream()
                        .map(Recording.Message::sentBy)
                        .filter(id -> id >= 0)
                        .distinct()
                        .flatMap(id -> recording.events.get(id).actions.stream())
                        .filter(action -> action.text().startsWith("calls #")
                                || action.text().startsWith("send to "))
                        .map(Recording.Action::place)
                        .filter(place -> !place.isEmpty())
                        .toList();
        return places.stream()
                .collect(Collectors.groupingBy(place -> place, LinkedHashMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .max(Map.Entry.comparingByValue())
                .map(line -> "\nYour most expensive line is %s, with %d of your last %d %s."
                        .formatted(
                                line.getKey(),
                                line.getValue(),
                                places.size(),
                                recording.running.isEmpty() ? "messages" : "port calls"))
                .orElse("");
    }
}
