package dev.assay.labs.filestorage.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Conventions;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.Blobs;
import dev.assay.kit.port.Store;
import dev.assay.labs.filestorage.CommitRequest;
import dev.assay.labs.filestorage.CommitResult;
import dev.assay.labs.filestorage.FileStorageSolution;
import dev.assay.labs.filestorage.GarbageCollector;
import dev.assay.labs.filestorage.GcConfig;
import dev.assay.labs.filestorage.Manifest;
import dev.assay.labs.filestorage.NamespaceRow;
import dev.assay.labs.filestorage.Schema;
import dev.assay.labs.filestorage.UploadState;
import dev.assay.labs.filestorage.testbed.Cloud;
import dev.assay.labs.filestorage.testbed.Garbage;
import dev.assay.labs.filestorage.testbed.Office;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Your file service and your collector. */
@Part(id = Part.STRESS, title = "Stress")
final class ServiceStress {
    @Test
    @Check(
            id = "X5",
            title = "Random requests to the service, one at a time, racing, and with failed calls",
            schedules = 10,
            hint = "Compare the request in the message with the list of results at FileService.commit.",
            hintFor = "commit")
    void requests(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream swarm = schedule.stream("swarm");
            ServiceDriver driver = new ServiceDriver(solution, schedule);
            int faultPermille = swarm.chance(500) ? 300 : 0;
            int racePermille = swarm.chance(600) ? 400 : 0;
            for (int step = 0; step < 40; step++) {
                if (schedule.choose(8, "step", step) > 0) {
                    driver.step(schedule.stream("step", step), faultPermille, racePermille);
                }
            }
            driver.finish(swarm);
        });
    }

    @Test
    @Check(
            id = "X6",
            title = "A collector in a store of any size, with any settings",
            schedules = 3,
            hint = "Read every page of the chunk list, and count only the current versions of files as users of a"
                    + " chunk.",
            hintFor = "garbage")
    void collections(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("store");
            long sessionMs = Draw.scaled(random, 10_000, 600_000);
            GcConfig config = new GcConfig(sessionMs, sessionMs + Draw.scaled(random, 10_000, 600_000));
            Cloud cloud = new Cloud(new World(Office.setup(solution, schedule)), schedule);
            cloud.world().showSettings(config);
            Office office = new Office(solution, cloud);
            String ns = Draw.oneOf(random, "0", "zz", "\ud83d\ude00");
            cloud.store().seed(Schema.NAMESPACES, ns, new NamespaceRow(Cloud.OWNER, 0));
            int files = Draw.oneOf(random, 3, 3, 105);
            for (int i = 0; i < files + 3; i++) {
                String id = "op" + i;
                List<String> contents = List.of("first " + i, "second " + random.nextInt(files));
                contents.forEach(office::store);
                office.open(Cloud.owner(), ns, id);
                Manifest manifest = i == files ? null : Office.manifest(contents);
                office.commit(
                        Cloud.owner(),
                        new CommitRequest(ns, "f" + i % files, i / files, manifest, id, i == files ? null : id));
            }
            Instance machine = cloud.world().instance("collector");
            Set<String> deleted = new HashSet<>();
            // Of the graded tests, E4 charges for pages and calls, and E5 for the last millisecond of a session.
            boolean isStrict = Conventions.areEnforced();
            long lastOpenAge = isStrict ? sessionMs : sessionMs - 1;
            GarbageCollector collector = solution.garbageCollector(
                    isStrict ? Garbage.limited(Store.class, cloud.store(), "scan", 3, deleted) : cloud.store(),
                    isStrict ? Garbage.limited(Blobs.class, cloud.blobs(), "list", 2, deleted) : cloud.blobs(),
                    machine.time(),
                    config);
            for (int i = 0; i < files; i++) {
                office.store("orphan " + i);
            }
            int chunks = cloud.blobs().all().size();
            office.open(Cloud.owner(), ns, "open");
            // Port calls take no time here, so everything has exactly the age that has been waited.
            for (long age : List.of(lastOpenAge, config.graceMs() - 1, config.graceMs() + 1, config.graceMs() + 2)) {
                cloud.world().runFor(age - cloud.world().nowMillis());
                deleted.clear();
                int before = machine.calls();
                office.answer(collect(collector, machine));
                Require.that(
                        "calls",
                        !isStrict || machine.calls() - before <= deleted.size() + 100,
                        "The port calls of a collection did not grow only with its pages and deletions.",
                        "A collection of " + chunks + " chunks and " + files + " files made "
                                + (machine.calls() - before) + " port calls and deleted " + deleted.size()
                                + " chunks.");
                if (age == lastOpenAge) { // a file that the collector has seen is deleted
                    office.commit(Cloud.owner(), new CommitRequest(ns, "f1", 2, null, "late", null));
                }
                Require.matches(
                        "session",
                        "collect() did not abort exactly the open uploads that are older than"
                                + " maxSessionMs. One of exactly that age stays open.",
                        "With " + config + ", the state of an upload that is " + age + " ms old",
                        age <= sessionMs ? UploadState.OPEN : UploadState.ABORTED,
                        cloud.store().committed(Schema.UPLOADS, "open").value().state());
                Require.that(
                        "J1",
                        age > config.graceMs() || cloud.blobs().all().size() == chunks,
                        "A chunk was deleted within its grace period.",
                        "With " + config + ", a chunk was deleted that was " + age + " ms old.");
            }
            Garbage.requireClean(cloud, "after two collections past the grace period");
        });
    }

    @Test
    @Check(
            id = "X7",
            title = "Uploads and collections pause, fail and overtake each other",
            schedules = 50,
            hint = "An upload or a collection can pause for minutes between any two calls.",
            hintFor = {"J1", "session"})
    void races(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("uploads");
            List<Fault> pauses = List.of(new Fault.Pause(50_000), new Fault.Pause(70_000), new Fault.Pause(200_000));
            Faults naps = Faults.sometimes(schedule.part("pauses"), 100, pauses);
            Faults failures = Faults.sometimes(schedule.part("failures"), random.chance(300) ? 30 : 0, Fault.COMMON);
            Faults faults = call -> {
                Fault failure = call.instance().startsWith("collector") ? failures.at(call) : Faults.NONE;
                return call.instance().equals("last") || !failure.equals(Faults.NONE) ? failure : naps.at(call);
            };
            World world = new World(Office.setup(solution, schedule).withFaults(faults));
            Cloud cloud = new Cloud(world, schedule);
            Office office = new Office(solution, cloud);
            List.of("a", "b", "c").forEach(office::store);
            world.runFor(1_000_000);
            Map<Request<CommitResult>, Long> uploads = new LinkedHashMap<>();
            List<Instance> collectors = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                String id = "op" + i;
                Office.Desk desk = office.desk("device" + i);
                List<String> contents = List.of(Draw.oneOf(random, "a", "b", "c", id), Draw.oneOf(random, "a", id));
                world.after(
                        random.nextInt(100_000),
                        () -> uploads.put(
                                desk.instance()
                                        .begin(
                                                "upload " + contents,
                                                () -> Office.upload(
                                                        cloud.blobs(), desk.service(), id, 0, contents, id)),
                                world.nowMillis()));
                Instance machine = world.instance("collector" + i);
                collectors.add(machine);
                world.after(
                        random.nextInt(100_000 * (i + 1)), () -> collect(cloud.collector(solution, machine), machine));
            }
            world.runFor(300_000);
            world.runUntil(
                    () -> collectors.stream().allMatch(Instance::isIdle)
                            && uploads.keySet().stream().allMatch(upload -> upload.endedNanos() >= 0),
                    36_000_000);
            uploads.forEach((upload, began) -> Garbage.judge(upload, began, upload.what()));
            Instance last = world.instance("last");
            for (int i = 0; i < 2; i++) {
                world.runFor(130_000);
                office.answer(collect(cloud.collector(solution, last), last));
            }
            Garbage.requireClean(cloud, "after two collections past the grace period");
        });
    }

    @Test
    @Check(
            id = "X12",
            title = "Short histories in which a request meets failed calls and rivals together",
            schedules = 20)
    void histories(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ServiceHistory history = new ServiceHistory(solution, schedule);
            for (int step = 0; step < 8; step++) {
                if (schedule.includes("step", step)) {
                    history.step(schedule.stream("step", step));
                }
            }
            RandomStream random = schedule.stream("audit");
            if (random.chance(250)) {
                history.audit(random);
            }
        });
    }

    @Test
    @Check(id = "X15", title = "A collection is paused and fails while uploads expire, commit and reuse chunks")
    void disturbedCollections(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            CollectorScenario.search(solution, schedule.part("small"), 3, 40);
            int files = Draw.oneOf(schedule.stream("files"), 100, 110, 110, 110, 260);
            CollectorScenario.search(solution, schedule.part("large"), files, 6);
        });
    }

    static Request<?> collect(GarbageCollector collector, Instance machine) {
        return machine.begin("collect", () -> {
            collector.collect();
            return null;
        });
    }
}
