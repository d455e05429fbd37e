package dev.assay.simulator;

import dev.assay.simulator.fuel.MethodCall;
import dev.assay.simulator.text.DifferingText;
import dev.assay.simulator.text.EventOutput;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Everything that happened in one run of a cluster, as plain data. No student code is called to print a
 * message, so a recording is the same whatever a student's {@code toString} says. Only a {@code Recorder} changes it.
 */
public final class Recording {
    static final int NOTHING = -1;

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
        private final List<Field> shown;
        Fate fate = Fate.UNDER_WAY;
        boolean doubled;
        boolean late;

        Message(int id, int from, int to, String type, List<Field> body, List<Field> shown, int sentBy, long sentNanos) {
            this.id = id;
            this.from = from;
            this.to = to;
            this.type = type;
            this.body = body;
            this.shown = shown;
            this.sentBy = sentBy;
            this.sentNanos = sentNanos;
        }

        /** Its number in the recording, from 0. */
        public int id() {
            return id;
        }

        String operation() {
            return type + shown.stream().map(field -> " " + field.value()).collect(Collectors.joining());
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
        final List<String> effects = new ArrayList<>();
        final List<String> journal = new ArrayList<>();
        final List<String> shown = new ArrayList<>();
        final List<Activity> activities = new ArrayList<>();

        /** The changed rows of a service, or the student's changed fields of a node. */
        final List<Change> changed = new ArrayList<>();

        final List<Field> written = new ArrayList<>();
        final List<Field> writtenAsCompared = new ArrayList<>();
        final Set<String> rowsRead = new LinkedHashSet<>();
        final Set<String> rowsWritten = new LinkedHashSet<>();
        /** Rows that it tried to write, and whether the service accepted that. */
        final Map<String, Boolean> attempts = new LinkedHashMap<>();
        /** Null until something is printed. */
        EventOutput output;

        int continued = NOTHING;
        boolean unanswered;
        boolean beginsTransaction;
        /** The sleep that it begins, or null. */
        Activity sleep;

        /** What the service answered or the request returned: empty for no value, and null if that did not happen here. */
        String result;

        /** What its name or message does not say, such as the contents of a push. */
        String detail = "";

        /** An injected fault that has no event of its own. */
        String fault = "";

        /** The entries of a log that it has read. */
        final List<String> delivered = new ArrayList<>();

        /** The first of the student's methods that a node's handler ran. */
        final Set<String> methods = new LinkedHashSet<>();

        /** The names of the timers that it set or cancelled. */
        final Set<String> timers = new LinkedHashSet<>();

        boolean hasHandlerEnded;
        boolean foundNothing;
        List<Field> changes = List.of();
        List<Field> shownChanges = List.of();
        List<Field> stateBefore = List.of();
        boolean hasState;
        boolean struck;

        Event(int id, long timeNanos, int node, Kind kind, int message, String what) {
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
            return activities.stream().map(Activity::action).toList();
        }

        /** The {@link #actions} with their kinds. For the grader only. */
        public List<Activity> activities() {
            return List.copyOf(activities);
        }

        List<Activity> activities(Activity.Kind wanted) {
            return activities.stream().filter(one -> one.kind() == wanted).toList();
        }

        /** What is different in the data of a service afterwards; two runs are not compared by it. */
        public List<Field> written() {
            return List.copyOf(written);
        }

        /** The same in the words that saved explore sessions are compared by; not meant to be shown. */
        public List<Field> writtenAsCompared() {
            return List.copyOf(writtenAsCompared);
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
    }

    private final List<String> names = new ArrayList<>();
    private final Set<Integer> outside = new TreeSet<>();
    final List<Message> messages = new ArrayList<>();
    final List<Event> events = new ArrayList<>();
    final List<List<Field>> states = new ArrayList<>();
    final Set<Integer> puppets = new TreeSet<>();
    final Set<String> rowsAskedFor = new LinkedHashSet<>();
    /** The rows of all services, in the order of their last change. Only those that are reported are put into words. */
    final Map<String, Supplier<String>> rows = new LinkedHashMap<>();
    /** Services that do not report single rows. */
    final List<Supplier<List<Field>>> tables = new ArrayList<>();
    /** By the name of the instance whose calls the test has counted; the empty name stands for all. */
    final Map<String, Counted> counts = new HashMap<>();

    /** By the first event of each request, the student's lines that it waits in; none once it has ended. */
    final Map<Integer, Supplier<List<String>>> running = new LinkedHashMap<>();

    final List<Mention> mentions = new ArrayList<>();

    /** Tells the trial that the test has turned to this system. */
    Runnable onUse = () -> {};

    /** Hears of each event before anything happens in it. */
    Trial.EventListener beforeEvent = Trial.EventListener.NONE;

    Optional<String> settings = Optional.empty();
    boolean isSummarized;
    boolean isOfServices;

    /** By node, the student's fields after its last handler. */
    final Map<Integer, Map<String, String>> fields = new HashMap<>();

    /** Fields are read only in a run that is repeated for its explanation. */
    boolean readsFields;

    List<MethodCall> methodCalls = List.of();
    Event current;
    boolean complete = true;

    /** How many messages had been sent at the last two counts of calls, and how many events there were at the last. */
    record Counted(int messagesBefore, int messages, int events) {}

    /** Something that has no event. It comes after {@code eventsBefore} events, and after all events of an earlier time. */
    record Mention(long timeNanos, int eventsBefore, String text, boolean concernsAll) {
        boolean follows(Event event) {
            return event.id < eventsBefore || event.timeNanos < timeNanos;
        }
    }

    /** Of a cluster: so many nodes. */
    Recording(int size) {
        for (int id = 0; id < size; id++) {
            join("S" + id, false);
        }
    }

    /** Of nobody yet. */
    Recording() {
        isOfServices = true;
    }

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

    /** The event in which a violation was found. A monitor may throw it later, where student code cannot catch it. */
    public OptionalInt eventOf(Violation violation) {
        int found = events.indexOf(violation.event());
        return found < 0 ? unfinished() : OptionalInt.of(found);
    }

    /** The event that led to this one in the same request, or -1. */
    int before(Event event) {
        return event.message >= 0 ? messages.get(event.message).sentBy : event.continued;
    }

    /** The message that an event handles, such as {@code tx put orders o1}. */
    String operation(Event event) {
        return messages.get(event.message).operation();
    }

    /** The last message or port call of an event, or null. */
    Message lastSentBy(Event event) {
        return event.activities.reversed().stream().filter(one -> one.message() >= 0).findFirst()
                .map(one -> messages.get(one.message())).orElse(null);
    }

    /** The call whose answer an unanswered event has waited for, or null. A slow service puts a sleep between the two. */
    Message awaitedBy(Event event) {
        for (Event at = event; event.unanswered && at.continued >= 0; at = events.get(at.continued)) {
            Message call = lastSentBy(events.get(at.continued));
            if (call != null) {
                return call;
            }
        }
        return null;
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
            int before = before(event);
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

    /** Whether a handler of this node has begun, and the node's state has not been shown since. */
    boolean isStateStale(int node) {
        return current != null && current.node == node && !current.hasState;
    }
}
