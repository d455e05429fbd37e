package capacity;

import dev.assay.labs.capacity.*;

/** Plans the storage of chat messages. */
final class ChatPlanner {
    private ChatPlanner() {}

    static Chat.Plan plan(Chat.Workload workload) {
        // BEGIN SOLUTION
        // STUB: // TODO Start with this plan, which falls over. Repair it, and then replace its numbers with formulas.
        // STUB: // Database database = new Database(Engine.WIDE_COLUMN, Key.CONVERSATION, 100, 2, true);
        // STUB: // return new Chat.Plan(539, database, new Route.Primary(), new Route.AnyCopy());
        // STUB: throw new UnsupportedOperationException("ChatPlanner.plan");
        boolean allowsLogs = workload.conversationsPerDevice() <= workload.maxReadsPerSync();
        return allowsLogs ? Sizing.cheaper(inboxes(workload), sharedLogs(workload)) : inboxes(workload);
        // END SOLUTION
    }
    // BEGIN SOLUTION

    static Chat.Plan inboxes(Chat.Workload workload) {
        return with(Key.DEVICE, workload.devicesPerMessage(), 1, workload);
    }

    static Chat.Plan sharedLogs(Chat.Workload workload) {
        return with(Key.CONVERSATION, 1, workload.conversationsPerDevice(), workload);
    }

    private static Chat.Plan with(Key key, double writesPerMessage, double readsPerSync, Chat.Workload workload) {
        double sends = Sizing.perSecondAtPeak(workload.messagesPerDay(), workload);
        double syncs = Sizing.perSecondAtPeak(workload.syncsPerDay(), workload);
        double stored = workload.messagesPerDay() * workload.growthFactor() * workload.retentionDays();
        double gigabytes = stored * writesPerMessage * 200 / 1e9;
        DatabaseLoad messages = new DatabaseLoad(gigabytes, sends * writesPerMessage, syncs * readsPerSync, 0);
        // SQL reads twice as fast, which pays where syncs do most of the work.
        Database database = Sizing.cheaper(
                messages.cheapest(Engine.WIDE_COLUMN, key, true), messages.cheapest(Engine.SQL, key, true));
        return new Chat.Plan(Sizing.servers(sends + syncs), database, new Route.Primary(), new Route.AnyCopy());
    }
    // END SOLUTION
}
