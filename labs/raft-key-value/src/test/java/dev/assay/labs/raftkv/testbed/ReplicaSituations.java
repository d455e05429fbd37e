package dev.assay.labs.raftkv.testbed;

import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.simulator.Monitor;

/** Reports the situations that the replicas of a group reach. */
final class ReplicaSituations implements Monitor<RaftMessage> {
    private final TruthfulReplies<?, ?> replies;
    private final long[] ledTerm;
    private final boolean[] hasJustSteppedDown;
    private final boolean[] hasRestored;

    /** It must watch the cluster before the replies do, because they forget the requests of a crashed server. */
    ReplicaSituations(int size, TruthfulReplies<?, ?> replies) {
        this.replies = replies;
        this.ledTerm = new long[size];
        this.hasJustSteppedDown = new boolean[size];
        this.hasRestored = new boolean[size];
    }

    @Override
    public void crashed(int id) {
        Situation.CRASH_WITH_REQUESTS.reachedIf(replies.waitsAt(id));
        ledTerm[id] = 0;
        hasJustSteppedDown[id] = false;
    }

    @Override
    public void effect(int id, Object effect) {
        if (effect instanceof ServerEffect.EntryCommitted entry) {
            hasJustSteppedDown[id] = false;
            if (ledTerm[id] != 0 && entry.term() != ledTerm[id] && replies.waitsAt(id)) {
                (entry.term() > ledTerm[id] ? Situation.FOREIGN_ENTRY : Situation.INHERITED_ENTRY).reached();
            }
        } else if (effect instanceof ServerEffect.SnapshotRestored) {
            hasRestored[id] = true;
            Situation.SNAPSHOT_OVER_REQUESTS.reachedIf(replies.waitsAt(id));
        } else if (effect instanceof ServerEffect.SnapshotTaken) {
            hasRestored[id] = false;
            Situation.COMPACTION_WITH_REQUESTS.reachedIf(replies.waitsAt(id));
        } else if (effect instanceof ServerEffect.Leadership(long term, boolean leads)) {
            Situation.DEPOSED_WITH_REQUESTS.reachedIf(!leads && replies.waitsAt(id));
            Situation.LEADS_AGAIN_AT_ONCE.reachedIf(leads && hasJustSteppedDown[id]);
            Situation.LEADS_FROM_SNAPSHOT.reachedIf(leads && hasRestored[id]);
            ledTerm[id] = leads ? term : 0;
            hasJustSteppedDown[id] = !leads;
        }
    }
}
