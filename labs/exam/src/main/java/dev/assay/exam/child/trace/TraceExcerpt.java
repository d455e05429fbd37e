package dev.assay.exam.child.trace;

import dev.assay.exam.protocol.ReplayOrder;
import dev.assay.exam.protocol.Traced;
import dev.assay.simulator.CausalHistory;
import dev.assay.simulator.ClientOperation;
import dev.assay.simulator.FinalState;
import dev.assay.simulator.Recording;
import dev.assay.simulator.SubjectHistory;
import dev.assay.simulator.Trace;
import dev.assay.simulator.TraceNotes;
import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The explaining part of a recording, on its way into a frame: what does not fit is cut.
 *
 * @param recording the whole run
 * @param trace the part of it
 * @param notes what is added to the recorded text
 * @param entries what replaces the recorded text of events, by their ids
 */
public record TraceExcerpt(Recording recording, Trace trace, TraceNotes notes, Map<Integer, SubjectHistory.Entry> entries) {
    private static final int MOST_MESSAGES = 200;
    private static final int MOST_LINES = 30;
    private static final int MOST_VALUES = 40;
    private static final int MOST_CHARS = 600;
    private static final int MAX_ACTION_CHARS = 520;
    private static final int MOST_NAME_CHARS = 40;
    private static final int MAX_FIELD_NAME_CHARS = 400;
    private static final int MOST_SENTENCE_CHARS = 2_000;

    /** An excerpt without notes. */
    public TraceExcerpt(Recording recording, Trace trace) {
        this(recording, trace, TraceNotes.NONE, Map.of());
    }

    public Traced frame(String testId, Violation violation, int schedule, ReplayOrder replay) {
        Set<Integer> shown = new HashSet<>();
        trace.events().forEach(event -> shown.add(event.id()));
        int failedAt = recording.eventOf(violation).orElse(-1);
        return new Traced(
                testId,
                violation.rule(),
                cut(violation.sentence() + notes.cause(), MOST_SENTENCE_CHARS),
                schedule,
                shown.contains(failedAt) ? failedAt : -1,
                IntStream.range(0, trace.size()).mapToObj(this::lane).toList(),
                messages(),
                trace.events().stream().map(this::event).toList(),
                trace.omitted(),
                replay,
                recording.events().size(),
                RunFingerprints.of(recording),
                violation.history().stream().limit(Traced.MOST_OPERATIONS).map(TraceExcerpt::operation).toList());
    }

    /** The rest of the causal history, one line for each event. */
    public List<Traced.Folded> folded() {
        List<Recording.Event> causes = CausalHistory.behind(trace, recording);
        List<Recording.Message> messages = recording.messages();
        return causes.stream()
                .skip(Math.max(0, causes.size() - Traced.MAX_FOLDED))
                .map(event -> folded(event.id(), line(event, messages), event.remarks()))
                .toList();
    }

    /** An event in one line, which ends with what it printed. */
    public static Traced.Folded folded(int id, String text, List<String> remarks) {
        String printed = remarks.stream().map(line -> "; prints \"" + line + "\"").collect(Collectors.joining());
        return new Traced.Folded(id, cut(text, Math.clamp(Traced.MAX_FOLDED_CHARS - 3 - printed.length(), 100, MOST_CHARS)) + printed);
    }

    Traced.FinalState finalState(Violation violation) {
        FinalState state = FinalState.of(recording, violation, Traced.MAX_ROWS);
        return new Traced.FinalState(values(state.rows()), state.omitted());
    }

    private String line(Recording.Event event, List<Recording.Message> messages) {
        List<String> parts = new ArrayList<>();
        parts.add(switch (event.kind()) {
            case BOOT -> "starts";
            case CRASH -> "crashes";
            case TIMER -> event.what().equals("has slept") ? "wakes up from sleep" : "timer " + event.what();
            case FAULT, REQUEST -> event.what();
            case RECEIVE -> {
                Recording.Message message = messages.get(event.message());
                yield "%s from %s %s".formatted(message.type(), recording.name(message.from()), text(message.shown()));
            }
        });
        event.actions().stream().filter(one -> !one.text().equals("asked by the tests"))
                .forEach(one -> parts.add(one.locate(cut(one.text(), MOST_CHARS / 2))));
        if (!event.shownChanges().isEmpty()) {
            parts.add("now " + text(event.shownChanges()));
        } else if (!entries.isEmpty() && !event.written().isEmpty()) {
            parts.add("now " + text(event.written()));
        }
        return "%d ms %s: %s".formatted(event.timeNanos() / 1_000_000,
                event.node() < 0 ? "fault" : recording.name(event.node()), String.join("; ", parts));
    }

    private static String text(List<Recording.Field> fields) {
        return fields.stream().map(field -> (field.name().equals("of") ? "" : field.name() + "=") + field.value())
                .collect(Collectors.joining(" "));
    }

    private static Traced.Operation operation(ClientOperation one) {
        return new Traced.Operation(
                cut(one.client(), MOST_NAME_CHARS),
                one.calledNanos(),
                one.answeredNanos(),
                cut(one.request(), MOST_CHARS),
                cut(one.answer(), MOST_CHARS),
                one.isContradicting());
    }

