package dev.assay.simulator;

import dev.assay.simulator.fuel.Fuel;
import dev.assay.simulator.text.DifferingText;
import dev.assay.simulator.text.EventOutput;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Everything that happened in one run of a cluster, as plain data. No student code is called to print a
 * message, so a recording is the same whatever a student's {@code toString} says.
 */
public final class Recording {
    private static final int NOBODY = -1;
    private static final int NOTHING = -1;
    private static final int MOST_REMARK_CHARS = 200;
    private static final int MAX_DETAILS = 24;
    private static final int MOST_JOURNAL_LINES = 100;
    private static final int MOST_ROWS = 1_000;
    /** A run with more events or messages is not recorded to its end: nobody would read it, and memory is finite. */
    private static final int MOST = 50_000;

    /** What kind of event it is. */
    public enum Kind {
        /** A node starts. */
        BOOT,
        /** A node handles a message. */
        RECEIVE,
        /** A node handles a timer. */
        TIMER,
        /** A node handles a client's request. */
        REQUEST,
        /** A node crashes. */
        CRASH,
        /** The outside world does something to the network. */
        FAULT
    }

    /** What became of a message. */
    public enum Fate {
        /** It has not arrived by the end of the run. */
        UNDER_WAY,
        /** It has arrived. */
        ARRIVED,
        /** The network lost it. */
        LOST,
        /** A cut link swallowed it. */
        CUT,
        /** Its receiver was down. */
        UNHEARD
    }

    /**
     * A component of a record.
     *
     * @param name the component's name
     * @param value its value in words
     */
    public record Field(String name, String value) {}

    /**
     * Something that an event did.
     *
     * @param place the student's line that did it, such as {@code raft/RaftServer.java:42}; empty if there is none
     */
    public record Action(String text, String place) {
        /** A text followed by this action's place. */
        public String locate(String words) {
            return place.isEmpty() ? words : words + " [" + place + "]";
        }
    }

    /** A message, and what became of it. */
    public static final class Message {
        private final int id;
        private final int from;
        private final int to;
        private final String type;
        private final List<Field> body;
        private final int sentBy;
        private final long sentNanos;
        private List<Field> shown;
        private Fate fate = Fate.UNDER_WAY;
        private boolean doubled;
        private boolean late;

        private Message(int id, int from, int to, String type, List<Field> body, int sentBy, long sentNanos) {
            this.id = id;
            this.from = from;
            this.to = to;
            this.type = type;
            this.body = body;
            this.shown = body;
            this.sentBy = sentBy;
            this.sentNanos = sentNanos;
        }

        /** Its number in the recording, from 0. */
        public int id() {
            return id;
        }

        /** Who sent it. */
        public int from() {
            return from;
        }

        /** For whom it is. */
        public int to() {
            return to;
        }

        /** The simple name of its record. */
        public String type() {
            return type;
        }

        /** Its contents. */
        public List<Field> body() {
            return body;
        }

        /** Its contents as people read them: more of them than two runs are compared by. */
        public List<Field> shown() {
            return shown;
        }

        /** The event whose handler sent it, or -1 if a test did. */
        public int sentBy() {
            return sentBy;
        }

        /** When it was sent, in virtual nanoseconds. */
        public long sentNanos() {
            return sentNanos;
        }

        /** What became of it; of a message that arrived twice, what became of the last copy. */
        public Fate fate() {
            return fate;
        }

        /** Whether it is a call that reaches its service after the caller has given up; until then it counts as lost. */
        public boolean isLate() {
            return late;
        }

        /** Whether the network made a copy of it. */
        public boolean isDoubled() {
            return doubled;
        }
    }

