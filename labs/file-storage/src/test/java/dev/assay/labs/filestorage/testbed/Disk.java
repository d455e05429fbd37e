package dev.assay.labs.filestorage.testbed;

import dev.assay.labs.filestorage.DeviceDisk;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.PlainData;
import dev.assay.simulator.service.Service;
import dev.assay.simulator.service.World;
import java.util.Optional;

/** What a device remembers. */
public final class Disk implements DeviceDisk {
    /** The name of this port in traces. */
    public static final String NAME = "disk";

    private final World world;
    private final String device;
    private final Service port = new Service(NAME, Latency.NONE).reliable();
    private Record kept;

    /** An empty disk. */
    public Disk(World world) {
        this(world, "device");
    }

    /** An empty disk of the device with this name. */
    Disk(World world, String device) {
        this.device = device;
        this.world = world;
    }

    @Override
    public <S extends Record> Optional<S> load(Class<S> type) {
        return world.call(port, "load", Long.MAX_VALUE / 1_000_000_000, () -> {
            world.reads(NAME, device);
            return Optional.ofNullable(type.cast(PlainData.copy(kept)));
        });
    }

    @Override
    public void save(Record state) {
        Record copy = PlainData.copy(state);
        world.call(port, "save", Long.MAX_VALUE / 1_000_000_000, () -> {
            world.writes(NAME, device, kept, copy);
            kept = copy;
            return null;
        });
    }
}
