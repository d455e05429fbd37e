package dev.assay.simulator;

import dev.assay.simulator.fuel.Caller;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Names the student's methods behind the calls of a trace, because the innermost line is often a shared utility. */
final class CallerLines {
    private static final int MAX_FRAMES = 4;

    private final Map<Integer, List<Caller>> previous = new HashMap<>();

    /**
     * The line for the next call of a request, without the outer frames that its previous call has shown.
     *
     * @return empty if there is no other frame
     */
    Optional<String> next(int request, List<Caller> callers) {
        List<Caller> known = previous.getOrDefault(request, List.of()).reversed();
        List<Caller> outermostFirst = callers.reversed();
        int shared = 0;
        while (shared < Math.min(known.size(), callers.size())
                && known.get(shared).equals(outermostFirst.get(shared))) {
            shared++;
        }
        if (shared == callers.size()) {
            return Optional.empty();
        }
        previous.put(request, callers);
        return Optional.of(text(callers.subList(0, callers.size() - shared)));
    }

    /** Such as {@code in claim (Charges.java:48) < pay (Gateway.java:12)}. */
    private static String text(List<Caller> callers) {
        return callers.stream()
                .limit(MAX_FRAMES)
                .map(one -> one.method().substring(one.method().lastIndexOf('.') + 1) + " (" + one.line() + ")")
                .collect(Collectors.joining(" < ", "in ", ""));
    }
}
