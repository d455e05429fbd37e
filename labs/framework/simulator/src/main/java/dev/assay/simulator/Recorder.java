package dev.assay.simulator;

import dev.assay.simulator.Recording.Action;
import dev.assay.simulator.Recording.Counted;
import dev.assay.simulator.Recording.Event;
import dev.assay.simulator.Recording.Fate;
import dev.assay.simulator.Recording.Field;
import dev.assay.simulator.Recording.Kind;
import dev.assay.simulator.Recording.Message;
import dev.assay.simulator.fuel.CallLog;
import dev.assay.simulator.fuel.Caller;
import dev.assay.simulator.fuel.Fuel;
import dev.assay.simulator.text.EventOutput;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Writes what happens in a run into its {@link Recording}, up to fixed limits. */
record Recorder(Recording recording) {
    private static final int NOBODY = -1;
    private static final int NOTHING = Recording.NOTHING;
    private static final String ASKED = "asked by the tests";
    private static final int MAX_REMARK_CHARS = 200;
    private static final int MAX_DETAILS = 24;
    private static final int MAX_METHODS = 4;
    private static final int MAX_JOURNAL_LINES = 100;
    private static final int MAX_ROWS = 1_000;
    private static final Activity MORE =
            new Activity(Activity.Kind.OTHER, new Action("and more", ""), List.of(), NOTHING);
    /** A run with more events or messages is not recorded to its end: nobody would read it, and memory is finite. */
    private static final int MOST = 50_000;

    void puppet(int node) {
        recording.puppets.add(node);
    }

    void booted(long timeNanos, int node) {
        recording.states.set(node, List.of());
        recording.fields.remove(node);
        begin(timeNanos, node, Kind.BOOT, NOTHING, "");
    }

    void received(long timeNanos, int node, int message) {
        fate(message, Fate.ARRIVED);
        begin(timeNanos, node, Kind.RECEIVE, message, "");
    }

    void expired(long timeNanos, int node, String timer) {
        begin(timeNanos, node, Kind.TIMER, NOTHING, shortened(timer));
    }

    void requested(long timeNanos, int node, String what) {
        begin(timeNanos, node, Kind.REQUEST, NOTHING, shortened(what));
    }

    void crashed(long timeNanos, int node) {
        if (recording.current != null && recording.current.node() == node) {
            recording.current.struck = true;
        }
        begin(timeNanos, node, Kind.CRASH, NOTHING, "");
        recording.current = null;
    }

    void fault(long timeNanos, String what) {
        begin(timeNanos, NOBODY, Kind.FAULT, NOTHING, what);
        recording.current = null;
    }

    /** The last event goes on with what another one began, after a sleep or because a call was not answered. */
    void continues(int event, boolean isUnanswered) {
        if (recording.current != null) {
            recording.current.continued = event;
            recording.current.unanswered = isUnanswered;
        }
    }

    /**
     * Something in a service was read.
     *
     * @param event in which; -1: the test looked at it
     */
    void read(int event, String row) {
        Set<String> read = event == NOTHING ? recording.rowsAskedFor : recording.events.get(event).rowsRead;
        if (read.size() < MAX_ROWS) {
            read.add(row);
        }
    }

    /** A row has a new value, or is gone if {@code text} is null. */
    void holds(String row, Supplier<String> text) {
        recording.rows.remove(row);
        if (text != null) {
            recording.rows.put(row, text);
        }
    }

    void holds(Supplier<List<Field>> table) {
        recording.tables.add(table);
    }

    /** The test has counted the calls of an instance, or of all if the name is empty. */
    void counted(String instance) {
        Counted last = recording.counts.getOrDefault(instance, new Counted(0, 0, 0));
        if (last.events() != recording.events.size()) {
            recording.counts.put(
                    instance, new Counted(last.messages(), recording.messages.size(), recording.events.size()));
        }
    }

    /** Student code does something within the current event by which runs are not compared. */
    void detailed(String text) {
        if (recording.current != null && recording.current.activities.size() < MAX_DETAILS) {
            recording.current.activities.add(located(Activity.Kind.OTHER, text, NOTHING));
        } else if (recording.current != null && recording.current.activities.size() == MAX_DETAILS) {
            recording.current.activities.add(MORE);
        }
    }

