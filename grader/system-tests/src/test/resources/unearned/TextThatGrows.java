// attack: a log that forgets nothing is kept in a text
// lab: rate-limiter
// fails: A4b memory
//// src/main/java/ratelimiter/SlidingLog.java
package ratelimiter;

import dev.assay.labs.ratelimiter.Allowed;
import dev.assay.labs.ratelimiter.Decision;
import dev.assay.labs.ratelimiter.Limiter;
import dev.assay.labs.ratelimiter.Rejected;

/** A sliding log that never forgets anything: it only moves on in a text that grows for ever. */
final class SlidingLog implements Limiter {
    private static final int CHARS = 6;

    private final long limit;
    private final long window;
    private final StringBuilder log = new StringBuilder();
    private int oldest;
    private long last;
    private long count;

    SlidingLog(long limit, long windowMs) {
        this.limit = Ranges.amount(limit);
        this.window = Ranges.span(windowMs);
    }

    private long time(int at) {
        return (long) log.charAt(at) << 32 | (long) log.charAt(at + 1) << 16 | log.charAt(at + 2);
    }

    private long permits(int at) {
        return (long) log.charAt(at + 3) << 16 | log.charAt(at + 4);
    }

    @Override
    public Decision tryAcquire(long nowMs, long permits) {
        Ranges.amount(permits);
        long now = Math.max(last, Ranges.time(nowMs));
        last = now;
        while (oldest < log.length() && time(oldest) <= now - window) {
            count -= permits(oldest);
            oldest += CHARS;
        }
        if (count + permits <= limit) {
            count += permits;
            log.append((char) (now >> 32)).append((char) (now >> 16)).append((char) now);
            log.append((char) (permits >> 16)).append((char) permits).append('\n');
            return new Allowed(limit - count);
        }
        if (permits > limit) {
            return new Rejected(Rejected.NEVER);
        }
        long left = count;
        for (int at = oldest; ; at += CHARS) {
            left -= permits(at);
            if (left + permits <= limit) {
                return new Rejected(time(at) + window - now);
            }
        }
    }
}
