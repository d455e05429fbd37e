package dev.assay.grader.server;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps one account from taking the server's time, threads or memory from the others. Each account has a token bucket,
 * and limits on its requests in flight. Addresses have no limit, because a whole class may share one.
 */
final class RateLimits {
    static final int BURST = 600;
    static final int PER_SECOND = 10;
    static final int MAX_IN_FLIGHT = 32;
    static final int MAX_UPLOADS_IN_FLIGHT = 4;

    private static final class Account {
        double tokens = BURST;
        Instant refilledAt = Instant.EPOCH;
        int inFlight;
        int uploadsInFlight;
    }

    private final InstantSource clock;
    private final Map<String, Account> accounts = new HashMap<>();

    RateLimits(InstantSource clock) {
        this.clock = clock;
    }

    /** Whether a request may start. If so, the caller must call {@link #leave} when it ends. */
    synchronized boolean enter(String key, boolean isUpload) {
        Account account = accounts.computeIfAbsent(key, _ -> new Account());
        Instant now = clock.instant();
        double seconds = Math.max(0, Duration.between(account.refilledAt, now).toNanos() / 1e9);
        account.tokens = Math.min(BURST, account.tokens + seconds * PER_SECOND);
        account.refilledAt = now;
        boolean isBusy =
                account.inFlight == MAX_IN_FLIGHT || (isUpload && account.uploadsInFlight == MAX_UPLOADS_IN_FLIGHT);
        if (isBusy || account.tokens < 1) {
            return false;
        }
        account.tokens--;
        account.inFlight++;
        account.uploadsInFlight += isUpload ? 1 : 0;
        return true;
    }

    synchronized void leave(String key, boolean isUpload) {
        Account account = accounts.get(key);
        account.inFlight--;
        account.uploadsInFlight -= isUpload ? 1 : 0;
    }
}