    /** One thing that happened at one moment. */
    public static final class Event {
        private final int id;
        private final long timeNanos;
        private final int node;
        private final Kind kind;
        private final int message;
        private final String what;
        private final List<String> effects = new ArrayList<>();
        private final List<String> journal = new ArrayList<>();
        private final List<String> shown = new ArrayList<>();
        private final List<Action> actions = new ArrayList<>();
        private final List<Field> written = new ArrayList<>();
        private final List<Field> writtenAsCompared = new ArrayList<>();
        private final Set<String> rowsRead = new LinkedHashSet<>();
        private final Set<String> rowsWritten = new LinkedHashSet<>();
        /** Null until something is printed. */
        private EventOutput output;

        private int continued = NOTHING;
        private boolean unanswered;
        private List<Field> changes = List.of();
        private List<Field> shownChanges = List.of();
        private List<Field> stateBefore = List.of();
        private boolean hasState;
        private boolean struck;

        private Event(int id, long timeNanos, int node, Kind kind, int message, String what) {
            this.id = id;
            this.timeNanos = timeNanos;
            this.node = node;
            this.kind = kind;
            this.message = message;
            this.what = what;
        }

        /** Its number in the recording, from 0. */
        public int id() {
            return id;
        }

        /** When it happened, in virtual nanoseconds. */
        public long timeNanos() {
            return timeNanos;
        }

        /** Where it happened, or -1 for a fault of the network. */
        public int node() {
            return node;
        }

        /** What kind of event it is. */
        public Kind kind() {
            return kind;
        }

        /** The message that it handles, or -1. */
        public int message() {
            return message;
        }

        /** The timer's name, or the fault in words; empty otherwise. */
        public String what() {
            return what;
        }

        /** The lab's own outside effects during it, in order. */
        public List<String> effects() {
            return List.copyOf(effects);
        }

        /** Everything that its handler did to the world and the tests asked of the node after it, in order. */
        public List<String> journal() {
            return List.copyOf(journal);
        }

        /** The journal as people read it: more of it than two runs are compared by. */
        public List<String> shown() {
            return List.copyOf(shown);
        }

        /** The {@linkplain #shown shown journal} and the timers that were set, with places. Runs are not compared by it. */
        public List<Action> actions() {
            return List.copyOf(actions);
        }

        /** What is different in the data of a service afterwards; two runs are not compared by it. */
        public List<Field> written() {
            return List.copyOf(written);
        }

        /** The same in the words that saved explore sessions are compared by; not meant to be shown. */
        public List<Field> writtenAsCompared() {
            return List.copyOf(writtenAsCompared);
        }

        /** The names of what it read in a service. */
        Set<String> rowsRead() {
            return rowsRead;
        }

        /** The names of what it wrote in a service. */
        Set<String> rowsWritten() {
            return rowsWritten;
        }

        /** The event that it continues though no message came, or -1. */
        public int continued() {
            return continued;
        }

        /** Whether it continues another because a call got no answer, or a refusal. */
        public boolean isUnanswered() {
            return unanswered;
        }

        /** The last lines that student code printed or traced during it. Runs are not compared by them. */
        public List<String> remarks() {
            return output == null ? List.of() : output.lines();
        }

        /** What is different in the node's state afterwards; only what has changed. */
        public List<Field> changes() {
            return changes;
        }

        /**
         * The {@link #changes}, with each long value shortened around the place at which it has changed.
         *
         * @param maxChars how many characters of a value are kept, at least 4
         */
        public List<Field> changesWithin(int maxChars) {
            Map<String, String> before = new HashMap<>();
            stateBefore.forEach(field -> before.put(field.name(), field.value()));
            return changes.stream()
                    .map(field -> new Field(
                            field.name(), DifferingText.of(field.value(), before.getOrDefault(field.name(), ""), maxChars)))
                    .toList();
        }

        /** The {@link #changes}; in explore, also those of a handler that a failure has interrupted. */
        public List<Field> shownChanges() {
            return shownChanges;
        }

        /** Whether a crash struck inside it. */
        public boolean isStruck() {
            return struck;
        }

