package capacity;

import capacity.Sizing.Traffic;
import dev.assay.labs.capacity.*;

/** Plans the storage of chat messages. */
final class ChatPlanner {
    private static final double BYTES_PER_MESSAGE = 200;

    private ChatPlanner() {}

    static Chat.Plan plan(Chat.Workload workload) {
        Chat.Plan inboxes = plan(workload, Key.DEVICE, workload.devicesPerMessage(), 1);
        if (workload.conversationsPerDevice() > workload.maxReadsPerSync()) {
            return inboxes;
        }
        return Sizing.cheaper(inboxes, plan(workload, Key.CONVERSATION, 1, workload.conversationsPerDevice()));
    }

    private static Chat.Plan plan(Chat.Workload workload, Key key, double writesPerSend, double readsPerSync) {
        double sends = Sizing.perSecondAtPeak(workload.messagesPerDay(), workload);
        double syncs = Sizing.perSecondAtPeak(workload.syncsPerDay(), workload);
        double stored = workload.messagesPerDay() * writesPerSend * workload.retentionDays();
        double gigabytes = stored * BYTES_PER_MESSAGE / 1e9 * workload.growthFactor();
        Traffic writes = Traffic.even(sends * writesPerSend);
        Traffic reads = Traffic.even(syncs * readsPerSync);
        Database database = Sizing.cheaper(
                Sizing.database(Engine.WIDE_COLUMN, key, true, gigabytes, writes, reads),
                Sizing.database(Engine.SQL, key, true, gigabytes, writes, reads));
        return new Chat.Plan(Sizing.servers(sends + syncs), database, new Route.Primary(), new Route.AnyCopy());
    }
}
