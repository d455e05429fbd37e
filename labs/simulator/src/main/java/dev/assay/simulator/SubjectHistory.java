package dev.assay.simulator;

import dev.assay.simulator.Recording.Event;
import dev.assay.simulator.Recording.Field;
import dev.assay.simulator.fuel.Caller;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The history of the thing that a violation is {@linkplain Violation#about about}, or else of the whole run, short enough
 * for one screen. A transaction is one entry. Internal: not part of the supported API.
 */
public final class SubjectHistory {
    /** With the lines that a replay prints around the message and the history, they fill 60. */
    private static final int MAX_LINES = 51;

    private static final int TERMINAL_CHARS = 100;
    private static final int MAX_MISFITS = 12;
    private static final Pattern LONG_ID = Pattern.compile("([\\w-]{10})[\\w-]{20,}([\\w-]{6})");

    /** A run of services with no subject and at most this many events is shown call by call instead. */
    private static final int MAX_EVENTS_OF_SHORT_RUN = 18;

    /** What a trace shows of an event. */
    public record Entry(List<String> journal, List<Field> changes) {}

    private final Recording recording;
    private final Violation violation;
    private final Subject subject;
    private final int[] starts;
    private final MethodNotes methods;
    private final HistoryEntries text;

    /** All calls about the subject, by their last event. */
    private final SortedMap<Integer, ServiceCall> calls = new TreeMap<>();

    /** The first events of the requests about the subject. */
    private final List<Event> requests;

    private final Optional<ServiceCall> wrongWrite;

    /** The most important come first. */
    private final Set<Integer> picked = new LinkedHashSet<>();

    /** The last events of calls that were made several times with the same answer. */
    private final Set<Integer> repeated = new HashSet<>();

    private int misfits;

    private SubjectHistory(Recording recording, Violation violation, Subject subject) {
        this.recording = recording;
        this.violation = violation;
        this.subject = subject;
        starts = recording.requestStarts();
        methods = new MethodNotes(recording);
        int end = recording.eventOf(violation).orElse(recording.eventCount());
        Predicate<Event> isInTime =
                event -> event.id() <= end && violation.hadHappened(recording.events.get(starts[event.id()]));
        ServiceCall.in(recording).stream()
                .filter(call -> isInTime.test(call.last()))
                .filter(call -> call.statements().stream().anyMatch(one -> subject.concerns(recording, one)))
                .forEach(call -> calls.put(call.last().id(), call));
        requests = recording.events.stream()
                .filter(event -> event.kind() == Recording.Kind.REQUEST && isInTime.test(event))
                .filter(event -> subject.concerns(recording, event)
                        || methods.arguments(event.id()).stream().anyMatch(subject::occursIn))
                .toList();
        text = new HistoryEntries(recording, subject, calls, methods);
        wrongWrite = subject.wrongValue().flatMap(this::onlyWriteOf);
        wrongWrite.ifPresent(call -> text.remark(
                call.last().id(),
                "WRONG VALUE: this wrote " + subject.wrongValue().orElseThrow()));
    }

    /** Empty if nothing in the run is about a declared subject, and the lab has not asked for a summary either. */
    public static Optional<SubjectHistory> of(Recording recording, Violation violation) {
        boolean isShort = recording.eventCount() <= MAX_EVENTS_OF_SHORT_RUN
                && IntStream.range(0, recording.size()).anyMatch(recording::isOutside);
        boolean isSummarized = recording.isSummarized && !violation.rule().isEmpty() && !isShort;
        Optional<SubjectHistory> history = Stream.of(violation.subject(), Subject.NONE)
                .filter(subject -> !subject.ids().isEmpty() || isSummarized)
                .map(subject -> new SubjectHistory(recording, violation, subject))
                .filter(one -> !one.calls.isEmpty() || (recording.isSummarized && !one.requests.isEmpty()))
                .findFirst();
        history.ifPresent(SubjectHistory::pick);
        return history;
    }

    /** Leaves out the middle of very long ids, which a history would repeat in every line. Requests have them in full. */
    public static String withShortIds(String text) {
        return LONG_ID.matcher(text).replaceAll("$1...$2");
    }

    /** The events of the history. */
    public Trace trace() {
        return Trace.of(recording, new TreeSet<>(picked));
    }

    /** The text of each event of the {@link #trace}, by its id. */
    public Map<Integer, Entry> entries() {
        return text.of(picked);
    }

    /** The student's methods that were running when the wrong value was written; empty if that write is not known. */
    public static List<String> writers(Recording recording, Violation violation) {
        if (violation.subject().wrongValue().isEmpty()) {
            return List.of();
        }
        SubjectHistory history = new SubjectHistory(recording, violation, violation.subject());
        return history.wrongWrite.stream()
                .flatMap(call -> history.text.callers(call).stream())
                .map(Caller::method)
                .toList();
    }

    /** If several calls have set a field of the subject to this value, choosing one would be a guess. */
    private Optional<ServiceCall> onlyWriteOf(String value) {
        // A changed field, or a field of a new row.
        Pattern stored = Pattern.compile("^%1$s \\(was |=%1$s[,)]".formatted(Pattern.quote(value)));
        List<ServiceCall> writes = calls.values().stream()
                .filter(call -> call.last().written.stream()
                        .anyMatch(field -> subject.occursIn(field.name())
                                && stored.matcher(field.value()).find()))
                .toList();
        return writes.size() == 1 ? Optional.of(writes.getFirst()) : Optional.empty();
    }

    /** The failure comes first, then the latest step of each kind, and then earlier ones. */
    private void pick() {
        recording.eventOf(violation).ifPresent(this::add);
        wrongWrite.ifPresent(call -> add(call.last().id()));
        int latest = latestRequest();
        add(latest);
        Predicate<ServiceCall> inLatest = call -> call.request() == latest;
        List<ServiceCall> distinct = withoutRepetitions();
        List<ServiceCall> effects =
                calls.values().stream().filter(this::hasEffect).toList();
        // Other failures would only list the loops that run in the background.
        Map<Integer, String> waits =
                violation.rule().equals("answer") ? TraceNotes.waits(recording, violation) : Map.of();
        waits.keySet().forEach(id -> text.remark(starts[id], waits.get(id)));
        Stream.of(
                        waits.keySet().stream().sorted().map(id -> starts[id]),
                        latest(distinct.stream().filter(inLatest).toList(), 1)
                                .limit(TraceNotes.isAboutCost(violation) ? 8 : 1),
                        faults().limit(1),
                        faults().limit(1).flatMap(this::writeBefore),
                        sleeps().limit(1),
                        faults().filter(id -> recording.events.get(id).isUnanswered())
                                .limit(1),
                        causes().limit(2),
                        latest(effects.stream().filter(ServiceCall::writes).toList(), 1)
                                .limit(2),
                        latest(effects, 1).limit(2),
                        latest(effects.stream().filter(ServiceCall::writes).toList(), 3)
                                .limit(subject.ids().isEmpty() ? 0 : 4),
                        withNewMethods(),
                        latest(effects, 1),
                        faults().limit(3).flatMap(fault -> Stream.concat(Stream.of(fault), writeBefore(fault))),
                        latest(distinct.stream().filter(inLatest).toList(), 1).limit(5),
                        latest(effects, 2),
                        latestRequests(1),
                        latest(effects, MAX_LINES),
                        latestRequests(MAX_LINES),
                        latest(distinct, 2)
                                .filter(id -> !recording.events.get(id).shown.isEmpty()),
                        latest(effects, 1).limit(1).flatMap(this::readsBefore),
                        sleeps(),
                        faults().limit(6))
                .flatMap(some -> some)
                .filter(event -> !picked.contains(event))
                .distinct()
                .forEach(this::addIfItFits);
    }

    /** The request whose result the test has most likely just checked. Loops in the background never end. */
    private int latestRequest() {
        Set<Integer> candidates = relevantRequests();
        return recording.eventOf(violation).stream()
                .mapToObj(id -> starts[id])
                .findFirst()
                .or(() -> recording.events.reversed().stream()
                        .map(event -> starts[event.id()])
                        .distinct()
                        .filter(candidates::contains)
                        .filter(this::hasEnded)
                        .findFirst())
                .orElseGet(() -> candidates.stream().max(Integer::compare).orElseThrow());
    }

    private boolean hasEnded(int request) {
        return recording.running.getOrDefault(request, List::of).get().isEmpty();
    }

    private Set<Integer> relevantRequests() {
        return Stream.concat(
                        requests.stream().map(Event::id),
                        calls.values().stream().map(ServiceCall::request))
                .collect(Collectors.toSet());
    }

    /** A request that polls shows only its latest round. */
    private List<ServiceCall> withoutRepetitions() {
        Map<List<?>, List<ServiceCall>> alike = calls.values().stream()
                .collect(Collectors.groupingBy(call -> List.of(
                        recording.operation(call.last()), call.last().shown, call.last().written, text.callers(call))));
        alike.values().stream().filter(same -> same.size() > 2).forEach(same -> {
            text.remark(same.getLast().last().id(), "%d such calls in all".formatted(same.size()));
            same.forEach(call -> repeated.add(call.last().id()));
        });
        return alike.values().stream()
                .map(List::getLast)
                .sorted(Comparator.comparingInt(call -> call.last().id()))
                .toList();
    }

    private Stream<Integer> latest(List<ServiceCall> some, int perKind) {
        return Recency.byTurns(
                        some,
                        call -> List.of(
                                recording.messages.get(call.last().message()).type(), text.callers(call)),
                        perKind)
                .map(call -> call.last().id());
    }

    /** Equal requests, such as ticks, count at most twice. */
    private Stream<Integer> latestRequests(int perKind) {
        Map<List<?>, Integer> counts = new HashMap<>();
        return Recency.byTurns(requests, event -> methods.kind(event.id()), perKind)
                .filter(event -> perKind == 1 || hasEnded(event.id()))
                .filter(event -> !event.shown.equals(List.of("ends"))
                        || !methods.kind(event.id()).isEmpty())
                .filter(event ->
                        counts.merge(List.of(event.what(), methods.arguments(event.id())), 1, Integer::sum) <= 2)
                .map(Event::id);
    }

    /** Requests that ran a method which no request in the history has run. */
    private Stream<Integer> withNewMethods() {
        Set<String> seen = new HashSet<>();
        Set<Integer> counted = new HashSet<>();
        return relevantRequests().stream().sorted(Comparator.reverseOrder()).filter(id -> {
            picked.stream().filter(counted::add).forEach(shown -> seen.addAll(methods.kind(shown)));
            return seen.addAll(methods.kind(id));
        });
    }

    /** Faults that survive shrinking usually matter, also in other requests. A test may end by stopping its servers. */
    private Stream<Integer> faults() {
        Set<Integer> relevant = relevantRequests();
        int first = relevant.stream().min(Integer::compare).orElseThrow();
        return recording.events.reversed().stream()
                .dropWhile(event -> event.kind() == Recording.Kind.CRASH)
                .filter(event -> event.isUnanswered()
                        || event.kind() == Recording.Kind.CRASH
                        || event.kind() == Recording.Kind.FAULT)
                .filter(event -> event.id() > first && violation.hadHappened(recording.events.get(starts[event.id()])))
                .sorted(Comparator.comparing(
                        event -> event.kind() != Recording.Kind.CRASH && !relevant.contains(starts[event.id()])))
                .map(Event::id);
    }

    /** The latest sleep at each of the student's lines. */
    private Stream<Integer> sleeps() {
        Set<Integer> relevant = relevantRequests();
        List<Event> all = recording.events.stream()
                .filter(event ->
                        event.sleepNanos > 0 && !event.callers.isEmpty() && relevant.contains(starts[event.id()]))
                .toList();
        return Recency.byTurns(all, event -> event.callers.getFirst(), 1).map(Event::id);
    }

    /** The calls that preceded a write in its request. They have its input, even if they do not name the subject. */
    private Stream<Integer> readsBefore(int write) {
        return recording.events.subList(starts[write], write).reversed().stream()
                .filter(event -> starts[event.id()] == starts[write] && recording.isOutside(event.node()))
                .filter(event -> !recording.operation(event).startsWith("tx "))
                .limit(4)
                .map(Event::id);
    }

    /** The last write of the instance that a fault has hit. That is often what the code repeats afterwards. */
    private Stream<Integer> writeBefore(int fault) {
        int instance = recording.events.get(fault).node();
        return calls.headMap(fault).reversed().values().stream()
                .filter(call ->
                        call.writes() && recording.events.get(call.request()).node() == instance)
                .limit(1)
                .map(call -> call.last().id());
    }

    /** Without a subject: the writes of the rows that the test has looked at. */
    private Stream<Integer> causes() {
        return subject.ids().isEmpty()
                ? ServiceSlice.of(recording, violation, Set.of(), MAX_MISFITS).stream()
                        .filter(id -> calls.containsKey(id) && calls.get(id).writes())
                        .sorted(Comparator.reverseOrder())
                : Stream.empty();
    }

    /** A call that reads no row, such as a push, may have an effect that the recording does not see. A poll has none. */
    private boolean hasEffect(ServiceCall call) {
        return call.writes()
                || call.statements().stream()
                        .allMatch(event -> event.rowsRead.isEmpty()
                                && !event.shown.isEmpty()
                                && !event.shown.contains("answers []")
                                && (!repeated.contains(event.id()) || event.shown.contains("answers OK, no value")));
    }

    private void add(int id) {
        picked.add(id);
        picked.add(starts[id]);
        Event event = recording.events.get(id);
        if (event.isUnanswered()) {
            // A diagram draws a lost message from the event that sent it.
            picked.add(event.continued());
        }
    }

    private void addIfItFits(int event) {
        if (misfits < MAX_MISFITS) {
            Set<Integer> before = Set.copyOf(picked);
            add(event);
            if (lines() > MAX_LINES) {
                picked.retainAll(before);
                misfits++;
            }
        }
    }

    /** An estimate of the lines that a terminal needs. It puts as many parts of an entry in a line as fit. */
    private int lines() {
        int names = IntStream.range(0, recording.size())
                .map(lane -> Math.min(12, recording.name(lane).length()))
                .reduce(0, Math::max);
        int width = TERMINAL_CHARS - names - (recording.events.getLast().timeNanos() < 3_600e9 ? 17 : 23);
        int lines = violation
                .sentence()
                .lines()
                .mapToInt(line -> 1 + line.length() / TERMINAL_CHARS)
                .sum();
        long previousNanos = Long.MAX_VALUE;
        for (Map.Entry<Integer, Entry> entry : entries().entrySet()) {
            Event event = recording.events.get(entry.getKey());
            lines += event.timeNanos() - previousNanos < 60e9 ? 0 : 1;
            previousNanos = event.timeNanos();
            int column = width;
            for (String part : parts(event, entry.getValue())) {
                column = column + 3 + part.length() <= width ? column + 2 : width;
                for (String word : part.split(" ", -1)) {
                    if (column + 1 + word.length() > width) {
                        lines += Math.max(1, Math.ceilDiv(word.length(), width));
                        column = (word.length() - 1) % width + 1;
                    } else {
                        column += 1 + word.length();
                    }
                }
            }
        }
        return lines;
    }

    private List<String> parts(Event event, Entry entry) {
        List<String> parts = new ArrayList<>(entry.journal());
        parts.addFirst(
                event.message() < 0
                        ? "request (a.1) " + event.what()
                        : "(a.1) from "
                                + recording.name(
                                        recording.messages.get(event.message()).from()) + ": "
                                + withShortIds(recording.operation(event)));
        if (event.isUnanswered()) {
            parts.add("message to the service was lost, as the sender's entry says");
        }
        entry.changes().stream()
                .map(one -> one.name() + "=" + one.value())
                .reduce((one, other) -> one + " " + other)
                .ifPresent(changes -> parts.add("=> " + changes));
        return parts;
    }
}
