package dev.assay.grader.questions.recording;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.InflaterOutputStream;

/** Reads the log that {@link CallProbe} has printed in one test, and groups its events into calls. */
final class EventLog {
    private final InstrumentedProgram program;
    private final DataInputStream in;
    private final List<Call> calls = new ArrayList<>();
    /** For each thread, the latest event of each call in progress, the innermost first. */
    private final Map<Integer, Deque<Event>> stacks = new HashMap<>();

    private final Map<List<Object>, Integer> changes = new HashMap<>();

    private EventLog(InstrumentedProgram program, byte[] log) {
        this.program = program;
        this.in = new DataInputStream(new ByteArrayInputStream(log));
    }

    /** All calls of the student's methods, in the order in which they start. The log begins at {@code firstEvent}. */
    static List<Call> read(InstrumentedProgram program, String printed, int firstEvent) {
        try {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (OutputStream inflater = new InflaterOutputStream(bytes)) {
                for (String line : printed.lines().toList()) {
                    if (line.startsWith(CallProbe.MARKER)) {
                        inflater.write(Base64.getDecoder().decode(line.substring(CallProbe.MARKER.length())));
                    }
                }
            }
            EventLog log = new EventLog(program, bytes.toByteArray());
            for (int index = firstEvent; log.in.available() > 0; index++) {
                log.readEvent(index);
            }
            return log.calls;
        } catch (IOException e) {
            throw new IllegalStateException("the test process sent a malformed call log", e);
        }
    }

    private void readEvent(int index) throws IOException {
        Site site = program.site(in.readInt());
        Deque<Event> stack = stacks.computeIfAbsent(in.readInt(), _ -> new ArrayDeque<>());
        List<Value> values = new ArrayList<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            values.add(readValue());
        }
        if (site.kind() == Site.Kind.ENTER) {
            // The lab runs callbacks, and the JVM runs static initializers, at times that the caller does not show.
            Optional<Event> origin = Optional.ofNullable(stack.peek())
                    .filter(last -> !last.isExternal() || last.kind() == Site.Kind.RESULT)
                    .filter(_ -> !site.method().name().equals("<clinit>"));
            Call call = new Call(site.method(), origin);
            calls.add(call);
            stack.push(new Event(index, site, call, values, site.line(), false, -1));
            call.add(stack.peek());
            return;
        }
        // An exhausted budget ends methods without an event, and a log can begin in the middle of a method.
        while (!stack.isEmpty() && !stack.peek().site().method().equals(site.method())) {
            stack.pop();
        }
        if (stack.isEmpty()) {
            return;
        }
        Event last = stack.pop();
        Line line = site.kind() == Site.Kind.THROW ? last.line() : site.line();
        Event event = new Event(index, site, last.call(), values, line, isExternal(site, values, last), -1);
        if (site.kind() == Site.Kind.READ || site.kind() == Site.Kind.WRITE) {
            event = new Event(index, site, last.call(), values, line, false, changes.getOrDefault(event.field(), -1));
            if (site.kind() == Site.Kind.WRITE || values.getLast().isMutable()) {
                changes.put(event.field(), index);
            }
        }
        event.call().add(event);
        if (site.kind() != Site.Kind.RETURN && site.kind() != Site.Kind.THROW) {
            stack.push(event);
        }
    }

    /** The student's own classes can implement the lab's interfaces, so it is the receiver that decides. */
    private static boolean isExternal(Site site, List<Value> values, Event last) {
        return switch (site.kind()) {
            case LAB_CALL ->
                values.getFirst().kind() == Value.Kind.EXTERNAL
                        || values.getFirst().kind() == Value.Kind.EXCEPTION;
            case LIBRARY_CALL ->
                values.getFirst().kind() != Value.Kind.OWN_OBJECT
                        && values.getFirst().kind() != Value.Kind.OWN_LAMBDA;
            case RESULT -> last.isExternal();
            default -> false;
        };
    }

    private Value readValue() throws IOException {
        int tag = in.readByte();
        String text = in.readUTF();
        List<Value.Part> parts = new ArrayList<>();
        for (int left = in.readUnsignedByte(); left > 0; left--) {
            parts.add(new Value.Part(in.readUTF(), readValue()));
        }
        Value.Kind kind = switch (tag) {
            case ValueWriter.NUMBER -> Value.Kind.NUMBER;
            case ValueWriter.STRING -> Value.Kind.STRING;
            case ValueWriter.CONSTANT -> Value.Kind.CONSTANT;
            case ValueWriter.LITERAL -> Value.Kind.LITERAL;
            case ValueWriter.LIST -> Value.Kind.LIST;
            case ValueWriter.SET -> Value.Kind.SET;
            case ValueWriter.MAP -> Value.Kind.MAP;
            case ValueWriter.OPTIONAL -> Value.Kind.OPTIONAL;
            case ValueWriter.RECORD -> Value.Kind.RECORD;
            case ValueWriter.EXCEPTION -> Value.Kind.EXCEPTION;
            case ValueWriter.ERROR -> Value.Kind.ERROR;
            case ValueWriter.OBJECT -> program.kindOfObject(text);
            case ValueWriter.UNKNOWN -> Value.Kind.UNKNOWN;
            default -> throw new IOException("unknown tag " + tag);
        };
        return new Value(kind, text, parts, tag == ValueWriter.OBJECT ? in.readInt() : 0);
    }
}
