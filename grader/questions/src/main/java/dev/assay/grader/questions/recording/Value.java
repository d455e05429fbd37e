package dev.assay.grader.questions.recording;

import java.util.List;
import java.util.stream.Stream;

/**
 * A snapshot of a value in the student's program.
 *
 * @param text a scalar's text, or the binary name of the class of a record, an exception or an object
 * @param parts the components of a record, the elements of a collection, or a map's keys and values in turns
 * @param instance tells objects of one class apart; 0 for all other kinds
 */
public record Value(Kind kind, String text, List<Part> parts, int instance) {
    /** What a value is. */
    public enum Kind {
        NUMBER,
        /** A string or a character. */
        STRING,
        /** An enum constant. */
        CONSTANT,
        /** Null, a boolean, a date or a duration. */
        LITERAL,
        /** A list, a queue or an array. */
        LIST,
        SET,
        MAP,
        OPTIONAL,
        RECORD,
        EXCEPTION,
        ERROR,
        /** An object of one of the student's classes. Its fields appear in the events that read them. */
        OWN_OBJECT,
        /** One of the student's lambdas or method references. */
        OWN_LAMBDA,
        /** An object that is known only by the results of its methods, such as a port. */
        EXTERNAL,
        /** A value that is too large to show, or a JDK object whose state cannot be shown. */
        UNKNOWN
    }

    /** A part of a value. Only the components of records have names. */
    public record Part(String name, Value value) {}

    public Value {
        parts = List.copyOf(parts);
    }

    /** The name of the value's class as the source spells it, without packages and enclosing classes. */
    public String simpleName() {
        return simpleName(text);
    }

    /** The last part of a binary name. An anonymous class keeps the name of its enclosing class. */
    public static String simpleName(String binaryName) {
        String name = binaryName.substring(binaryName.lastIndexOf('.') + 1);
        String inner = name.substring(name.lastIndexOf('$') + 1).replaceFirst("^\\d+", "");
        return inner.isEmpty() ? name : inner;
    }

    /** Whether it is a number, a string, a constant or a literal. */
    public boolean isScalar() {
        return kind == Kind.NUMBER || kind == Kind.STRING || kind == Kind.CONSTANT || kind == Kind.LITERAL;
    }

    /** This value and all values in it. */
    public Stream<Value> flattened() {
        return Stream.concat(
                Stream.of(this), parts.stream().flatMap(part -> part.value().flattened()));
    }

    /** Whether it has a collection in it, which can change without a write to a field. */
    boolean isMutable() {
        return kind == Kind.LIST
                || kind == Kind.SET
                || kind == Kind.MAP
                || parts.stream().anyMatch(part -> part.value().isMutable());
    }
}