    private Traced.Lane lane(int id) {
        return new Traced.Lane(
                id,
                cut(recording.name(id), MOST_NAME_CHARS),
                recording.isPuppet(id) || recording.isOutside(id) ? Traced.LaneKind.PUPPET : Traced.LaneKind.NODE);
    }

    /** Those that an event handles, and of the others as many as fit. */
    private List<Traced.Message> messages() {
        Set<Integer> handled = new HashSet<>();
        Set<Integer> shown = new HashSet<>();
        trace.events().forEach(event -> {
            handled.add(event.message());
            shown.add(event.id());
        });
        List<Traced.Message> messages = new ArrayList<>();
        int room = MOST_MESSAGES - handled.size();
        for (Recording.Message message : trace.messages()) {
            if (handled.contains(message.id()) || room-- > 0) {
                boolean isLast = trace.events().getLast().message() == message.id();
                messages.add(message(message, recording.isOutside(message.from()) && shown.contains(message.sentBy()) && !isLast));
            }
        }
        return messages;
    }

    /** @param isTold whether the service that answers so is shown, and with it what it answers */
    private Traced.Message message(Recording.Message message, boolean isTold) {
        int event = trace.events().stream().filter(one -> one.message() == message.id())
                .map(Recording.Event::id).findFirst().orElse(message.sentBy());
        return new Traced.Message(
                message.id(),
                message.from(),
                message.to(),
                message.type() + label(event).map(name -> " " + name).orElse(""),
                isTold ? List.of() : values(entries.isEmpty() ? message.shown() : message.shown().stream()
                        .map(field -> new Recording.Field(field.name(), SubjectHistory.withShortIds(field.value()))).toList()),
                message.sentBy(),
                message.sentNanos(),
                switch (message.fate()) {
                    case UNDER_WAY -> Traced.Fate.UNDER_WAY;
                    case ARRIVED -> Traced.Fate.ARRIVED;
                    case LOST -> Traced.Fate.LOST;
                    case CUT -> Traced.Fate.CUT;
                    case UNHEARD -> Traced.Fate.UNHEARD;
                },
                message.isDoubled());
    }

    private Optional<String> label(int event) {
        return Optional.ofNullable(notes.labels().get(event)).map(name -> "(" + cut(name, MOST_NAME_CHARS) + ")");
    }

    private List<String> journal(Recording.Event event) {
        if (entries.containsKey(event.id())) {
            return lines(entries.get(event.id()).journal(), MOST_LINES);
        }
        List<String> journal = lines(event.actions().stream().map(one -> one.locate(cut(one.text(), MAX_ACTION_CHARS))).toList(), MOST_LINES);
        label(event.id()).filter(_ -> event.kind() == Recording.Kind.TIMER).ifPresent(journal::addFirst);
        notes.lines().getOrDefault(event.id(), "").lines().limit(MOST_LINES).forEach(note -> journal.add(cut(note, MOST_CHARS)));
        return journal;
    }

    private Traced.Event event(Recording.Event event) {
        return new Traced.Event(
                event.id(),
                event.timeNanos(),
                event.node(),
                switch (event.kind()) {
                    case BOOT -> Traced.EventKind.BOOT;
                    case RECEIVE -> Traced.EventKind.RECEIVE;
                    case TIMER -> Traced.EventKind.TIMER;
                    case REQUEST -> Traced.EventKind.REQUEST;
                    case CRASH -> Traced.EventKind.CRASH;
                    case FAULT -> Traced.EventKind.FAULT;
                },
                label(event.id()).filter(_ -> event.kind() == Recording.Kind.REQUEST).map(name -> name + " ").orElse("")
                        + cut(event.what(), MOST_CHARS),
                event.message(),
                journal(event),
                event.remarks(),
                values(changes(event)),
                event.isStruck());
    }

    private List<Recording.Field> changes(Recording.Event event) {
        if (entries.containsKey(event.id())) {
            return entries.get(event.id()).changes();
        }
        return event.changes().isEmpty() ? event.written() : event.changesWithin(MOST_CHARS / 2);
    }

    private static List<String> lines(List<String> lines, int most) {
        List<String> kept = new ArrayList<>(lines.stream().limit(most).map(line -> cut(line, MOST_CHARS)).toList());
        if (lines.size() > most) {
            kept.add("and %d more".formatted(lines.size() - most));
        }
        return kept;
    }

    private static List<Traced.Value> values(List<Recording.Field> fields) {
        // A row can be written twice in one event, and a trace's names must be unique.
        Map<String, String> latest = new LinkedHashMap<>();
        fields.forEach(field -> latest.put(cut(field.name(), MAX_FIELD_NAME_CHARS), cut(field.value(), MOST_CHARS)));
        return latest.entrySet().stream()
                .limit(MOST_VALUES)
                .map(field -> new Traced.Value(field.getKey(), field.getValue()))
                .toList();
    }

    private static String cut(String text, int most) {
        return text.length() <= most ? text : text.substring(0, most) + "...";
    }
}
