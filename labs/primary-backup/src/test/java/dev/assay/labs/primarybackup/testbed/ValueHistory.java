package dev.assay.labs.primarybackup.testbed;

import dev.assay.labs.primarybackup.Operation;
import dev.assay.labs.primarybackup.View;
import dev.assay.simulator.Violation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Creates operations, and checks that their results are linearizable. A value shows
 * the whole history of its key. No search is needed: of any two values, one must be a prefix of the other, and no value
 * may be shorter than one that was returned before its operation began.
 */
final class ValueHistory {
    private static final char END_OF_TEXT = ';';

    /** A value, and the node that returned it. */
    record Result(String value, int node) {}

    /** An operation, and the longest value of its key that had been returned when it began. */
    record Call(int client, Operation operation, Result before) {}

    private static final class Key {
        /** For each text, how many of its appends are not in the longest value yet. */
        private final Map<String, Integer> unseen = new HashMap<>();

        /** The client whose append returned the value of each length. */
        private final Map<Integer, Integer> appenders = new HashMap<>();

        private Result longest = new Result("", View.NONE);
    }

    private final Map<String, Key> keys = new TreeMap<>();
    private int appends;
    private boolean repeatsText;
    private String padding = "";

    /** The text of the next append begins with so many zeros. */
    void padNextText(int length) {
        padding = "0".repeat(length);
    }

    /** From now on, all appends have the same text. */
    void repeatText() {
        repeatsText = true;
    }

    /** Begins an append. Its text is the next of {@code 1;}, {@code 2;} and so on. */
    Call append(int client, String name) {
        Key key = key(name);
        String text = padding + (repeatsText ? 0 : ++appends) + END_OF_TEXT;
        padding = "";
        Situation.EQUAL_APPENDS.reachedIf(key.unseen.merge(text, 1, Integer::sum) > 1);
        return new Call(client, new Operation.Append(name, text), key.longest);
    }

    Call get(int client, String name) {
        return new Call(client, new Operation.Get(name), key(name).longest);
    }

    /** The keys that have been used, in order. */
    List<String> keys() {
        return List.copyOf(keys.keySet());
    }

    /** Checks a result. One call may have several, because a reply may be lost. */
    void returned(Call call, Result result) {
        Key key = key(call.operation().key());
        String value = result.value();
        if (!key.longest.value().startsWith(value)) {
            extend(key, call, result);
        }
        if (value.length() < call.before().value().length()) {
            throw Violation.of(
                    "stale",
                    "An operation returned a value that lacks an append, although that append had been returned to a"
                            + " client before the operation began.",
                    describe(call, result) + ", but " + describe(call.before()) + " before that operation began.");
        }
        if (call.operation() instanceof Operation.Append append
                && !(END_OF_TEXT + value).endsWith(END_OF_TEXT + append.text())) {
            throw Violation.of(
                    "value",
                    "An append returned a value that does not end with the appended text.",
                    describe(call, result) + ", which does not end with the appended text.");
        }
        if (repeatsText
                && call.operation() instanceof Operation.Append
                && (value.equals(call.before().value())
                        || key.appenders.computeIfAbsent(value.length(), _ -> call.client()) != call.client())) {
            throw Violation.of(
                            "value",
                            "An append returned the result of another append with the same text.",
                            describe(call, result) + ", which is the result of another append with the same text.")
                    .withHint("One of the two appends was lost, or taken for a retry. Only the client and the number"
                            + " together identify a request.");
        }
    }

    private void extend(Key key, Call call, Result result) {
        String value = result.value();
        if (!value.startsWith(key.longest.value())) {
            throw Violation.of(
                    "diverged",
                    "Two results for one key contradict each other: an append was lost, or two servers executed"
                            + " appends in different orders.",
                    describe(call, result) + ", but " + describe(key.longest)
                            + " earlier. Neither value continues the other.");
        }
        int start = key.longest.value().length();
        while (start < value.length()) {
            int last = value.indexOf(END_OF_TEXT, start);
            String text = last < 0 ? value.substring(start) : value.substring(start, last + 1);
            if (!key.unseen.containsKey(text)) {
                throw Violation.of(
                        "value",
                        "An operation returned a value with a text that no client had appended to its key.",
                        describe(call, result) + ", but no client has appended " + quote(text) + " to that key.");
            }
            if (key.unseen.merge(text, -1, Integer::sum) < 0) {
                throw Violation.of(
                        "once",
                        "An append was executed more than once.",
                        describe(call, result) + ", which contains " + quote(text)
                                + (repeatsText ? " more often than it was appended." : " twice."));
            }
            start += text.length();
        }
        key.longest = result;
    }

    private Key key(String name) {
        return keys.computeIfAbsent(name, _ -> new Key());
    }

    private static String describe(Call call, Result result) {
        String operation = describe(call.operation());
        return describe(result) + " for " + (result.node() == call.client() ? "its " : "S" + call.client() + "'s ")
                + operation;
    }

    /** An operation in failure messages: {@code append of "1;" to "k"}. */
    static String describe(Operation operation) {
        return operation instanceof Operation.Append append
                ? "append of " + quote(append.text()) + " to " + quote(append.key())
                : "read of " + quote(operation.key());
    }

    private static String describe(Result result) {
        return "S" + result.node() + " returned " + quote(result.value());
    }

    /** Shortens a long value at the front, because values differ near their ends. */
    private static String quote(String value) {
        int excess = value.length() - 60;
        return "\"" + (excess > 0 ? "..." + value.substring(excess) : value) + "\"";
    }
}
