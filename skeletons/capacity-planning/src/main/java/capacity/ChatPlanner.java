package capacity;

import dev.assay.labs.capacity.*;

/** Plans the storage of chat messages. */
final class ChatPlanner {
    private ChatPlanner() {}

    static Chat.Plan plan(Chat.Workload workload) {
        // TODO Start with this plan, which falls over. Repair it, and then replace its numbers with formulas.
        // Database database = new Database(Engine.WIDE_COLUMN, Key.CONVERSATION, 100, 2, true);
        // return new Chat.Plan(539, database, new Route.Primary(), new Route.AnyCopy());
        throw new UnsupportedOperationException("ChatPlanner.plan");
    }
}
