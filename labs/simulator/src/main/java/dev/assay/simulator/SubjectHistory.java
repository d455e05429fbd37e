package dev.assay.simulator;

import dev.assay.simulator.Recording.Event;
import dev.assay.simulator.Recording.Field;
import dev.assay.simulator.fuel.Caller;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The history of the thing that a violation is {@linkplain Violation#about about}, short enough for one screen. A
 * transaction is one entry. Internal: not part of the supported API.
 */
public final class SubjectHistory {
    private static final int MAX_LINES = 52;
    private static final int LINE_CHARS = 72;
    private static final int MAX_VALUE_CHARS = 135;
    private static final int MAX_CHANGES = 12;
    private static final int MAX_FAULTS = 3;

    /** What a trace shows of an event. */
    public record Entry(List<String> journal, List<Field> changes) {}

    private final Recording recording;
    private final Subject subject;
    private final int[] starts;
    private final Map<Integer, Event> ends = new HashMap<>();

    /** All calls about the subject, by their last event. */
    private final SortedMap<Integer, ServiceCall> calls = new TreeMap<>();

    private final Optional<ServiceCall> wrongWrite;
    private final Set<Integer> picked = new TreeSet<>();

    private SubjectHistory(Recording recording, Violation violation) {
        this.recording = recording;
        this.subject = violation.subject();
        this.starts = recording.requestStarts();
        int end = recording.eventOf(violation).orElse(recording.eventCount());
        ServiceCall.in(recording).stream()
                .filter(call -> call.last().id() <= end)
                .filter(call -> call.statements().stream().anyMatch(this::isAbout))
                .forEach(call -> calls.put(call.last().id(), call));
        recording.events.stream()
                .filter(event -> !recording.isOutside(event.node()))
                .forEach(event -> ends.put(starts[event.id()], event));
        this.wrongWrite = subject.wrongValue().flatMap(this::onlyWriteOf);
    }

    /** Empty if the violation declares no subject, or no port call was about it. */
    public static Optional<SubjectHistory> of(Recording recording, Violation violation) {
        Optional<SubjectHistory> history = Optional.of(violation.subject())
                .filter(subject -> !subject.ids().isEmpty())
                .map(_ -> new SubjectHistory(recording, violation))
                .filter(one -> !one.calls.isEmpty());
        history.ifPresent(one -> one.pick(violation));
        return history;
    }

    /** The events of the history. */
    public Trace trace() {
        return Trace.of(recording, picked);
    }

    /** The student's methods that were running when the wrong value was written; empty if that write is not known. */
    public List<String> writers() {
        return wrongWrite.stream()
                .flatMap(call -> callers(call).stream())
                .map(Caller::method)
                .toList();
    }

    private boolean isAbout(Event statement) {
        return isNamedBy(statement)
                || statement.written.stream().anyMatch(subject::occursIn)
                || statement.shown.stream().anyMatch(subject::occursIn);
    }

    private boolean isNamedBy(Event statement) {
        return subject.occursIn(operation(statement));
    }

    private String operation(Event statement) {
        Recording.Message call = recording.messages.get(statement.message());
        return call.type()
                + call.shown().stream().map(field -> " " + field.value()).collect(Collectors.joining());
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

    /** The failure comes first, then faults and effects, and then reads and idle requests. Later ones are preferred. */
    private void pick(Violation violation) {
        recording.eventOf(violation).ifPresent(this::addWithRequest);
        wrongWrite.ifPresent(call -> addWithRequest(call.last().id()));
        addWithRequest(calls.lastKey());
        Set<Integer> requests =
                calls.values().stream().map(ServiceCall::request).collect(Collectors.toSet());
        Stream<Event> faults = recording.events.reversed().stream()
                .filter(event -> event.isUnanswered()
                        ? requests.contains(starts[event.id()])
                        : event.id() > calls.firstKey()
                                && (event.kind() == Recording.Kind.CRASH || event.kind() == Recording.Kind.FAULT))
                .limit(MAX_FAULTS);
        // A request that polls shows only its latest round.
        Set<List<?>> seen = new HashSet<>();
        Stream<Event> reads = calls.reversed().values().stream()
                .filter(call -> seen.add(List.of(operation(call.last()), call.last().shown, callers(call))))
                .map(ServiceCall::last);
        Stream<Event> idle = recording.events.reversed().stream()
                .filter(event -> subject.occursIn(event.what()) && !requests.contains(event.id()))
                .filter(event -> seen.add(List.of(event.what())));
        for (Stream<Event> candidates : List.of(faults, effects(), idle, reads)) {
            for (Event event : candidates.toList()) {
                if (!addIfItFits(event)) {
                    break;
                }
            }
        }
    }

    /** The latest effect of each kind of call comes before the second latest of any. */
    private Stream<Event> effects() {
        Map<String, Integer> counts = new HashMap<>();
        SortedMap<Integer, List<Event>> byAge = new TreeMap<>();
        for (ServiceCall call : calls.reversed().values()) {
            if (hasEffect(call)) {
                Recording.Message message = recording.messages.get(call.last().message());
                int age = counts.merge(message.to() + " " + message.type(), 1, Integer::sum);
                byAge.computeIfAbsent(age, _ -> new ArrayList<>()).add(call.last());
            }
        }
        return byAge.values().stream().flatMap(List::stream);
    }

    /** A call that reads no row, such as a push, may have an effect that the recording does not see. */
    private boolean hasEffect(ServiceCall call) {
        return call.writes() || call.statements().stream().allMatch(event -> event.rowsRead.isEmpty());
    }

    private void addWithRequest(int event) {
        picked.add(event);
        picked.add(starts[event]);
    }

    private boolean addIfItFits(Event event) {
        Set<Integer> before = Set.copyOf(picked);
        addWithRequest(event.id());
        if (event.isUnanswered()) {
            // A diagram draws a lost message from the event that sent it.
            picked.add(event.continued());
        }
        boolean fits = entries().entrySet().stream()
                        .mapToInt(one -> lines(one.getKey(), one.getValue()))
                        .sum()
                <= MAX_LINES;
        if (!fits) {
            picked.retainAll(before);
        }
        return fits;
    }

    /** An estimate of the lines that a terminal needs. */
    private int lines(int id, Entry entry) {
        Event event = recording.events.get(id);
        String changes = entry.changes().stream()
                .map(one -> one.name() + "=" + one.value())
                .collect(Collectors.joining(" "));
        return Stream.concat(
                        Stream.of(event.message() < 0 ? event.what() + " " : operation(event), changes),
                        entry.journal().stream())
                .mapToInt(text -> Math.ceilDiv(text.length(), LINE_CHARS))
                .sum();
    }

    /** The text of each event of the {@link #trace}, by its id. */
    public Map<Integer, Entry> entries() {
        Map<Integer, Entry> entries = new TreeMap<>();
        CallerLines callers = new CallerLines();
        for (int id : picked) {
            Event event = recording.events.get(id);
            ServiceCall call = calls.get(id);
            List<String> journal = new ArrayList<>(call == null ? journal(event) : journal(call));
            if (call != null && wrongWrite.filter(call::equals).isPresent()) {
                journal.add("WRONG VALUE: this wrote " + subject.wrongValue().orElseThrow());
            }
            callers.next(
                            starts[id],
                            call != null
                                    ? callers(call)
                                    : sender(event).map(one -> one.callers).orElse(List.of()))
                    .ifPresent(journal::add);
            if (entries.isEmpty()) {
                recording.settings.ifPresent(settings -> journal.add("settings: " + settings));
                long omitted = calls.keySet().stream()
                        .filter(other -> !picked.contains(other))
                        .count();
                if (omitted > 0) {
                    journal.add(cut("not shown: %d of %d calls about %s"
                            .formatted(omitted, calls.size(), subject.ids().getFirst())));
                }
            }
            entries.put(id, new Entry(journal, changes(event)));
        }
        return entries;
    }

    /** The previous event of the same request at its instance, which made the call that led to this one. */
    private Optional<Event> sender(Event event) {
        int id = recording.before(event);
        while (id >= 0 && recording.isOutside(recording.events.get(id).node())) {
            id = recording.before(recording.events.get(id));
        }
        return id < 0 ? Optional.empty() : Optional.of(recording.events.get(id));
    }

    /** A request has its result, and a timeout the call that got no answer. */
    private List<String> journal(Event event) {
        if (event.isUnanswered()) {
            return sender(event).stream()
                    .flatMap(this::linesOf)
                    .filter(line -> line.startsWith("calls #"))
                    .map(line -> "for" + line.substring(line.indexOf(' ', "calls #".length())))
                    .toList();
        }
        Event end = ends.getOrDefault(event.id(), event);
        Stream<String> result = end.equals(event)
                ? Stream.empty()
                : linesOf(end)
                        .filter(line -> line.startsWith("ends: ") || line.startsWith("fails: "))
                        .map(line -> "later " + line);
        return Stream.concat(linesOf(event).filter(line -> end.equals(event) || !line.startsWith("calls #")), result)
                .toList();
    }

    private List<String> journal(ServiceCall call) {
        List<String> journal = new ArrayList<>();
        if (call.statements().size() > 1) {
            journal.add("last of %d statements".formatted(call.statements().size()));
        }
        if (changes(call.last()).isEmpty()) {
            call.statements().subList(0, call.statements().size() - 1).reversed().stream()
                    .filter(this::isAbout)
                    .findFirst()
                    .ifPresent(earlier -> journal.add(
                            cut("after " + operation(earlier) + ", which " + String.join(" ", earlier.shown))));
        }
        linesOf(call.last())
                .filter(line -> !line.equals("answers OK, no value") || !call.writes())
                .forEach(journal::add);
        return journal;
    }

    /** A transaction's commit is usually in a utility, so its last statement that names the subject stands for it. */
    private List<Caller> callers(ServiceCall call) {
        Event statement = call.statements().reversed().stream()
                .filter(this::isNamedBy)
                .findFirst()
                .orElse(call.last());
        return recording.events.get(recording.before(statement)).callers;
    }

    private List<Field> changes(Event event) {
        return event.written.stream()
                .filter(subject::occursIn)
                .limit(MAX_CHANGES)
                .map(field -> new Field(field.name(), cut(event, field.value())))
                .toList();
    }

    private Stream<String> linesOf(Event event) {
        return event.shown.stream().map(line -> cut(event, line));
    }

    /** The last call usually has the values that the test saw, so they stay complete. */
    private String cut(Event event, String text) {
        return event.id() == calls.lastKey() ? text : cut(text);
    }

    private static String cut(String text) {
        return text.length() <= MAX_VALUE_CHARS ? text : text.substring(0, MAX_VALUE_CHARS) + "...";
    }
}
