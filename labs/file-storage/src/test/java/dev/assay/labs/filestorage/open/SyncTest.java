package dev.assay.labs.filestorage.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.filestorage.ConflictNames;
import dev.assay.labs.filestorage.FileStorageSolution;
import dev.assay.labs.filestorage.testbed.Cloud;
import dev.assay.labs.filestorage.testbed.Household;
import dev.assay.labs.filestorage.testbed.Lounge;
import dev.assay.labs.filestorage.testbed.Office;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Examples of the rules for the sync engine and the agent. The devices use your service and your uploader. */
@Part(id = "P", title = "Public tests")
final class SyncTest {
    private static final int MAX_ROUNDS = 4;

    private static Household household(FileStorageSolution solution, World world) {
        return new Household(solution, solution, world, Schedule.of(1), 2, Latency.millis(1, 2));
    }

    private static void save(Household home, int device, String path, String text) {
        home.save(device, path, text, "edit \"" + text + "\", saved on device" + device + " at " + path + ",");
    }

    /** Lets the devices sync in turn until both have the service's files, and requires that no edit was lost. */
    private static void settle(Household home) {
        for (int round = 0; round < MAX_ROUNDS; round++) {
            home.syncAll(1);
            Map<String, String> files = home.cloud().tree();
            if (files.equals(home.device(0).folder().tree())
                    && files.equals(home.device(1).folder().tree())) {
                break;
            }
        }
        home.requireConverged();
    }

    private static void shows(Household home, String situation, String path, String expected) {
        byte[] content = home.device(1).folder().shown(path);
        String actual = content == null ? null : new String(content, StandardCharsets.UTF_8);
        Require.equal("J3", FixedText.of("After syncOnce(), the content of ", situation), expected, actual);
    }

