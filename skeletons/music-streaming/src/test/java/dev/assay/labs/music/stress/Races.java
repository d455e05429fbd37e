package dev.assay.labs.music.stress;

import dev.assay.exam.Check;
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
import dev.assay.labs.music.Tables;
import dev.assay.labs.music.TranscodeJob;
import dev.assay.labs.music.testbed.PlaylistSite;
import dev.assay.labs.music.testbed.Situation;
import dev.assay.simulator.Draw;
import dev.assay.simulator.FinalAudit;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.service.Client;
import dev.assay.simulator.service.Disturbance;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Many short histories of workers and playlist edits, in which faults and rival requests coincide. */
@Part(id = Part.STRESS, title = "Stress")
final class Races {
    private static final List<String> ITEMS = List.of("it", "it2", "IT", "jU");

    @Test
    @Check(id = "X12", title = "Two workers publish two songs while many calls fail or pause", schedules = 20)
    void uploads(MusicSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("uploads");
            List<Fault> kinds = List.of(
                    Draw.from(random, ServiceStress.FAULTS),
                    Draw.from(random, ServiceStress.FAULTS),
                    new Fault.Pause(400));
            Faults rows = Faults.sometimes(schedule, 400, kinds);
            Faults blobs = Faults.sometimes(schedule, Draw.oneOf(random, 0, 100, 250), kinds);
            World world = ServiceStress.world(
                    solution,
                    schedule,
                    call -> !call.instance().startsWith("worker") || call.index() > 40
                            ? Faults.NONE
                            : (call.port().equals("catalog") ? rows : blobs).at(call));
            Uploads uploads = new Uploads(solution, world);
            List<String> songs = List.of("s1", Draw.oneOf(random, "s1", "s1", "s10", "S1"));
            for (int step = 2 + random.nextInt(3); step > 0; step--) {
                TranscodeJob job = uploads.upload(random, Draw.from(random, songs), 1 + random.nextInt(2), 600);
                uploads.deliver(step % 2, job);
                world.runFor(Draw.oneOf(random, 0, 60, 300, 1_500));
                if (random.chance(400)) {
                    uploads.redeliver(random);
                }
            }
            uploads.audit();
        });
    }

    @Test
    @Check(id = "X13", title = "A worker is overtaken by another, and then a call fails")
    void overtakenWorker(MusicSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Uploads[] uploads = new Uploads[1];
            int rivalJob = schedule.stream("rival").nextInt(2);
            new Explorer(World.Setup.quiet(schedule, solution.getClass().getPackageName()))
                    .everyPair(
                            30,
                            Disturbance.pauseFor(
                                    call -> call.instance().equals("worker0"),
                                    _ -> uploads[0].deliver(1, uploads[0].jobs.get(rivalJob)),
                                    5_000),
                            Disturbance.of(call -> call.instance().startsWith("worker"), Fault.COMMON),
                            world -> {
                                RandomStream random = schedule.stream("uploads");
                                uploads[0] = new Uploads(solution, world);
                                uploads[0].upload(random, "s", 1, 1_000);
                                uploads[0].deliver(0, uploads[0].upload(random, "s", 1, 600));
                                uploads[0].audit();
                            });
        });
    }

    @Test
    @Check(id = "X14", title = "A worker loses one race after another")
    void unluckyWorker(MusicSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("uploads");
            List<Supplier<Request<?>>> rivals = new ArrayList<>();
            Uploads uploads =
                    new Uploads(solution, ServiceStress.world(solution, schedule, overtaking("worker0", rivals)));
            for (int i = 0; i < schedule.size("rivals", 25); i++) {
                TranscodeJob older = uploads.upload(random, "s", 1, 1_000);
                rivals.add(() -> uploads.deliver(1, older));
            }
            uploads.deliver(0, uploads.upload(random, "s", 1, 500));
            uploads.audit();
        });
    }

    @Test
    @Check(id = "X24", title = "A worker publishes a song of more than 1,000 segments")
    void longSong(MusicSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Uploads uploads = new Uploads(solution, ServiceStress.world(solution, schedule, Faults.none()));
            uploads.deliver(0, uploads.upload(schedule.stream("uploads"), "long", 1_001, 1_000));
            uploads.audit();
        });
    }

    /** Runs the next rival before each database write of an instance. */
    private static Faults overtaking(String instance, List<Supplier<Request<?>>> rivals) {
        return call -> call.instance().equals(instance)
                        && !rivals.isEmpty()
                        && !call.port().equals("blobs")
                        && !call.operation().contains("get ")
                ? new Fault.PauseFor(rivals.removeFirst(), 500)
                : Faults.NONE;
    }

    @Test
    @Check(
            id = "X18",
            title = "Edits and reads of two playlists overlap while the primary and replicas fail",
            schedules = 10)
    void playlists(MusicSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("playlists");
            Faults primary = Faults.sometimes(
                    schedule, 300, Draw.shuffled(random, ServiceStress.FAULTS).subList(0, 3));
            Faults replicas = Faults.sometimes(
                    schedule,
                    Draw.oneOf(random, 0, 400, 800),
                    List.of(new Fault.Refused(), new Fault.LostRequest(), new Fault.Pause(300)));
            boolean[] isFailing = {true};
            World world = ServiceStress.world(
                    solution,
                    schedule,
                    call -> !call.port().equals("primary")
                            ? replicas.at(call)
                            : isFailing[0] ? primary.at(call) : Faults.NONE);
            Situation.watch(world);
            RandomStream lag = schedule.stream("lag");
            PlaylistSite first = new PlaylistSite(
                    solution, world, 1 + random.nextInt(3), () -> Draw.oneOf(lag, 0, 0, 2_000, 20_000));
            List<PlaylistSite> sites = List.of(first, first.another(Draw.oneOf(random, "p2", "P")));
            List<Session> sessions = List.of(new Session(), new Session(), new Session());
            List<String> ops = List.of("op", "op2", "2op", "OP", "pQ", "op ", "o");
            List<Runnable> checks = new ArrayList<>();
            for (int step = 0; step < 24; step++) {
                RandomStream own = schedule.stream("step", step);
                int which = own.chance(300) ? 1 : 0;
                PlaylistSite site = sites.get(which);
                Session session = Draw.from(own, sessions);
                if (!schedule.includes("step", step)) {
                    continue;
                }
                if (step < 2 || own.chance(500)) {
                    String op = ops.get(own.nextInt(Math.min(ops.size(), 2 + step / 3)));
                    Situation.EDIT_ID_SHARED.reachedIf(
                            !site.isApplied(op) && sites.get(1 - which).isApplied(op));
                    Client.Conversation<Long> edit =
                            site.checkedEdit(own, session, op, edits(schedule.stream("edit " + op, which)));
                    checks.add(() -> site.judge(Map.of(op, edit)));
                } else {
                    site.checkedRead(own.nextInt(2), session);
                }
                world.runFor(Draw.oneOf(own, 0, 0, 10, 200, 1_500));
            }
            isFailing[0] = false;
            new FinalAudit(world::runFor)
                    .readBack(checks, Runnable::run)
                    .readBack(
                            sessions,
                            session -> sites.forEach(site -> world.await(site.checkedRead(0, session), 60_000)))
                    .runAfter(120_000);
        });
    }

    private static List<Edit> edits(RandomStream random) {
        return Stream.generate(() -> {
                    String item = Draw.from(random, ITEMS);
                    String anchor = random.chance(200) ? null : Draw.from(random, ITEMS);
                    return Draw.<Edit>oneOf(
                            random,
                            new Add(item, "s0", anchor),
                            new Add(item, "it", anchor),
                            new Move(item, anchor),
                            new Remove(item));
                })
                .limit(1 + random.nextInt(5))
                .toList();
    }

    @Test
    @Check(id = "X19", title = "An edit loses one race after another, and remembered edits are sent again")
    void unluckyEdit(MusicSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("edits");
            List<Supplier<Request<?>>> rivals = new ArrayList<>();
            World world = ServiceStress.world(solution, schedule, overtaking("i0", rivals));
            PlaylistSite site = new PlaylistSite(solution, world, 1, () -> 20_000);
            Client client = new Client(world, 200, 200);
            Map<String, Client.Conversation<Long>> all = new TreeMap<>();
            for (int i = 0; i < 40; i++) {
                String op = "rival" + i;
                rivals.add(() -> {
                    all.put(op, site.edit(client, new int[] {1}, new Session(), op, edits(schedule.stream(op))));
                    return all.get(op).tries().getFirst();
                });
            }
            for (int i = 0; i < 100; i++) {
                String op = "op" + i;
                if (i > 70 && i % 2 == 0) {
                    List<String> recent = site.primary()
                            .committed(Tables.PLAYLISTS, "p")
                            .value()
                            .recentOps();
                    op = recent.getFirst();
                    Situation.OLDEST_EDIT_REPEATED.reachedIf(recent.size() == PlaylistService.MOST_RECENT_OPS);
                    rivals.clear();
                }
                all.put(op, site.checkedEdit(random, new Session(), op, edits(schedule.stream(op))));
                world.runToRest();
                site.judge(all);
                all.clear();
            }
        });
    }

    @Test
    @Check(id = "X20", title = "Two edits race for the last place in a playlist")
    void fullPlaylist(MusicSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            World world =
                    new World(World.Setup.quiet(schedule, solution.getClass().getPackageName()));
            PlaylistSite site = new PlaylistSite(solution, world, 1, () -> 0);
            List<Item> items = IntStream.range(1, PlaylistService.MOST_ITEMS)
                    .mapToObj(i -> new Item("i" + i, "s"))
                    .toList();
            site.primary().seed(Tables.PLAYLISTS, "q", new Playlist(1, items, List.of("first")));
            // The race, a retry of both edits, and new edits that add the same two items.
            for (String op : List.of("race", "race", "again")) {
                List<Client.Conversation<Boolean>> edits = Stream.of(0, 1)
                        .map(i -> new Client(world, 10, 200)
                                .ask(() -> site.instance(i).begin("edit " + op + i, () -> {
                                    try {
                                        return site.service(i)
                                                        .edit(
                                                                new Session(),
                                                                "q",
                                                                op + i,
                                                                List.of(new Add("new" + i, "s", null)))
                                                > 1;
                                    } catch (IllegalArgumentException refused) {
                                        return false;
                                    }
                                })))
                        .toList();
                world.runToRest();
                Require.matches(
                        "limit",
                        "Of two edits for the last place in a playlist, exactly one must succeed, also when they are repeated.",
                        "With room for one of two items, the number of successful edits '" + op + "'",
                        1L,
                        edits.stream()
                                .filter(edit -> edit.answer().orElse(false))
                                .count());
            }
        });
    }
}
