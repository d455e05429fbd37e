package dev.assay.labs.keyvalue.testbed;

import dev.assay.kit.port.OutcomeUnknown;
import dev.assay.kit.port.PutResult;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.keyvalue.KeyValueServer;
import dev.assay.simulator.Rebuilt;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Service;
import dev.assay.simulator.service.World;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * One client's way to the server: calls take time and get lost. It remembers what has become of the client's present
 * operation, which the client itself may not know.
 */
final class StoreCalls implements KeyValueServer {
    /** After so long without an answer a client gives up. */
    static final long TIMEOUT_MILLIS = 200;

    private final World world;
    private final Service wire;
    private final KeyValueServer server;
    private final RetryMonitor retries;
    private final boolean checksLateWrites;
    private long writes;
    private Operation operation = new Operation(null, 0);

    /** What the server has done for one call of a clerk, by all of its tries, those that come late included. */
    static final class Operation {
        private final String key;
        private final long version;
        private int writes;
        private boolean isUnanswered;
        private boolean isRefused;
        private PutResult result;

        Operation(String key, long version) {
            this.key = key;
            this.version = version;
        }

        /** Notes what the clerk returned, which attempts that arrive later must not contradict. */
        void endsWith(PutResult returned) {
            result = returned;
        }

        /** How often it was written. */
        int writes() {
            return writes;
        }

        /** Whether a try had no answer, and another one was refused. */
        boolean isDoubtful() {
            return isUnanswered && isRefused;
        }
    }

    StoreCalls(World world, Service wire, KeyValueServer server, RetryMonitor retries, boolean checksLateWrites) {
        this.world = world;
        this.wire = wire;
        this.server = server;
        this.retries = retries;
        this.checksLateWrites = checksLateWrites;
    }

    /** How many of this client's writes the server has accepted. */
    long writes() {
        return writes;
    }

    /** From now on what happens belongs to a new operation. */
    Operation begin(String key, long version) {
        operation = new Operation(key, version);
        return operation;
    }

    @Override
    public Versioned<String> get(String key) {
        // A clerk that reads the key during a put can learn from the version that its write would be refused.
        boolean isPartOfPut = operation.result == null && Objects.equals(key, operation.key);
        try {
            Versioned<String> found = call("get", key, () -> {
                world.reads("server", key);
                return Rebuilt.of(answer(server.get(Rebuilt.of(key))));
            });
            operation.isRefused |= isPartOfPut && found.version() != operation.version;
            return found;
        } catch (OutcomeUnknown lost) {
            operation.isUnanswered |= isPartOfPut;
            throw lost;
        }
    }

    @Override
    public boolean put(String key, String value, long version) {
        Operation mine = operation;
        try {
            boolean isWritten = call("put", key + " over version " + version, () -> {
                boolean written = server.put(Rebuilt.of(key), Rebuilt.of(value), version);
                world.attemptsWrite("server", key, written);
                mine.writes += written ? 1 : 0;
                Situation.WRITE_AFTER_REFUSAL.reachedIf(written && mine.isRefused);
                writes += written ? 1 : 0;
                if (checksLateWrites && written && mine.result == PutResult.REFUSED) {
                    throw Violation.of("truth", "A clerk returned REFUSED, but one of its attempts wrote the value later.",
                            "A put of \"" + key + "\" over version " + version
                                    + " returned REFUSED, but one of its attempts wrote the value later.").about(key);
                }
                return written;
            });
            mine.isRefused |= !isWritten;
            return isWritten;
        } catch (OutcomeUnknown lost) {
            mine.isUnanswered = true;
            throw lost;
        }
    }

    private <R> R call(String method, String arguments, Supplier<R> effect) {
        return retries.call(method, () -> world.call(wire, method + " " + arguments, TIMEOUT_MILLIS, effect));
    }

    private static <A> A answer(A answer) {
        if (answer == null) {
            throw Violation.of("API", "The server's get returned null.");
        }
        return answer;
    }
}