    @Test
    @Check(id = "P20", title = "Deletions, equal edits and a file that is created again")
    void cases(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Household home = household(solution, new World(Office.setup(solution, schedule)));
            List.of("a", "b", "c", "d", "e").forEach(path -> save(home, 0, path, "old " + path));
            settle(home);
            // In each pair, device0 acts and syncs first.
            home.remove(0, "a");
            save(home, 1, "a", "edited a");
            save(home, 0, "b", "edited b");
            home.remove(1, "b");
            home.remove(0, "c");
            save(home, 0, "d", "equal d");
            save(home, 1, "d", "equal d");
            save(home, 0, "e", "edited e");
            home.device(1).folder().save("e", Cloud.bytes("old e"));
            home.syncAll(1);
            shows(home, "a file that was edited locally and deleted remotely", "a", "edited a");
            shows(home, "a file that was deleted locally and edited remotely", "b", "edited b");
            shows(home, "an unchanged file that was deleted remotely", "c", null);
            shows(home, "a file that was saved unchanged and edited remotely", "e", "edited e");
            save(home, 1, "c", "new c");
            settle(home);
            Require.equal(
                    "J4", "After equal edits and an unchanged save, the number of conflict copies", 0L, home.copies());
        });
    }

    @Test
    @Check(id = "P21", title = "Every conflict keeps its own copy, even if the name is taken")
    void copies(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Household home = household(solution, new World(Office.setup(solution, schedule)));
            save(home, 0, "a", "winner 1");
            save(home, 1, "a", "loser 1");
            settle(home);
            shows(home, "the file with the conflict", "a", "winner 1");
            shows(
                    home,
                    "the file at ConflictNames.of(path, deviceId, hash of the local content)",
                    copyOf("loser 1"),
                    "loser 1");
            save(home, 0, "a", "winner 2");
            save(home, 1, "a", "loser 2");
            save(home, 1, copyOf("loser 2"), "in the way");
            settle(home);
        });
    }

    private static String copyOf(String text) {
        return ConflictNames.of("a", "device1", Cloud.DIGEST.sha256(Cloud.bytes(text)));
    }

    /**
     * Runs once for each call of a sync in which device1 downloads the file "down" and uploads the file "up".
     *
     * @param fault what happens at that call
     * @param current receives the household of each run
     * @param afterwards checks the household after that sync
     */
    private static void atEveryCall(
            FileStorageSolution solution,
            Schedule schedule,
            Fault fault,
            Household[] current,
            Consumer<Household> afterwards) {
        int[] calls = new int[1];
        new Explorer(Office.setup(solution, schedule))
                .everyCallOf(
                        call -> call.instance().equals("device1") && call.index() < calls[0], List.of(fault), world -> {
                            Household home = household(solution, world);
                            current[0] = home;
                            save(home, 0, "down", "remote");
                            save(home, 1, "up", "local");
                            home.syncAll(1);
                            calls[0] = home.device(1).instance().calls();
                            afterwards.accept(home);
                        });
    }

    @Test
    @Check(
            id = "P22",
            title = "The user saves in the middle of a download or an upload",
            hint = "The user can save between any two calls. Use the revision that came with the content that you"
                    + " read, both for replace() and for the base.",
            hintFor = {"J2", "J3"})
    void meanwhile(FileStorageSolution solution, Schedules schedules) {
        Household[] current = new Household[1];
        Fault userSaves = new Fault.PauseFor(
                () -> current[0].world().instance("user").begin("save down and up", () -> {
                    save(current[0], 1, "down", "mid-download");
                    save(current[0], 1, "up", "mid-upload");
                    return null;
                }),
                1_000);
        schedules.forEach(schedule -> atEveryCall(solution, schedule, userSaves, current, SyncTest::settle));
    }

    @Test
    @Check(
            id = "P23",
            title = "A device crashes in the middle of a download or an upload",
            hint = "Save the cursor only after its changes are applied. Save a commit before you send it, and repeat"
                    + " it after a restart before you fetch changes. A file that was downloaded just before a crash is"
                    + " not a local edit, and ids must not repeat after a restart.",
            hintFor = {"J2", "J3", "J4"})
    void crashes(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(
                schedule -> atEveryCall(solution, schedule, new Fault.CrashAfter(), new Household[1], home -> {
                    save(home, 1, "up", "local again");
                    settle(home);
                    home.requireNoCopies();
                }));
        schedules.forEach(schedule -> changesWhileDown(solution, schedule));
    }

    /** A device crashes right after it has written a download. Both users change a file before it syncs again. */
    private static void changesWhileDown(FileStorageSolution solution, Schedule schedule) {
        int[] writes = new int[1];
        Faults crash =
                call -> call.instance().equals("device1") && call.operation().equals("replace down") && writes[0]++ == 0
                        ? new Fault.CrashAfter()
                        : Faults.NONE;
        Household home =
                household(solution, new World(Office.setup(solution, schedule).withFaults(crash)));
        save(home, 1, "up", "local");
        settle(home);
        save(home, 0, "down", "first");
        home.syncAll(1);
        save(home, 0, "down", "second");
        home.remove(1, "up");
        settle(home);
        home.requireNoCopies();
    }

    @Test
    @Check(
            id = "P24",
            title = "One chunk is gone, and another arrives damaged",
            hint = "If getChunk() returns nothing, skip that change and go on. If a chunk's hash is wrong, fetch it"
                    + " again.",
            hintFor = {"J3", "gone"})
    void chunks(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            String intact = "getChunk " + Cloud.DIGEST.sha256(Cloud.bytes("intact"));
            int[] reads = new int[1];
            Faults damage =
                    call -> call.operation().equals(intact) && reads[0]++ == 0 ? new Fault.Damaged(5) : Faults.NONE;
            Household home = household(
                    solution, new World(Office.setup(solution, schedule).withFaults(damage)));
            save(home, 0, "a", "collected");
            home.sync(0);
            save(home, 0, "a", "intact");
            home.sync(0);
            home.device(1).line().lose(Cloud.DIGEST.sha256(Cloud.bytes("collected")));
            settle(home);
        });
    }

    @Test
    @Check(id = "P25", title = "An agent polls, retries after a failure, and syncs when it reconnects")
    void polling(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Lounge lounge = new Lounge(solution, schedule);
            lounge.during(10_000);
            int syncs = lounge.during(3_600_000).size();
            Require.that(
                    "agent",
                    syncs >= 5 && syncs <= 8,
                    "In a connected hour without events, run() must call syncOnce() every 600 s, and at most 8 times.",
                    "In a connected hour without events, run() must call syncOnce() every 600 s, and at most 8 times,"
                            + " but it made " + syncs + " calls.");
            lounge.fails(1);
            lounge.event();
            Require.that(
                    "agent",
                    lounge.during(63_000).size() >= 2,
                    "After syncOnce() threw a PortException, run() must call it again within 60 s, but it did not.");
            lounge.notifier().disconnect("device");
            Require.that(
                    "agent",
                    lounge.during(125_000).size() >= 2,
                    "While disconnected, run() must call syncOnce() every 60 s, but it did not.");
            lounge.notifier().reconnect("device");
            Require.that(
                    "agent",
                    !lounge.during(2_000).isEmpty(),
                    "After Wake.Reconnected, run() must call syncOnce() within two seconds, but it did not.");
            if (schedule.includes("retry rate")) {
                lounge.fails(Integer.MAX_VALUE);
                lounge.event();
                Require.that(
                        "agent",
                        lounge.during(20_000).size() <= 22,
                        "While syncOnce() keeps failing, run() may retry once a second, but it retried more often.");
            }
        });
    }
}
