package gateway;

/** A thread-safe gateway in front of a slow service. It serves requests in parallel, as far as its pool allows. */
public final class Gateway {
    /** An HTTP status and a body. With status 200, the body is the value; an error may have any body. */
    public record Response(int status, String body) {}

    /** Creates a gateway from its parts. */
    public Gateway(RateLimiter limiter, LoadingCache<String, String> cache, WorkerPool pool) {
        // TODO Store the arguments in fields, and add a thread-safe counter for each status.
    }

    /**
     * Takes one token of the client, and then lets a worker get the key from the cache. The status is:
     *
     * <ul>
     *   <li>429 at once if the client has no token;
     *   <li>503 at once if the pool is full or closed;
     *   <li>200, with the value, or 502 if the load fails;
     *   <li>504 if there is no result after the timeout, which includes the time in the queue.
     * </ul>
     *
     * <p>A request that times out or is interrupted leaves the queue. A load that has begun is not interrupted.
     *
     * @param timeoutMillis at least 1
     * @throws InterruptedException if the thread is interrupted while it waits for the result
     */
    public Response handle(String client, String key, long timeoutMillis) throws InterruptedException {
        // TODO Take a token, offer the pool a task that calls cache.get, and wait for its result until the
        // timeout. Cancel the task if you stop waiting. Count the response, and return it.
        throw new UnsupportedOperationException("Gateway.handle");
    }

    /** How many responses had this status. Each response is counted before it is returned. */
    public long count(int status) {
        // TODO Return how many responses have had this status, or 0 if there were none.
        throw new UnsupportedOperationException("Gateway.count");
    }

    /** Closes the pool. Requests that it has accepted are still served, and no worker outlives this call. */
    public void close() throws InterruptedException {
        // TODO Close the pool.
        throw new UnsupportedOperationException("Gateway.close");
    }
}