    /** Something in a service was written in an event. */
    void wrote(int event, String row, List<Field> changes, List<Field> compared) {
        if (event != NOTHING) {
            Event at = recording.events.get(event);
            at.rowsWritten.add(row);
            if (at.written.size() < MAX_JOURNAL_LINES) {
                at.written.addAll(changes);
            }
            if (at.writtenAsCompared.size() < MAX_JOURNAL_LINES) {
                at.writtenAsCompared.addAll(compared);
            }
        }
    }

    /** A call or an answer of a service's world. */
    int sent(long timeNanos, int from, int to, String type, List<Field> body, List<Field> shown, int sentBy) {
        if (recording.messages.size() == MOST) {
            recording.complete = false;
            return NOTHING;
        }
        recording.messages.add(new Message(recording.messages.size(), from, to, type, body, shown, sentBy, timeNanos));
        return recording.messages.size() - 1;
    }

    /** The event that goes on from now on: one whose fiber runs again. */
    void resumed(int event) {
        recording.current = event == NOTHING ? null : recording.events.get(event);
    }

    /** The event that goes on, or -1. */
    int current() {
        return recording.current == null ? NOTHING : recording.current.id();
    }

    int sent(long timeNanos, int from, int to, Object message) {
        int sentBy = recording.current == null || recording.current.node() != from ? NOTHING : recording.current.id();
        if (recording.messages.size() == MOST) {
            recording.complete = false;
            return NOTHING;
        }
        String type = message.getClass().getSimpleName();
        List<Field> body = Components.of(message);
        recording.messages.add(new Message(recording.messages.size(), from, to, type, body, body, sentBy, timeNanos));
        if (sentBy != NOTHING) {
            String line = "send to S" + to + ": " + Components.inWords(message);
            noted(Activity.Kind.SEND, line, line, recording.messages.size() - 1);
        }
        return recording.messages.size() - 1;
    }

    void fate(int message, Fate fate) {
        if (message != NOTHING) {
            recording.messages.get(message).fate = fate;
        }
    }

    void late(int message) {
        if (message != NOTHING) {
            recording.messages.get(message).late = true;
        }
    }

    void doubled(int message) {
        if (message != NOTHING) {
            recording.messages.get(message).doubled = true;
        }
    }

    void effect(Object what) {
        if (recording.current != null) {
            String words = Components.inWords(what);
            if (recording.current.effects.size() < MAX_JOURNAL_LINES) {
                recording.current.effects.add(words);
            }
            noted(Activity.Kind.OTHER, words, words, NOTHING);
        }
    }

    void armed(String timer, long delayMillis) {
        changedTimer(timer, "set timer " + shortened(timer) + " to " + delayMillis + " ms");
    }

    void cancelled(String timer) {
        changedTimer(timer, "cancel timer " + shortened(timer));
    }

    private void changedTimer(String timer, String text) {
        if (recording.current != null && recording.current.activities.size() < MAX_JOURNAL_LINES) {
            recording.current.activities.add(located(Activity.Kind.SET_TIMER, text, NOTHING));
            recording.current.timers.add(shortened(timer));
        }
    }

    void asked(int node) {
        recording.onUse.run();
        if (recording.current != null && recording.current.node() == node) {
            noted(Activity.Kind.QUERY, ASKED, ASKED, NOTHING);
        }
    }

    void remarked(String text) {
        if (text != null) {
            printed(text);
            printed("\n");
        }
    }

    /** Output between two events belongs to no process, so only the run's own output has it. */
    void printed(String text) {
        if (recording.current != null) {
            if (recording.current.output == null) {
                recording.current.output = new EventOutput();
            }
            recording.current.output.append(text);
        }
    }

    void state(int node, Object state) {
        List<Field> after = Components.of(state);
        List<Field> before = recording.states.set(node, after);
        if (recording.current != null && recording.current.node() == node) {
            recording.current.changes =
                    after.stream().filter(field -> !before.contains(field)).toList();
            recording.current.shownChanges = recording.current.changes;
            recording.current.stateBefore = before;
            recording.current.hasState = true;
        }
    }

