package gateway.hidden;

import gateway.Gateway;
import gateway.Gateway.Response;

/** The submission's gateway, with the rules that apply to every request. */
record CheckedGateway(Gateway gateway, CallRules rules) {
    Response handle(String client, String key, long timeoutMillis) throws InterruptedException {
        long start = System.nanoTime();
        Response response = gateway.handle(client, key, timeoutMillis);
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
        long start = System.nanoTime();
        long count = gateway.count(status);
        rules.requireAtOnce(start, "count must return at once.");
        return count;
    }

    void close() throws InterruptedException {
        gateway.close();
    }
}
