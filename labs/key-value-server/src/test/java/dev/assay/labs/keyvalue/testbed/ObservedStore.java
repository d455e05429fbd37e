package dev.assay.labs.keyvalue.testbed;

import dev.assay.kit.port.KeyValues;
import dev.assay.kit.port.PutResult;
import dev.assay.kit.port.Versioned;
import dev.assay.simulator.Violation;
import dev.assay.simulator.history.KeyValueHistory;
import dev.assay.simulator.service.Instance;

/** A client's clerk, whose answers are written down and compared with what the server has done. */
final class ObservedStore implements KeyValues {
    private final Instance client;
    private final StoreCalls calls;
    private final RetryMonitor retries;
    private final KeyValues clerk;
    private final KeyValueHistory history;

    ObservedStore(Instance client, StoreCalls calls, RetryMonitor retries, KeyValues clerk,
            KeyValueHistory history) {
        this.client = client;
        this.calls = calls;
        this.retries = retries;
        this.clerk = clerk;
        this.history = history;
    }

    @Override
    public Versioned<String> get(String key) {
        client.lease().require();
        var recorded = history.beginGet(client.name(), key);
        Versioned<String> answer = retries.operation("get", () -> clerk.get(key));
        if (answer == null) {
            throw Violation.of("API", "The clerk's get returned null.");
        }
        recorded.accept(answer);
        return answer;
    }

    @Override
    public PutResult put(String key, String value, long version) {
        client.lease().require();
        var recorded = history.beginPut(client.name(), key, value, version);
        StoreCalls.Operation operation = calls.begin(key, version);
        PutResult result = retries.operation("put", () -> clerk.put(key, value, version));
        if (result == null) {
            throw Violation.of("API", "The clerk's put returned null.");
        }
        requireTrue(key, version, operation, result);
        operation.endsWith(result);
        recorded.accept(result);
        return result;
    }

    private void requireTrue(String key, long version, StoreCalls.Operation operation, PutResult result) {
        String what = "Client " + client.name() + "'s put of \"" + key + "\" over version " + version;
        if (operation.writes() > 1) {
            throw Violation.of("one write", "A single put of a clerk made the server write more than one version.",
                    what + " must write at most once, but its attempts wrote " + operation.writes() + " versions.").about(key);
        }
        boolean isWritten = operation.writes() == 1;
        (isWritten ? Situation.REFUSED_BY_ITSELF : Situation.REFUSED_AFTER_LOSS).reachedIf(operation.isDoubtful());
        if (result == PutResult.DONE && !isWritten) {
            throw Violation.of("truth", "A clerk returned DONE, but the server had written nothing for that put.",
                    what + " returned DONE, but none of its attempts wrote the value.").about(key);
        }
        if (result == PutResult.REFUSED && isWritten) {
            throw Violation.of("truth", "A clerk returned REFUSED, but one of its attempts had written the value.",
                    what + " returned REFUSED, but one of its attempts wrote the value.").about(key);
        }
        if (result == PutResult.MAYBE && !operation.isDoubtful()) {
            throw Violation.of("truth",
                    "A clerk returned MAYBE although the outcome was known. MAYBE is correct only if one attempt"
                            + " timed out and a later one was refused.",
                    what + " returned MAYBE, which is allowed only if an attempt was refused after a timeout.").about(key);
        }
    }
}
