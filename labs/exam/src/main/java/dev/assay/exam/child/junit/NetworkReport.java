package dev.assay.exam.child.junit;

import dev.assay.exam.child.loopback.Loopback;
import dev.assay.exam.child.verdict.FaultAttribution;
import dev.assay.exam.protocol.Finished;
import dev.assay.simulator.fuel.CallPath;
import dev.assay.simulator.threads.TestLines;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds what a test has done on the loopback to its result. The statement, which hidden tests show, stays as it is. */
record NetworkReport(Loopback loopback) {
    private static final int MAX_LISTED = 12;

    /** Code may have caught the exception of an unsupported call, so a failure names it in any case. */
    Finished withUnsupportedCalls(Finished result) {
        List<String> calls = loopback.unsupportedCalls().stream()
                .limit(Finished.MAX_UNSUPPORTED_CALLS)
                .toList();
        Finished observed = result.observing(seen -> seen.afterUnsupported(calls));
        if (calls.isEmpty() || result.status() == Finished.Status.PASSED) {
            return observed;
        }
        return observed.saying(result.message() + "\nThe test's loopback network does not support "
                + String.join(", ", calls) + ". Use plain sockets or their channels on localhost instead.");
    }

    /** For a test that is stopped because it takes too long. */
    Finished withBlockedCalls(Finished result) {
        Map<String, Long> threads = loopback.blockedCalls().stream()
                .collect(Collectors.groupingBy(NetworkReport::describe, TreeMap::new, Collectors.counting()));
        if (threads.isEmpty()) {
            return result;
        }
        String lines = threads.entrySet().stream()
                .limit(MAX_LISTED)
                .map(call -> "\n  " + call.getKey() + (call.getValue() > 1 ? " (" + call.getValue() + " threads)" : ""))
                .collect(Collectors.joining());
        String rest = threads.size() > MAX_LISTED ? "\n  and %d more".formatted(threads.size() - MAX_LISTED) : "";
        return result.saying(result.message() + "\nThese socket calls were waiting:" + lines + rest);
    }

    /** Starts with the place, so that the student's own calls are sorted first and those of libraries last. */
    private static String describe(Loopback.BlockedCall call) {
        StackTraceElement[] stack = call.place().getStackTrace();
        String place = Stream.of(stack)
                // A dynamic proxy, such as a stub of RMI, has no source.
                .filter(frame -> CallPath.isSubmitted(frame) && frame.getLineNumber() > 0)
                .findFirst()
                .map(frame -> "at " + FaultAttribution.file(frame) + ":" + frame.getLineNumber())
                .or(() -> TestLines.of(stack).map("at test line %s"::formatted))
                .orElse("in a thread of the JDK or a library");
        return place + ": " + call.description();
    }
}
