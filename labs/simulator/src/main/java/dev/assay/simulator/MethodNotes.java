package dev.assay.simulator;

import dev.assay.simulator.Recording.Event;
import dev.assay.simulator.fuel.LoggedValue;
import dev.assay.simulator.fuel.MethodCall;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Tells which of the student's methods the requests of a trace ran, with their arguments and results. */
final class MethodNotes {
    private static final int MAX_VALUE_CHARS = 170;
    private static final int MAX_CALLS_PER_REQUEST = 2;

    private final Recording recording;
    private final int[] starts;
    private final Map<Integer, List<MethodCall>> byRequest = new HashMap<>();

    /** What the test called directly, after the last request had begun. */
    private final List<MethodCall> afterwards = new ArrayList<>();

    MethodNotes(Recording recording) {
        this.recording = recording;
        starts = recording.requestStarts();
        for (MethodCall call : recording.methodCalls) {
            if (eventOf(call) >= 0) {
                byRequest
                        .computeIfAbsent(starts[eventOf(call)], _ -> new ArrayList<>())
                        .add(call);
                afterwards.clear();
            } else if (call.event() == null
                    && !call.name().equals("new")
                    && !(call.result() instanceof LoggedValue.Instance)) {
                afterwards.add(call);
            }
        }
        // Calls on other objects usually compute the expected result.
        List<LoggedValue.Instance> served = byRequest.values().stream()
                .map(calls -> calls.getLast().receiver())
                .distinct()
                .toList();
        afterwards.removeIf(call -> !served.contains(call.receiver()));
    }

    /** A test may run several systems, of which only the last is recorded. Gives -1 for no event of that one. */
    private int eventOf(MethodCall call) {
        return call.event() instanceof Event event
                        && event.id() < starts.length
                        && recording.events.get(event.id()).equals(event)
                ? event.id()
                : -1;
    }

    private List<MethodCall> calls(int request) {
        return byRequest.getOrDefault(request, List.of());
    }

    /** Requests with equal kinds ran the same methods. */
    Set<String> kind(int request) {
        return new HashSet<>(calls(request).stream()
                .flatMap(call -> Stream.concat(Stream.of(call), call.inner().stream()))
                .filter(call -> !call.name().equals("new") && !(call.result() instanceof LoggedValue.Instance))
                .map(MethodCall::method)
                .toList());
    }

    /** The arguments of a request's calls. */
    List<String> arguments(int request) {
        return calls(request).stream()
                .flatMap(call -> call.arguments().stream())
                .flatMap(LoggedValue::scalars)
                .map(String::valueOf)
                .toList();
    }

    /** Whether the notes on a request have its result. */
    boolean hasResult(int request) {
        return !calls(request).isEmpty() && calls(request).getLast().ending() != MethodCall.Ending.RUNNING;
    }

    /**
     * The lines to add to events, by their ids. An inner method is listed once, in the most important request that ran it.
     *
     * @param shown the events of the trace, the most important first
     * @param named the methods that the trace names anyway, which are listed only for their results
     */
    Map<Integer, List<String>> of(Collection<Integer> shown, Set<String> named) {
        Map<Integer, List<Integer>> requests = new LinkedHashMap<>();
        shown.forEach(id ->
                requests.computeIfAbsent(starts[id], _ -> new ArrayList<>()).add(id));
        CallText text = new CallText(List.of());
        Map<Integer, List<String>> lines = new HashMap<>();
        shown.forEach(id -> lines.put(id, new ArrayList<>()));
        new TreeMap<>(requests)
                .forEach((request, events) -> latest(calls(request))
                        .forEach(call -> lines.get(first(events)).add(line(call, request, text))));
        Set<String> listed = new HashSet<>();
        requests.forEach((request, events) -> text.inner(
                        inner(calls(request), events.getFirst()).stream()
                                .filter(call -> CallText.hasValue(call) || !named.contains(call.method()))
                                .filter(call -> listed.add(call.method()))
                                .toList(),
                        calls(request).isEmpty()
                                ? ""
                                : calls(request).getLast().receiver().typeName())
                .ifPresent(lines.get(first(events))::add));
        shown.stream().max(Integer::compare).map(lines::get).ifPresent(last -> {
            for (MethodCall call : latest(afterwards)) {
                last.add("the test also called " + text.of(call, MAX_VALUE_CHARS));
                text.inner(call.inner(), call.receiver().typeName()).ifPresent(last::add);
            }
        });
        return lines;
    }

    private static int first(List<Integer> events) {
        return events.stream().min(Integer::compare).orElseThrow();
    }

    /** The arguments of a factory would repeat the settings. */
    private List<MethodCall> latest(List<MethodCall> calls) {
        return Recency.byTurns(calls, MethodCall::method, 1)
                .filter(call -> !call.name().equals("new"))
                .filter(call -> recording.settings.isEmpty() || !(call.result() instanceof LoggedValue.Instance))
                .limit(MAX_CALLS_PER_REQUEST)
                .toList()
                .reversed();
    }

    /** Leaves out the arguments if the name of the request has them. */
    private String line(MethodCall call, int request, CallText text) {
        String name = recording.events.get(request).what();
        return call.arguments().stream().flatMap(LoggedValue::scalars).allMatch(one -> name.contains(one.toString()))
                ? call.method() + (call.ending() == MethodCall.Ending.RUNNING ? "" : text.ending(call, MAX_VALUE_CHARS))
                : text.of(call, MAX_VALUE_CHARS);
    }

    /** Of each method, the last call up to an event, or else the first one after it. */
    private Collection<MethodCall> inner(List<MethodCall> calls, int event) {
        List<String> shown = latest(calls).stream().map(MethodCall::method).toList();
        Map<String, MethodCall> nearest = new LinkedHashMap<>();
        calls.stream()
                .flatMap(call -> Stream.concat(Stream.of(call), call.inner().stream()))
                .filter(call -> !shown.contains(call.method()))
                .forEach(call -> nearest.merge(
                        call.method(), call, (earlier, later) -> eventOf(later) <= event ? later : earlier));
        return nearest.values();
    }
}
