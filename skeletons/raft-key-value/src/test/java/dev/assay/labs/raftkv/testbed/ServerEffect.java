package dev.assay.labs.raftkv.testbed;

import dev.assay.labs.raftkv.ReplyStatus;

/** What happens inside a server, as monitors and recordings see it. A crash can strike before each. */
sealed interface ServerEffect {
    /** Raft writes entries to its disk, the first of them at this index. */
    record LogAppend(long index, int entries) implements ServerEffect {}

    /** Raft deletes the entry at this index, and all that follow it. */
    record LogTruncate(long index) implements ServerEffect {}

    /** The replica is given a committed entry. */
    record EntryCommitted(long index, long term, String entry) implements ServerEffect {}

    /** The replica is given a snapshot. */
    record SnapshotRestored(long index) implements ServerEffect {}

    /** The replica is told whether its server leads. */
    record Leadership(long term, boolean leads) implements ServerEffect {}

    /** The machine has executed the command of a request. */
    record Executed(RequestId request, Object answer) implements ServerEffect {}

    /** The replica replies. */
    record Replied(RequestId request, ReplyStatus status) implements ServerEffect {}

    /** The replica hands in a snapshot. */
    record SnapshotTaken(long index) implements ServerEffect {}
}
