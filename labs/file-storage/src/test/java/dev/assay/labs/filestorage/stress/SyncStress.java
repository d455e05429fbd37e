package dev.assay.labs.filestorage.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.exam.play.ClientMoves;
import dev.assay.labs.filestorage.ConflictNames;
import dev.assay.labs.filestorage.FileStorageSolution;
import dev.assay.labs.filestorage.NamespaceChanged;
import dev.assay.labs.filestorage.Schema;
import dev.assay.labs.filestorage.testbed.Cloud;
import dev.assay.labs.filestorage.testbed.Disk;
import dev.assay.labs.filestorage.testbed.Folder;
import dev.assay.labs.filestorage.testbed.Household;
import dev.assay.labs.filestorage.testbed.Line;
import dev.assay.labs.filestorage.testbed.Lounge;
import dev.assay.labs.filestorage.testbed.Office;
import dev.assay.labs.filestorage.testbed.Situation;
import dev.assay.simulator.Draw;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.FaultSwarm;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.World;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Your sync engine on your service and uploader, and your agent. */
@Part(id = Part.STRESS, title = "Stress")
final class SyncStress {
    private static final List<Fault> CRASHES = List.of(new Fault.CrashBefore(), new Fault.CrashAfter());
    private static final List<Fault> NETWORK =
            List.of(new Fault.Refused(), new Fault.LostRequest(), new Fault.LostReply(), new Fault.Pause(2_000));

    /** What a user does to a file. */
    private enum Action {
        NOTHING,
        EDIT,
        SAME_EDIT,
        SAVE_UNCHANGED,
        DELETE
    }

    /** Two devices whose calls fail while {@link #isStormy} is set. */
    private static final class Home implements Faults {
        private final Household household;
        private final FaultSwarm swarm;
        private final Faults damage;
        private final Faults unansweredCommits;
        private Consumer<PortCall> beforeCall = call -> {};
        private boolean isStormy = true;

        Home(FileStorageSolution solution, Schedule schedule, int devices) {
            swarm = new FaultSwarm(schedule)
                    .on(
                            Line.NAME,
                            200,
                            Stream.concat(CRASHES.stream(), NETWORK.stream()).toList())
                    .on(Folder.NAME, 120, CRASHES)
                    .on(Disk.NAME, 120, CRASHES);
            swarm.start();
            int permille = Draw.oneOf(schedule.stream("damage"), 0, 0, 100, 800);
            damage = Faults.sometimes(schedule.part("damage"), permille, List.of(new Fault.Damaged(13)));
            unansweredCommits = Faults.sometimes(
                    schedule.part("commits"), 250, List.of(new Fault.LostReply(), new Fault.CrashAfter()));
            World world = new World(Office.setup(solution, schedule).withFaults(this));
            household = new Household(solution, solution, world, schedule, devices, Latency.millis(1, 40));
        }

        @Override
        public Fault at(PortCall call) {
            if (!isStormy) {
                return NONE;
            }
            beforeCall.accept(call);
            Fault fault = swarm.at(call);
            if (fault.equals(NONE) && call.operation().startsWith("commit")) {
                return unansweredCommits.at(call);
            }
            return fault.equals(NONE) && call.operation().startsWith("getChunk") ? damage.at(call) : fault;
        }

        /** A device synchronises twice with faults, and then once without. */
        void sync(int device) {
            for (int turn = 0; turn < 3; turn++) {
                isStormy = turn < 2;
                household.sync(device);
                household.world().runFor(2_500);
            }
        }

