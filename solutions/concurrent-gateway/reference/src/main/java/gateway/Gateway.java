package gateway;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A thread-safe gateway in front of a slow service. It serves requests in parallel, as far as its pool allows. */
public final class Gateway {
    /** An HTTP status and a body. With status 200, the body is the value; an error may have any body. */
    public record Response(int status, String body) {}

    // BEGIN SOLUTION
    private final RateLimiter limiter;
    private final LoadingCache<String, String> cache;
    private final WorkerPool pool;
    private final Map<Integer, Long> counts = new ConcurrentHashMap<>();

    private Response fetch(String key, long timeoutMillis) throws InterruptedException {
        FutureTask<String> task = new FutureTask<>(() -> cache.get(key));
        if (!pool.tryExecute(task)) {
            return new Response(503, "");
        }
        try {
            return new Response(200, task.get(timeoutMillis, TimeUnit.MILLISECONDS));
        } catch (ExecutionException e) {
            return new Response(502, "");
        } catch (TimeoutException e) {
            return new Response(504, "");
        } finally {
            pool.cancel(task);
        }
    }
    // END SOLUTION

    /** Creates a gateway from its parts. */
    public Gateway(RateLimiter limiter, LoadingCache<String, String> cache, WorkerPool pool) {
        // BEGIN SOLUTION
        // STUB: // TODO Store the arguments in fields, and add a thread-safe counter for each status.
        this.limiter = limiter;
        this.cache = cache;
        this.pool = pool;
        // END SOLUTION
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
        // BEGIN SOLUTION
        // STUB: // TODO Take a token, offer the pool a task that calls cache.get, and wait for its result until the
        // STUB: // timeout. Cancel the task if you stop waiting. Count the response, and return it.
        // STUB: throw new UnsupportedOperationException("Gateway.handle");
        boolean hasToken = limiter.tryAcquire(client, 1);
        Response response = hasToken ? fetch(key, timeoutMillis) : new Response(429, "");
        counts.merge(response.status(), 1L, Long::sum);
        return response;
        // END SOLUTION
    }

    /** How many responses had this status. Each response is counted before it is returned. */
    public long count(int status) {
        // BEGIN SOLUTION
        // STUB: // TODO Return how many responses have had this status, or 0 if there were none.
        // STUB: throw new UnsupportedOperationException("Gateway.count");
        return counts.getOrDefault(status, 0L);
        // END SOLUTION
    }

    /** Closes the pool. Requests that it has accepted are still served, and no worker outlives this call. */
    public void close() throws InterruptedException {
        // BEGIN SOLUTION
        // STUB: // TODO Close the pool.
        // STUB: throw new UnsupportedOperationException("Gateway.close");
        pool.close();
        // END SOLUTION
    }
}
