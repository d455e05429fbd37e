package gateway.stress;

import static gateway.stress.History.onlyIf;

import java.util.List;

/** The sequential contract of a rate limiter, with the tokens of its two clients "u" and "w". */
record LimiterModel(int capacity, long clock, int u, int w) {
    static final long REFILL_MILLIS = 100;

    LimiterModel(int capacity) {
        this(capacity, 0, capacity, capacity);
    }

    List<LimiterModel> advance(long millis) {
        int gained = (int) ((clock + millis) / REFILL_MILLIS - clock / REFILL_MILLIS);
        return List.of(new LimiterModel(
                capacity, clock + millis, Math.min(capacity, u + gained), Math.min(capacity, w + gained)));
    }

    List<LimiterModel> tryAcquire(String client, int permits, Object result) {
        boolean succeeds = tokens(client) >= permits;
        int taken = succeeds ? permits : 0;
        return onlyIf(
                result.equals(succeeds),
                client.equals("u")
                        ? new LimiterModel(capacity, clock, u - taken, w)
                        : new LimiterModel(capacity, clock, u, w - taken));
    }

    List<LimiterModel> available(String client, Object result) {
        return onlyIf(result.equals(tokens(client)), this);
    }

    private int tokens(String client) {
        return client.equals("u") ? u : w;
    }

    @Override
    public String toString() {
        return "the clock is at " + clock + ", the tokens of u are " + u + ", and those of w are " + w;
    }
}
