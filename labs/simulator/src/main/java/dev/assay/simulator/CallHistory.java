package dev.assay.simulator;

import dev.assay.simulator.fuel.LoggedValue;
import dev.assay.simulator.fuel.MethodCall;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The inputs and outputs of a failed run that has no trace. Internal: not part of the supported API. */
public final class CallHistory {
    private static final int LINE_CHARS = 82;
    private static final int MAX_VALUE_CHARS = 200;
    private static final int MAX_CANDIDATES = 60;
    private static final int MAX_CALLS_PER_METHOD = 10;

    private final List<MethodCall> calls;
    private final int maxLines;
    private final NavigableSet<MethodCall> picked = new TreeSet<>(Comparator.comparingInt(MethodCall::number));

    private CallHistory(List<MethodCall> calls, int maxLines) {
        this.calls = calls;
        this.maxLines = maxLines;
    }

    /**
     * The last call and those most closely related to it, oldest first, each on an indented line.
     *
     * @param violation empty if the test failed with an exception
     * @param maxLines about how many lines of a terminal the text may take
     */
    public static List<String> of(List<MethodCall> calls, Optional<Violation> violation, int maxLines) {
        List<MethodCall> made =
                calls.stream().filter(call -> !call.name().equals("new")).toList();
        if (made.isEmpty()) {
            return List.of();
        }
        CallHistory history = new CallHistory(made, maxLines);
        history.add(made.getLast());
        history.candidates(violation.map(Violation::subject).orElse(Subject.NONE))
                .distinct()
                .limit(MAX_CANDIDATES)
                .forEach(history::addIfItFits);
        return history.lines();
    }

    /** Without a declared subject, calls are related if they have a string of the last call. */
    private Stream<MethodCall> candidates(Subject subject) {
        MethodCall last = calls.getLast();
        Set<String> strings = strings(last).collect(Collectors.toSet());
        Predicate<MethodCall> sameObject = call -> call.receiver().equals(last.receiver());
        Predicate<MethodCall> related = subject.ids().isEmpty()
                ? sameObject.and(call -> strings(call).anyMatch(strings::contains))
                : call -> strings(call).anyMatch(subject::occursIn);
        return Stream.of(
                        latest(related, 1).limit(3),
                        latest(related.and(MethodCall::mayWrite), 2),
                        latest(sameObject.and(MethodCall::mayWrite), 2),
                        withNewMethods().filter(sameObject).limit(2),
                        latest(sameObject.and(MethodCall::mayWrite), MAX_CALLS_PER_METHOD),
                        latest(sameObject, 1),
                        latest(_ -> true, 1),
                        withNewMethods(),
                        latest(related, MAX_CALLS_PER_METHOD),
                        latest(sameObject, 3),
                        latest(call -> call.number() + 2 * MAX_CALLS_PER_METHOD > last.number(), 3))
                .flatMap(some -> some);
    }

    private Stream<MethodCall> latest(Predicate<MethodCall> filter, int perMethod) {
        return Recency.byTurns(calls.stream().filter(filter).toList(), MethodCall::method, perMethod);
    }

    /** Calls that ran a method which no later call ran, such as a rare rebalancing. */
    private Stream<MethodCall> withNewMethods() {
        Set<String> seen = new HashSet<>();
        return calls.reversed().stream()
                .filter(call -> seen.addAll(
                        call.inner().stream().map(MethodCall::method).toList()));
    }

    private static Stream<String> strings(MethodCall call) {
        return Stream.concat(call.arguments().stream(), Stream.of(call.result()))
                .flatMap(LoggedValue::scalars)
                .filter(String.class::isInstance)
                .map(String.class::cast);
    }

    /** The call that created the object has its settings. */
    private void add(MethodCall call) {
        picked.add(call);
        calls.stream()
                .filter(one -> one.result().equals(call.receiver()))
                .findFirst()
                .ifPresent(picked::add);
    }

    private void addIfItFits(MethodCall call) {
        List<MethodCall> before = List.copyOf(picked);
        add(call);
        if (lines().stream()
                        .mapToInt(line -> Math.ceilDiv(line.length(), LINE_CHARS))
                        .sum()
                > maxLines) {
            picked.retainAll(before);
        }
    }

    private List<String> lines() {
        // An inner method is listed once, with its latest values.
        Map<String, MethodCall> latest = new HashMap<>();
        picked.forEach(call -> call.inner().forEach(inner -> latest.put(inner.method(), inner)));
        CallText text = new CallText(picked);
        List<String> lines = new ArrayList<>();
        int next = calls.getFirst().number();
        for (MethodCall call : picked) {
            int omitted = call.number() - next;
            if (omitted > 0) {
                lines.add("  (%d %s omitted)".formatted(omitted, omitted == 1 ? "call" : "calls"));
            }
            next = call.number() + 1;
            lines.add("  "
                    + text.of(
                            call,
                            call.equals(calls.getLast())
                                    ? Math.max(MAX_VALUE_CHARS, maxLines * LINE_CHARS / 5)
                                    : MAX_VALUE_CHARS));
            call.inputs().stream()
                    .collect(Collectors.groupingBy(
                            input -> input.type().getSimpleName() + "." + input.name(),
                            TreeMap::new,
                            Collectors.mapping(input -> Long.toString(input.number()), Collectors.joining(", "))))
                    .forEach((source, numbers) -> lines.add(lines.removeLast() + "; " + source + " gave " + numbers));
            text.inner(
                            call.inner().stream().filter(latest::containsValue).toList(),
                            call.receiver().typeName())
                    .ifPresent(line -> lines.add("    " + line));
        }
        return lines;
    }
}
