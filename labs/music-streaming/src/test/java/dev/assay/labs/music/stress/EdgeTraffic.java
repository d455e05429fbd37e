package dev.assay.labs.music.stress;

import dev.assay.exam.Conventions;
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
import dev.assay.labs.music.testbed.Situation;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Requests that reach an edge at any moment of a fetch, for confusable paths with equal etags. No request coincides
 * with an expiry; {@link EdgeDriver} tests those boundaries.
 */
final class EdgeTraffic implements Origin, SegmentCache {
    private static final String PATH = "/hls/sa/r1/64k/000.ts";
    private static final List<String> SIMILAR = List.of(
            "/hls/sa2/r1/64k/000.ts",
            "/hls/SA/r1/64k/000.ts",
            "/hls/tB/r1/64k/000.ts",
            "/hls/sa/r2/64k/000.ts",
            "/hls/sa/r1/128k/000.ts",
            "/hls/x" + PATH);

    /** A fetch that the edge has to make, the origin's answer (status 0 or 1 for an exception), and what results. */
    private record Fetch(
            Optional<String> etag, long endMs, OriginResponse answer, CacheEntry result, CacheStatus from) {}

    private final Signatures signatures = new Signatures();
    private final Schedule schedule;
    private final World world;
    private final Instance neighbour;
    private final EdgeConfig config = new EdgeConfig(1_505, 6_000);
    private final EdgeSite edge;
    private final Map<String, CacheEntry> kept = new HashMap<>();
    private final Map<String, CacheEntry> known = new HashMap<>();
    private final Map<String, Fetch> inFlight = new HashMap<>();
    private final Set<String> due = new HashSet<>();
    private final List<Request<?>> requests = new ArrayList<>();
    private SignedCookie accepted = signatures.cookie("/hls/sa/*", 5);
    private boolean keepsNothing;

    EdgeTraffic(MusicSolution solution, Schedule schedule) {
        this.schedule = schedule;
        world = new World(World.Setup.quiet(schedule, solution.getClass().getPackageName()));
        world.summarizeFailures();
        neighbour = world.instance("another edge");
        edge = new EdgeSite(solution, world, "edge", this, this, config);
    }

    void run() {
        RandomStream settings = schedule.stream("settings");
        List<String> paths = List.of(PATH, Draw.from(settings, SIMILAR));
        IntPredicate outage = Draw.streak(settings, 20, Draw.oneOf(settings, 1, 1, 1, 70));
        for (int step = 0; step < 120; step++) {
            RandomStream random = schedule.stream("step", step);
            if (!schedule.includes("step", step)) {
                continue;
            }
            keepsNothing = random.chance(40) || (keepsNothing && !inFlight.isEmpty());
            if (keepsNothing) {
                Situation.EVICTED_DURING_FETCH.reachedIf(inFlight.values().stream()
                        .anyMatch(fetch -> fetch.etag().isPresent()));
                kept.clear();
                known.clear();
            }
            int which = random.nextInt(2);
            if (random.chance(400)) {
                refuse(random, paths.get(which));
            }
            request(random, paths.get(which), 100 + which, outage.test(step));
            world.runFor(Draw.oneOf(random, 0, 10, 500, 1_000, 4_000));
        }
        world.runFor(60_000);
        requests.forEach(request -> world.await(request, 0));
    }

    /** Sends the cookie that was accepted last where it is not valid, or with one field changed. */
    private void refuse(RandomStream random, String path) {
        boolean hasExpired = accepted.expiresAtMs() < world.nowMillis();
        boolean covers = path.startsWith(accepted.resource().replace("*", ""));
        SignedCookie cookie = (hasExpired || !covers) && random.chance(700)
                ? accepted
                : Draw.oneOf(
                        random,
                        new SignedCookie("/*", accepted.expiresAtMs(), accepted.signatureHex()),
                        new SignedCookie(accepted.resource(), accepted.expiresAtMs() + 60_000, accepted.signatureHex()),
                        new SignedCookie(
                                accepted.resource(),
                                accepted.expiresAtMs(),
                                accepted.signatureHex().substring(0, Draw.oneOf(random, 0, 63))),
                        signatures.cookie(
                                Draw.oneOf(random, "/hls/s./*", "/hls/*/r1/*", "/hls/"), world.nowMillis() + 5),
                        null);
        Situation.USED_COOKIE_EXPIRES.reachedIf(hasExpired && covers && accepted.equals(cookie));
        Situation.REFUSED_DURING_FETCH.reachedIf(inFlight.containsKey(path));
        EdgeResponse forbidden = new EdgeResponse(403, null, CacheStatus.NONE);
        Require.matches(
                "cookie",
                "get() did not return 403 with NONE and no body for an invalid cookie.",
                "At " + world.nowMillis() + " ms, the answer for " + path + " with the cookie " + cookie,
                forbidden,
                EdgeSite.tolerated(forbidden, world.await(edge.get(path, cookie), 60_000)));
        String escape = accepted.resource().replace("*", "../other/a.ts");
        EdgeResponse malformed = new EdgeResponse(400, null, CacheStatus.NONE);
        Require.matches(
                "cookie",
                "get() did not return 400 with NONE and no body for an invalid path.",
                "The answer for " + escape,
                malformed,
                EdgeSite.tolerated(malformed, world.await(edge.get(escape, accepted), 60_000)));
    }

