package dev.assay.labs.music.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Conventions;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.music.Add;
import dev.assay.labs.music.Edit;
import dev.assay.labs.music.Item;
import dev.assay.labs.music.Move;
import dev.assay.labs.music.MusicSolution;
import dev.assay.labs.music.Playlist;
import dev.assay.labs.music.PlaylistService;
import dev.assay.labs.music.Remove;
import dev.assay.labs.music.Session;
import dev.assay.labs.music.SongRow;
import dev.assay.labs.music.SongStatus;
import dev.assay.labs.music.Tables;
import dev.assay.labs.music.TranscodeJob;
import dev.assay.labs.music.testbed.PlaylistSite;
import dev.assay.labs.music.testbed.Studio;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Client;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.FaultSwarm;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.World;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Your edge, your publishing worker and your playlist service. */
@Part(id = Part.STRESS, title = "Stress")
final class ServiceStress {
    static final List<Fault> FAULTS = List.of(
            new Fault.CrashBefore(),
            new Fault.CrashAfter(),
            new Fault.LostRequest(),
            new Fault.LostReply(),
            new Fault.Refused(),
            new Fault.LateEffect(1_700),
            new Fault.Pause(300));

    static World world(MusicSolution solution, Schedule schedule, Faults faults) {
        return new World(World.Setup.quiet(schedule, solution.getClass().getPackageName())
                .withLatency(Latency.millis(1, 10))
                .withFaults(faults));
    }

