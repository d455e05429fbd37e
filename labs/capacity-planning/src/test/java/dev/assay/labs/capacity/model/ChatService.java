package dev.assay.labs.capacity.model;

import dev.assay.labs.capacity.Chat;
import dev.assay.labs.capacity.Key;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** A service whose shard key decides whether a message fans out when it is written or when it is read. */
public record ChatService(Chat.Workload workload, Chat.Plan plan) implements Model {
    private static final double MESSAGE_BYTES = 200;
    private static final Map<Key, Double> NO_HOT_KEY = Map.of(Key.DEVICE, 0.0, Key.CONVERSATION, 0.0);

    @Override
    public Optional<Breach> refusal() {
        Refusals refusals = new Refusals();
        refusals.require(
                readsPerSync() <= workload.maxReadsPerSync(),
                "fan-out",
                "A sync needed more reads than the workload allows.",
                "It needed %.1f, and may have %.0f.",
                readsPerSync(),
                workload.maxReadsPerSync());
        return service().refusal().or(refusals::first);
    }

    @Override
    public BiConsumer<Moment, Run> start() {
        return service().start();
    }

    private boolean hasInboxes() {
        return plan.database().key() == Key.DEVICE;
    }

    private double readsPerSync() {
        return hasInboxes() ? 1 : workload.conversationsPerDevice();
    }

    private Service service() {
        double writes = hasInboxes() ? workload.devicesPerMessage() : 1;
        double gigabytes = workload.messagesPerDay() * workload.retentionDays() * writes * MESSAGE_BYTES / 1e9;
        Operation send = new Operation("send", new Operation.Write(), workload.messagesPerDay(), writes, NO_HOT_KEY, 0);
        Operation sync =
                new Operation("sync", new Operation.Read(0), workload.syncsPerDay(), readsPerSync(), NO_HOT_KEY, 5);
        return new Service(
                plan.servers(),
                plan.database(),
                new Service.Dataset(gigabytes, List.of(Key.DEVICE, Key.CONVERSATION), false),
                List.of(new Service.Flow(send, plan.send()), new Service.Flow(sync, plan.sync())));
    }
}
