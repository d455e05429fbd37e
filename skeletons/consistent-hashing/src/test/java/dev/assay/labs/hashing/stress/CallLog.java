package dev.assay.labs.hashing.stress;

import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The calls that changed an object, so that a failure can say how it came about. */
final class CallLog {
    private static final int MAX_SHOWN = 16;

    private final List<String> calls = new ArrayList<>();

    private CallLog() {}

    /** Runs a test with a new log, and adds the latest calls to the details of its failure. */
    static void run(Consumer<CallLog> test) {
        CallLog log = new CallLog();
        try {
            test.accept(log);
        } catch (Violation violation) {
            throw violation.during("random calls", "after " + log.shown());
        }
    }

    /** Notes a call, before it is made. */
    void add(String method, Object... arguments) {
        calls.add(Stream.of(arguments)
                .map(argument -> argument instanceof String text ? '"' + text + '"' : String.valueOf(argument))
                .collect(Collectors.joining(", ", method + "(", ")")));
    }

    private String shown() {
        int skipped = calls.size() - MAX_SHOWN;
        return skipped <= 1
                ? String.join(", ", calls)
                : calls.getFirst() + ", " + skipped + " more calls, "
                        + String.join(", ", calls.subList(skipped + 1, calls.size()));
    }
}
