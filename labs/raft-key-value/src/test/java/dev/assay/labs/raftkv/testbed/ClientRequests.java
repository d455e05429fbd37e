package dev.assay.labs.raftkv.testbed;

import dev.assay.simulator.Mix;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** All requests of a run. */
final class ClientRequests<C, A> {
    /** Ids that decrease, that look like "none", or that are equal as an {@code int}. */
    private static final List<Long> FIRST_IDS =
            List.of(2L, 1L, 0L, -1L, (1L << 32) + 1, Long.MAX_VALUE, Long.MIN_VALUE);

    private final Map<RequestId, ClientRequest<C, A>> byId = new LinkedHashMap<>();
    /** Equal commands are told apart by identity: a record of texts and numbers is its own copy in the simulator. */
    private final IdentityHashMap<C, ClientRequest<C, A>> byCommand = new IdentityHashMap<>();
    private final Map<Integer, Long> lastNumbers = new HashMap<>();
    private final List<Event<C, A>> events = new ArrayList<>();
    private boolean scramblesIds;

    /** The arrival of a request, or its reply. */
    record Event<C, A>(ClientRequest<C, A> request, boolean isReply, long nanos) {}

    void scrambleIds() {
        scramblesIds = true;
    }

    RequestId nextId(int client) {
        long number = lastNumbers.merge(client, 1L, Long::sum);
        if (scramblesIds) {
            number = number <= FIRST_IDS.size() ? FIRST_IDS.get((int) number - 1) : Mix.mix(number);
        }
        return new RequestId(client, number);
    }

    void add(ClientRequest<C, A> request) {
        if (byCommand.put(request.command, request) != null) {
            throw new IllegalArgumentException("each request needs a command object of its own");
        }
        byId.put(request.id, request);
        events.add(new Event<>(request, false, request.askedNanos));
    }

    void replied(ClientRequest<C, A> request, long nowNanos) {
        events.add(new Event<>(request, true, nowNanos));
    }

    /** Null if there is none. */
    ClientRequest<C, A> withId(RequestId id) {
        return byId.get(id);
    }

    /** Null if there is none. */
    ClientRequest<C, A> withCommand(C command) {
        return byCommand.get(command);
    }

    /** In the order in which they happened. */
    List<Event<C, A>> events() {
        return events;
    }
}
