package dev.assay.simulator;

import dev.assay.simulator.fuel.Caller;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Names the student's methods behind the calls of a trace, because the innermost line is often a shared utility. */
final class CallerLines {
    private static final int MAX_FRAMES = 4;

    private final Map<Integer, List<Caller>> previous = new HashMap<>();
    private final Set<String> named = new HashSet<>();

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
        callers.stream().limit(MAX_FRAMES).forEach(caller -> named.add(caller.method()));
        return Optional.of(text(callers.subList(0, callers.size() - shared)));
    }

    /** The methods in the lines so far. */
    Set<String> named() {
        return named;
    }

    /** Such as {@code in claim (Charges.java:48) < pay (Gateway.java:12)}. */
    private static String text(List<Caller> callers) {
        return callers.stream()
                .limit(MAX_FRAMES)
                .map(one -> one.method().substring(one.method().lastIndexOf('.') + 1) + " (" + one.line() + ")")
                .collect(Collectors.joining(" < ", "in ", ""));
    }
}
