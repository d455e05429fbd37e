package dev.assay.labs.filestorage.testbed;

import dev.assay.exam.play.ClientMoves;
import dev.assay.labs.filestorage.FileService;
import dev.assay.labs.filestorage.FileStorageSolution;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.World;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Devices and their users. Remembers what was shown at every save and deletion: a content is lost if in the end it is
 * nowhere and nobody who saw it replaced it. That is exact, and knows nothing of how devices synchronise.
 */
public final class Household {
    private static final String COPY = " (conflict ";

    private final Cloud cloud;
    private final World world;
    private final List<Device> devices = new ArrayList<>();
    private final Map<String, String> saved = new LinkedHashMap<>();
    private final Map<String, String> savedAt = new LinkedHashMap<>();
    private final Set<String> replaced = new HashSet<>();
    private int edits;

    /**
     * Devices named device0, device1 and so on.
     *
     * @param solution provides the engines
     * @param backend provides the service, the uploader and the chunker
     */
    public Household(
            FileStorageSolution solution,
            FileStorageSolution backend,
            World world,
            Schedule schedule,
            int size,
            Latency latency) {
        this(solution, backend, world, schedule, IntStream.range(0, size).mapToObj(d -> "device" + d).toList(),
                latency);
    }

    /** Devices with these names. */
    public Household(
            FileStorageSolution solution,
            FileStorageSolution backend,
            World world,
            Schedule schedule,
            List<String> names,
            Latency latency) {
        this.world = world;
        this.cloud = new Cloud(world, schedule);
        for (int d = 0; d < names.size(); d++) {
            FileService service = cloud.service(backend, world.instance("service" + d));
            Device device = new Device(cloud, names.get(d), service, latency,
                    data -> backend.uploader(data, Chunkers.atMost(backend, 16), Cloud.DIGEST), solution::syncEngine);
            device.folder().whenWritten(this::written);
            devices.add(device);
        }
    }

    public World world() {
        return world;
    }

    public Cloud cloud() {
        return cloud;
    }

    public Device device(int index) {
        return devices.get(index);
    }

    public Household syncEvery(long millis) {
        devices.forEach(device -> device.syncEvery(millis));
        return this;
    }

    /** Adds the moves of all devices: their users edit and delete files at these paths, and they synchronise. */
    public void offer(ClientMoves clients, List<String> paths, RandomStream random) {
        for (int d = 0; d < devices.size(); d++) {
            int device = d;
            clients.request(name(d) + " edits", () -> save(device, Draw.from(random, paths)));
            clients.request(name(d) + " deletes", () -> remove(device, Draw.from(random, paths)));
            clients.request(name(d) + " syncs", device(d).instance()::isIdle, device(d)::sync);
        }
        clients.check("both have the same files", () -> {
            world.runUntil(() -> devices.stream().allMatch(Device::canSync), 60_000);
            syncAll(6);
            requireConverged();
        });
    }

    private String name(int device) {
        return devices.get(device).instance().name();
    }

    private void written(String path, byte[] content) {
        if (!saved.containsKey(text(content))) {
            throw Violation.of("J6",
                    "A device wrote bytes to a file that no user had saved.",
                    "syncOnce() wrote content to " + path + " that no user had saved.");
        }
    }

    private static String text(byte[] content) {
        return new String(content, StandardCharsets.UTF_8);
    }

    /** Saves new, unique content at a path on a device, as its user would. */
    public void save(int device, String path) {
        String where = ", saved on " + name(device) + " at " + path + ",";
        save(device, path, "E" + ++edits + where + " " + "x".repeat(edits % 5 * 7), "edit E" + edits + where);
    }

    /** A user saves something that may have been there before. */
    public void save(int device, String path, String content, String name) {
        leaves(device, path);
        replaced.remove(content);
        saved.put(content, name);
        savedAt.put(content, path);
        devices.get(device).folder().save(path, Cloud.bytes(content));
    }

    /** A user deletes what he sees, if he sees anything. */
    public void remove(int device, String path) {
        leaves(device, path);
        devices.get(device).folder().remove(path);
    }

    private void leaves(int device, String path) {
        byte[] shown = devices.get(device).folder().shown(path);
        if (shown != null) {
            replaced.add(text(shown));
        }
    }

    /** One device synchronises once, undisturbed by others; a port's exception may come of it. */
    public Request<?> sync(int device) {
        Request<?> request = devices.get(device).sync();
        world.runUntilPure(() -> request.state() != Request.State.RUNNING, 600_000);
        if (request.state() == Request.State.RUNNING) {
            throw Violation.of("sync", "syncOnce() did not return.");
        }
        return request;
    }

    /** Calls {@code syncOnce} on each device in turn, once per round. A crashed device restarts in between. */
    public void syncAll(int rounds) {
        for (int round = 0; round < rounds; round++) {
            for (int d = 0; d < devices.size(); d++) {
                sync(d);
                world.runFor(2_500); // who died is there again
            }
        }
    }

    /** Fails the test if a device's files differ from the service's, or if an edit was lost. */
    public void requireConverged() {
        Map<String, String> tree = cloud.tree();
        for (int d = 0; d < devices.size(); d++) {
            Map<String, String> shown = devices.get(d).folder().tree();
            if (!shown.equals(tree)) {
                Set<String> paths = new java.util.TreeSet<>(tree.keySet());
                paths.addAll(shown.keySet());
                paths.removeIf(one -> java.util.Objects.equals(tree.get(one), shown.get(one)));
                String path = paths.iterator().next();
                throw Violation.of(
                        "J3",
                        "After several syncs without faults, a device's files still differed from the service's.",
                        "After several syncOnce() calls without faults, " + name(d) + " must have the same files as"
                                + " the service, but " + path + " is " + describe(shown.get(path)) + " on the device"
                                + " and " + describe(tree.get(path)) + " on the service.").about(path);
            }
        }
        Set<String> contents = new HashSet<>(tree.values());
        saved.forEach((content, name) -> {
            if (!replaced.contains(content) && !contents.contains(Cloud.DIGEST.sha256(Cloud.bytes(content)))) {
                throw Violation.of(
                        "J2",
                        "An edit was lost: its content is in no file, and no user who saw it replaced it.",
                        name.replace("edit", "The edit") + " was lost: its content is in no file, and no user who saw"
                                + " it replaced it.").about(savedAt.get(content));
            }
        });
    }

    private String describe(String hash) {
        return hash == null ? "absent" : saved.keySet().stream()
                .filter(content -> Cloud.DIGEST.sha256(Cloud.bytes(content)).equals(hash))
                .map(content -> '"' + content + '"')
                .findFirst()
                .orElse("content that no user saved");
    }

    public void requireNoCopies() {
        cloud.tree().keySet().stream()
                .filter(path -> path.contains(COPY))
                .findFirst()
                .ifPresent(path -> {
                    throw Violation.of(
                            "J4",
                            "A conflict copy was made although no two users edited at the same time.",
                            "syncOnce() made the conflict copy \"" + path + "\", although no two users edited that"
                                    + " file concurrently.")
                            .about(path.substring(0, path.indexOf(COPY)).strip(), path);
                });
    }

    /** Returns the number of conflict copies in the service. */
    public long copies() {
        return cloud.tree().keySet().stream().filter(path -> path.contains(COPY)).count();
    }
}