        /** Whether it changed anything: state, disk, or who takes part. */
        boolean isNotable() {
            return !changes.isEmpty()
                    || !effects.isEmpty()
                    || kind == Kind.CRASH
                    || kind == Kind.FAULT
                    || kind == Kind.BOOT;
        }
    }

    private final List<String> names = new ArrayList<>();
    private final Set<Integer> outside = new TreeSet<>();
    private final List<Message> messages = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private final List<List<Field>> states = new ArrayList<>();
    private final Set<Integer> puppets = new TreeSet<>();
    private final Set<String> rowsAskedFor = new LinkedHashSet<>();
    /** The rows of all services, in the order of their last change. Only those that are reported are put into words. */
    private final Map<String, Supplier<String>> rows = new LinkedHashMap<>();
    /** Services that do not report single rows. */
    private final List<Supplier<List<Field>>> tables = new ArrayList<>();
    /** By the name of the instance whose calls the test has counted; the empty name stands for all. */
    private final Map<String, Counted> counts = new HashMap<>();

    private Event current;
    private boolean complete = true;

    /** How many messages had been sent at the last two counts of calls, and how many events there were at the last. */
    private record Counted(int messagesBefore, int messages, int events) {}

    /** Of a cluster: so many nodes. */
    Recording(int size) {
        for (int id = 0; id < size; id++) {
            join("S" + id, false);
        }
    }

    /** Of nobody yet. */
    Recording() {}

    /** One more takes part; gives its number. */
    int join(String name, boolean isOutside) {
        names.add(name);
        states.add(List.of());
        if (isOutside) {
            outside.add(names.size() - 1);
        }
        return names.size() - 1;
    }

    /** How many nodes and puppets take part. */
    public int size() {
        return names.size();
    }

    /** What a node is called. */
    public String name(int node) {
        return names.get(node);
    }

    boolean hasLane(String name) {
        return names.contains(name);
    }

    /** Whether it stands for something outside that nodes call: no code of the student's runs there. */
    public boolean isOutside(int node) {
        return outside.contains(node);
    }

    /** Whether the test plays this node itself; it has no events. */
    public boolean isPuppet(int node) {
        return puppets.contains(node);
    }

    /** Whether everything that happened has been written down. */
    public boolean isComplete() {
        return complete;
    }

    /** The event that goes on, which is the one in which a run has failed, if it failed in one. */
    public OptionalInt unfinished() {
        return current == null ? OptionalInt.empty() : OptionalInt.of(current.id);
    }

    /** All messages, in the order in which they were sent. */
    public List<Message> messages() {
        return List.copyOf(messages);
    }

    /** How many events there are. */
    public int eventCount() {
        return events.size();
    }

    /** What was last shown of a node's state. */
    List<Field> stateOf(int node) {
        return states.get(node);
    }

    /** All events, in order. */
    public List<Event> events() {
        return List.copyOf(events);
    }

    /** The names of what the test itself has read in services since the last event, in order. */
    Set<String> rowsAskedFor() {
        return rowsAskedFor;
    }

    /** For each event of a run of services, the event in which its request began. */
    int[] requestStarts() {
        int[] starts = new int[events.size()];
        for (Event event : events) {
            int before = event.message >= 0 ? messages.get(event.message).sentBy : event.continued;
            starts[event.id] = before < 0 ? event.id : starts[before];
        }
        return starts;
    }

    /** Whether the test has counted calls after the last event, and this call was made since its previous count. */
    boolean wasJustCounted(Message call) {
        return isInLastCount(counts.get(""), call) || isInLastCount(counts.get(name(call.from)), call);
    }

    private boolean isInLastCount(Counted count, Message call) {
        return count != null && count.events() == events.size() && call.id >= count.messagesBefore();
    }

    /** What the services hold now. */
    List<Field> rows() {
        List<Field> all = new ArrayList<>();
        tables.forEach(table -> all.addAll(table.get()));
        rows.forEach((name, text) -> all.add(new Field(name, text.get())));
        return all;
    }

    // ------------------------------------------------------------------------------------------------ written by the
    // cluster

