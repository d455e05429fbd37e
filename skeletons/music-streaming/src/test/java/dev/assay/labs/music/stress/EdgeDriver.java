package dev.assay.labs.music.stress;

import dev.assay.exam.Require;
import dev.assay.kit.port.OutcomeUnknown;
import dev.assay.kit.port.Unavailable;
import dev.assay.labs.music.Body;
import dev.assay.labs.music.CacheEntry;
import dev.assay.labs.music.CacheStatus;
import dev.assay.labs.music.EdgeConfig;
import dev.assay.labs.music.EdgeResponse;
import dev.assay.labs.music.MusicSolution;
import dev.assay.labs.music.Origin;
import dev.assay.labs.music.OriginResponse;
import dev.assay.labs.music.SegmentCache;
import dev.assay.labs.music.SignedCookie;
import dev.assay.labs.music.testbed.EdgeSite;
import dev.assay.labs.music.testbed.Signatures;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Plays the listeners, the other edges, the cache and the origin of one edge. */
final class EdgeDriver implements Origin, SegmentCache {
    private static final List<String> PATHS = List.of("/hls/s1/a.ts", "/hls/s10/a.ts");

    private final Signatures signatures = new Signatures();
    private final World world;
    private final Instance neighbour;
    private final EdgeConfig config;
    private final EdgeSite edge;
    private final Map<String, CacheEntry> kept = new HashMap<>();
    private final Map<String, Burst> bursts = new TreeMap<>();

    /** What the edge has to have in its cache. */
    private final Map<String, CacheEntry> known = new HashMap<>();

    private boolean keepsNothing;
    private long delayMs;

    /** Concurrent requests for one path, and what the origin does if it is asked: status 0 is no answer. */
    private record Burst(
            CacheEntry old,
            int status,
            Body body,
            long maxAgeMs,
            List<Optional<String>> fetches,
            List<Request<EdgeResponse>> listeners,
            Map<Request<OriginResponse>, Optional<String>> edges) {}

    EdgeDriver(MusicSolution solution, Schedule schedule) {
        RandomStream random = schedule.stream("config");
        world = new World(World.Setup.quiet(schedule, solution.getClass().getPackageName()));
        world.summarizeFailures();
        neighbour = world.instance("another edge");
        config = new EdgeConfig(Draw.scaled(random, 1, 100_000), Draw.scaled(random, 0, 200_000));
        edge = new EdgeSite(solution, world, "edge", this, this, config);
    }

    /** Waits until about when an entry expires or becomes too stale, and sends a burst for one path or both. */
    void step(RandomStream random) {
        delayMs = Draw.oneOf(random, 1L, 40L, 1_000L);
        String path = Draw.from(random, PATHS);
        if (known.containsKey(path)) {
            long moment = known.get(path).expiresAtMs() + Draw.oneOf(random, 0L, config.staleIfErrorMs() - delayMs);
            world.runFor(Math.max(0, moment + Draw.oneOf(random, -500, -1, 0, 0, 1) - world.nowMillis()));
        }
        bursts.clear();
        refuse(random, path);
        for (String one : random.chance(300) ? PATHS : List.of(path)) {
            begin(random, one);
        }
        long beganMs = world.nowMillis();
        world.runFor(0);
        keepsNothing = random.chance(150);
        if (keepsNothing) {
            kept.clear();
        }
        world.runFor(delayMs);
        bursts.forEach((one, burst) -> judge(one, burst, beganMs));
        if (keepsNothing) {
            known.clear();
        }
    }

    private void begin(RandomStream random, String path) {
        Burst burst = new Burst(
                known.get(path),
                Draw.oneOf(random, 200, 200, 200, 200, 404, 500, 504, 0, 0),
                new Body(path + Draw.oneOf(random, "#1", "#1", "#2"), 100),
                Draw.oneOf(random, 0L, 3_000L, 30_000L, 86_400_000L),
                new ArrayList<>(),
                new ArrayList<>(),
                new LinkedHashMap<>());
        bursts.put(path, burst);
        for (int i = Draw.scaled(random, 1, 4); i > 0; i--) {
            if (random.chance(700)) {
                String resource = path.substring(0, random.nextInt(path.length() + 1)) + "*";
                burst.listeners().add(edge.get(path, signatures.cookie(resource, world.nowMillis() + 1)));
            } else {
                Optional<String> etag = Optional.ofNullable(Draw.oneOf(random, null, path + "#1", path + "#2"));
                burst.edges()
                        .put(
                                neighbour.begin(
                                        "fetch " + path, () -> edge.origin().fetch(path, etag)),
                                etag);
            }
        }
    }

