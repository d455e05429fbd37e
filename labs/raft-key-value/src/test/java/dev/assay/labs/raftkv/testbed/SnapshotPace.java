package dev.assay.labs.raftkv.testbed;

import dev.assay.exam.Conventions;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Violation;

/** Snapshots are taken often enough to keep the log short, and not much more often. */
final class SnapshotPace implements Monitor<RaftMessage> {
    private static final int MOST_ENTRIES = 30;
    private static final int FEWEST_ENTRIES = 5;

    /** With a longer interval, the tests of restarts would hardly meet a snapshot. */
    private static final int TOLERATED_ENTRIES = 64;

    private final ReplicaGroup<?, ?> group;
    /** For each server: the entries since its boot. A boot or a restore counts as enough for one snapshot. */
    private final long[] credit;
    /** For each server: how many snapshots it has taken since its boot. */
    private final long[] snapshots;
    /** The fewest entries per snapshot that a graded test accepts. */
    private final int toleratedInterval;
    /** For each server: the index of the latest snapshot that its replica has taken or restored. */
    private final long[] latest;

    SnapshotPace(ReplicaGroup<?, ?> group, int toleratedInterval) {
        this.group = group;
        this.toleratedInterval = toleratedInterval;
        this.snapshots = new long[group.size()];
        this.credit = new long[group.size()];
        this.latest = new long[group.size()];
    }

    @Override
    public void booted(int id) {
        latest[id] = 0;
        snapshots[id] = 0;
        credit[id] = FEWEST_ENTRIES;
    }

    @Override
    public void effect(int id, Object effect) {
        if (effect instanceof ServerEffect.EntryCommitted) {
            requireShortLog(id);
            credit[id]++;
        } else if (effect instanceof ServerEffect.SnapshotRestored restored) {
            latest[id] = restored.index();
            credit[id] += FEWEST_ENTRIES;
        } else if (effect instanceof ServerEffect.SnapshotTaken taken) {
            latest[id] = Math.max(latest[id], taken.index());
            snapshots[id]++;
            if (Conventions.fallsBelow(credit[id] / snapshots[id], FEWEST_ENTRIES, toleratedInterval)) {
                throw Violation.of(
                        "log",
                        "A replica took more than one snapshot for every 5 entries, on average.",
                        "S" + id + " called compact() more than once per " + FEWEST_ENTRIES
                                + " entries, on average. Each snapshot writes the whole state.").about("S" + id);
            }
        }
    }

    @Override
    public void handled(int id) {
        requireShortLog(id);
    }

    private void requireShortLog(int id) {
        long entries = group.process(id).index() - latest[id];
        if (Conventions.exceeds(entries, MOST_ENTRIES, TOLERATED_ENTRIES)) {
            throw Violation.of(
                    "log",
                    "When committed() returned, its index was more than 30 beyond the server's latest snapshot.",
                    "S" + id + " is " + entries + " entries beyond its latest snapshot. It must call compact() after"
                            + " at most " + MOST_ENTRIES + " entries.")
                    .withHint("In committed(), call compact() 5 to 30 entries after the latest snapshot that was taken"
                            + " or restored. Do so in every role, after reads too, and even while requests wait.")
                    .about("S" + id);
        }
    }
}
