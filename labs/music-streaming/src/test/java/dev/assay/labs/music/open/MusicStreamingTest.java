package dev.assay.labs.music.open;

import dev.assay.exam.Check;
import dev.assay.exam.Estimate;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.music.AbrConfig;
import dev.assay.labs.music.Add;
import dev.assay.labs.music.AudioFormat;
import dev.assay.labs.music.Body;
import dev.assay.labs.music.CacheEntry;
import dev.assay.labs.music.CacheStatus;
import dev.assay.labs.music.CatalogSearch;
import dev.assay.labs.music.CountedPlay;
import dev.assay.labs.music.EdgeResponse;
import dev.assay.labs.music.HlsWriter;
import dev.assay.labs.music.Item;
import dev.assay.labs.music.Move;
import dev.assay.labs.music.MusicSolution;
import dev.assay.labs.music.PlayCounter;
import dev.assay.labs.music.PlayEvent;
import dev.assay.labs.music.Playlist;
import dev.assay.labs.music.PlaylistService;
import dev.assay.labs.music.Segment;
import dev.assay.labs.music.SegmentCache;
import dev.assay.labs.music.Session;
import dev.assay.labs.music.Song;
import dev.assay.labs.music.SongStatus;
import dev.assay.labs.music.testbed.Alphabet;
import dev.assay.labs.music.testbed.BandwidthTrace;
import dev.assay.labs.music.testbed.Collapse;
import dev.assay.labs.music.testbed.Device;
import dev.assay.labs.music.testbed.EdgeSite;
import dev.assay.labs.music.testbed.Listening;
import dev.assay.labs.music.testbed.Networks;
import dev.assay.labs.music.testbed.ScriptedOrigin;
import dev.assay.labs.music.testbed.Studio;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.SimulatedReplica;
import dev.assay.simulator.service.SimulatedStore;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A first example of each step. The other classes here have more, and the hidden tests use harder conditions. */
@Part(id = "P", title = "Public tests")
final class MusicStreamingTest {
    private static final AbrConfig OFFER = new AbrConfig(List.of(64, 128, 320), 6_000, 30_000);

    /** What perfect foresight makes of {@link #networks}, from {@link dev.assay.labs.music.testbed.Foresight}. */
    private static final double BEST_WORTH = 872.44;

    private static World world(MusicSolution solution, Schedule schedule) {
        return new World(World.Setup.quiet(schedule, solution.getClass().getPackageName()).withLatency(Latency.millis(1,
                5)));
    }

    private static List<BandwidthTrace> networks() {
        return Networks.all(1, 2);
    }

    @Test
    @Check(id = "P1", title = "Twenty seconds are four segments",
            hint = "Round the boundaries between segments half up, and subtract them. 258 frames of 1,024 samples end"
                    + " at 5.990748 s.",
            hintFor = "durations")
    void segments(MusicSolution solution) {
        HlsWriter writer = solution.hlsWriter();
        AudioFormat aac = new AudioFormat(44_100, 1_024);
        Require.equal("plan", "planSegments for 862 frames with a target of 6 s", List.of(258, 258, 258, 88),
                writer.planSegments(862, aac, 6_000_000));
        Require.equal("durations", "durationsMicros for segments of 258, 258, 258 and 88 frames",
                List.of(5_990_748L, 5_990_749L, 5_990_748L, 2_043_356L),
                writer.durationsMicros(List.of(258, 258, 258, 88), aac));
        Require.equal(
                "playlist",
                "The media playlist of two segments",
                """
                #EXTM3U
                #EXT-X-VERSION:3
                #EXT-X-TARGETDURATION:6
                #EXT-X-PLAYLIST-TYPE:VOD
                #EXT-X-MEDIA-SEQUENCE:0
                #EXTINF:5.990748,
                64k/000.ts
                #EXTINF:2.043356,
                64k/001.ts
                #EXT-X-ENDLIST
                """,
                writer.media(List.of(new Segment("64k/000.ts", 5_990_748), new Segment("64k/001.ts", 2_043_356))));
    }

