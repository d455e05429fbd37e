package dev.assay.simulator;

import dev.assay.simulator.Recording.Event;
import dev.assay.simulator.Recording.Field;
import dev.assay.simulator.SubjectHistory.Entry;
import dev.assay.simulator.fuel.Caller;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Puts the events that a {@link SubjectHistory} has picked into words. */
final class HistoryEntries {
    private static final int MAX_VALUE_CHARS = 135;
    private static final int MAX_CHANGES_CHARS = 200;
    private static final int MAX_COMPARED_CHANGES = 50;
    private static final int MAX_ACTIONS = 6;

    private final Recording recording;
    private final Subject subject;
    private final SortedMap<Integer, ServiceCall> calls;
    private final MethodNotes methods;
    private final int[] starts;
    private final Map<Integer, Event> ends = new HashMap<>();
    private final Map<Integer, List<String>> remarks = new HashMap<>();

    /** {@code calls} are those about the subject, by their last event. */
    HistoryEntries(Recording recording, Subject subject, SortedMap<Integer, ServiceCall> calls, MethodNotes methods) {
        this.recording = recording;
        this.subject = subject;
        this.calls = calls;
        this.methods = methods;
        starts = recording.requestStarts();
        recording.events.stream()
                .filter(event -> !recording.isOutside(event.node()))
                .forEach(event -> ends.put(starts[event.id()], event));
    }

    /** Adds a line to an event, in case it is shown. */
    void remark(int event, String line) {
        remarks.computeIfAbsent(event, _ -> new ArrayList<>()).add(line);
    }

    /** The text of each event, by its id. The most important events come first in {@code picked}. */
    SortedMap<Integer, Entry> of(Collection<Integer> picked) {
        SortedMap<Integer, Entry> entries = new TreeMap<>();
        CallerLines callers = new CallerLines();
        for (int id : new TreeSet<>(picked)) {
            Event event = recording.events.get(id);
            ServiceCall call = calls.get(id);
            List<String> journal = new ArrayList<>(call == null ? journal(event, picked) : journal(call));
            journal.addAll(remarks.getOrDefault(id, List.of()));
            if (event.sleepNanos > 0) {
                journal.add("sleeps %d ms".formatted(event.sleepNanos / 1_000_000));
            }
            if (call != null || event.sleepNanos > 0 || showsItsCall(event, picked)) {
                callers.next(starts[id], call == null ? event.callers : callers(call))
                        .ifPresent(journal::add);
            }
            entries.put(id, new Entry(journal, changes(event)));
        }
        methods.of(picked, callers.named()).forEach((id, lines) -> {
            List<String> journal = entries.get(id).journal();
            journal.addAll(starts[id] == id && id < entries.lastKey() ? 0 : journal.size(), lines);
        });
        List<String> first = entries.firstEntry().getValue().journal();
        recording.settings.ifPresent(settings -> first.add("settings: " + settings));
        long omitted =
                calls.keySet().stream().filter(id -> !picked.contains(id)).count();
        if (omitted > 0 && !subject.ids().isEmpty()) {
            first.add(cut("not shown: %d of %d calls about %s"
                    .formatted(omitted, calls.size(), subject.ids().getFirst())));
        }
        return entries;
    }

    /** A call is shown at its service, unless it failed or is its request's last step. */
    private boolean showsItsCall(Event event, Collection<Integer> picked) {
        return event.equals(ends.get(starts[event.id()]))
                || picked.stream()
                        .map(recording.events::get)
                        .anyMatch(next -> next.isUnanswered() && next.continued() == event.id());
    }

    private List<String> journal(Event event, Collection<Integer> picked) {
        Event end = ends.getOrDefault(event.id(), event);
        Stream<String> result = end.equals(event)
                ? Stream.empty()
                : linesOf(end).filter(HistoryEntries::isResult).map(line -> "later " + line);
        boolean hasResult = methods.hasResult(starts[event.id()]);
        return Stream.concat(
                        linesOf(event)
                                .filter(line -> showsItsCall(event, picked) || !line.startsWith("calls #"))
                                .map(line -> hasResult && isResult(line) ? "ends" : line),
                        result.filter(_ -> !hasResult))
                .toList();
    }

    private static boolean isResult(String line) {
        return line.startsWith("ends: ") || line.startsWith("fails: ");
    }