    void puppet(int node) {
        puppets.add(node);
    }

    void booted(long timeNanos, int node) {
        states.set(node, List.of());
        begin(new Event(events.size(), timeNanos, node, Kind.BOOT, NOTHING, ""));
    }

    void received(long timeNanos, int node, int message) {
        fate(message, Fate.ARRIVED);
        begin(new Event(events.size(), timeNanos, node, Kind.RECEIVE, message, ""));
    }

    void expired(long timeNanos, int node, String timer) {
        begin(new Event(events.size(), timeNanos, node, Kind.TIMER, NOTHING, shortened(timer)));
    }

    void requested(long timeNanos, int node, String what) {
        begin(new Event(events.size(), timeNanos, node, Kind.REQUEST, NOTHING, shortened(what)));
    }

    void crashed(long timeNanos, int node) {
        if (current != null && current.node == node) {
            current.struck = true;
        }
        begin(new Event(events.size(), timeNanos, node, Kind.CRASH, NOTHING, ""));
        current = null;
    }

    void fault(long timeNanos, String what) {
        begin(new Event(events.size(), timeNanos, NOBODY, Kind.FAULT, NOTHING, what));
        current = null;
    }

    /** The last event goes on with what another one began, after a sleep or because a call was not answered. */
    void continues(int event, boolean isUnanswered) {
        if (current != null) {
            current.continued = event;
            current.unanswered = isUnanswered;
        }
    }

    /**
     * Something in a service was read.
     *
     * @param event in which; -1: the test looked at it
     */
    void read(int event, String row) {
        Set<String> read = event == NOTHING ? rowsAskedFor : events.get(event).rowsRead;
        if (read.size() < MOST_ROWS) {
            read.add(row);
        }
    }

    /** A row has a new value, or is gone if {@code text} is null. */
    void holds(String row, Supplier<String> text) {
        rows.remove(row);
        if (text != null) {
            rows.put(row, text);
        }
    }

    void holds(Supplier<List<Field>> table) {
        tables.add(table);
    }

    /** The test has counted the calls of an instance, or of all if the name is empty. */
    void counted(String instance) {
        Counted last = counts.getOrDefault(instance, new Counted(0, 0, 0));
        if (last.events() != events.size()) {
            counts.put(instance, new Counted(last.messages(), messages.size(), events.size()));
        }
    }

    /** Student code does something within the current event by which runs are not compared. */
    void detailed(String text) {
        if (current != null && current.actions.size() < MAX_DETAILS) {
            current.actions.add(new Action(text, Fuel.hereInSubmission()));
        } else if (current != null && current.actions.size() == MAX_DETAILS) {
            current.actions.add(new Action("and more", ""));
        }
    }

    /** Something in a service was written in an event. */
    void wrote(int event, String row, List<Field> changes, List<Field> compared) {
        if (event != NOTHING) {
            events.get(event).rowsWritten.add(row);
            if (events.get(event).written.size() < MOST_JOURNAL_LINES) {
                events.get(event).written.addAll(changes);
            }
            if (events.get(event).writtenAsCompared.size() < MOST_JOURNAL_LINES) {
                events.get(event).writtenAsCompared.addAll(compared);
            }
        }
    }

    /** A call or an answer of a service's world. */
    int sent(long timeNanos, int from, int to, String type, List<Field> body, List<Field> shown, int sentBy) {
        if (messages.size() == MOST) {
            complete = false;
            return NOTHING;
        }
        messages.add(new Message(messages.size(), from, to, type, body, sentBy, timeNanos));
        messages.getLast().shown = shown;
        return messages.size() - 1;
    }

    /** The event that goes on from now on: one whose fiber runs again. */
    void resumed(int event) {
        current = event == NOTHING ? null : events.get(event);
    }

    /** The event that goes on, or -1. */
    int current() {
        return current == null ? NOTHING : current.id;
    }

    /** Something that the event that goes on does, in words. */
    void noted(String line) {
        noted(line, line);
    }