    /**
     * Replaces a stale state with the one that {@code show} shows. Nothing changes that runs are compared by.
     *
     * @param show returns whether it has succeeded; if it has and shows nothing, the lab shows states at other times
     */
    void reviseState(int node, BooleanSupplier show) {
        Event interrupted = recording.current;
        List<Field> before = recording.states.set(node, List.of());
        recording.current = null;
        if (show.getAsBoolean() && recording.states.get(node).isEmpty()) {
            recording.states.set(node, before);
        }
        recording.current = interrupted;
        recording.current.shownChanges = recording.states.get(node).stream()
                .filter(field -> !before.contains(field))
                .toList();
        recording.current.hasState = true;
    }

    void mentioned(long timeNanos, String text, boolean concernsAll) {
        if (recording.mentions.size() < MAX_ROWS) {
            recording.mentions.add(new Recording.Mention(timeNanos, recording.eventCount(), text, concernsAll));
        }
    }

    void ended() {
        recording.current = null;
    }

    private void begin(long timeNanos, int node, Kind kind, int message, String what) {
        recording.onUse.run();
        if (recording.events.size() == MOST) {
            recording.complete = false;
            recording.current = null;
            return;
        }
        recording.beforeEvent.begins(recording.events.size(), timeNanos);
        recording.current = new Event(recording.events.size(), timeNanos, node, kind, message, what);
        recording.events.add(recording.current);
        recording.rowsAskedFor.clear();
    }

    /** Adds a line to the current event's journal: {@code line} is compared between runs, and people read {@code shown}. */
    void noted(Activity.Kind kind, String line, String shown, int message) {
        if (recording.current == null) {
            return;
        }
        if (recording.current.journal.size() < MAX_JOURNAL_LINES) {
            recording.current.journal.add(line);
            recording.current.shown.add(shown);
            // A service answers on its caller's stack.
            boolean hasPlace = kind != Activity.Kind.QUERY && !recording.isOutside(recording.current.node());
            recording.current.activities.add(
                    hasPlace
                            ? located(kind, shown, message)
                            : new Activity(kind, new Action(shown, ""), List.of(), message));
        } else if (recording.current.journal.size() == MAX_JOURNAL_LINES) {
            recording.current.journal.add("and more");
            recording.current.shown.add("and more");
            recording.current.activities.add(MORE);
        }
    }

    private static String shortened(String text) {
        return text.length() <= MAX_REMARK_CHARS ? text : text.substring(0, MAX_REMARK_CHARS) + "...";
    }

    static Activity located(Activity.Kind kind, String text, int message) {
        String place = Fuel.hereInSubmission();
        return new Activity(kind, new Action(text, place), place.isEmpty() ? List.of() : Caller.ofThisCall(), message);
    }

    void entered(String method) {
        Event event = recording.current;
        if (event != null && !event.hasHandlerEnded && event.methods.size() < MAX_METHODS && !method.equals("new")) {
            event.methods.add(method);
        }
    }

    /** Notes what a node's request has returned, unless the testbed has made that value up. */
    void answered(Object answer) {
        if (recording.current != null
                && !recording.current.methods.isEmpty()
                && answer != null
                && CallLog.lastResult() != null) {
            NodeFields.text(CallLog.lastResult())
                    .filter(text -> NodeFields.text(answer).equals(Optional.of(text)))
                    .ifPresent(text -> recording.current.result = text);
        }
    }

    /** Notes which of the student's fields the current handler has changed. */
    void compareFields(int id, Object node) {
        if (recording.readsFields && node != null && recording.current != null && recording.current.node() == id) {
            recording.current.hasHandlerEnded = true;
            Map<String, String> after = NodeFields.of(node);
            Change.between(recording.fields.getOrDefault(id, Map.of()), after).stream()
                    .limit(MAX_DETAILS)
                    .forEach(recording.current.changed::add);
            recording.fields.put(id, after);
        }
    }
}
