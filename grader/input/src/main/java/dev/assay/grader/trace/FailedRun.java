package dev.assay.grader.trace;

import dev.assay.exam.protocol.Traced.Fate;
import dev.assay.exam.protocol.Traced.Folded;
import dev.assay.exam.protocol.Traced.Operation;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * A run that failed, made small: the events that explain the failure, and what is needed to let it happen again. Ids of
 * events and messages are those of the whole run, so they have gaps; both lists are in ascending order of their ids.
 * All texts may be hostile.
 *
 * @param verdict what went wrong
 * @param lanes who takes part
 * @param messages the messages that one of the events handles, or that it sent in vain or to somebody without events
 * @param events the events that explain the failure
 * @param omitted how many events of the run are left out
 * @param replay how to let it happen again; empty where that is nobody's business
 * @param folded the omitted events that those shown depend on, and those that printed something, in order. Trace files
 *     do not store them
 * @param finalState what the services or nodes held when the run ended. Trace files do not store it
 */
public record FailedRun(
        Verdict verdict,
        List<Lane> lanes,
        List<Message> messages,
        List<Event> events,
        int omitted,
        Optional<Replay> replay,
        List<Folded> folded,
        FinalState finalState) {

    /** Copies the lists. */
    public FailedRun {
        lanes = List.copyOf(lanes);
        messages = List.copyOf(messages);
        events = List.copyOf(events);
        folded = List.copyOf(folded);
    }

    /** A run without folded events. */
    public FailedRun(
            Verdict verdict, List<Lane> lanes, List<Message> messages, List<Event> events, int omitted,
            Optional<Replay> replay) {
        this(verdict, lanes, messages, events, omitted, replay, List.of(), FinalState.NONE);
    }

    /**
     * Rows of services, or states of nodes.
     *
     * @param omitted how many further rows there are
     */
    public record FinalState(List<Field> rows, int omitted) {
        /** Nothing is known. */
        public static final FinalState NONE = new FinalState(List.of(), 0);

        /** Copies the list. */
        public FinalState {
            rows = List.copyOf(rows);
        }
    }

    /** Whether the run broke no rule. Only a replay and {@code check --test} record such a run. */
    public boolean hasPassed() {
        return verdict.rule().isEmpty();
    }

    /** The folded events after the last of {@link #events}. */
    public List<Folded> foldedAtEnd() {
        int last = events.stream().mapToInt(Event::id).max().orElse(-1);
        return folded.stream().filter(one -> one.id() >= last).toList();
    }

    /** The folded events between one of {@link #events} and the one before it. */
    public List<Folded> foldedBefore(Event event) {
        int previous = events.stream().mapToInt(Event::id).filter(id -> id < event.id()).max().orElse(-1);
        return folded.stream().filter(one -> one.id() >= previous && one.id() < event.id()).toList();
    }

    /**
     * What went wrong.
     *
     * @param rule the rule that was broken
     * @param message a sentence or more about it
     * @param schedule the index of the schedule that failed first, counted from 0
     * @param event the event in which it went wrong; empty if a test found it between two events
     * @param history operations of clients that show it; empty for most rules
     */
    public record Verdict(String rule, String message, int schedule, OptionalInt event, List<Operation> history) {
        /** Copies the list. */
        public Verdict {
            history = List.copyOf(history);
        }
    }

    /** What takes part in a run. */
    public enum LaneKind {
        /** Student code, as a server of a cluster. */
        NODE,
        /** A server that the test plays itself; it has no events. */
        PUPPET,
        /** A service that student code calls. */
        PORT,
        /** Somebody who sends requests. */
        CLIENT;

        /** As written in a trace. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * One who takes part.
     *
     * @param id its number
     * @param name what people call it, {@code S0}
     * @param kind what it is
     */
    public record Lane(int id, String name, LaneKind kind) {}

    /**
     * A named value.
     *
     * @param name its name, unique among its neighbours
     * @param value the value in words
     */
    public record Field(String name, String value) {}

    /**
     * A message.
     *
     * @param id its number
     * @param from the id of the lane that sent it
     * @param to the id of the lane that it is for
     * @param type the simple name of its record
     * @param body its contents
     * @param sentBy the event whose handler sent it, which may be left out; empty if a test sent it
     * @param sentNanos when, in nanoseconds of virtual time
     * @param fate what became of it
     * @param isDoubled whether the network made a copy of it
     */
    public record Message(
            int id,
            int from,
            int to,
            String type,
            List<Field> body,
            OptionalInt sentBy,
            long sentNanos,
            Fate fate,
            boolean isDoubled) {
        /** Copies the list. */
        public Message {
            body = List.copyOf(body);
        }
    }

    /** What kind of event it is. */
    public enum EventKind {
        /** A node starts. */
        BOOT,
        /** A node handles a message. */
        RECEIVE,
        /** A node handles a timer. */
        TIMER,
        /** A node crashes. */
        CRASH,
        /** The outside world does something to the network. */
        FAULT,
        /** Student code calls a port. */
        CALL,
        /** A request comes in. */
        REQUEST,
        /** A request is answered. */
        REPLY;

        /** As written in a trace. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Something that happened at one moment.
     *
     * @param id its number; the number of the events before it in the whole run
     * @param timeNanos when, in nanoseconds of virtual time
     * @param lane the id of the lane where it happened; empty for a fault of the network
     * @param kind what kind of event it is
     * @param what the timer's name, the fault, a request with its result, or a service's answer; empty otherwise
     * @param message the id of the message that it handles
     * @param journal what its handler did to the world, and what the tests asked of it, in order
     * @param remarks the lines that the student's code printed or traced in it
     * @param changes what was different in the node's state afterwards
     * @param isStruck whether a crash struck inside its handler
     */
    public record Event(
            int id,
            long timeNanos,
            OptionalInt lane,
            EventKind kind,
            String what,
            OptionalInt message,
            List<String> journal,
            List<String> remarks,
            List<Field> changes,
            boolean isStruck) {
        /** Copies the lists. */
        public Event {
            journal = List.copyOf(journal);
            remarks = List.copyOf(remarks);
            changes = List.copyOf(changes);
        }
    }

    /**
     * How to let it happen again.
     *
     * @param seed the schedule
     * @param acts the acts of the outside world that happen, each once
     * @param edits the changes that shrinking made to its random draws
     * @param steps how many events the whole run has
     * @param course a digest of each of them, see {@link RunFingerprint}
     */
    public record Replay(long seed, List<Long> acts, List<Long> edits, int steps, String course) {
        /** Copies the lists. */
        public Replay {
            acts = List.copyOf(acts);
            edits = List.copyOf(edits);
        }
    }

    /** The message of this id, if it is not left out. */
    public Optional<Message> message(int id) {
        return messages.stream().filter(message -> message.id() == id).findFirst();
    }

    /** The event of this id, if it is not left out. */
    public Optional<Event> event(int id) {
        return events.stream().filter(event -> event.id() == id).findFirst();
    }

    /** Whether times never decrease. They can if the test chose the order of events, because each node has its own clock. */
    public boolean isInOrderOfTime() {
        return IntStream.range(1, events.size()).allMatch(i -> events.get(i - 1).timeNanos() <= events.get(i).timeNanos());
    }
}