    private void request(RandomStream random, String path, int length, boolean fails) {
        long now = world.nowMillis();
        CacheEntry old = known.get(path);
        boolean isHit = old != null && now < old.expiresAtMs();
        boolean leads = !isHit && !inFlight.containsKey(path);
        if (leads) {
            inFlight.put(path, plan(random, old, length, fails));
            due.add(path);
        }
        Fetch fetch = inFlight.get(path);
        CacheEntry entry = isHit ? old : fetch.result();
        Situation.FAILURE_SHARED.reachedIf(!isHit && !leads && entry.status() == 503);
        if (random.chance(700)) {
            accepted = signatures.cookie(
                    path.substring(0, path.indexOf("/r")) + "/*", now + Draw.oneOf(random, 305, 30_005));
            expect(
                    path,
                    edge.get(path, accepted),
                    old,
                    new EdgeResponse(
                            entry.status(),
                            entry.body(),
                            isHit ? CacheStatus.HIT : leads ? fetch.from() : CacheStatus.COALESCED));
        } else {
            Optional<String> etag = Optional.ofNullable(Draw.oneOf(random, null, "v1", "v10"));
            boolean hasIt =
                    entry.body() != null && etag.equals(Optional.of(entry.body().etag()));
            long freshMs = Math.max(0, entry.expiresAtMs() - (isHit ? now : fetch.endMs()));
            expect(
                    path,
                    neighbour.begin(
                            "fetch " + path + " " + etag.orElse("without an etag"),
                            () -> edge.origin().fetch(path, etag)),
                    old,
                    new OriginResponse(hasIt ? 304 : entry.status(), hasIt ? null : entry.body(), freshMs));
        }
        world.runFor(0);
        Require.about(path)
                .that(
                        "coalesce",
                        due.isEmpty(),
                        "The edge did not fetch a path that was neither fresh nor being fetched.");
    }

    private void expect(String path, Request<?> request, CacheEntry old, Record expected) {
        long beganMs = world.nowMillis();
        requests.add(request);
        request.whenEnded(() -> world.after(0, () -> {
            Record actual = expected instanceof EdgeResponse response
                    ? EdgeSite.tolerated(response, (EdgeResponse) request.result())
                    : EdgeSite.tolerated((OriginResponse) expected, (OriginResponse) request.result());
            if (!expected.equals(actual)) {
                throw Violation.of(
                                "edge",
                                "get() or fetch() did not answer as EdgeServer specifies for the entry's age and the origin's answer.",
                                "At " + beganMs + " ms the cache had " + old + ", with " + config + ". The answer to "
                                        + request.what() + " must be " + expected + ", but was " + request.result()
                                        + ".")
                        .about(path);
            }
        }));
    }

    private Fetch plan(RandomStream random, CacheEntry old, int length, boolean fails) {
        long endMs = world.nowMillis() + (random.chance(20) ? 40_000 : Draw.oneOf(random, 20, 20, 1_000, 3_000));
        Optional<String> etag = Optional.ofNullable(old).map(CacheEntry::body).map(Body::etag);
        long maxAgeMs = Draw.oneOf(random, 5, 505, 505, 5_005);
        if (fails || random.chance(350)) {
            long staleUntilMs = etag.isPresent() ? old.expiresAtMs() + config.staleIfErrorMs() : 0;
            Situation.TOO_STALE_DURING_FETCH.reachedIf(world.nowMillis() < staleUntilMs && staleUntilMs < endMs);
            OriginResponse error = new OriginResponse(Draw.oneOf(random, 0, 1, 500, 503, 599), null, 0);
            return endMs < staleUntilMs
                    ? new Fetch(etag, endMs, error, old, CacheStatus.STALE)
                    : new Fetch(etag, endMs, error, new CacheEntry(503, null, 0), CacheStatus.MISS);
        }
        if (random.chance(200)) {
            return new Fetch(
                    etag,
                    endMs,
                    new OriginResponse(404, null, maxAgeMs),
                    new CacheEntry(404, null, endMs + config.negativeTtlMs()),
                    CacheStatus.MISS);
        }
        if (old != null && random.chance(200)) {
            // This is how a shield passes on a stale body. The expiry still falls between two requests.
            maxAgeMs = 0;
            endMs += 5;
        }
        Body body = new Body(Draw.oneOf(random, "v1", "v10"), length);
        boolean isSame = etag.equals(Optional.of(body.etag()));
        return new Fetch(
                etag,
                endMs,
                new OriginResponse(isSame ? 304 : 200, isSame ? null : body, maxAgeMs),
                new CacheEntry(200, body, endMs + maxAgeMs),
                CacheStatus.MISS);
    }

    @Override
    public OriginResponse fetch(String path, Optional<String> ifNoneMatch) {
        Require.about(path)
                .that(
                        "fetch",
                        due.remove(path),
                        "The edge fetched a path that was fresh or already being fetched, or for a request that it had to refuse.");
        Fetch fetch = inFlight.get(path);
        boolean omitsEtag = ifNoneMatch.isEmpty() && !Conventions.areEnforced(); // C7 charges for that cost
        Require.about(path)
                .matches(
                        "etag",
                        "A fetch must have the etag of the edge's own expired body, and otherwise none.",
                        "The etag in the fetch of " + path,
                        omitsEtag ? Optional.empty() : fetch.etag(),
                        ifNoneMatch);
        world.mention(() -> "the edge fetches " + path + " from the origin, until " + fetch.endMs() + " ms");
        neighbour.time().sleep(fetch.endMs() - world.nowMillis());
        inFlight.remove(path);
        Situation.STALE_FROM_SHIELD.reachedIf(
                fetch.answer().status() == 200 && fetch.answer().maxAgeMs() == 0);
        if (!keepsNothing && fetch.result().status() != 503) {
            known.put(path, fetch.result());
        }
        return switch (fetch.answer().status()) {
            case 0 -> throw new Unavailable("fetch");
            case 1 -> throw new OutcomeUnknown("fetch");
            case 304 ->
                omitsEtag
                        ? new OriginResponse(
                                200, fetch.result().body(), fetch.answer().maxAgeMs())
                        : fetch.answer();
            default -> fetch.answer();
        };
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