        /** Deletes the chunks of replaced versions while no device is syncing. This does not use your collector. */
        void collect() {
            household.world().runFor(130_000);
            Instance machine =
                    household.world().instance("collector " + household.world().nowMillis());
            Cloud cloud = household.cloud();
            Set<String> used = cloud.store().rows(Schema.FILES).stream()
                    .filter(row -> row.value().manifest() != null)
                    .flatMap(row -> row.value().manifest().chunks().stream())
                    .map(chunk -> Schema.chunkKey(chunk.hash()))
                    .collect(Collectors.toSet());
            machine.begin("collect", () -> {
                cloud.blobs().all().stream()
                        .filter(blob -> !used.contains(blob.key()))
                        .toList()
                        .forEach(blob -> cloud.blobs().deleteIf(blob.key(), blob.generation()));
                return null;
            });
            household.world().runUntil(machine::isIdle, 60_000);
        }
    }

    @Test
    @Check(
            id = "X8",
            title = "Two users take turns with one file while their devices crash and calls fail",
            schedules = 8,
            hint = "Compare the base, the local file and the remote one. See the list of cases at SyncEngine.",
            hintFor = "J3")
    void turns(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Home home = new Home(solution, schedule, 2);
            String path = Draw.oneOf(schedule.stream("path"), "f", "dir.d/notes.txt", "p".repeat(150));
            for (int turn = 0; turn < 6; turn++) {
                if (schedule.choose(8, "turn", turn) > 0) {
                    turn(home, path, "text " + turn, schedule.stream("turn", turn));
                }
            }
        });
    }

    /** One user acts and synchronises, and then the other, who has not seen that, does the same. */
    private static void turn(Home home, String path, String sameText, RandomStream random) {
        Household household = home.household;
        int first = random.nextInt(2);
        String base = household.cloud().tree().get(path);
        long copies = copies(household, path);
        for (int edits = random.nextInt(3); edits > 0; edits--) {
            household.save(first, "other");
            household.save(first, "zzz");
            home.isStormy = true;
            household.sync(first);
            household.world().runFor(2_500);
        }
        Action one = Draw.oneOf(random, Action.values());
        String there = act(household, first, one, path, sameText);
        home.sync(first);
        if (random.chance(300)) {
            home.collect();
        }
        Action other = random.chance(300) ? one : Draw.oneOf(random, Action.values());
        String here = act(household, 1 - first, other, path, sameText);
        if (other == Action.EDIT && random.chance(300)) { // another file has the name that a copy would get
            household.save(1 - first, ConflictNames.of(path, "device" + (1 - first), here));
            copies++;
        }
        home.sync(1 - first);
        household.syncAll(2);
        household.requireConverged();
        boolean isEditedThere = there != null && !there.equals(base);
        boolean isEditedHere = here != null && !here.equals(base);
        String story = "After " + one + " on device" + first + ", which synchronised first, and " + other
                + " on the other device, ";
        Require.about(path)
                .matches(
                        "J3",
                        "After two devices had called syncOnce(), a file did not have the content that the rules"
                                + " of SyncEngine give for its base, local and remote versions.",
                        story + "the hash of the file",
                        isEditedThere || Objects.equals(here, base) ? there : here,
                        household.cloud().tree().get(path));
        Require.matches(
                "J4",
                "syncOnce() did not make exactly one conflict copy for two different edits of a file, and"
                        + " none otherwise.",
                story + "the number of new conflict copies",
                isEditedThere && isEditedHere && !here.equals(there) ? 1L : 0L,
                copies(household, path) - copies);
        Require.that(
                "path",
                household.cloud().tree().keySet().stream().allMatch(name -> name.length() <= 150),
                "A device committed a path of more than 150 characters.");
    }

    private static long copies(Household household, String path) {
        List<String> saved = List.of(path, "other", "zzz");
        return household.cloud().tree().keySet().stream()
                .filter(name -> !saved.contains(name))
                .count();
    }

    /** Returns the hash of what the user leaves at the path, or null. */
    private static String act(Household household, int device, Action action, String path, String sameText) {
        Folder folder = household.device(device).folder();
        switch (action) {
            case NOTHING -> {}
            case EDIT -> household.save(device, path);
            case SAME_EDIT -> household.save(device, path, sameText, "edit \"" + sameText + "\"");
            case SAVE_UNCHANGED -> Optional.ofNullable(folder.shown(path)).ifPresent(old -> folder.save(path, old));
            case DELETE -> household.remove(device, path);
        }
        return folder.tree().get(path);
    }

    @Test
    @Check(
            id = "X9",
            title = "Users edit and delete at any moment, also in the middle of a synchronisation",
            schedules = 10,
            hint = "A file can change between any two calls. Keep local edits as conflict copies, and replace or"
                    + " delete only the revision that you read.",
            hintFor = "J2")
    void anyMoment(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("users");
            int devices = 2 + random.nextInt(2);
            Home home = new Home(solution, schedule, devices);
            Household household = home.household;
            List<String> paths = List.of("f", "g").subList(0, 1 + random.nextInt(2));
            ClientMoves moves = ClientMoves.unattended();
            household.offer(moves, paths, random);
            home.beforeCall = call -> {
                RandomStream user = schedule.stream("user of " + call.instance(), call.index());
                if (call.instance().startsWith("device")
                        && user.chance(call.port().equals(Folder.NAME) ? 100 : 20)) {
                    int device = Integer.parseInt(call.instance().substring("device".length()));
                    if (user.chance(250)) {
                        household.remove(device, Draw.from(user, paths));
                    } else {
                        household.save(device, Draw.from(user, paths));
                    }
                }
            };
            for (int step = 0; step < 30; step++) {
                if (schedule.choose(8, "step", step) > 0) {
                    RandomStream next = schedule.stream("step", step);
                    moves.askAtRandom(next);
                    household.device(next.nextInt(devices)).sync();
                    household.world().runFor(Draw.scaled(next, 50, 3_000));
                }
            }
            home.isStormy = false;
            household.world().runFor(5_000);
            moves.runChecks();
        });
    }

    @Test
    @Check(
            id = "X10",
            title = "An agent meets events, idle hours, a failing engine and a lost connection",
            schedules = 5)
    void agent(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Lounge lounge = new Lounge(solution, schedule);
            requireSoon(lounge, 2_000, "its start");
            boolean isConnected = true;
            for (int step = 0; step < 12; step++) {
                RandomStream random = schedule.stream("step", step);
                lounge.during(3_000 + random.nextInt(100_000));
                int kind = schedule.choose(6, "step", step);
                if (kind == 1) {
                    isConnected = !isConnected;
                    if (isConnected) {
                        lounge.notifier().reconnect("device");
                        requireSoon(lounge, 2_000, "the return of its connection");
                    } else {
                        lounge.notifier().disconnect("device");
                    }
                } else if (kind == 2) {
                    requireRate(
                            lounge,
                            3_600_000,
                            isConnected ? 600 : 60,
                            isConnected ? 8 : 3_600,
                            isConnected ? "connected and idle" : "disconnected");
                } else if (kind == 3 && isConnected) {
                    lounge.fails(Integer.MAX_VALUE);
                    lounge.event();
                    requireRate(lounge, 200_000, 60, 202, "retrying a failing engine");
                    lounge.fails(0);
                    requireSoon(lounge, 61_000, "the recovery of its engine");
                } else if (kind == 4 && isConnected) {
                    lounge.takes(2_500);
                    lounge.event(1);
                    lounge.during(2_001);
                    lounge.takes(0);
                    lounge.event(1);
                    requireSoon(lounge, 4_500, "an event that came while it was busy");
                } else if (kind == 5 && isConnected) {
                    if (random.chance(500)) {
                        lounge.event(1 + random.nextInt(3));
                    } else {
                        lounge.notifier().tell("device", "local", new NamespaceChanged(Cloud.NS, 0));
                    }
                    requireSoon(lounge, 2_000, "an event or a local save");
                }
            }
        });
    }

    @Test
    @Check(
            id = "X13",
            title = "Short histories of syncs with failures, edits, expiring uploads and a full quota",
            schedules = 15)
    void histories(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new SyncHistory(solution, schedule).run());
    }

    @Test
    @Check(
            id = "X14",
            title = "Events arrive and the connection changes while the engine is slow or failing",
            schedules = 4)
    void busyAgent(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Lounge lounge = new Lounge(solution, schedule);
            boolean isConnected = true;
            for (int round = 0; round < 4; round++) {
                if (schedule.includes("round", round)) {
                    isConnected = busyRound(lounge, isConnected, schedule.stream("round", round));
                }
            }
        });
    }

    /** Returns whether the agent is connected afterwards. */
    private static boolean busyRound(Lounge lounge, boolean wasConnected, RandomStream random) {
        int failures = Draw.oneOf(random, 0, Integer.MAX_VALUE);
        long syncMillis = Draw.oneOf(random, 0, 0, 3_000, 70_000, 700_000);
        lounge.fails(failures);
        lounge.timesOut(random.chance(500));
        lounge.takes(syncMillis);
        boolean isConnected = wasConnected;
        boolean isDue = false;
        for (int i = random.nextInt(4); i >= 0; i--) {
            lounge.during(Draw.oneOf(random, 0, 300, 2_500, 65_000));
            isDue = true;
            if (random.chance(250)) {
                lounge.notifier().tell("device", "local", new NamespaceChanged(Cloud.NS, 0));
            } else if (!isConnected) {
                lounge.notifier().reconnect("device");
                isConnected = true;
            } else if (random.chance(500)) {
                lounge.notifier().disconnect("device");
                isConnected = false;
                isDue = false;
            } else {
                lounge.event();
            }
        }
        lounge.takes(0);
        if (failures == 0 && isDue) {
            requireSoon(lounge, syncMillis + 2_000, "an event or a reconnection that may have found it busy");
        }
        lounge.during(syncMillis + 10_000);
        if (lounge.failures() < failures) {
            Situation.FAILING_OFFLINE.reachedIf(!isConnected);
            int seconds = random.chance(100) ? 4_500 : 150; // the long outage overflows a backoff that keeps doubling
            requireRate(lounge, seconds * 1_000L, 60, seconds + 10, "retrying a failing engine");
        }
        lounge.fails(0);
        lounge.during(130_000);
        if (isConnected) {
            requireRate(lounge, 3_600_000, 600, 8, "connected and idle");
            int syncs = 0;
            for (int i = 0; i < 25; i++) {
                lounge.event();
                syncs += lounge.during(90).size();
            }
            Require.that(
                    "agent",
                    syncs > 0,
                    "During a steady stream of events, a device did not synchronise within two seconds.");
            lounge.during(60_000);
        } else {
            requireRate(lounge, 300_000, 60, 302, "disconnected");
        }
        return isConnected;
    }

    private static void requireSoon(Lounge lounge, long millis, String after) {
        Require.that(
                "agent",
                !lounge.during(millis).isEmpty(),
                FixedText.of("A device did not synchronise in time after ", after, "."),
                "A device did not synchronise within " + millis + " ms after " + after + ".");
    }

    private static void requireRate(Lounge lounge, long millis, long maxGapSeconds, int maxSyncs, String state) {
        long from = lounge.world().nowMillis();
        List<Long> syncs = lounge.during(millis);
        long gapSeconds = lounge.longestGap(from, syncs) / 1_000;
        Require.that(
                "agent",
                gapSeconds <= maxGapSeconds + 1 && syncs.size() <= maxSyncs,
                FixedText.of(
                        "A device that was ",
                        state,
                        syncs.size() > maxSyncs ? " synchronised too often." : " synchronised too seldom."),
                "A device that was " + state + " synchronised " + syncs.size() + " times in " + millis / 1_000
                        + " s, with gaps of up to " + gapSeconds + " s. The limits are " + maxSyncs + " times and "
                        + maxGapSeconds + " s.");
    }
}
