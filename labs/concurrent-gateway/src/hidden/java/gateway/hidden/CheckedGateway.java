package gateway.hidden;

import gateway.Gateway;
import gateway.Gateway.Response;
import gateway.open.Call;

/** The submission's gateway, with the rules that apply to every request. */
record CheckedGateway(Gateway gateway, CallRules rules) {
    Response handle(String client, String key, long timeoutMillis) throws InterruptedException {
        long start = System.nanoTime();
        return judge(start, timeoutMillis, gateway.handle(client, key, timeoutMillis));
    }

    /** For a request that is the whole work of its thread, where {@link CallRules} cannot apply. */
    Call<Response> startUnchecked(String client, String key, long timeoutMillis) {
        return Call.start(() -> gateway.handle(client, key, timeoutMillis));
    }

    /** Checks and returns a response that has just arrived, for a request that began at this {@code System.nanoTime}. */
    Response judge(long start, long timeoutMillis, Response response) {
        long lateNanos = System.nanoTime() - start - timeoutMillis * 1_000_000;
        int status = response.status();
        if (status == 429 || status == 503) {
            rules.requireAtOnce(start, "handle must return status 429 or 503 at once.");
        }
        rules.require(lateNanos <= Scenario.TOLERANCE_NANOS, "handle must not wait for longer than its timeout.");
        rules.require(
                status != 504 || lateNanos >= -Scenario.TOLERANCE_NANOS,
                "handle must not return status 504 before its timeout.");
        rules.require(status == 200 || "".equals(response.body()), "The body must be empty unless the status is 200.");
        return response;
    }

    long count(int status) {
        return rules.atOnce(() -> gateway.count(status), "count must return at once.");
    }

    void close() throws InterruptedException {
        gateway.close();
    }
}