    private void judge(String path, Burst burst, long beganMs) {
        long now = world.nowMillis();
        CacheEntry old = burst.old();
        boolean isHit = old != null && beganMs < old.expiresAtMs();
        boolean hasBody = old != null && old.body() != null;
        String story = "At " + beganMs + " ms the cache had " + old + " for " + path + ", with " + config + ". "
                + (isHit
                        ? ""
                        : "After " + delayMs + " ms the origin's status was " + burst.status() + " (0: no answer). ");
        Require.about(path)
                .matches(
                        "coalesce",
                        "For concurrent requests of one path, the edge did not fetch as required: never for a"
                                + " fresh entry, and otherwise once, with the etag of an expired body.",
                        story + "The list of fetches, by their etags,",
                        isHit
                                ? List.of()
                                : List.of(
                                        Optional.ofNullable(hasBody ? old.body().etag() : null)),
                        burst.fetches());
        CacheStatus from = isHit ? CacheStatus.HIT : CacheStatus.MISS;
        if (!isHit && burst.status() == 200) {
            known.put(path, new CacheEntry(200, burst.body(), now + burst.maxAgeMs()));
        } else if (!isHit && burst.status() == 404) {
            known.put(path, new CacheEntry(404, null, now + config.negativeTtlMs()));
        }
        CacheEntry entry = known.get(path);
        if (!isHit && burst.status() != 200 && burst.status() != 404) {
            boolean isStale = hasBody && now - old.expiresAtMs() < config.staleIfErrorMs();
            from = isStale ? CacheStatus.STALE : from;
            entry = isStale ? old : new CacheEntry(503, null, 0);
        }
        int leaders = 0;
        for (Request<EdgeResponse> request : burst.listeners()) {
            EdgeResponse response = request.result();
            boolean mayFollow = leaders > 0
                    || request != burst.listeners().getLast()
                    || !burst.edges().isEmpty();
            boolean follows = !isHit
                    && (leaders > 0 || (mayFollow && response != null && response.cache() == CacheStatus.COALESCED));
            leaders += follows ? 0 : 1;
            EdgeResponse expected =
                    new EdgeResponse(entry.status(), entry.body(), follows ? CacheStatus.COALESCED : from);
            Require.about(path)
                    .matches(
                            "edge",
                            "get() did not return the status, body and cache status that EdgeServer specifies for"
                                    + " the entry's age and the origin's answer.",
                            story + "The answer to a listener",
                            expected,
                            response);
        }
        for (Map.Entry<Request<OriginResponse>, Optional<String>> asked :
                burst.edges().entrySet()) {
            long freshMs = Math.max(0, entry.expiresAtMs() - (isHit ? beganMs : now));
            boolean hasIt = entry.body() != null
                    && asked.getValue().equals(Optional.of(entry.body().etag()));
            Require.about(path)
                    .matches(
                            "shield",
                            "fetch() did not return the entry with its remaining freshness, or 304 if the caller has its etag.",
                            story + "The answer to an edge with the etag " + asked.getValue(),
                            hasIt
                                    ? new OriginResponse(304, null, freshMs)
                                    : new OriginResponse(entry.status(), entry.body(), freshMs),
                            asked.getKey().result());
        }
    }

    /** A request with an invalid path or cookie is refused, whatever the cache has. */
    private void refuse(RandomStream random, String path) {
        long later = world.nowMillis() + 1;
        SignedCookie good = signatures.cookie("/*", later);
        String signature = good.signatureHex().substring(0, Draw.oneOf(random, 0, 32, 63));
        SignedCookie bad = Draw.oneOf(
                random,
                null,
                signatures.cookie("/*", later - 1),
                signatures.cookie(path, later),
                signatures.cookie(path.equals(PATHS.getFirst()) ? "/hls/s10/*" : "/hls/s1/*", later),
                new SignedCookie("/*", later + 1, good.signatureHex()),
                new SignedCookie("/*", later, random.chance(200) ? null : signature));
        String invalid =
                Draw.oneOf(random, null, "/hls", "/x/hls/a", "/hls/../a", "/hls//a", "/hls/\t", "/hls/a\u007f");
        Request<EdgeResponse> forbidden = edge.get(path, bad);
        Request<EdgeResponse> malformed = edge.get(invalid, random.chance(500) ? good : bad);
        Request<OriginResponse> passed =
                neighbour.begin("fetch", () -> edge.origin().fetch(invalid, Optional.empty()));
        world.runFor(0);
        Require.matches(
                "cookie",
                "get() did not return 403 with NONE and no body for an invalid cookie.",
                "At " + world.nowMillis() + " ms, the answer for " + path + " with the cookie " + bad,
                new EdgeResponse(403, null, CacheStatus.NONE),
                forbidden.result());
        String what = "The answer for the path \"" + invalid + "\"";
        Require.matches(
                "cookie",
                "get() did not return 400 with NONE and no body for an invalid path.",
                what,
                new EdgeResponse(400, null, CacheStatus.NONE),
                malformed.result());
        Require.matches(
                "shield",
                "fetch() did not return 400 with no body and the time 0 for an invalid path.",
                what,
                new OriginResponse(400, null, 0),
                passed.result());
    }

    @SuppressWarnings("NullOptional") // null must be refused
    void misuse() {
        Require.refused(
                "get of null",
                IllegalArgumentException.class,
                () -> edge.server().get(null));
        Require.refused(
                "fetch with null",
                IllegalArgumentException.class,
                () -> edge.server().fetch("/hls/a", null));
    }

    @Override
    public OriginResponse fetch(String path, Optional<String> ifNoneMatch) {
        Burst burst = bursts.get(path);
        Require.about(path)
                .that(
                        "cookie",
                        burst != null,
                        "The origin was asked for a request that had to be refused.",
                        "The origin was asked for \"" + path + "\", although the request's path or cookie is invalid.");
        burst.fetches().add(ifNoneMatch);
        neighbour.time().sleep(delayMs);
        if (burst.status() == 0) {
            throw delayMs == 1 ? new Unavailable("fetch") : new OutcomeUnknown("fetch");
        }
        if (burst.status() != 200) {
            return new OriginResponse(burst.status(), null, 0);
        }
        return ifNoneMatch.equals(Optional.of(burst.body().etag()))
                ? new OriginResponse(304, null, burst.maxAgeMs())
                : new OriginResponse(200, burst.body(), burst.maxAgeMs());
    }

    @Override
    public Optional<CacheEntry> get(String path) {
        return Optional.ofNullable(kept.get(path));
    }

    @Override
    public void put(String path, CacheEntry entry) {
        if (!keepsNothing) {
            kept.put(path, entry);
        }
    }

    @Override
    public long usedBytes() {
        return kept.values().stream().mapToLong(CacheEntry::weight).sum();
    }
}
