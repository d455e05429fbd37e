package dev.assay.labs.raftlog.testbed;

import dev.assay.labs.raftlog.HardState;
import dev.assay.labs.raftlog.LogEntry;
import dev.assay.labs.raftlog.Snapshot;
import java.util.ArrayList;
import java.util.List;

/** A server's disk: it outlives every crash. */
public final class Disk {
    private HardState hardState = HardState.INITIAL;
    private Snapshot snapshot = Snapshot.NONE;
    private final List<LogEntry> log = new ArrayList<>();
    private int writes;
    private final TruncationMark truncated = new TruncationMark();

    /** A separate object, because an explore session shows a disk's plain fields to students. */
    private static final class TruncationMark {
        private long firstIndex = Long.MAX_VALUE;
    }

    /** What is on the disk before the first boot; the entries follow the snapshot. */
    void preset(HardState state, Snapshot kept, List<LogEntry> entries) {
        hardState = state;
        snapshot = kept;
        log.clear();
        log.addAll(entries);
    }

    void write(HardState state) {
        hardState = state;
        writes++;
    }

    void append(List<LogEntry> entries) {
        log.addAll(entries);
        writes++;
    }

    /** The lowest index passed to {@link #truncateFrom} since the last call, or {@link Long#MAX_VALUE}. */
    long takeFirstTruncated() {
        long index = truncated.firstIndex;
        truncated.firstIndex = Long.MAX_VALUE;
        return index;
    }

    void truncateFrom(long index) {
        truncated.firstIndex = Math.min(truncated.firstIndex, index);
        log.subList((int) (index - firstLogIndex()), log.size()).clear();
        writes++;
    }

    void compact(Snapshot newer) {
        boolean hasEntry = newer.index() <= lastLogIndex() && termAt(newer.index()) == newer.term();
        log.subList(0, hasEntry ? (int) (newer.index() - snapshot.index()) : log.size()).clear();
        snapshot = newer;
        writes++;
    }

    /** The term and vote that were saved last. */
    public HardState hardState() {
        return hardState;
    }

    /** The snapshot that was saved last. */
    public Snapshot snapshot() {
        return snapshot;
    }

    /** The entries of the log, the first one right after the snapshot. */
    public List<LogEntry> log() {
        return List.copyOf(log);
    }

    /** How often something was written. */
    public int writes() {
        return writes;
    }

    /** Index of the first entry that the log has or can have. */
    public long firstLogIndex() {
        return snapshot.index() + 1;
    }

    /** Index of the last entry, or of the snapshot. */
    public long lastLogIndex() {
        return snapshot.index() + log.size();
    }

    /** The term of an entry or of the snapshot. */
    public long termAt(long index) {
        return index == snapshot.index() ? snapshot.term() : entry(index).term();
    }

    /** An entry of the log. */
    public LogEntry entry(long index) {
        return log.get((int) (index - firstLogIndex()));
    }

    List<LogEntry> entriesFrom(long index) {
        return index > lastLogIndex()
                ? List.of()
                : List.copyOf(log.subList((int) (index - firstLogIndex()), log.size()));
    }

    /** Whether the log has an entry of this term at this index, or the snapshot stands for that index. */
    boolean covers(long index, long term) {
        return index <= snapshot.index() || has(index, term);
    }

    /** Whether the log has an entry of this term at this index. */
    boolean has(long index, long term) {
        return index >= firstLogIndex() && index <= lastLogIndex() && entry(index).term() == term;
    }
}
