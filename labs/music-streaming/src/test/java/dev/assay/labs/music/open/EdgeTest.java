package dev.assay.labs.music.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.music.Body;
import dev.assay.labs.music.CacheEntry;
import dev.assay.labs.music.CacheStatus;
import dev.assay.labs.music.EdgeConfig;
import dev.assay.labs.music.EdgeResponse;
import dev.assay.labs.music.MusicSolution;
import dev.assay.labs.music.SegmentCache;
import dev.assay.labs.music.testbed.CacheRules;
import dev.assay.labs.music.testbed.Crowd;
import dev.assay.labs.music.testbed.EdgeSite;
import dev.assay.labs.music.testbed.ScriptedOrigin;
import dev.assay.labs.music.testbed.Signatures;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.World;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Small examples of the rules for the cache and the edge server. */
@Part(id = "P", title = "Public tests")
final class EdgeTest {
    private static final String PATH = "/hls/s2/r1/64k.m3u8";
    private static final Body BODY = new Body("v1", 500);

    @Test
    @Check(id = "P19", title = "A cache keeps what fits, and put replaces an entry")
    void replaces(MusicSolution solution) {
        SegmentCache cache = solution.cache(10);
        CacheEntry newer = CacheRules.entry("new", 6);
        CacheEntry older = CacheRules.entry("old", 7);
        cache.put("/hls/a", older);
        Require.equal(
                "admit",
                "get() after put of an entry that fits into an empty cache",
                Optional.of(older),
                cache.get("/hls/a"));
        cache.put("/hls/a", newer);
        Require.equal("last", "get() for a path whose entry was replaced", Optional.of(newer), cache.get("/hls/a"));
        Require.equal("used", "usedBytes() after an entry of 7 bytes was replaced by one of 6", 6L, cache.usedBytes());
        cache.put("/hls/a", CacheRules.entry("huge", 11));
        Require.equal(
                "last",
                "get() after an entry was replaced by one that exceeds the capacity",
                Optional.empty(),
                cache.get("/hls/a"));
    }

    @Test
    @Check(id = "P28", title = "A crawler does not displace the popular entries")
    void crawler(MusicSolution solution) {
        int[] asked = Crowd.changing(7, 40_000);
        long percent = 100L * Crowd.hits(solution.cache(Crowd.CAPACITY), asked, Crowd.paths()) / Crowd.bestHits(asked);
        Require.that(
                "crawler",
                percent >= 53,
                "The cache had too few hits while tastes changed and a crawler ran.",
                "While tastes changed and a crawler ran, the cache had " + percent + " % of the hits of a cache that"
                        + " knows the future. This test needs 53 %, and full points need 58 %.");
    }

    @Test
    @Check(id = "P20", title = "An entry expires, is renewed, and is served stale when the origin fails")
    void expiry(MusicSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            World world =
                    new World(World.Setup.quiet(schedule, solution.getClass().getPackageName()));
            ScriptedOrigin origin = new ScriptedOrigin(world);
            EdgeSite edge =
                    new EdgeSite(solution, world, "edge", origin, solution.cache(1_000), new EdgeConfig(2_000, 5_000));
            require(
                    world,
                    edge.get(PATH),
                    new EdgeResponse(404, null, CacheStatus.MISS),
                    "The response for a path that the origin does not have");
            origin.has(PATH, BODY.etag(), BODY.length());
            require(
                    world,
                    edge.get(PATH),
                    new EdgeResponse(404, null, CacheStatus.HIT),
                    "The response right after a 404");
            world.runFor(3_000);
            require(
                    world,
                    edge.get(PATH),
                    new EdgeResponse(200, BODY, CacheStatus.MISS),
                    "The response 3 s after a 404, when negativeTtlMs is 2 s,");
            world.runFor(ScriptedOrigin.PLAYLIST_MS + 1_000);
            require(
                    world,
                    edge.get(PATH),
                    new EdgeResponse(200, BODY, CacheStatus.MISS),
                    "The response for an expired entry that has not changed");
            Require.equal(
                    "etag", "The number of fetches that passed the etag of the expired entry", 1, origin.revalidated());
            require(
                    world,
                    edge.get(PATH),
                    new EdgeResponse(200, BODY, CacheStatus.HIT),
                    "The response right after the origin said 304");
            origin.says(500);
            world.runFor(ScriptedOrigin.PLAYLIST_MS + 1_000);
            require(
                    world,
                    edge.get(PATH),
                    new EdgeResponse(200, BODY, CacheStatus.STALE),
                    "The response 1 s after expiry, when the origin fails and staleIfErrorMs is 5 s,");
            world.runFor(5_000);
            require(
                    world,
                    edge.get(PATH),
                    new EdgeResponse(503, null, CacheStatus.MISS),
                    "The response 6 s after expiry, when the origin fails and staleIfErrorMs is 5 s,");
        });
    }

    @Test
    @Check(id = "P21", title = "A shared fetch fails, the next one succeeds, and cookies still apply")
    void failedFetch(MusicSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            World world =
                    new World(World.Setup.quiet(schedule, solution.getClass().getPackageName())
                            .withLatency(Latency.millis(10, 10))
                            .withFaults(Faults.at(Map.of(0, new Fault.LostRequest()))));
            ScriptedOrigin origin = new ScriptedOrigin(world);
            origin.has(PATH, BODY.etag(), BODY.length());
            EdgeSite edge = new EdgeSite(solution, world, "edge", origin, solution.cache(1_000));
            Request<EdgeResponse> first = edge.get(PATH);
            world.runFor(100);
            Request<EdgeResponse> waiting = edge.get(PATH);
            require(
                    world,
                    first,
                    new EdgeResponse(503, null, CacheStatus.MISS),
                    "The response when origin.fetch throws a PortException");
            require(
                    world,
                    waiting,
                    new EdgeResponse(503, null, CacheStatus.COALESCED),
                    "The response to a request that waited for a failed fetch");
            require(
                    world,
                    edge.get(PATH),
                    new EdgeResponse(200, BODY, CacheStatus.MISS),
                    "The response after the origin has recovered");
            Signatures signer = new Signatures();
            require(
                    world,
                    edge.get(PATH, signer.cookie("/hls/s2/*", 60_000)),
                    new EdgeResponse(200, BODY, CacheStatus.HIT),
                    "The response to a second listener with a different, valid cookie");
            require(
                    world,
                    edge.get(PATH, signer.cookie("/hls/s3/*", 60_000)),
                    new EdgeResponse(403, null, CacheStatus.NONE),
                    "The response to a cookie for another song");
            require(
                    world,
                    edge.get("/hls/../secret"),
                    new EdgeResponse(400, null, CacheStatus.NONE),
                    "The response to a path that contains two dots");
        });
    }

    private static void require(World world, Request<EdgeResponse> request, EdgeResponse expected, String subject) {
        world.runUntil(request::isAnswered, 2 * ScriptedOrigin.TIMEOUT_MILLIS);
        Require.that(
                "answer",
                request.isAnswered(),
                "The edge must answer every request, even if the origin fails.",
                subject + " is missing: get did not return, and its state is " + request.state() + ".");
        Require.equal("edge", subject, expected, request.result());
    }
}
