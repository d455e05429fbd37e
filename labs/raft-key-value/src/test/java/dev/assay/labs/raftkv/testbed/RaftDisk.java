package dev.assay.labs.raftkv.testbed;

import dev.assay.labs.raftlog.HardState;
import dev.assay.labs.raftlog.LogEntry;
import dev.assay.labs.raftlog.Snapshot;
import dev.assay.labs.raftlog.Stable;
import dev.assay.simulator.PlainValues;
import dev.assay.simulator.play.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** What a server's Raft keeps across crashes. */
final class RaftDisk {
    private final List<LogEntry> log = new ArrayList<>();
    private HardState hardState = HardState.INITIAL;
    private Snapshot snapshot = Snapshot.NONE;

    Snapshot snapshot() {
        return snapshot;
    }

    long lastIndex() {
        return snapshot.index() + log.size();
    }

    /** The log as {@code assay explore} draws it. */
    Situation.Log shownLog(long commitIndex) {
        List<Situation.Entry> entries = new ArrayList<>();
        for (LogEntry entry : log) {
            long index = snapshot.index() + entries.size() + 1;
            entries.add(new Situation.Entry(index, entry.term(), entry.command(), index <= commitIndex));
        }
        return new Situation.Log("term", "snapshot", snapshot.index(), entries);
    }

    /** The disk as one boot of the server uses it. */
    Stable mountedBy(ServerContext server) {
        return new Mounted(server);
    }

    private final class Mounted implements Stable {
        private final ServerContext server;

        Mounted(ServerContext server) {
            this.server = server;
        }

        @Override
        public HardState hardState() {
            server.requireAlive();
            return hardState;
        }

        @Override
        public void save(HardState state) {
            server.perform(Objects.requireNonNull(state, "a hard state is never null"), () -> hardState = state);
        }

        @Override
        public long firstLogIndex() {
            return snapshot().index() + 1;
        }

        @Override
        public long lastLogIndex() {
            return snapshot().index() + log.size();
        }

        @Override
        public long termAt(long index) {
            return index == snapshot().index() ? snapshot.term() : entry(index).term();
        }

        @Override
        public LogEntry entry(long index) {
            return log.get(offset(index));
        }

        @Override
        public List<LogEntry> entriesFrom(long index) {
            return index == lastLogIndex() + 1 ? List.of() : List.copyOf(log.subList(offset(index), log.size()));
        }

        @Override
        public void append(List<LogEntry> entries) {
            if (entries.isEmpty()) {
                return;
            }
            List<LogEntry> added = List.copyOf(PlainValues.copy(LogEntry.class, entries, "the disk"));
            server.perform(new ServerEffect.LogAppend(lastIndex() + 1, added.size()), () -> log.addAll(added));
        }

        @Override
        public void truncateFrom(long index) {
            if (index > lastLogIndex()) {
                return;
            }
            server.perform(new ServerEffect.LogTruncate(index), log.subList(offset(index), log.size())::clear);
        }

        @Override
        public Snapshot snapshot() {
            server.requireAlive();
            return snapshot;
        }

        @Override
        public void saveSnapshot(Snapshot newer) {
            if (newer.index() == snapshot().index()) {
                return;
            }
            if (newer.index() < firstLogIndex()) {
                throw new IllegalArgumentException("a snapshot is only replaced by a newer one");
            }
            boolean keepsRest = newer.index() <= lastIndex() && termAt(newer.index()) == newer.term();
            List<LogEntry> dropped = keepsRest ? log.subList(0, offset(newer.index()) + 1) : log;
            server.perform(newer, () -> {
                dropped.clear();
                snapshot = newer;
            });
        }

        private int offset(long index) {
            if (index < firstLogIndex() || index > lastIndex()) {
                throw new IllegalArgumentException("the log on the disk has no entry " + index);
            }
            return (int) (index - firstLogIndex());
        }
    }
}
