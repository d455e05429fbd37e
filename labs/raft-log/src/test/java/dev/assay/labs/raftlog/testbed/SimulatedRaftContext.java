package dev.assay.labs.raftlog.testbed;

import dev.assay.labs.raftlog.HardState;
import dev.assay.labs.raftlog.LogEntry;
import dev.assay.labs.raftlog.RaftContext;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.labs.raftlog.RaftNode;
import dev.assay.labs.raftlog.Snapshot;
import dev.assay.labs.raftlog.Stable;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Machine;
import dev.assay.simulator.NodeContext;
import java.util.List;

/** The context of a simulated Raft server: writes to the disk and what the state machine gets are outside effects. */
final class SimulatedRaftContext extends NodeContext<RaftMessage> implements RaftContext {
    private final Stable stable;
    private boolean isStateEmpty = true;

    SimulatedRaftContext(Machine<RaftMessage> machine, Disk disk) {
        super(machine);
        this.stable = new SimulatedStable(disk);
    }

    @Override
    public Stable stable() {
        life().require();
        return stable;
    }

    @Override
    public void apply(long index, String command) {
        if (command == null) {
            throw misuse(
                    "applied null; a command is never null.",
                    "applied null as entry " + index + "; a command is never null.");
        }
        effect(new Delivery.Apply(index, command), () -> isStateEmpty = false);
    }

    @Override
    public void restore(Snapshot snapshot) {
        if (snapshot == null || snapshot.state() == null) {
            throw misuse("restored null; a snapshot and its state are never null.");
        }
        if (isStateEmpty && snapshot.equals(Snapshot.NONE)) {
            life().require();
            return;
        }
        effect(new Delivery.Restore(snapshot), () -> isStateEmpty = false);
    }

    @Override
    public void answerRead(long id) {
        effect(new Delivery.AnswerRead(id), () -> {});
    }

    private final class SimulatedStable implements Stable {
        private final Disk disk;

        SimulatedStable(Disk disk) {
            this.disk = disk;
        }

        @Override
        public HardState hardState() {
            life().require();
            return disk.hardState();
        }

        @Override
        public void save(HardState state) {
            if (state == null) {
                throw misuse("saved null; a hard state is never null.");
            }
            if (state.term() < 0 || state.votedFor() < RaftNode.NONE || state.votedFor() >= clusterSize()) {
                throw misuse(
                        "saved a negative term, or a vote for a server that does not exist.",
                        "saved " + state + ", which is not a valid term and server of this cluster.");
            }
            effect(state, () -> disk.write(state));
        }

        @Override
        public long firstLogIndex() {
            life().require();
            return disk.firstLogIndex();
        }

        @Override
        public long lastLogIndex() {
            life().require();
            return disk.lastLogIndex();
        }

        @Override
        public long termAt(long index) {
            require("called termAt()", index, disk.snapshot().index(), disk.lastLogIndex());
            return disk.termAt(index);
        }

        @Override
        public LogEntry entry(long index) {
            require("called entry()", index, disk.firstLogIndex(), disk.lastLogIndex());
            return disk.entry(index);
        }

        @Override
        public List<LogEntry> entriesFrom(long index) {
            require("called entriesFrom()", index, disk.firstLogIndex(), disk.lastLogIndex() + 1);
            return disk.entriesFrom(index);
        }

        @Override
        public void append(List<LogEntry> entries) {
            if (entries == null) {
                throw misuse("called append() with null instead of a list.");
            }
            if (entries.isEmpty()) {
                life().require();
                return;
            }
            for (LogEntry entry : entries) {
                if (entry == null || entry.command() == null) {
                    throw misuse("appended null to its log; neither an entry nor its command is ever null.");
                }
            }
            List<LogEntry> copy = List.copyOf(entries);
            effect(new DiskWrite.Append(disk.lastLogIndex() + 1, copy), () -> disk.append(copy));
        }

        @Override
        public void truncateFrom(long index) {
            if (index > lastLogIndex()) {
                return;
            }
            require("called truncateFrom()", index, disk.firstLogIndex(), disk.lastLogIndex());
            effect(new DiskWrite.Truncate(index), () -> disk.truncateFrom(index));
        }

        @Override
        public Snapshot snapshot() {
            life().require();
            return disk.snapshot();
        }

        @Override
        public void saveSnapshot(Snapshot snapshot) {
            if (snapshot == null || snapshot.state() == null) {
                throw misuse("saved null; a snapshot and its state are never null.");
            }
            if (snapshot.index() == snapshot().index()) {
                return;
            }
            if (snapshot.index() < disk.snapshot().index()) {
                throw misuse(
                        "saved a snapshot that is older than the one on its disk.",
                        "saved a snapshot of entry " + snapshot.index() + ", and had one of entry "
                                + disk.snapshot().index() + "; a snapshot is never replaced by an older one.");
            }
            effect(new DiskWrite.Compact(snapshot), () -> disk.compact(snapshot));
        }

        private void require(String what, long index, long first, long last) {
            life().require();
            if (index < first || index > last) {
                throw misuse(
                        FixedText.of(what, " with an index that its log does not have."),
                        what + " with index " + index + ", but "
                                + (last < first
                                        ? "its log is empty."
                                        : "only the indexes " + first + " to " + last + " are valid."));
            }
        }
    }
}