    private List<String> journal(ServiceCall call) {
        List<String> journal = new ArrayList<>();
        linesOf(call.last())
                .filter(line -> !line.equals("answers OK, no value") || !call.writes())
                .forEach(journal::add);
        List<Event> earlier = call.statements().subList(0, call.statements().size() - 1);
        if (changes(call.last()).isEmpty()) {
            earlier.reversed().stream()
                    .filter(statement -> subject.concerns(recording, statement))
                    .findFirst()
                    .ifPresent(one -> journal.add(
                            cut("after " + recording.operation(one) + ", which " + String.join(" ", one.shown))));
        } else {
            // The changes show what it wrote. For a race, it matters how and when it read.
            List<String> reads = earlier.stream()
                    .filter(one -> !one.rowsRead.isEmpty())
                    .map(one -> recording.operation(one).replaceFirst("(?s)^tx (\\S+ \\S+).*", "$1"))
                    .distinct()
                    .toList();
            if (!reads.isEmpty()) {
                long millis = (call.last().timeNanos() - earlier.getFirst().timeNanos()) / 1_000_000;
                journal.add(cut("%d ms after %s".formatted(millis, String.join(", ", reads))));
            }
        }
        earlier.stream()
                .filter(one -> one.attempts.containsValue(false)
                        && !call.last().written.isEmpty())
                .findFirst()
                .ifPresent(one -> journal.add(cut(recording.operation(one) + " " + String.join(" ", one.shown))));
        return journal;
    }

    /** A transaction's commit is usually in a utility, so its last statement that names the subject stands for it. */
    List<Caller> callers(ServiceCall call) {
        List<Event> statements = call.statements();
        Event statement = statements.reversed().stream()
                .filter(one -> subject.occursIn(recording.operation(one)))
                .findFirst()
                .orElse(statements.get(Math.max(0, statements.size() - 2)));
        return recording.events.get(recording.before(statement)).callers;
    }

    private List<Field> changes(Event event) {
        // A write that changes nothing is the sign of a lost update.
        Stream<Field> rewritten = event.rowsWritten.stream()
                .filter(_ -> event.message() >= 0 && recording.operation(event).startsWith("tx "))
                .filter(row -> event.written.size() < MAX_COMPARED_CHANGES
                        && event.written.stream()
                                .noneMatch(field -> field.name().startsWith(row)))
                .map(row -> new Field(row, "written, but unchanged"));
        // A new row is long, and must not crowd out the changes to other rows.
        List<Field> all = Stream.concat(event.written.stream(), rewritten)
                .filter(field -> subject.ids().isEmpty() || subject.occursIn(field))
                .sorted(Comparator.comparing(field -> field.value().length() > MAX_VALUE_CHARS / 2))
                .toList();
        List<Field> shown = new ArrayList<>();
        int room = subject.ids().isEmpty() ? MAX_CHANGES_CHARS : 2 * MAX_CHANGES_CHARS;
        for (Field field : all) {
            if (room <= 0) {
                shown.add(new Field("more", Integer.toString(all.size() - shown.size())));
                break;
            }
            shown.add(new Field(SubjectHistory.withShortIds(field.name()), cut(event, field.value())));
            room -= shown.getLast().name().length() + shown.getLast().value().length();
        }
        return shown;
    }

    private Stream<String> linesOf(Event event) {
        List<String> lines = new ArrayList<>(event.actions.stream()
                .map(action -> cut(event, action.text())
                        + (action.place().isEmpty() || action.text().startsWith("calls #")
                                ? ""
                                : " [" + action.place().substring(action.place().lastIndexOf('/') + 1) + "]"))
                .toList());
        int surplus = lines.size() - MAX_ACTIONS;
        if (surplus > 1) {
            lines.subList(MAX_ACTIONS / 2, MAX_ACTIONS / 2 + surplus).clear();
            lines.add(MAX_ACTIONS / 2, surplus + " more");
        }
        return lines.stream();
    }

    /** The last call usually has the values that the test saw, so it gets more room. So does a short history. */
    private String cut(Event event, String text) {
        return CallText.cut(
                SubjectHistory.withShortIds(text),
                calls.size() <= 2
                        ? 4 * MAX_VALUE_CHARS
                        : event.id() == calls.lastKey() ? 2 * MAX_VALUE_CHARS : MAX_VALUE_CHARS);
    }

    private static String cut(String text) {
        return CallText.cut(SubjectHistory.withShortIds(text), MAX_VALUE_CHARS);
    }
}