    @Test
    @Check(id = "X9", title = "Bursts of requests reach an edge as entries expire and the origin fails", schedules = 6)
    void edge(MusicSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            EdgeDriver driver = new EdgeDriver(solution, schedule);
            for (int step = 0; step < 30; step++) {
                if (schedule.choose(8, "step", step) > 0) {
                    driver.step(schedule.stream("step", step));
                }
            }
            driver.misuse();
        });
    }

    @Test
    @Check(id = "X17", title = "Requests with reused and forged cookies arrive during slow fetches", schedules = 4)
    void traffic(MusicSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new EdgeTraffic(solution, schedule).run());
    }

    @Test
    @Check(id = "X10", title = "Revisions are uploaded while workers pause, fail and get jobs twice", schedules = 15)
    void publishing(MusicSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            FaultSwarm swarm = new FaultSwarm(schedule).on("blobs", 100, FAULTS).on("catalog", 300, FAULTS);
            Faults naps = Faults.sometimes(schedule.part("naps"), 250, List.of(new Fault.Pause(400)));
            World world = world(solution, schedule, call -> {
                Fault nap = call.port().equals("catalog") ? naps.at(call) : Faults.NONE;
                return !call.instance().startsWith("worker")
                        ? Faults.NONE
                        : nap.equals(Faults.NONE) ? swarm.at(call) : nap;
            });
            Studio studio = new Studio(solution, solution.hlsWriter(), world);
            RandomStream random = schedule.stream("uploads");
            List<TranscodeJob> jobs = new ArrayList<>();
            List<Request<Boolean>> attempts = new ArrayList<>();
            boolean isGood = false;
            swarm.start();
            for (int revision = 1, last = 1 + random.nextInt(3); revision <= last; revision++) {
                String song = "la ".repeat(random.chance(10) ? 101 : Draw.oneOf(random, 1, 1, 2, 11)) + revision;
                String sound = Draw.oneOf(random, song, song, song, Studio.NOISE, null);
                TranscodeJob job = new TranscodeJob("s", revision, "uploads/s/" + revision);
                if (revision == 1) {
                    studio.uploaded("s", 1, sound);
                } else {
                    world.runUntil(
                            studio.upload("uploader" + revision, "s", revision, sound, false)::isAnswered, 60_000);
                }
                jobs.add(job);
                deliver(studio, world, job, attempts);
                world.runFor(Draw.scaled(random, 0, 1_500));
                isGood = song.equals(sound) || (sound == null && random.chance(500));
                if (sound == null && isGood) { // the source appears late, and its job comes again
                    studio.blobs().seed(job.sourceKey(), song.getBytes(StandardCharsets.UTF_8));
                    deliver(studio, world, job, attempts);
                }
                if (random.chance(400)) {
                    deliver(studio, world, Draw.from(random, jobs), attempts);
                }
            }
            world.runFor(3_000);
            swarm.stop();
            world.runToRest();
            SongRow row = studio.song("s");
            Require.that(
                    "song",
                    row.status() == (isGood ? SongStatus.READY : SongStatus.FAILED),
                    "After all jobs were acknowledged, the status of a song was not that of its latest revision.",
                    "All jobs are acknowledged, and the source of the latest revision is " + (isGood ? "good" : "bad")
                            + ", but the row is " + row + ".");
            requireIgnored(studio, world, new TranscodeJob("unknown", 1, "uploads/s/1"));
            jobs.stream()
                    .filter(job -> job.revision() <= row.readyRevision())
                    .forEach(job -> requireIgnored(studio, world, job));
            Require.refused(
                    "A job that is null",
                    IllegalArgumentException.class,
                    () -> studio.worker().handle(null));
        });
    }

    /** Gives a job to a worker, and to another one whenever it is not acknowledged. */
    private static void deliver(Studio studio, World world, TranscodeJob job, List<Request<Boolean>> attempts) {
        Require.that("ack", attempts.size() < 200, "A job was never acknowledged, although all faults had ended.");
        attempts.add(studio.handle("worker" + attempts.size(), job));
        Request<Boolean> attempt = attempts.getLast();
        attempt.whenEnded(() -> {
            if (!attempt.isAnswered()) {
                world.after(500, () -> deliver(studio, world, job, attempts));
            }
        });
    }

    private static void requireIgnored(Studio studio, World world, TranscodeJob job) {
        int before = world.calls().size();
        SongRow row = studio.song(job.songId());
        Request<Boolean> attempt = studio.handle("late " + job.songId() + job.revision(), job);
        world.runToRest();
        boolean storesBlobs = world.calls().stream()
                .skip(before)
                .anyMatch(
                        call -> call.port().equals("blobs") && call.operation().startsWith("put"));
        boolean breaksConvention = storesBlobs && Conventions.areEnforced();
        Require.that(
                "late",
                attempt.isAnswered() && Objects.equals(row, studio.song(job.songId())) && !breaksConvention,
                "A job for an unknown song, or for a revision up to the ready one, was not simply acknowledged.",
                job + " must be acknowledged without publishing anything: the song's row is " + row + ".");
    }

    @Test
    @Check(id = "X11", title = "Devices edit and read a playlist while calls fail and replicas lag", schedules = 2)
    void playlists(MusicSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            FaultSwarm primary = new FaultSwarm(schedule).on("primary", 200, FAULTS);
            FaultSwarm replica = new FaultSwarm(schedule)
                    .on("replica0", 1_000, List.of(new Fault.Refused(), new Fault.LostRequest()));
            World world =
                    world(solution, schedule, call -> (call.port().equals("primary") ? primary : replica).at(call));
            RandomStream lag = schedule.stream("lag");
            PlaylistSite site = new PlaylistSite(solution, world, 2, () -> Draw.scaled(lag, 0, 20_000));
            List<Session> sessions = List.of(new Session(), new Session(), new Session());
            replica.start();
            for (int step = 0; step < 45; step++) {
                RandomStream random = schedule.stream("step", step);
                if (schedule.choose(8, "step", step) > 0 || site.revision() == 0) {
                    primary.start();
                    editConcurrently(site, "op" + step, sessions, random);
                    primary.stop();
                    site.look(
                            random.nextInt(2), random.chance(200) ? new Session() : Draw.from(random, sessions), 2_500);
                }
            }
            replica.stop();
            world.runFor(30_000);
            int before = world.calls().size();
            for (int i = 0; i < 10; i++) {
                site.look(0, sessions.getFirst(), 100);
            }
            List<String> ports =
                    world.calls().stream().skip(before).map(PortCall::port).toList();
            Require.that(
                    "turns",
                    Collections.frequency(ports, "primary") <= 1 && ports.containsAll(List.of("replica0", "replica1")),
                    "Reads did not go to the replicas in turn, although the replicas had caught up.",
                    "Both replicas have caught up, and ten reads went to " + ports + ".");
            limits(site, schedule.stream("limits"));
        });
    }

    /** Up to three devices edit at once, and one may send the same edit as another. */
    private static void editConcurrently(PlaylistSite site, String name, List<Session> sessions, RandomStream random) {
        Client client = new Client(site.world(), 40, 200);
        Map<Session, Map.Entry<String, Client.Conversation<Long>>> asked = new LinkedHashMap<>();
        String op = null;
        List<Edit> edits = null;
        for (Session session : Draw.shuffled(random, sessions).subList(0, 1 + random.nextInt(3))) {
            if (op == null || random.chance(700)) {
                op = name + "-" + asked.size();
                edits = Stream.generate(() -> edit(random))
                        .limit(1 + random.nextInt(3))
                        .toList();
            }
            asked.put(session, Map.entry(op, site.edit(client, new int[] {random.nextInt(2)}, session, op, edits)));
        }
        site.world()
                .runUntil(
                        () -> asked.values().stream()
                                .allMatch(one -> one.getValue().answer().isPresent()),
                        120_000);
        asked.forEach((session, one) -> {
            site.judge(Map.ofEntries(one));
            Require.that(
                    "session",
                    session.seen("p") >= one.getValue().answer().orElseThrow(),
                    "After an edit, its session had not seen the revision that contains it.");
        });
    }

    private static Edit edit(RandomStream random) {
        String item = "i" + random.nextInt(6);
        String anchor = random.chance(200) ? null : "i" + random.nextInt(6);
        return Draw.<Edit>oneOf(
                random,
                new Add(item, "s0", anchor),
                new Add(item, "s1", anchor),
                new Move(item, anchor),
                new Remove(item));
    }

    /** Invalid arguments, and another playlist that is empty or almost full. */
    private static void limits(PlaylistSite site, RandomStream random) {
        PlaylistService service = site.service(0);
        Session session = new Session();
        List<Edit> add = List.of(new Add("new", "s", null));
        int size = random.chance(100) ? PlaylistService.MOST_ITEMS - 1 : 0;
        List<Item> items =
                IntStream.range(0, size).mapToObj(i -> new Item("i" + i, "s")).toList();
        if (size > 0) {
            site.primary().seed(Tables.PLAYLISTS, "q", new Playlist(0, items, List.of()));
        }
        Request<List<Item>> request = site.instance(0).begin("edit another playlist", () -> {
            refused("edit without a session", () -> service.edit(null, "q", "op", add));
            refused("edit without a playlist", () -> service.edit(session, null, "op", add));
            refused("edit with a blank opId", () -> service.edit(session, "q", Draw.oneOf(random, null, "", " "), add));
            refused(
                    "edit without edits",
                    () -> service.edit(session, "q", "op", random.chance(500) ? null : List.of()));
            refused("read without a session", () -> service.read(null, "q"));
            refused("read without a playlist", () -> service.read(session, null));
            Playlist absent = new Playlist(0, List.of(), List.of());
            Require.matches(
                    "absent",
                    "read() did not return an empty playlist of revision 0 for a playlist that does not exist.",
                    "A playlist that does not exist",
                    absent,
                    service.read(session, "unknown"));
            service.edit(session, "q", "op0-0", add); // an id that the first playlist has seen
            if (size > 0) {
                refused("Item 10,001", () -> service.edit(session, "q", "more", List.of(new Add("x", "s", null))));
                service.edit(session, "q", "exchange", List.of(new Add("x", "s", null), new Remove("new")));
            }
            return service.read(session, "q").items();
        });
        site.world().runToRest();
        Require.matches(
                "items",
                "read() of a second playlist did not return exactly the items that were added to it.",
                "The number of items of a second playlist",
                size + 1,
                request.result().size());
    }

    private static void refused(String call, Runnable action) {
        Require.refused(call, IllegalArgumentException.class, action);
    }
}
