package dev.assay.labs.raftkv.testbed;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** All requests of a run. */
final class ClientRequests<C, A> {
    private final Map<RequestId, ClientRequest<C, A>> byId = new LinkedHashMap<>();
    /** Equal commands are told apart by identity: a record of texts and numbers is its own copy in the simulator. */
    private final IdentityHashMap<C, ClientRequest<C, A>> byCommand = new IdentityHashMap<>();
    private final Map<Integer, Long> lastNumbers = new HashMap<>();

    RequestId nextId(int client) {
        return new RequestId(client, lastNumbers.merge(client, 1L, Long::sum));
    }

    void add(ClientRequest<C, A> request) {
        if (byCommand.put(request.command, request) != null) {
            throw new IllegalArgumentException("each request needs a command object of its own");
        }
        byId.put(request.id, request);
    }

    /** Null if there is none. */
    ClientRequest<C, A> withId(RequestId id) {
        return byId.get(id);
    }

    /** Null if there is none. */
    ClientRequest<C, A> withCommand(C command) {
        return byCommand.get(command);
    }

    /** In the order in which they were made. */
    Iterable<ClientRequest<C, A>> all() {
        return byId.values();
    }
}