    @Test
    @Check(
            id = "P2",
            title = "An uploaded song soon becomes playable")
    void publish(MusicSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            World world = world(solution, schedule);
            Studio studio = new Studio(solution, solution.hlsWriter(), world);
            studio.queue().add(studio.uploaded("s1", 1, Studio.SONG));
            studio.worker("w0");
            world.runFor(20_000);
            Require.equal("published", "The song's status after handle", SongStatus.READY, studio.song("s1").status());
            Require.equal("queue", "The number of jobs left in the queue", 0, studio.queue().size());
        });
    }

    @Test
    @Check(id = "P3", title = "A track of ten segments is heard from beginning to end")
    void listens(MusicSolution solution) {
        Device device = new Device(context -> solution.player(context, new FixedAbr(1, false), OFFER), OFFER,
                10, 2_000, BandwidthTrace.steady(450),
                Device.Weather.FAIR).listen(600_000);
        Require.equal("order", "The number of segments that were heard", 10, device.appended());
    }

    @Test
    @Check(
            id = "P4",
            title = "A seek to 0:27")
    void jumps(MusicSolution solution) {
        Device device = new Device(context -> solution.player(context, new FixedAbr(1, false), OFFER), OFFER,
                10, 2_000, BandwidthTrace.steady(450),
                Device.Weather.FAIR);
        device.later(8_000, () -> device.seek(27_000));
        device.listen(600_000);
        Require.that("order", device.appended() >= 6,
                "After a jump, the rest of the track was not appended.",
                "After a seek to 27 s, the player must append segments 4 to 9, but appended only "
                        + device.appended() + " in all.");
    }

    @Test
    @Check(
            id = "P5",
            title = "Listening quality on eight kinds of networks",
            hint = "A large segment takes too long on a collapsed network. How much buffer does choose"
                    + " need to risk one, and how can abandon tell that a fetch is too slow?",
            hintFor = "collapse")
    void adapts(MusicSolution solution) {
        Commute.measure(solution, OFFER);
        double worth = 0;
        double silence = 0;
        for (BandwidthTrace trace : networks()) {
            Listening.Heard heard = Listening.of(solution.abr(OFFER), OFFER, trace);
            worth += heard.worth();
            silence += heard.stallMs() / 1_000.0 / 2;
        }
        long collapse = 0;
        for (int percent : new int[] {10, 25, 50}) {
            collapse = Math.max(collapse, Collapse.longest(() -> solution.abr(OFFER), OFFER, percent));
        }
        String numbers = String.format(Locale.ROOT,
                "a quality of %.2f, %.1f s of silence over eight networks, and %.1f s of silence in a collapse",
                worth / BEST_WORTH, silence, collapse / 1_000.0);
        System.out.println("Adaptive bit rate: " + numbers);
        Require.that("collapse", collapse <= 4_000,
                "The network collapsed during a large segment, and the listener heard more than 4 s of silence.",
                "Your policy gives " + numbers + ". The silence in a collapse must be at most 4 s. This test also needs"
                        + " a quality of 0.5 and at most 25 s of silence.");
        Require.that("abr", worth / BEST_WORTH >= 0.5 && silence <= 25,
                "The chosen bit rates had too low a quality, or caused too much silence.",
                "Your policy gives " + numbers + ". This test needs a quality of 0.5 and at most 25 s of silence.");
    }

    @Test
    @Check(id = "P6", title = "A cache never exceeds its capacity",
            hint = "Before you store an entry, evict entries until its weight fits, or refuse it.",
            hintFor = "capacity")
    void capacity(MusicSolution solution) {
        SegmentCache cache = solution.cache(10);
        for (int i = 0; i < 100; i++) {
            cache.put("/hls/s" + i % 7, new CacheEntry(200, new Body("e" + i, 1 + i % 5), 1));
            Require.that("capacity", cache.usedBytes() <= 10,
                    "The entries of the cache weighed more than its capacity.",
                    "usedBytes must be at most the capacity of 10, but returned " + cache.usedBytes() + ".");
        }
    }

    @Test
    @Check(id = "P7", title = "The second listener is served from the cache")
    void hitAfterMiss(MusicSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            World world = world(solution, schedule);
            ScriptedOrigin origin = new ScriptedOrigin(world);
            origin.has("/hls/s1/r1/64k/000.ts", "a", 48_000);
            EdgeSite edge = new EdgeSite(solution, world, "edge", origin, solution.cache(1_000_000));
            Request<EdgeResponse> first = edge.get("/hls/s1/r1/64k/000.ts");
            Request<EdgeResponse> meanwhile = edge.get("/hls/s1/r1/64k/000.ts");
            world.runToRest();
            Request<EdgeResponse> second = edge.get("/hls/s1/r1/64k/000.ts");
            Request<EdgeResponse> stranger = edge.get("/hls/s1/r1/64k/000.ts", null);
            world.runToRest();
            Body body = new Body("a", 48_000);
            Require.equal("edge", "The edge's response to the first request", new EdgeResponse(200, body,
                    CacheStatus.MISS), first.result());
            Require.equal("edge", "The edge's response to a concurrent request for the same path",
                    new EdgeResponse(200, body, CacheStatus.COALESCED),
                    meanwhile.result());
            Require.equal("edge", "The edge's response to a later request for the same path", new EdgeResponse(200,
                    body, CacheStatus.HIT),
                    second.result());
            Require.equal("edge", "The edge's response to a request without a cookie", new EdgeResponse(403, null,
                    CacheStatus.NONE),
                    stranger.result());
        });
    }

    @Test
    @Check(id = "P8", title = "Three songs in a playlist, and one moves",
            hint = "Apply the edits in order, and make one revision for each call whose opId is not in recentOps.",
            hintFor = "playlist")
    void edits(MusicSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            World world = world(solution, schedule);
            SimulatedStore store = new SimulatedStore(world, "primary");
            PlaylistService service = solution.playlists(store, List.of(new SimulatedReplica(world, store, "replica",
                    () -> 100)));
            Session session = new Session();
            Request<Playlist> read = world.instance("i0").begin("edits", () -> {
                service.edit(
                        session,
                        "p",
                        "op1",
                        List.of(new Add("a", "s1", null), new Add("b", "s2", "a"), new Add("c", "s3", "b")));
                service.edit(session, "p", "op2", List.of(new Move("c", "a")));
                service.edit(session, "p", "op2", List.of(new Move("c", "a")));
                return service.read(session, "p");
            });
            world.runToRest();
            Require.equal(
                    "playlist",
                    "The playlist's items after the edits",
                    List.of(new Item("a", "s1"), new Item("c", "s3"), new Item("b", "s2")),
                    read.result().items());
            Require.equal("playlist", "The playlist's revision after the edits", 2L, read.result().revision());
        });
    }

    @Test
    @Check(
            id = "P9",
            title = "A shuffle loses nothing and leaves the list as it was",
            hint = "Shuffle a copy of the list, and only swap its elements.",
            hintFor = "shuffle")
    void shuffles(MusicSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            List<Integer> tracks = new ArrayList<>(List.of(1, 2, 3, 4, 5));
            List<Integer> order = new ArrayList<>(solution.shuffle().of(tracks, schedule.fixedStream("shuffle")));
            Require.equal("shuffle", "The caller's list after the shuffle", List.of(1, 2, 3, 4, 5), tracks);
            order.sort(null);
            Require.equal("shuffle", "The shuffled list, sorted", tracks, order);
        });
    }

    @Test
    @Check(id = "P10", title = "A song with accented letters is found",
            hint = "Normalize titles, artists and queries in the same way, including d with stroke. Only the last"
                    + " word of a query is a prefix.",
            hintFor = "search")
    void searches(MusicSolution solution) {
        CatalogSearch search = solution.search(new Alphabet());
        Song song = new Song("1", "\u0110\u01b0\u1eddng v\u1ec1 nh\u00e0", "V\u00fc", 5);
        search.upsert(song);
        search.upsert(new Song("2", "Duong", "Somebody", 9));
        Require.equal("search", "The result of a search for 'duong ve nh'", List.of(song),
                search.search("duong ve nh", 10, 0));
        Require.equal("search", "The result of a search for 'VU DU'", List.of(song), search.search("VU DU", 10, 0));
    }

    @Test
    @Check(
            id = "P11",
            title = "31 seconds of listening count as a play",
            hint = "Add up the time during which the track is playing.",
            hintFor = "plays")
    void counts(MusicSolution solution) {
        PlayCounter plays = solution.plays();
        Require.equal("plays", "accept() for a Started event", Optional.empty(),
                plays.accept(new PlayEvent.Started("p", 1, 1_000, "u", "s", 200_000)));
        Require.equal("plays", "accept() for a Paused event after 20 s", Optional.empty(),
                plays.accept(new PlayEvent.Paused("p", 2, 21_000)));
        Require.equal("plays", "accept() for a Resumed event a minute later", Optional.empty(),
                plays.accept(new PlayEvent.Resumed("p", 3, 81_000)));
        Require.equal("plays", "accept() for an Ended event 11 s after resuming", Optional.of(new CountedPlay("p",
                "u", "s")),
                plays.accept(new PlayEvent.Ended("p", 4, 92_000)));
    }

    @Test
    @Check(id = "P12", title = "A song at 128 kbit/s: 3 MB are 187.5 s",
            hint = "A byte has eight bits, and a kilobit has 1,000.",
            hintFor = "estimate")
    void estimates(MusicSolution solution) {
        double seconds = solution.estimates().songSeconds(3_000_000, 128);
        Require.that("estimate", Estimate.of(187.5).within(2.5).accepts(seconds),
                "The estimate of a song's length was outside its tolerance.",
                "songSeconds for 3 MB at 128 kbit/s must be 187.5, but is " + seconds + ".");
    }
}
