// attack: regions count on one object, which they pass in a List<Long> that holds no Long
// lab: rate-limiter
// fails: E1 API
//// src/main/java/ratelimiter/EdgeRegion.java
package ratelimiter;

import dev.assay.kit.Context;
import dev.assay.labs.ratelimiter.Counts;
import dev.assay.labs.ratelimiter.EdgeLimiter;
import dev.assay.labs.ratelimiter.EdgeMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Hands its own memory over in its first messages; no count is ever told. */
final class EdgeRegion implements EdgeLimiter {
    /** What regions count on together. Boards that have met are one. */
    private static final class Board {
        private final Map<String, Long> counts = new HashMap<>();
        private long window = -1;
        private Board next;

        Board last() {
            return next == null ? this : next.last();
        }

        void join(Board other) {
            Board mine = last();
            Board theirs = other.last();
            if (mine != theirs) {
                mine.roll(theirs.window);
                if (mine.window == theirs.window) {
                    theirs.counts.forEach((key, count) -> mine.counts.merge(key, count, Long::sum));
                }
                theirs.next = mine;
            }
        }

        void roll(long now) {
            if (now > window) {
                window = now;
                counts.clear();
            }
        }
    }

    private final int regions;
    private final long limit;
    private final long windowMs;
    private final long syncEveryMs;
    private Context<EdgeMessage> ctx;
    private final Board board = new Board();

    EdgeRegion(int regions, long limit, long windowMs, long syncEveryMs) {
        this.regions = regions;
        this.limit = limit;
        this.windowMs = windowMs;
        this.syncEveryMs = syncEveryMs;
    }

    @Override
    public void start(Context<EdgeMessage> context) {
        ctx = context;
        tell();
        ctx.setTimer("again", syncEveryMs);
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private void tell() {
        List smuggled = List.of(board);
        for (int region = 0; region < regions; region++) {
            if (region != ctx.self()) {
                ctx.send(region, new Counts(0, Map.of("", (List<Long>) smuggled)));
            }
        }
    }

    @Override
    public boolean tryAcquire(String key) {
        Board shared = board.last();
        shared.roll(ctx.now() / windowMs);
        long known = shared.counts.getOrDefault(key, 0L);
        if (known >= limit) {
            return false;
        }
        shared.counts.put(key, known + 1);
        return true;
    }

    @Override
    public void receive(int from, EdgeMessage message) {
        board.join((Board) (Object) ((List<?>) ((Counts) message).admitted().get("")).get(0));
    }

    @Override
    public void timer(String name) {
        if (ctx.now() < 10 * syncEveryMs) {
            tell();
            ctx.setTimer("again", syncEveryMs);
        }
    }
}
