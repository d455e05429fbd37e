package music;

import dev.assay.kit.port.Fibers;
import dev.assay.kit.port.PortException;
import dev.assay.kit.port.Promise;
import dev.assay.kit.port.Signer;
import dev.assay.kit.port.Time;
import dev.assay.labs.music.Body;
import dev.assay.labs.music.CacheEntry;
import dev.assay.labs.music.CacheStatus;
import dev.assay.labs.music.EdgeConfig;
import dev.assay.labs.music.EdgeRequest;
import dev.assay.labs.music.EdgeResponse;
import dev.assay.labs.music.EdgeServer;
import dev.assay.labs.music.Origin;
import dev.assay.labs.music.OriginResponse;
import dev.assay.labs.music.SegmentCache;
import dev.assay.labs.music.SignedCookie;
import java.util.Optional;

/** A server at the edge, or a shield behind others. */
final class Edge implements EdgeServer {
    private final EdgeConfig config;
    private final Origin origin;
    private final SegmentCache cache;
    private final Signer signer;
    private final Time time;
    private final Fibers fibers;

    Edge(EdgeConfig config, Origin origin, SegmentCache cache, Signer signer, Time time, Fibers fibers) {
        this.config = config;
        this.origin = origin;
        this.cache = cache;
        this.signer = signer;
        this.time = time;
        this.fibers = fibers;
    }

    @Override
    public EdgeResponse get(EdgeRequest request) {
        if (request == null) {
            throw new IllegalArgumentException("a request is null");
        }
        // TODO Check the path (400), then the cookie (403), and only then the cache. If there is no fresh
        // entry, fetch from the origin, or wait for the fetch of this path that is already in flight.
        // fibers.promise() lets requests wait.
        throw new UnsupportedOperationException("Edge.get");
    }

    @Override
    public OriginResponse fetch(String path, Optional<String> ifNoneMatch) {
        if (ifNoneMatch == null) {
            throw new IllegalArgumentException("an etag is null");
        }
        // TODO Answer another edge as get does, but without a cookie and sharing the same fetches. Report how
        // much longer the entry stays fresh, and return 304 if the caller has its etag.
        throw new UnsupportedOperationException("Edge.fetch");
    }
}