    /** @param shown the same as people read it */
    void noted(String line, String shown) {
        if (current != null) {
            journal(line, shown);
        }
    }

    int sent(long timeNanos, int from, int to, Object message) {
        int sentBy = current == null || current.node != from ? NOTHING : current.id;
        if (messages.size() == MOST) {
            complete = false;
            return NOTHING;
        }
        String type = message.getClass().getSimpleName();
        messages.add(new Message(messages.size(), from, to, type, Components.of(message), sentBy, timeNanos));
        if (sentBy != NOTHING) {
            journal("send to S" + to + ": " + Components.inWords(message));
        }
        return messages.size() - 1;
    }

    void fate(int message, Fate fate) {
        if (message != NOTHING) {
            messages.get(message).fate = fate;
        }
    }

    void late(int message) {
        if (message != NOTHING) {
            messages.get(message).late = true;
        }
    }

    void doubled(int message) {
        if (message != NOTHING) {
            messages.get(message).doubled = true;
        }
    }

    void effect(Object what) {
        if (current != null) {
            String words = Components.inWords(what);
            if (current.effects.size() < MOST_JOURNAL_LINES) {
                current.effects.add(words);
            }
            journal(words);
        }
    }

    void armed(String timer, long delayMillis) {
        if (current != null && current.actions.size() < MOST_JOURNAL_LINES) {
            current.actions.add(
                    new Action("set timer " + shortened(timer) + " to " + delayMillis + " ms", Fuel.hereInSubmission()));
        }
    }

    void asked(int node) {
        if (current != null && current.node == node) {
            journal("asked by the tests");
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
        if (current != null) {
            if (current.output == null) {
                current.output = new EventOutput();
            }
            current.output.append(text);
        }
    }

    void state(int node, Object state) {
        List<Field> after = Components.of(state);
        List<Field> before = states.set(node, after);
        if (current != null && current.node == node) {
            current.changes = after.stream().filter(field -> !before.contains(field)).toList();
            current.shownChanges = current.changes;
            current.stateBefore = before;
            current.hasState = true;
        }
    }

    /** Whether a handler of this node has begun, and the node's state has not been shown since. */
    boolean isStateStale(int node) {
        return current != null && current.node == node && !current.hasState;
    }

    /**
     * Replaces a stale state with the one that {@code show} shows. Nothing changes that runs are compared by.
     *
     * @param show returns whether it has succeeded; if it has and shows nothing, the lab shows states at other times
     */
    void reviseState(int node, BooleanSupplier show) {
        Event interrupted = current;
        List<Field> before = states.set(node, List.of());
        current = null;
        if (show.getAsBoolean() && states.get(node).isEmpty()) {
            states.set(node, before);
        }
        current = interrupted;
        current.shownChanges = states.get(node).stream().filter(field -> !before.contains(field)).toList();
        current.hasState = true;
    }

    void ended() {
        current = null;
    }

    private void begin(Event event) {
        if (events.size() == MOST) {
            complete = false;
            current = null;
            return;
        }
        events.add(event);
        current = event;
        rowsAskedFor.clear();
    }

    /** The line after the last one that is kept says that there were more. */
    private void journal(String line) {
        journal(line, line);
    }

    private void journal(String line, String shown) {
        if (current.journal.size() < MOST_JOURNAL_LINES) {
            current.journal.add(line);
            current.shown.add(shown);
            // A service answers on its caller's stack.
            current.actions.add(new Action(shown, isOutside(current.node) ? "" : Fuel.hereInSubmission()));
        } else if (current.journal.size() == MOST_JOURNAL_LINES) {
            current.journal.add("and more");
            current.shown.add("and more");
            current.actions.add(new Action("and more", ""));
        }
    }

    private static String shortened(String text) {
        return text.length() <= MOST_REMARK_CHARS ? text : text.substring(0, MOST_REMARK_CHARS) + "...";
    }
}
