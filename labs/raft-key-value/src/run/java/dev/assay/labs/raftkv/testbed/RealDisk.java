package dev.assay.labs.raftkv.testbed;

import dev.assay.labs.raftlog.HardState;
import dev.assay.labs.raftlog.LogEntry;
import dev.assay.labs.raftlog.Snapshot;
import dev.assay.labs.raftlog.Stable;
import dev.assay.runner.Host;
import dev.assay.runner.node.Journal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A Raft server's disk as a journal of changes. The state is also kept in memory, where reads find it. */
final class RealDisk implements Stable {
    /** A snapshot is appended to a journal that is smaller than this, and otherwise starts a new one. */
    private static final long REWRITE_BYTES = 8L * 1024 * 1024;

    private record Append(List<LogEntry> entries) {}

    private record Truncate(long from) {}

    /** The first record of a rewritten journal. It is a single record, so it is never recovered in part. */
    private record Checkpoint(HardState hardState, Snapshot snapshot, List<LogEntry> log) {}

    private final List<LogEntry> log = new ArrayList<>();
    private final Journal journal;
    private HardState hardState = HardState.INITIAL;
    private Snapshot snapshot = Snapshot.NONE;
    private long charsSinceSnapshot;

    RealDisk(Host host) throws IOException {
        journal = new Journal(host.dataFolder().resolve("journal"), host.codec(), this::apply, host::notice);
    }

    Journal journal() {
        return journal;
    }

    /** Whether the entries since the snapshot take more space than the snapshot, so that a new one pays off. */
    boolean hasOutgrownSnapshot() {
        return charsSinceSnapshot >= snapshot.state().length();
    }

    private void write(Record change) {
        apply(change);
        journal.append(change);
    }

    private void apply(Record change) {
        switch (change) {
            case HardState state -> hardState = state;
            case Append append -> {
                log.addAll(append.entries());
                append.entries()
                        .forEach(entry -> charsSinceSnapshot += entry.command().length());
            }
            case Truncate truncate ->
                log.subList(offset(truncate.from()), log.size()).clear();
            case Snapshot newer -> {
                boolean keepsRest = newer.index() <= lastLogIndex() && termAt(newer.index()) == newer.term();
                log.subList(0, keepsRest ? offset(newer.index()) + 1 : log.size())
                        .clear();
                snapshot = newer;
                charsSinceSnapshot = 0;
            }
            case Checkpoint checkpoint -> {
                hardState = checkpoint.hardState();
                snapshot = checkpoint.snapshot();
                log.addAll(checkpoint.log());
            }
            default -> throw new IllegalStateException("the journal has the unknown record " + change);
        }
    }

    @Override
    public void save(HardState state) {
        write(Objects.requireNonNull(state, "a hard state is never null"));
    }

    @Override
    public void append(List<LogEntry> entries) {
        write(new Append(List.copyOf(entries)));
    }

    @Override
    public void truncateFrom(long index) {
        if (index > lastLogIndex()) {
            return;
        }
        write(new Truncate(index));
    }

    @Override
    public void saveSnapshot(Snapshot newer) {
        if (newer.index() == snapshot().index()) {
            return;
        }
        if (newer.index() < firstLogIndex()) {
            throw new IllegalArgumentException("a snapshot is only replaced by a newer one");
        }
        if (journal.sizeBytes() < REWRITE_BYTES) {
            write(newer);
        } else {
            apply(newer);
            journal.replaceAll(List.of(new Checkpoint(hardState, snapshot, log)));
        }
    }

    @Override
    public HardState hardState() {
        return hardState;
    }

    @Override
    public Snapshot snapshot() {
        return snapshot;
    }

    @Override
    public long firstLogIndex() {
        return snapshot.index() + 1;
    }

    @Override
    public long lastLogIndex() {
        return snapshot.index() + log.size();
    }

    @Override
    public long termAt(long index) {
        return index == snapshot.index() ? snapshot.term() : entry(index).term();
    }

    @Override
    public LogEntry entry(long index) {
        return log.get(offset(index));
    }

    @Override
    public List<LogEntry> entriesFrom(long index) {
        return index == lastLogIndex() + 1 ? List.of() : List.copyOf(log.subList(offset(index), log.size()));
    }

    private int offset(long index) {
        if (index < firstLogIndex() || index > lastLogIndex()) {
            throw new IllegalArgumentException("the log on the disk has no entry " + index);
        }
        return (int) (index - firstLogIndex());
    }
}
