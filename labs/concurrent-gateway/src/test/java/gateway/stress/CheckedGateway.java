package gateway.stress;

import gateway.Gateway;
import gateway.Gateway.Response;
import gateway.open.Call;

/** The submission's gateway, with the rules that apply to every request. */
public record CheckedGateway(Gateway gateway, CallRules rules) {
    public Response handle(String client, String key, long timeoutMillis) throws InterruptedException {
        long start = System.nanoTime();
        return judge(start, timeoutMillis, gateway.handle(client, key, timeoutMillis));
    }

    /** For a request that is the whole work of its thread, where {@link CallRules} cannot apply. */
    public Call<Response> startUnchecked(String client, String key, long timeoutMillis) {
        return Call.start(() -> gateway.handle(client, key, timeoutMillis));
    }

    /** Checks and returns a response that has just arrived, for a request that began at this {@code System.nanoTime}. */
    public Response judge(long start, long timeoutMillis, Response response) {
        long lateNanos = System.nanoTime() - start - timeoutMillis * 1_000_000;
        int status = response.status();
        if (status == 429 || status == 503) {
            rules.requireAtOnce(start, "[shown] handle waited before it returned status 429 or 503.");
        }
        rules.require(lateNanos <= Scenario.TOLERANCE_NANOS, "[shown] handle waited for longer than its timeout.");
        rules.require(
                status != 504 || lateNanos >= -Scenario.TOLERANCE_NANOS,
                "[shown] handle returned status 504 before its timeout had passed.");
        return withoutErrorBody(response.status(), response);
    }

    /** An error may have any body, so tests do not see it. Released traces depend on its instruction count. */
    private Response withoutErrorBody(int status, Response response) {
        boolean isComparable = status == 200 || "".equals(response.body());
        Response result = isComparable ? response : new Response(status, "");
        return result;
    }

    public long count(int status) {
        return rules.atOnce(() -> gateway.count(status), "[shown] count did not return at once.");
    }

    public void close() throws InterruptedException {
        gateway.close();
    }
}
